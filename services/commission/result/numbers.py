"""Numbers of a provider's register of outgoing papers, by year. Gaps are allowed."""

from datetime import date

from shared.kernel.pool import DbPool
from shared.procedure.format import Provider

NEXT = (
    "insert into numbers(provider, paper, year, last) values($1, $2, $3, 1)"
    " on conflict (provider, paper, year) do update set last = numbers.last + 1 returning last"
)

OUTGOING = "outgoing"
"""All papers stand in one register."""


async def next_number(pool: DbPool, provider: Provider, day: date) -> str:
    """The next number, such as KRG-12/2019. Earlier ones, such as KRG/2019/extract/12, stay what they are."""
    last = await pool.fetchval(NEXT, provider.code, OUTGOING, day.year)
    return f"{provider.number_prefix}-{last}/{day.year}"
