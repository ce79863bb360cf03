"""Finds the changes of answers that did not reach a later period, or a successor."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime
from itertools import takewhile
from typing import NamedTuple

from services.commission.decisions.recalculation.facts import (
    Edits,
    FactKey,
    Facts,
    FactValue,
    apply_edits,
    find_edits,
    list_members,
    select_row,
)
from services.commission.decisions.review.causes import Cause, CauseKind
from shared.contracts.intake import Relative
from shared.procedure.form import ApplicationFormDefinition
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE

INHERITED = 0
"""Stands for the number of a recalculation, if the change was made in the cancelled case."""


class Recalculation(NamedTuple):
    """An undoing changes the later periods itself, so they expect nothing from it.

    `left_out` has the pseudonyms of the members whom it removed because another grant covered them.
    """

    since: date
    facts: Facts
    at: datetime
    is_undoing: bool
    left_out: frozenset[str] = frozenset()


class _Expected(NamedTuple):
    value: FactValue | None
    recalculation: int


class AnswerHistory:
    """Replays a benefit's recalculations. It keeps each month's facts, and the values that the month should have got.

    A recalculation before the `late_start` applies only until then. A member whom it leaves out was covered elsewhere,
    and rightly stays in the later months. `kept_members` are those for whom a month keeps a cancelled decision's sum.
    `left_out_rows` has, by pseudonym and month, the rows that are missing only because another grant covered the member.
    """

    def __init__(
        self,
        form: ApplicationFormDefinition,
        months: Sequence[date],
        decided: Facts,
        late_start: date | None,
        *,
        is_imported: bool,
    ) -> None:
        self._late_start = late_start or date.min
        self._form = form
        self._months_without_answers = set(months if is_imported else ())
        self.decided = decided
        self.facts = dict.fromkeys(months, decided)
        self.changes: list[tuple[Facts, Recalculation]] = []
        self.kept_members: dict[date, dict[str, Relative]] = {}
        self.left_out_rows: dict[str, dict[date, Edits]] = {}
        self._left_out_earlier: dict[str, dict[date, Edits]] = {}
        self._starts: list[date] = []
        self._expected: dict[date, dict[FactKey, _Expected]] = {month: {} for month in months}

    def inherit(self, earlier: AnswerHistory, final: Mapping[date, Facts]) -> None:
        """Expect what the cancelled case had changed since its decision. `final` holds its facts by month.

        If an answer was corrected for the whole benefit, and the successor found yet another value, that one stands.
        """
        self.changes += earlier.changes
        self._left_out_earlier = earlier._left_out_earlier | earlier.left_out_rows
        first = final[min(final)]
        changed: dict[FactKey, object] = {}
        for month, expected in self._expected.items():
            facts = final[max((one for one in final if one <= month), default=min(final))]
            changed |= find_edits(earlier.decided, facts)
            for key in changed:
                is_found_anew = self.decided.get(key) != earlier.decided.get(key) and facts.get(key) == first.get(key)
                expected[key] = _Expected((self.decided if is_found_anew else facts).get(key), INHERITED)

    def recalculate(self, change: Recalculation) -> None:
        until = min((start for start in (*self._starts, self._late_start) if start > change.since), default=date.max)
        own = [month for month in self.facts if change.since <= month < until]
        before = self.facts[change.since]
        removed = {member.mark for member in list_members(before)} - {one.mark for one in list_members(change.facts)}
        left_out_again = {mark for mark in removed if change.since in self._left_out_earlier.get(mark, ())}
        change = change._replace(left_out=change.left_out | left_out_again)
        self._starts.append(change.since)
        self.changes.append((before, change))
        for key, value in find_edits(before, change.facts).items():
            is_repeated = self._expected[change.since].get(key) == _Expected(value, INHERITED)
            self._settle(key, own)
            is_removed = key.row and key._replace(column="") not in change.facts
            is_left_out = is_removed and (change.since < self._late_start or key.row in change.left_out)
            if not (is_repeated or is_left_out or change.is_undoing or self._is_first_entry(key, before, change)):
                self._expect_from(until, key, before.get(key), value)
        self.facts |= dict.fromkeys(own, change.facts)
        self._months_without_answers -= set(own)
        self._update_left_out_rows(before, change, own)

    def _update_left_out_rows(self, before: Facts, change: Recalculation, months: list[date]) -> None:
        for member in list_members(change.facts):
            for month in months:
                self.left_out_rows.get(member.mark, {}).pop(month, None)
        for mark in sorted(change.left_out):
            self.left_out_rows.setdefault(mark, {}).update(dict.fromkeys(months, select_row(before, mark)))

    def _is_first_entry(self, key: FactKey, before: Facts, change: Recalculation) -> bool:
        """An imported month has no answers, so only a known family's gain or loss of a member is a change."""
        if change.since not in self._months_without_answers:
            return False
        row = key._replace(column="")
        has_moved = key.field == HOUSEHOLD_ROWS_CODE and (row in before) != (row in change.facts)
        return not (has_moved and list_members(before))

    def _settle(self, key: FactKey, months: list[date]) -> None:
        """The official's value stands, up to the first month that expects another one than the months before it."""
        first = self._expected[months[0]].get(key)
        for month in list(takewhile(lambda one: self._expected[one].get(key) == first, months)):
            self._expected[month].pop(key, None)

    def _expect_from(self, since: date, key: FactKey, old: FactValue | None, new: FactValue | None) -> None:
        """Expect the new value up to the first month that has a value of its own."""
        for month in (month for month in self.facts if month >= since):
            if month in self.left_out_rows.get(key.row, ()):
                if self.left_out_rows[key.row][month].get(key) != old:
                    return
                self._edit_left_out_row(month, key, new)
                continue
            expected = self._expected[month].get(key)
            if self.facts[month].get(key) != old and not (expected and expected.value == old):
                return
            self._expected[month][key] = _Expected(new, len(self._starts))

    def _edit_left_out_row(self, month: date, key: FactKey, value: FactValue | None) -> None:
        """A member comes back with their latest answers, and not at all if they had left the household by then."""
        rows = self.left_out_rows[key.row]
        if key.column:
            rows[month] = {**rows[month], key: value}
        elif value is None:
            del rows[month]

    def iter_causes(self) -> Iterator[Cause]:
        for number in sorted({one.recalculation for month in self._expected.values() for one in month.values()}):
            edits = {}
            for month, expected in self._expected.items():
                facts = self.facts[month]
                missing = find_edits(facts, apply_edits(facts, {key: one.value for key, one in expected.items()}))
                own = {key: one.value for key, one in expected.items() if one.recalculation == number}
                if own.keys() & missing.keys():
                    edits[month] = {key: value for key, value in own.items() if key in missing}
            kind: CauseKind = "recalculation-not-repeated" if number == INHERITED else "answer-not-carried-on"
            yield Cause(kind, str(number), edits, {"changes": self._name_changes(edits)})

    def _name_changes(self, edits_by_month: Mapping[date, Edits]) -> list[object]:
        """Name the changed fields, and the people who came or left. The cells of such a row are not named."""
        names: dict[str, object] = {}
        for month, edits in edits_by_month.items():
            for key, value in edits.items():
                if isinstance(member := value or self.facts[month].get(key), Relative):
                    names[member.mark] = member.name.text
                elif not (key.column and key._replace(column="") in edits):
                    code = key.column or key.field
                    names[code] = self._form.fields_by_code[code].field.title
        return list(names.values())
