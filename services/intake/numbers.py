"""Numbers of applications: given in order by provider and year, and looked up again."""

from datetime import date
from uuid import UUID

from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.pool import DbPool
from shared.procedure.format import Provider

_CYRILLIC_TO_LATIN = str.maketrans("АВЕКМНОРСТУХІ", "ABEKMHOPCTYXI", "\0")
"""Cyrillic capitals to the Latin ones that look the same, which numbers have; what the store takes in no text goes."""
APPLICATION_BY_NUMBER_SQL = (
    "select subject from events where type = 'ApplicationRegistered' and data::jsonb ->> 'number' = $1"
)
NEXT_NUMBER_SQL = (
    "insert into numbers(provider, year, last) values($1, $2, 1)"
    " on conflict (provider, year) do update set last = numbers.last + 1 returning last"
)


async def providers_with_numbers(pool: DbPool) -> set[str]:
    """Those who have ever given one."""
    return {row["provider"] for row in await pool.fetch("select distinct provider from numbers")}


async def next_number(pool: DbPool, provider: Provider, day: date) -> str:
    """A new number, `KRG/2019/000042`; one that is then not used leaves a gap."""
    last = await pool.fetchval(NEXT_NUMBER_SQL, provider.code, day.year)
    return f"{provider.number_prefix}/{day.year}/{last:06d}"


def normalize_number(typed: str) -> str:
    """An application's number as the receipt has it, however a hand wrote it."""
    return "".join(typed.split()).upper().translate(_CYRILLIC_TO_LATIN)


async def find_application_by_number(work: UnitOfWork, number: str) -> UUID | None:
    subject = await work.store.pool.fetchval(APPLICATION_BY_NUMBER_SQL, normalize_number(number))
    return UUID(subject) if subject else None
