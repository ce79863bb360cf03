"""What a case's obligations are calculated from: its answers, its sum, and the days of its contract and payment."""

from collections.abc import Mapping
from datetime import date
from fractions import Fraction

from shared.case.answers import collect_case_answers, list_household_row_names
from shared.case.case import Case
from shared.case.disputes.revocation import find_standing_revocation, has_revocable_grant
from shared.case.disputes.stops import find_stop_for_death
from shared.case.money.granted_sum import get_granted_sum, has_ended_with_grant
from shared.case.money.payment_orders import find_payment_order_of_case
from shared.case.money.payment_status import calculate_payment_status, get_granted_benefit, list_uncancelled_returns
from shared.case.money.recalculations import find_household_of_month, list_calculations_in_force
from shared.case.successors import find_decision_cancelled_event, find_last_decision
from shared.case.takeover import has_taken_over_grant
from shared.contracts.commission import ApplicationDetermined, ContractSigned, PaymentMade
from shared.contracts.money import PaymentWithheld
from shared.contracts.obligations import EarlierObligations, ObligationsInherited
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.procedure.calculator import Calculator
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.obligations import GrantFacts


def was_bound_by_obligations(case: Case) -> bool:
    """An imported grant has no obligations, because it has no answers."""
    if not case.procedure.obligations or not case.progress.ended or case.is_erased or has_taken_over_grant(case):
        return False
    return has_revocable_grant(case)


def is_bound_by_obligations(case: Case) -> bool:
    """The obligations are in an application's newest case."""
    return was_bound_by_obligations(case) and not (
        find_decision_cancelled_event(case) or find_standing_revocation(case) or find_stop_for_death(case)
    )


def get_earlier_obligations(case: Case) -> EarlierObligations:
    inherited = case.get_latest_event(ObligationsInherited)
    return inherited.earlier if inherited and inherited.earlier else EarlierObligations()


def grants_more_than_before(case: Case) -> bool:
    """A benefit's later recalculation does not count, so that it reopens no review."""
    held = case.registered.held
    before = (held.contracted or held.sum) if held else None
    gives = get_granted_benefit(case)
    granted = gives.total if gives else get_granted_sum(case)
    return has_ended_with_grant(case) and Fraction(granted or 0) > Fraction(before or 0)


def find_day_of_stop(case: Case) -> date | None:
    """Return since when a running benefit is stopped. If the case has granted none, it is in an earlier case."""
    if (gives := get_granted_benefit(case)) is None:
        return get_earlier_obligations(case).stopped_since
    return calculate_payment_status(case, gives).since if gives.every or gives.last else None


def collect_answers_of_grant(case: Case) -> dict[str, str]:
    """Return the answers of a benefit's last period, or else those of the case."""
    calculations = list(list_calculations_in_force(case).values())
    return dict(calculations[-1].answers) if calculations else collect_case_answers(case, {})


def list_names_of_grant(case: Case) -> list[str]:
    """Return the names of the household's rows in those answers."""
    members = find_household_of_month(case, date.max)
    return [list_household_row_names(case)[0], *(member.name.text or "–" for member in members)]


def create_obligation_calculator(
    case: Case, answers: Mapping[str, str], entered: OperatorEnteredReferenceAmounts | None = None
) -> Calculator:
    """It uses the figures of the decision's day, so that `repay` agrees with the granted sum."""
    received = case.calendar.to_local_date(case.applied_at)
    decision = find_last_decision(case)
    decided = case.calendar.to_local_date(decision.at) if decision else None
    return Calculator(case.edition, answers, received, decided, entered, collect_grant_facts(case))


def collect_grant_facts(case: Case) -> GrantFacts:
    """A successor that grants no more keeps the earlier days. Its end stands in for a payment that it cannot learn of."""
    ended = case.progress.ended
    held = case.registered.held
    granted = get_granted_sum(case)
    if ended is None:
        return GrantFacts(Fraction(granted) if granted else None)
    if held and not has_ended_with_grant(case):
        granted = held.contracted or held.sum
    decision = case.get_latest_event(ApplicationDetermined) if case.procedure.gives else None
    signing = case.get_latest_event(ContractSigned) or decision
    signed = case.calendar.to_local_date(signing.happened_at if signing else ended.at)
    paid = _find_day_of_payment(case) or (signed if held and not _awaits_payment(case) else None)
    earlier = get_earlier_obligations(case)
    if earlier.signed and not grants_more_than_before(case):
        signed = signed if isinstance(signing, ContractSigned) else earlier.signed
        paid = earlier.paid or (paid if case.procedure.gives else None)
    return GrantFacts(Fraction(granted) if granted else None, signed, paid)


def _awaits_payment(case: Case) -> bool:
    gives = get_granted_benefit(case)
    return bool(calculate_payment_status(case, gives).due if gives else find_payment_order_of_case(case))


def _find_day_of_payment(case: Case) -> date | None:
    """Return the day of the first payment that has not come back. A later refund does not move it."""
    if case.procedure.gives:
        case.require_all_payments()
        returned = {(one.payment, one.month) for one in list_uncancelled_returns(case)}
        days = (
            case.calendar.to_local_date(event.at)
            for event in case.events.values()
            if isinstance(body := event.body, PaymentWithheld)
            or (isinstance(body, PaymentMade) and any((body.payment, month) not in returned for month in body.months))
        )
        return min(days, default=None)
    day: date | None = None
    for event in sorted(case.events.values(), key=lambda event: event.version):
        if isinstance(event.body, ContractBalanceChanged):
            day = (day or event.body.on) if event.body.outcome == "paid" else None
    return day
