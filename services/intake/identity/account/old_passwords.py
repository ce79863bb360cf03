"""Limits the passwords that were set with a clerk's code before 1.0, when such a password opened every office's cases.

Their events do not say where a password came from, so that is read from the events around them and from their authors.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from uuid import UUID, uuid4

from pydantic_core import from_json

from services.intake.identity.account.counter import get_office_that_registered_case
from services.intake.identity.account.domain import Account
from services.intake.identity.account.draft_store import list_ids_of_submitted_unfiled_drafts
from services.intake.identity.account.notices import save_account
from services.intake.identity.account.password_codes import IdentifiedBy
from shared.case.loading import load_case
from shared.case.people.representation import is_case_within_login_scope
from shared.contracts.counter_scope import CounterScope
from shared.contracts.intake import CabinetAccessChanged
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
  ) and (
    select type = 'account.password-set' and coalesce(data::jsonb ->> 'identified_by', 'counter') = 'counter'
    from events where stream = activated.stream and type in ('account.password-set', 'account.password-voided')
    order by version desc limit 1
  ) order by stream limit 200"""
OFFICES_OF_CLERK_SQL = """select office from (
  select distinct on (office) role.data::jsonb #>> '{grant,provider}' as office, role.type from events clerk
  join events role on role.stream = clerk.stream and role.type in ('account.granted', 'account.revoked')
  where clerk.type in ('account.opened', 'account.opened-anew') and clerk.data::jsonb ->> 'account' = $1
    and role.position < $2 and role.data::jsonb #>> '{grant,role}' = 'chancellery'
  order by office, role.version desc
) latest where type = 'account.granted'"""


@dataclass
class CounterPassword:
    """`source` is the event of the receipt or of the clerk's code, and `applications` were filed since.

    `contacts` counts the holder's latest unlimited addresses that were entered with this or an earlier counter's
    password. The last `newest_contacts` of them came after any address that the operator entered.
    """

    source: EventRow
    contacts: int = 0
    newest_contacts: int = 0
    applications: list[UUID] = field(default_factory=list)


async def limit_old_counter_passwords(work: UnitOfWork, after_stream: str) -> str:
    """Limit one batch to the clerk's office, and return its last stream, or an empty string if there was nothing left.

    A password that has replaced an old one has its scope already, and passes it to the old one's addresses.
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
        if password := find_counter_password(await work.store.read_stream(stream), account.account):
            drafts = [draft for draft, holder in submitted if holder == account.account]
            scope = account.counter_scope or await _build_scope(work, password, drafts)
            await _limit_password(work, account, password, scope)
    return streams[-1] if streams else ""


def find_counter_password(rows: Iterable[EventRow], holder: UUID) -> CounterPassword | None:
    """Return the account's current password if it was chosen with a clerk's code, or changed from such a one."""
    password = code = receipt = None
    has_password = False
    contacts = newest_contacts = 0
    for row in rows:
        data, author = from_json(row.data), from_json(row.meta)
        match row.type:
            case "account.opened-anew":
                password, has_password, contacts, newest_contacts = None, False, 0, 0
            case "account.password-voided":
                password, has_password = None, False
            case "account.password-code-given":
                code = row if data.get("application") or data.get("first") else None
            case "account.password-set":
                if not author.get("account"):
                    source = receipt or code
                    password = CounterPassword(source) if source else None
                elif author["role"] == Role.OPERATOR:
                    password = None
                has_password = True
            case "account.contact-given" if not data.get("counter_scope"):
                if author.get("account") != str(holder):
                    newest_contacts = 0
                elif password:
                    contacts += 1
                    newest_contacts += 1
                else:
                    contacts = newest_contacts = 0
            case "account.applied" if password:
                password.applications.append(UUID(data["application"]))
        receipt = row if row.type == "account.claimed" and data.get("application") and not has_password else None
    return password and replace(password, contacts=contacts, newest_contacts=newest_contacts)


async def _build_scope(work: UnitOfWork, password: CounterPassword, submitted_drafts: list[UUID]) -> CounterScope:
    scope = CounterScope(offices=await _list_offices_of_clerk(work, password.source), key=uuid4())
    cases = [await load_case(work, application) for application in password.applications]
    online = [
        case.application
        for case in cases
        if case.registered.channel == "portal" and not is_case_within_login_scope(case, scope)
    ]
    return scope.model_copy(update={"applications": (*online, *submitted_drafts)[-MAX_APPLICATIONS_IN_SCOPE:]})


async def _limit_password(work: UnitOfWork, account: Account, password: CounterPassword, scope: CounterScope) -> None:
    account.limit_counter_password(scope, password.newest_contacts)
    await work.load_stream_version_before_append(str(account.account))
    event = CabinetAccessChanged(happened_at=work.now, counter_scope=scope, limited_contacts=password.contacts)
    work.record_integration_event(str(account.account), event)
    if account.official_roles:
        account.cancel_credentials_from_counter()
    await save_account(work, account)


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
