"""Rules and command handlers for the changes that a clerk at an office's counter may make to an applicant's account.

A person has one account for all providers, but a clerk acts for only one office. So a clerk can directly change only an
account that is used at that office and nowhere else. For any other account the clerk makes a request, which a second
official must confirm.
"""

from uuid import UUID, uuid4

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account import accounts
from services.intake.identity.account.commands import DecideCounterRequest, IssuePasswordCodeAtCounter
from services.intake.identity.account.domain import Account
from services.intake.identity.account.notices import save_account
from services.intake.identity.account.password_codes import PASSWORD_CODE_LIFETIME, CounterRequest, IdentifiedBy
from services.intake.identity.account.refusals import IdentityNotCheckedByClerk, UnknownAccount
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.case.people.representation import (
    get_representative,
    get_representative_name,
    iter_offices_that_may_read_case,
)
from shared.contracts.intake import PasswordCodeGiven
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

ROLES_THAT_CONFIRM_CLERK_REQUESTS = (Role.HEAD, Role.CHANCELLERY)
"""The roles of the officials who confirm or decline a clerk's request."""
ACCOUNTS_WITH_CLERK_REQUESTS_SQL = """select distinct stream from events
  where type = 'account.counter-asked' and data::jsonb ->> 'office' = any($1::text[])
    and (data::jsonb ->> 'until')::timestamptz >= $2"""

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


def get_office_that_registered_case(case: Case) -> str:
    """Return the office at whose counter the application was registered."""
    return case.registered.received_by or case.registered.provider


async def is_account_used_outside_office(work: UnitOfWork, account: Account, office: str) -> bool:
    """Return whether the account is also used outside this office, so that one clerk must not change it alone.

    That is so if the holder is an official, or has a case that this office cannot read. It is also so if the holder's
    identity was checked in any other way than at the counters that serve this office.
    """
    if account.official_roles or (account.is_in_use and account.identified_by is not IdentifiedBy.COUNTER):
        return True
    await work.prefetch_events(map(str, account.related_application_ids))
    cases = [await load_case(work, application) for application in account.related_application_ids]
    vouching_offices = set(account.counter_scope.offices if account.counter_scope else ())
    return bool(vouching_offices - {office, *map(get_office_that_registered_case, cases)}) or any(
        office not in iter_offices_that_may_read_case(case) for case in cases
    )


async def set_account_name_from_application(
    work: UnitOfWork, account: Account, name: str, language: Language, office: str | None
) -> None:
    """Set the account holder's name to the name in an application.

    An existing name is kept if the account is also used outside `office`, or if `office` is None. `office` is the
    office that checked the name. The application always keeps its own spelling.
    """
    if account.name is not None:
        is_unchanged = (account.name.text, account.language) == (name, language)
        if is_unchanged or office is None or await is_account_used_outside_office(work, account, office):
            return
    account.set_name(Personal(person=account.account, text=name), language)


async def copy_corrected_name_to_account(work: UnitOfWork, acting: ActorContext, case: Case, name: str) -> None:
    """Copy a name that was corrected in a case to the applicant's account.

    If the account is also used outside this office, only make a request that a second official must confirm. An
    official's account is left unchanged, because only the operator may rename an official.
    """
    account, office = await accounts.load_account_by_id(work, case.person), case.registered.provider
    if account.official_roles or (account.name and account.name.text == name):
        return
    new_name = Personal(person=account.account, text=name)
    if await is_account_used_outside_office(work, account, office):
        account.make_counter_request(_build_request_to_change_account(work, acting, case)._replace(name=new_name))
    else:
        account.set_name(new_name, account.language)
    await save_account(work, account)


async def issue_password_code_at_counter(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: IssuePasswordCodeAtCounter
) -> str:
    """Issue a one-time code with which the applicant or their representative sets a password.

    The code is printed on the application's receipt. If the holder can already log in and also uses the account outside
    this office, the code sets a password only after a second official has confirmed it.

    Raise IdentityNotCheckedByClerk or ClerkCannotIssueCodeToOfficial. Raise UnknownAccount if the code is for a
    representative and the case has no representative with an account.
    """
    case = await load_case(work, application)
    applicant, provider = case.registered.applicant.account, case.registered.provider
    acting.caller.require_service_provider_role(Role.CHANCELLERY, provider=provider)
    acting.set_actor_role(work, Role.CHANCELLERY, provider=provider, on_behalf=applicant)
    require_no_annulment_request(case)
    if not command.identity_seen:
        raise IdentityNotCheckedByClerk
    representative = get_representative(case) if command.representative else None
    if command.representative and not (representative and representative.until and representative.account):
        raise UnknownAccount
    account = await accounts.load_account_by_id(
        work, representative.account if representative and representative.account else applicant
    )
    request = _build_request_to_change_account(work, acting, case)
    if account.is_in_use and await is_account_used_outside_office(work, account, provider):
        account.make_counter_request(request)
        await save_account(work, account)
    else:
        account.issue_password_code(request.id, request.until, application, offices=(provider,))
        await save_account(work, account)
        await _emit_password_code_given_event(work, case, acting.account, account)
    return case.subject


@router.command(
    "/applications/{application}/counter-requests/confirmations",
    "Confirm a colleague's request to replace an account's password or name",
    roles=ROLES_THAT_CONFIRM_CLERK_REQUESTS,
    name="confirm_counter_request",
)
async def confirm_request(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: DecideCounterRequest
) -> str:
    """Confirm a clerk's request to rename an account or issue a password code, and make that change.

    Raise CounterRequestNotOpen or SecondOfficialMustConfirm.
    """
    case, account = await _load_case_and_account_for_second_official(work, acting, application, command)
    request = account.confirm_counter_request(command.request, application, acting.account, work.now)
    await save_account(work, account)
    if request.name is None:
        await _emit_password_code_given_event(work, case, request.clerk, account)
    return case.subject


@router.command(
    "/applications/{application}/counter-requests/refusals",
    "Decline or withdraw a request to replace an account's password or name",
    roles=ROLES_THAT_CONFIRM_CLERK_REQUESTS,
    name="decline_counter_request",
)
async def decline_request(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: DecideCounterRequest
) -> str:
    """Close a clerk's request without changing the account. Raise CounterRequestNotOpen."""
    case, account = await _load_case_and_account_for_second_official(work, acting, application, command)
    account.decline_counter_request(command.request, application, work.now)
    await save_account(work, account)
    return case.subject


async def list_open_requests_to_change_accounts(
    work: UnitOfWork, caller: Caller
) -> list[tuple[Account, CounterRequest]]:
    """Return the clerks' undecided requests to change accounts, at the providers where the caller may confirm them.

    The oldest request comes first.
    """
    offices = [
        grant.provider for grant in caller.grants if grant.role in ROLES_THAT_CONFIRM_CLERK_REQUESTS and grant.provider
    ]
    rows = await work.store.pool.fetch(ACCOUNTS_WITH_CLERK_REQUESTS_SQL, offices, work.now) if offices else []
    await work.prefetch_events((), [row["stream"] for row in rows])
    holders = [await work.load_aggregate(Account, row["stream"]) for row in rows]
    found = [(a, request) for a in holders for request in a.list_open_requests(work.now) if request.office in offices]
    return sorted(found, key=lambda pair: pair[1].until)


def _build_request_to_change_account(work: UnitOfWork, acting: ActorContext, case: Case) -> CounterRequest:
    until = work.now + PASSWORD_CODE_LIFETIME
    return CounterRequest(uuid4(), case.application, case.registered.provider, acting.account, until)


async def _load_case_and_account_for_second_official(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: DecideCounterRequest
) -> tuple[Case, Account]:
    case = await load_case(work, application)
    provider, representative = case.registered.provider, get_representative(case)
    if not any(acting.caller.has_role(role, provider=provider) for role in ROLES_THAT_CONFIRM_CLERK_REQUESTS):
        raise CallerLacksRoleInGovernmentOffice(role=Role.HEAD)
    acting.set_actor_role(work, *ROLES_THAT_CONFIRM_CLERK_REQUESTS, provider=provider)
    holder = await accounts.load_account_by_id(work, case.person)
    if command.request not in holder.counter_requests and representative and representative.account:
        holder = await accounts.load_account_by_id(work, representative.account)
    return case, holder


async def _emit_password_code_given_event(work: UnitOfWork, case: Case, clerk: UUID, account: Account) -> None:
    """Emit an event in the case that tells the applicant which clerk issued a one-time password code, and who received it."""
    names = await accounts.find_account_holder_name(work, clerk), get_account_holder_name_in_case(case, account)
    clerk_name, holder_name = (Personal(person=case.person, text=name or UNKNOWN_NAME_PLACEHOLDER) for name in names)
    event = PasswordCodeGiven(happened_at=work.now, clerk=clerk_name, holder=holder_name)
    work.record_integration_event(case.subject, event)


def get_account_holder_name_in_case(case: Case, account: Account) -> str | None:
    """Return the name of the applicant or representative as this case states it.

    A clerk is not shown the name stored in the account, because that name may come from another provider's case.
    """
    representative = get_representative(case)
    if representative and representative.account == account.account:
        return get_representative_name(case, representative)
    return case.corrected_fields.get("applicant.name", case.registered.applicant.name.text)
