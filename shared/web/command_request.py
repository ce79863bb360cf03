"""The FastAPI dependencies and helpers with which every service handles officials' commands and reads."""

from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass, replace
from http import HTTPStatus
from inspect import isfunction
from typing import Annotated, Any, Concatenate
from uuid import UUID

from fastapi import Depends, Request

from shared.case.loading import require_no_gaps_in_loaded_cases
from shared.case.people.parties import CallerIdentity
from shared.documents.issuing import DocumentIssuer
from shared.eds.command_signer import CommandSignatureRecorder, SigningMode
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.kernel.store import access_log
from shared.kernel.tracing import CommandSpanLabel, get_command_name
from shared.refusal import Refused
from shared.web.access import allow_roles
from shared.web.command_execution import CommandAcceptedResponse, build_event_actor, execute_command, get_service_node
from shared.web.commands import ActorContext
from shared.web.documents import issues_specimens
from shared.web.etag import ExpectedVersions
from shared.web.idempotency import (
    DRY_RUN_HEADER,
    DRY_RUN_MODE_TEXT_TO_SIGN,
    DryRunNotSupported,
    require_idempotency_key,
    require_idempotency_key_unless_dry_run,
)
from shared.web.own_case_guard import OfficialInOwnCaseGuard
from shared.web.portal_limits import require_portal_may_act_on_case
from shared.web.request_span import get_application_id_in_path


@dataclass(frozen=True, slots=True)
class CommandRequest:
    """An incoming command: its caller, the route's roles, the expected version and the idempotency key.

    A request without an idempotency key is a dry run.
    """

    request: Request
    optional_key: IdempotencyKey | None
    actor_context: ActorContext
    roles: tuple[Role, ...]
    is_own_case_allowed: bool = False

    @property
    def idempotency_key(self) -> IdempotencyKey:
        """The request's idempotency key, for routes that do more than call `execute`.

        Such routes do not support dry runs, so this raises DryRunNotSupported for a dry run.
        """
        if self.optional_key is None:
            raise DryRunNotSupported
        return self.optional_key

    async def execute[**HandlerParams](
        self,
        handler: Callable[Concatenate[UnitOfWork, ActorContext, HandlerParams], Awaitable[str]],
        *args: HandlerParams.args,
        **kwargs: HandlerParams.kwargs,
    ) -> CommandAcceptedResponse:
        """Run the handler once per idempotency key. A dry run that would be accepted raises DryRunSucceeded instead.

        Raises OfficialIsPartyToCase if the command is an official's step in their own case. If an argument is a
        function, the handler only wraps it, so the command's span is named after that function.

        A conflict with the state of a case may be untrue while the case lacks events. The caller is then told to retry.
        """

        async def run_command_handler(work: UnitOfWork) -> str:
            await require_portal_may_act_on_case(work, self.actor_context.caller, self.request.path_params)
            running = handler(work, self.actor_context, *args, **kwargs)
            try:
                return await (running if self.is_own_case_allowed else self.own_case_guard.run_handler(work, running))
            except Refused as refusal:
                if refusal.status == HTTPStatus.CONFLICT and refusal.retry_after is None:
                    require_no_gaps_in_loaded_cases(work)
                raise

        label = self.build_command_span_label(next(filter(isfunction, args), handler))
        if self.optional_key is None:
            raise DryRunSucceeded(
                would_write=await get_service_node(self.request).dry_run_command(
                    run_command_handler, self.event_actor, label
                )
            )
        return await execute_command(self.request, self.optional_key, self.event_actor, run_command_handler, label)

    async def begin_unit_of_work(self) -> UnitOfWork:
        """Start a unit of work with the caller as its actor, for route code that runs outside a command handler."""
        return await get_service_node(self.request).begin_unit_of_work(self.event_actor)

    def build_command_span_label(self, handler: Callable[..., object]) -> CommandSpanLabel:
        """Return the command's name and application id for its tracing span."""
        return CommandSpanLabel(get_command_name(handler), get_application_id_in_path(self.request.scope))

    @property
    def own_case_guard(self) -> OfficialInOwnCaseGuard:
        return OfficialInOwnCaseGuard(
            self.actor_context.identity, self.request.path_params, Role.APPLICANT in self.roles
        )

    @property
    def document_issuer(self) -> DocumentIssuer:
        """The `DocumentIssuer` for this command. It renders the documents to sign and accepts the user's signature."""
        state, wants_text = (
            self.request.app.state,
            self.request.headers.get(DRY_RUN_HEADER) == DRY_RUN_MODE_TEXT_TO_SIGN,
        )
        signing_mode: SigningMode = "earnest" if self.optional_key else "text" if wants_text else "trial"
        caller = self.actor_context.caller
        return DocumentIssuer(
            CommandSignatureRecorder(state.notary, state.secret, caller.holder, signing_mode, bool(caller.portal)),
            issues_specimens(self.request),
        )

    @property
    def event_actor(self) -> EventActor:
        """The user and role to record as the author of this command's events.

        The user is the caller. The role is the first of the route's permitted roles that the caller has. Raises
        CallerLacksRequiredRole if the caller has none of them.
        """
        return build_event_actor(self.actor_context.caller, *self.roles)

    def allow_official_to_act_in_own_case(self) -> CommandRequest:
        """Return a copy of this request that skips the check against officials acting in their own case.

        An official needs this exception to declare a conflict of interest.
        """
        return replace(self, is_own_case_allowed=True)

    def with_role(self, role: Role | None) -> CommandRequest:
        """Return a copy of this command request in which the caller must act in the given role.

        The role replaces the route's list of permitted roles. If `role` is None, return the request unchanged.
        """
        return replace(self, roles=(role,)) if role else self


def command_request_for_roles(*roles: Role) -> Any:
    """Return the FastAPI dependency that builds a CommandRequest and allows only callers with these roles.

    Use it as `Annotated[CommandRequest, command_request_for_roles(Role.SECRETARY)]`.
    """

    async def build_command_request(
        request: Request,
        caller: Annotated[Caller, Depends(allow_roles(*roles))],
        key: Annotated[IdempotencyKey | None, Depends(require_idempotency_key_unless_dry_run)],
        expected: ExpectedVersions,
    ) -> CommandRequest:
        return CommandRequest(request, key, ActorContext(caller, expected, request.app.state.secret), roles)

    return Depends(build_command_request)


def command_request_without_dry_run(*roles: Role) -> Any:
    """Return the FastAPI dependency that builds a CommandRequest for these roles, without support for dry runs or
    If-Match.
    """

    async def build_command_request(
        request: Request,
        caller: Annotated[Caller, Depends(allow_roles(*roles))],
        key: Annotated[IdempotencyKey, Depends(require_idempotency_key)],
    ) -> CommandRequest:
        return CommandRequest(request, key, ActorContext(caller, None, request.app.state.secret), roles)

    return Depends(build_command_request)


async def begin_unit_of_work_for_reading(request: Request, caller: Caller) -> UnitOfWork:
    """Start a unit of work for a request that only reads."""
    role = caller.grants[0].role if caller.grants else Role.SYSTEM
    return await get_service_node(request).begin_unit_of_work(build_event_actor(caller, role))


def identify_caller(request: Request, caller: Caller) -> CallerIdentity:
    return CallerIdentity(caller, request.app.state.secret)


async def log_data_access(
    request: Request, caller: Caller, subjects: Iterable[UUID | str], resource: str | None = None
) -> None:
    """Record in the access log that an official read data about these applications or accounts."""
    pool, route = get_service_node(request).store.pool, request.scope["route"].path
    await access_log.record_personal_data_access(pool, caller.account, subjects, route, caller.grants, resource)
