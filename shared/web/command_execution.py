"""A command over HTTP: who gives it, its answer, and how a route has it performed."""

from uuid import UUID

from fastapi import Request
from pydantic import BaseModel, Field

from shared.identity.roles import Role
from shared.identity.tokens import Caller, NotYourProvider
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import EventActor
from shared.kernel.node import CommandFunction, Node
from shared.web.access import WrongRole


class Accepted(BaseModel):
    """The command took effect, now or when it was first sent under its key."""

    id: str = Field(description="What it was about or made", examples=["0f8fad5b-d9cb-469f-a165-70867728950e"])
    after: str = Field(
        description="Token of the last public fact written, taken by the cabinet as `?after=`. Empty: nothing was published",
        examples=["intake:0f8fad5b-d9cb-469f-a165-70867728950e@3"],
    )


def build_event_actor(
    caller: Caller, *roles: Role, provider: str | None = None, on_behalf: UUID | None = None
) -> EventActor:
    """The caller in the first of these roles that they hold, for the provider where one is named.

    Raises WrongRole, or NotYourProvider for one who holds the role elsewhere.
    """
    matching_grants = [(role, grant) for role in roles for grant in caller.grants if grant.role == role]
    if not matching_grants:
        raise WrongRole(roles=roles)
    for role, grant in matching_grants:
        if provider is None or grant.provider == provider:
            return EventActor(caller.account, role, grant.provider, on_behalf)
    raise NotYourProvider(role=matching_grants[0][0])


def get_node(request: Request) -> Node:
    """The service that this request came to."""
    node: Node = request.app.state.node
    return node


async def execute_command(
    request: Request, key: IdempotencyKey, actor: EventActor, command: CommandFunction
) -> Accepted:
    """Have the service perform a command once under its key; raises what the command refuses with."""
    result = await get_node(request).execute(command, actor, key)
    return Accepted(id=result.result, after=result.token)
