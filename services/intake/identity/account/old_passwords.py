"""Limits the passwords that were set with a clerk's code before 1.0, when such a password opened every office's cases."""

from uuid import UUID, uuid4

from pydantic_core import from_json

from services.intake.identity.account.counter import get_office_that_registered_case
from services.intake.identity.account.domain import Account
from services.intake.identity.account.draft_store import list_ids_of_submitted_unfiled_drafts
from services.intake.identity.account.notices import save_account
from services.intake.identity.account.password_codes import IdentifiedBy
from services.intake.identity.account.password_history import CounterPassword, PasswordHistory, read_password_history
from shared.case.loading import load_case
from shared.case.people.representation import is_case_within_login_scope
from shared.contracts.counter_scope import CounterScope
from shared.contracts.intake import ContactsLimited
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow

MAX_APPLICATIONS_IN_SCOPE = 30
"""The scope is part of the access token, which must fit into a cookie."""
UNLIMITED_ACCOUNTS_SQL = """select distinct stream from events activated
  where type = 'account.claimed' and stream > $1 and (
    select type = 'account.password-set' from events where stream = activated.stream and (
      type in ('account.password-limited', 'account.erased')
      or type = 'account.password-set' and data::jsonb ->> 'counter_scope' is null
        and coalesce(data::jsonb ->> 'identified_by', 'counter') = 'counter'
    ) order by version desc limit 1
  ) order by stream limit 200"""
OFFICES_OF_CLERK_SQL = """select office from (
  select distinct on (office) role.data::jsonb #>> '{grant,provider}' as office, role.type from events clerk
  join events role on role.stream = clerk.stream and role.type in ('account.granted', 'account.revoked')
  where clerk.type in ('account.opened', 'account.opened-anew') and clerk.data::jsonb ->> 'account' = $1
    and role.position < $2 and role.data::jsonb #>> '{grant,role}' = 'chancellery'
  order by office, role.version desc
) latest where type = 'account.granted'"""


async def limit_old_counter_passwords(work: UnitOfWork, after_stream: str) -> str:
    """Limit one batch to the clerk's office, and return its last stream, or an empty string if there was nothing left.

    An official's password is cancelled, as the first role does today, unless they have changed it. An operator's is
    left alone, because there may be nobody to issue a new code.
    """
    streams = [row["stream"] for row in await work.store.pool.fetch(UNLIMITED_ACCOUNTS_SQL, after_stream)]
    await work.prefetch_events((), streams)
    submitted = await list_ids_of_submitted_unfiled_drafts(work.store.pool) if streams else []
    for stream in streams:
        account = await work.load_aggregate(Account, stream)
        roles = account.official_roles
        if Role.OPERATOR in roles or (roles and account.identified_by is not IdentifiedBy.COUNTER):
            continue
        history = read_password_history(await work.store.read_stream(stream))
        if history.current or any(history.contacts):
            drafts = [draft for draft, holder in submitted if holder == account.account]
            await _limit_account(work, account, history, drafts)
    return streams[-1] if streams else ""


async def _limit_account(work: UnitOfWork, account: Account, history: PasswordHistory, drafts: list[UUID]) -> None:
    scope = await _build_scope(work, history.current, drafts) if history.current else None
    contacts: list[CounterScope | None] = []
    for password in history.contacts:
        if password is None or password is history.current:
            contacts.append(scope if password else None)
        else:
            offices = () if password.is_annulled else await _list_offices_of_clerk(work, password.source)
            contacts.append(CounterScope(offices=offices, key=uuid4()))
    account.limit_counter_password(scope, tuple(contacts))
    await work.load_stream_version_before_append(str(account.account))
    if any(contacts):
        event = ContactsLimited(happened_at=work.now, scopes=tuple(contacts))
        work.record_integration_event(str(account.account), event)
    if account.official_roles:
        account.cancel_credentials_from_counter()
    await save_account(work, account)


async def _build_scope(work: UnitOfWork, password: CounterPassword, submitted_drafts: list[UUID]) -> CounterScope:
    scope = CounterScope(offices=await _list_offices_of_clerk(work, password.source), key=uuid4())
    cases = [await load_case(work, application) for application in password.applications]
    online = [
        case.application
        for case in cases
        if case.registered.channel == "portal" and not is_case_within_login_scope(case, scope)
    ]
    return scope.model_copy(update={"applications": (*online, *submitted_drafts)[-MAX_APPLICATIONS_IN_SCOPE:]})


async def _list_offices_of_clerk(work: UnitOfWork, source: EventRow) -> tuple[str, ...]:
    """Return the office that printed the receipt, or the provider for a code that was issued later in that case.

    A newcomer's code names no case, so the result is then the offices at which its clerk worked.
    """
    if application := from_json(source.data).get("application"):
        case = await load_case(work, application)
        return (
            get_office_that_registered_case(case) if source.type == "account.claimed" else case.registered.provider,
        )
    rows = await work.store.pool.fetch(OFFICES_OF_CLERK_SQL, from_json(source.meta)["account"], source.position)
    return tuple(row["office"] for row in rows)
