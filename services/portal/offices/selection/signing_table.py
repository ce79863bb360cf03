"""Builds the bulk actions in which an official signs or records something different for each case.

They are shown as a table, because the official must see what each command says. A row has its own command, and may
have its own inputs, such as the ground of a refusal.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from decimal import Decimal

from services.portal.api_types import AvailableCommandResponse
from services.portal.form_types import JsonSchema
from services.portal.offices.selection.actions import (
    ActionCase,
    BulkAction,
    SelectedCase,
    get_constant_field_values,
    merge_commands_into_bulk_action,
)
from services.portal.offices.selection.contract_tables import COMMON_FIELDS_BY_CONTRACT_TABLE, suits_contract_table

REFUSAL_COMMANDS = ("refuse-service", "intend-refusal")
COMMANDS_BY_TABLE = {
    "decide": ("grant-service", *REFUSAL_COMMANDS),
    **{name: (name,) for name in ("notify", *COMMON_FIELDS_BY_CONTRACT_TABLE)},
}
WARNING_NAMES = (
    "recorded",
    "unfavourable",
    "corrected_later",
    "other_family",
    "other_name",
    "apply_by",
    "review_after_grant",
    "new_account",
)
"""The values that speak against a grant or need a check. A row with one of them is not ticked at first."""
BUDGET_VALUE_NAME = "left"
"""The value that every grant changes, so that it belongs to the table and not to a row."""
VALUES_SHOWN_ELSEWHERE = ("total", "amount", "number", "parties", "recipient", BUDGET_VALUE_NAME)


def list_signing_tables(cases: Sequence[SelectedCase], translate: Callable[[str], str]) -> list[BulkAction]:
    """Return the tables that have a row for at least one of the cases. Each lists the other cases under `left_out`."""
    tables: list[BulkAction] = []
    cases = sorted(cases, key=lambda case: case.number)
    for name in COMMANDS_BY_TABLE:
        offers = {case.id: offer for case in cases if (offer := _choose_command(name, case))}
        listed = [replace(case, commands={name: offers[case.id]}) for case in cases if case.id in offers]
        if listed and (action := _build_common_form(name, listed, translate)):
            rows = [_build_row(case, offers[case.id]) for case in listed]
            left_out = [_describe_left_out_case(name, case) for case in cases if case.id not in offers]
            total = sum(Decimal(row["total"]) for row in rows if row["total"])
            tables.append(
                {**action, "is_table": True, "cases": rows, "ended": [], "left_out": left_out, "total": f"{total:.2f}"}
            )
    return tables


def has_row_changed(table: str, row: ActionCase, case: SelectedCase) -> bool:
    """Return whether the row's command would now sign something other than what the row showed.

    A command that is no longer available has not changed: the API repeats its first answer, or says why it refuses.
    """
    if not _find_available(case, [row["command"]]):
        return False
    offer = _choose_command(table, case)
    return offer is None or _build_row(case, offer) != row


def _choose_command(table: str, case: SelectedCase) -> AvailableCommandResponse | None:
    """Return the case's command in this table. A decision follows the commission, and a grant must say what it gives."""
    if table != "decide":
        offer = _find_available(case, [table])
        return offer if offer and suits_contract_table(case, offer) else None
    if case.verdict and case.verdict["outcome"] == "refused":
        return _find_available(case, REFUSAL_COMMANDS)
    grant = _find_available(case, ["grant-service"])
    return grant if grant and (_find_value(grant, "total") or _find_value(grant, "what")) else None


def _find_available(case: SelectedCase, names: Sequence[str]) -> AvailableCommandResponse | None:
    return next((case.offers[name] for name in names if name in case.offers and not case.offers[name]["blocked"]), None)


def _find_value(offer: AvailableCommandResponse, name: str) -> str | None:
    return next((line["value"] for line in offer["says"] if line["name"] == name), None)


def _build_common_form(table: str, cases: Sequence[SelectedCase], translate: Callable[[str], str]) -> BulkAction | None:
    if table == "decide":
        return _build_deciding(cases, translate)
    if table == "notify":
        return merge_commands_into_bulk_action(table, cases)
    offer = cases[0].commands[table]
    form, common = offer["form"], COMMON_FIELDS_BY_CONTRACT_TABLE[table]
    return {
        "name": table,
        "title": offer["title"],
        "effect": offer["effect"],
        "method": offer["method"],
        "media_type": offer["media_type"],
        "zone": offer["zone"],
        "is_step": offer["step"] is not None,
        "form": {
            "properties": {name: schema for name, schema in form["properties"].items() if name in common},
            "required": [name for name in form["required"] if name in common],
        },
    }


def _build_deciding(cases: Sequence[SelectedCase], translate: Callable[[str], str]) -> BulkAction:
    """Build the action that decides the cases. It takes no earlier time, because the sums shown are today's."""
    offers = [case.commands["decide"] for case in cases]
    signed = next((offer["form"] for offer in offers if "signature" in offer["form"]["properties"]), None)
    return {
        "name": "decide",
        "title": translate("selection-decide"),
        "effect": translate("selection-decide-how"),
        "method": "POST",
        "zone": offers[0]["zone"],
        "is_step": True,
        "form": {
            "properties": {"signature": signed["properties"]["signature"]} if signed else {},
            "required": ["signature"] if signed and "signature" in signed["required"] else [],
        },
        "budget": next(filter(None, (_find_value(offer, BUDGET_VALUE_NAME) for offer in offers)), None),
    }


def _build_row(case: SelectedCase, offer: AvailableCommandResponse) -> ActionCase:
    properties, is_refusal = offer["form"]["properties"], offer["name"] in REFUSAL_COMMANDS
    says = [{**line, "is_warning": line["name"] in WARNING_NAMES} for line in offer["says"]]
    unconfirmed = {"difference_confirmed": False} if "difference_confirmed" in properties else {}
    return {
        **case.label,
        "command": offer["name"],
        "title": offer["title"],
        "href": offer["href"],
        "fixed": get_constant_field_values(offer) | unconfirmed,
        "form": {"properties": {} if offer["name"] == "notify" else _list_own_fields(case, offer)},
        "says": [line for line in says if line["name"] not in VALUES_SHOWN_ELSEWHERE],
        "total": _find_value(offer, "total") or _find_value(offer, "amount"),
        "is_signed": "signature" in properties,
        "is_refusal": is_refusal,
        "is_ticked": not is_refusal and not any(line["is_warning"] for line in says),
    }


def _list_own_fields(case: SelectedCase, offer: AvailableCommandResponse) -> dict[str, JsonSchema]:
    """Return the fields that a row needs. A refusal starts with the commission's reasons."""
    needed, properties = (*offer["form"]["required"], "answers"), offer["form"]["properties"]
    common = COMMON_FIELDS_BY_CONTRACT_TABLE.get(offer["name"], ("signature",))
    fields = {
        name: schema
        for name, schema in properties.items()
        if name in needed and name not in common and "const" not in schema
    }
    if "reasons" in fields and case.verdict:
        fields["reasons"] = {"default": case.verdict["reasons"], **fields["reasons"]}
    return fields


def _describe_left_out_case(table: str, case: SelectedCase) -> dict[str, object]:
    names = REFUSAL_COMMANDS if case.verdict and case.verdict["outcome"] == "refused" else COMMANDS_BY_TABLE[table]
    offer = next((case.offers[name] for name in names if name in case.offers), None)
    return {**case.label, "status": case.status, "is_waiting": bool(offer), "problem": offer and offer["blocked"]}
