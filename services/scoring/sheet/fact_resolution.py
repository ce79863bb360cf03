"""Which of several reports of one fact counts.

Reports that say the same are one. Reports that contradict each other settle nothing, whichever came last: a correction
replaces the wrong report. An assumption stands in only for what is missing or contradictory. Two facts contradict each other
too: a plan that sets no key indicator (annex 1 §7.1) sets none that can be measured or is tied to the strategic plan (§6).
"""

from collections.abc import Iterable, Mapping, Sequence

from services.scoring.sheet.facts import Fact, Indicators, PlanQuality

EffectiveFacts = Mapping[str, Fact | None]
"""What is known by the facts' keys; None for a contradiction that is to be settled."""
PLAN_QUALITY_KEY = "plan-quality"
INDICATORS_KEY = "indicators"


def resolve_facts(facts: Iterable[Fact]) -> EffectiveFacts:
    """Every key that something was reported of, in any order, with the fact that counts."""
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
    """The fact in these reports, if they all say the same; the last of them."""
    by_content = {fact.content: fact for fact in reports}
    return next(iter(by_content.values())) if len(by_content) == 1 else None


def _has_plan_conflict(effective: EffectiveFacts) -> bool:
    """Whether indicators of a quality are reported of a plan that sets none."""
    quality, indicators = effective.get(PLAN_QUALITY_KEY), effective.get(INDICATORS_KEY)
    if not isinstance(quality, PlanQuality) or not isinstance(indicators, Indicators):
        return False
    return (quality.measurable or quality.tied) and not indicators.indicators
