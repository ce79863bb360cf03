"""Decide from its reported facts whether one organisation meets the criterion of an evaluation sheet row.

Each criterion is checked by a pure function of one fact. `assess_organisation` finds that fact, or reports it as
missing.
"""

from collections.abc import Callable, Mapping
from typing import Any

from services.scoring.sheet.edition import ScoredRowDefinition
from services.scoring.sheet.fact_resolution import ResolvedReportedFactsByKey, resolve_conflicting_reported_facts
from services.scoring.sheet.facts import (
    AssetRecordKeepingBacklog,
    DevelopmentPlanQuality,
    DevelopmentPlanSubmissions,
    DevelopmentReportSubmissions,
    IncomeTransferToBudget,
    KeyPerformanceIndicator,
    KeyPerformanceIndicators,
    NetFinancialResult,
    OrganisationSolvency,
    OrganisationWithReportedData,
    PlanOrReportSubmission,
    ReportedFact,
    ResourceLimitAudits,
)
from services.scoring.sheet.scale import CriterionDataRequirement, ReportedFactKind
from services.scoring.sheet.scope import decide_years_organisation_counts_in
from services.scoring.sheet.tally import CriterionResult, MissingOrConflictingReportedFact, OrganisationVerdict

LegalInterpretationChoices = Mapping[str, str]


def assess_net_financial_result(fact: NetFinancialResult, _: LegalInterpretationChoices) -> CriterionResult:
    """Assess an organisation's net financial result.

    Return "against" (fails) for a loss, "apart" (not applicable) if it did not exist that year, and otherwise "for"
    (passes).
    """
    if fact.amount is None:
        return "apart"
    return "against" if fact.amount < 0 else "for"


def assess_payments_to_budget(fact: IncomeTransferToBudget, _: LegalInterpretationChoices) -> CriterionResult:
    """Assess whether an organisation paid the amount due to the state budget by the deadline.

    Return "for" (passes) if it did, "against" (fails) if not, and "apart" (not applicable) if nothing was due.
    """
    if not fact.due or fact.due_by is None:
        return "apart"
    in_time = sum(payment.amount for payment in fact.payments if payment.on <= fact.due_by)
    return "for" if in_time >= fact.due else "against"


def assess_audit_violations(fact: ResourceLimitAudits, _: LegalInterpretationChoices) -> CriterionResult:
    if not fact.audits:
        return "apart"
    return "against" if any(audit.violations for audit in fact.audits) else "for"


def assess_asset_record_keeping(
    fact: AssetRecordKeepingBacklog, choices: LegalInterpretationChoices
) -> CriterionResult:
    others = fact.inventory + fact.revaluation if choices["objects-counted"] == "all-three" else 0
    return "against" if fact.passporting + others else "for"


def assess_plan_or_report_submissions(
    fact: DevelopmentPlanSubmissions | DevelopmentReportSubmissions, choices: LegalInterpretationChoices
) -> CriterionResult:
    if not fact.submissions:
        return "apart"
    return "for" if all(_counts_as_submitted(item, choices) for item in fact.submissions) else "against"


def _counts_as_submitted(submission: PlanOrReportSubmission, choices: LegalInterpretationChoices) -> bool:
    late_counts = choices["given-late"] == "given"
    return submission.given_on is not None and (late_counts or submission.given_on <= submission.due_by)


def assess_plan_quality(fact: DevelopmentPlanQuality, _: LegalInterpretationChoices) -> CriterionResult:
    return "for" if fact.measurable and fact.tied else "against"


def assess_performance_indicators(fact: KeyPerformanceIndicators, _: LegalInterpretationChoices) -> CriterionResult:
    if not fact.indicators:
        return "apart"
    return "for" if all(_is_target_reached(item) for item in fact.indicators) else "against"


def _is_target_reached(indicator: KeyPerformanceIndicator) -> bool:
    if indicator.better == "less":
        return indicator.reached <= indicator.planned
    return indicator.reached >= indicator.planned


def assess_solvency(fact: OrganisationSolvency, _: LegalInterpretationChoices) -> CriterionResult:
    return "for" if fact.solvent else "against"


ASSESS_FUNCTION_BY_REPORTED_FACT_KIND: dict[
    ReportedFactKind, Callable[[Any, LegalInterpretationChoices], CriterionResult]
] = {
    "net-result": assess_net_financial_result,
    "transfer": assess_payments_to_budget,
    "audits": assess_audit_violations,
    "objects": assess_asset_record_keeping,
    "plans": assess_plan_or_report_submissions,
    "reports": assess_plan_or_report_submissions,
    "plan-quality": assess_plan_quality,
    "indicators": assess_performance_indicators,
    "solvency": assess_solvency,
}


def assess_organisation(
    row: ScoredRowDefinition, organisation: OrganisationWithReportedData, period: int
) -> OrganisationVerdict:
    """Return an organisation's result in one row of the evaluation sheet, based only on its own facts."""
    return assess_resolved_reported_data(row, resolve_conflicting_reported_facts(organisation.facts), period)


def assess_resolved_reported_data(
    row: ScoredRowDefinition, effective_facts: ResolvedReportedFactsByKey, period: int
) -> OrganisationVerdict:
    """Return an organisation's result in one evaluation sheet row, from facts whose duplicate reports are already
    resolved.

    This lets the caller resolve an organisation's facts once for all rows.
    """
    scope, is_compared = (
        decide_years_organisation_counts_in(row, effective_facts),
        row.criterion.rule == "compared-with-last-year",
    )
    if scope.counts_in == "neither-year":
        return OrganisationVerdict("outside", "outside" if is_compared else None, assumed=scope.assumed)
    if scope.lacks or scope.counts_in == "last-year":
        now = OrganisationVerdict("missing" if scope.lacks else "outside", lacks=scope.lacks)
    else:
        now = _assess_reported_data_of_one_year(row, effective_facts, period, before=False)
    if scope.assumed:
        now = now._replace(assumed=scope.assumed + now.assumed)
    if not is_compared:
        return now
    last_year = _assess_reported_data_of_one_year(row, effective_facts, period - 1, before=True)
    before: CriterionResult = last_year.standing
    if before == "missing" and row.choices["last-year-unknown"] == "as-not-negative":
        return OrganisationVerdict(now.standing, "for", now.lacks, now.assumed)
    return OrganisationVerdict(now.standing, before, now.lacks + last_year.lacks, now.assumed + last_year.assumed)


def _assess_reported_data_of_one_year(
    row: ScoredRowDefinition, effective_facts: ResolvedReportedFactsByKey, year: int, *, before: bool
) -> OrganisationVerdict:
    question = row.criterion.question
    key = get_reported_fact_key(question, year)
    fact: ReportedFact | None = effective_facts.get(key)
    if fact is None:
        return OrganisationVerdict(
            "missing",
            lacks=(
                MissingOrConflictingReportedFact(
                    key, "contradictory" if key in effective_facts else "not-reported", before
                ),
            ),
        )
    return OrganisationVerdict(
        ASSESS_FUNCTION_BY_REPORTED_FACT_KIND[question.asks](fact, row.choices), assumed=(key,) if fact.assumed else ()
    )


def get_reported_fact_key(question: CriterionDataRequirement, year: int) -> str:
    """Return the key, such as `net-result:2022`, of the reported fact that a scoring criterion needs."""
    if question.asks == "net-result":
        return f"{question.asks}:{year}"
    return f"{question.asks}:{question.norm}" if question.norm else question.asks


def list_reported_fact_keys(row: ScoredRowDefinition, period: int) -> tuple[str, ...]:
    """Return the keys of all facts that may be needed to score a row of the evaluation sheet.

    This year's key comes first. Last year's key follows if the row compares the two years.
    """
    years = (period, period - 1) if row.criterion.rule == "compared-with-last-year" else (period,)
    return tuple(get_reported_fact_key(row.criterion.question, year) for year in years)
