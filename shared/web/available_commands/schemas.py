"""The response schema of an available command."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal
from zoneinfo import ZoneInfo

from pydantic import BaseModel, ConfigDict, Field
from pydantic.config import JsonDict

from shared.case.case import Case
from shared.case.refusals import OfficialBarredFromCase
from shared.contracts.schema_names import published_as
from shared.identity.roles import Role
from shared.refusal import Refused
from shared.texts.commands import get_command_field_texts, get_command_text
from shared.texts.languages import Language
from shared.texts.texts import format_value_in_language as as_read
from shared.texts.texts import render_problem_text
from shared.web.available_commands.form import get_request_body_media_type
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.step import StepShown, describe_open_step
from shared.web.documents import PrintableDocumentListItem, build_document_list_item

_EXAMPLE_AGENDA_ITEM_ID = "0f8fad5b-d9cb-469f-a165-70867728950e"
_EXAMPLE_COMMAND_RESPONSE: JsonDict = {
    "name": "close-vote",
    "title": "Close the vote",
    "effect": "The decision is made. The applicant reads the reasons that you write.",
    "method": "POST",
    "href": f"/api/commission/v1/sittings/7c9e6679-7425-40de-944b-e07fc1f90ae7/items/{_EXAMPLE_AGENDA_ITEM_ID}/decision",
    "media_type": "application/json",
    "form": {
        "type": "object",
        "required": ["reasons"],
        "properties": {"reasons": {"title": "Reasons", "type": "string", "maxLength": 10000}},
    },
    "body_schema": {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "type": "object",
        "additionalProperties": False,
        "properties": {"reasons": {"title": "Reasons", "type": ["string", "null"], "maxLength": 10000}},
    },
    "zone": "Asia/Almaty",
    "item": _EXAMPLE_AGENDA_ITEM_ID,
    "step": {
        "title": "Sitting of the commission",
        "step_title": "Voting",
        "paragraph": "§5.4",
        "due": "2019-12-12T18:30:00+06:00",
        "because": ["Term: 10 working days"],
        "by_outcome": [],
    },
    "blocked": {"title": "Votes are missing", "detail": "One member hasn't voted.", "fix": "Wait for the vote."},
    "says": [{"title": "Amount", "value": "3000000.00", "format": "money"}],
    "papers": [],
}


@published_as("Blocked")
class CommandBlockedReason(BaseModel):
    """Why a command cannot run yet, and what to do about it."""

    title: str
    detail: str | None
    fix: str
    barred: bool = Field(False, description="True if waiting does not help, because another official must do it")
    temporary: bool = Field(False, description="True if time or another person's action will lift the obstacle")


@published_as("Said")
class CommandConfirmationValue(BaseModel):
    """A labelled value, such as an amount, that the user is asked to confirm before submitting a command."""

    title: str
    value: str
    format: str | None = Field(
        description="`money` means an amount in tenge; `pending` that a second official must confirm the command"
    )
    name: str | None = Field(default=None, description="A stable identifier for programs", examples=["total"])


@published_as("CommandShown")
class AvailableCommandResponse(BaseModel):
    """A command that is available to the caller, with texts in the language of Accept-Language."""

    model_config = ConfigDict(json_schema_extra={"examples": [_EXAMPLE_COMMAND_RESPONSE]})

    name: str = Field(description="A stable identifier for programs")
    title: str = Field(description="The label for the command's button")
    effect: str = Field(description="What happens when the command runs")
    method: Literal["POST", "PUT", "PATCH", "DELETE"]
    href: str = Field(description="The URL to send the command to, with an Idempotency-Key")
    media_type: Literal["application/json", "multipart/form-data"]
    form: dict[str, Any] = Field(
        description="What a page asks for, in an extended JSON Schema; validate a body with `body_schema` instead. "
        "Every field has a title; a `const` is sent as it is; `options` is the address "
        "of a list of choices; a wrong field's `pointer` in a problem refers to this schema; `format` is also `money`, `digits`, "
        "`tel`, `implied` (a choice of one, which need not be shown), "
        "`file` (`accept` says which), or `documents`: each by the digest of a scan or a count of sheets (`paper: false`: "
        "by a scan; `appends`: each may have `append`, and its option lists the attached `files`); `max_files` and "
        "`max_megabytes` limit a scan; `more` names the field for a scan's further files; a field that is `part_of` another is "
        "shown within that one; `default` is the field's present value; the scans in a `default` with `copy_from` must be "
        "fetched from that URL plus their digest, and uploaded again; for a table, `empty` is the URL of a blank template and "
        "`progress` the URL of the upload progress; a `rare` field may be folded away; a `send_blank` field is sent "
        "even if it is empty; a `suggested` default is no stored value; a field with `default_is_now` is left out unless the "
        "user has changed it; a `default_is_today` moves on at midnight; in a `partial` form, a field that is left out keeps "
        "its value"
    )
    body_schema: dict[str, Any] | None = Field(
        None,
        description="Standard JSON Schema (2020-12) of the body, without references. A `default` is a value to send as it "
        "is. Null if the request has the header `Prefer: return=minimal`",
    )
    version: int | None = Field(None, description="The value for If-Match, if the command replaces a whole record")
    zone: str | None = Field(description="The time zone for the times that the form asks for")
    item: str | None = Field(
        description="The item that the command is for, if several have it: an application in a sitting, or a seat"
    )
    step: StepShown | None
    blocked: CommandBlockedReason | None = Field(description="Why the caller cannot run it yet; null if it can run now")
    caution: CommandBlockedReason | None = Field(
        None, description="Why a frontend should hold the command back, although the route accepts it"
    )
    followed_by: str | None = Field(
        None,
        description="The name of a command that this one opens for the same role, and that needs no input. A frontend may "
        "offer to send both",
    )
    says: list[CommandConfirmationValue] = Field(description="What the user agrees to; show it before submitting")
    papers: list[PrintableDocumentListItem] = Field(
        description="The documents that the command signs, as they are printed"
    )


def build_available_command_response(
    offer: CandidateCommand,
    route: Any,
    form: dict[str, Any],
    blocker: Refused | None,
    language: Language,
    zone: ZoneInfo | None,
    cases: Sequence[Case],
) -> AvailableCommandResponse:
    texts = get_command_text(offer.name, language)
    return AvailableCommandResponse(
        name=offer.name,
        title=offer.title or texts.title,
        effect=texts.effect,
        method=next(iter(route.methods)),
        href=route.path_format.format(**offer.path_params),
        media_type=get_request_body_media_type(offer),
        form=form,
        version=offer.version,
        zone=str(zone) if zone else None,
        item=offer.item,
        step=offer.step or describe_open_step(offer.step_kind, offer.item, cases, language),
        blocked=_describe_why_command_is_blocked(blocker, language) if blocker else None,
        caution=_describe_why_command_is_blocked(offer.caution, language) if offer.caution else None,
        followed_by=offer.followed_by,
        says=format_confirmation_values(offer.name, offer.summary_values, language),
        papers=[build_document_list_item(kind, href, language) for kind, href in offer.documents_to_sign],
    )


def _describe_why_command_is_blocked(refusal: Refused, language: Language) -> CommandBlockedReason:
    return CommandBlockedReason(
        **render_problem_text(refusal.text_key(), language, refusal.params)._asdict(),
        barred=isinstance(refusal, OfficialBarredFromCase),
        temporary=refusal.is_temporary,
    )


def format_confirmation_values(
    command: str, statements: Mapping[str, object], language: Language
) -> list[CommandConfirmationValue]:
    """Format, in the user's language, the values that the user is asked to confirm before submitting a command."""
    return [_format_confirmation_value(command, name, value, language) for name, value in statements.items()]


def _format_confirmation_value(command: str, name: str, value: object, language: Language) -> CommandConfirmationValue:
    texts, values = get_command_field_texts(command, name, language), value if isinstance(value, tuple) else (value,)
    return CommandConfirmationValue(
        name=name,
        title=texts["title"],
        value=", ".join(as_read(v, language, "roles" if isinstance(v, Role) else "") for v in values),
        format=texts.get("format"),
    )
