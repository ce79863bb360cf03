"""The legal grounds from which a commission or council chooses when it refuses an application."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime
from uuid import UUID

from services.commission.body.rules import get_competition_rules
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem
from shared.case.case import Case
from shared.case.competition import list_competition_refusal_grounds
from shared.case.eligibility import calculate_for_refusal, list_usable_ground_titles
from shared.case.loading import load_case
from shared.case.money.held_grant import can_be_refused
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import find_complaint_time_limits
from shared.texts.languages import Language
from shared.web.available_commands.fields import text_field
from shared.web.available_commands.offer import CandidateCommand

COMMANDS_WITH_REFUSAL_GROUND = ("close-vote", "correct-vote", "correct-reasons")


def does_commission_make_final_decision(case: Case) -> bool:
    """Return whether the commission's vote is the final decision on the case, rather than advice to a deciding official."""
    vote = case.get_current_step("decide").code
    return not any(vote in case.procedure.preceding_steps[step.code] for step in case.get_steps_of_kind("determine"))


async def record_calculation_of_item(work: UnitOfWork, sitting: Sitting, case: Case, at: datetime) -> None:
    """Store the calculation of a final refusal, so that a corrected figure can open its review.

    The explanation's lines are left out, because the review does not read them and an event's size is limited.
    """
    item = sitting.items[case.application]
    is_final_refusal = (item.is_refused or item.is_excluded) and does_commission_make_final_decision(case)
    if is_final_refusal and sitting.pending_events and (used := await calculate_for_refusal(work, case, at)):
        omitted = used.omitted_lines + len(used.lines)
        sitting.record_calculation(case.application, used.model_copy(update={"lines": (), "omitted_lines": omitted}))


async def list_refusal_ground_choices(work: UnitOfWork, case: Case, language: Language) -> dict[str, str]:
    """Return the titles of the refusal grounds that the commission can choose for this case, by code.

    The result is empty if the commission only advises an official, or ranks the applications by points.
    """
    if get_competition_rules(case) or not does_commission_make_final_decision(case):
        return {}
    return await list_grounds_open_to_body(work, case, language)


async def list_grounds_open_to_body(work: UnitOfWork, case: Case, language: Language) -> dict[str, str]:
    """Return the titles of the grounds that the case's facts allow, by code. Those that a ranking shows are left out."""
    vote = case.get_current_step("decide").code
    shown_by_vote = {
        ground.code: getattr(ground.title, language)
        for ground in case.procedure.refusal_grounds
        if ground.shown_by and ground.shown_by.step == vote and ground.shown_by.outcome != "granted"
    }
    shown_by_ranking = {ground.code for ground in list_competition_refusal_grounds(case.procedure)}
    titles = shown_by_vote | await list_usable_ground_titles(work, case, language)
    return {code: title for code, title in titles.items() if code not in shown_by_ranking}


def is_refusal_ground_required(case: Case, day: date) -> bool:
    """Return whether the law in force on `day` requires the commission to name a legal ground when it refuses the case."""
    return does_commission_make_final_decision(case) and find_complaint_time_limits(day) is not None


def is_refusal_ground_missing(item: AgendaItem, case: Case, at: datetime) -> bool:
    return item.is_refused and not item.ground and is_refusal_ground_required(case, case.calendar.to_local_date(at))


async def add_refusal_ground_fields(
    work: UnitOfWork, sitting: Sitting, offers: Iterable[CandidateCommand], language: Language
) -> list[CandidateCommand]:
    """Return `offers`, with a choice of legal grounds added to the form of each command that can record a refusal."""
    result = []
    for offer in offers:
        if offer.name in COMMANDS_WITH_REFUSAL_GROUND and offer.item:
            case = await load_case(work, UUID(offer.item))
            choices = await list_refusal_ground_choices(work, case, language)
            with_ground = _add_refusal_ground_field(offer, sitting, case, work.now, choices)
            result.append(_explain_barred_refusal(with_ground, sitting, case))
        else:
            result.append(offer)
    return result


def _explain_barred_refusal(offer: CandidateCommand, sitting: Sitting, case: Case) -> CandidateCommand:
    """A vote against a complainant's successor cannot be closed, and the secretary must see why."""
    if offer.name != "close-vote" or can_be_refused(case):
        return offer
    is_refused = _is_item_refused_by_votes_so_far(sitting, sitting.items[case.application])
    return replace(offer, explain_any_refusal=is_refused)


def _add_refusal_ground_field(
    offer: CandidateCommand, sitting: Sitting, case: Case, now: datetime, choices: dict[str, str]
) -> CandidateCommand:
    item = sitting.items[case.application]
    is_correction = offer.name == "correct-vote"  # its outcome depends on what the secretary enters
    if not choices or not (item.vote_count if is_correction else _is_item_refused_by_votes_so_far(sitting, item)):
        return replace(offer, omitted_fields=("ground",))
    is_required = is_refusal_ground_required(case, sitting.to_local_date(now)) and not is_correction
    return replace(
        offer,
        choices={**offer.choices, "ground": choices},
        schema={**offer.schema, "ground": text_field()} if is_required else offer.schema,
        present_values={**offer.present_values, "ground": item.ground},
    )


def _is_item_refused_by_votes_so_far(sitting: Sitting, item: AgendaItem) -> bool:
    """Return whether the item is refused or, while its vote is open, would be if the vote were closed now."""
    return (item.vote_count or sitting.count_votes_so_far(item)).outcome == "refused"
