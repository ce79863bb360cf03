"""REST routes for login, sessions, the caller's own account, account administration and lists of officials."""

from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from functools import partial
from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import (
    INTAKE_API_PREFIX,
    AnyCaller,
    AnyCallerCommandRequest,
    ChancelleryCommandRequest,
    OperatorCommandRequest,
)
from services.intake.identity.account import (
    accounts,
    certificate_login,
    commands,
    handlers,
    redeeming,
    sessions,
)
from services.intake.identity.account.attempt_limiter import (
    LoginAttempt,
    build_password_reentry_attempt,
    limit_failed_attempts,
)
from services.intake.identity.account.login import get_authenticator, get_installation_secret, get_login_device
from services.intake.identity.account.password_codes import PASSWORD_CODE_LIFETIME
from services.intake.identity.account.schemas import (
    AccountResponse,
    AccountSelectOption,
    CertificationAuthorityResponse,
    InstallationStatusResponse,
    LoginChallengeResponse,
    LoginSessionListItem,
    PasswordSetupCodeResponse,
    SessionTokensResponse,
    build_account_response,
    build_account_select_options,
)
from shared.identity.digests import compute_iin_or_bin_digest, derive_one_time_code
from shared.identity.roles import ACCOUNT_ROLES, AccountRoleGrant, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.kernel.store.security_log import LoginWay, SecurityEntryKind
from shared.web.access import ValidTokenGuard, allow_anyone, allow_roles
from shared.web.command_execution import CommandAcceptedResponse, execute_command, get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.idempotency import allow_without_idempotency_key, require_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit

LOGIN_CONCURRENCY_LIMIT = Depends(ConcurrencyLimit(16))
"""Limits concurrent logins.

Hashing a password takes tens of milliseconds of CPU time, so unlimited logins would crowd out all other requests.
"""
ROLES_THAT_MAY_LIST_ROLE_HOLDERS = (
    Role.CHANCELLERY,
    Role.EXECUTOR,
    Role.HEAD,
    Role.SECRETARY,
    Role.INSTITUTE_HEAD,
    Role.OPERATOR,
)
"""Roles that may assign a person to a task in a case (in at least one procedure), or to a seat on a commission or
council.
"""

LoginMethod = Literal["password", "certificate"]

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


@router.post(
    "/sessions",
    summary="Log in",
    dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key), LOGIN_CONCURRENCY_LIMIT],
)
async def log_in(request: Request, command: commands.LogIn) -> SessionTokensResponse:
    """Log in by password.

    An official also sends `code`. Without it, the problem `second-factor-needed` has a `ticket` for
    `/sessions/second-factor`. The problem `second-factor-not-set-up` has one for `/second-factor/enrolments`.
    """
    return await get_authenticator(request).log_in(get_service_node(request), command, get_login_device(request))


@router.get(
    "/sessions/ways", name="ways", summary="List the available login methods", dependencies=[Depends(allow_anyone)]
)
async def list_login_methods(request: Request) -> list[LoginMethod]:
    return ["password", "certificate"] if request.app.state.notary.trust.issuers else ["password"]


@router.get(
    "/sessions/authority",
    summary="Describe the trusted certification authorities",
    dependencies=[Depends(allow_anyone)],
)
async def describe_certification_authority(request: Request) -> CertificationAuthorityResponse:
    return CertificationAuthorityResponse(production=request.app.state.notary.trust.trusts_only_production_roots)


@router.post(
    "/sessions/challenges",
    name="challenge",
    summary="Get the challenge text to sign for a certificate login",
    dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key)],
)
async def create_login_challenge(request: Request) -> LoginChallengeResponse:
    request.app.state.notary.require_trusted_issuers()
    return LoginChallengeResponse(text=certificate_login.create_login_challenge_text(get_installation_secret(request)))


@router.post(
    "/sessions/certificate",
    summary="Log in by certificate, opening an account if there is none",
    dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key), LOGIN_CONCURRENCY_LIMIT],
)
async def log_in_by_certificate(
    request: Request, language: RequestLanguage, command: commands.LogInByCertificate
) -> SessionTokensResponse:
    node, authenticator = get_service_node(request), get_authenticator(request)
    number, name = await certificate_login.verify_signed_challenge(
        await node.begin_unit_of_work(), request.app.state.notary, authenticator.secret, command
    )
    handler = partial(
        handlers.open_account_by_certificate, secret=authenticator.secret, number=number, name=name, language=language
    )
    outcome = await node.execute_command(handler, EventActor(None, Role.APPLICANT))
    work = await node.begin_unit_of_work()
    return await authenticator.start_session(
        work,
        await accounts.load_account_by_id(work, UUID(outcome.result)),
        get_login_device(request),
        LoginWay.CERTIFICATE,
    )


@router.post(
    "/sessions/renewals",
    name="renew",
    summary="Refresh the access token",
    dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key)],
)
async def refresh_access_token(request: Request, command: commands.RefreshAccessToken) -> SessionTokensResponse:
    """Exchange a refresh token (`renewal`) for a new access token and the next refresh token.

    Each refresh token works once. If the response was lost, repeat the request within 30 seconds to get the same new
    refresh token again. A later repeat is treated as use of a stolen token and ends the session.
    """
    return await get_authenticator(request).refresh_access_token(get_service_node(request), command)


@router.get("/sessions", name="my_sessions", summary="List the caller's sessions, most recently used first")
async def list_my_sessions(
    request: Request, caller: AnyCaller, language: RequestLanguage
) -> list[LoginSessionListItem]:
    work = await get_service_node(request).begin_unit_of_work()
    return await sessions.list_active_sessions(
        work.store.pool, await accounts.load_account_by_id(work, caller.account), caller.session, language
    )


@router.post(
    "/sessions/current/end", status_code=204, summary="Log out", dependencies=[Depends(allow_without_idempotency_key)]
)
async def log_out(request: Request, caller: Annotated[Caller, Depends(ValidTokenGuard(*ACCOUNT_ROLES))]) -> None:
    """End the current session. Its access tokens stop working in every service within five seconds."""
    pool = get_service_node(request).store.pool
    await sessions.end_session(pool, caller.account, caller.session, SecurityEntryKind.LOGOUT)


@router.post(
    "/sessions/others/end",
    name="end_others",
    status_code=204,
    summary="End all of the caller's own sessions but this one",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def end_other_sessions(request: Request, caller: AnyCaller) -> None:
    await sessions.end_other_sessions(get_service_node(request).store.pool, caller.account, caller.session)


@router.post(
    "/sessions/{session}/end",
    status_code=204,
    summary="End one of the caller's own sessions",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def end_session(request: Request, session: UUID, caller: AnyCaller) -> None:
    """End the session with this id. Ending a session that has already ended is not an error."""
    await sessions.end_session(get_service_node(request).store.pool, caller.account, session)


@router.post(
    "/accounts/claims",
    name="claim",
    summary="Open the cabinet with a receipt's code",
    dependencies=[Depends(allow_anyone), LOGIN_CONCURRENCY_LIMIT],
)
async def activate_account_with_receipt_code(
    request: Request,
    command: commands.ActivateApplicantAccount,
    key: Annotated[IdempotencyKey, Depends(require_idempotency_key)],
) -> CommandAcceptedResponse:
    handler = partial(redeeming.activate_applicant_account, secret=get_installation_secret(request), command=command)
    return await _run_command_with_attempt_limit(request, key, command.number, handler)


@router.post(
    "/accounts/passwords",
    name="choose_password",
    summary="Choose a password with the operator's code; all sessions end",
    dependencies=[Depends(allow_anyone), LOGIN_CONCURRENCY_LIMIT],
)
async def set_password_with_one_time_code(
    request: Request,
    command: commands.SetPasswordWithOneTimeCode,
    key: Annotated[IdempotencyKey, Depends(require_idempotency_key)],
) -> CommandAcceptedResponse:
    handler = partial(redeeming.set_password_with_code, secret=get_installation_secret(request), command=command)
    return await _run_command_with_attempt_limit(request, key, command.number, handler)


async def _run_command_with_attempt_limit(
    request: Request, key: IdempotencyKey, number: str, command: Callable[[UnitOfWork], Awaitable[str]]
) -> CommandAcceptedResponse:
    """Run a command that an anonymous caller authorises with a one-time code, limiting failed guesses."""
    work, secret = await get_service_node(request).begin_unit_of_work(), get_installation_secret(request)
    account = await accounts.find_account_by_iin_or_bin(work, secret, number)
    attempt = LoginAttempt(
        LoginWay.CODE, compute_iin_or_bin_digest(secret, number), account.account if account else None
    )
    async with limit_failed_attempts(work.store.pool, secret, attempt):
        return await execute_command(request, key, EventActor(None, Role.APPLICANT), command)


@router.get(
    "/installation",
    name="installation",
    summary="Check if the installation has an operator yet",
    dependencies=[Depends(allow_anyone)],
)
async def get_installation_state(request: Request) -> InstallationStatusResponse:
    operated, staffed = await accounts.fetch_staffing_status(get_service_node(request).store.pool)
    return InstallationStatusResponse(operated=operated, staffed=staffed)


@router.post(
    "/installation/operator",
    name="become_operator",
    status_code=201,
    summary="Become the first operator, with the code that was printed at the start",
    dependencies=[Depends(allow_anyone), LOGIN_CONCURRENCY_LIMIT],
)
async def become_first_operator(
    request: Request,
    command: commands.BecomeFirstOperator,
    key: Annotated[IdempotencyKey, Depends(require_idempotency_key)],
    language: RequestLanguage,
) -> CommandAcceptedResponse:
    handler = partial(
        handlers.create_first_operator, secret=get_installation_secret(request), command=command, language=language
    )
    return await _run_command_with_attempt_limit(request, key, command.number, handler)


@router.get("/accounts/me", name="me", summary="Get the caller's own account")
async def get_my_account(request: Request, caller: AnyCaller) -> AccountResponse:
    return build_account_response(
        await accounts.load_account_by_id(await get_service_node(request).begin_unit_of_work(), caller.account),
        is_own=True,
        scope=caller.counter_scope,
    )


@router.post(
    "/accounts/me/contact",
    name="give_my_contact",
    summary="Set the caller's email address and language",
    dependencies=[LOGIN_CONCURRENCY_LIMIT],
)
async def set_my_contact_details(
    request: Request, by: AnyCallerCommandRequest, command: commands.SetMyContactDetails
) -> CommandAcceptedResponse:
    pool, attempt = get_service_node(request).store.pool, build_password_reentry_attempt(by.actor_context.caller)
    limit = limit_failed_attempts(pool, get_installation_secret(request), attempt)
    async with limit if command.password else nullcontext():  # A success without a password must cancel no failures.
        return await by.execute(handlers.set_contact_details, by.actor_context.account, command)


@router.post(
    "/accounts/me/password",
    summary="Choose a new password; all other sessions end",
    dependencies=[LOGIN_CONCURRENCY_LIMIT],
)
async def change_my_password(
    request: Request, by: AnyCallerCommandRequest, command: commands.ChangePassword
) -> CommandAcceptedResponse:
    pool, attempt = get_service_node(request).store.pool, build_password_reentry_attempt(by.actor_context.caller)
    async with limit_failed_attempts(pool, get_installation_secret(request), attempt):
        return await by.execute(handlers.change_password, command)


@router.post("/accounts", status_code=201, summary="Open an account, or update an existing one")
async def open_account(
    request: Request, by: OperatorCommandRequest, command: commands.OpenAccount
) -> CommandAcceptedResponse:
    secret = get_installation_secret(request)
    return await by.execute(handlers.open_account, secret, command, is_dry_run=by.optional_key is None)


@router.post(
    "/accounts/codes",
    name="give_password_code",
    status_code=201,
    summary="Issue a one-time code for setting a password",
)
async def issue_password_setup_code(
    request: Request, by: OperatorCommandRequest, command: commands.IssuePasswordSetupCode
) -> PasswordSetupCodeResponse:
    secret = get_installation_secret(request)
    accepted = await by.execute(handlers.issue_password_code, secret, command)
    return PasswordSetupCodeResponse(
        code=derive_one_time_code(secret, UUID(accepted.id)), days=PASSWORD_CODE_LIFETIME.days
    )


@router.post(
    "/accounts/first-codes",
    name="give_first_code",
    status_code=201,
    summary="Give a newcomer a one-time code, to file from home",
)
async def issue_code_to_new_applicant(
    request: Request, by: ChancelleryCommandRequest, command: commands.IssuePasswordCodeToNewApplicant
) -> PasswordSetupCodeResponse:
    """Issue a one-time code with which a new applicant sets a password.

    The applicant's account is opened if it does not exist yet.
    """
    secret = get_installation_secret(request)
    accepted = await by.execute(handlers.issue_password_code_to_new_applicant, secret, command)
    return PasswordSetupCodeResponse(
        code=derive_one_time_code(secret, UUID(accepted.id)), days=PASSWORD_CODE_LIFETIME.days
    )


@router.post("/accounts/{account}/contact", name="give_contact", summary="Set an official's email address and language")
async def set_account_contact_details(
    account: UUID, by: OperatorCommandRequest, command: commands.SetContactDetails
) -> CommandAcceptedResponse:
    return await by.execute(handlers.set_contact_details, account, command)


@router.get("/people", name="people", summary="List the holders of a role at a provider, sorted by name")
async def list_role_holders(
    request: Request,
    role: Role,
    provider: str,
    caller: Annotated[Caller, Depends(allow_roles(*ROLES_THAT_MAY_LIST_ROLE_HOLDERS))],
) -> list[AccountSelectOption]:
    return build_account_select_options(
        await accounts.list_role_holders(
            await begin_unit_of_work_for_reading(request, caller), AccountRoleGrant(role=role, provider=provider)
        )
    )
