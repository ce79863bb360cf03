"""An organisation's verdict in a row of the sheet, and the tally of all organisations' verdicts.

Verdicts are stored per organisation, so a row's tally is a GROUP BY over this year's and last year's standing.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Literal, NamedTuple

CriterionResult = Literal["for", "against", "apart", "missing"]
"""An organisation's result in a row.

"for": it meets the criterion. "against": it fails. "apart": the row does not apply (not audited, nothing due).
"missing": its facts are insufficient.
"""
OrganisationCountsByResult = Mapping[tuple[CriterionResult, CriterionResult | None], int]


class UnusableFact(NamedTuple):
    """A needed fact, by key, that is unusable because it was not reported or its reports conflict.

    `before` marks last year's fact, which is needed only when years are compared.
    """

    fact: str
    why: Literal["not-reported", "contradictory"]
    before: bool = False


class OrganisationVerdict(NamedTuple):
    """An organisation's standing in one row. `before` is last year's standing, if the row compares years.

    `lacks` are the unusable facts of both years. `assumed` are the keys of the assumed facts that were used.
    """

    standing: CriterionResult
    before: CriterionResult | None = None
    lacks: tuple[UnusableFact, ...] = ()
    assumed: tuple[str, ...] = ()


class CriterionResultCount(NamedTuple):
    """One GROUP BY result: how many organisations have these standings, and how many of them rely on an assumed
    fact.
    """

    standing: CriterionResult
    before: CriterionResult | None
    organisations: int
    assumed: int = 0


@dataclass(frozen=True, slots=True)
class RowResultCounts:
    """Counts of all organisations' verdicts in one row of the sheet."""

    counts: OrganisationCountsByResult
    assumed: int = 0

    @classmethod
    def from_counts(cls, lines: Iterable[CriterionResultCount]) -> "RowResultCounts":
        counts: Counter[tuple[CriterionResult, CriterionResult | None]] = Counter()
        assumed = 0
        for line in lines:
            counts[line.standing, line.before] += line.organisations
            assumed += line.assumed
        return cls(counts, assumed)

    def replace_verdict(self, old: OrganisationVerdict, new: OrganisationVerdict) -> "RowResultCounts":
        """Return the tally after one organisation's verdict changes from `old` to `new`."""
        counts = Counter(self.counts)
        counts[old.standing, old.before] -= 1
        counts[new.standing, new.before] += 1
        return RowResultCounts(+counts, self.assumed + bool(new.assumed) - bool(old.assumed))

    @property
    def organisations(self) -> int:
        return sum(self.counts.values())

    def count_this_year(self, standing: CriterionResult) -> int:
        return sum(n for (now, _), n in self.counts.items() if now == standing)

    def count_last_year(self, standing: CriterionResult) -> int:
        return sum(n for (_, before), n in self.counts.items() if before == standing)

    def count_organisations_missing_facts(self, last_year_too: bool) -> int:
        """Return how many organisations lack this year's fact or, if `last_year_too`, last year's."""
        return sum(
            n for (now, before), n in self.counts.items() if now == "missing" or (last_year_too and before == "missing")
        )


@dataclass(frozen=True, slots=True)
class SheetRowOutcome:
    """A row's outcome code, with the standings of this year (`now`) and last year (`before`) that decided it."""

    code: str
    now: frozenset[CriterionResult]
    before: frozenset[CriterionResult] = frozenset()

    def is_caused_by_results(self, standing: CriterionResult, before: CriterionResult | None) -> bool:
        """Return True if an organisation with these standings is among those that decided the outcome."""
        return standing in self.now or before in self.before

    def count_organisations_behind_outcome(self, tally: RowResultCounts) -> int:
        """Return how many organisations in the tally decided this outcome."""
        return sum(n for (now, before), n in tally.counts.items() if self.is_caused_by_results(now, before))
