"""What officials are called, as intake told it: for papers that name them."""

from collections.abc import Collection
from uuid import UUID

from pydantic import BaseModel, Field

from shared.contracts.intake import OfficialNamed
from shared.kernel.commands.unit_of_work import UnitOfWork

UNKNOWN_NAME = "–"


class Official(BaseModel):
    """Who has to do with a case for its provider."""

    account: UUID
    name: str = Field(description="A dash where it was erased", examples=["Ерлан Сағатов"])


async def load_officials(work: UnitOfWork, accounts: Collection[UUID]) -> dict[UUID, Official]:
    """Read at once. Names are kept in no read model of cases, so that whoever was erased has none anywhere."""
    await work.prefetch(map(str, accounts))
    return {a: Official(account=a, name=await load_official_name(work, a) or UNKNOWN_NAME) for a in accounts}


async def load_official_name(work: UnitOfWork, account: UUID | None) -> str | None:
    """`UNKNOWN` for somebody whose name was erased or never told; None: it is about nobody."""
    if account is None:
        return None
    rows = [row for row in await work.load_events(str(account)) if row.type == OfficialNamed.name()]
    return (
        work.parse_event(OfficialNamed, max(rows, key=lambda row: row.version)).called.text or UNKNOWN_NAME
        if rows
        else UNKNOWN_NAME
    )
