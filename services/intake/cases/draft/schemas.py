"""Response schemas for a draft application: the answers in each section, and what is still missing."""

from collections.abc import Iterable
from typing import Any, Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.cases.application.available_commands import POWER_OF_ATTORNEY_DOCUMENT_CODE, get_settlement_names
from services.intake.cases.application.covered_period import CoveredPeriodResponse
from services.intake.cases.draft.content import list_documents_to_upload
from services.intake.cases.draft.handlers import LoadedDraftApplication
from shared.contracts.schema_names import published_as
from shared.kernel.store.documents import StoredDocumentMetadata
from shared.procedure.act import RegulationEdition
from shared.procedure.answer_tables import lay_out_answers
from shared.procedure.calculation_summary import describe_holding_grounds
from shared.procedure.calls import Call, local_time_to_instant
from shared.procedure.display_names import get_display_names, get_form_field_title
from shared.texts.commands import get_choice_titles, get_command_field_texts, get_command_text
from shared.texts.languages import Language
from shared.web.available_commands.schemas import CommandBlockedReason, CommandConfirmationValue

DraftSectionState = Literal["done", "asked", "if-any"]
APPLICANT_FIELDS = ("kind", "name", "phone", "email", "language", "unit", "address", "household", "payment")
EDIT_COMMAND_NAME_BY_DRAFT_SECTION = {
    "applicant": "give-own-data",
    "project": "give-project",
    "documents": "give-documents",
    "representative": "give-draft-representative",
}


@published_as("DraftLine")
class DraftApplicationListItem(BaseModel):
    """A summary of one draft application in the applicant's list of drafts.

    `handed_in` is the time of signing. It is set only while the draft waits for the certification authority's response.
    """

    id: UUID
    procedure: str = Field(examples=["karaganda-2019/new-business-ideas"])
    service: str = Field(description="Short name of the procedure", examples=["Grant for a new business idea"])
    saved: AwareDatetime = Field(description="System time of the last change")
    handed_in: AwareDatetime | None
    refused: CommandBlockedReason | None = Field(description="Why the draft was returned after it was submitted")


@published_as("ScanShown")
class DraftDocumentResponse(BaseModel):
    """A document that the procedure asks for. `digest` and `size` describe its first file, once one is attached."""

    code: str
    title: str
    needed: bool
    digest: str | None
    size: int | None = Field(description="Bytes")
    more_digests: tuple[str, ...] = Field((), description="Its further files, in order")


@published_as("PartShown")
class DraftSectionResponse(BaseModel):
    """A section of a draft. `command` is the command that fills it in. The state `if-any` means that it is optional."""

    command: str = Field(examples=["give-project"])
    title: str = Field(examples=["Project"])
    state: DraftSectionState
    says: list[CommandConfirmationValue]


@published_as("DraftShown")
class DraftApplicationResponse(DraftApplicationListItem):
    """A draft application in full. `digest` is the digest of all the content that would be filed."""

    digest: str
    parts: list[DraftSectionResponse]
    documents: list[DraftDocumentResponse]
    complete: bool
    grounds: dict[str, str] = Field(
        default_factory=dict,
        description="The grounds of refusal that the answers make true: titles by code. They do not prevent filing",
    )
    covered: list[CoveredPeriodResponse] = Field(
        default_factory=list, description="The applicant's benefits under this procedure. They do not prevent filing"
    )
    opens: AwareDatetime | None = Field(description="When the next call for applications opens, if none is open now")
    closes: AwareDatetime | None = Field(description="When the open call closes")
    outside_call: bool = Field(description="The procedure accepts applications only during calls, and none is open")


def build_draft_summary(draft: LoadedDraftApplication, language: Language) -> DraftApplicationListItem:
    content, edition = draft.content, draft.edition
    return DraftApplicationListItem(
        id=draft.id,
        procedure=edition.code,
        service=getattr(get_display_names(edition).short, language),
        saved=draft.saved,
        handed_in=content.handed_in and content.handed_in.at.astimezone(edition.provider_calendar.zone),
        refused=CommandBlockedReason(**content.refused[language]._asdict()) if content.refused else None,
    )


def build_draft_response(
    draft: LoadedDraftApplication,
    scans: dict[str, StoredDocumentMetadata],
    call: tuple[Call | None, Call | None],
    covered: list[CoveredPeriodResponse],
    language: Language,
) -> DraftApplicationResponse:
    """Build the full response for a draft application.

    `scans` is keyed by digest. `call` holds the currently open call for applications and the next one.
    """
    content, edition = draft.content, draft.edition
    missing, zone = content.find_incomplete_sections(draft.asked_documents), edition.act.zone
    open_call, next_call = call
    return DraftApplicationResponse(
        **build_draft_summary(draft, language).model_dump(),
        digest=content.compute_content_digest(),
        parts=_build_draft_sections(draft, missing, language),
        documents=_build_draft_document_responses(draft, missing.get("documents", ()), scans, language),
        complete=not missing,
        covered=covered,
        grounds=describe_holding_grounds(draft.answers.calculator, language),
        opens=local_time_to_instant(next_call.opens, zone) if next_call and not open_call else None,
        closes=local_time_to_instant(open_call.closes, zone) if open_call else None,
        outside_call=draft.edition.procedure.calls is not None and open_call is None,
    )


def _build_draft_sections(
    draft: LoadedDraftApplication, missing: dict[str, list[str]], language: Language
) -> list[DraftSectionResponse]:
    content, state = (
        draft.content,
        {part: "asked" if part in missing else "done" for part in EDIT_COMMAND_NAME_BY_DRAFT_SECTION},
    )
    answers = {
        "applicant": _format_applicant_answers(draft.edition, content.applicant, language),
        "project": [
            *_format_application_form_answers(draft.edition, draft.answers.plain, language),
            *_format_typed_answers(draft, language),
        ],
        "documents": [],
        "representative": _format_representative_answers(content.representative, language),
    }
    if not content.representative:
        state["representative"] = "if-any"
    return [
        DraftSectionResponse(
            command=command, title=get_command_text(command, language).title, state=state[part], says=answers[part]
        )
        for part, command in EDIT_COMMAND_NAME_BY_DRAFT_SECTION.items()
        if part != "representative"
        or any(item.code == POWER_OF_ATTORNEY_DOCUMENT_CODE for item in draft.edition.procedure.documents)
    ]


def _format_applicant_answers(
    edition: RegulationEdition, answers: dict[str, Any] | None, language: Language
) -> list[CommandConfirmationValue]:
    if answers is None:
        return []
    display_values = answers | {
        name: get_choice_titles([answers[name]], language)[answers[name]] for name in ("kind", "language")
    }
    display_values["unit"] = get_settlement_names(edition, language).get(answers["unit"])
    display_values["household"] = ", ".join(item["name"] for item in answers["household"])
    payment = answers.get("payment")
    display_values["payment"] = payment and (payment["iban"] or get_choice_titles(["cash"], language)["cash"])
    return [
        CommandConfirmationValue(
            title=_get_form_field_title("give-own-data", name, language), value=display_values[name], format=None
        )
        for name in APPLICANT_FIELDS
        if display_values.get(name)
    ]


def _format_application_form_answers(
    edition: RegulationEdition, answers: dict[str, str] | None, language: Language
) -> list[CommandConfirmationValue]:
    return [
        CommandConfirmationValue(
            title=getattr(get_form_field_title(edition, name), language),
            value=text,
            format="money" if name == "amount" else None,
        )
        for name, text in (answers or {}).items()
        if text
    ]


def _format_typed_answers(draft: LoadedDraftApplication, language: Language) -> list[CommandConfirmationValue]:
    """Each row becomes one line."""
    shown = lay_out_answers(draft.edition.procedure.form, draft.answers.typed.answers, draft.household_names, language)
    lines = [(line.title, line.value) for line in shown.lines]
    for table in shown.tables:
        for row in table.rows:
            cells = (f"{column.title} – {cell}" for column, cell in zip(table.columns, row.cells, strict=True) if cell)
            lines.append((f"{table.title}, {row.title}", "; ".join(cells) or "–"))
    return [CommandConfirmationValue(title=title, value=value, format=None) for title, value in lines]


def _format_representative_answers(
    answers: dict[str, Any] | None, language: Language
) -> list[CommandConfirmationValue]:
    display_values = (
        {"representative": answers["name"], "number": answers["number"], "until": answers["until"]} if answers else {}
    )
    return [
        CommandConfirmationValue(
            title=_get_form_field_title("give-draft-representative", name, language), value=text, format=None
        )
        for name, text in display_values.items()
        if text
    ]


def _get_form_field_title(command: str, field: str, language: Language) -> str:
    return str(get_command_field_texts(command, field, language)["title"])


def _build_draft_document_responses(
    draft: LoadedDraftApplication,
    missing_codes: Iterable[str],
    scans: dict[str, StoredDocumentMetadata],
    language: Language,
) -> list[DraftDocumentResponse]:
    titles, attached = get_display_names(draft.edition).documents, draft.content.files
    accepted = list_documents_to_upload(draft.asked_documents)
    required = {document.code for document in accepted if document.required} | set(missing_codes)
    codes_and_digests = [(document.code, attached.get(document.code, ())) for document in accepted]
    return [
        DraftDocumentResponse(
            code=code,
            title=getattr(titles[code].title, language),
            needed=code in required,
            digest=digests[0] if digests else None,
            size=scans[digests[0]].size if digests and digests[0] in scans else None,
            more_digests=digests[1:],
        )
        for code, digests in codes_and_digests
    ]
