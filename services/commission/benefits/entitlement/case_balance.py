"""What one case of a chain still has to pay, and what its recipient owes in it.

    gap    = granted − forfeited − received, in each month that is not stopped
    excess = what a month has received beyond its sum, or although it is stopped
    owed   = excess − repaid − written off
    due    = gaps + what was repaid beyond the excess

The journal replays every stored event through these formulas. A change must therefore give the same result for every
history that a release could store. New behaviour needs a new event, or belongs in `chain_balance`.
"""

from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple

from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, add, cap, deduct, take, total

NO_SUMS: MonthlySums = {}


class ChainShare(NamedTuple):
    """What the other cases of its chain mean for a case.

    - `earlier`: the money of earlier cases that counts for each month.
    - `allowance`: how much more, or less, than its own sum a later decision lets each month keep.
    - `repaid_elsewhere`: repayments that count here although another case recorded them. There it is negative.
    - `forgiven_elsewhere`: what other cases wrote off for each month and no longer need themselves.
    - `voluntary_elsewhere`: how much more, or less, than the case's own voluntary returns counts here.
    """

    earlier: MonthlySums = NO_SUMS
    allowance: MonthlySums = NO_SUMS
    repaid_elsewhere: Decimal = ZERO
    forgiven_elsewhere: MonthlySums = NO_SUMS
    voluntary_elsewhere: Decimal = ZERO

    @property
    def returned_elsewhere(self) -> Decimal:
        """The money that other cases' voluntary returns bring to this one."""
        return max(min(self.voluntary_elsewhere, self.repaid_elsewhere), ZERO)


@dataclass(frozen=True)
class CaseBalance:
    """The facts about one case's money, and what follows from them.

    - `granted`: the sums in force, and `decided`: those of the decision, before any recalculation.
    - `refund_month`: the month with which a refund is paid.
    - `paid`: what was withheld, or was sent and has not come back. `refunded` is not part of it.
    - `stopped`: the part of `paid` that a stop claims back. The stopped months before `spared_until` keep their money.
    - `repaid`: what the recipient gave back, and `recovered`: what was withheld for this case's debt.
    - `voluntary`: the part of `repaid` that was not owed, and settles the earliest months.
    - `repaid_before_hand_over`: the part of `repaid` that came before a successor replaced this case.
    - `write_offs`: the most that is forgiven of each month's excess. `unclaimed` acts alike, but was never claimed.
    - `refund_write_offs`: the part of `write_offs` that was made while a refund was owed, after a cancelled repayment.
    - `forfeited`: what demands and voluntary returns have taken from the grant.
    - `credited`: the excess of reductions that an earlier release counted towards the successor.
    """

    granted: MonthlySums
    decided: MonthlySums
    refund_month: date
    is_one_time: bool = False
    is_replaced: bool = False
    stopped_since: date | None = None
    spared_until: date | None = None
    paid: MonthlySums = field(default_factory=dict)
    stopped: MonthlySums = field(default_factory=dict)
    refunded: MonthlySums = field(default_factory=dict)
    repaid: Decimal = ZERO
    recovered: Decimal = ZERO
    write_offs: MonthlySums = field(default_factory=dict)
    unclaimed: MonthlySums = field(default_factory=dict)
    refund_write_offs: MonthlySums = field(default_factory=dict)
    credited: MonthlySums = field(default_factory=dict)
    forfeited: Decimal = ZERO
    voluntary: Decimal = ZERO
    repaid_before_hand_over: Decimal = ZERO
    share: ChainShare = field(default_factory=ChainShare)

    def select_running(self, sums: MonthlySums) -> dict[date, Decimal]:
        """Leave out the stopped months."""
        return {month: amount for month, amount in sums.items() if month < (self.stopped_since or date.max)}

    def select_keeping(self, sums: MonthlySums) -> dict[date, Decimal]:
        """Leave out the months whose money a stop claims."""
        end = self.spared_until or self.stopped_since or date.max
        return {month: amount for month, amount in sums.items() if month < end}

    @cached_property
    def entitled(self) -> MonthlySums:
        """What is forfeited comes off the earliest months, which are paid first."""
        return deduct(self.granted, take(self.granted, self.forfeited)) if self.forfeited else self.granted

    @cached_property
    def received(self) -> dict[date, Decimal]:
        return add(self.paid, self.share.earlier)

    @cached_property
    def allowed(self) -> dict[date, Decimal]:
        return add(self.entitled, self.share.allowance)

    @cached_property
    def unpaid(self) -> dict[date, Decimal]:
        """It includes the stopped months."""
        return {} if self.is_replaced else deduct(self.entitled, self.received)

    @cached_property
    def gaps(self) -> dict[date, Decimal]:
        return self.select_running(self.unpaid)

    @cached_property
    def beyond_grant(self) -> dict[date, Decimal]:
        """What this case sent twice, or before the month's sum was lowered."""
        return cap(self.paid, deduct(self.received, self.allowed))

    @cached_property
    def stopped_within_grant(self) -> dict[date, Decimal]:
        return deduct(self.stopped, self.beyond_grant)

    @property
    def rightly_paid(self) -> dict[date, Decimal]:
        return deduct(self.paid, add(self.beyond_grant, self.stopped_within_grant))

    @cached_property
    def excess(self) -> dict[date, Decimal]:
        """A refund counts, so that it uses up the repayment that it gives back."""
        return add(self.beyond_grant, self.stopped_within_grant, self.refunded)

    @property
    def recouped(self) -> Decimal:
        return self.repaid + self.recovered + self.share.repaid_elsewhere

    @property
    def unrefunded(self) -> Decimal:
        return self.recouped - total(self.refunded)

    @cached_property
    def voluntary_excess(self) -> dict[date, Decimal]:
        """The excess that voluntary returns have caused and settled, unless they were refunded. It was never a debt."""
        if not (voluntary := self.voluntary + self.share.voluntary_elsewhere):
            return {}
        return take(self.beyond_grant, min(voluntary, self.unrefunded))

    @cached_property
    def forgivable(self) -> dict[date, Decimal]:
        """A write-off that was made for another debt of the month cannot forgive a refund."""
        return deduct(self.excess, add(self.voluntary_excess, deduct(self.refunded, self.refund_write_offs)))

    @cached_property
    def forgiven(self) -> dict[date, Decimal]:
        return cap(add(self.write_offs, self.share.forgiven_elsewhere), self.forgivable)

    @cached_property
    def claimed(self) -> dict[date, Decimal]:
        return deduct(self.excess, add(self.forgiven, self.unclaimed))

    @cached_property
    def settled(self) -> dict[date, Decimal]:
        """The part of the excess that was given back. What is forgiven comes last."""
        settled: dict[date, Decimal] = {}
        if not self.recouped:
            return settled
        for sums in (cap(add(self.refunded, self.voluntary_excess), self.claimed), self.claimed, self.excess):
            settled = add(settled, take(deduct(sums, settled), self.recouped - total(settled), latest_first=True))
        return settled

    @cached_property
    def unsettled(self) -> dict[date, Decimal]:
        return deduct(self.excess, self.settled)

    @cached_property
    def written_off(self) -> dict[date, Decimal]:
        return cap(deduct(self.unsettled, self.unclaimed), self.forgiven)

    @cached_property
    def owed(self) -> dict[date, Decimal]:
        return deduct(self.unsettled, add(self.forgiven, self.unclaimed))

    @property
    def overpaid(self) -> Decimal:
        """What is or was rightly claimed. A repayment that is refunded does not count."""
        return total(deduct(self.settled, self.refunded)) + total(self.written_off) + total(self.owed)

    @property
    def surplus(self) -> Decimal:
        """What was given back beyond the excess."""
        return max(self.recouped - total(self.excess), ZERO) if self.recouped else ZERO

    @cached_property
    def refund(self) -> dict[date, Decimal]:
        return {self.refund_month: self.surplus} if self.surplus and not self.is_replaced else {}

    @cached_property
    def due(self) -> dict[date, Decimal]:
        """It includes the months to come."""
        return add(self.gaps, self.refund)

    def select_payable(self, until: date, waiting: MonthlySums) -> tuple[dict[date, Decimal], dict[date, Decimal]]:
        """Return the gaps and the refund that can be paid by a day. A raise that is `waiting` may have caused the refund."""
        gaps = {month: amount for month, amount in deduct(self.gaps, waiting).items() if month <= until}
        return gaps, {} if waiting or self.refund_month > until else self.refund

    @cached_property
    def repaid_within_grant(self) -> dict[date, Decimal]:
        """The money of stopped months that has come back to the budget."""
        rest = self.repaid - total(self.beyond_grant) - total(self.refunded)
        return take(self.stopped_within_grant, rest, latest_first=True)

    @property
    def cost(self) -> Decimal:
        """All that was or will be paid or withheld, less the repayments."""
        return total(self.received) + total(self.refunded) + total(self.due) - self.repaid

    @property
    def cost_within_grant(self) -> Decimal:
        """The part of the cost that a successor takes over."""
        return total(self.received) + total(self.gaps) - total(self.beyond_grant) - total(self.repaid_within_grant)
