"""A read model of the names of current and former officials, for searching. It does not include applicants."""

from collections.abc import Iterable, Sequence
from uuid import UUID

from services.intake.offices.search.normalization import extract_search_words, extract_words_for_search_index
from shared.contracts.intake import OfficialNamed
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.pagination import decode_cursor, encode_cursor

CREATE_TABLE_SQL = (
    "create table {table}(subject text primary key, person uuid not null, sorted text not null, words text not null);\n"
    "create index on {table}(person);\n"
    "create index on {table}(sorted, person)"
)
LIST_OFFICIALS_SQL = """select person from views.officials
  where not exists(select from unnest($1::text[]) part where position(part in words) = 0)
    and ($2::uuid[] is null or person = any($2))
    and ($3::uuid is null or (sorted, person) > (select sorted, person from views.officials where person = $3))
  order by sorted, person limit $4"""
"""Lists officials page by page. The cursor is an account id and not a name, because cursors appear in URLs."""


async def list_official_ids(
    store: EventStore, name_part: str | None, account_ids: Iterable[UUID] | None, cursor: str | None, limit: int
) -> tuple[list[UUID], str | None]:
    """Return one page of officials' account ids, sorted by name, and the cursor of the next page.

    `name_part` matches words of the name in any order and from any keyboard layout. `account_ids` limits the search.
    """
    after = decode_cursor(cursor, tuple[UUID])[0] if cursor else None
    filters = (
        (extract_search_words([name_part]) or [name_part]) if name_part else [],
        None if account_ids is None else list(account_ids),
    )
    page_ids = [r["person"] for r in await store.pool.fetch(LIST_OFFICIALS_SQL, *filters, after, limit + 1)]
    return page_ids[:limit], encode_cursor(page_ids[limit - 1]) if len(page_ids) > limit else None


def is_official_named_event(row: EventRow) -> bool:
    return row.type == OfficialNamed.name()


async def load_decryption_keys(_: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> KeyRing:
    return await vault.load_keys_to_decrypt_texts(r.data for r in rows)


def build_official_name_rows(subject: str, rows: list[EventRow], keys: KeyRing) -> ReadModelRows:
    """Build the read model row that holds an official's latest name.

    Return no row if the official's data was erased.
    """
    last = max(filter(is_official_named_event, rows), key=lambda row: row.version)
    official_name = OfficialNamed.model_validate_json(last.data, context=keys).called
    if official_name.text is None:
        return []
    name, words = (
        " ".join(official_name.text.casefold().split()),
        " ".join(extract_words_for_search_index([official_name.text])),
    )
    return [{"subject": subject, "person": official_name.person, "sorted": name, "words": words}]


OFFICIALS_PROJECTION = Projection(
    "officials",
    CREATE_TABLE_SQL,
    is_official_named_event,
    load_decryption_keys,
    build_official_name_rows,
    person_column="person",
    fold_version=3,
)
