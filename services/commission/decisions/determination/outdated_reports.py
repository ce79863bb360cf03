"""Tells the deciding official of reports that are outdated, or that the commission saw in an earlier version."""

from dataclasses import replace

from services.commission.decisions.determination import api, hearing
from shared.case.case import Case
from shared.case.people.imported_household import IncomeMissesMembers, find_outdated_income_step
from shared.case.reports import collect_reports
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand

DECIDING_ENDPOINTS = (api.grant_application, api.refuse_application, hearing.announce_refusal)


def warn_of_outdated_reports(case: Case, offer: CandidateCommand, language: Language) -> CandidateCommand:
    if offer.endpoint not in DECIDING_ENDPOINTS:
        return offer
    if find_outdated_income_step(case):
        return replace(offer, caution=IncomeMissesMembers())
    if titles := _list_reports_corrected_after_discussion(case, language):
        return replace(offer, summary_values={**offer.summary_values, "corrected_later": titles})
    return offer


def _list_reports_corrected_after_discussion(case: Case, language: Language) -> tuple[str, ...]:
    discussed_at = max((done.at for done in case.progress.done if done.step.kind == "sit"), default=None)
    return tuple(
        getattr(case.get_step_action(step).title, language)
        for step, report in collect_reports(case).items()
        if discussed_at and report.versions[0].happened_at <= discussed_at < report.latest.happened_at
    )
