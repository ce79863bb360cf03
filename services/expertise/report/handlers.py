"""Command handlers with which an official files a report or passes documents on, in the role that the step requires."""

from datetime import datetime
from uuid import UUID

from services.expertise.access import API_PREFIX
from services.expertise.report.commands import (
    ComputeHouseholdIncome,
    RecordDocumentsForwarded,
    RecordMissingDocumentInquiry,
    SubmitOfficialReport,
)
from services.expertise.report.documents import build_report_document
from services.expertise.report.domain import OfficialReport, ReportStepOutcome, ReportVerdict
from services.expertise.report.income import build_income_report
from services.expertise.report.refusals import HouseholdMemberIncomesMissing, HouseholdNotEntered
from shared.case.answers import is_household_unknown
from shared.case.case import Case
from shared.case.entered_answers import accept_answers_of_step
from shared.case.loading import load_case
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.people.officials import load_official_name
from shared.case.refusals import NoSuchStep
from shared.case.uploads import require_uploaded_files
from shared.contracts.answers import pack_answers
from shared.contracts.expertise import Income
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculator import Calculator
from shared.procedure.format import ProcedureStep
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext, BackdatableCommand

REPORT_STEP_KIND = "report"
FORWARD_DOCUMENTS_STEP_KIND = "pass-on"
REQUEST_MISSING_DOCUMENT_STEP_KIND = "inquire"
COMPUTE_INCOME_STEP_KIND = "compute-income"

router = CommandRouter(prefix=API_PREFIX + "/applications/{application}", tags=["reports"])


@router.command("/reports", "File a report with findings", roles=OFFICIAL_ROLES, status_code=201, name="file")
async def file_report(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: SubmitOfficialReport, issuer: DocumentIssuer
) -> str:
    at, case, step = await _load_open_step_for_caller(
        work, acting, application, command, REPORT_STEP_KIND, command.step
    )
    return await _store_report(work, acting, case, step, at, command.outcome, command, issuer)


@router.command(
    "/passed-papers", "Pass the documents on to the next office", roles=OFFICIAL_ROLES, status_code=201, name="pass_on"
)
async def forward_documents(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: RecordDocumentsForwarded
) -> str:
    at, _, step = await _load_open_step_for_caller(
        work, acting, application, command, FORWARD_DOCUMENTS_STEP_KIND, command.step
    )
    work.save_aggregate(OfficialReport(application, step.code, "done", None, acting.account, at))
    return str(application)


@router.command(
    "/inquiries",
    "Record whether a missing document was requested elsewhere",
    roles=OFFICIAL_ROLES,
    status_code=201,
    name="inquire",
)
async def record_missing_document_request(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: RecordMissingDocumentInquiry
) -> str:
    at, case, step = await _load_open_step_for_caller(
        work, acting, application, command, REQUEST_MISSING_DOCUMENT_STEP_KIND
    )
    outcome: ReportStepOutcome = "asked" if command.asked else "complete"
    asked = _as_personal_data(case, command.asked) if command.asked else None
    work.save_aggregate(OfficialReport(application, step.code, outcome, asked, acting.account, at))
    return case.subject


@router.command("/income", "Calculate the household's income per head", roles=OFFICIAL_ROLES, status_code=201)
async def compute_income(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: ComputeHouseholdIncome, issuer: DocumentIssuer
) -> str:
    """Calculate the household's income per head and file it as a report.

    Raises HouseholdMemberIncomesMissing or ReferenceAmountNotSet.
    """
    at, case, step = await _load_open_step_for_caller(work, acting, application, command, COMPUTE_INCOME_STEP_KIND)
    outcome, income = await assess_household_income(work, case, command, at)
    return await _store_report(work, acting, case, step, at, outcome, command, issuer, income)


async def assess_household_income(
    work: UnitOfWork, case: Case, command: ComputeHouseholdIncome, at: datetime
) -> tuple[ReportVerdict, Income]:
    """Compare a household's income with the limit for receiving the benefit, as that limit stood at the time `at`.

    Raises HouseholdMemberIncomesMissing or ReferenceAmountNotSet.
    """
    means, members = case.procedure.means, len(list_household_names(case))
    assert means, "lint rejects a procedure that computes an income but defines no threshold"
    if command.lives_alone is False and is_household_unknown(case):
        raise HouseholdNotEntered
    if command.incomes.keys() != set(map(str, range(members))):
        raise HouseholdMemberIncomesMissing(members=members)
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    calculator = Calculator(case.edition, {}, case.calendar.to_local_date(at), entered=entered)
    return build_income_report(calculator, means, command.incomes.values(), case.person)


def list_household_names(case: Case) -> list[Personal]:
    """Return the names of the household's members, the applicant first."""
    return [case.registered.applicant.name, *(relative.name for relative in case.household)]


async def _load_open_step_for_caller(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    command: BackdatableCommand,
    kind: str,
    code: str | None = None,
) -> tuple[datetime, Case, ProcedureStep]:
    """Load a case and check that the caller may perform one of its procedure steps now.

    Return the time at which the command takes effect for deadlines, the case and the step. If the procedure has several
    steps of this `kind`, `code` selects one.

    Raises NoSuchStep, StepAlreadyCompleted, StepNotOpenYet, CaseEnded, CallerLacksRoleInGovernmentOffice or
    CaseAssignedToAnotherExecutor.
    """
    case, at = await load_case(work, application), command.resolve_action_time(work)
    steps = (
        [s for s in case.get_steps_of_kind(kind) if s.code == code]
        if code is not None
        else [case.get_current_step(kind)]
    )
    if not steps:
        raise NoSuchStep
    step = steps[0]
    case.require_open_step(step.code, acting.caller, at, work.now)
    await acting.set_event_actor_for_procedure_step(work, case, step, at)
    return at, case, step


async def _store_report(
    work: UnitOfWork,
    acting: ActorContext,
    case: Case,
    step: ProcedureStep,
    at: datetime,
    outcome: ReportVerdict,
    command: SubmitOfficialReport | ComputeHouseholdIncome,
    issuer: DocumentIssuer,
    income: Income | None = None,
) -> str:
    official, findings = await load_official_name(work, acting.account), command.findings
    files = command.merge_attachments() if isinstance(command, SubmitOfficialReport) else ()
    await require_uploaded_files(work, case, (file.digest for file in files), "/attachments")
    names = command.members if isinstance(command, SubmitOfficialReport) else ()
    members = tuple(_as_personal_data(case, name) for name in names)
    answers = await accept_report_answers(work, case, step, command)
    document = build_report_document(
        case, step, outcome, findings, income, official, at, issuer.specimens, files, members, answers
    )
    await issuer.store_and_sign_document(
        work, case, document, build_document_location("report", case.application, step.code), command.signature
    )
    text, packed = _as_personal_data(case, findings), pack_answers(case.person, answers)
    work.save_aggregate(
        OfficialReport(case.application, step.code, outcome, text, acting.account, at, income, files, members, packed)
    )
    return case.subject


async def accept_report_answers(
    work: UnitOfWork, case: Case, step: ProcedureStep, command: SubmitOfficialReport | ComputeHouseholdIncome
) -> dict[str, str]:
    if not isinstance(command, SubmitOfficialReport):
        return {}
    is_negative = command.outcome == "negative"
    return await accept_answers_of_step(work, case, step.code, command.answers, may_be_missing=is_negative)


def _as_personal_data(case: Case, text: str) -> Personal:
    return Personal(person=case.person, text=text)
