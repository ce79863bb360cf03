"""Issue application numbers in sequence per provider and year, and look up applications by number."""

from datetime import date
from uuid import UUID

from shared.case.loading import load_regulation_edition_contents
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.pool import DbPool
from shared.procedure.format import PublicServiceProvider
from shared.texts.pasted_numbers import find_written_numbers

APPLICATION_BY_NUMBER_SQL = (
    "select subject from events where type = 'ApplicationRegistered' and data::jsonb ->> 'number' = any($1::text[])"
)
NEXT_APPLICATION_NUMBER_SQL = (
    "insert into numbers(provider, year, last) values($1, $2, 1)"
    " on conflict (provider, year) do update set last = numbers.last + 1 returning last"
)


async def list_providers_that_issued_numbers(pool: DbPool) -> set[str]:
    """Return the codes of the providers that have issued at least one application number."""
    return {row["provider"] for row in await pool.fetch("select distinct provider from numbers")}


async def issue_next_application_number(pool: DbPool, provider: PublicServiceProvider, day: date) -> str:
    """Issue the provider's next application number, such as `KRG/2019/000042`.

    A number is never issued twice. If the registration then fails, the sequence has a gap.
    """
    last = await pool.fetchval(NEXT_APPLICATION_NUMBER_SQL, provider.code, day.year)
    return f"{provider.number_prefix}/{day.year}/{last:06d}"


async def extract_application_numbers(work: UnitOfWork, text: str) -> list[str]:
    """Return the application numbers in a text, as receipts print them. One without a prefix gets every provider's."""
    if not (written := find_written_numbers(text)):
        return []
    prefixes = {
        edition.procedure.provider.number_prefix for edition in await load_regulation_edition_contents(work.store)
    }
    return sorted({number for one in written for number in one.list_meanings(prefixes)})


async def find_application_by_number(work: UnitOfWork, text: str) -> UUID | None:
    """Return the application whose number is in the text, or None if there is none or more than one."""
    rows = await work.store.pool.fetch(APPLICATION_BY_NUMBER_SQL, await extract_application_numbers(work, text))
    return UUID(rows[0]["subject"]) if len(rows) == 1 else None
