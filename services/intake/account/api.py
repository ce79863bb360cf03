"""REST routes for login, sessions, the caller's own account, account administration and lists of officials."""

from collections.abc import Awaitable, Callable
from functools import partial
from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import PREFIX, AnyCaller, ByAnyCaller, ByChancellery, ByOperator, ByOperatorNoDryRun
from services.intake.account import accounts, certificate_login, commands, devices, erasure, handlers, sessions
from services.intake.account.login import get_authenticator, get_installation_secret
from services.intake.account.schemas import (
    AccountShown,
    ChallengeShown,
    InstallationShown,
    Option,
    PasswordCodeShown,
    Session,
    SessionShown,
    build_account_options,
    build_account_response,
)
from shared.identity.digests import compute_holder_digest, derive_one_time_code
from shared.identity.roles import Grant, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.web.access import allow, allow_anyone
from shared.web.command_execution import Accepted, execute_command, get_node
from shared.web.command_request import begin_read_work
from shared.web.idempotency import no_key_needed, require_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit

LOGIN_CONCURRENCY_LIMIT = Depends(ConcurrencyLimit(16))
"""Limits concurrent logins.

Hashing a password takes tens of milliseconds of CPU time, so unlimited logins would crowd out all other requests.
"""
ASSIGNING_ROLES = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD, Role.SECRETARY, Role.INSTITUTE_HEAD, Role.OPERATOR)
"""Roles that may assign a person to a task in a case, under some procedure, or to a seat on a body."""

LoginMethod = Literal["password", "certificate"]

router = APIRouter(prefix=PREFIX, tags=["accounts"])


@router.post(
    "/sessions", summary="Log in", dependencies=[Depends(allow_anyone), Depends(no_key_needed), LOGIN_CONCURRENCY_LIMIT]
)
async def log_in(request: Request, command: commands.LogIn) -> Session:
    device = devices.parse_user_agent(request.headers.get("user-agent", ""))
    return await get_authenticator(request).log_in(await get_node(request).begin_work(), command, device)


@router.get(
    "/sessions/ways", name="ways", summary="List the available login methods", dependencies=[Depends(allow_anyone)]
)
async def list_login_methods(request: Request) -> list[LoginMethod]:
    return ["password", "certificate"] if request.app.state.notary.trust.issuers else ["password"]


@router.post(
    "/sessions/challenges",
    name="challenge",
    summary="Get the challenge text to sign for a certificate login",
    dependencies=[Depends(allow_anyone), Depends(no_key_needed)],
)
async def create_login_challenge(request: Request) -> ChallengeShown:
    request.app.state.notary.require_trusted_issuers()
    return ChallengeShown(text=certificate_login.create_challenge(get_installation_secret(request)))


@router.post(
    "/sessions/certificate",
    summary="Log in by certificate, opening an account if there is none",
    dependencies=[Depends(allow_anyone), Depends(no_key_needed), LOGIN_CONCURRENCY_LIMIT],
)
async def log_in_by_certificate(
    request: Request, language: RequestLanguage, command: commands.LogInByCertificate
) -> Session:
    device, node, authenticator = (
        devices.parse_user_agent(request.headers.get("user-agent", "")),
        get_node(request),
        get_authenticator(request),
    )
    number, name = await certificate_login.verify_signed_challenge(
        await node.begin_work(), request.app.state.notary, authenticator.secret, command
    )
    handler = partial(
        handlers.open_by_certificate, secret=authenticator.secret, number=number, name=name, language=language
    )
    outcome = await node.execute(handler, EventActor(None, Role.APPLICANT))
    work = await node.begin_work()
    return await authenticator.start_session(work, await accounts.load_by_id(work, UUID(outcome.result)), device)


@router.post(
    "/sessions/renewals",
    summary="Refresh the access token",
    dependencies=[Depends(allow_anyone), Depends(no_key_needed)],
)
async def renew(request: Request, command: commands.Renew) -> Session:
    """Exchange a refresh token (`renewal`) for a new access token and the next refresh token.

    Each refresh token works once. If the response was lost, repeat the request within 30 seconds to get the same next
    refresh token. Later reuse ends the session, because the token must have been stolen.
    """
    return await get_authenticator(request).renew(await get_node(request).begin_work(), command)


@router.get("/sessions", name="my_sessions", summary="List the caller's sessions, most recently used first")
async def list_my_sessions(request: Request, caller: AnyCaller, language: RequestLanguage) -> list[SessionShown]:
    work = await get_node(request).begin_work()
    return await sessions.list_active(
        work.store.pool, await accounts.load_by_id(work, caller.account), caller.session, language
    )


@router.post("/sessions/current/end", status_code=204, summary="Log out", dependencies=[Depends(no_key_needed)])
async def log_out(request: Request, caller: AnyCaller) -> None:
    """End the current session. It issues no more tokens, but the last access token stays valid until it expires."""
    await sessions.end(get_node(request).store.pool, caller.account, caller.session)


@router.post(
    "/sessions/others/end",
    name="end_others",
    status_code=204,
    summary="End all of the caller's own sessions but this one",
    dependencies=[Depends(no_key_needed)],
)
async def end_other_sessions(request: Request, caller: AnyCaller) -> None:
    await sessions.end_others(get_node(request).store.pool, caller.account, caller.session)


@router.post(
    "/sessions/{session}/end",
    status_code=204,
    summary="End one of the caller's own sessions",
    dependencies=[Depends(no_key_needed)],
)
async def end_session(request: Request, session: UUID, caller: AnyCaller) -> None:
    """End the session with this id. Ending a session that has already ended is not an error."""
    await sessions.end(get_node(request).store.pool, caller.account, session)


@router.post(
    "/accounts/claims",
    name="claim",
    summary="Open the cabinet with a receipt's code",
    dependencies=[Depends(allow_anyone), LOGIN_CONCURRENCY_LIMIT],
)
async def claim_account(
    request: Request, command: commands.ClaimAccount, key: Annotated[IdempotencyKey, Depends(require_idempotency_key)]
) -> Accepted:
    handler = partial(handlers.claim_account, secret=get_installation_secret(request), command=command)
    return await _perform_with_attempt_limit(request, key, command.number, handler)


@router.post(
    "/accounts/passwords",
    summary="Choose a password with the operator's code; all sessions end",
    dependencies=[Depends(allow_anyone), LOGIN_CONCURRENCY_LIMIT],
)
async def choose_password(
    request: Request, command: commands.ChoosePassword, key: Annotated[IdempotencyKey, Depends(require_idempotency_key)]
) -> Accepted:
    handler = partial(handlers.choose_password, secret=get_installation_secret(request), command=command)
    return await _perform_with_attempt_limit(request, key, command.number, handler)


async def _perform_with_attempt_limit(
    request: Request, key: IdempotencyKey, number: str, command: Callable[[UnitOfWork], Awaitable[str]]
) -> Accepted:
    """Run a command that an anonymous caller authorises with a one-time code, limiting failed guesses."""
    authenticator = get_authenticator(request)
    attempt_key = f"code:{compute_holder_digest(authenticator.secret, number)}"
    authenticator.attempts.start_attempt(attempt_key)
    accepted = await execute_command(request, key, EventActor(None, Role.APPLICANT), command)
    authenticator.attempts.record_success(attempt_key)
    return accepted


@router.get(
    "/installation",
    name="installation",
    summary="Check if the installation has an operator yet",
    dependencies=[Depends(allow_anyone)],
)
async def get_installation_state(request: Request) -> InstallationShown:
    operated, staffed = await accounts.fetch_staffing_status(get_node(request).store.pool)
    return InstallationShown(operated=operated, staffed=staffed)


@router.post(
    "/installation/operator",
    status_code=201,
    summary="Become the first operator, with the code that was printed at the start",
    dependencies=[Depends(allow_anyone), LOGIN_CONCURRENCY_LIMIT],
)
async def become_operator(
    request: Request,
    command: commands.BecomeOperator,
    key: Annotated[IdempotencyKey, Depends(require_idempotency_key)],
    language: RequestLanguage,
) -> Accepted:
    handler = partial(
        handlers.become_operator, secret=get_installation_secret(request), command=command, language=language
    )
    return await _perform_with_attempt_limit(request, key, command.number, handler)


@router.get("/accounts/me", name="me", summary="Get the caller's own account")
async def get_my_account(request: Request, caller: AnyCaller) -> AccountShown:
    return build_account_response(
        await accounts.load_by_id(await get_node(request).begin_work(), caller.account), is_own=True
    )


@router.post("/accounts/me/contact", summary="Set the caller's email address and language")
async def give_my_contact(by: ByAnyCaller, command: commands.GiveContact) -> Accepted:
    return await by.execute(handlers.set_contact, by.actor_context.account, command)


@router.post(
    "/accounts/me/password",
    summary="Choose a new password; all other sessions end",
    dependencies=[LOGIN_CONCURRENCY_LIMIT],
)
async def change_my_password(request: Request, by: ByAnyCaller, command: commands.ChangePassword) -> Accepted:
    attempts, attempt_key = get_authenticator(request).attempts, f"password:{by.actor_context.account}"
    attempts.start_attempt(attempt_key)
    accepted = await by.execute(handlers.change_password, command)
    attempts.record_success(attempt_key)
    return accepted


@router.post("/accounts", status_code=201, summary="Open an account, or update an existing one")
async def open_account(request: Request, by: ByOperator, command: commands.OpenAccount) -> Accepted:
    return await by.execute(handlers.open_account, get_installation_secret(request), command)


@router.post("/accounts/codes", status_code=201, summary="Issue a one-time code for setting a password")
async def give_password_code(request: Request, by: ByOperator, command: commands.GivePasswordCode) -> PasswordCodeShown:
    secret = get_installation_secret(request)
    accepted = await by.execute(handlers.issue_password_code, secret, command)
    return PasswordCodeShown(
        code=derive_one_time_code(secret, UUID(accepted.id)), days=handlers.PASSWORD_CODE_LIFETIME.days
    )


@router.post("/accounts/first-codes", status_code=201, summary="Give a newcomer a one-time code, to file from home")
async def give_first_code(request: Request, by: ByChancellery, command: commands.GiveFirstCode) -> PasswordCodeShown:
    """Issue a one-time code for setting a password to a new applicant, and open their account if it does not exist."""
    secret = get_installation_secret(request)
    accepted = await by.execute(handlers.issue_newcomer_code, secret, command)
    return PasswordCodeShown(
        code=derive_one_time_code(secret, UUID(accepted.id)), days=handlers.PASSWORD_CODE_LIFETIME.days
    )


@router.post("/accounts/{account}/grants", summary="Grant a role")
async def grant(account: UUID, by: ByOperator, command: Grant) -> Accepted:
    return await by.execute(handlers.grant_role, account, command)


@router.post("/accounts/{account}/revocations", summary="Revoke a role; issued tokens stay valid until they expire")
async def revoke(account: UUID, by: ByOperator, command: Grant) -> Accepted:
    return await by.execute(handlers.revoke_role, account, command)


@router.post("/accounts/{account}/contact", summary="Set an official's email address and language")
async def give_contact(account: UUID, by: ByOperator, command: commands.GiveContact) -> Accepted:
    return await by.execute(handlers.set_contact, account, command)


@router.post("/accounts/{account}/password", summary="Set a new password; all sessions end")
async def set_password(account: UUID, by: ByOperator, command: commands.SetPassword) -> Accepted:
    return await by.execute(handlers.set_password, account, command)


@router.post("/persons/{account}/erasure", summary="Permanently erase a person's data")
async def erase(request: Request, account: UUID, by: ByOperatorNoDryRun) -> Accepted:
    """Close the account and delete the person's encryption key.

    If the erasure is interrupted, repeat the request to finish it.
    """
    node = get_node(request)
    await node.execute(partial(erasure.close_account, account=account), by.event_actor)
    await erasure.delete_personal_data(await node.begin_work(by.event_actor), account)
    return await by.execute(erasure.publish_erasure, account)


@router.get("/people", name="people", summary="List the holders of a role at a provider, sorted by name")
async def list_role_holders(
    request: Request, role: Role, provider: str, caller: Annotated[Caller, Depends(allow(*ASSIGNING_ROLES))]
) -> list[Option]:
    return build_account_options(
        await accounts.list_role_holders(await begin_read_work(request, caller), Grant(role=role, provider=provider))
    )
