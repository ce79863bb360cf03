"""Command handlers with which the operator adds, changes and ends agencies."""

from collections.abc import Iterable
from datetime import UTC, datetime

from services.intake.access import INTAKE_API_PREFIX
from services.intake.agencies.agency.commands import AddAgency, ChangeAgency
from services.intake.agencies.agency.domain import Agency, validate_agency_settings
from services.intake.agencies.agency.queries import find_agency, load_agency
from services.intake.agencies.agency.refusals import AgencyNameTaken, UnknownAgencyProcedure
from shared.case.loading import load_regulation_edition_contents
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/agencies", tags=["agencies"])


async def add_agency(work: UnitOfWork, _: ActorContext, command: AddAgency) -> str:
    """Add an agency and return the generation number from which its secrets are derived.

    The result is stored for retries of the command, so it must not contain the secrets themselves.
    """
    if await find_agency(work, command.name):
        raise AgencyNameTaken(name=command.name)
    settings = command.build_settings()
    await _require_known_procedures(work, settings.procedures)
    validate_agency_settings(settings)
    agency = Agency(command.name, settings, datetime.now(UTC))
    work.save_aggregate(agency)
    return str(agency.generation)


@router.command("/{name}", "Change an agency", roles=[Role.OPERATOR], method="PATCH")
async def change_agency(work: UnitOfWork, acting: ActorContext, name: str, command: ChangeAgency) -> str:
    agency = await load_agency(work, name)
    acting.require_current_version(agency)
    await _require_known_procedures(work, command.procedures or ())
    agency.change_settings(command.apply_to(agency.settings))
    work.save_aggregate(agency)
    return name


async def renew_secrets(work: UnitOfWork, _: ActorContext, name: str) -> str:
    """Renew an agency's secrets and return the generation number from which the new ones are derived."""
    agency = await load_agency(work, name)
    agency.renew_secrets(datetime.now(UTC))
    work.save_aggregate(agency)
    return str(agency.generation)


async def pause_hook(work: UnitOfWork, name: str, address: str) -> str:
    """Pause an agency's webhook after its URL answered 410 Gone. The delivery loop runs this command, not the operator."""
    agency = await load_agency(work, name)
    agency.pause_hook(address, datetime.now(UTC))
    work.save_aggregate(agency)
    return name


@router.command(
    "/{name}/resumption",
    "Resume a paused webhook, and retry failing deliveries at once",
    roles=[Role.OPERATOR],
    dry_run=False,
    name="resume_agency_hook",
)
async def resume_hook(work: UnitOfWork, _: ActorContext, name: str) -> str:
    agency = await load_agency(work, name)
    agency.resume_hook()
    work.save_aggregate(agency)
    return name


@router.command("/{name}/end", "End an agency's access for good", roles=[Role.OPERATOR], dry_run=False)
async def end_agency(work: UnitOfWork, _: ActorContext, name: str) -> str:
    agency = await load_agency(work, name)
    agency.end_access(datetime.now(UTC))
    work.save_aggregate(agency)
    return name


async def _require_known_procedures(work: UnitOfWork, procedures: Iterable[str]) -> None:
    """Raise UnknownAgencyProcedure if one of these procedures was never published.

    A procedure of an expired act is allowed, because agencies can still read the events of its cases.
    """
    known = {edition.code for edition in await load_regulation_edition_contents(work.store)}
    for procedure in procedures:
        if procedure not in known:
            raise UnknownAgencyProcedure(procedure=procedure, known=sorted(known))
