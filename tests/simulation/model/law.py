"""The sums that the simulated office's acts give, typed from their texts."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from math import ceil

ZERO = Decimal(0)
MCI_BY_YEAR = {2026: 4325, 2027: 4600}
MCI_BY_BENEFIT = {"low-income": 15, "taught-at-home": 1, "four-months": 2}
"""§19 of the example act. For its other benefits, the official enters the number of MCI."""
MONTHLY_BENEFITS = ("taught-at-home", "four-months", "assistance")
FAMILY_BENEFITS = ("low-income", "hardship", "assistance")
LIST_BENEFIT_MCI = 3
"""§7.12 of Sozak's rules. Every list is for New Year's Day of 2027."""
LIST_YEAR = 2027
CALL_TENGE = 1_800_000
COMMON_GROUNDS = ("death", "moved-away", "unreliable-data")
OWN_GROUND_BY_KIND = {"calculated": "contract-ended", "list": "institution"}
CLAIMING_GROUND = "unreliable-data"
Sums = dict[date, Decimal]


def add_months(day: date, count: int) -> date:
    """Return the first day of that month."""
    year, month = divmod(day.year * 12 + day.month - 1 + count, 12)
    return date(year, month + 1, 1)


def get_quarter(day: date) -> date:
    return add_months(day, -((day.month - 1) % 3))


def list_months(benefit: str, first: date, year: int) -> list[date]:
    count = (year - first.year) * 12 + 13 - first.month if benefit == "taught-at-home" else 4
    return [add_months(first, number) for number in range(count)]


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
    def is_complete(self) -> bool:
        return all(f"{row}.income" in self.answers for row in self.counted_rows)

    def describe_people(self) -> dict[str, tuple[str, Fraction]]:
        """Return each person's birthday and income."""
        return {
            person: (self.answers[f"household.{row}.born"], Fraction(self.answers.get(f"household.{row}.income", 0)))
            for row, person in enumerate(self.people, 1)
        }

    def repeat_change(self, old: "Family", new: "Family") -> "Family":
        """Return this family with the change from `old` to `new`, wherever it still has the old value."""
        before, after, own = (family.describe_people() for family in (old, new, self))
        people = {person: row for person, row in own.items() if person in after or person not in before}
        for person, row in after.items():
            if person not in before:
                people.setdefault(person, row)
            elif person in people:
                cells = zip(people[person], before[person], row, strict=True)
                people[person] = tuple(changed if cell == was else cell for cell, was, changed in cells)
        answers = {}
        for number, (born, income) in enumerate(people.values(), 1):
            answers |= {f"household.{number}.born": born, f"household.{number}.income": str(income)}
        return Family(tuple(people), answers)

    def calculate_shortfall(self, line: Decimal) -> Fraction:
        """Articles 126(1) and 127(2). It is negative above the poverty line, where article 128(1) refuses."""
        quarters_income = sum(Fraction(self.answers[f"{row}.income"]) for row in self.counted_rows)
        return Fraction(line) * len(self.counted_rows) - Fraction(quarters_income, 3)

    def calculate_assistance(self, month: date, line: Decimal, added_mci: int) -> Decimal:
        """Article 126(2) adds 1.5 MCI for each child of one to six years."""
        births = [date.fromisoformat(self.answers[f"{row}.born"]) for row in self.counted_rows]
        children = sum(add_months(month, -7 * 12) < born <= add_months(month, -12) for born in births)
        mci = MCI_BY_YEAR[month.year]
        supplement = children * ceil(Fraction(3, 2) * mci)
        return Decimal(ceil(self.calculate_shortfall(line)) + supplement + added_mci * mci)
