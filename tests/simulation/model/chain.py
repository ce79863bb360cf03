"""One application with its successors: what it is entitled to, what is due and what it owes."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from decimal import Decimal
from functools import reduce
from itertools import pairwise
from operator import and_, or_
from typing import NamedTuple

from tests.simulation.model.law import (
    CLAIMING_GROUND,
    COMMON_GROUNDS,
    CONTRACT_KINDS,
    FAMILY_BENEFITS,
    OWN_GROUND_BY_KIND,
    ZERO,
    Family,
    Figures,
    Sums,
)

ONCE = date.min
"""The slot of a one-time sum or a contract. Every other slot is a month."""
REFUND = date.max


class Change(NamedTuple):
    since: date
    before: Decision
    after: Decision

    def is_reversed_by(self, later: Change) -> bool:
        """An ordinary recalculation from the same month undoes a reduction if it brings back the answers and the sums."""
        is_family_back = not self.before.get_family(self.since).find_edits(later.after.get_family(self.since))
        return (
            later.since == self.since and is_family_back and not Counter(self.before.sums) - Counter(later.after.sums)
        )


@dataclass
class Decision:
    """`sums` follows recalculations, and `first_sums` does not. `families` is keyed by the first slot of each period.

    `figures` has what each calculated month used. The ground of refusal is judged in the month `start`.
    The months of `left_out` were covered by another grant.
    A plain sum is `count` times `mci`.
    `changes` has each recalculation, followed by the older ones that were undone after it. `overlooked` has the months
    that lack an earlier period's or case's change, each with the people and columns that it lacks.
    `waiting_members` has the months from which the last recalculation removed members whom another grant covered.
    """

    case: str
    what: str
    day: date
    year: int
    sums: Sums
    families: dict[date, Family]
    first_sums: Sums = field(default_factory=dict)
    figures: dict[date, Figures] = field(default_factory=dict)
    count: Decimal = ZERO
    mci: int | None = None
    provisional: set[date] = field(default_factory=set)
    start: date = ONCE
    left_out: set[date] = field(default_factory=set)
    waives_poverty_line: bool = False
    changes: dict[str, list[Change]] = field(default_factory=dict)
    kept_sums: Sums = field(default_factory=dict)
    kept_people: dict[date, set[str]] = field(default_factory=dict)
    overlooked: dict[date, set[tuple[str, str]]] = field(default_factory=dict)
    waiting_members: dict[date, set[str]] = field(default_factory=dict)

    def get_family(self, slot: date) -> Family:
        return self.families[max(since for since in self.families if since <= slot)]

    def iter_standing_changes(self) -> Iterator[str]:
        changes = [own for own, *_ in self.changes.values()]
        for index, key in enumerate(self.changes):
            if not any(changes[index].is_reversed_by(later) for later in changes[index + 1 :]):
                yield key

    def get_people(self, slot: date) -> set[str]:
        """A month that keeps a cancelled decision's sum keeps its people too."""
        people = self.get_family(slot).people[: None if self.what in FAMILY_BENEFITS else 1]
        return self.kept_people.get(slot) or set(people)


@dataclass(frozen=True, order=True)
class Stop:
    day: date
    ground: str

    @property
    def month(self) -> date:
        return self.day.replace(day=1)


REVOKED = Stop(ONCE, "revocation")


@dataclass
class Payment:
    day: date
    kept: Counter[date]
    returned: Counter[date] = field(default_factory=Counter)


@dataclass
class Demand:
    sum: Decimal
    stop: Stop | None
    is_cancelled: bool = False


class DebtNotices(NamedTuple):
    """`is_early` says that the head has yet to review an early decision. The `running_demands` still give time to repay."""

    is_delivered: bool = True
    is_early: bool = False
    running_demands: frozenset[str] = frozenset()


def take(sums: Sums, total: Decimal) -> Counter[date]:
    """Return as much of each sum, in their order, as makes up the total."""
    taken = Counter[date]()
    for slot, available in sums.items():
        taken[slot] = min(available, total - taken.total())
    return +taken


def take_latest(sums: Sums, total: Decimal) -> Counter[date]:
    return take(dict(sorted(sums.items(), reverse=True)), total)


@dataclass
class Chain:
    """The last of the `decisions` is in force. `unconfirmed` is what raises have added that await a second official.

    `undone` holds the stops that no longer apply although their report may stand, and `claiming` those that spare no
    payment. The `sparing` ones only end what is unpaid.
    `repaid` includes what was withheld, and `offset` is by how much withholding has lowered the bank's record.
    The `early_repayments` are the `repayments` that came before their case was replaced.
    `contested` has the stops, or the reduction, of each complaint. `late_stops` came while a one-time sum was in force.
    A refund is money for the `refund_slot`, which the latest repayment settled. The slot stays once there are
    `refund_write_offs`, which forgive a refund. The `refused_family` was above the poverty line. `forfeits` has what each
    demand and each voluntary return takes from the grant, and `paid_by_contract` what the office knows to be paid and
    not repaid. `withdrawn` is the last decision that was taken back, whose stops can still be contested.
    `in_force_since_quashing` is the sum of the contracts that were signed or restored while others await their restoration.
    `ever_listed` and `ever_granted` have the people and slots of all decisions, even of those that were taken back.
    """

    kind: str
    applicant: str
    received: date
    added_mci: int
    decisions: list[Decision] = field(default_factory=list)
    withdrawn: Decision | None = None
    ever_listed: set[str] = field(default_factory=set)
    ever_granted: set[date] = field(default_factory=set)
    stops: set[Stop] = field(default_factory=set)
    undone: set[Stop] = field(default_factory=set)
    quashed: set[Stop] = field(default_factory=set)
    quashed_reductions: set[Stop | str] = field(default_factory=set)
    claiming: set[Stop] = field(default_factory=set)
    sparing: set[Stop] = field(default_factory=set)
    late_stops: set[Stop] = field(default_factory=set)
    case_by_stop: dict[Stop, str] = field(default_factory=dict)
    payments: dict[tuple[str, int], Payment] = field(default_factory=dict)
    repaid: Decimal = ZERO
    repaid_by_case: Counter[str] = field(default_factory=Counter)
    repayments: dict[str, Decimal] = field(default_factory=dict)
    early_repayments: set[str] = field(default_factory=set)
    refund_slot: date = ONCE
    refund_write_offs: set[tuple[str, int]] = field(default_factory=set)
    offset: Decimal = ZERO
    write_offs: dict[tuple[str, int], Counter[date]] = field(default_factory=dict)
    contested: dict[str, set[Stop | str]] = field(default_factory=dict)
    case_by_complaint: dict[str, str] = field(default_factory=dict)
    open_complaints: set[str] = field(default_factory=set)
    pending_complaints: set[str] = field(default_factory=set)
    reviewed: set[str] = field(default_factory=set)
    list_mci: int | None = None
    mci_by_list: dict[str, int] = field(default_factory=dict)
    mci_by_paid_list: dict[str, int] = field(default_factory=dict)
    refused_family: Family | None = None
    unconfirmed: Counter[date] = field(default_factory=Counter)
    unconfirmed_without_undoings: Counter[date] = field(default_factory=Counter)
    demands: dict[str, Demand] = field(default_factory=dict)
    forfeits: Counter[str] = field(default_factory=Counter)
    repayment_counts: Counter[str] = field(default_factory=Counter)
    paid_by_contract: dict[str, Decimal] = field(default_factory=dict)
    in_force_since_quashing: Decimal = ZERO
    notices: DebtNotices = field(default_factory=DebtNotices)

    @property
    def sent(self) -> Counter[date]:
        return sum((payment.kept for payment in self.payments.values()), Counter())

    @property
    def granted(self) -> Counter[date]:
        return Counter(self.decisions[-1].sums if self.decisions else {})

    @property
    def entitled(self) -> Counter[date]:
        return self._apply_stops(self.granted)

    @property
    def entitled_slots(self) -> set[date]:
        """A stopped one-time sum that is wholly forfeited gives no right to its year."""
        return set(self.retained if self.stops and ONCE in self.granted else self.entitled)

    @property
    def retained(self) -> Counter[date]:
        """What is entitled and not forfeited. The earliest months are forfeited first."""
        return self._apply_stops(self.granted - take(dict(sorted(self.granted.items())), self.forfeits.total()))

    @property
    def most_to_forfeit(self) -> Decimal:
        if self.kind in CONTRACT_KINDS:
            return min(sum(max(paid, ZERO) for paid in self.paid_by_contract.values()), self.retained.total())
        return max(self.sent.total() - self.repaid - max(self.kept_excess, ZERO), ZERO)

    @property
    def is_disputed(self) -> bool:
        standing = {
            *self.stops,
            *(change for decision in self.decisions[-1:] for change in decision.iter_standing_changes()),
        }
        standing.update(self.forfeits)
        return any(self.contested[complaint] & standing for complaint in self.pending_complaints) or bool(
            self.open_complaints
        )

    def find_collectable(self, debt: Decimal) -> Decimal:
        """Return the part whose notice was delivered and whose time to repay has run, unless it is under review."""
        if self.is_disputed or self.notices.is_early or not self.notices.is_delivered:
            return ZERO
        return max(debt - sum(self.forfeits[demand] for demand in self.notices.running_demands), ZERO)

    def is_behind_revocation(self, complaint: str) -> bool:
        return REVOKED in self.stops - self.contested[complaint]

    def is_behind_another_stop(self, complaint: str) -> bool:
        others = self.stops - self.contested[complaint]
        return set() < others < self.stops and replace(self, stops=others).entitled == self.entitled

    def is_reached_by(self, report: Stop) -> bool:
        is_listed = report.ground in (*COMMON_GROUNDS, OWN_GROUND_BY_KIND.get(self.kind))
        is_in_time = report.ground == "death" or report.day >= self.received or self.kind == "list"
        return bool(self.decisions) and is_listed and is_in_time and report not in self.undone | self.quashed

    def was_paid_in_full_by(self, day: date) -> bool:
        sent = sum((payment.kept for payment in self.payments.values() if payment.day <= day), Counter())
        given_back = sum(self._sum_given_back_of_money_sent_by(decision.case, day) for decision in self.decisions)
        kept = sent.total() - sent[REFUND] - min(given_back, self.given_up.total())  # The rest is refunded.
        kept -= self._sum_repaid_second_payment(sent)
        return ONCE in self.granted and kept >= self.granted.total() - self.forfeits.total()

    def _sum_repaid_second_payment(self, sent: Counter[date]) -> Decimal:
        """What an earlier case sent twice does not count for a one-time successor if it was repaid before that was granted."""
        earlier = self.decisions[:-1]
        if not (earlier and ONCE in self.granted):
            return ZERO
        sent_earlier = sum((self._sum_sent_by(decision.case)[ONCE] for decision in earlier), ZERO)
        twice = min(sent_earlier, sent[ONCE]) - max(sum(decision.sums.values(), ZERO) for decision in earlier)
        repaid = sum(self.repayments.get(key, ZERO) for key in self.early_repayments if key not in self.forfeits)
        refunded = sum(self._sum_sent_by(decision.case)[REFUND] for decision in earlier)
        return max(min(twice, repaid - refunded), ZERO)

    def _sum_given_back_of_money_sent_by(self, case: str, day: date) -> Decimal:
        """A voluntary return comes first out of what its case sent later."""
        later = sum(one.kept.total() for (payer, _), one in self.payments.items() if payer == case and one.day > day)
        return max(self._sum_voluntary_returns(case) - later, ZERO)

    def is_claimed_by(self, stop: Stop) -> bool:
        """Once a whole one-time sum is paid, a ground from a later month no longer claims it."""
        is_too_late = self.was_paid_in_full_by(stop.day) and stop.month > self.decisions[-1].day
        return stop.ground == CLAIMING_GROUND and ONCE in self.granted and not is_too_late

    def enter_stop(self, stop: Stop, may_claim: bool = True) -> None:
        if may_claim and self.is_claimed_by(stop):
            self.claiming.add(stop)
        if ONCE in self.granted and stop not in self.stops:
            self.late_stops.add(stop)
        if stop not in self.stops:
            self.case_by_stop[stop] = self.decisions[-1].case
        self.stops.add(stop)

    def remember(self, decision: Decision) -> None:
        self.ever_listed.update(*(family.people for family in decision.families.values()))
        self.ever_granted.update(decision.sums)

    def decide(self, decision: Decision) -> None:
        """The stops that were entered under a mistaken decision follow the corrected one."""
        for replaced in self.decisions[-1:]:
            self.early_repayments |= {key for key in self.repayments if key.startswith(f"{replaced.case} ")}
        self.decisions.append(decision)
        self.remember(decision)
        own = {stop for stop in self.stops if self.case_by_stop.get(stop) == decision.case}
        if ONCE in decision.sums:
            self.late_stops |= own
        else:
            self.late_stops -= own
            self.claiming -= own

    def find_stops(self, case: str, ground: str, since: date | None) -> set[Stop]:
        """Return the reports that make up one stop in this case, by default the ground's earliest."""
        decisions = self.decisions or filter(None, [self.withdrawn])
        one_time = [one.day.replace(day=1) for one in decisions if one.case == case and ONCE in one.sums]
        starts = {
            stop: min([self.find_first_stopped_month(stop), *one_time]) for stop in self.stops if stop.ground == ground
        }
        start = min([since.replace(day=1), *one_time]) if since else min(starts.values(), default=None)
        return {stop for stop in starts if starts[stop] == start}

    def find_reports_like(self, case: str, stop: Stop) -> set[Stop]:
        return self.find_stops(case, stop.ground, self.find_first_stopped_month(stop))

    def find_first_stopped_month(self, stop: Stop) -> date:
        """Targeted assistance is still due for the month of a death or a move after the application."""
        is_due = self.kind == "calculated" and stop.ground in ("death", "moved-away") and stop.day >= self.received
        return (stop.month + timedelta(days=31)).replace(day=1) if is_due else stop.month

    def _apply_stops(self, sums: Sums) -> Counter[date]:
        return +Counter({slot: min([sums[slot], *self._list_limits(slot)]) for slot in sums})

    def _list_limits(self, slot: date) -> list[Decimal]:
        """A stop ends its first month and the later ones. Of a one-time sum, it spares what was sent by its day."""
        if REVOKED in self.stops:
            return [self.in_force_since_quashing]
        if slot != ONCE:
            return [ZERO for stop in self.stops if self.find_first_stopped_month(stop) <= slot]
        return [self._find_spared(stop).total() for stop in self.stops]

    def _find_spared(self, stop: Stop) -> Counter[date]:
        """Even a claiming stop spares the earlier months of a monthly predecessor."""
        if stop in self.sparing:
            return Counter({slot: total for slot, total in self.sent.items() if slot != REFUND})
        spared = Counter({slot: total for slot, total in self.sent.items() if ONCE < slot < stop.month})
        if ONCE not in self.granted:  # Those months are a monthly successor's own.
            spared.clear()
        in_time = sum((payment.kept for payment in self.payments.values() if payment.day <= stop.day), Counter())
        del in_time[REFUND]
        in_time -= Counter({ONCE: self._sum_repaid_second_payment(in_time)})
        if stop in self.claiming:
            return spared
        return spared | (in_time if stop in self.late_stops else Counter({ONCE: in_time[ONCE]}))

    def _find_gaps(self) -> tuple[Counter[date], Counter[date]]:
        """Return what each slot lacks and what it has in excess. Money that a successor moved fills the earliest slots."""
        if sparing := self.stops & self.sparing:
            lacking, excess = replace(self, stops=self.stops - sparing)._find_gaps()
            since = min(map(self.find_first_stopped_month, sparing))
            return Counter({slot: total for slot, total in lacking.items() if ONCE < slot < since}), excess
        sent = self.sent
        del sent[REFUND]
        lacking = self.retained - sent
        excess = sent - self.retained
        movable = Counter[date]()
        cuts = Counter[date]()
        sent_before = sent
        for earlier, successor in reversed(list(pairwise(self.decisions))):
            cuts += Counter(earlier.sums) - Counter(successor.first_sums)
            sent_before = sent_before - self._sum_sent_by(successor.case)
            movable |= (self._apply_stops(earlier.sums) & sent_before) - (Counter(earlier.sums) - cuts)
        if ONCE in self.granted:  # A one-time successor also counts what a month got twice.
            movable |= reduce(and_, map(self._find_spared, self.stops), sent)
        room = lacking + self._find_filled_by_debts(sent)
        moved = take(movable & excess, room.total())
        filled = take(dict(sorted(room.items())), moved.total())
        if ONCE not in self.granted and (spared := ((movable & excess) - moved)[ONCE]):  # It fills stopped months too.
            moved[ONCE] += min(spared, replace(self, stops=set()).retained.total() - self.retained.total())
        return lacking - filled, excess - moved + (filled - lacking)

    def _find_filled_by_debts(self, sent: Counter[date]) -> Counter[date]:
        """Return what fills a slot only after the money that a successor moved.

        That is what an earlier case sent beyond its decision, or what a stop does not spare of a one-time sum.
        """
        if len(self.decisions) < 2:
            return Counter()
        if ONCE in self.granted:
            return (sent & self.retained) - reduce(and_, map(self._find_spared, self.stops), sent)
        earlier = self.decisions[:-1]
        allowed = reduce(or_, (Counter(decision.sums) for decision in earlier))
        beyond = sum((self._sum_sent_by(decision.case) for decision in earlier), Counter()) - allowed
        return (sent & self.retained) - (sent - beyond)

    @property
    def excess(self) -> Counter[date]:
        """A refund counts, so that it uses up the repayment that it gives back."""
        return self._find_gaps()[1] + Counter({self.refund_slot: self.sent[REFUND]})

    @property
    def forgivable(self) -> Counter[date]:
        of_refund = sum((self.write_offs[key] for key in self.refund_write_offs), Counter())
        return (self.excess & (self._find_gaps()[1] + of_refund)) - self.given_up

    @property
    def given_up(self) -> Counter[date]:
        """What was returned voluntarily and not refunded comes off the earliest slots, and was never a debt."""
        voluntary = sum((total for key, total in self.forfeits.items() if key not in self.demands), ZERO)
        if (kept_back := min(voluntary, self.repaid - self.sent[REFUND])) <= 0:
            return Counter()
        return take(dict(sorted(replace(self, stops=set())._find_gaps()[1].items())), kept_back)

    def _sum_voluntary_returns(self, case: str) -> Decimal:
        return sum((total for key, total in self.forfeits.items() if key.startswith(f"{case} ")), ZERO)

    @property
    def forgiven(self) -> Counter[date]:
        return sum(self.write_offs.values(), Counter()) & self.forgivable if self.write_offs else Counter()

    @property
    def kept_excess(self) -> Decimal:
        """It is negative if more was repaid than was overpaid."""
        return self.excess.total() - self.repaid

    @property
    def owed(self) -> Decimal:
        return max(self.kept_excess - self.forgiven.total(), ZERO)

    def write_off(self, case: str, total: Decimal) -> None:
        """Forgive the latest months of its own case first, including a refund that it owes."""
        claimed = self._find_kept() - self.forgiven
        number = 1 + sum(earlier == case for earlier, _ in self.write_offs)
        sent = self._sum_sent_by(case)
        owes_refund = self.sent[REFUND] > self.repaid and sent[REFUND] > self.repaid_by_case[case]
        if owes_refund:
            sent[self.refund_slot] += sent[REFUND]
        own = take_latest(sent & claimed, total)
        self.write_offs[case, number] = own + take_latest(claimed - own, total - own.total())
        if owes_refund and self.write_offs[case, number][self.refund_slot]:
            self.refund_write_offs.add((case, number))

    def let_write_offs_lapse(self, before: Chain) -> None:
        """A write-off forgives only the excess that there was before a change, or that a mistake may have hidden."""
        needed = before._take_back(before.unconfirmed).forgivable
        slots = (self.excess - self.given_up) - (before.excess - before.given_up)
        if self.sent != before.sent:
            needed += before._sum_returns_that_may_hide_debts()
            slots = self.sent + before.sent
        last_to_lapse = self.refund_write_offs if before.sent[REFUND] else set()
        for key in sorted(self.write_offs, key=lambda key: key not in last_to_lapse):
            forgiven = self.write_offs[key]
            for slot in slots:
                forgiven[slot] = min(forgiven[slot], needed[slot])
            needed -= forgiven

    def _sum_returns_that_may_hide_debts(self) -> Counter[date]:
        """A one-time sum belongs to the month of its decision, so its return hides no debt of another month."""
        month_by_case = {decision.case: decision.day.replace(day=1) for decision in self.decisions}
        forgiven_months = {month_by_case.get(case) for case, _ in self.write_offs}
        returned = Counter[date]()
        for (payer, _), payment in self.payments.items():
            is_other_month = month_by_case.get(payer) not in forgiven_months
            returned += payment.returned - Counter({ONCE: payment.returned[ONCE] * is_other_month})
        returned[self.refund_slot] += returned.pop(REFUND, ZERO)
        return returned

    def _take_back(self, raised: Counter[date]) -> Chain:
        unraised = [replace(decision, sums=self.granted - raised) for decision in self.decisions[-1:]]
        return replace(self, decisions=[*self.decisions[:-1], *unraised])

    def find_due(self, today: date) -> Counter[date]:
        lacking = self._find_gaps()[0]
        months = Counter({slot: lacking[slot] for slot in sorted(lacking) if slot <= today})
        return months + Counter({REFUND: -self.kept_excess})

    @property
    def debt_behind_raise(self) -> Decimal:
        """What the unconfirmed raises have taken off a debt that was neither written off nor disputed."""
        return max(self._take_back(self.unconfirmed_without_undoings).owed - self.owed, ZERO)

    def find_payable(self, today: date) -> Counter[date]:
        """An unconfirmed raise holds back what it added, and any refund."""
        payable = self.find_due(today) - self.unconfirmed
        if self.unconfirmed:
            del payable[REFUND]
        return payable

    def list_held_slots(self) -> set[date]:
        """A grant holds a slot while money for it is due or kept."""
        unspared = replace(self, stops=self.stops - self.sparing)
        spared = unspared.retained - unspared._find_gaps()[0] if self.sparing else ()
        return {
            *self.entitled_slots,
            *spared,
            *(slot for slot in self._find_kept() if (slot == ONCE) == (ONCE in self.granted)),
        }

    def _find_kept(self) -> Counter[date]:
        """A repayment settles a refund, then the latest slots of its own case, and what is forgiven last."""
        refunded = Counter({self.refund_slot: self.sent[REFUND]})
        kept = self.excess
        forgiven = self.forgiven
        rest = self.repaid

        def settle(sums: Counter[date], most: Decimal) -> None:
            nonlocal kept, rest
            settled = take_latest(sums & kept, min(most, rest))
            kept -= settled
            rest -= settled.total()

        settle((refunded + self.given_up) & (kept - forgiven), rest)
        for case, repaid in self.repaid_by_case.items():
            settle(self._sum_sent_by(case) & (kept - forgiven), repaid - self._sum_voluntary_returns(case))
        settle(kept - forgiven, rest)
        settle(kept, rest)
        return kept

    def _sum_sent_by(self, case: str) -> Counter[date]:
        """What the case withheld from a month counts as sent."""
        payers = (case, f"{case} withheld")
        return sum((payment.kept for (payer, _), payment in self.payments.items() if payer in payers), Counter())

    def recover(self, total: Decimal) -> None:
        """What is withheld counts as a repayment in the cases that owe it, oldest first."""
        claimed, rest = self._find_kept() - self.forgiven, total
        self.give_back(total)
        self.offset -= total
        for decision in self.decisions[:-1]:
            own = take_latest(self._sum_sent_by(decision.case) & claimed, rest)
            self.repaid_by_case[decision.case] += own.total()
            claimed -= own
            rest -= own.total()

    def give_back(self, total: Decimal) -> None:
        """If no month was ever claimed, the refund is for the first one. A sent refund keeps its slot until the next one."""
        claimed = self._find_kept() - self.forgiven
        if not self.refund_write_offs and (not self.sent[REFUND] or total > self.kept_excess):
            first = min(self.granted, default=ONCE)
            self.refund_slot = max(claimed, default=first if self.refund_slot == ONCE else self.refund_slot)
        self.repaid += total
