"""Execute a command from an HTTP route: determine the actor, run the command and build the response."""

from uuid import UUID

from fastapi import Request
from pydantic import BaseModel, Field

from shared.contracts.schema_names import published_as
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import EventActor
from shared.kernel.node import CommandFunction, ServiceNode
from shared.kernel.tracing import CommandSpanLabel
from shared.web.access import CallerLacksRequiredRole


@published_as("Accepted")
class CommandAcceptedResponse(BaseModel):
    """The command took effect, either now or when it was first sent with this Idempotency-Key."""

    id: str = Field(
        description="Id of the affected or created resource", examples=["0f8fad5b-d9cb-469f-a165-70867728950e"]
    )
    after: str = Field(
        description="Token of the last event published; pass it to reads as `?after=`. Empty if nothing was published",
        examples=["intake:0f8fad5b-d9cb-469f-a165-70867728950e@3"],
    )


def build_event_actor(
    caller: Caller, *roles: Role, provider: str | None = None, on_behalf: UUID | None = None
) -> EventActor:
    """Build the actor that is recorded with a command's events, using the first of these roles that the caller has.

    If `provider` (a government office) is given, the caller must have the role in that office. Raises
    CallerLacksRequiredRole, or CallerLacksRoleInGovernmentOffice if the caller has the role only in another office.
    """
    matching_grants = [(role, grant) for role in roles for grant in caller.grants if grant.role == role]
    if not matching_grants:
        raise CallerLacksRequiredRole(roles=roles)
    for role, grant in matching_grants:
        if provider is None or grant.provider == provider:
            return EventActor(caller.account, role, grant.provider, on_behalf, caller.via)
    raise CallerLacksRoleInGovernmentOffice(role=matching_grants[0][0])


def get_service_node(request: Request) -> ServiceNode:
    """Return the running service that received this request."""
    node: ServiceNode = request.app.state.node
    return node


async def execute_command(
    request: Request,
    key: IdempotencyKey,
    actor: EventActor,
    command: CommandFunction,
    label: CommandSpanLabel | None = None,
) -> CommandAcceptedResponse:
    """Run a command once per idempotency key and return the response. Errors that the command raises are not caught."""
    result = await get_service_node(request).execute_command(command, actor, key, label)
    return CommandAcceptedResponse(id=result.result, after=result.token)
