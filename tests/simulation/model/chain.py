"""One application with its successors: what it is entitled to, what is due and what it owes."""

from collections import Counter
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from tests.simulation.model.law import FAMILY_BENEFITS, ZERO, Family, Sums

ONCE = date.min
"""The slot of a one-time sum or a contract. Every other slot is a month."""
REFUND = date.max
REVOCATION = "revocation"


@dataclass
class Decision:
    """`sums` follows recalculations, and `granted` does not. `families` is keyed by the first slot of each period.

    `lines` has the poverty line that each calculated month used.
    """

    case: str
    what: str
    year: int
    sums: Sums
    families: dict[date, Family]
    granted: Sums = field(default_factory=dict)
    lines: Sums = field(default_factory=dict)
    provisional: set[date] = field(default_factory=set)
    waives_poverty_line: bool = False

    def get_family(self, slot: date) -> Family:
        return self.families[max(since for since in self.families if since <= slot)]

    def get_people(self, slot: date) -> set[str]:
        return set(self.get_family(slot).people[: None if self.what in FAMILY_BENEFITS else 1])


@dataclass(frozen=True, order=True)
class Stop:
    day: date
    ground: str

    @property
    def month(self) -> date:
        return self.day.replace(day=1)


@dataclass
class Payment:
    day: date
    kept: Counter[date]
    returned: Counter[date] = field(default_factory=Counter)


def take(sums: Sums, total: Decimal) -> Counter[date]:
    """Return as much of each sum, in their order, as makes up the total."""
    taken = Counter[date]()
    for slot, available in sums.items():
        taken[slot] = min(available, total - taken.total())
    return +taken


@dataclass
class Chain:
    """The last of the `decisions` is in force. `unconfirmed` is what raises have added that await a second official.

    `undone` holds the stops that no longer apply although their report may stand.
    """

    kind: str
    applicant: str
    received: date
    added_mci: int
    decisions: list[Decision] = field(default_factory=list)
    stops: set[Stop] = field(default_factory=set)
    undone: set[Stop] = field(default_factory=set)
    payments: dict[tuple[str, int], Payment] = field(default_factory=dict)
    repaid: Decimal = ZERO
    unconfirmed: Counter[date] = field(default_factory=Counter)

    @property
    def sent(self) -> Counter[date]:
        return sum((payment.kept for payment in self.payments.values()), Counter())

    @property
    def entitled(self) -> Counter[date]:
        return self._apply_stops(self.decisions[-1].sums) if self.decisions else Counter()

    def _apply_stops(self, sums: Sums) -> Counter[date]:
        return +Counter({slot: min([sums[slot], *self._list_limits(slot)]) for slot in sums})

    def _list_limits(self, slot: date) -> list[Decimal]:
        """A stop ends its own month and the later ones. Of a one-time sum, it spares what was sent by its day."""
        if any(stop.ground == REVOCATION for stop in self.stops):
            return [ZERO]
        if slot != ONCE:
            return [ZERO for stop in self.stops if stop.month <= slot]
        return [sum(paid.kept.total() for paid in self.payments.values() if paid.day <= s.day) for s in self.stops]

    def _find_gaps(self) -> tuple[Counter[date], Counter[date]]:
        """Return what each slot lacks and what it has in excess. Money that a successor moved fills the earliest slots."""
        sent = self.sent
        del sent[REFUND]
        lacking = self.entitled - sent
        excess = sent - self.entitled
        movable = Counter[date]()
        for earlier in self.decisions[:-1]:
            movable |= (self._apply_stops(earlier.sums) & sent) - Counter(self.decisions[-1].granted)
        moved = take(movable & excess, lacking.total())
        return lacking - take(dict(sorted(lacking.items())), moved.total()), excess - moved

    @property
    def debt(self) -> Decimal:
        """It is negative if more was repaid than is owed."""
        return self._find_gaps()[1].total() - self.repaid + self.sent[REFUND]

    def find_payable(self, today: date) -> Counter[date]:
        lacking = self._find_gaps()[0] - self.unconfirmed
        payable = Counter({slot: lacking[slot] for slot in sorted(lacking) if slot <= today})
        return payable if self.unconfirmed else payable + Counter({REFUND: -self.debt})

    def list_held_slots(self) -> set[date]:
        """A grant holds a slot while money for it is due or kept."""
        return {*self.entitled, *take(dict(sorted(self._find_gaps()[1].items())), max(self.debt, ZERO))}
