"""Tells the deciding official of reports that are outdated, or that the commission saw in an earlier version."""

from dataclasses import replace

from services.commission.decisions.determination import api, hearing
from shared.case.case import Case
from shared.case.reports import collect_reports, does_income_count_other_family
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand

DECIDING_ENDPOINTS = (api.grant_application, api.refuse_application, hearing.announce_refusal)


def warn_of_outdated_reports(case: Case, offer: CandidateCommand, language: Language) -> CandidateCommand:
    if offer.endpoint not in DECIDING_ENDPOINTS:
        return offer
    warnings = {
        "corrected_later": _list_reports_corrected_after_discussion(case, language),
        "other_family": _list_incomes_of_other_family(case, language),
    }
    found = {name: titles for name, titles in warnings.items() if titles}
    return replace(offer, summary_values={**offer.summary_values, **found})


def _list_incomes_of_other_family(case: Case, language: Language) -> tuple[str, ...]:
    return tuple(
        getattr(case.get_step_action(step).title, language)
        for step, report in collect_reports(case).items()
        if does_income_count_other_family(case, report)
    )


def _list_reports_corrected_after_discussion(case: Case, language: Language) -> tuple[str, ...]:
    discussed_at = max((done.at for done in case.progress.done if done.step.kind == "sit"), default=None)
    return tuple(
        getattr(case.get_step_action(step).title, language)
        for step, report in collect_reports(case).items()
        if discussed_at and report.versions[0].happened_at <= discussed_at < report.latest.happened_at
    )
