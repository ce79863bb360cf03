"""Finds the bulk actions for the cases that an official has selected, and merges the cases' forms into one.

The API has no batch commands. A bulk action sends each case's own command, all with the same input.
Actions that sign a document for each case are in `signing_table.py`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NotRequired, TypedDict

from services.portal.api_types import (
    AvailableCommandResponse,
    CommandConfirmationValue,
    PrintableDocumentListItem,
    VerdictResponse,
)
from services.portal.form_types import FormValues, JsonSchema

COMMANDS_ALLOWED_IN_BULK = (
    "pass-on",
    "admit",
    "inquire",
    "send-materials",
    "name-experts",
    "prepare-result",
    "register-result",
    "issue-result",
    "record-missed",
    "name-executor",
    "suspend-case",
    "resume-case",
    "extend-term",
)
"""The commands that an official may run on many cases at once, with the same input.

Commands that need input specific to a case, such as findings, amounts or bank accounts, are not included.
"""
STEP_KINDS_WITH_BULK_ACTION = (
    "check",
    "send",
    "bring",
    "pass-on",
    "inquire",
    "determine",
    "prepare-result",
    "register-result",
    "issue",
    "notify",
    "sign-contract",
)
FIELDS_PREVENTING_BULK_ACTION = ("answers", "signature", "scans", "requisites")
"""A command with one of these form fields is not offered as a bulk action, only on the case's own page."""


class CaseLabel(TypedDict):
    id: str
    number: str
    person: str


class ActionCase(CaseLabel):
    """A case's part of a bulk action. `fixed` holds its command's constant fields. Only a table's row has the others."""

    href: str
    fixed: FormValues
    command: NotRequired[str]
    title: NotRequired[str]
    form: NotRequired[JsonSchema]
    says: NotRequired[Sequence[Mapping[str, object]]]
    total: NotRequired[str | None]
    is_signed: NotRequired[bool]
    is_refusal: NotRequired[bool]
    is_ticked: NotRequired[bool]


class BulkAction(TypedDict):
    """One form for several cases. The form carries it, signed, to the request that runs it."""

    name: str
    title: str
    effect: str
    method: str
    zone: str | None
    form: JsonSchema
    is_step: bool
    can_send_too: NotRequired[bool]
    steps: NotRequired[list[str]]
    says: NotRequired[list[CommandConfirmationValue]]
    papers: NotRequired[list[PrintableDocumentListItem]]
    cases: NotRequired[list[ActionCase]]
    ended: NotRequired[Sequence[Mapping[str, object]]]
    is_table: NotRequired[bool]
    media_type: NotRequired[str]
    left_out: NotRequired[Sequence[Mapping[str, object]]]
    total: NotRequired[str]
    budget: NotRequired[str | None]


class PartialAction(TypedDict):
    """A bulk action that is available only for the cases in `ids`."""

    name: str
    title: str
    ids: list[str]


@dataclass(frozen=True)
class SelectedCase:
    """A case that was selected for a bulk action.

    - `commands`: its commands that allow bulk use, by name.
    - `offers`: all its commands, by name.
    - `verdict`: the commission's vote, if the user may decide the case.
    """

    id: str
    number: str
    person: str
    status: str
    has_ended: bool
    commands: Mapping[str, AvailableCommandResponse]
    offers: Mapping[str, AvailableCommandResponse] = field(default_factory=dict)
    verdict: VerdictResponse | None = None
    has_notice: bool = False

    @property
    def label(self) -> CaseLabel:
        return {"id": self.id, "number": self.number, "person": self.person}


def select_commands_allowed_in_bulk(offers: Sequence[AvailableCommandResponse]) -> dict[str, AvailableCommandResponse]:
    """Return those of a case's available commands that can be part of a bulk action, by name.

    A command that is offered twice is ambiguous and left out. So is an admission with a warning, such as an unconfirmed
    fee, because only the case's own page shows the warning.
    """
    names = [offer["name"] for offer in offers]
    return {
        offer["name"]: offer
        for offer in offers
        if offer["name"] in COMMANDS_ALLOWED_IN_BULK
        and names.count(offer["name"]) == 1
        and not (offer["name"] == "admit" and offer.get("says"))
        and not (
            offer["blocked"]
            or offer["papers"]
            or _list_editable_fields(offer).keys() & set(FIELDS_PREVENTING_BULK_ACTION)
        )
    }


def list_actions_shared_by_all_cases(cases: Sequence[SelectedCase]) -> list[BulkAction]:
    """Return the bulk actions that apply to all selected cases that are still running. Those that complete a step come first.

    Ended cases do not restrict the choice. Each action lists them under `ended`, so that the result page can report
    them.
    """
    running = [case for case in cases if not case.has_ended]
    ended = [{**case.label, "status": case.status} for case in cases if case.has_ended]
    shared = (name for name in COMMANDS_ALLOWED_IN_BULK if running and all(name in case.commands for case in running))
    actions: list[BulkAction] = [
        {**action, "ended": ended} for name in shared if (action := merge_commands_into_bulk_action(name, running))
    ]
    return sorted(actions, key=lambda action: not action["is_step"])


def list_bulk_actions_available_for_some_cases(
    cases: Sequence[SelectedCase], shared: Sequence[BulkAction]
) -> list[PartialAction]:
    """Return the bulk actions that complete a step for only some of the selected cases, with the ids of those cases."""
    shared_names = {action["name"] for action in shared}
    partial: list[PartialAction] = []
    for name in COMMANDS_ALLOWED_IN_BULK:
        reached = [case for case in cases if name in case.commands and case.commands[name]["step"]]
        if reached and name not in shared_names and merge_commands_into_bulk_action(name, reached):
            partial.append({"name": name, "title": reached[0].commands[name]["title"], "ids": [c.id for c in reached]})
    return partial


def merge_commands_into_bulk_action(name: str, cases: Sequence[SelectedCase]) -> BulkAction | None:
    """Merge the cases' commands of this name into one with a common form. Return None if no input would suit all cases."""
    offers = [case.commands[name] for case in cases]
    asked = [_list_editable_fields(offer) for offer in offers]
    names = dict.fromkeys(key for fields in asked for key in fields)
    properties = {key: _merge_form_field_schemas([fields[key] for fields in asked if key in fields]) for key in names}
    if None in properties.values() or len({offer["zone"] for offer in offers}) > 1:
        return None
    required = dict.fromkeys(key for offer in offers for key in offer["form"]["required"] if key in properties)
    return {
        "name": offers[0]["name"],
        "title": offers[0]["title"],
        "effect": offers[0]["effect"],
        "method": offers[0]["method"],
        "zone": offers[0]["zone"],
        "form": {"type": "object", "required": list(required), "properties": properties},
        "is_step": all(offer["step"] for offer in offers),
        "can_send_too": all(offer.get("followed_by") == "send-materials" for offer in offers),
        "steps": sorted({offer["step"]["title"] for offer in offers if offer["step"]}),
        "says": [],
        "papers": [],
        "cases": [
            {
                "id": case.id,
                "number": case.number,
                "person": case.person,
                "href": offer["href"],
                "fixed": get_constant_field_values(offer),
            }
            for case, offer in zip(cases, offers, strict=True)
        ],
    }


def _merge_form_field_schemas(schemas: Sequence[JsonSchema]) -> JsonSchema | None:
    """Merge one form field's schemas from several cases, keeping the options that all allow. Return None if they conflict."""
    plain = [{key: value for key, value in schema.items() if key not in ("oneOf", "default")} for schema in schemas]
    if any(other != plain[0] for other in plain):
        return None
    if "oneOf" not in schemas[0]:
        return schemas[0] if all(schema == schemas[0] for schema in schemas) else plain[0]
    allowed = [[option["const"] for option in schema.get("oneOf", ())] for schema in schemas]
    options = [option for option in schemas[0]["oneOf"] if all(option["const"] in values for values in allowed)]
    default = {"default": options[0]["const"]} if len(options) == 1 else {}
    return {**plain[0], "oneOf": options, **default} if options else None


def _list_editable_fields(offer: AvailableCommandResponse) -> dict[str, JsonSchema]:
    return {name: schema for name, schema in offer["form"]["properties"].items() if "const" not in schema}


def get_constant_field_values(offer: AvailableCommandResponse) -> FormValues:
    return {name: schema["const"] for name, schema in offer["form"]["properties"].items() if "const" in schema}
