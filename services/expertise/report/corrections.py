"""Handlers that correct an official's report on an application.

Any official who was allowed to file the report can correct it until the application is decided. No legal act provides
for this, but otherwise a mistyped income could cost an applicant their assistance. A correction does not reopen any
procedure step; see docs/decisions/0014-pin-the-expert-conclusion.md.
"""

from uuid import UUID

from services.expertise.access import API_PREFIX
from services.expertise.refusals import MaterialsChanged
from services.expertise.report.commands import CorrectHouseholdIncome, CorrectOfficialReport
from services.expertise.report.documents import build_report_document
from services.expertise.report.domain import OfficialReport, ReportVerdict
from services.expertise.report.handlers import (
    COMPUTE_INCOME_STEP_KIND,
    REPORT_STEP_KIND,
    accept_report_answers,
    assess_household_income,
)
from services.expertise.report.refusals import (
    NoReportToCorrect,
    ReportLockedAfterDecision,
    ReportOutcomeAlreadyAffectedLaterSteps,
)
from shared.case.answers import is_past_last_decision
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.officials import load_official_name
from shared.case.refusals import NoSuchStep
from shared.case.reports import ReportHistory, collect_reports, does_outcome_affect_later_steps, list_report_attachments
from shared.case.uploads import require_uploaded_files
from shared.contracts.answers import pack_answers
from shared.contracts.expertise import Income
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.format import ProcedureStep
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext, BackdatableCommand

router = CommandRouter(prefix=API_PREFIX + "/applications/{application}", tags=["reports"])


@router.command(
    "/reports/corrections", "Correct a report, until the application is decided", roles=OFFICIAL_ROLES, status_code=201
)
async def correct_report(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: CorrectOfficialReport, issuer: DocumentIssuer
) -> str:
    case = await load_case(work, application)
    step = next((step for step in case.get_steps_of_kind(REPORT_STEP_KIND) if step.code == command.step), None)
    if step is None:
        raise NoSuchStep
    await _require_caller_may_correct_report(work, acting, case, step, command)
    if command.files_seen is not None and set(command.files_seen) != set(list_files_of_reports(case)):
        raise MaterialsChanged
    return await _store_corrected_report(work, acting, case, step, command, command.outcome, None, issuer)


@router.command(
    "/income/corrections",
    "Recalculate the income, until the application is decided",
    roles=OFFICIAL_ROLES,
    status_code=201,
)
async def correct_income(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: CorrectHouseholdIncome, issuer: DocumentIssuer
) -> str:
    """Recalculate a household's income from corrected amounts, and file the corrected report.

    The income is compared with the threshold that was in force at the first calculation, even if a new year has changed
    the threshold since.
    """
    case = await load_case(work, application)
    step = case.get_current_step(COMPUTE_INCOME_STEP_KIND)
    first = (await _require_caller_may_correct_report(work, acting, case, step, command)).versions[0]
    outcome, income = await assess_household_income(work, case, command, first.happened_at)
    return await _store_corrected_report(work, acting, case, step, command, outcome, income, issuer)


def list_files_of_reports(case: Case) -> list[str]:
    reports = collect_reports(case).values()
    return [file.digest for report in reports for file, _ in list_report_attachments(case, report)]


async def _require_caller_may_correct_report(
    work: UnitOfWork, acting: ActorContext, case: Case, step: ProcedureStep, command: BackdatableCommand
) -> ReportHistory:
    """Return the report that was filed in this procedure step, after checking that the caller may still correct it.

    Raises CallerLacksRoleInGovernmentOffice, CaseEnded, NoReportToCorrect or ReportLockedAfterDecision.
    """
    acting.caller.require_service_provider_role(step.role, provider=case.get_step_office(step))
    case.require_case_not_ended()
    if (history := collect_reports(case).get(step.code)) is None:
        raise NoReportToCorrect
    if is_past_last_decision(case):
        raise ReportLockedAfterDecision
    case.validate_step_completion_time(at := command.resolve_action_time(work), work.now, step.code)
    case.require_step_time_not_too_early(history.latest.happened_at, at, case.get_step_action(step.code))
    await acting.set_event_actor_for_procedure_step(work, case, step, at)
    return history


async def _store_corrected_report(
    work: UnitOfWork,
    acting: ActorContext,
    case: Case,
    step: ProcedureStep,
    command: CorrectOfficialReport | CorrectHouseholdIncome,
    outcome: ReportVerdict,
    income: Income | None,
    issuer: DocumentIssuer,
) -> str:
    """Store the corrected report and its signed document.

    Raises ReportOutcomeAlreadyAffectedLaterSteps if the correction changes the report's outcome and later steps of the
    case depend on that outcome.
    """
    history, at = collect_reports(case)[step.code], command.resolve_action_time(work)
    if outcome != history.outcome and does_outcome_affect_later_steps(case.procedure, step):
        raise ReportOutcomeAlreadyAffectedLaterSteps
    official = await load_official_name(work, acting.account)
    kept_files = [file for file, _ in list_report_attachments(case, history)]
    files = command.merge_attachments(kept_files) if isinstance(command, CorrectOfficialReport) else ()
    await require_uploaded_files(work, case, (file.digest for file in files if file not in kept_files), "/attachments")
    names = command.members if isinstance(command, CorrectOfficialReport) else ()
    members = tuple(Personal(person=case.person, text=name) for name in names) or history.latest.members
    answers = await accept_report_answers(work, case, step, command)
    document = build_report_document(
        case, step, outcome, command.findings, income, official, at, issuer.specimens, files, members, answers
    )
    location = build_document_location("report", case.application, step.code, version=len(history.versions) + 1)
    await issuer.store_and_sign_document(work, case, document, location, command.signature)
    findings, reason = (Personal(person=case.person, text=text) for text in (command.findings, command.reason))
    filed = await work.load_aggregate(OfficialReport, OfficialReport.create_id(case.application, step.code))
    filed.correct_report(
        outcome, findings, income, reason, acting.account, at, files, members, pack_answers(case.person, answers)
    )
    work.save_aggregate(filed)
    return case.subject
