"""Scoring rules: pure functions that score an evaluation sheet row from how many organisations meet or miss its criterion.

The scoring scale selects a rule by name. Rules use only the counts, so a state body with a million organisations takes
no longer than one with ten.
"""

from collections.abc import Callable
from fractions import Fraction

from services.scoring.sheet.edition import ScoredRowDefinition
from services.scoring.sheet.scale import ScoringRule
from services.scoring.sheet.tally import CriterionResult, RowResultCounts, SheetRowOutcome

NON_FAILING_RESULTS: frozenset[CriterionResult] = frozenset({"for", "apart"})
FAILING_RESULTS: frozenset[CriterionResult] = frozenset({"against"})
NOT_APPLICABLE_RESULTS: frozenset[CriterionResult] = frozenset({"apart"})


def score_by_share_of_failing_organisations(row: ScoredRowDefinition, tally: RowResultCounts) -> SheetRowOutcome | None:
    """Score an evaluation sheet row by the share of a state body's organisations that do not meet the row's criterion.

    Only organisations to which the criterion applies are counted. Each possible outcome has a maximum share, `at_most`.
    Return the best outcome whose maximum is not exceeded.
    """
    if _is_unscorable_because_nothing_was_due(row, tally):
        return None
    failed, passed = tally.count_results_this_year("against"), tally.count_results_this_year("for")
    share = Fraction(failed, failed + passed) if failed else Fraction(0)
    code = next(s.code for s in row.criterion.outcomes if s.at_most is not None and share <= Fraction(s.at_most))
    return SheetRowOutcome(code, FAILING_RESULTS if failed else NON_FAILING_RESULTS)


def score_all_or_nothing(row: ScoredRowDefinition, tally: RowResultCounts) -> SheetRowOutcome | None:
    if _is_unscorable_because_nothing_was_due(row, tally):
        return None
    return (
        SheetRowOutcome("not-all", FAILING_RESULTS)
        if tally.count_results_this_year("against")
        else SheetRowOutcome("all", NON_FAILING_RESULTS)
    )


def _is_unscorable_because_nothing_was_due(row: ScoredRowDefinition, tally: RowResultCounts) -> bool:
    """Return True if an evaluation sheet row cannot be scored, because no organisation had anything to pay or submit.

    For example, no organisation had to make a payment or submit a plan. The scoring rules choose whether such a row
    counts as "none failed" or as "not enough data". Only the second choice makes the row unscorable.
    """
    applies_to_none = 0 < tally.organisations == tally.count_results_this_year("apart")
    return applies_to_none and row.choices["nothing-due"] == "not-enough-data"


def score_by_comparison_with_last_year(row: ScoredRowDefinition, tally: RowResultCounts) -> SheetRowOutcome | None:
    """Score an evaluation sheet row by comparing how many organisations miss its criterion this year and last year.

    The outcome is "none" (no failures), "fewer" or "not-fewer". If there are failures and last year's facts are
    missing, return None.
    """
    failed = tally.count_results_this_year("against")
    if not failed:
        return SheetRowOutcome("none", NON_FAILING_RESULTS)
    if tally.count_results_last_year("missing"):
        return None
    before = tally.count_results_last_year("against")
    fewer = failed < before or (failed == before and row.choices["equal-counts"] == "fewer")
    return SheetRowOutcome("fewer" if fewer else "not-fewer", FAILING_RESULTS, FAILING_RESULTS)


def score_audit_findings(row: ScoredRowDefinition, tally: RowResultCounts) -> SheetRowOutcome:
    if tally.count_results_this_year("against"):
        return SheetRowOutcome("violated", FAILING_RESULTS)
    unaudited = tally.count_results_this_year("apart")
    if not tally.count_results_this_year("for") or (unaudited and row.choices["some-audited"] == "not-audited"):
        return SheetRowOutcome("not-audited", NOT_APPLICABLE_RESULTS)
    return SheetRowOutcome("none", frozenset({"for"}))


SCORING_FUNCTION_BY_RULE: dict[
    ScoringRule, Callable[[ScoredRowDefinition, RowResultCounts], SheetRowOutcome | None]
] = {
    "share-of-organisations": score_by_share_of_failing_organisations,
    "all-or-nothing": score_all_or_nothing,
    "compared-with-last-year": score_by_comparison_with_last_year,
    "violated-none-or-not-audited": score_audit_findings,
}


def decide_row_outcome(row: ScoredRowDefinition, tally: RowResultCounts) -> SheetRowOutcome | None:
    """Return the outcome of an evaluation sheet row, or None if there is not enough data.

    The row cannot be scored if even one organisation lacks a required fact.
    """
    if tally.count_results_this_year("missing") or (
        not tally.organisations and row.choices["no-organisation"] == "not-enough-data"
    ):
        return None
    return SCORING_FUNCTION_BY_RULE[row.criterion.rule](row, tally)


def needs_last_year_data(tally: RowResultCounts) -> bool:
    """Return True if scoring a row needs last year's facts. It does only if an organisation misses the criterion this year."""
    return tally.count_results_this_year("against") > 0
