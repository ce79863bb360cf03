"""Searches a provider's payments for signs of diverted money, such as a changed or shared bank account.

Each request searches the event store, because no read model holds bank accounts. The search therefore covers data of
earlier releases too, and finds nothing about a person whose data was erased.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from datetime import timedelta
from typing import NamedTuple
from uuid import UUID

from asyncpg import Record

from shared.identity.digests import compute_keyed_digest
from shared.kernel.commands.unit_of_work import UnitOfWork

MAX_AGE_OF_REVIEWED_RECIPIENT_LISTS = timedelta(days=730)
"""How far back lists of recipients are searched for bank accounts that several people share.

The search is limited because each list can have 200,000 lines.
"""
RECIPIENT_BATCHES_PER_QUERY = 20
BELONGS_TO_PROVIDER_SQL = """(select data::jsonb ->> 'provider' from events
    where subject = application and type = 'ApplicationRegistered' limit 1) = $1"""
"""The SQL condition that `application` belongs to the provider `$1`.

Queries apply it last, after an index has narrowed the search to a few events.
"""
JOIN_ENTITLEMENT_SQL = """cross join lateral (
    select data::jsonb ->> 'application' as application, substr(stream, length('entitlement:') + 1) as key,
      data::jsonb #> '{share,of}' as listed
    from events granted where granted.stream = found.stream and version = 1 limit 1
  ) entitlement"""
FROM_PAYMENT_DETAILS_EVENTS_SQL = (
    f"events found {JOIN_ENTITLEMENT_SQL} where type in ('entitlement.account-named', 'entitlement.details-set')"
)
CHANGED_PAYMENT_DETAILS_SQL = f"""select application::uuid, key::uuid from (
    select application, key, at from {FROM_PAYMENT_DETAILS_EVENTS_SQL}
    union all
    select subject, subject, at from events where type = 'PaymentDetailsChanged'
  ) changes where {BELONGS_TO_PROVIDER_SQL} group by application, key order by max(at) desc, key limit $2 offset $3"""
REPEATED_PAYMENTS_SQL = f"""select application::uuid, key::uuid
  from (select stream, min(version) as returned from events where type = 'entitlement.sent-back' group by stream) found
  join events paid on paid.stream = found.stream and paid.version > returned and paid.type = 'entitlement.paid'
  {JOIN_ENTITLEMENT_SQL} where {BELONGS_TO_PROVIDER_SQL}
  group by application, key order by max(paid.at) desc, key limit $2 offset $3"""
BANK_ACCOUNT_COLUMNS_SQL = """application::uuid, (account ->> 'person')::uuid as person,
  account ->> 'sealed' as account, name ->> 'sealed' as name"""
ENTERED_BANK_ACCOUNTS_SQL = f"""select {BANK_ACCOUNT_COLUMNS_SQL} from (
    select subject as application, data::jsonb #> '{{payment,iban}}' as account, null::jsonb as name from events
    where type in ('PaymentDetailsChanged', 'ApplicantDetailsGiven')
      and (type = 'PaymentDetailsChanged' or data::jsonb ->> 'corrected_by' is null)
    union all
    select application, coalesce(data::jsonb -> 'account', data::jsonb #> '{{change,payment,iban}}'), listed -> 'name'
    from {FROM_PAYMENT_DETAILS_EVENTS_SQL}
  ) accounts where account ? 'sealed' and {BELONGS_TO_PROVIDER_SQL}"""
RECENT_RECIPIENT_BATCHES_SQL = f"""select application || ':' || generate_series(1, (data::jsonb ->> 'parts')::int) as subject
  from (select subject as application, data from events where type = 'PeopleProposed') lists
  where (data::jsonb ->> 'happened_at')::timestamptz > $2 and {BELONGS_TO_PROVIDER_SQL}"""
BANK_ACCOUNTS_ON_RECIPIENT_LISTS_SQL = f"""select {BANK_ACCOUNT_COLUMNS_SQL} from (
    select split_part(subject, ':', 1) as application, person -> 'account' as account, person -> 'name' as name
    from events, jsonb_array_elements(data::jsonb -> 'people') person
    where subject = any($1::text[]) and type = 'PeopleListed'
  ) accounts where account ? 'sealed'"""


class BankAccountHolder(NamedTuple):
    """A person for whom a bank account was entered.

    `account` and `name` are encrypted. `name` is None if the person is the applicant of `application`.
    """

    application: UUID
    person: UUID
    account: str
    name: str | None


async def query_recipients_with_suspicious_payments(
    work: UnitOfWork, sql: str, provider: str, limit: int, skip: int
) -> list[tuple[UUID, UUID]]:
    """Return one page of the recipients whose payment details changed, or who were paid twice, depending on the given SQL.

    Each finding is an application id with an entitlement key. The newest comes first.
    """
    return [(row["application"], row["key"]) for row in await work.store.pool.fetch(sql, provider, limit, skip)]


async def find_bank_accounts_shared_by_people(
    work: UnitOfWork, secret: bytes, provider: str
) -> list[list[BankAccountHolder]]:
    """Return a group of people for each bank account that was entered for more than one person, largest group first.

    Accounts that were later replaced count too, because a thief may restore the true account after a payment. Accounts
    are compared by keyed digest, so that only a few are held decrypted at any time.
    """
    holders: dict[str, dict[UUID, BankAccountHolder]] = {}
    async for rows in _iter_encrypted_bank_accounts(work, provider):
        keys = await work.vault.load_keys(row["person"] for row in rows)
        for holder in (BankAccountHolder(*row) for row in rows):
            if iban := keys.open(holder.person, holder.account):
                holders.setdefault(compute_keyed_digest(secret, "account", iban), {})[holder.person] = holder
        await asyncio.sleep(0)
    groups = sorted((-len(group), digest) for digest, group in holders.items() if len(group) > 1)
    return [list(holders[digest].values()) for _, digest in groups]


async def _iter_encrypted_bank_accounts(work: UnitOfWork, provider: str) -> AsyncIterator[Sequence[Record]]:
    pool = work.store.pool
    yield await pool.fetch(ENTERED_BANK_ACCOUNTS_SQL, provider)
    batches = [
        row["subject"]
        for row in await pool.fetch(
            RECENT_RECIPIENT_BATCHES_SQL, provider, work.now - MAX_AGE_OF_REVIEWED_RECIPIENT_LISTS
        )
    ]
    for start in range(0, len(batches), RECIPIENT_BATCHES_PER_QUERY):
        yield await pool.fetch(
            BANK_ACCOUNTS_ON_RECIPIENT_LISTS_SQL, batches[start : start + RECIPIENT_BATCHES_PER_QUERY]
        )
