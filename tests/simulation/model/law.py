"""The sums that the simulated office's acts give, typed from their texts."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from math import ceil
from typing import NamedTuple

ZERO = Decimal(0)
MCI_BY_YEAR = {2026: 4325, 2027: 4600}
CORRECTED_YEAR = 2027
"""The operator has entered this year's MCI for each act, and may correct it."""
MCI_BY_BENEFIT = {"low-income": 15, "taught-at-home": 1, "four-months": 2}
"""§19 of the example act. For its other benefits, the official enters the number of MCI."""
MAX_MCI_BY_BENEFIT = {"living-alone": 100, "hardship": 300}
MONTHLY_BENEFITS = ("taught-at-home", "four-months", "assistance")
FAMILY_BENEFITS = ("low-income", "hardship", "assistance")
LIST_BENEFIT_MCI = 3
"""§7.12 of Sozak's rules. Every list is for New Year's Day of 2027."""
LIST_YEAR = 2027
CALL_TENGE = 1_800_000
INNOVATION_CEILING = Decimal(5_000_000)
RANKED_KINDS = ("competition", "innovation")
CONTRACT_KINDS = (*RANKED_KINDS, "grant")
COMMON_GROUNDS = ("death", "moved-away", "unreliable-data")
OWN_GROUND_BY_KIND = {"calculated": "contract-ended", "list": "institution"}
INCOME_GROUND = "above-poverty-line"
CLAIMING_GROUND = "unreliable-data"
DAYS_TO_REPAY = 30
"""The time that a demand gives. The notice of a stop or a reduction gives none."""
Sums = dict[date, Decimal]
Cells = dict[tuple[str, str], object]


class Figures(NamedTuple):
    """The month's poverty line and MCI. The ground of refusal uses `first_line`, which is that of the first month."""

    line: Decimal
    mci: int
    first_line: Decimal


def add_months(day: date, count: int) -> date:
    """Return the first day of that month."""
    year, month = divmod(day.year * 12 + day.month - 1 + count, 12)
    return date(year, month + 1, 1)


def get_quarter(day: date) -> date:
    return add_months(day, -((day.month - 1) % 3))


def list_months(benefit: str, first: date, year: int) -> list[date]:
    count = (year - first.year) * 12 + 13 - first.month if benefit == "taught-at-home" else 4
    return [add_months(first, number) for number in range(count)]


def calculate_requested_sum(answers: dict[str, str]) -> Decimal:
    """An innovation project that names no sum asks for the grant's part of its budget, up to the ceiling."""
    from_grant = sum((Decimal(value) for path, value in answers.items() if path.endswith(".from_grant")), ZERO)
    return Decimal(answers.get("amount") or min(from_grant, INNOVATION_CEILING))


def calculate_misused_sum(granted: Decimal, report: dict[str, str]) -> Decimal:
    """A grant's report states what was spent as agreed, and a benefit's what was not."""
    return max(granted - Decimal(report["spent"]), ZERO) if "spent" in report else Decimal(report["misspent"])


def find_poverty_line(lines: Sums, month: date) -> Decimal:
    """A quarter whose line is not known yet uses the latest one."""
    return lines[max(quarter for quarter in lines if quarter <= month)]


@dataclass(frozen=True)
class Family:
    """`people` starts with the applicant, and has the order of the rows in `answers`."""

    people: tuple[str, ...]
    answers: dict[str, str]

    @property
    def counted_rows(self) -> list[str]:
        """Article 120(5) of the Social Code leaves out those who are in state care, conscripted or in custody."""
        rows = [f"household.{number + 1}" for number in range(len(self.people))]
        return [row for row in rows if self.answers.get(f"{row}.away", "at-home") == "at-home"]

    @property
    def is_known(self) -> bool:
        """An imported row gives no answers about the family."""
        return "household.1.born" in self.answers

    @property
    def is_complete(self) -> bool:
        return self.is_known and all(f"{row}.income" in self.answers for row in self.counted_rows)

    @property
    def cells(self) -> Cells:
        """Each person's membership, birthday and income, whatever their row."""
        cells: Cells = {}
        if not self.is_known:
            return {(person, "is_member"): True for person in self.people}
        for row, person in enumerate(self.people, 1):
            cells[person, "is_member"] = True
            cells[person, "born"] = self.answers[f"household.{row}.born"]
            cells[person, "income"] = Fraction(self.answers.get(f"household.{row}.income", 0))
        return cells

    def find_edits(self, new: Family) -> Cells:
        """None removes a cell."""
        before = self.cells
        after = new.cells
        return {key: after.get(key) for key in before | after if before.get(key) != after.get(key)}

    def edit(self, edits: Cells) -> Family:
        cells = self.cells | edits
        people = tuple(person for (person, column), value in cells.items() if column == "is_member" and value)
        answers = {
            f"household.{row}.{column}": str(cells[person, column])
            for row, person in enumerate(people, 1)
            for column in ("born", "income")
            if (person, column) in cells
        }
        return Family(people, answers)

    def leave_out(self, people: set[str]) -> Family:
        return self.edit({(person, "is_member"): None for person in people})

    def find_lacking_edits(self, old: Family, new: Family) -> Cells:
        """Return the edits from `old` to `new` of the values that this family still has."""
        edits = {key: value for key, value in old.find_edits(new).items() if self.cells.get(key) == old.cells.get(key)}
        return self.find_edits(self.edit(edits))

    def take_back(self, edits: Cells, before: Family) -> Family:
        """A cell that has been changed again stays."""
        restored = {key: before.cells.get(key) for key, value in edits.items() if self.cells.get(key) == value}
        return self.edit({key: value for key, value in restored.items() if value is not None or key[1] == "is_member"})

    def calculate_shortfall(self, line: Decimal) -> Fraction:
        """Articles 126(1) and 127(2). It is negative above the poverty line, where article 128(1) refuses."""
        quarters_income = sum(Fraction(self.answers[f"{row}.income"]) for row in self.counted_rows)
        return Fraction(line) * len(self.counted_rows) - Fraction(quarters_income, 3)

    def calculate_assistance(self, month: date, line: Decimal, mci: int, added_mci: int) -> Decimal:
        """Article 126(2) adds 1.5 MCI for each child of one to six years."""
        births = [date.fromisoformat(self.answers[f"{row}.born"]) for row in self.counted_rows]
        children = sum(add_months(month, -7 * 12) < born <= add_months(month, -12) for born in births)
        supplement = children * ceil(Fraction(3, 2) * mci)
        return Decimal(ceil(self.calculate_shortfall(line)) + supplement + added_mci * mci)
