"""Scoring rules: pure functions that turn a row's tally into its outcome. The scale's data selects them by name.

They use only the counts, so a body with a million organisations takes no longer than one with ten.
"""

from collections.abc import Callable
from fractions import Fraction

from services.scoring.sheet.edition import PartRow
from services.scoring.sheet.scale import ScoringRule
from services.scoring.sheet.tally import Outcome, Standing, Tally

NOT_FAILING: frozenset[Standing] = frozenset({"for", "apart"})
FAILING: frozenset[Standing] = frozenset({"against"})
NOT_APPLICABLE: frozenset[Standing] = frozenset({"apart"})


def score_share_of_organisations(row: PartRow, tally: Tally) -> Outcome | None:
    """Return the first outcome whose limit covers the share of failing organisations among those the row applies to."""
    if _is_unscorable_as_nothing_due(row, tally):
        return None
    failed, passed = tally.count_this_year("against"), tally.count_this_year("for")
    share = Fraction(failed, failed + passed) if failed else Fraction(0)
    code = next(s.code for s in row.criterion.outcomes if s.at_most is not None and share <= Fraction(s.at_most))
    return Outcome(code, FAILING if failed else NOT_FAILING)


def score_all_or_nothing(row: PartRow, tally: Tally) -> Outcome | None:
    if _is_unscorable_as_nothing_due(row, tally):
        return None
    return Outcome("not-all", FAILING) if tally.count_this_year("against") else Outcome("all", NOT_FAILING)


def _is_unscorable_as_nothing_due(row: PartRow, tally: Tally) -> bool:
    """Return True if nothing was due from any organisation and the scale treats that as not enough data."""
    applies_to_none = 0 < tally.organisations == tally.count_this_year("apart")
    return applies_to_none and row.choices["nothing-due"] == "not-enough-data"


def score_against_last_year(row: PartRow, tally: Tally) -> Outcome | None:
    """Return whether no organisations failed, fewer than last year, or not fewer.

    Without last year's facts, only "none" can be decided.
    """
    failed = tally.count_this_year("against")
    if not failed:
        return Outcome("none", NOT_FAILING)
    if tally.count_last_year("missing"):
        return None
    before = tally.count_last_year("against")
    fewer = failed < before or (failed == before and row.choices["equal-counts"] == "fewer")
    return Outcome("fewer" if fewer else "not-fewer", FAILING, FAILING)


def score_audit_findings(row: PartRow, tally: Tally) -> Outcome:
    if tally.count_this_year("against"):
        return Outcome("violated", FAILING)
    unaudited = tally.count_this_year("apart")
    if not tally.count_this_year("for") or (unaudited and row.choices["some-audited"] == "not-audited"):
        return Outcome("not-audited", NOT_APPLICABLE)
    return Outcome("none", frozenset({"for"}))


RULES: dict[ScoringRule, Callable[[PartRow, Tally], Outcome | None]] = {
    "share-of-organisations": score_share_of_organisations,
    "all-or-nothing": score_all_or_nothing,
    "compared-with-last-year": score_against_last_year,
    "violated-none-or-not-audited": score_audit_findings,
}


def decide_outcome(row: PartRow, tally: Tally) -> Outcome | None:
    """Return a row's outcome, or None if there is not enough data.

    One organisation with a missing fact blocks the row.
    """
    if tally.count_this_year("missing") or (
        not tally.organisations and row.choices["no-organisation"] == "not-enough-data"
    ):
        return None
    return RULES[row.criterion.rule](row, tally)


def needs_last_year(tally: Tally) -> bool:
    """Return True if last year's facts are needed, which is only when an organisation fails this year."""
    return tally.count_this_year("against") > 0
