"""Allocates numbers in a provider's yearly register of outgoing documents. Gaps are allowed."""

from datetime import date

from shared.kernel.postgres.pool import DbPool
from shared.procedure.format import PublicServiceProvider

NEXT_DOCUMENT_NUMBER_SQL = (
    "insert into numbers(provider, paper, year, last) values($1, $2, $3, 1)"
    " on conflict (provider, paper, year) do update set last = numbers.last + 1 returning last"
)

OUTGOING_DOCUMENT_REGISTER_NAME = "outgoing"
"""The name of the single register that all kinds of documents share."""


async def allocate_document_number(pool: DbPool, provider: PublicServiceProvider, day: date) -> str:
    """Allocate the next number in the provider's yearly register of outgoing documents, such as KRG-12/2019.

    Documents that already have a number in the old format (KRG/2019/extract/12) keep it.
    """
    last = await pool.fetchval(NEXT_DOCUMENT_NUMBER_SQL, provider.code, OUTGOING_DOCUMENT_REGISTER_NAME, day.year)
    return f"{provider.number_prefix}-{last}/{day.year}"
