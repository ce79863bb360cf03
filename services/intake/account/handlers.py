"""What is done with accounts: opened, granted roles, given passwords, claimed by applicants."""

from datetime import timedelta
from uuid import UUID, uuid4

from services.intake.account import accounts, credentials, sessions
from services.intake.account.commands import (
    BecomeOperator,
    ChangePassword,
    ChoosePassword,
    ClaimAccount,
    GiveCodeAtTheCounter,
    GiveContact,
    GiveFirstCode,
    GivePasswordCode,
    OpenAccount,
    SetPassword,
)
from services.intake.account.domain import Account
from services.intake.account.first_operator import FirstOperator
from services.intake.account.grants import must_say_for_whom
from services.intake.account.refusals import (
    AccountThere,
    CodeNotAccepted,
    IdentityNotSeen,
    InstallationCodeNotAccepted,
    NoAccountYet,
    OldPasswordWrong,
    OperatorThere,
    PasswordCodeNotAccepted,
    UnknownAccount,
)
from services.intake.numbers import application_by_number
from shared.case.officials import UNKNOWN
from shared.case.read_case import case_of
from shared.case.representation import filed_by_another, representative_of
from shared.contracts.intake import Office, OfficialNamed, PasswordCodeGiven
from shared.contracts.personal import Personal
from shared.identity.digests import installation_code, one_time_code, same_code
from shared.identity.guessable import must_not_be_guessable
from shared.identity.passwords import hash_password, verify_password
from shared.identity.roles import Grant, Role
from shared.kernel.work import UnitOfWork
from shared.texts.languages import Language
from shared.web.commands import Acting

CODE_GOOD_FOR = timedelta(days=7)


async def open_account(work: UnitOfWork, _: Acting, secret: bytes, command: OpenAccount) -> str:
    """Raises ProviderMissing, UnknownProvider, BodyMissing, AccountThere."""
    for place, grant in enumerate(command.grants):
        await must_say_for_whom(work.log, grant, f"/grants/{place}")
    there = await accounts.by_number(work, secret, command.number)
    if command.must_be_new and there and not there.erased:
        raise AccountThere
    account = await accounts.open_for(work, secret, command.number)
    language = command.language or account.language
    account.call(Personal(person=account.account, text=command.name), language)
    for grant in command.grants:
        account.grant(grant)
    if command.email:
        await _give_contact(work, account, GiveContact(email=command.email, language=language))
    if command.password:
        await _set_password(work, account, command.password)
    await tell_name(work, account)
    work.save(account)
    return str(account.account)


async def open_by_certificate(work: UnitOfWork, secret: bytes, number: str, name: str, language: Language) -> str:
    """The account of this IIN or BIN, whose holder has just signed; a new one is called as the certificate has it."""
    account = await accounts.open_for(work, secret, number)
    if account.name is None:
        account.call(Personal(person=account.account, text=name), language)
    account.prove()
    work.save(account)
    return str(account.account)


async def grant_role(work: UnitOfWork, _: Acting, account: UUID, grant: Grant) -> str:
    """Raises ProviderMissing, UnknownProvider, BodyMissing."""
    await must_say_for_whom(work.log, grant)
    found = await accounts.by_id(work, account)
    found.grant(grant)
    await tell_name(work, found)
    work.save(found)
    return str(account)


async def revoke_role(work: UnitOfWork, _: Acting, account: UUID, grant: Grant) -> str:
    found = await accounts.by_id(work, account)
    found.revoke(grant)
    await tell_name(work, found)
    work.save(found)
    return str(account)


async def give_contact(work: UnitOfWork, _: Acting, account: UUID, command: GiveContact) -> str:
    found = await accounts.by_id(work, account)
    await _give_contact(work, found, command)
    work.save(found)
    return str(account)


async def set_password(work: UnitOfWork, _: Acting, account: UUID, command: SetPassword) -> str:
    found = await accounts.by_id(work, account)
    await _set_password(work, found, command.password)
    work.save(found)
    return str(account)


async def give_password_code(work: UnitOfWork, _: Acting, secret: bytes, command: GivePasswordCode) -> str:
    """Returns what the code is made of. Raises NoAccountYet."""
    account = await accounts.by_number(work, secret, command.number)
    if account is None or account.erased:
        raise NoAccountYet
    return code_for(work, account)


def code_for(work: UnitOfWork, account: Account) -> str:
    """A one-time code for a password; returns what it is made of."""
    code = uuid4()
    account.give_password_code(code, work.now + CODE_GOOD_FOR)
    work.save(account)
    return str(code)


async def give_code_at_the_counter(
    work: UnitOfWork, acting: Acting, application: UUID, command: GiveCodeAtTheCounter
) -> str:
    """It stands on the receipt, and the applicant is told who gave it, and to whom. Raises IdentityNotSeen, NotAtTheCounter,
    UnknownAccount where nobody acts for the applicant here."""
    case = await case_of(work, application)
    applicant, provider = case.registered.applicant.account, case.registered.provider
    acting.caller.must(Role.CHANCELLERY, provider=provider)
    acting.writes(work, Role.CHANCELLERY, provider=provider, on_behalf=applicant)
    if not command.identity_seen:
        raise IdentityNotSeen
    named = representative_of(case) if command.representative else None
    if command.representative and not (named and named.until and named.account):
        raise UnknownAccount
    account = await accounts.by_id(work, named.account if named and named.account else applicant)
    account.give_password_code(uuid4(), work.now + CODE_GOOD_FOR, application)
    work.save(account)
    names = [await accounts.name_of(work, known) or UNKNOWN for known in (acting.account, account.account)]
    clerk, holder = (Personal(person=case.person, text=name) for name in names)
    work.record(case.subject, PasswordCodeGiven(happened_at=work.now, clerk=clerk, holder=holder))
    return case.subject


async def give_first_code(work: UnitOfWork, _: Acting, secret: bytes, command: GiveFirstCode) -> str:
    """Returns what the code is made of. Raises IdentityNotSeen, NotAtTheCounter, NoNewcomer, AccountInUse."""
    if not command.identity_seen:
        raise IdentityNotSeen
    account, code = await accounts.open_for(work, secret, command.number), uuid4()
    account.give_first_code(code, work.now + CODE_GOOD_FOR)
    account.call(Personal(person=account.account, text=command.name), account.language)
    work.save(account)
    return str(code)


async def choose_password(work: UnitOfWork, secret: bytes, command: ChoosePassword) -> str:
    """All sessions end. Who filed has proved who they are, so the cabinet opens too. Raises PasswordCodeNotAccepted."""
    account = await accounts.by_number(work, secret, command.number)
    given = account.password_code if account else None
    if account is None or given is None or not account.takes(given, work.now):
        raise PasswordCodeNotAccepted
    if not same_code(command.code, one_time_code(secret, given.id)):
        raise PasswordCodeNotAccepted
    must_not_be_guessable(command.password)
    await _set_password(work, account, command.password)
    if (cases := (*account.applications, *account.represented)) and not account.claimed:
        account.claim(cases[-1])
    if given.first:
        account.prove()
    work.save(account)
    return str(account.account)


async def become_operator(work: UnitOfWork, secret: bytes, command: BecomeOperator, language: Language) -> str:
    """The installation's code is good until there is an operator. Who has a password already gives that one. Raises
    OperatorThere, InstallationCodeNotAccepted, OldPasswordWrong."""
    operated, _ = await accounts.offices_held(work.log.pool)
    if operated or await work.find(FirstOperator, FirstOperator.create_id()):
        raise OperatorThere
    if not same_code(command.code, installation_code(secret)):
        raise InstallationCodeNotAccepted
    account = await accounts.open_for(work, secret, command.number)
    if account.credential is None:
        must_not_be_guessable(command.password)
        await _set_password(work, account, command.password)
    elif not await _knows_password(work, account, command.password):
        raise OldPasswordWrong().about("/password")
    account.call(Personal(person=account.account, text=command.name), language)
    account.grant(Grant(role=Role.OPERATOR))
    await tell_name(work, account)
    work.save(FirstOperator(account.account))
    work.save(account)
    return str(account.account)


async def change_password(work: UnitOfWork, acting: Acting, command: ChangePassword) -> str:
    """The session in which it is changed goes on, all others end. An applicant who came by certificate and has none chooses the
    first, with which a phone logs in; an official has that from the operator's code. Raises OldPasswordWrong,
    SessionOver."""
    found = await accounts.by_id(work, acting.account)
    if (found.credential or found.offices) and not await _knows_password(work, found, command.old):
        raise OldPasswordWrong
    if not found.credential:  # the session is the only proof, and a token outlives it
        await sessions.account_of(work.log.pool, acting.caller.session)
    must_not_be_guessable(command.new, "/new")
    await _set_password(work, found, command.new)
    await sessions.trust(work.log.pool, found.account, acting.caller.session, found.credential)
    work.save(found)
    return str(found.account)


async def claim_account(work: UnitOfWork, secret: bytes, command: ClaimAccount) -> str:
    """With the code of the receipt, be it for the first time or to choose another password. Raises CodeNotAccepted for whatever
    of the three doesn't fit, and AlreadyClaimed.

    Whoever has a password already gives that one, and an official chooses it first: a receipt's code opens a cabinet, never
    somebody's account. The first code is the applicant's alone, and nobody's where another filed for them.
    """
    account = await accounts.by_number(work, secret, command.number)
    application = await application_by_number(work, command.application)
    if account is None or application is None or application not in (*account.applications, *account.represented):
        raise CodeNotAccepted
    given = account.password_code
    if given and same_code(command.code, one_time_code(secret, given.id)):
        return await choose_password(work, secret, ChoosePassword(**command.model_dump(exclude={"application"})))
    if not same_code(command.code, one_time_code(secret, application)) or application not in account.applications:
        raise CodeNotAccepted
    if filed_by_another(await case_of(work, application)):
        raise CodeNotAccepted
    account.claim(application)
    if account.credential is None and not account.offices:
        await _set_password(work, account, command.password)
    elif not await _knows_password(work, account, command.password):
        raise CodeNotAccepted
    work.save(account)
    return str(account.account)


async def tell_name(work: UnitOfWork, account: Account, *, held_office: bool = False) -> None:
    """Papers of other services name officials, also after they left, and whoever has something new to do is written to: each is
    told of once, and again when they are called otherwise or hold other offices. Who never held one is named to nobody."""
    told = [row for row in await work.facts(str(account.account)) if row.type == OfficialNamed.name()]
    last = work.read(OfficialNamed, max(told, key=lambda row: row.version)) if told else None
    if account.name is None or account.name.text is None or not (account.offices or last or held_office):
        return
    held = tuple(Office(role=g.role, provider=g.provider) for g in account.grants if g.provider)
    if last is None or (last.called, last.offices) != (account.name, held):
        work.record(str(account.account), OfficialNamed(happened_at=work.now, called=account.name, offices=held))


async def _give_contact(work: UnitOfWork, account: Account, command: GiveContact) -> None:
    await work.about(str(account.account))
    account.give_contact(Personal(person=account.account, text=command.email), command.language)


async def _knows_password(work: UnitOfWork, account: Account, password: str) -> bool:
    return await verify_password(await credentials.hash_of(work.log.pool, account.credential), password)


async def _set_password(work: UnitOfWork, account: Account, password: str) -> None:
    """The hash is kept first; it counts once the fact names it."""
    hashed = await hash_password(password)
    account.set_password(await credentials.keep(work.log.pool, account.account, hashed, account.credential))
