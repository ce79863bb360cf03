"""HTTP routes that list the commands available to the caller for evaluations and organisations."""

from collections.abc import Iterable
from dataclasses import replace
from uuid import UUID

from fastapi import APIRouter, Request

from services.scoring.access import API_PREFIX, Reader, get_visible_organisations, require_organisation_access
from services.scoring.aggregates import load_body, load_evaluation, load_organisation
from services.scoring.available_commands import list_evaluation_commands, list_opening_commands
from services.scoring.body.projections import list_bodies
from services.scoring.edition.adopted import load_edition
from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.handlers import get_local_date
from services.scoring.evaluation.projections import list_opened_keys
from services.scoring.reporting.api import BinPath
from services.scoring.reporting.available_commands import list_organisation_commands
from services.scoring.sheet.edition import ScaleEdition
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.offer import Offer
from shared.web.available_commands.schemas import CommandShown
from shared.web.command_request import begin_read_work
from shared.web.language import RequestLanguage

router = APIRouter(prefix=f"{API_PREFIX}/evaluations", tags=["commands"])


@router.get("/commands", name="of_all", summary="List my available commands that concern no single evaluation")
async def get_evaluation_collection_commands(
    request: Request, caller: Reader, language: RequestLanguage
) -> list[CommandShown]:
    work = await begin_read_work(request, caller)
    pool = work.store.pool
    return await filter_available_commands(
        request, list_opening_commands(await list_bodies(pool, None), await list_opened_keys(pool), work.now, language)
    )


@router.get("/{evaluation}/commands", name="of_one", summary="List my available commands for this evaluation")
async def get_evaluation_commands(
    evaluation: UUID, request: Request, caller: Reader, language: RequestLanguage
) -> list[CommandShown]:
    work = await begin_read_work(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    edition, own_bins = await load_edition(work, aggregate.edition), get_visible_organisations(caller, aggregate.body)
    offers = list_evaluation_commands(aggregate, edition, own_bins, work.now, language)
    return await filter_available_commands(request, await _add_context_labels(work, aggregate, edition, offers))


@router.get(
    "/{evaluation}/organisations/{bin}/commands",
    name="of_its_organisation",
    summary="List my available commands for this organisation",
)
async def get_organisation_commands(
    evaluation: UUID, bin: BinPath, request: Request, caller: Reader, language: RequestLanguage
) -> list[CommandShown]:
    work = await begin_read_work(request, caller)
    aggregate = await load_evaluation(work, evaluation)
    require_organisation_access(caller, aggregate.body, bin)
    edition, organisation = await load_edition(work, aggregate.edition), await load_organisation(work, evaluation, bin)
    offers = list_organisation_commands(aggregate, edition, organisation, get_local_date(edition, work.now), language)
    return await filter_available_commands(
        request, await _add_context_labels(work, aggregate, edition, offers, managed=(organisation.name, bin))
    )


async def _add_context_labels(
    work: UnitOfWork, aggregate: Evaluation, edition: ScaleEdition, offers: Iterable[Offer], **more: object
) -> list[Offer]:
    """Label each command with its body, year and part, because the forms look the same for all evaluations."""
    name, part = (await load_body(work, aggregate.body)).name, edition.part(aggregate.part).title
    labels = {"evaluated": name, "evaluation": (part, aggregate.period), **more}
    return [replace(offer, summary_values={**labels, **offer.summary_values}) for offer in offers]
