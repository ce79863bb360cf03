"""Offers the recalculations of a benefit, and the two ways to end its review."""

from dataclasses import replace
from datetime import date

from services.commission.decisions.recalculation.available_commands import (
    offer_recalculation,
    present_household,
)
from services.commission.decisions.recalculation.facts import build_answers, list_members
from services.commission.decisions.recalculation.in_force import has_recalculable_benefit
from services.commission.decisions.review.handlers import keep_benefit, recalculate_list
from services.commission.decisions.review.proposal import propose_recalculation
from services.commission.decisions.review.refused import find_calculated_refusal
from services.commission.decisions.review.review import Review, find_causes_before_grant, load_review
from shared.case.case import Case
from shared.case.disputes.reduction import find_open_reduction_hearing
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import format_months, get_display_name_for_code
from shared.web.available_commands.offer import CandidateCommand

REVIEW_ITEM = "review"
GRANTING_COMMANDS = frozenset({"grant-service", "grant-instead", "grant-departing"})


async def show_causes_on_grant_forms(
    work: UnitOfWork, case: Case, offers: list[CandidateCommand], language: Language
) -> list[CandidateCommand]:
    if not (offers and (causes := await find_causes_before_grant(work, case))):
        return offers
    summary = {"review_after_grant": " ".join(cause.describe(language) for cause in causes)}
    return [
        replace(offer, summary_values={**offer.summary_values, **summary}) if offer.name in GRANTING_COMMANDS else offer
        for offer in offers
    ]


async def offer_recalculation_and_review(
    work: UnitOfWork, case: Case, today: date, language: Language
) -> list[CandidateCommand]:
    offers = offer_recalculation(case, today, language) if await has_recalculable_benefit(work, case) else []
    review = await load_review(work, case)
    if not review.causes:
        return offers
    summary = {"review_causes": " ".join(cause.describe(language) for cause in review.causes)}
    offers = [replace(offer, summary_values={**summary, **offer.summary_values}) for offer in offers]
    path = {"application": case.application}
    shown = {"causes_digest": review.digest}
    if find_calculated_refusal(case):
        return [CandidateCommand("keep-refusal", keep_benefit, path, shown, summary_values=summary)]
    keep = CandidateCommand("keep-benefit", keep_benefit, path, shown, summary_values=summary)
    if case.procedure.people:
        return [CandidateCommand("recalculate-list", recalculate_list, path, shown, summary_values=summary), keep]
    return [*offers, await _fill_in_changes(work, case, review, offers, language), keep] if offers else [keep]


async def _fill_in_changes(
    work: UnitOfWork, case: Case, review: Review, offers: list[CandidateCommand], language: Language
) -> CandidateCommand:
    """Fill in the earliest outdated month. An announced reduction comes first, because another would replace it."""
    title = get_display_name_for_code("review-causes", "recalculate", language)
    if find_open_reduction_hearing(case) or not review.facts:
        return replace(offers[0], item=REVIEW_ITEM, title=title)
    since, facts, note = await propose_recalculation(work, case, review)
    offer = next(offer for offer in offers if since.isoformat() in offer.choices["since"])
    present = {
        "since": since.isoformat(),
        "answers": build_answers(case.procedure.form, facts),
        "household": present_household(list_members(facts)),
    }
    summary = {**offer.summary_values, "filled_in": get_display_name_for_code("review-causes", note, language)}
    period = offer.choices["since"]
    if unlisted := sorted(month for month in review.unlisted_months if month >= since and month.isoformat() in period):
        summary["unlisted_months"] = format_months(unlisted, language)
    return replace(offer, item=REVIEW_ITEM, title=title, present_values=present, summary_values=summary)
