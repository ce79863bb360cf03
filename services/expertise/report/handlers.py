"""Command handlers with which an official files a report or passes documents on, in the role that the step requires."""

from datetime import datetime
from uuid import UUID

from services.expertise.report.commands import ComputeIncome, FileReport, Inquire, PassOn
from services.expertise.report.documents import build_report_document
from services.expertise.report.domain import Finding, Outcome, Report
from services.expertise.report.income import assess_income, build_income_details
from services.expertise.report.refusals import IncomesMissing
from shared.case.case import Case
from shared.case.figures import load_entered_figures
from shared.case.loading import load_case
from shared.case.officials import load_official_name
from shared.case.refusals import NoSuchStep
from shared.contracts.expertise import Income
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer, document_location
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.figures import get_figure
from shared.procedure.format import Step
from shared.web.commands import ActorContext, BackdatableCommand

REPORT_STEP = "report"
PASS_ON_STEP = "pass-on"  # noqa: S105 - a step kind, not a password
INQUIRE_STEP = "inquire"
COMPUTE_INCOME_STEP = "compute-income"


async def file_report(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: FileReport, issuer: DocumentIssuer
) -> str:
    at, case, step = await _begin_step(work, acting, application, command, REPORT_STEP, command.step)
    return await _store_report(work, acting, case, step, at, command.outcome, command, issuer)


async def pass_on(work: UnitOfWork, acting: ActorContext, application: UUID, command: PassOn) -> str:
    at, _, step = await _begin_step(work, acting, application, command, PASS_ON_STEP, command.step)
    work.save(Report(application, step.code, "done", None, acting.account, at))
    return str(application)


async def inquire(work: UnitOfWork, acting: ActorContext, application: UUID, command: Inquire) -> str:
    at, case, step = await _begin_step(work, acting, application, command, INQUIRE_STEP)
    outcome: Outcome = "asked" if command.asked else "complete"
    asked = _as_personal_data(case, command.asked) if command.asked else None
    work.save(Report(application, step.code, outcome, asked, acting.account, at))
    return case.subject


async def compute_income(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: ComputeIncome, issuer: DocumentIssuer
) -> str:
    """Calculate the household's income per head and file it as a report. Raises IncomesMissing or MissingFigure."""
    at, case, step = await _begin_step(work, acting, application, command, COMPUTE_INCOME_STEP)
    outcome, income = await assess_household_income(work, case, command, at)
    return await _store_report(work, acting, case, step, at, outcome, command, issuer, income)


async def assess_household_income(
    work: UnitOfWork, case: Case, command: ComputeIncome, at: datetime
) -> tuple[Finding, Income]:
    """Compare the household's income with the threshold in force at `at`. Raises IncomesMissing or MissingFigure."""
    means, members = case.procedure.means, len(list_household_names(case))
    assert means, "lint rejects a procedure that computes an income but defines no threshold"
    if command.incomes.keys() != set(map(str, range(members))):
        raise IncomesMissing(members=members)
    base_figure = get_figure(
        means.at_most.of, case.calendar.local_date(at), await load_entered_figures(work, case.edition.act.code)
    )
    outcome, per_head = assess_income(means, command.incomes.values(), base_figure)
    return outcome, build_income_details(means, members, _as_personal_data(case, f"{per_head:.2f}"), base_figure)


def list_household_names(case: Case) -> list[Personal]:
    """Return the names of the household's members, the applicant first."""
    return [case.registered.applicant.name, *(relative.name for relative in case.registered.household)]


async def _begin_step(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    command: BackdatableCommand,
    kind: str,
    code: str | None = None,
) -> tuple[datetime, Case, Step]:
    """Check that the step is open for the caller, and return the legal time, the case and the step.

    `code` selects one of several steps of this kind. Raises NoSuchStep, AlreadyDone, StepNotOpenYet, CaseEnded,
    NotYourProvider or AssignedToAnother.
    """
    case, at = await load_case(work, application), command.resolve_time(work)
    steps = (
        [s for s in case.get_steps_of_kind(kind) if s.code == code]
        if code is not None
        else [case.get_current_step(kind)]
    )
    if not steps:
        raise NoSuchStep
    step = steps[0]
    case.require_open_step(step.code, acting.caller, at, work.now)
    await acting.act_for_step(work, case, step, at)
    return at, case, step


async def _store_report(
    work: UnitOfWork,
    acting: ActorContext,
    case: Case,
    step: Step,
    at: datetime,
    outcome: Finding,
    command: FileReport | ComputeIncome,
    issuer: DocumentIssuer,
    income: Income | None = None,
) -> str:
    official, findings = await load_official_name(work, acting.account), command.findings
    document = build_report_document(case, step, outcome, findings, income, official, at, issuer.specimens)
    await issuer.store_and_sign(
        work, case, document, document_location("report", case.application, step.code), command.signature
    )
    work.save(
        Report(case.application, step.code, outcome, _as_personal_data(case, findings), acting.account, at, income)
    )
    return case.subject


def _as_personal_data(case: Case, text: str) -> Personal:
    return Personal(person=case.person, text=text)
