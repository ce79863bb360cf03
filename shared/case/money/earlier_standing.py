"""Reconstructs a benefit's standing from the events of earlier releases, which did not publish it.

This applies to a benefit only until its next change. Add no rule here: commission's `balance.py` has them all.
"""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from shared.case.case import Case
from shared.contracts.commission import Giving, GrantStopped, MoneyReturned, PaymentMade, PaymentSentBack
from shared.contracts.money import BenefitEvent, GrantResumed, ShareChanged, Standing
from shared.contracts.successors import EarlierPaymentsCounted, GrantReinstated, GrantReplaced


def replay_events_without_standing(granted: Standing, events: Sequence[BenefitEvent]) -> Standing:
    """Return the standing after these events, starting from that of the untouched grant.

    A cancelled repayment was published as the same stop again, with a debt that is higher by that repayment.
    """
    stop, owed, repayments = None, Decimal(0), list[Decimal]()
    for event in events:
        match event:
            case GrantStopped():
                is_repeated = stop is not None and (stop.ground, stop.since) == (event.ground, event.since)
                if is_repeated and repayments[-1:] == [Decimal(event.owed or 0) - owed]:
                    repayments.pop()
                stop = event
            case GrantResumed():
                stop, owed = None, Decimal(0)
            case MoneyReturned():
                repayments.append(Decimal(event.sum or 0))
        if isinstance(event, GrantStopped | MoneyReturned | PaymentSentBack):
            owed = Decimal(event.owed or 0)
    unpaid = _calculate_unpaid_sums(granted, events)
    due = tuple(month for month in unpaid if stop is None or month < stop.since)
    return Standing(
        due=due,
        sums=tuple(f"{unpaid[month]:.2f}" for month in due),
        owed=f"{owed:.2f}",
        repaid=f"{sum(repayments):.2f}",
        ground=stop.ground if stop else None,
        since=stop.since if stop else None,
    )


def _calculate_unpaid_sums(granted: Standing, events: Sequence[BenefitEvent]) -> dict[date, Decimal]:
    full = {month: Decimal(amount) for month, amount in zip(granted.due, granted.sums, strict=True)}
    payable, paid, is_replaced = full, dict[date, Decimal](), False
    for event in events:
        match event:
            case EarlierPaymentsCounted(sums=counted):
                payable = {month: amount - Decimal(counted.get(month, 0)) for month, amount in full.items()}
            case PaymentMade(months=months):
                paid |= {month: amount for month, amount in payable.items() if month in months}
            case PaymentSentBack() if event.month in paid:
                paid[event.month] -= Decimal(event.sum)
            case GrantReplaced() | GrantReinstated():
                is_replaced = isinstance(event, GrantReplaced)
    rests = {month: amount - paid.get(month, 0) for month, amount in payable.items()}
    return {} if is_replaced else {month: rest for month, rest in rests.items() if rest > 0}


def complete_standing_of_share(share: ShareChanged) -> ShareChanged:
    """Add `sums` and `repaid` if they are missing. A listed person's one payment was then owed whole or not at all."""
    if (standing := share.standing).repaid is not None:
        return share
    overpaid = Decimal(share.sum) if share.paid_at and standing.since else Decimal(0)
    missing = {"sums": (share.sum,) * len(standing.due), "repaid": f"{overpaid - Decimal(standing.owed):.2f}"}
    return share.model_copy(update={"standing": standing.model_copy(update=missing)})


def complete_kept_months(case: Case, gives: Giving, standing: Standing) -> Standing:
    """Add `kept` if it is missing. It names only the first month, if anything was sent and was not all repaid."""
    if standing.kept is not None:
        return standing
    was_sent = (
        case.registered.takeover or case.get_latest_event(PaymentMade) or case.get_latest_event(EarlierPaymentsCounted)
    )
    is_repaid = Decimal(standing.repaid or 0) and not Decimal(standing.owed)
    return standing.model_copy(update={"kept": (gives.first,) if was_sent and not is_repaid else ()})
