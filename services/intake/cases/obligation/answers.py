"""Checks the answers of a report, and applies the act's condition of a breach to them."""

from collections.abc import Mapping
from decimal import Decimal
from functools import partial

from shared.case.case import Case
from shared.case.entered_answers import AnswersNotValid, require_answers_fit_event
from shared.case.loading import load_case_with_predecessors
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.money.revocable_sum import calculate_kept_sum
from shared.case.obligations.grant import collect_answers_of_grant, create_obligation_calculator
from shared.case.obligations.reviews import ObligationReview
from shared.contracts.answers import unpack_answers
from shared.contracts.obligations import ObligationReported
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answers import check_answers
from shared.procedure.calculation import CALCULATION_FAILURES
from shared.procedure.calculator import Calculator
from shared.procedure.obligation_calculation import BreachFinding, check_breach


async def accept_report_answers(
    work: UnitOfWork, review: ObligationReview, written: Mapping[str, str]
) -> dict[str, str]:
    """Return the answers in their stored form. Raise AnswersNotValid or AnswersTooLarge."""
    case = review.case
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    checked = check_answers(
        case.procedure,
        written,
        partial(create_obligation_calculator, case, entered=entered),
        steps={review.obligation.code},
        earlier=collect_answers_of_grant(case),
        today=case.calendar.to_local_date(work.now),
    )
    if checked.faults:
        raise AnswersNotValid.from_faults("/answers", checked.faults)
    require_answers_fit_event(checked.answers)
    return checked.answers


async def check_report_for_breach(work: UnitOfWork, review: ObligationReview) -> BreachFinding:
    """The finding is unknown, and so left to the executor, if the act has no condition or it has no result."""
    if review.report is None or review.obligation.breach is None:
        return BreachFinding(None)
    try:
        return check_breach(await load_report_calculator(work, review.case, review.report), review.obligation)
    except CALCULATION_FAILURES:
        return BreachFinding(None)


async def load_report_calculator(work: UnitOfWork, case: Case, report: ObligationReported) -> Calculator:
    answers = collect_answers_of_grant(case) | unpack_answers(report.answers)
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    return create_obligation_calculator(case, answers, entered)


async def can_close_by_return(work: UnitOfWork, review: ObligationReview, amount: Decimal) -> bool:
    """No return settles an obligation that has a `stop`, and nobody is asked for more than they have got and kept."""
    if review.is_closed or review.obligation.stop:
        return False
    return 0 < amount <= calculate_kept_sum(await load_case_with_predecessors(work, review.case))
