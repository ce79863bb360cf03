"""REST routes with which the operator manages agencies: outside organisations that connect to Reglament."""

from datetime import UTC, datetime

from fastapi import APIRouter, Request, Response

from services.intake.access import (
    INTAKE_API_PREFIX,
    OperatorCommandRequest,
    OperatorOrAuditorCaller,
    OperatorRequestWithoutDryRun,
)
from services.intake.agencies.agency import commands, handlers, queries
from services.intake.agencies.agency.credentials import derive_client_secret, derive_webhook_secret
from services.intake.agencies.agency.deliveries import describe_agencies_with_delivery_status
from services.intake.agencies.agency.schemas import AgencyResponse, AgencySecretsResponse
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, begin_unit_of_work_for_reading

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/agencies", tags=["agencies"])


@router.post("", status_code=201, summary="Add an agency and get its secrets")
async def add_agency(by: OperatorCommandRequest, command: commands.AddAgency) -> AgencySecretsResponse:
    return await _build_agency_secrets_response(by, command.name, await by.execute(handlers.add_agency, command))


@router.get("", summary="List the agencies, including the ended ones")
async def list_agencies(request: Request, caller: OperatorOrAuditorCaller) -> list[AgencyResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    return await describe_agencies_with_delivery_status(
        work.store, await queries.list_agencies(work, include_ended=True)
    )


@router.get("/{name}", summary="Get an agency")
async def get_agency(
    request: Request, response: Response, name: str, caller: OperatorOrAuditorCaller
) -> AgencyResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    agency = await queries.load_agency(work, name)
    response.headers["ETag"] = f'"{agency.version}"'
    return (await describe_agencies_with_delivery_status(work.store, [agency]))[0]


@router.post("/{name}/renewals", summary="Renew an agency's secrets")
async def renew_agency_secrets(name: str, by: OperatorRequestWithoutDryRun) -> AgencySecretsResponse:
    """Issue a new client secret and webhook secret. The old ones stay valid for a day, or until the next renewal."""
    return await _build_agency_secrets_response(by, name, await by.execute(handlers.renew_secrets, name))


async def _build_agency_secrets_response(
    by: CommandRequest, name: str, accepted: CommandAcceptedResponse
) -> AgencySecretsResponse:
    secret, generation = by.actor_context.secret, int(accepted.id)
    agency = await queries.load_agency(await begin_unit_of_work_for_reading(by.request, by.actor_context.caller), name)
    agency.require_secrets_just_issued(generation, datetime.now(UTC))
    return AgencySecretsResponse(
        client_id=name,
        client_secret=derive_client_secret(secret, name, generation),
        hook_secret=derive_webhook_secret(secret, name, generation),
    )
