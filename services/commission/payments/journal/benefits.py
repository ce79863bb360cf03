"""Posts an entitlement by replaying it: each entry is a change of the aggregate's own balance."""

from collections import deque
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from functools import partial
from itertools import pairwise
from uuid import UUID

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import add, cap, deduct, group_by_month, total
from services.commission.payments.journal.entries import WITHHOLDING_GROUND, ZERO
from services.commission.payments.journal.posting import (
    Balance,
    Fund,
    Ledger,
    Position,
    Sums,
    add_sums,
    get_fund_of_budget,
    merge_steps,
    split_balance,
)
from services.commission.payments.journal.sources import Step, select_rows_of_command
from services.commission.payments.outcome.domain import PaymentOutcomes

PAYING_EVENTS = (Entitlement.BenefitPaid, Entitlement.PaymentsBeforeTakeoverCounted)
RETURN_EVENTS = (Entitlement.PaymentReturnedByBank, Entitlement.ReturnCancelled)


def post_entitlement(ledger: Ledger, earlier: Entitlement | None = None, year: int | None = None) -> Entitlement | None:
    """Post the ledger's entitlement, if it has one, and return it. `earlier` is the one that it replaced.

    Without a budget, the money belongs to `year`, or else to the year of the grant. A listed person's grant is not
    posted, because their list posts it.
    """
    if not (steps := ledger.sources.parse(Entitlement, f"entitlement:{ledger.key}")):
        return None
    granted, reports = steps[0], ledger.sources.parse(PaymentOutcomes, f"payment-outcomes:{ledger.key}")[1:]
    earlier, earlier_steps = _rewind_to_pin(ledger, earlier, granted)
    replay = _Replay(ledger, granted.event.mutate(None), earlier, year or _find_year(ledger, granted), steps)
    if replay.entitlement.share:
        ledger.position = replay.calculate_position()
    unposted = _find_steps_without_balance(steps)
    remaining = deque([granted, *merge_steps(steps[1:], reports, earlier_steps)])
    while remaining:
        step = remaining.popleft()
        if earlier and step.row.stream == earlier.id:
            step.event.mutate(earlier)
            if not (remaining and select_rows_of_command([remaining[0].row], step.row)):
                replay.post_change_of_earlier(step)
            continue
        if step is not granted:
            replay.apply(step)
        if step.row.id not in unposted:
            replay.post(step)
        if step is granted and _may_keep_stored_entries(ledger):
            replay.skip_posted_steps(remaining)
    return replay.entitlement


def _may_keep_stored_entries(ledger: Ledger) -> bool:
    """A chain of several cases is always posted whole. So is a grant of nothing, whose year shows only in later entries."""
    is_alone = ledger.sources.applications[ledger.subject] == [ledger.subject]
    return is_alone and any(entry.kind == "committed" for entry in ledger.entries)


def _rewind_to_pin(ledger: Ledger, earlier: Entitlement | None, granted: Step) -> tuple[Entitlement | None, list[Step]]:
    """Return the replaced entitlement as the successor's first entries see it, and its later events."""
    if not (earlier and earlier.are_successors_entries_pinned):
        return earlier, []
    steps = deque(ledger.sources.parse(Entitlement, earlier.id))
    rewound: Entitlement = steps.popleft().event.mutate(None)
    while steps and (not rewound.are_successors_entries_pinned or steps[0].row.at < granted.row.at):
        steps.popleft().event.mutate(rewound)
    return rewound, list(steps)


def _find_steps_without_balance(steps: Iterable[Step]) -> set[UUID]:
    """A successor's balance means nothing until the earlier payments are counted, two events after its grant."""
    pairs = (pair for pair in pairwise(steps) if isinstance(pair[1].event, Entitlement.EarlierBenefitTakenOver))
    return {step.row.id for pair in pairs for step in pair}


def _find_year(ledger: Ledger, step: Step) -> int:
    return ledger.sources.find_day(ledger.subject, step.row, ledger.case).year


@dataclass
class _Replay:
    """`confirmed` holds the ordinals of the payments that a treasury's latest report calls paid.

    `misplaced_by_returns` is the part of `misplaced_debt` that was posted as a return, and must be corrected as one.
    """

    ledger: Ledger
    entitlement: Entitlement
    earlier: Entitlement | None
    year: int
    steps: list[Step]
    confirmed: set[int] = field(default_factory=set)
    misplaced_by_returns: Sums = field(default_factory=dict)

    def skip_posted_steps(self, steps: deque[Step]) -> None:
        """Apply and remove the leading steps that the journal has. Balancing each would make every month dearer."""
        while steps and steps[0].row.global_position <= self.ledger.sources.posted_until:
            self.ledger.kept.append(steps[0].row.id)
            self.apply(steps.popleft())
        if self.ledger.kept:
            self.ledger.position = self.calculate_position()

    def apply(self, step: Step) -> None:
        if isinstance(step.event, Entitlement.BenefitGrantedAgain):
            self.year = _find_year(self.ledger, step)
        if isinstance(report := step.event, PaymentOutcomes.OutcomeReported):
            (self.confirmed.add if report.outcome == "paid" else self.confirmed.discard)(self._locate(report.order))
        elif isinstance(step.event, RETURN_EVENTS):
            others = add_sums(_name_funds(self.entitlement.misplaced_debt), self.misplaced_by_returns, -1)
            step.event.mutate(self.entitlement)
            self.misplaced_by_returns = add_sums(_name_funds(self.entitlement.misplaced_debt), others, -1)
        else:
            step.event.mutate(self.entitlement)

    def post(self, step: Step) -> None:
        event, entitlement = step.event, self.entitlement
        if isinstance(event, Entitlement.DebtsChargedToPayingBudgets):
            self._correct_misplaced_returns(step)
        is_return = isinstance(event, RETURN_EVENTS)
        payment, order = event.ordinal if is_return else None, None
        if isinstance(event, PaymentOutcomes.OutcomeReported):
            payment, order = self._locate(event.order), event.order
        elif isinstance(event, PAYING_EVENTS) and entitlement.sent_payments:
            payment = entitlement.sent_payments[-1].ordinal
        details: dict[str, object] = {
            "payment": payment,
            "order_path": order or entitlement.payment_orders.get(payment or 0),
        }
        if isinstance(event, Entitlement.PaymentWithheld | Entitlement.DebtRecovered):
            details |= {"ground": WITHHOLDING_GROUND, "reference": event.number}
        self.ledger.post(
            step, self.calculate_position(), is_return=is_return, benefit=entitlement.gives.what, **details
        )

    def _correct_misplaced_returns(self, step: Step) -> None:
        sent = add_sums(self.ledger.position.get("sent", {}), self.misplaced_by_returns)
        position: Position = {**self.ledger.position, "sent": sent}
        self.ledger.post(step, position, is_return=True, id_suffix=":returns", benefit=self.entitlement.gives.what)

    def post_change_of_earlier(self, step: Step) -> None:
        """The counted payments may now belong to other years. The replaced entitlement posts this event too."""
        benefit = self.entitlement.gives.what
        self.ledger.post(step, self.calculate_position(), id_suffix=f":{self.ledger.key}", benefit=benefit)

    def _locate(self, order: str) -> int:
        """Return the ordinal of the order's payment. In an earlier release's pay list, it is the last one before it."""
        if (position := self.ledger.sources.pay_list_positions.get(order)) is None:
            return 0  # the payment to a whole list
        named = (ordinal for ordinal, path in self.entitlement.payment_orders.items() if path == order)
        before = (step for step in self.steps if step.row.position < position)
        return next(named, None) or sum(isinstance(step.event, Entitlement.BenefitPaid) for step in before)

    def calculate_position(self) -> Position:
        """Return the entitlement's own part of its chain. What it counts as paid before, the earlier ones have posted."""
        entitlement = self.entitlement
        own = entitlement.balance
        returned = add_sums(_name_funds(entitlement.returned_by_budget), _name_funds(entitlement.moved_repayments))
        returned_elsewhere = own.share.returned_elsewhere if own.is_replaced else ZERO
        balance = Balance(
            due=total(own.due),
            sent=total(own.paid) + total(own.refunded) - returned_elsewhere,
            paid=_add_up(part.sum for part in entitlement.unreturned_payments if part.ordinal in self.confirmed),
            owed=total(own.owed),
            repaid=own.repaid - _add_up(returned.values()),
            written_off=total(own.written_off),
        )
        counted = total(own.share.earlier)
        posted = self._spread(self.earlier or entitlement, counted)
        position = split_balance(
            balance,
            add_sums(add_sums(self._calculate_cost(), returned), posted, -1),
            lambda more: self._spread(entitlement, counted + more),
        )
        position = {
            **position,
            "claimed": add_sums(position["claimed"], returned),
            "repaid": add_sums(position["repaid"], returned),
        }
        if not entitlement.by_payment_year:
            return position
        return self._place_payments_in_their_years(self._place_debts_in_their_years(position))

    def _place_debts_in_their_years(self, position: Position) -> Position:
        own = self.entitlement.balance
        repaid, unrepaid = self.entitlement.repaid_excess, self.entitlement.unrepaid_excess
        months_by_kind = {
            "committed": repaid,
            "repaid": repaid,
            "written-off": cap(own.written_off, unrepaid),
            "claimed": add(repaid, cap(add(own.owed, own.written_off), unrepaid)),
        }
        return {
            kind: add_sums(sums, _name_funds(self.entitlement.move_to_later_budgets(months_by_kind.get(kind, {}))))
            for kind, sums in position.items()
        }

    def _place_payments_in_their_years(self, position: Position) -> Position:
        """Payments do not fill the years in order: December's may have come back while January's has arrived."""
        entitlement = self.entitlement
        own = entitlement.balance
        confirmed = [part for part in entitlement.unreturned_payments if part.ordinal in self.confirmed]
        paid = group_by_month((part.month, part.sum - part.refund) for part in confirmed)
        due_months = entitlement.split_months_over_budgets(own.gaps, deduct(entitlement.charged_sum_by_month, own.gaps))
        due_refund = self._spread_refund(total(own.refund), after=total(own.refunded))
        paid_months = entitlement.split_months_over_budgets(paid, own.share.earlier)
        paid_refund = self._spread_refund(_add_up(part.refund for part in confirmed), after=ZERO)
        return {
            **position,
            "sent": add_sums(position["committed"], add_sums(_name_funds(due_months), due_refund), -1),
            "paid": add_sums(_name_funds(paid_months), paid_refund),
        }

    def _spread_refund(self, refund: Decimal, after: Decimal) -> Sums:
        if not refund:
            return {}
        spread = partial(self.entitlement.spread_outside_grant, self.entitlement.balance.beyond_grant)
        return add_sums(_name_funds(spread(after + refund)), _name_funds(spread(after)), -1)

    def _calculate_cost(self) -> Sums:
        """Return what the chain costs each fund up to this entitlement, as if no successor had taken it over."""
        entitlement = self.entitlement
        if entitlement.budget is None:
            return self._spread(entitlement, entitlement.cost_to_budget)
        handed_over = entitlement.transferable_reservations if entitlement.replaced_by else {}
        return add_sums(_name_funds(entitlement.reservations), _name_funds(handed_over))

    def _spread(self, entitlement: Entitlement, amount: Decimal) -> Sums:
        if entitlement.budget is None:
            return {Fund(self.year, is_budgeted=False): amount}
        return _name_funds(entitlement.spread_over_budgets(amount))


def _name_funds(sums_by_budget: Mapping[str, Decimal]) -> Sums:
    return {get_fund_of_budget(budget): amount for budget, amount in sums_by_budget.items()}


def _add_up(sums: Iterable[Decimal]) -> Decimal:
    return sum(sums, ZERO)
