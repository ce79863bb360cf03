"""Accounts in the log: by number through the keyed digest that names the stream, by id and by role through indexes."""

from collections.abc import Sequence
from contextlib import suppress
from uuid import UUID, uuid4

from services.intake.account.domain import Account
from services.intake.account.refusals import UnknownAccount
from shared.contracts.personal import Personal
from shared.identity.digests import holder_of
from shared.identity.roles import Grant
from shared.kernel.log import Conflict
from shared.kernel.pool import DbPool
from shared.kernel.work import UnitOfWork

BY_ID = (
    "select stream from events where type in ('account.opened', 'account.opened-anew')"
    " and data::jsonb ->> 'account' = $1"
)
HOLDERS = (
    "select distinct stream from unnest($1::text[], $2::text[]) asked(role, provider) join events on type = 'account.granted'"
    " and data::jsonb #>> '{grant,role}' = asked.role and data::jsonb #>> '{grant,provider}' = asked.provider"
)
OFFICES = (
    "select count(*) filter (where data::jsonb #>> '{grant,role}' = 'operator') > 0 as operator, count(*) > 0 as officials"
    " from events where type = 'account.granted' and data::jsonb #>> '{grant,role}' <> 'applicant'"
)
UNTOLD = """
select distinct opened.stream from events granted
  join events opened on opened.stream = granted.stream and opened.type in ('account.opened', 'account.opened-anew')
  where granted.type = 'account.granted' and granted.data::jsonb #>> '{grant,role}' <> 'applicant' and not exists(
    select from events told where told.subject = opened.data::jsonb ->> 'account' and told.type = 'OfficialNamed'
      and jsonb_typeof(told.data::jsonb -> 'offices') = 'array'
  )"""


def stream_of(secret: bytes, number: str) -> str:
    return Account.create_id(holder_of(secret, number))


async def by_number(work: UnitOfWork, secret: bytes, number: str) -> Account | None:
    """The account of this IIN or BIN, erased ones included."""
    return await work.find(Account, stream_of(secret, number))


async def by_id(work: UnitOfWork, account: UUID) -> Account:
    """Raises UnknownAccount, also for a person erased whose number has been opened anew."""
    found = await ever(work, account)
    if found.account != account:
        raise UnknownAccount
    return found


async def name_of(work: UnitOfWork, account: UUID | None) -> str | None:
    """None where nobody knows it: on a paper there is a line to write it on."""
    with suppress(UnknownAccount):
        name = (await by_id(work, account)).name if account else None
        return name.text if name else None
    return None


async def ever(work: UnitOfWork, account: UUID) -> Account:
    """The account that has this id, or had it before an erasure. Raises UnknownAccount."""
    stream = await work.log.pool.fetchval(BY_ID, str(account))
    found = await work.find(Account, stream) if stream else None
    if found is None:
        raise UnknownAccount
    return found


async def holding(work: UnitOfWork, *grants: Grant) -> list[Account]:
    """Those that hold any of these roles for its provider."""
    asked = [grant.role for grant in grants], [grant.provider for grant in grants]
    streams = [row["stream"] for row in await work.log.pool.fetch(HOLDERS, *asked)]
    await work.expect((), streams)
    found = [await work.load(Account, stream) for stream in streams]
    return [account for account in found if not {*grants}.isdisjoint(account.grants)]


async def offices_held(pool: DbPool) -> tuple[bool, bool]:
    """Whether anybody was ever made operator, and whether anybody was given any office."""
    row = await pool.fetchrow(OFFICES)
    assert row is not None  # the query always returns one row
    return row["operator"], row["officials"]


async def unnamed_officials(work: UnitOfWork) -> list[Account]:
    """Those who hold an office, or held one, and of whom no other service was told, or not which they hold."""
    streams = [row["stream"] for row in await work.log.pool.fetch(UNTOLD)]
    await work.expect((), streams)
    return [await work.load(Account, stream) for stream in streams]


async def person_of(work: UnitOfWork, secret: bytes, number: str) -> UUID:
    """Who this IIN or BIN is, or, for one not known yet, a new id that nothing was written under."""
    found = await by_number(work, secret, number)
    return found.account if found and not found.erased else uuid4()


async def open_all(work: UnitOfWork, secret: bytes, numbers: Sequence[str]) -> list[Account]:
    """The accounts of these IINs, each opened if there is none; to be saved by the caller. Raises Conflict as `open_for` does."""
    streams = [stream_of(secret, number) for number in numbers]
    await work.expect((), streams)
    found = [await work.find(Account, stream) for stream in streams]
    persons = [account.account if account and not account.erased else uuid4() for account in found]
    new = [person for person, account in zip(persons, found, strict=True) if account is None or account.erased]
    await work.vault.create_all(new)
    await work.learn_persons(persons)
    if not all(work.keys.of(person) for person in persons):
        raise Conflict
    return [_opened(secret, *one) for one in zip(numbers, persons, found, strict=True)]


def _opened(secret: bytes, number: str, person: UUID, found: Account | None) -> Account:
    sealed = Personal(person=person, text=number)
    if found is None:
        return Account(holder=holder_of(secret, number), account=person, number=sealed)
    found.open_anew(person, sealed)
    return found


async def open_for(work: UnitOfWork, secret: bytes, number: str, person: UUID | None = None) -> Account:
    """The account of this IIN or BIN, opened under a key of its own if there is none; to be saved by the caller.

    `person`: who they are, as `person_of` told in this unit of work, where a stream is read once: whoever opens the account
    meanwhile wins at the commit. Raises Conflict where the person was erased between the reading of the account and of its key.
    """
    found = await by_number(work, secret, number)
    if found and not found.erased:
        if not work.keys.of(found.account):
            raise Conflict
        return found
    person = person or uuid4()
    await work.meet(person)
    return _opened(secret, number, person, found)
