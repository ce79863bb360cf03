"""Collects the case details that commission members see when they vote: the applicant and the results of checks."""

from typing import Any

from services.commission.sitting.conclusions import list_expert_conclusion_versions
from services.commission.sitting.merits import collect_merit_facts
from shared.case.case import Case
from shared.case.reports import ReportHistory, collect_reports, does_income_count_other_family
from shared.contracts.commission import ApplicationSentBack


def build_case_details_for_commission(case: Case) -> dict[str, Any]:
    """Return what commission members see about a case when they vote: the applicant, and the findings of checks and
    experts.

    The result is stored in the `docket` read model, so titles are given in all languages.
    """
    settlement = case.edition.act.units.get(case.registered.unit or "")
    referral = case.get_latest_event(ApplicationSentBack)
    return {
        "applicant": case.corrected_fields.get("applicant.name", case.registered.applicant.name.text),
        "settlement": settlement.text_by_language if settlement else None,
        "findings": [
            _describe_findings_of_case_check(case, step, report) for step, report in collect_reports(case).items()
        ],
        "recommended": {version.digest: version.recommended for version in list_expert_conclusion_versions(case)},
        "merits": collect_merit_facts(case).model_dump(mode="json"),
        "referral_reason": referral.reason.text if referral else None,
    }


def _describe_findings_of_case_check(case: Case, step: str, report: ReportHistory) -> dict[str, Any]:
    income = report.latest.income
    return {
        "title": case.get_step_action(step).title.text_by_language,
        "outcome": report.outcome,
        "text": report.latest.findings.text,
        "income_per_head": income.per_head.text if income else None,
        "income_limit": income.at_most if income else None,
        "counts_other_family": does_income_count_other_family(case, report),
    }
