"""Decide which value to use for scoring when a fact about an organisation is reported several times.

- Identical reports count as one.
- If reports conflict, the fact has no usable value until the wrong report is replaced. The latest report does not win.
- A value marked as an assumption is used only if the real reports are missing or conflict.

Two different facts can conflict too. For example, one says that a development plan has no key indicators (annex 1
§7.1). Another says that its indicators are measurable or linked to the strategy (§6).
"""

from collections.abc import Iterable, Mapping, Sequence

from services.scoring.sheet.facts import DevelopmentPlanQuality, KeyPerformanceIndicators, ReportedFact

ResolvedReportedFactsByKey = Mapping[str, ReportedFact | None]
"""The value used for scoring, by fact key. It is None where reported values conflict and one must still be chosen."""
PLAN_QUALITY_FACT_KEY = "plan-quality"
INDICATORS_FACT_KEY = "indicators"


def resolve_conflicting_reported_facts(facts: Iterable[ReportedFact]) -> ResolvedReportedFactsByKey:
    """Return the value to use for scoring for each reported fact, by fact key.

    The order of the reports does not matter.
    """
    by_key: dict[str, list[ReportedFact]] = {}
    for fact in facts:
        by_key.setdefault(fact.key, []).append(fact)
    effective = {
        key: reports[0] if len(reports) == 1 else _choose_reported_value_to_score(reports)
        for key, reports in by_key.items()
    }
    if not _has_conflicting_development_plan_data(effective):
        return effective
    for key in (PLAN_QUALITY_FACT_KEY, INDICATORS_FACT_KEY):
        effective[key] = (
            _get_value_if_all_reports_agree(f for f in by_key[key] if f.assumed is not None) or effective[key]
        )
    return (
        effective | {PLAN_QUALITY_FACT_KEY: None, INDICATORS_FACT_KEY: None}
        if _has_conflicting_development_plan_data(effective)
        else effective
    )


def _choose_reported_value_to_score(reports: Sequence[ReportedFact]) -> ReportedFact | None:
    return _get_value_if_all_reports_agree(f for f in reports if f.assumed is None) or _get_value_if_all_reports_agree(
        f for f in reports if f.assumed is not None
    )


def _get_value_if_all_reports_agree(reports: Iterable[ReportedFact]) -> ReportedFact | None:
    """Return the last report of a fact if all reports of it give the same value, otherwise None."""
    by_content = {fact.content: fact for fact in reports}
    return next(iter(by_content.values())) if len(by_content) == 1 else None


def _has_conflicting_development_plan_data(effective: ResolvedReportedFactsByKey) -> bool:
    """Return True if the facts about a development plan contradict each other.

    One fact says that its indicators are measurable or linked to the strategy, and another says that it has no
    indicators.
    """
    quality, indicators = effective.get(PLAN_QUALITY_FACT_KEY), effective.get(INDICATORS_FACT_KEY)
    if not isinstance(quality, DevelopmentPlanQuality) or not isinstance(indicators, KeyPerformanceIndicators):
        return False
    return (quality.measurable or quality.tied) and not indicators.indicators
