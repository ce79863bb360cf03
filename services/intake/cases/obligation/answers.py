"""Checks the answers of a report, and applies the act's condition of a breach to them."""

from collections.abc import Mapping
from functools import partial

from shared.case.entered_answers import AnswersNotValid, require_answers_fit_event
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.obligations.grant import collect_answers_of_grant, create_obligation_calculator
from shared.case.obligations.reviews import ObligationReview
from shared.contracts.answers import unpack_answers
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answers import check_answers
from shared.procedure.calculation import CALCULATION_FAILURES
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
    case = review.case
    answers = collect_answers_of_grant(case) | unpack_answers(review.report.answers)
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    try:
        return check_breach(create_obligation_calculator(case, answers, entered), review.obligation)
    except CALCULATION_FAILURES:
        return BreachFinding(None)
