"""Command handlers that open accounts, grant roles, set passwords and activate applicants' cabinets (personal account
pages).
"""

from datetime import timedelta
from uuid import UUID, uuid4

from services.intake.account import accounts, credentials, sessions
from services.intake.account.commands import (
    ActivateApplicantAccount,
    BecomeFirstOperator,
    ChangePassword,
    IssuePasswordCodeAtCounter,
    IssuePasswordCodeToNewApplicant,
    IssuePasswordSetupCode,
    OpenAccount,
    SetContactDetails,
    SetPassword,
    SetPasswordWithOneTimeCode,
)
from services.intake.account.domain import Account, FirstOperatorAppointment
from services.intake.account.grants import require_no_self_grant, validate_role_grant_scope
from services.intake.account.refusals import (
    AccountAlreadyExists,
    FirstOperatorAlreadyExists,
    IdentityNotCheckedByClerk,
    InstallationCodeNotAccepted,
    InvalidAccountActivationCode,
    NoAccountForIinOrBin,
    OldPasswordWrong,
    PasswordCodeNotAccepted,
    UnknownAccount,
)
from services.intake.account.strong_login.password_rule import reject_weak_password
from services.intake.numbers import find_application_by_number
from shared.case.loading import load_case
from shared.case.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.case.representation import get_representative, is_filed_by_representative
from shared.contracts.intake import Office, OfficialNamed, PasswordCodeGiven
from shared.contracts.personal import Personal
from shared.identity.digests import derive_first_operator_setup_code, derive_one_time_code, is_same_one_time_code
from shared.identity.guessable import reject_guessable_password
from shared.identity.passwords import hash_password, verify_password
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.commands import ActorContext

PASSWORD_CODE_LIFETIME = timedelta(days=7)


async def open_account(work: UnitOfWork, acting: ActorContext, secret: bytes, command: OpenAccount) -> str:
    """Open or update an account.

    Raise RoleRequiresServiceProvider, UnknownServiceProvider or RoleRequiresStateBody for an invalid role grant. Raise
    AccountAlreadyExists if a new account was requested but one exists.
    """
    for index, grant in enumerate(command.grants):
        await validate_role_grant_scope(work.store, grant, f"/grants/{index}")
    existing = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    if command.must_be_new and existing and not existing.erased:
        raise AccountAlreadyExists
    if existing:
        await require_no_self_grant(work, acting.caller, existing, command.grants)
    account = await accounts.get_or_open_account(work, secret, command.number)
    language = command.language or account.language
    account.set_name(Personal(person=account.account, text=command.name), language)
    for grant in command.grants:
        account.grant_role(grant)
    if command.email:
        await _set_contact_details(work, account, SetContactDetails(email=command.email, language=language))
    if command.password:
        await _set_password(work, account, command.password)
    await publish_name_of_official(work, account)
    work.save_aggregate(account)
    return str(account.account)


async def open_account_by_certificate(
    work: UnitOfWork, secret: bytes, number: str, name: str, language: Language
) -> str:
    """Open or reuse the account of a user who has just logged in by certificate.

    An account without a name takes the name from the certificate.
    """
    account = await accounts.get_or_open_account(work, secret, number)
    if account.name is None:
        account.set_name(Personal(person=account.account, text=name), language)
    account.confirm_identity()
    work.save_aggregate(account)
    return str(account.account)


async def grant_role(work: UnitOfWork, acting: ActorContext, account: UUID, grant: AccountRoleGrant) -> str:
    """Grant a role. Raise RoleRequiresServiceProvider, UnknownServiceProvider or RoleRequiresStateBody if the grant's
    scope is invalid.
    """
    await validate_role_grant_scope(work.store, grant)
    aggregate = await accounts.load_account_by_id(work, account)
    await require_no_self_grant(work, acting.caller, aggregate, [grant])
    aggregate.grant_role(grant)
    await publish_name_of_official(work, aggregate)
    work.save_aggregate(aggregate)
    return str(account)


async def revoke_role(work: UnitOfWork, _: ActorContext, account: UUID, grant: AccountRoleGrant) -> str:
    aggregate = await accounts.load_account_by_id(work, account)
    aggregate.revoke_role(grant)
    await publish_name_of_official(work, aggregate)
    work.save_aggregate(aggregate)
    return str(account)


async def set_contact_details(work: UnitOfWork, _: ActorContext, account: UUID, command: SetContactDetails) -> str:
    aggregate = await accounts.load_account_by_id(work, account)
    await _set_contact_details(work, aggregate, command)
    work.save_aggregate(aggregate)
    return str(account)


async def set_password(work: UnitOfWork, _: ActorContext, account: UUID, command: SetPassword) -> str:
    aggregate = await accounts.load_account_by_id(work, account)
    await _set_password(work, aggregate, command.password)
    work.save_aggregate(aggregate)
    return str(account)


async def issue_password_code(work: UnitOfWork, _: ActorContext, secret: bytes, command: IssuePasswordSetupCode) -> str:
    """Issue a one-time code and return the id from which it is derived. Raise NoAccountForIinOrBin if there is no account."""
    account = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    if account is None or account.erased:
        raise NoAccountForIinOrBin
    return issue_password_code_for_account(work, account)


def issue_password_code_for_account(work: UnitOfWork, account: Account) -> str:
    """Issue a one-time password code for the account and return the id from which the code is derived."""
    code = uuid4()
    account.issue_password_code(code, work.now + PASSWORD_CODE_LIFETIME)
    work.save_aggregate(account)
    return str(code)


async def issue_password_code_at_counter(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: IssuePasswordCodeAtCounter
) -> str:
    """Issue a one-time code with which the applicant or their representative sets a password.

    A counter clerk does this, and the code is printed on the application's receipt. The applicant is notified which
    clerk issued the code and who received it.

    Raise IdentityNotCheckedByClerk or ClerkCannotIssueCodeToOfficial. Raise UnknownAccount if the code is for a
    representative and the case has no representative with an account.
    """
    case = await load_case(work, application)
    applicant, provider = case.registered.applicant.account, case.registered.provider
    acting.caller.require_service_provider_role(Role.CHANCELLERY, provider=provider)
    acting.set_actor_role(work, Role.CHANCELLERY, provider=provider, on_behalf=applicant)
    if not command.identity_seen:
        raise IdentityNotCheckedByClerk
    representative = get_representative(case) if command.representative else None
    if command.representative and not (representative and representative.until and representative.account):
        raise UnknownAccount
    account = await accounts.load_account_by_id(
        work, representative.account if representative and representative.account else applicant
    )
    account.issue_password_code(uuid4(), work.now + PASSWORD_CODE_LIFETIME, application)
    work.save_aggregate(account)
    names = [
        await accounts.find_account_holder_name(work, account_id) or UNKNOWN_NAME_PLACEHOLDER
        for account_id in (acting.account, account.account)
    ]
    clerk, holder = (Personal(person=case.person, text=name) for name in names)
    work.record_integration_event(case.subject, PasswordCodeGiven(happened_at=work.now, clerk=clerk, holder=holder))
    return case.subject


async def issue_password_code_to_new_applicant(
    work: UnitOfWork, _: ActorContext, secret: bytes, command: IssuePasswordCodeToNewApplicant
) -> str:
    """Issue a one-time code to a new applicant and return the id from which it is derived.

    Raise IdentityNotCheckedByClerk, ClerkCannotIssueCodeToOfficial, ApplicantAlreadyHasCase or AccountInUse.
    """
    if not command.identity_seen:
        raise IdentityNotCheckedByClerk
    account, code = await accounts.get_or_open_account(work, secret, command.number), uuid4()
    account.issue_password_code_to_new_applicant(code, work.now + PASSWORD_CODE_LIFETIME)
    account.set_name(Personal(person=account.account, text=command.name), account.language)
    work.save_aggregate(account)
    return str(code)


async def set_password_with_code(work: UnitOfWork, secret: bytes, command: SetPasswordWithOneTimeCode) -> str:
    """Set a user's password with a one-time code, and end all of the user's sessions.

    This also activates the user's cabinet (personal account page) if the user has filed an application, because their
    identity has then been proved.

    Raise PasswordCodeNotAccepted if the code is wrong or no longer valid.
    """
    account = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    password_code = account.password_code if account else None
    if account is None or password_code is None or not account.is_password_code_valid(password_code, work.now):
        raise PasswordCodeNotAccepted
    if not is_same_one_time_code(command.code, derive_one_time_code(secret, password_code.id)):
        raise PasswordCodeNotAccepted
    reject_guessable_password(command.password)
    await _set_password(work, account, command.password)
    if (cases := (*account.applications, *account.represented_applications)) and not account.claimed:
        account.activate_applicant_account(cases[-1])
    if password_code.first:
        account.confirm_identity()
    work.save_aggregate(account)
    return str(account.account)


async def create_first_operator(
    work: UnitOfWork, secret: bytes, command: BecomeFirstOperator, language: Language
) -> str:
    """Create the first operator with the installation code, which is valid until an operator exists.

    A user who already has a password must enter it. Raise FirstOperatorAlreadyExists, InstallationCodeNotAccepted or
    OldPasswordWrong.
    """
    has_operator, _ = await accounts.fetch_staffing_status(work.store.pool)
    if has_operator or await work.find_aggregate(FirstOperatorAppointment, FirstOperatorAppointment.create_id()):
        raise FirstOperatorAlreadyExists
    if not is_same_one_time_code(command.code, derive_first_operator_setup_code(secret)):
        raise InstallationCodeNotAccepted
    account = await accounts.get_or_open_account(work, secret, command.number)
    if account.credential is None:
        reject_guessable_password(command.password)
        await _set_password(work, account, command.password)
    elif not await _is_password_correct(work, account, command.password):
        raise OldPasswordWrong().attach_to_field("/password")
    account.set_name(Personal(person=account.account, text=command.name), language)
    account.grant_role(AccountRoleGrant(role=Role.OPERATOR))
    await publish_name_of_official(work, account)
    work.save_aggregate(FirstOperatorAppointment(account.account))
    work.save_aggregate(account)
    return str(account.account)


async def change_password(work: UnitOfWork, acting: ActorContext, command: ChangePassword) -> str:
    """Change the caller's password and end all their other sessions. Raise OldPasswordWrong or LoginSessionNoLongerValid.

    An applicant who logged in by certificate may set a first password this way, for example to log in on a phone. An
    official needs a code from the operator for the first password.
    """
    aggregate = await accounts.load_account_by_id(work, acting.account)
    if (aggregate.credential or aggregate.official_roles) and not await _is_password_correct(
        work, aggregate, command.old
    ):
        raise OldPasswordWrong
    if not aggregate.credential:  # the session is the only proof of identity, and a token can outlive its session
        await sessions.fetch_account_id(work.store.pool, acting.caller.session)
    reject_guessable_password(command.new, "/new")
    await _set_password(work, aggregate, command.new, "/new")
    await sessions.keep_session_after_password_change(
        work.store.pool, aggregate.account, acting.caller.session, aggregate.credential
    )
    work.save_aggregate(aggregate)
    return str(aggregate.account)


async def activate_applicant_account(work: UnitOfWork, secret: bytes, command: ActivateApplicantAccount) -> str:
    """Activate an applicant's cabinet (personal account page) with the one-time code printed on a receipt.

    A receipt carries one of two kinds of code. A code that a clerk issued later sets or resets the password. The
    original code, printed at registration, has these limits, so that nobody can take over an account with it:

    - A user who already has a password must enter that password.
    - An official must have set a password before.
    - Only the applicant can use the code, and only if no representative filed the application.

    Raise InvalidAccountActivationCode if the IIN or BIN, the application number or the code is wrong. Raise
    AccountAlreadyActivated if the cabinet is already active.
    """
    account = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    application = await find_application_by_number(work, command.application)
    if (
        account is None
        or application is None
        or application not in (*account.applications, *account.represented_applications)
    ):
        raise InvalidAccountActivationCode
    password_code = account.password_code
    if password_code and is_same_one_time_code(command.code, derive_one_time_code(secret, password_code.id)):
        return await set_password_with_code(
            work, secret, SetPasswordWithOneTimeCode(**command.model_dump(exclude={"application"}))
        )
    if (
        not is_same_one_time_code(command.code, derive_one_time_code(secret, application))
        or application not in account.applications
    ):
        raise InvalidAccountActivationCode
    if is_filed_by_representative(await load_case(work, application)):
        raise InvalidAccountActivationCode
    account.activate_applicant_account(application)
    if account.credential is None and not account.official_roles:
        await _set_password(work, account, command.password)
    elif not await _is_password_correct(work, account, command.password):
        raise InvalidAccountActivationCode
    work.save_aggregate(account)
    return str(account.account)


async def publish_name_of_official(work: UnitOfWork, account: Account, *, held_office: bool = False) -> None:
    """Publish `OfficialNamed` if the official is new or their name or roles have changed.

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


async def _set_contact_details(work: UnitOfWork, account: Account, command: SetContactDetails) -> None:
    await work.prepare_to_record_events(str(account.account))
    account.set_contact(Personal(person=account.account, text=command.email), command.language)


async def _is_password_correct(work: UnitOfWork, account: Account, password: str) -> bool:
    return await verify_password(await credentials.fetch_password_hash(work.store.pool, account.credential), password)


async def _set_password(work: UnitOfWork, account: Account, password: str, field: str = "/password") -> None:
    """Store the password hash, then record its id in the account. The hash takes effect when that event commits."""
    await reject_weak_password(work, account, password, field)
    password_hash = await hash_password(password)
    account.set_password(
        await credentials.store_password_hash(work.store.pool, account.account, password_hash, account.credential)
    )
