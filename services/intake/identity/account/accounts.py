"""Look up and open accounts in the event store.

An account's stream is named by the keyed digest of its IIN or BIN. Lookups by id and by role use indexes.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from uuid import UUID, uuid4

from services.intake.identity.account.domain import Account
from services.intake.identity.account.refusals import UnknownAccount
from shared.contracts.personal import Personal
from shared.identity.digests import compute_iin_or_bin_digest
from shared.identity.roles import AccountRoleGrant
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.event_store import Conflict

EVENT_STREAM_BY_ACCOUNT_ID_SQL = (
    "select stream from events where type in ('account.opened', 'account.opened-anew')"
    " and data::jsonb ->> 'account' = $1"
)
ROLE_HOLDERS_SQL = (
    "select distinct stream from unnest($1::text[], $2::text[], $3::uuid[]) asked(role, provider, body)"
    " join events on type = 'account.granted' and data::jsonb #>> '{grant,body}' is not distinct from asked.body::text"
    " and data::jsonb #>> '{grant,role}' = asked.role and data::jsonb #>> '{grant,provider}' is not distinct from asked.provider"
)
STAFFING_STATUS_SQL = (
    "select count(*) filter (where data::jsonb #>> '{grant,role}' = 'operator') > 0 as operator, count(*) > 0 as officials"
    " from events where type = 'account.granted' and data::jsonb #>> '{grant,role}' <> 'applicant'"
)
OFFICIALS_MISSING_FROM_EVENTS_SQL = """
select distinct opened.stream from events granted
  join events opened on opened.stream = granted.stream and opened.type in ('account.opened', 'account.opened-anew')
  where granted.type = 'account.granted' and granted.data::jsonb #>> '{grant,role}' <> 'applicant' and not exists(
    select from events told where told.subject = opened.data::jsonb ->> 'account' and told.type = 'OfficialNamed'
      and jsonb_typeof(told.data::jsonb -> 'offices') = 'array' and jsonb_typeof(told.data::jsonb -> 'number') = 'object'
  )"""


def account_stream_id(secret: bytes, number: str) -> str:
    return Account.create_id(compute_iin_or_bin_digest(secret, number))


async def find_account_by_iin_or_bin(work: UnitOfWork, secret: bytes, number: str) -> Account | None:
    """Return the account with this IIN or BIN, even if it was erased, or None if there is none."""
    return await work.find_aggregate(Account, account_stream_id(secret, number))


async def load_account_by_id(work: UnitOfWork, account: UUID) -> Account:
    """Load the account with this id.

    Raise UnknownAccount if there is none, or if the person was erased and their IIN or BIN has a new account.
    """
    aggregate = await load_account_by_current_or_former_id(work, account)
    if aggregate.account != account:
        raise UnknownAccount
    return aggregate


async def find_account_holder_name(work: UnitOfWork, account: UUID | None) -> str | None:
    """Return the account holder's name, or None if it is unknown.

    Without a name, a generated document shows a blank line where the name can be written by hand.
    """
    with suppress(UnknownAccount):
        name = (await load_account_by_id(work, account)).name if account else None
        return name.text if name else None
    return None


async def load_account_by_current_or_former_id(work: UnitOfWork, account: UUID) -> Account:
    """Load the account that has this id or had it before an erasure. Raise UnknownAccount if there is none."""
    stream = await work.store.pool.fetchval(EVENT_STREAM_BY_ACCOUNT_ID_SQL, str(account))
    aggregate = await work.find_aggregate(Account, stream) if stream else None
    if aggregate is None:
        raise UnknownAccount
    return aggregate


async def list_role_holders(work: UnitOfWork, *grants: AccountRoleGrant) -> list[Account]:
    """Return the accounts that hold any of the given role grants.

    A grant is one role at one service provider (government office) or body.
    """
    columns = [g.role for g in grants], [g.provider for g in grants], [g.body for g in grants]
    streams = [row["stream"] for row in await work.store.pool.fetch(ROLE_HOLDERS_SQL, *columns)]
    await work.prefetch_events((), streams)
    candidates = [await work.load_aggregate(Account, stream) for stream in streams]
    return [account for account in candidates if not {*grants}.isdisjoint(account.grants)]


async def fetch_staffing_status(pool: DbPool) -> tuple[bool, bool]:
    """Return two flags: whether the operator role was ever granted, and whether any official role was."""
    row = await pool.fetchrow(STAFFING_STATUS_SQL)
    assert row is not None  # the query always returns one row
    return row["operator"], row["officials"]


async def list_officials_missing_from_events(work: UnitOfWork) -> list[Account]:
    """Return the current and former officials whose roles or IIN no `OfficialNamed` event has yet told the other services."""
    streams = [row["stream"] for row in await work.store.pool.fetch(OFFICIALS_MISSING_FROM_EVENTS_SQL)]
    await work.prefetch_events((), streams)
    return [await work.load_aggregate(Account, stream) for stream in streams]


async def find_or_generate_person_id(work: UnitOfWork, secret: bytes, number: str) -> UUID:
    """Return the person id for this IIN or BIN, or a new unused id if the person is unknown or erased."""
    account = await find_account_by_iin_or_bin(work, secret, number)
    return account.account if account and not account.erased else uuid4()


async def get_or_open_accounts(
    work: UnitOfWork, secret: bytes, numbers: Sequence[str], listed_in: tuple[UUID, int] | None = None
) -> list[Account]:
    """Return the accounts with these IINs, opening any that do not exist. The caller must save them.

    `listed_in` is the application and part of a list of recipients. If it is given, each account records it.

    Raise Conflict if one of the people is erased concurrently.
    """
    holders = [compute_iin_or_bin_digest(secret, number) for number in numbers]
    by_holder = await get_or_open_accounts_by_holder(work, dict(zip(holders, numbers, strict=True)), listed_in)
    return [by_holder[holder] for holder in holders]


async def get_or_open_accounts_by_holder(
    work: UnitOfWork, numbers_by_holder: Mapping[str, str], listed_in: tuple[UUID, int] | None = None
) -> dict[str, Account]:
    """Do the same for a caller that has the digests of the IINs, but not the installation's secret."""
    streams = [Account.create_id(holder) for holder in numbers_by_holder]
    await work.prefetch_events((), streams)
    existing = [await work.find_aggregate(Account, stream) for stream in streams]
    persons = [account.account if account and not account.erased else uuid4() for account in existing]
    new_persons = [
        person for person, account in zip(persons, existing, strict=True) if account is None or account.erased
    ]
    await work.vault.create_keys(new_persons)
    await work.load_person_keys(persons)
    if not all(work.key_ring.has_key(person) for person in persons):
        raise Conflict
    entries = zip(numbers_by_holder, numbers_by_holder.values(), persons, existing, strict=True)
    return {entry[0]: _open_or_reopen_account(*entry, listed_in) for entry in entries}


def _open_or_reopen_account(
    holder: str, number: str, person: UUID, existing: Account | None, listed_in: tuple[UUID, int] | None = None
) -> Account:
    personal_number = Personal(person=person, text=number)
    if existing is None:
        return Account(holder=holder, account=person, number=personal_number, listed_in=listed_in)
    existing.reopen_erased_account(person, personal_number)
    if listed_in:
        existing.record_recipient_list_entry(*listed_in)
    return existing


async def get_or_open_account(work: UnitOfWork, secret: bytes, number: str, person: UUID | None = None) -> Account:
    """Return the account with this IIN or BIN, or open a new one with its own encryption key.

    The caller must save the account. `person` is the id for a new account: pass the id that `find_or_generate_person_id`
    returned in this unit of work. The two calls agree, because a unit of work reads each stream only once. If another
    command opens the same account meanwhile, this command fails at commit.

    Raise Conflict if the person was erased between reading the account and reading its key.
    """
    existing = await find_account_by_iin_or_bin(work, secret, number)
    if existing and not existing.erased:
        if not work.key_ring.has_key(existing.account):
            raise Conflict
        return existing
    person = person or uuid4()
    await work.create_person_key(person)
    return _open_or_reopen_account(compute_iin_or_bin_digest(secret, number), number, person, existing)
