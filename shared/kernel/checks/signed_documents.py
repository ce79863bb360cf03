"""Check that the file of every signed document exists, unless the document's owner was erased."""

from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS, ConsistencyProblem
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault

SELECT_MISSING_FILES_SQL = """select place, owner from (
    select data::jsonb ->> 'place' as place, data::jsonb ->> 'file' as file, (data::jsonb ->> 'owner')::uuid as owner
    from events where type = 'paper.issued'
  ) issued where file is not null and not exists(select from documents where person = owner and digest = file)
  and place > $1 order by place limit $2"""


async def find_missing_documents(
    store: EventStore, vault: KeyVault, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Report the next page of documents whose file is missing.

    Also return the next cursor, or None after the last page.
    """
    async with store.pool.acquire() as connection:
        rows = await connection.fetch(SELECT_MISSING_FILES_SQL, after, limit, timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS)
    owner_keys = await vault.load_keys(row["owner"] for row in rows)
    problems = [
        ConsistencyProblem("paper", row["place"], "its file is missing")
        for row in rows
        if owner_keys.has_key(row["owner"])
    ]
    return problems, rows[-1]["place"] if len(rows) == limit else None
