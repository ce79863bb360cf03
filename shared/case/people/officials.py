"""Names and IINs of officials, as published by the intake service."""

from collections.abc import Collection
from uuid import UUID

from pydantic import BaseModel, Field

from shared.contracts.intake import OfficialNamed
from shared.kernel.commands.unit_of_work import UnitOfWork

UNKNOWN_NAME_PLACEHOLDER = "–"


class Official(BaseModel):
    """An official who works on a case for the service provider (government office)."""

    account: UUID
    name: str = Field(description="A dash if the name was erased", examples=["Ерлан Сағатов"])


async def load_names_of_officials(work: UnitOfWork, accounts: Collection[UUID]) -> dict[UUID, Official]:
    """Load the names of these accounts in one query.

    No read model of cases stores names, so an erased official's name disappears everywhere.
    """
    await work.prefetch_events(map(str, accounts))
    return {
        a: Official(account=a, name=await load_official_name(work, a) or UNKNOWN_NAME_PLACEHOLDER) for a in accounts
    }


async def load_official_name(work: UnitOfWork, account: UUID | None) -> str | None:
    """Return the official's name, or `UNKNOWN_NAME_PLACEHOLDER` if it was erased or never published.

    Return None if no account is given.
    """
    if account is None:
        return None
    rows = [row for row in await work.load_events(str(account)) if row.type == OfficialNamed.name()]
    return (
        work.parse_event(OfficialNamed, max(rows, key=lambda row: row.version)).called.text or UNKNOWN_NAME_PLACEHOLDER
        if rows
        else UNKNOWN_NAME_PLACEHOLDER
    )


async def load_iins_of_officials(work: UnitOfWork, accounts: Collection[UUID]) -> dict[UUID, str]:
    """Load the IINs of these officials in one query. An account is left out if its IIN was erased or not published."""
    await work.prefetch_events(map(str, accounts))
    numbers = {}
    for account in accounts:
        rows = [row for row in await work.load_events(str(account)) if row.type == OfficialNamed.name()]
        number = work.parse_event(OfficialNamed, max(rows, key=lambda row: row.version)).number if rows else None
        if number and number.text:
            numbers[account] = number.text
    return numbers
