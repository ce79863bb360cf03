"""Response schemas for officials' reports on an application, and for the ways to contest a refusal."""

from datetime import date

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.cases.application.old_notices import load_old_notices
from shared.case.case import Case
from shared.case.disputes.complaint_period import find_contestable_decision
from shared.case.disputes.grievances import list_contestable_decisions
from shared.case.disputes.remedies import describe_how_to_complain, describe_remedies_against_refusal, find_refusal
from shared.case.reports import ReportAttachmentResponse, collect_reports, get_attachment_title, list_report_attachments
from shared.case.successors import find_decision_cancelled_event
from shared.documents.complaint_notes import load_and_add_appeal_authority_to_texts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.codes import StepOutcomeCode


class FiledReportResponse(BaseModel):
    """The current version of an official's report, with its files."""

    step: str
    title: str
    outcome: StepOutcomeCode
    outcome_title: str
    findings: str | None = Field(description="Null after the person's data is erased")
    at: AwareDatetime
    attachments: list[ReportAttachmentResponse]


class RemediesResponse(BaseModel):
    """Explains how a refused applicant can complain or apply again, in the caller's language."""

    basis: str = Field(description="The act and the paragraph under which the application was refused")
    complaint: str = Field(description="Where and how to complain")
    how: str | None = Field(None, description="The ways to submit a complaint; null whenever `term` is null")
    higher_body: str | None = Field(None, description="Who hears the complaint; null if the provider has not said so")
    term: str | None = Field(
        None, description="The time to complain; null if the law of the decision's day is not known"
    )
    complain_by: date | None = Field(description="The last day to complain, counted from the notice of refusal")
    again: str = Field(description="Whether and when to apply again")


def describe_reports_filed_in_case(case: Case, language: Language) -> list[FiledReportResponse]:
    return [
        FiledReportResponse(
            step=step,
            title=getattr(case.get_step_action(step).title, language),
            outcome=report.outcome,
            outcome_title=get_display_name_for_code("outcomes", report.outcome, language),
            findings=report.latest.findings.text,
            at=case.format_local_time(report.latest.happened_at),
            attachments=[
                ReportAttachmentResponse(**file.model_dump(), title=get_attachment_title(code)[language])
                for file, code in list_report_attachments(case, report)
            ],
        )
        for step, report in collect_reports(case).items()
    ]


async def load_appeal_options_response(work: UnitOfWork, case: Case, language: Language) -> RemediesResponse | None:
    """Return how a refused applicant can complain or apply again.

    Return None if the case has not ended in a refusal, or if the refusal was cancelled.
    """
    ended = case.progress.ended
    if ended is None or ended.outcome != "refused" or (refusal := find_refusal(case)) is None:
        return None
    if find_decision_cancelled_event(case):
        return None
    decision = find_contestable_decision(case)
    grievances = list_contestable_decisions(case, await load_old_notices(work, case))
    deadline = next((one.complain_by for one in grievances if one.about == "decision"), None)
    texts = describe_remedies_against_refusal(case, refusal) | (
        describe_how_to_complain(case, decision) if decision else {}
    )
    texts.pop("last_day", None)
    return RemediesResponse(
        **{
            name: text[language]
            for name, text in (await load_and_add_appeal_authority_to_texts(work, case.edition, texts)).items()
        },
        complain_by=case.calendar.to_local_date(deadline) if deadline else None,
    )
