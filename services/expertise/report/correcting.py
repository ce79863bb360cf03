"""A report is put right by those who could file it, until the application is decided. No text says so: a mistyped income
would else cost somebody their assistance.

Why it reopens nothing: docs/decisions/0014-pin-the-expert-conclusion.md
"""

from uuid import UUID

from services.expertise.report.commands import CorrectIncome, CorrectReport
from services.expertise.report.domain import Finding, Report
from services.expertise.report.handlers import COMPUTE_INCOME, KIND, worked_out
from services.expertise.report.papers import report
from services.expertise.report.refusals import DecidedOnIt, NothingReported, OutcomeSetTheWay
from shared.case.case import Case
from shared.case.officials import name_of
from shared.case.read_case import case_of
from shared.case.refusals import NoSuchStep
from shared.case.reports import Reported, reported
from shared.contracts.expertise import Income
from shared.contracts.personal import Personal
from shared.kernel.work import UnitOfWork
from shared.papers.press import Press, place_of
from shared.procedure.format import Procedure, Step
from shared.web.commands import Acting, Stated


async def correct(work: UnitOfWork, acting: Acting, application: UUID, command: CorrectReport, press: Press) -> str:
    case = await case_of(work, application)
    step = next((step for step in case.steps_of_kind(KIND) if step.code == command.step), None)
    if step is None:
        raise NoSuchStep
    await _filed(work, acting, case, step, command)
    return await _anew(work, acting, case, step, command, command.outcome, None, press)


async def correct_income(
    work: UnitOfWork, acting: Acting, application: UUID, command: CorrectIncome, press: Press
) -> str:
    """Against the same threshold as at first, also in a new year."""
    case = await case_of(work, application)
    step = case.step_of_kind(COMPUTE_INCOME)
    first = (await _filed(work, acting, case, step, command)).versions[0]
    outcome, income = await worked_out(work, case, command, first.happened_at)
    return await _anew(work, acting, case, step, command, outcome, income, press)


async def _filed(work: UnitOfWork, acting: Acting, case: Case, step: Step, stated: Stated) -> Reported:
    """What the caller may still correct. Raises NotYourProvider, CaseEnded, NothingReported, DecidedOnIt."""
    acting.caller.must(step.role, provider=case.office_of(step))
    case.must_run()
    if (found := reported(case).get(step.code)) is None:
        raise NothingReported
    if any(case.progress.completion(s.code) for s in case.steps_of_kind("determine") or case.steps_of_kind("decide")):
        raise DecidedOnIt
    case.check_instant(at := stated.instant(work), work.now, step.code)
    case.must_follow(found.said.happened_at, at, case.action_of(step.code))
    await acting.does(work, case, step, at)
    return found


async def _anew(
    work: UnitOfWork,
    acting: Acting,
    case: Case,
    step: Step,
    command: CorrectReport | CorrectIncome,
    outcome: Finding,
    income: Income | None,
    press: Press,
) -> str:
    """Raises OutcomeSetTheWay."""
    found, at = reported(case)[step.code], command.instant(work)
    if outcome != found.outcome and _sets_the_way(case.procedure, step):
        raise OutcomeSetTheWay
    official = await name_of(work, acting.account)
    paper = report(case, step, outcome, command.findings, income, official, at, press.specimens)
    place = place_of("report", case.application, step.code, drawing=len(found.versions) + 1)
    await press.keep_signed(work, case, paper, place, command.signature)
    findings, reason = (Personal(person=case.person, text=text) for text in (command.findings, command.reason))
    filed = await work.load(Report, Report.create_id(case.application, step.code))
    filed.correct(outcome, findings, income, reason, acting.account, at)
    work.save(filed)
    return case.subject


def _sets_the_way(procedure: Procedure, step: Step) -> bool:
    awaited = [after for _, _, other in procedure.placed for after in (*other.after, *other.only)]
    awaited += [after for end in procedure.ends for after in end.after]
    return any(after.step == step.code and after.outcome for after in awaited)
