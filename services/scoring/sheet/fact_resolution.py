"""Decide which value to use for scoring when the same fact about an organisation is reported several times.

Identical reports count as one. Conflicting reports leave the fact unresolved, whichever came last; a correction must
replace the wrong report. An assumed value is used only for a missing or contradictory fact. Two different facts can
conflict too: a plan without key indicators (annex 1 §7.1) cannot have measurable or strategy-linked ones (§6).
"""

from collections.abc import Iterable, Mapping, Sequence

from services.scoring.sheet.facts import Fact, Indicators, PlanQuality

EffectiveFacts = Mapping[str, Fact | None]
"""The value used for scoring, by fact key. It is None where reported values conflict and one must still be chosen."""
PLAN_QUALITY_KEY = "plan-quality"
INDICATORS_KEY = "indicators"


def resolve_facts(facts: Iterable[Fact]) -> EffectiveFacts:
    """Return the value to use for scoring for each reported fact, by fact key.

    The order of the reports does not matter.
    """
    by_key: dict[str, list[Fact]] = {}
    for fact in facts:
        by_key.setdefault(fact.key, []).append(fact)
    effective = {key: reports[0] if len(reports) == 1 else _resolve_reports(reports) for key, reports in by_key.items()}
    if not _has_plan_conflict(effective):
        return effective
    for key in (PLAN_QUALITY_KEY, INDICATORS_KEY):
        effective[key] = _get_unanimous_report(f for f in by_key[key] if f.assumed is not None) or effective[key]
    return effective | {PLAN_QUALITY_KEY: None, INDICATORS_KEY: None} if _has_plan_conflict(effective) else effective


def _resolve_reports(reports: Sequence[Fact]) -> Fact | None:
    return _get_unanimous_report(f for f in reports if f.assumed is None) or _get_unanimous_report(
        f for f in reports if f.assumed is not None
    )


def _get_unanimous_report(reports: Iterable[Fact]) -> Fact | None:
    """Return the last report if all reports agree, otherwise None."""
    by_content = {fact.content: fact for fact in reports}
    return next(iter(by_content.values())) if len(by_content) == 1 else None


def _has_plan_conflict(effective: EffectiveFacts) -> bool:
    """Return True if the facts about a development plan contradict each other.

    One fact says that its indicators are measurable or linked to the strategy, and another says that it has no
    indicators.
    """
    quality, indicators = effective.get(PLAN_QUALITY_KEY), effective.get(INDICATORS_KEY)
    if not isinstance(quality, PlanQuality) or not isinstance(indicators, Indicators):
        return False
    return (quality.measurable or quality.tied) and not indicators.indicators
