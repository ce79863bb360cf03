"""Numbers of a provider's register of outgoing papers, by year. Gaps are allowed."""

from datetime import date

from shared.kernel.postgres.pool import DbPool
from shared.procedure.format import Provider

NEXT_NUMBER_SQL = (
    "insert into numbers(provider, paper, year, last) values($1, $2, $3, 1)"
    " on conflict (provider, paper, year) do update set last = numbers.last + 1 returning last"
)

OUTGOING_REGISTER = "outgoing"
"""All papers stand in one register."""


async def allocate_document_number(pool: DbPool, provider: Provider, day: date) -> str:
    """The next number, such as KRG-12/2019. Earlier ones, such as KRG/2019/extract/12, stay what they are."""
    last = await pool.fetchval(NEXT_NUMBER_SQL, provider.code, OUTGOING_REGISTER, day.year)
    return f"{provider.number_prefix}-{last}/{day.year}"
