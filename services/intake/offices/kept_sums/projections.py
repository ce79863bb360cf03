"""The read model of what was granted to erased applicants, and the query with which the report adds it."""

from collections.abc import Sequence

from services.intake.offices.register.filters import (
    RegisterFilters,
    RegisterSqlCondition,
    format_readable_cases_sql,
)
from shared.case.people.read_access import CasePart
from shared.contracts.kept_sums import GrantedSumsKept
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault

CREATE_TABLE_SQL = """create table {table}(
  subject text not null,
  person uuid, -- set only until the person's key is deleted; such a row does not count yet
  provider text not null,
  procedure text not null,
  edition text not null,
  received_in date not null,
  ended_in date not null,
  is_revoked boolean not null,
  sum numeric not null
);
create index on {table}(subject);
create index on {table}(person) where person is not null;
create index on {table}(provider, received_in)"""
KEPT_SUMS_SQL = """select edition, {by}_in as month, sum(sum) as sum,
  coalesce(sum(sum) filter (where is_revoked), 0) as revoked_sum
from (select *, 'granted' as outcome, array[]::text[] as offices from views.kept_sums where person is null) kept
where {predicate} group by edition, month"""
FILTERS_THAT_SELECT_KEPT_SUMS = {"first_day", "last_day", "by", "provider", "procedure", "outcome", "revoked"}


def _is_kept_sums_event(row: EventRow) -> bool:
    return row.type == GrantedSumsKept.name()


async def _load_keys_of_providers_and_persons(_: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> KeyRing:
    keys = await vault.load_keys_to_decrypt_texts(row.data for row in rows)
    persons = (GrantedSumsKept.model_validate_json(row.data, context=keys).person for row in rows)
    return await vault.load_keys([*keys.person_ids, *filter(None, persons)])


def _build_kept_sum_rows(subject: str, rows: list[EventRow], keys: KeyRing) -> ReadModelRows:
    kept = GrantedSumsKept.model_validate_json(rows[0].data, context=keys)
    person = kept.person if kept.person and keys.has_key(kept.person) else None
    return [{"subject": subject, "person": person, "provider": kept.provider, **dict(one)} for one in kept.sums]


KEPT_SUMS_PROJECTION = Projection(
    "kept_sums",
    CREATE_TABLE_SQL,
    _is_kept_sums_event,
    _load_keys_of_providers_and_persons,
    _build_kept_sum_rows,
    person_column="person",
)


async def build_kept_sums_query(work: UnitOfWork, caller: Caller, filters: RegisterFilters) -> tuple[str, list[object]]:
    """Return the SQL and parameters that select the kept sums of the months that lie wholly in the period.

    It selects nothing under a narrower filter, or for a settlement's office, because either could single out a case.
    """
    predicate, month = RegisterSqlCondition(), f"{filters.by}_in"
    predicate.scope_sql = await format_readable_cases_sql(work, caller, CasePart.SUMMARY, predicate)
    if not filters.model_dump(exclude_none=True).keys() <= FILTERS_THAT_SELECT_KEPT_SUMS:
        predicate.conditions.append("false")
    conditions = {
        "provider = {}": filters.provider,
        "procedure = {}": filters.procedure,
        "outcome = {}": filters.outcome,
        "is_revoked = {}": filters.revoked,
        f"{month} >= {{}}::date": filters.first_day,
        f"({month} + interval '1 month - 1 day')::date <= {{}}::date": filters.last_day,
    }
    predicate.conditions += [sql.format(predicate.bind(one)) for sql, one in conditions.items() if one is not None]
    return KEPT_SUMS_SQL.format(by=filters.by, predicate=predicate.sql), predicate.params
