"""What a grant or a recalculation gives, and what the law has against it."""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import partial
from itertools import pairwise
from typing import Any

from tests.simulation.model import law
from tests.simulation.model.chain import ONCE, Chain, Change, Decision
from tests.simulation.model.law import Family, Figures, Sums


class Objection(Exception):
    """The command must be refused."""


@dataclass
class Decider:
    """Decides for one `chain`. `others` are the other chains of its procedure, and `lines` the poverty lines by quarter."""

    chain: Chain
    others: list[Chain]
    lines: Sums
    mci_by_year: dict[int, int]

    def __post_init__(self) -> None:
        self.held = self.chain.list_held_slots()

    def _iter_rivals(self, decision: Decision) -> Iterator[tuple[int, date, set[str]]]:
        """Yield the year, the slot and the people of everything that another grant of this benefit holds.

        Money that a rival merely keeps does not bar a chain that holds the same person's slot too.
        """
        own = next((one for one in self.chain.decisions[-1:] if one.what == decision.what), None)
        for other in self.others:
            if other.decisions and (rival := other.decisions[-1]).what == decision.what:
                for slot in other.list_held_slots():
                    is_shared = own and slot in self.held and slot not in other.entitled_slots
                    yield rival.year, slot, rival.get_people(slot) - (own.get_people(slot) if is_shared else set())

    def list_rivals(self, decision: Decision, people: set[str]) -> list[tuple[int, date]]:
        return [(year, slot) for year, slot, covered in self._iter_rivals(decision) if covered & people]

    def find_covered_elsewhere(self, decision: Decision, month: date) -> set[str]:
        return {person for _, slot, covered in self._iter_rivals(decision) if slot == month for person in covered}

    def find_freed_members(self, month: date) -> set[str]:
        decision = self.chain.decisions[-1]
        return decision.waiting_members.get(month, set()) - self.find_covered_elsewhere(decision, month)

    def is_taken(self, decision: Decision, slot: date) -> bool:
        is_yearly = self.chain.kind != "calculated"
        rivals = self.list_rivals(decision, decision.get_people(slot))
        return any((is_yearly and year == decision.year) or held == slot != ONCE for year, held in rivals)

    def grant(self, decision: Decision, body: dict[str, Any], today: date, promised: Decimal) -> Decision:
        """Fill in the sums. Raises Objection."""
        before = next((one for one in reversed(self.chain.decisions) if one.case != decision.case), None)
        if decision.what == "assistance":
            self._grant_assistance(decision, body)
        else:
            self._grant_fixed_sum(decision, body, today)
        if before and sum(decision.sums.values()) < max(promised, sum(before.sums.values())):
            most = law.MAX_MCI_BY_BENEFIT.get(decision.what)
            is_highest = most is None or decision.count >= most + self.chain.added_mci
            if before.what == decision.what and is_highest and not (body.get("departure_sum") and decision.sums):
                self._keep_higher_sums(decision, before, promised)
            elif sum(decision.sums.values()) < promised:
                raise Objection("a successor cannot give less")
        if before and before.changes:
            decision.overlooked = self.find_overlooked_months(decision, before)
        decision.first_sums = +Counter(decision.sums)
        if not decision.first_sums:
            raise Objection("no payment is left")
        return decision

    def _keep_higher_sums(self, decision: Decision, before: Decision, promised: Decimal) -> None:
        """The last month makes up for an indexation that has lowered the old benefit since the complaint."""
        for slot in Counter(before.sums) - Counter(decision.sums):
            decision.sums[slot] = before.sums[slot]
            decision.kept_people[slot] = before.get_people(slot)
            decision.kept_sums[slot] = before.sums[slot]
            if slot in decision.left_out and not self._has_line(slot):
                decision.provisional.add(slot)
            if before.sums[slot] > decision.count * (decision.mci or 0):
                decision.mci = None
        if (rest := promised - sum(decision.sums.values())) > 0:
            last = max(decision.sums)
            decision.sums[last] += rest
            decision.provisional.discard(last)
            decision.kept_sums[last] = decision.sums[last]

    def find_overlooked_months(self, decision: Decision, before: Decision) -> dict[date, set[tuple[str, str]]]:
        """A successor need not repeat a quashed reduction."""
        quashed = [before.changes[key][0] for key in before.changes if key in self.chain.quashed_reductions]
        own = set(decision.families[ONCE].people)
        months = {}
        for month in decision.sums:
            people = set(_take_changes_back(before.get_family(month), month, quashed).people)
            if set(before.families[ONCE].people) == own != people:
                months[month] = {(person, "is_member") for person in own ^ people}
        return months

    def _grant_fixed_sum(self, decision: Decision, body: dict[str, Any], today: date) -> None:
        rivals = self.list_rivals(decision, decision.get_people(ONCE))
        is_same_benefit = [one.what for one in self.chain.decisions[-1:]] == [decision.what]
        awaits_claim = ONCE in self.chain.granted and self.chain.stops & self.chain.sparing
        stays_stopped = is_same_benefit and (awaits_claim or not self.chain.entitled_slots)
        if any(year == decision.year for year, _ in rivals) and not stays_stopped:
            raise Objection("it is given once a year")
        slots = [ONCE]
        if decision.what in law.MONTHLY_BENEFITS:
            ends = [law.add_months(month, 1) for year, month in rivals if year < decision.year]
            next_start = min((month for year, month in rivals if year > decision.year), default=date.max)
            months = law.list_months(decision.what, max([self.chain.received, *ends]), decision.year)
            slots = [month for month in months if month < next_start]
        if decision.what in law.MCI_BY_BENEFIT:
            count = law.MCI_BY_BENEFIT[decision.what] + self.chain.added_mci
            if Decimal(body.get("count") or count) != count:
                raise Objection("the act fixes the sum")
        elif not (count := body.get("count")):
            raise Objection("the official must name the sum")
        decision.count = Decimal(count)
        decision.mci = self.mci_by_year[today.year]
        decision.sums = dict.fromkeys(slots, decision.count * decision.mci)

    def _grant_assistance(self, decision: Decision, body: dict[str, Any]) -> None:
        months = law.list_months(decision.what, self.chain.received, decision.year)
        decision.left_out = {month for month in months if self.is_taken(decision, month)}
        months = [month for month in months if month not in decision.left_out]
        family = decision.get_family(ONCE)
        decision.families |= dict.fromkeys(months[:1], family)
        earlier_starts = [one.start for one in self.chain.decisions[-1:]]
        decision.start = min([*months[:1], *earlier_starts], default=self.chain.received)
        has_line = self._has_line(decision.start)
        decision.waives_poverty_line = has_line and family.is_complete and self.is_above_line(family, decision.start)
        needs_first_line = self.chain.received.replace(day=1) in months or not body.get("departure")
        if stated := body.get("departure_sum"):
            decision.sums = dict.fromkeys(months, Decimal(stated))
        elif not has_line and needs_first_line:
            raise Objection("the poverty line is not entered")
        elif not family.is_complete or (decision.waives_poverty_line and not body.get("departure")):
            raise Objection("the family's income is unknown or above the poverty line")
        else:
            self.calculate(decision, months)

    def _has_line(self, month: date) -> bool:
        return law.get_quarter(month) in self.lines

    def is_above_line(self, family: Family, month: date) -> bool:
        return family.calculate_shortfall(law.find_poverty_line(self.lines, month)) < 0

    def _is_refused(self, decision: Decision, month: date) -> bool:
        return (
            self.is_above_line(decision.get_family(month), min(month, decision.start))
            and not decision.waives_poverty_line
        )

    def find_figures(self, decision: Decision, month: date) -> Figures:
        line, first_line = (law.find_poverty_line(self.lines, day) for day in (month, min(month, decision.start)))
        return Figures(line, self.mci_by_year[month.year], first_line)

    def _calculate_month(self, decision: Decision, month: date) -> Decimal:
        line, mci, _ = self.find_figures(decision, month)
        if (total := decision.get_family(month).calculate_assistance(month, line, mci, self.chain.added_mci)) < 0:
            raise Objection("the formula's amount is negative")
        return total

    def accept_first_line(self, quarter: date) -> None:
        """The first month's line corrects nothing when it is first entered."""
        decision = self.chain.decisions[-1]
        if decision.start in decision.provisional and law.get_quarter(decision.start) == quarter:
            for month in decision.provisional & decision.figures.keys():
                first_line = self.find_figures(decision, month).first_line
                decision.figures[month] = decision.figures[month]._replace(first_line=first_line)

    def index(self) -> None:
        """If the formula fails in one of a period's provisional months, they all stay provisional."""
        decision = self.chain.decisions[-1]
        decision.provisional -= {
            month for month in decision.kept_sums if self._has_line(month) and self._is_frozen(month)
        }
        for start, end in pairwise([*sorted(decision.families), date.max]):
            months = [month for month in decision.provisional if start <= month < end]
            with suppress(Objection):
                for month in months:
                    self._calculate_month(decision, month)
                self.calculate(decision, [month for month in months if self._has_line(month)])

    def _is_frozen(self, month: date) -> bool:
        """The formula must not replace a kept sum if it would add a person whom another grant covers."""
        return self._adds_covered_person(self.chain.decisions[-1].get_family(month), month)

    def _adds_covered_person(self, family: Family, month: date) -> bool:
        decision = self.chain.decisions[-1]
        added = set(family.people) - decision.get_people(month)
        return bool(added & self.find_covered_elsewhere(decision, month))

    def calculate(self, decision: Decision, months: list[date]) -> None:
        for month in months:
            total = self._calculate_month(decision, month)
            if self._has_line(month) and total > decision.kept_sums.get(month, total):
                del decision.kept_sums[month]
                decision.kept_people.pop(month, None)
            decision.sums[month] = decision.kept_sums.get(month, total)
            decision.figures[month] = self.find_figures(decision, month)
            decision.provisional.discard(month)
            if not self._has_line(month):
                decision.provisional.add(month)

    def recalculate(self, since: date, family: Family) -> Decision:
        """Return the decision with this family until the next recalculation's month. Raises Objection."""
        current = self.chain.decisions[-1]
        decision = deepcopy(current)
        months = law.list_months(decision.what, self.chain.received, decision.year)
        if since not in months or not family.is_complete:
            raise Objection("the month is outside the benefit, or an income is missing")
        if not self._has_line(min(since, decision.start)):
            raise Objection("the poverty line is not entered")
        end = min((start for start in decision.families if start > since), default=date.max)
        decision.overlooked.clear()
        removed = set(current.get_family(since).people) - set(family.people)
        may_be_covered = set[str]()
        if since in current.left_out:
            holders = (other for other in self.others if since in other.ever_granted)
            may_be_covered = removed & {person for other in holders for person in other.ever_listed}
        covered = may_be_covered & self.find_covered_elsewhere(current, since)
        decision.waiting_members = {month: covered for month in months if since <= month < end}
        later = decision.families.get(end) if since >= min(decision.first_sums) else None
        if later and (lacking := later.find_lacking_edits(current.get_family(since), family)):
            decision.overlooked[end] = {(person, cell) for person, cell in lacking if person not in may_be_covered}
        decision.families[since] = family
        is_refused = self._is_refused(decision, since)
        added = set(family.people) - set(current.get_family(since).people)
        for month in (month for month in months if since <= month < end):
            decision.kept_people.pop(month, None)
            decision.kept_sums.pop(month, None)
            stays_unpaid = is_refused or (month in current.left_out and month > current.start)
            if added & self.find_covered_elsewhere(decision, month) and (month in current.sums or not stays_unpaid):
                raise Objection("another grant covers an added member")
            if month in self.chain.entitled and not is_refused and self._adds_covered_person(family, month):
                raise Objection("another grant covers a member whom the kept sum is not for")
            decision.left_out.discard(month)
            if not is_refused and self.is_taken(decision, month):
                self._calculate_month(decision, month)  # The formula must not fail, because the month may become free.
                decision.left_out.add(month)
            if is_refused or month in decision.left_out:
                decision.sums.pop(month, None)
                decision.figures.pop(month, None)
                decision.provisional.discard(month)
            else:
                self.calculate(decision, [month])
        return decision

    def apply_corrected_mci(self) -> Decision:
        """Return a plain number of MCI at today's value for the year of its decision. Raises Objection."""
        decision = deepcopy(self.chain.decisions[-1])
        if decision.mci is None:
            raise Objection("the sum rests on no MCI")
        decision.mci = self.mci_by_year[decision.day.year]
        decision.sums = dict.fromkeys(decision.sums, decision.count * decision.mci)
        return decision

    def undo_reduction(self, reduction: str) -> Decision:
        """Take the change back in its own period and the later ones. No month falls."""
        current = self.chain.decisions[-1]
        decision = deepcopy(current)
        later = list(decision.changes)[list(decision.changes).index(reduction) + 1 :]
        changes = decision.changes.pop(reduction)
        for key in later:  # Undoing a later reduction must not bring this one back.
            decision.changes[key] = [*decision.changes[key], changes[0]]
        since, before, _ = changes[0]
        if self.chain.kind != "calculated":
            return replace(before, changes=decision.changes) if before.mci > current.mci else decision
        is_changed = True
        later_changes = (decision.changes[key][0] for key in later)
        later_reductions = [one for one in later_changes if Counter(one.before.sums) - Counter(one.after.sums)]
        for month in law.list_months(decision.what, self.chain.received, decision.year):
            if month < since:
                continue
            family = self._restore_family(month, changes)
            if month in current.families or family.find_edits(decision.get_family(month)):
                is_changed = (
                    month == since or month not in current.families or family.find_edits(current.get_family(month))
                )
                decision.families[month] = family
            is_granted_anew = month in {held for _, held in self.list_rivals(decision, {self.chain.applicant})}
            if is_granted_anew and month not in current.sums:
                continue
            is_payable = is_changed and not self._is_refused(decision, month)
            if is_payable and self._calculate_month(decision, month) > current.sums.get(month, 0):
                decision.kept_sums.pop(month, None)
                decision.kept_people.pop(month, None)
                self.calculate(decision, [month])
            is_lowered_again = any(since <= one.since <= month for one in later_reductions)
            for change in changes:
                if not change.before.get_family(month).is_known and not is_lowered_again:
                    decision.sums[month] = max(current.sums.get(month, 0), change.before.sums[month])
                    if change.before.sums[month] >= current.sums.get(month, 0):
                        decision.figures.pop(month, None)
                        decision.provisional.discard(month)
                elif not family.find_edits(change.before.get_family(month)):
                    _restore_final_sum(decision, change.before, month)
        decision.overlooked.clear()
        decision.waiting_members.clear()
        return decision

    def _restore_family(self, month: date, changes: list[Change]) -> Family:
        """A member whom another grant covers is left out, unless the month still has a sum for them."""
        current = self.chain.decisions[-1]
        staying = current.get_family(month).people if month in current.sums else [self.chain.applicant]
        restored = _take_changes_back(current.get_family(month), month, changes)
        return restored.leave_out(self.find_covered_elsewhere(current, month).difference(staying))

    def find_corrected_figures(self, month: date) -> Figures:
        """A newer provisional line is no correction, even beside a corrected MCI that the family's sum does not use."""
        decision = self.chain.decisions[-1]
        used, present = decision.figures[month], self.find_figures(decision, month)
        if self._has_line(month):
            return present
        present = used if month in decision.kept_sums else present._replace(line=used.line)
        calculate = partial(decision.get_family(month).calculate_assistance, month, used.line)
        if calculate(present.mci, self.chain.added_mci) == calculate(used.mci, self.chain.added_mci):
            present = present._replace(mci=used.mci)
        return present if self._has_line(min(month, decision.start)) else present._replace(first_line=used.first_line)

    def list_outdated_months(self) -> list[date]:
        """Return the months whose sum rests on a figure that was corrected. A kept sum can only rise."""
        decision = self.chain.decisions[-1]
        outdated = []
        for month, used in decision.figures.items():
            if self.find_corrected_figures(month) != used and not self._is_frozen(month):
                with suppress(Objection):
                    difference = self._calculate_month(decision, month) - decision.sums[month]
                    if difference > 0 or (difference and month not in decision.kept_sums):
                        outdated.append(month)
        return outdated

    def list_payable_months_left_out(self) -> list[tuple[date, set[str]]]:
        """Return each month without a sum that could be paid, with the members who would have to be left out."""
        decision = self.chain.decisions[-1]
        payable = []
        for month in decision.left_out - decision.sums.keys():
            family = decision.get_family(month)
            covered = self.find_covered_elsewhere(decision, month) & set(family.people)
            is_stopped = any(self.chain.find_first_stopped_month(stop) <= month for stop in self.chain.stops)
            first = min(month, decision.start)
            if is_stopped or self.chain.applicant in covered or not (family.is_complete and self._has_line(first)):
                continue
            rest = family.leave_out(covered)
            is_needy = rest.calculate_shortfall(self.find_figures(decision, month).line) > 0
            if is_needy and not (self.is_above_line(family, first) or self.is_above_line(rest, first)):
                payable.append((month, covered))
        return payable


def _take_changes_back(family: Family, month: date, changes: list[Change]) -> Family:
    for since, before, after in (change for change in changes if change.since <= month):
        if not before.get_family(since).is_known:
            continue
        edits = before.get_family(since).find_edits(after.get_family(since))
        family = family.take_back(edits, before.get_family(month))
    return family


def _restore_final_sum(decision: Decision, before: Decision, month: date) -> None:
    """It was stated or kept, or rested on another figure."""
    is_final = month not in before.provisional or month in before.kept_sums
    if is_final and before.sums.get(month, 0) > decision.sums.get(month, 0):
        decision.sums[month] = before.sums[month]
        if month in before.figures:
            decision.figures[month] = before.figures[month]
        if month in before.kept_sums:
            decision.kept_sums[month] = before.kept_sums[month]
            decision.kept_people[month] = before.get_people(month)
