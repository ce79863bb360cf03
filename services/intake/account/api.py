"""Accounts over REST: log-in and sessions, one's own account, the operator's work, and whom one can name."""

from collections.abc import Awaitable, Callable
from functools import partial
from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import PREFIX, Anybody, ByAnybody, ByChancellery, ByOperator, ByOperatorInEarnest
from services.intake.account import accounts, certified, commands, devices, erasure, handlers, sessions
from services.intake.account.login import desk_of, secret_of
from services.intake.account.shown import (
    AccountShown,
    ChallengeShown,
    InstallationShown,
    Option,
    PasswordCodeShown,
    Session,
    SessionShown,
    account_shown,
    options,
)
from shared.identity.digests import holder_of, one_time_code
from shared.identity.roles import Grant, Role
from shared.identity.tokens import Caller
from shared.kernel.answers import IdempotencyKey
from shared.kernel.work import UnitOfWork, Who
from shared.web.access import allow, anyone
from shared.web.idempotency import idempotency_key, no_key_needed
from shared.web.language import Spoken
from shared.web.overload import Turns
from shared.web.performing import Accepted, node_of, perform
from shared.web.sent import reading

LOGGING_IN = Depends(Turns(16))
"""Hashing takes tens of milliseconds of a core: beyond this, log-ins would take the places of everything else."""
NAMING = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD, Role.SECRETARY, Role.INSTITUTE_HEAD, Role.OPERATOR)
"""Who names somebody for a part in a case, by some procedure, or for a seat."""

Way = Literal["password", "certificate"]

router = APIRouter(prefix=PREFIX, tags=["accounts"])


@router.post("/sessions", summary="Log in", dependencies=[Depends(anyone), Depends(no_key_needed), LOGGING_IN])
async def log_in(request: Request, command: commands.LogIn) -> Session:
    device = devices.named_by(request.headers.get("user-agent", ""))
    return await desk_of(request).log_in(await node_of(request).work(), command, device)


@router.get("/sessions/ways", summary="How one can log in here", dependencies=[Depends(anyone)])
async def ways(request: Request) -> list[Way]:
    return ["password", "certificate"] if request.app.state.notary.trust.issuers else ["password"]


@router.post(
    "/sessions/challenges",
    summary="What to sign to log in by certificate",
    dependencies=[Depends(anyone), Depends(no_key_needed)],
)
async def challenge(request: Request) -> ChallengeShown:
    request.app.state.notary.must_take_any()
    return ChallengeShown(text=certified.challenge(secret_of(request)))


@router.post(
    "/sessions/certificate",
    summary="Log in by certificate; who has no account gets one",
    dependencies=[Depends(anyone), Depends(no_key_needed), LOGGING_IN],
)
async def log_in_by_certificate(request: Request, language: Spoken, command: commands.LogInByCertificate) -> Session:
    device, node, desk = devices.named_by(request.headers.get("user-agent", "")), node_of(request), desk_of(request)
    number, name = await certified.proved(await node.work(), request.app.state.notary, desk.secret, command)
    opened = partial(handlers.open_by_certificate, secret=desk.secret, number=number, name=name, language=language)
    done = await node.perform(opened, Who(None, Role.APPLICANT))
    work = await node.work()
    return await desk.open_for(work, await accounts.by_id(work, UUID(done.result)), device)


@router.post(
    "/sessions/renewals", summary="Have the next token", dependencies=[Depends(anyone), Depends(no_key_needed)]
)
async def renew(request: Request, command: commands.Renew) -> Session:
    """Each renewal is good once. Sent again within 30 seconds, after a lost answer, it gives the same next one; later it
    ends the session, since somebody else has it."""
    return await desk_of(request).renew(await node_of(request).work(), command)


@router.get("/sessions", summary="The caller's own sessions, the last used first")
async def my_sessions(request: Request, caller: Anybody, language: Spoken) -> list[SessionShown]:
    work = await node_of(request).work()
    return await sessions.of_account(
        work.log.pool, await accounts.by_id(work, caller.account), caller.session, language
    )


@router.post("/sessions/current/end", status_code=204, summary="Log out", dependencies=[Depends(no_key_needed)])
async def log_out(request: Request, caller: Anybody) -> None:
    """The session gives no more tokens; the last one runs on to its end."""
    await sessions.end(node_of(request).log.pool, caller.account, caller.session)


@router.post(
    "/sessions/others/end",
    status_code=204,
    summary="End all of the caller's own sessions but this one",
    dependencies=[Depends(no_key_needed)],
)
async def end_others(request: Request, caller: Anybody) -> None:
    await sessions.end_others(node_of(request).log.pool, caller.account, caller.session)


@router.post(
    "/sessions/{session}/end",
    status_code=204,
    summary="End one of the caller's own sessions",
    dependencies=[Depends(no_key_needed)],
)
async def end_session(request: Request, session: UUID, caller: Anybody) -> None:
    """One that has ended already is no error."""
    await sessions.end(node_of(request).log.pool, caller.account, session)


@router.post(
    "/accounts/claims", summary="Open the cabinet with a receipt's code", dependencies=[Depends(anyone), LOGGING_IN]
)
async def claim(
    request: Request, command: commands.ClaimAccount, key: Annotated[IdempotencyKey, Depends(idempotency_key)]
) -> Accepted:
    claimed = partial(handlers.claim_account, secret=secret_of(request), command=command)
    return await _with_code(request, key, command.number, claimed)


@router.post(
    "/accounts/passwords",
    summary="Choose a password with the operator's code; all sessions end",
    dependencies=[Depends(anyone), LOGGING_IN],
)
async def choose_password(
    request: Request, command: commands.ChoosePassword, key: Annotated[IdempotencyKey, Depends(idempotency_key)]
) -> Accepted:
    chosen = partial(handlers.choose_password, secret=secret_of(request), command=command)
    return await _with_code(request, key, command.number, chosen)


async def _with_code(
    request: Request, key: IdempotencyKey, number: str, command: Callable[[UnitOfWork], Awaitable[str]]
) -> Accepted:
    """For who isn't logged in and gives a code: it can be guessed only so often."""
    desk = desk_of(request)
    name = f"code:{holder_of(desk.secret, number)}"
    desk.attempts.begin(name)
    accepted = await perform(request, key, Who(None, Role.APPLICANT), command)
    desk.attempts.succeeded(name)
    return accepted


@router.get("/installation", summary="Whether somebody runs this installation by now", dependencies=[Depends(anyone)])
async def installation(request: Request) -> InstallationShown:
    operated, staffed = await accounts.offices_held(node_of(request).log.pool)
    return InstallationShown(operated=operated, staffed=staffed)


@router.post(
    "/installation/operator",
    status_code=201,
    summary="Become the first operator, with the code that was printed at the start",
    dependencies=[Depends(anyone), LOGGING_IN],
)
async def become_operator(
    request: Request,
    command: commands.BecomeOperator,
    key: Annotated[IdempotencyKey, Depends(idempotency_key)],
    language: Spoken,
) -> Accepted:
    made = partial(handlers.become_operator, secret=secret_of(request), command=command, language=language)
    return await _with_code(request, key, command.number, made)


@router.get("/accounts/me", summary="The caller's own account")
async def me(request: Request, caller: Anybody) -> AccountShown:
    return account_shown(await accounts.by_id(await node_of(request).work(), caller.account), own=True)


@router.post("/accounts/me/contact", summary="Say where letters to oneself go")
async def give_my_contact(by: ByAnybody, command: commands.GiveContact) -> Accepted:
    return await by.perform(handlers.give_contact, by.acting.account, command)


@router.post(
    "/accounts/me/password", summary="Choose a new password; all other sessions end", dependencies=[LOGGING_IN]
)
async def change_my_password(request: Request, by: ByAnybody, command: commands.ChangePassword) -> Accepted:
    attempts, name = desk_of(request).attempts, f"password:{by.acting.account}"
    attempts.begin(name)
    accepted = await by.perform(handlers.change_password, command)
    attempts.succeeded(name)
    return accepted


@router.post("/accounts", status_code=201, summary="Open an account, or add to one")
async def open_account(request: Request, by: ByOperator, command: commands.OpenAccount) -> Accepted:
    return await by.perform(handlers.open_account, secret_of(request), command)


@router.post("/accounts/codes", status_code=201, summary="Give somebody a one-time code to choose a password with")
async def give_password_code(request: Request, by: ByOperator, command: commands.GivePasswordCode) -> PasswordCodeShown:
    secret = secret_of(request)
    given = await by.perform(handlers.give_password_code, secret, command)
    return PasswordCodeShown(code=one_time_code(secret, UUID(given.id)), days=handlers.CODE_GOOD_FOR.days)


@router.post("/accounts/first-codes", status_code=201, summary="Give a newcomer a one-time code, to file from home")
async def give_first_code(request: Request, by: ByChancellery, command: commands.GiveFirstCode) -> PasswordCodeShown:
    """Their account is opened where there is none."""
    secret = secret_of(request)
    given = await by.perform(handlers.give_first_code, secret, command)
    return PasswordCodeShown(code=one_time_code(secret, UUID(given.id)), days=handlers.CODE_GOOD_FOR.days)


@router.post("/accounts/{account}/grants", summary="Grant a role")
async def grant(account: UUID, by: ByOperator, command: Grant) -> Accepted:
    return await by.perform(handlers.grant_role, account, command)


@router.post("/accounts/{account}/revocations", summary="Take a role away; tokens given out run on to their end")
async def revoke(account: UUID, by: ByOperator, command: Grant) -> Accepted:
    return await by.perform(handlers.revoke_role, account, command)


@router.post("/accounts/{account}/contact", summary="Say where letters to an official go")
async def give_contact(account: UUID, by: ByOperator, command: commands.GiveContact) -> Accepted:
    return await by.perform(handlers.give_contact, account, command)


@router.post("/accounts/{account}/password", summary="Set a new password; all sessions end")
async def set_password(account: UUID, by: ByOperator, command: commands.SetPassword) -> Accepted:
    return await by.perform(handlers.set_password, account, command)


@router.post("/persons/{account}/erasure", summary="Erase a person for ever")
async def erase(request: Request, account: UUID, by: ByOperatorInEarnest) -> Accepted:
    """Interrupted in the middle it is finished by asking again."""
    node = node_of(request)
    await node.perform(partial(erasure.close, account=account), by.who)
    await erasure.forget(await node.work(by.who), account)
    return await by.perform(erasure.tell, account)


@router.get("/people", summary="Who holds a role for a provider, by name")
async def people(
    request: Request, role: Role, provider: str, caller: Annotated[Caller, Depends(allow(*NAMING))]
) -> list[Option]:
    return options(await accounts.holding(await reading(request, caller), Grant(role=role, provider=provider)))
