"""Lists the secretary's actions for an applicant's hearing: announce the refusal, answer objections, defer the item."""

from services.commission.sitting.hearings import handlers
from services.commission.sitting.hearings.rules import (
    find_open_hearing_for_current_vote,
    is_hearing_required_before_refusal,
)
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.available_commands.hearing import build_schema_for_answering_objections
from shared.web.available_commands.offer import CandidateCommand


async def offer_refusal_hearing_commands(
    work: UnitOfWork, sitting: Sitting, item: AgendaItem, language: Language
) -> list[CandidateCommand]:
    case = await load_case(work, item.application)
    path_params, item_id = {"sitting": sitting.sitting, "application": item.application}, str(item.application)
    hearing, offers = find_open_hearing_for_current_vote(case), []
    needs_hearing = is_hearing_required_before_refusal(item, case, work.now)
    if needs_hearing and item.ground and hearing is None:
        offers.append(CandidateCommand("announce-vote", handlers.announce_vote, path_params, item=item_id))
    if hearing and hearing.objections:
        offers.append(
            CandidateCommand(
                "answer-objections",
                handlers.answer_objections,
                path_params,
                schema=build_schema_for_answering_objections(case, hearing, language, is_required=True),
                example={"answers": {str(hearing.objections[0].id): "Example"}},
                present_values={"answers": {str(objection): answer.text for objection, answer in item.answers.items()}},
                item=item_id,
            )
        )
    if (needs_hearing or hearing) and not sitting.terms.competition:  # a ranking decides the whole call at once
        offers.append(CandidateCommand("defer-item", handlers.defer_item, path_params, item=item_id))
    return offers
