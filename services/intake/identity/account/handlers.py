"""Command handlers that open accounts, grant roles, issue one-time codes and set passwords."""

from uuid import UUID, uuid4

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account import accounts, credentials, sessions
from services.intake.identity.account.commands import (
    BecomeFirstOperator,
    ChangePassword,
    IssuePasswordCodeToNewApplicant,
    IssuePasswordSetupCode,
    OpenAccount,
    SetContactDetails,
    SetMyContactDetails,
    SetPassword,
)
from services.intake.identity.account.domain import Account, FirstOperatorAppointment
from services.intake.identity.account.grants import require_no_self_grant, validate_role_grant_scope
from services.intake.identity.account.known_names import require_names_match_those_stored_for_iins
from services.intake.identity.account.notices import save_account
from services.intake.identity.account.operator_limits import require_right_to_manage, require_right_to_set_password
from services.intake.identity.account.password_codes import PASSWORD_CODE_LIFETIME, IdentifiedBy
from services.intake.identity.account.refusals import (
    AccountAlreadyExists,
    FirstOperatorAlreadyExists,
    FreshLoginNeeded,
    IdentityNotCheckedByClerk,
    InstallationCodeNotAccepted,
    LoginSessionNoLongerValid,
    NoAccountForIinOrBin,
    OldPasswordWrong,
)
from services.intake.identity.account.strong_login.password_rule import is_password_weak
from shared.contracts.counter_scope import CounterScope
from shared.contracts.intake import Office, OfficialNamed
from shared.contracts.personal import Personal
from shared.identity.digests import derive_first_operator_setup_code, is_same_one_time_code
from shared.identity.guessable import PasswordGuessable
from shared.identity.passwords import hash_password, verify_password
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


async def open_account(
    work: UnitOfWork, acting: ActorContext, secret: bytes, command: OpenAccount, *, is_dry_run: bool
) -> str:
    """Open or update an account.

    Repeating the current password changes nothing, so a setup script can run again without ending sessions. A dry run
    does not compare passwords, because it would let the operator test guesses unnoticed.

    Raise RoleRequiresServiceProvider, UnknownServiceProvider or RoleRequiresStateBody for an invalid role grant. Raise
    AccountAlreadyExists if a new account was requested but one exists, or NameDiffersInForm.
    """
    if command.password:
        require_right_to_set_password(acting.caller)
    for index, grant in enumerate(command.grants):
        await validate_role_grant_scope(work.store, grant, f"/grants/{index}")
    existing = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    if command.must_be_new and existing and not existing.erased:
        raise AccountAlreadyExists
    if existing:
        require_no_self_grant(acting.caller, existing, command.grants)
        if not command.same_person:
            await require_names_match_those_stored_for_iins(work, secret, [("/name", command.number, command.name)])
    account = await accounts.get_or_open_account(work, secret, command.number)
    language = command.language or account.language
    account.set_name(Personal(person=account.account, text=command.name), language)
    for grant in command.grants:
        account.grant_role(grant)
    if command.email:
        require_right_to_manage(acting.caller, account)
        await _require_holder_present(work, acting, account, command.email)
        await _set_contact_details(work, account, SetContactDetails(email=command.email, language=language))
    if password := command.password:
        can_keep_password = account.credential and account.identified_by is not IdentifiedBy.COUNTER and not is_dry_run
        is_kept = can_keep_password and await is_password_correct(work, account, password)
        if not is_kept or is_password_weak(account, password):
            await store_password(work, account, password, IdentifiedBy.OPERATOR)
    await emit_official_named_event_if_changed(work, account)
    await save_account(work, account)
    return str(account.account)


async def open_account_by_certificate(
    work: UnitOfWork, secret: bytes, number: str, name: str, language: Language
) -> str:
    """Open or reuse the account of a user who has just logged in by certificate.

    An account without a name takes the name from the certificate. A password set with a clerk's code is cancelled.
    """
    account = await accounts.get_or_open_account(work, secret, number)
    if account.name is None:
        account.set_name(Personal(person=account.account, text=name), language)
    account.cancel_credentials_from_counter()
    account.confirm_identity()
    await save_account(work, account)
    return str(account.account)


@router.command("/accounts/{account}/grants", "Grant a role", roles=[Role.OPERATOR], name="grant")
async def grant_role(work: UnitOfWork, acting: ActorContext, account: UUID, grant: AccountRoleGrant) -> str:
    """Grant a role. Raise RoleRequiresServiceProvider, UnknownServiceProvider or RoleRequiresStateBody if the grant's
    scope is invalid.
    """
    await validate_role_grant_scope(work.store, grant)
    aggregate = await accounts.load_account_by_id(work, account)
    require_no_self_grant(acting.caller, aggregate, [grant])
    aggregate.grant_role(grant)
    await emit_official_named_event_if_changed(work, aggregate)
    await save_account(work, aggregate)
    return str(account)


@router.command(
    "/accounts/{account}/revocations",
    "Revoke a role; issued tokens lose it within five seconds",
    roles=[Role.OPERATOR],
    name="revoke",
)
async def revoke_role(work: UnitOfWork, _: ActorContext, account: UUID, grant: AccountRoleGrant) -> str:
    aggregate = await accounts.load_account_by_id(work, account)
    aggregate.revoke_role(grant)
    await emit_official_named_event_if_changed(work, aggregate)
    await save_account(work, aggregate)
    return str(account)


async def set_contact_details(work: UnitOfWork, acting: ActorContext, account: UUID, command: SetContactDetails) -> str:
    """Set an account's email address and language.

    If the holder's password was set with a clerk's code, the address applies only to the cases that this password
    opens.
    """
    aggregate = await accounts.load_account_by_id(work, account)
    if account != acting.account:
        require_right_to_manage(acting.caller, aggregate)
    require_counter_password_still_valid(aggregate, acting.caller.counter_scope)
    password = command.password if isinstance(command, SetMyContactDetails) else ""
    await _require_holder_present(work, acting, aggregate, command.email, password)
    await _set_contact_details(work, aggregate, command, aggregate.counter_scope if account == acting.account else None)
    await save_account(work, aggregate)
    return str(account)


@router.command(
    "/accounts/{account}/password", "Set a password with the server's token; all sessions end", roles=[Role.OPERATOR]
)
async def set_password(work: UnitOfWork, acting: ActorContext, account: UUID, command: SetPassword) -> str:
    require_right_to_set_password(acting.caller)
    aggregate = await accounts.load_account_by_id(work, account)
    await store_password(work, aggregate, command.password, IdentifiedBy.OPERATOR)
    await save_account(work, aggregate)
    return str(account)


async def issue_password_code(
    work: UnitOfWork, acting: ActorContext, secret: bytes, command: IssuePasswordSetupCode
) -> str:
    """Issue a one-time code and return the id from which it is derived. Raise NoAccountForIinOrBin if there is no account."""
    account = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    if account is None or account.erased:
        raise NoAccountForIinOrBin
    return await issue_password_code_for_account(work, acting, account)


async def issue_password_code_for_account(work: UnitOfWork, acting: ActorContext, account: Account) -> str:
    """Issue a one-time password code for the account and return the id from which the code is derived."""
    require_right_to_manage(acting.caller, account)
    code = uuid4()
    account.issue_password_code(code, work.now + PASSWORD_CODE_LIFETIME)
    await save_account(work, account)
    return str(code)


async def issue_password_code_to_new_applicant(
    work: UnitOfWork, acting: ActorContext, secret: bytes, command: IssuePasswordCodeToNewApplicant
) -> str:
    """Issue a one-time code to a new applicant and return the id from which it is derived.

    Raise IdentityNotCheckedByClerk, ClerkCannotIssueCodeToOfficial, ApplicantAlreadyHasCase or AccountInUse.
    """
    if not command.identity_seen:
        raise IdentityNotCheckedByClerk
    account, code = await accounts.get_or_open_account(work, secret, command.number), uuid4()
    offices = tuple(g.provider for g in acting.caller.grants if g.role is Role.CHANCELLERY and g.provider)
    account.issue_password_code_to_new_applicant(code, work.now + PASSWORD_CODE_LIFETIME, offices)
    account.set_name(Personal(person=account.account, text=command.name), account.language)
    await save_account(work, account)
    return str(code)


async def create_first_operator(
    work: UnitOfWork, secret: bytes, command: BecomeFirstOperator, language: Language
) -> str:
    """Create the first operator with the installation code, which is valid until an operator exists.

    A user who already has a password must enter it, unless it came from a counter. Raise FirstOperatorAlreadyExists,
    InstallationCodeNotAccepted or OldPasswordWrong.
    """
    has_operator, _ = await accounts.fetch_staffing_status(work.store.pool)
    if has_operator or await work.find_aggregate(FirstOperatorAppointment, FirstOperatorAppointment.create_id()):
        raise FirstOperatorAlreadyExists
    if not is_same_one_time_code(command.code, derive_first_operator_setup_code(secret)):
        raise InstallationCodeNotAccepted
    account = await accounts.get_or_open_account(work, secret, command.number)
    if account.credential is None or account.identified_by is IdentifiedBy.COUNTER:
        account.cancel_credentials_from_counter()
    elif not await is_password_correct(work, account, command.password):
        raise OldPasswordWrong().attach_to_field("/password")
    account.set_name(Personal(person=account.account, text=command.name), language)
    account.grant_role(AccountRoleGrant(role=Role.OPERATOR))
    await store_password(work, account, command.password, IdentifiedBy.OPERATOR)
    await emit_official_named_event_if_changed(work, account)
    work.save_aggregate(FirstOperatorAppointment(account.account))
    await save_account(work, account)
    return str(account.account)


async def change_password(work: UnitOfWork, acting: ActorContext, command: ChangePassword) -> str:
    """Change the caller's password and end all their other sessions. Raise OldPasswordWrong or LoginSessionNoLongerValid.

    An applicant who has just logged in by certificate may set a first password this way. An official needs a code from the
    operator for the first password. The old password is not needed shortly after a login by certificate. If the old
    password opened only some offices' cases, so does the new one.
    """
    aggregate, pool, session = (
        await accounts.load_account_by_id(work, acting.account),
        work.store.pool,
        acting.caller.session,
    )
    require_counter_password_still_valid(aggregate, acting.caller.counter_scope)
    has_only_certificate = aggregate.credential is None and not aggregate.official_roles
    if has_only_certificate or (aggregate.credential and await sessions.can_skip_old_password(pool, session)):
        if session not in await sessions.fetch_active_session_ids(pool, aggregate):  # a token can outlive its session
            raise LoginSessionNoLongerValid
        if not await sessions.is_login_fresh(pool, session):
            raise FreshLoginNeeded
        identified_by: IdentifiedBy | None = IdentifiedBy.CERTIFICATE
    elif await is_password_correct(work, aggregate, command.old):
        identified_by = aggregate.identified_by
    else:
        raise OldPasswordWrong
    await store_password(work, aggregate, command.new, identified_by, aggregate.counter_scope, "/new")
    await sessions.keep_session_after_password_change(
        work.store.pool, aggregate.account, acting.caller.session, aggregate.credential
    )
    await save_account(work, aggregate)
    return str(aggregate.account)


async def emit_official_named_event_if_changed(
    work: UnitOfWork, account: Account, *, held_office: bool = False
) -> None:
    """Emit the event `OfficialNamed` if the official is new or their name or roles have changed.

    Other services need the name for documents, even after the official has left. They need the roles to notify
    officials of new work. Nothing is published for a person who was never an official.
    """
    published_rows = [row for row in await work.load_events(str(account.account)) if row.type == OfficialNamed.name()]
    last = work.parse_event(OfficialNamed, max(published_rows, key=lambda row: row.version)) if published_rows else None
    if account.name is None or account.name.text is None or not (account.official_roles or last or held_office):
        return
    offices = tuple(Office(role=g.role, provider=g.provider) for g in account.grants if g.provider)
    if last is None or (last.called, last.offices, last.number) != (account.name, offices, account.number):
        work.record_integration_event(
            str(account.account),
            OfficialNamed(happened_at=work.now, called=account.name, offices=offices, number=account.number),
        )


def require_counter_password_still_valid(account: Account, scope: CounterScope | None) -> None:
    """Raise LoginSessionNoLongerValid if the caller's password was set with a clerk's code and is no longer valid."""
    if scope and not (account.counter_scope and account.counter_scope.key == scope.key):
        raise LoginSessionNoLongerValid


async def _require_holder_present(
    work: UnitOfWork, acting: ActorContext, account: Account, email: str, password: str = ""
) -> None:
    """A session that was left open must not be enough to divert its holder's notices."""
    if password:
        if not await is_password_correct(work, account, password):
            raise OldPasswordWrong().attach_to_field("/password")
        return
    known = account.get_visible_email(acting.caller.counter_scope)
    is_own_change = account.account == acting.account and (known is None or known.text != email)
    if is_own_change and not await sessions.is_login_fresh(work.store.pool, acting.caller.session):
        raise FreshLoginNeeded


async def _set_contact_details(
    work: UnitOfWork, account: Account, command: SetContactDetails, scope: CounterScope | None = None
) -> None:
    await work.load_stream_version_before_append(str(account.account))
    account.set_contact(Personal(person=account.account, text=command.email), command.language, scope)


async def is_password_correct(work: UnitOfWork, account: Account, password: str) -> bool:
    return await verify_password(await credentials.fetch_password_hash(work.store.pool, account.credential), password)


async def store_password(
    work: UnitOfWork,
    account: Account,
    password: str,
    identified_by: IdentifiedBy | None,
    scope: CounterScope | None = None,
    field: str = "/password",
) -> None:
    """Store the password hash, then record its id in the account. The hash takes effect when that event commits."""
    if is_password_weak(account, password):
        raise PasswordGuessable().attach_to_field(field)
    password_hash = await hash_password(password)
    account.set_password(
        await credentials.store_password_hash(work.store.pool, account.account, password_hash, account.credential),
        identified_by,
        scope,
    )
