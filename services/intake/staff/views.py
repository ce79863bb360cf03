"""The names of officials, also of those who left, for whoever looks somebody up. Applicants aren't among them."""

from collections.abc import Iterable, Sequence
from uuid import UUID

from services.intake.finding.words import words_of
from shared.contracts.intake import OfficialNamed
from shared.kernel.log import Log, Row
from shared.kernel.vault import Keys, Vault
from shared.kernel.views import Folded, View
from shared.pagination import decode_cursor, encode_cursor

TABLE = """create table {table}(subject text primary key, person uuid not null, sorted text not null, words text not null);
create index on {table}(person);
create index on {table}(sorted, person)"""
LISTED = """select person from views.officials
  where not exists(select from unnest($1::text[]) part where position(part in words) = 0)
    and ($2::uuid[] is null or person = any($2))
    and ($3::uuid is null or (sorted, person) > (select sorted, person from views.officials where person = $3))
  order by sorted, person limit $4"""
"""A cursor stands in addresses, so it names no name."""


async def listed(
    log: Log, part: str | None, among: Iterable[UUID] | None, cursor: str | None, limit: int
) -> tuple[list[UUID], str | None]:
    """Their accounts by name, and the cursor of the rest. `part`: of the name, in any order and from any keyboard; `among`: of
    these accounts."""
    after = decode_cursor(cursor, tuple[UUID])[0] if cursor else None
    wanted = (words_of([part]) or [part]) if part else [], None if among is None else list(among)
    found = [r["person"] for r in await log.pool.fetch(LISTED, *wanted, after, limit + 1)]
    return found[:limit], encode_cursor(found[limit - 1]) if len(found) > limit else None


def concerns(row: Row) -> bool:
    return row.type == OfficialNamed.name()


async def prepare(_: Log, vault: Vault, rows: Sequence[Row]) -> Keys:
    return await vault.keys_for(r.data for r in rows)


def fold(subject: str, rows: list[Row], keys: Keys) -> Folded:
    """As they are called now; whoever was erased isn't called anything."""
    last = max(filter(concerns, rows), key=lambda row: row.version)
    called = OfficialNamed.model_validate_json(last.data, context=keys).called
    if called.text is None:
        return []
    name, words = " ".join(called.text.casefold().split()), " ".join(words_of([called.text]))
    return [{"subject": subject, "person": called.person, "sorted": name, "words": words}]


OFFICIALS = View("officials", TABLE, concerns, prepare, fold, person="person")
