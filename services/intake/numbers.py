"""Numbers of applications: given in order by provider and year, and looked up again."""

from datetime import date
from uuid import UUID

from shared.kernel.pool import DbPool
from shared.kernel.work import UnitOfWork
from shared.procedure.format import Provider

_AS_PRINTED = str.maketrans("АВЕКМНОРСТУХІ", "ABEKMHOPCTYXI", "\0")
"""Cyrillic capitals to the Latin ones that look the same, which numbers have; what the store takes in no text goes."""
BY_NUMBER = "select subject from events where type = 'ApplicationRegistered' and data::jsonb ->> 'number' = $1"
NEXT = (
    "insert into numbers(provider, year, last) values($1, $2, 1)"
    " on conflict (provider, year) do update set last = numbers.last + 1 returning last"
)


async def providers_with_numbers(pool: DbPool) -> set[str]:
    """Those who have ever given one."""
    return {row["provider"] for row in await pool.fetch("select distinct provider from numbers")}


async def next_number(pool: DbPool, provider: Provider, day: date) -> str:
    """A new number, `KRG/2019/000042`; one that is then not used leaves a gap."""
    last = await pool.fetchval(NEXT, provider.code, day.year)
    return f"{provider.number_prefix}/{day.year}/{last:06d}"


def as_printed(typed: str) -> str:
    """An application's number as the receipt has it, however a hand wrote it."""
    return "".join(typed.split()).upper().translate(_AS_PRINTED)


async def application_by_number(work: UnitOfWork, number: str) -> UUID | None:
    subject = await work.log.pool.fetchval(BY_NUMBER, as_printed(number))
    return UUID(subject) if subject else None
