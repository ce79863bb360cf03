"""Response schemas for procedures."""

from datetime import date, datetime
from typing import Any, Literal

from pydantic import BaseModel, Field

from shared.case.money.benefit_texts import build_benefit_dropdown_label
from shared.contracts.schema_names import published_as
from shared.procedure.act import LegalAct, LegalActValidityPeriod, RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.calls import Call, local_time_to_instant
from shared.procedure.display_names import (
    format_action_time_limits,
    format_time_limit,
    get_custom_display_names,
    get_display_names,
    get_participant_title,
)
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import PrescribedAction, Procedure
from shared.procedure.wording import DisplayNameWithHint

EXAMPLE_TOTAL_TIME_LIMIT = {"kk": "29 жұмыс күні", "ru": "29 рабочих дней", "en": "29 working days"}


@published_as("CallShown")
class CallForApplicationsResponse(BaseModel):
    """A call for applications: the period in which applications are accepted."""

    code: str
    opens: datetime
    closes: datetime
    tenge: str | None = Field(None, description="The money that the call's winners share")


@published_as("ProcedureLine")
class ProcedureListItem(BaseModel):
    """A summary of one public-service procedure in the list of procedures."""

    code: str = Field(examples=["karaganda-2019/new-business-ideas"])
    edition: str
    title: TrilingualName = Field(description="Official title, as in the act")
    short: TrilingualName = Field(description="Short everyday name")
    summary: TrilingualName | None = Field(None, description="What the service is, in one sentence")
    provider: str
    provider_title: TrilingualName
    total: TrilingualName | None = Field(description="Total time limit, in words", examples=[EXAMPLE_TOTAL_TIME_LIMIT])
    channels: tuple[Literal["paper", "portal"], ...]
    interval: LegalActValidityPeriod
    in_force: bool = Field(description="Whether it is in force on the requested day")
    calls: list[CallForApplicationsResponse] | None = Field(
        None, description="Open and future calls; null if applications are accepted on any day"
    )
    last_call_closed: datetime | None = Field(None, description="When the latest of the past calls closed")


@published_as("Paper")
class ProcedureDocumentResponse(DisplayNameWithHint):
    """A document that an application may need, with its everyday name.

    `required` means that every applicant must submit it.
    """

    code: str
    required: bool


@published_as("Ahead")
class UpcomingProcedureActionResponse(BaseModel):
    """One action that lies ahead in the procedure, with who performs it and its time limit.

    Actions are listed in the same order as in the legal act.
    """

    title: TrilingualName
    who: TrilingualName
    term: TrilingualName | None
    paragraph: str | None


@published_as("ProcedureShown")
class ProcedureDetailsResponse(ProcedureListItem):
    """A procedure in full, with its act. `procedure.contradictions` lists the contradictions in the legal text."""

    documents: list[ProcedureDocumentResponse]
    fields: dict[str, DisplayNameWithHint] = Field(
        description="Titles and hints of the form's fields, where the act defines them"
    )
    steps: list[UpcomingProcedureActionResponse]
    gives: list[TrilingualName] = Field(description="The benefits that a decision can grant, with amounts")
    act: LegalAct
    procedure: Procedure


def build_procedure_summary(published: PublishedEdition, day: date, now: datetime) -> ProcedureListItem:
    return ProcedureListItem(**_build_procedure_summary_fields(published, day, now))


def build_procedure_response(published: PublishedEdition, day: date, now: datetime) -> ProcedureDetailsResponse:
    edition = published.edition
    return ProcedureDetailsResponse(
        **_build_procedure_summary_fields(published, day, now),
        **_build_procedure_detail_fields(edition),
        act=edition.act,
        procedure=edition.procedure,
    )


def _build_procedure_summary_fields(published: PublishedEdition, day: date, now: datetime) -> dict[str, Any]:
    act, procedure, words = published.edition.act, published.edition.procedure, get_display_names(published.edition)
    return {
        "code": published.edition.code,
        "edition": published.digest,
        "title": procedure.title,
        "short": words.short,
        "summary": get_custom_display_names(published.edition).summaries.get(procedure.code),
        "provider": procedure.provider.code,
        "provider_title": words.provider,
        "total": format_time_limit(procedure.total.term) if procedure.total else None,
        "channels": procedure.channels,
        "interval": act.in_force,
        "in_force": act.in_force.includes_day(day),
        "calls": _list_open_and_future_application_periods(published.edition, now),
        "last_call_closed": _find_last_closing_time(published.edition, now),
    }


def _find_last_closing_time(edition: RegulationEdition, now: datetime) -> datetime | None:
    calls = edition.procedure.calls.announced if edition.procedure.calls else ()
    closing_times = (local_time_to_instant(call.closes, edition.act.zone) for call in calls)
    return max((closes for closes in closing_times if closes <= now), default=None)


def _list_open_and_future_application_periods(
    edition: RegulationEdition, now: datetime
) -> list[CallForApplicationsResponse] | None:
    if (calls := edition.procedure.calls) is None:
        return None
    all_calls = (_build_call_for_applications_response(call, edition.act.zone) for call in calls.announced)
    return [call for call in all_calls if call.closes > now]


def _build_call_for_applications_response(call: Call, zone: str) -> CallForApplicationsResponse:
    return CallForApplicationsResponse(
        code=call.code,
        opens=local_time_to_instant(call.opens, zone),
        closes=local_time_to_instant(call.closes, zone),
        tenge=f"{call.tenge:.2f}" if call.tenge else None,
    )


def _build_procedure_detail_fields(edition: RegulationEdition) -> dict[str, Any]:
    procedure, words = edition.procedure, get_display_names(edition)
    is_required = {d.code: d.required and d.when is None for d in procedure.documents}
    return {
        "documents": [{"code": c, "required": is_required[c], **w.model_dump()} for c, w in words.documents.items()],
        "fields": words.fields,
        "gives": [
            build_benefit_dropdown_label(benefit) for benefit in (procedure.gives.what if procedure.gives else ())
        ],
        "steps": [_build_procedure_action_response(edition, action) for action in procedure.actions],
    }


def _build_procedure_action_response(
    edition: RegulationEdition, action: PrescribedAction
) -> UpcomingProcedureActionResponse:
    actor = get_participant_title(edition, action.responsible_actor)
    return UpcomingProcedureActionResponse(
        title=action.title, who=actor, term=format_action_time_limits(action), paragraph=action.paragraph
    )
