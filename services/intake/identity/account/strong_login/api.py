"""REST routes for logging in with a second factor, enrolling one, and renewing or removing it."""

from functools import partial
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, AnyCaller, OperatorCommandRequest
from services.intake.identity.account import accounts, sessions
from services.intake.identity.account.api import LOGIN_CONCURRENCY_LIMIT
from services.intake.identity.account.attempt_limiter import build_password_reentry_attempt, limit_failed_attempts
from services.intake.identity.account.domain import Account
from services.intake.identity.account.handlers import is_password_correct
from services.intake.identity.account.known_devices import find_account_entry_in_device_token
from services.intake.identity.account.login import (
    build_event_author_for_account_holder,
    get_authenticator,
    get_installation_secret,
    get_login_device,
)
from services.intake.identity.account.refusals import OldPasswordWrong
from services.intake.identity.account.schemas import SessionTokensResponse
from services.intake.identity.account.strong_login import codes, commands, handlers, schemas, tickets
from services.intake.identity.account.strong_login.refusals import (
    SecondFactorOnlyForOfficials,
    SecondFactorRequired,
)
from services.intake.identity.account.strong_login.requirement import is_strong_login_required
from services.intake.identity.account.strong_login.tickets import TicketPurpose
from shared.identity.tokens import Caller
from shared.kernel.store.security_log import LoginWay
from shared.web.access import allow_anyone
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.idempotency import allow_without_idempotency_key

MY_SECOND_FACTOR_PATH = "/accounts/me/second-factor"
LOGIN_TICKET_ROUTE_DEPENDENCIES = [
    Depends(allow_anyone),
    Depends(allow_without_idempotency_key),
    LOGIN_CONCURRENCY_LIMIT,
]
REAUTHENTICATION_ROUTE_DEPENDENCIES = [Depends(allow_without_idempotency_key), LOGIN_CONCURRENCY_LIMIT]
"""The dependencies of the routes that ask a logged-in user for their password again.

These routes take no idempotency key, because each code works only once and a response with secrets must not be stored.
"""

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


@router.post(
    "/sessions/second-factor",
    summary="Finish a login with a TOTP or recovery code",
    dependencies=LOGIN_TICKET_ROUTE_DEPENDENCIES,
)
async def log_in_with_second_factor(request: Request, command: commands.LogInWithSecondFactor) -> SessionTokensResponse:
    node, authenticator = get_service_node(request), get_authenticator(request)
    work = await node.begin_unit_of_work()
    account, _ = await handlers.load_account_of_login_ticket(
        work, authenticator.secret, TicketPurpose.ENTER_CODE, command.ticket
    )
    known_device = find_account_entry_in_device_token(authenticator.secret, account, command.device)
    way = await authenticator.verify_second_factor(node, account, command.code, known_device)
    session = await authenticator.start_session(work, account, get_login_device(request), way, command.device)
    session.password_is_weak = tickets.is_issued_for_weak_password(command.ticket)
    return session


@router.post(
    "/second-factor/enrolments",
    summary="Get a TOTP secret and its QR code",
    dependencies=LOGIN_TICKET_ROUTE_DEPENDENCIES,
)
async def begin_enrolment(request: Request, command: commands.BeginEnrolment) -> schemas.EnrolmentResponse:
    """Return a new TOTP secret for the ticket. The same ticket always gives the same secret.

    The account does not change until the user confirms the secret with a code.
    """
    work, secret = await get_service_node(request).begin_unit_of_work(), get_installation_secret(request)
    account, _ = await handlers.load_account_of_login_ticket(work, secret, TicketPurpose.ENROL, command.ticket)
    return schemas.build_enrolment_response(account, tickets.derive_totp_secret(secret, command.ticket))


@router.post(
    "/second-factor/confirmations",
    summary="Confirm a TOTP secret; all other sessions end",
    dependencies=LOGIN_TICKET_ROUTE_DEPENDENCIES,
)
async def confirm_enrolment(request: Request, command: commands.ConfirmEnrolment) -> schemas.EnrolledSessionResponse:
    """Switch the second factor on, replacing any earlier one, and start a session."""
    node, authenticator = get_service_node(request), get_authenticator(request)
    work, recovery_codes = await node.begin_unit_of_work(), codes.create_recovery_codes()
    account, _ = await handlers.load_account_of_login_ticket(
        work, authenticator.secret, TicketPurpose.ENROL, command.ticket
    )
    await node.execute_command(
        partial(
            handlers.confirm_enrolment, secret=authenticator.secret, command=command, recovery_codes=recovery_codes
        ),
        build_event_author_for_account_holder(account),
    )
    await sessions.end_other_sessions(work.store.pool, account.account, None)
    session = await authenticator.start_session(work, account, get_login_device(request), LoginWay.TOTP, command.device)
    session.password_is_weak = tickets.is_issued_for_weak_password(command.ticket)
    return schemas.EnrolledSessionResponse(**dict(session), recovery_codes=recovery_codes)


@router.get(MY_SECOND_FACTOR_PATH, summary="Get the state of the caller's second factor")
async def get_my_second_factor(request: Request, caller: AnyCaller) -> schemas.SecondFactorStatusResponse:
    work = await get_service_node(request).begin_unit_of_work()
    account = await accounts.load_account_by_id(work, caller.account)
    factor = await handlers.load_second_factor(work, caller.account)
    return schemas.SecondFactorStatusResponse(
        enrolled=factor.is_enrolled,
        required=is_strong_login_required(get_service_node(request), account),
        recovery_codes_left=len(factor.recovery_digests),
    )


@router.post(
    f"{MY_SECOND_FACTOR_PATH}/tickets",
    summary="Get a ticket to set up a second factor, or to move it to another phone",
    dependencies=REAUTHENTICATION_ROUTE_DEPENDENCIES,
)
async def issue_enrolment_ticket(
    request: Request, caller: AnyCaller, command: commands.Reauthenticate
) -> schemas.EnrolmentTicketResponse:
    account = await _reauthenticate(request, caller, command)
    factor = await handlers.load_second_factor(await get_service_node(request).begin_unit_of_work(), caller.account)
    ticket = tickets.issue_login_ticket(get_installation_secret(request), TicketPurpose.ENROL, account, factor)
    return schemas.EnrolmentTicketResponse(ticket=ticket)


@router.post(
    f"{MY_SECOND_FACTOR_PATH}/recovery-codes",
    summary="Replace the caller's recovery codes",
    dependencies=REAUTHENTICATION_ROUTE_DEPENDENCIES,
)
async def replace_my_recovery_codes(
    request: Request, caller: AnyCaller, command: commands.Reauthenticate
) -> schemas.RecoveryCodesResponse:
    account, recovery_codes = await _reauthenticate(request, caller, command), codes.create_recovery_codes()
    await get_service_node(request).execute_command(
        partial(handlers.replace_recovery_codes, account=caller.account, recovery_codes=recovery_codes),
        build_event_author_for_account_holder(account),
    )
    return schemas.RecoveryCodesResponse(recovery_codes=recovery_codes)


@router.post(
    f"{MY_SECOND_FACTOR_PATH}/removal",
    status_code=204,
    summary="Remove the caller's second factor, unless their role requires it",
    dependencies=REAUTHENTICATION_ROUTE_DEPENDENCIES,
)
async def remove_my_second_factor(request: Request, caller: AnyCaller, command: commands.Reauthenticate) -> None:
    node = get_service_node(request)
    work = await node.begin_unit_of_work()
    if is_strong_login_required(node, await accounts.load_account_by_id(work, caller.account)):
        raise SecondFactorRequired
    actor = build_event_author_for_account_holder(await _reauthenticate(request, caller, command))
    await node.execute_command(partial(handlers.remove_second_factor, account=caller.account), actor)


@router.post("/accounts/{account}/second-factor/reset", summary="Reset an official's second factor; all sessions end")
async def reset_second_factor(request: Request, account: UUID, by: OperatorCommandRequest) -> CommandAcceptedResponse:
    """Remove the second factor of an official who has lost it. The official is notified, and can then set up a new one."""
    accepted = await by.execute(handlers.reset_second_factor, account)
    await sessions.revoke_sessions(get_service_node(request).store.pool, account, by.actor_context.account)
    return accepted


async def _reauthenticate(request: Request, caller: Caller, command: commands.Reauthenticate) -> Account:
    """Check the caller's password and, if they have a second factor, their code. Return their account.

    Raise SecondFactorOnlyForOfficials, OldPasswordWrong, SecondFactorWrong or TooManyRequests.
    """
    node, authenticator, attempt = (
        get_service_node(request),
        get_authenticator(request),
        build_password_reentry_attempt(caller),
    )
    work = await node.begin_unit_of_work()
    account = await accounts.load_account_by_id(work, caller.account)
    if not account.official_roles:
        raise SecondFactorOnlyForOfficials
    async with limit_failed_attempts(work.store.pool, authenticator.secret, attempt):
        if not await is_password_correct(work, account, command.password):
            raise OldPasswordWrong().attach_to_field("/password")
    if (await handlers.load_second_factor(work, caller.account)).is_enrolled:
        await authenticator.verify_second_factor(node, account, command.code, attempt.known_device)
    return account
