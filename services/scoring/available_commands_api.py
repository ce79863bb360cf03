"""HTTP routes that list the commands available to the caller for evaluations and organisations."""

from collections.abc import Iterable
from dataclasses import replace
from uuid import UUID

from fastapi import APIRouter, Request

from services.scoring.access import (
    API_PREFIX,
    CallerWithReadAccess,
    get_visible_organisations,
    require_organisation_access,
)
from services.scoring.aggregates import load_evaluation, load_organisation, load_state_body
from services.scoring.available_commands import list_commands_to_open_evaluations, list_evaluation_commands
from services.scoring.body.projections import list_state_bodies
from services.scoring.edition.adopted import load_scoring_rules_edition
from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.projections import list_existing_evaluation_keys
from services.scoring.reporting.available_commands import list_organisation_commands
from services.scoring.reporting.handlers import BusinessIdPathParam
from services.scoring.sheet.edition import ScoringRulesEdition
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage

router = APIRouter(prefix=f"{API_PREFIX}/evaluations", tags=["commands"])


@router.get("/commands", name="of_all", summary="List my available commands that concern no single evaluation")
async def get_evaluation_collection_commands(
    request: Request, caller: CallerWithReadAccess, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    pool = work.store.pool
    return await filter_available_commands(
        request,
        list_commands_to_open_evaluations(
            await list_state_bodies(pool, None), await list_existing_evaluation_keys(pool), work.now, language
        ),
    )


@router.get("/{evaluation}/commands", name="of_one", summary="List my available commands for this evaluation")
async def get_evaluation_commands(
    evaluation: UUID, request: Request, caller: CallerWithReadAccess, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    edition, own_bins = (
        await load_scoring_rules_edition(work, aggregate.edition),
        get_visible_organisations(caller, aggregate.body),
    )
    offers = list_evaluation_commands(aggregate, edition, own_bins, work.now, language)
    return await filter_available_commands(
        request, await _label_commands_with_evaluation(work, aggregate, edition, offers)
    )


@router.get(
    "/{evaluation}/organisations/{bin}/commands",
    name="of_its_organisation",
    summary="List my available commands for this organisation",
)
async def get_organisation_commands(
    evaluation: UUID,
    bin: BusinessIdPathParam,
    request: Request,
    caller: CallerWithReadAccess,
    language: RequestLanguage,
) -> list[AvailableCommandResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    require_organisation_access(caller, aggregate.body, bin)
    edition, organisation = (
        await load_scoring_rules_edition(work, aggregate.edition),
        await load_organisation(work, evaluation, bin),
    )
    offers = list_organisation_commands(
        aggregate, edition, organisation, edition.evaluation.act.get_local_date(work.now), language
    )
    return await filter_available_commands(
        request,
        await _label_commands_with_evaluation(work, aggregate, edition, offers, managed=(organisation.name, bin)),
    )


async def _label_commands_with_evaluation(
    work: UnitOfWork,
    aggregate: Evaluation,
    edition: ScoringRulesEdition,
    offers: Iterable[CandidateCommand],
    **more: object,
) -> list[CandidateCommand]:
    """Label each available command with the state body, year and sheet part of its evaluation.

    Without the labels, the forms of all evaluations look the same.
    """
    name, part = (await load_state_body(work, aggregate.body)).name, edition.get_sheet_part(aggregate.part).title
    labels = {"evaluated": name, "evaluation": (part, aggregate.period), **more}
    return [replace(offer, summary_values={**labels, **offer.summary_values}) for offer in offers]
