"""Says when a debt may be collected. Until then it is only shown as owed."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Literal, NamedTuple
from uuid import UUID

from shared.case.case import Case
from shared.case.delivery.guard import is_delivery_required
from shared.case.delivery.record import find_delivery
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.disputes.grievances import list_uncontested_decisions
from shared.case.disputes.stops import find_stop_for_death
from shared.case.early_decisions import find_early_decisions
from shared.case.money.claims import list_open_claims
from shared.case.money.demands import list_standing_demands
from shared.case.money.recalculations import get_current_benefit
from shared.case.obligations.periods import build_request_to_repay
from shared.contracts.recalculations import BenefitRecalculated

HoldCause = Literal["complaint", "undelivered", "early-decision", "time-to-repay"]
WHOLE_DEBT = Decimal("Infinity")


class DebtHold(NamedTuple):
    """Why `sum` of an application's debt may not be collected yet."""

    cause: HoldCause
    sum: Decimal = WHOLE_DEBT


def find_debt_hold(chain: Sequence[Case], now: datetime) -> DebtHold | None:
    """`chain` has the cases of one application, because a successor's decision can cause a debt in an earlier case.

    Before the law asked for a delivery, only a complaint holds a debt.
    """
    if any(map(is_overpayment_debt_disputed, chain)):
        return DebtHold("complaint")
    if not is_delivery_required(chain[-1], now):
        return None
    if any(map(_has_untold_claim, chain)):
        return DebtHold("undelivered")
    if any(early.kept is None for case in chain for early in find_early_decisions(case).values()):
        return DebtHold("early-decision")
    demanded = sum((amount for case in chain for amount in _iter_sums_with_time_left(case, now)), Decimal(0))
    return DebtHold("time-to-repay", demanded) if demanded else None


def _has_untold_claim(case: Case) -> bool:
    """Wait only for a notice that is still to be handed over, so that an official can end every such wait."""
    if case.registered.predecessors and not case.progress.ended and get_current_benefit(case):
        return True
    if find_stop_for_death(case):
        return False
    return any(find_delivery(case, notice, case.events[notice].at) is None for notice in _iter_claiming_notices(case))


def _iter_claiming_notices(case: Case) -> Iterator[UUID]:
    """A reduction whose message has no note on complaints is a claim instead."""
    yield from list_open_claims(case)
    for decision in list_uncontested_decisions(case):
        if decision.about != "decision" or case.registered.predecessors:
            yield from (notice for notice in decision.notices if not _lacks_note(case.events[notice].body))


def _lacks_note(notice: object) -> bool:
    return isinstance(notice, BenefitRecalculated) and not notice.explains_complaint


def _iter_sums_with_time_left(case: Case, now: datetime) -> Iterator[Decimal]:
    """Only a demand gives time to repay. Article 126(4) of the Social Code gives none for an overpayment."""
    for demand in (one for one in list_standing_demands(case) if one.is_in_balance):
        request = build_request_to_repay(case, demand)
        delivery = find_delivery(case, request.notice, request.sent_at)
        end = request.count_from_delivery(delivery) if delivery else request.told_due
        if end and now <= end:
            yield demand.sum
