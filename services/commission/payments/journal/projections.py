"""The journal's tables: its entries, their totals, and the chains that an official has to settle."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from typing import NamedTuple
from uuid import UUID

from services.commission.payments.journal.entries import WITHHOLDING_GROUND, Entry, Figure, Total
from services.commission.payments.journal.sources import FIRST_APPLICATION_SQL
from shared.calendar.deadline import add_months
from shared.kernel.postgres.pool import DbConnection, DbPoolOrConnection
from shared.kernel.projections.projection import SELECT_VALID_UUIDS_SQL
from shared.kernel.projections.sequential import SequentialTables
from shared.kernel.store.event_store import EventRow

JOURNAL_NAME = "journal"
JOURNAL_VERSION = 5
"""Increase this number when a code change alters the entries. The journal is then rebuilt at the next start."""
CREATE_TABLES_SQL = """drop table if exists views.journal, views.journal_totals, views.journal_findings,
  views.journal_carried;
create table views.journal(
  subject text collate "C" not null, id uuid not null, source uuid not null, position bigint not null,
  provider text not null, year int not null, is_budgeted bool not null, day date not null, kind text not null,
  sum numeric not null, procedure text not null, edition text not null, benefit text not null,
  chain uuid, application uuid, key uuid, payee uuid, payment int, order_path text, line int,
  author uuid, is_by_treasury bool not null, reference text, reason text, ground text
);
create index on views.journal(subject);
create index on views.journal(payee) where payee is not null;
create index on views.journal(provider, year, kind, day, position, id);
create index on views.journal(provider, year, kind, procedure, benefit, day, position, id);
create table views.journal_totals(
  provider text, year int, is_budgeted bool, month date, procedure text, edition text, benefit text, kind text,
  sum numeric not null, primary key (provider, year, is_budgeted, month, procedure, edition, benefit, kind)
);
create table views.journal_carried(
  subject text collate "C" not null, provider text not null, year int not null, payment_year int not null,
  sum numeric not null
);
create index on views.journal_carried(subject);
create index on views.journal_carried(provider, year);
create index on views.journal_carried(provider, payment_year);
create table views.journal_findings(
  subject text collate "C" not null, finding text not null, provider text not null, application uuid not null,
  number text not null, payee uuid not null
);
create index on views.journal_findings(subject);
create index on views.journal_findings(payee);
create index on views.journal_findings(provider, number, finding)"""
JOURNAL_TABLES = SequentialTables(JOURNAL_NAME, JOURNAL_VERSION, CREATE_TABLES_SQL)

TOTAL_KEY_COLUMNS = "year, is_budgeted, month, procedure, edition, benefit, kind"
TOTAL_KEY_OF_ENTRY_SQL = TOTAL_KEY_COLUMNS.replace("month", "day - extract(day from day)::int + 1 as month")
ENTRY_COLUMNS = ", ".join(Entry._fields)
REPLACE_ROWS_SQL = f"""with removed as (
  delete from views.journal where subject = any((select $1::text[])::text[]) and source not in (
    select unnest(kept) from json_to_recordset($2::json) notes(kept uuid[])
  ) returning *
), added as (
  insert into views.journal
  select * from json_populate_recordset(null::views.journal, $2::json) where kind is not null returning *
), uncarried as (
  delete from views.journal_carried where subject = any((select $1::text[])::text[])
), carried as (
  insert into views.journal_carried
  select * from json_populate_recordset(null::views.journal_carried, $2::json) where payment_year is not null
), settled as (
  delete from views.journal_findings where subject = any((select $1::text[])::text[])
), found as (
  insert into views.journal_findings
  select * from json_populate_recordset(null::views.journal_findings, $2::json) where finding is not null
) insert into views.journal_totals as totals select provider, {TOTAL_KEY_COLUMNS}, sum(sum) from (
  select provider, {TOTAL_KEY_OF_ENTRY_SQL}, sum from added
  union all select provider, {TOTAL_KEY_OF_ENTRY_SQL}, -sum from removed
) changes group by provider, {TOTAL_KEY_COLUMNS} having sum(sum) <> 0
on conflict (provider, {TOTAL_KEY_COLUMNS}) do update set sum = totals.sum + excluded.sum"""
SUBJECTS_OF_PAYEES_SQL = f"""select subject from views.journal where payee in ({SELECT_VALID_UUIDS_SQL})
  union select subject from views.journal_findings where payee in ({SELECT_VALID_UUIDS_SQL})"""
TOTALS_OF_SUBJECT_SQL = f"""select {TOTAL_KEY_OF_ENTRY_SQL}, sum(sum) from views.journal where subject = $1
  group by {TOTAL_KEY_COLUMNS} having sum(sum) <> 0 order by max(position), kind"""
TOTALS_SQL = f"select {TOTAL_KEY_COLUMNS}, sum from views.journal_totals where provider = $1 and year = $2 and sum <> 0"
TOTALS_OF_MONTHS_SQL = f"""select provider, {TOTAL_KEY_COLUMNS}, sum from views.journal_totals
  where ($1::text[] is null or provider = any($1)) and month between $2 and $3 and procedure <> '' and sum <> 0"""
ENTRIES_SQL = f"""select entry.* from unnest($3::text[]) kinds(name), lateral (
  select {ENTRY_COLUMNS} from views.journal where provider = $1 and year = $2 and kind = kinds.name %s
    and (day, position, id) > ($4, $5, $6) and day < $7 and ($8::bool is null or is_budgeted = $8)
  order by day, position, id limit $9
) entry order by day, position, id limit $9"""
COUNT_ENTRIES_SQL = "select count(*) from views.journal"
YEARS_SQL = """select year from views.journal_totals where provider = $1 and sum <> 0
  union select payment_year from views.journal_carried where provider = $1"""
CARRIED_SUMS_SQL = """select year, payment_year, sum(sum) from views.journal_carried
  where provider = $1 and (year = $2 or payment_year = $2) group by 1, 2 order by 1, 2"""
UNSETTLED_SQL = """select finding, application, number from views.journal_findings where provider = $1
  order by number, finding limit 50"""

# For `reglament verify`.
COUNT_UNSETTLED_SQL = "select count(distinct application) from views.journal_findings"
LOCK_TABLES_SQL = "lock table views.journal, views.journal_totals in access share mode"
STORED_SUBJECTS_SQL = "select distinct subject from views.journal where subject > $1 order by subject limit $2"
KNOWN_SUBJECTS_SQL = "select distinct subject from views.journal where subject = any($1::text[])"
STORED_ENTRIES_SQL = f"select subject, {ENTRY_COLUMNS} from views.journal where subject = any($1::text[])"
DIFFERING_TOTALS_SQL = f"""select distinct provider, year from (
  select provider, year from (
    select provider, {TOTAL_KEY_OF_ENTRY_SQL}, sum from views.journal
    union all select provider, {TOTAL_KEY_COLUMNS}, -sum from views.journal_totals
  ) sums group by provider, {TOTAL_KEY_COLUMNS} having sum(sum) <> 0
) differing order by 1, 2"""
BUDGETED_SUMS_SQL = """select kind, sum(sum) from views.journal where provider = $1 and year = $2 and is_budgeted
  and subject <> all($3::text[]) and (application is null or application::text <> all($4::text[])) group by kind"""
COMMITTED_SUM_SQL = """select coalesce(sum(sum), 0) from views.journal
  where subject = any($1::text[]) and kind = 'committed'"""
SENT_SUMS_SQL = """select subject, key, payment, sum(sum) from views.journal
  where subject = any($1::text[]) and kind = 'sent' group by 1, 2, 3"""
FUNDS_SQL = f"""select last.*, funds.* from unnest((select $1::text[]), (select $2::bigint[])) new(key, position), lateral (
  select year as fund_year, is_budgeted as is_fund_budgeted,
    sum(sum) filter (where kind = 'committed') - coalesce(sum(sum) filter (where kind = 'sent'), 0) as due,
    sum(case kind when 'sent' then sum when 'paid' then -sum else 0 end) as unconfirmed,
    bool_and(position < new.position and ground is distinct from '{WITHHOLDING_GROUND}'
      and (kind = 'committed' or kind in ('sent', 'paid') and sum > 0)) as is_plain
  from views.journal where subject = new.key group by 1, 2
) funds, lateral (
  select *, count(*) filter (where kind = 'sent') over same as parts, bool_or(kind = 'paid') over same as is_confirmed
  from views.journal where subject = new.key and payment is not null window same as (partition by payment)
  order by payment desc, kind desc limit 1
) last where last.application::text = new.key and last.kind = 'sent' and last.order_path is not null
  and last.source = (select id from events where stream = 'entitlement:' || new.key and position <> new.position
    order by version desc limit 1)
  and not exists(select from views.journal_findings where subject = new.key)
  and not exists(select from held where reader = '{JOURNAL_NAME}' and subject = new.key)
  and not exists(select from events where type = 'ApplicationRegistered' and {FIRST_APPLICATION_SQL} = new.key)
order by fund_year"""
HAS_ENTRIES_SQL = """select exists(select from views.journal join json_populate_recordset(null::views.journal, $1::json) new
  using (subject, id))"""

SortKey = tuple[date, int, UUID]


class EntryFilter(NamedTuple):
    """The entries behind one figure. `benefit` is a procedure with the code of a benefit, and `month` a first day."""

    provider: str
    year: int
    figure: Figure
    benefit: tuple[str, str] | None = None
    month: date | None = None


async def replace_rows(connection: DbConnection, subjects: list[str], json_rows: str) -> None:
    """Replace these subjects' findings and their entries that are not kept, and adjust the totals by the difference."""
    await connection.execute(REPLACE_ROWS_SQL, subjects, json_rows)


async def load_funds(database: DbPoolOrConnection, positions: Mapping[str, int]) -> dict[str, list[EventRow]]:
    """Return each benefit's funds with the entry of its last payment, if only the event at its position followed it."""
    funds = defaultdict[str, list[EventRow]](list)
    for fund in await database.fetch(FUNDS_SQL, list(positions), list(positions.values())):
        funds[fund["subject"]].append(fund)
    return funds


async def has_any_entry(connection: DbConnection, json_rows: Collection[str]) -> bool:
    return bool(json_rows and await connection.fetchval(HAS_ENTRIES_SQL, f"[{','.join(json_rows)}]"))


async def find_subjects_of_payees(database: DbPoolOrConnection, persons: Collection[str]) -> set[str]:
    return {row["subject"] for row in await database.fetch(SUBJECTS_OF_PAYEES_SQL, persons)} if persons else set()


async def load_totals_of_subject(database: DbPoolOrConnection, subject: str) -> list[Total]:
    return [Total(*row) for row in await database.fetch(TOTALS_OF_SUBJECT_SQL, subject)]


async def load_totals(database: DbPoolOrConnection, provider: str, year: int) -> list[Total]:
    return [Total(*row) for row in await database.fetch(TOTALS_SQL, provider, year)]


async def load_totals_of_months(
    database: DbPoolOrConnection, providers: Collection[str] | None, first_month: date, last_month: date
) -> list[tuple[str, Total]]:
    """Return the totals of cases in any budget year, each with its provider. `providers` is None for all."""
    rows = await database.fetch(TOTALS_OF_MONTHS_SQL, providers, first_month, last_month)
    return [(provider, Total(*values)) for provider, *values in rows]


async def load_entries(
    database: DbPoolOrConnection, wanted: EntryFilter, after: SortKey | None, limit: int
) -> list[Entry]:
    """Return the next entries, by day and then in the order of their events."""
    start, end = (wanted.month, add_months(wanted.month, 1)) if wanted.month else (date.min, date.max)
    rows = await database.fetch(
        ENTRIES_SQL % ("and procedure = $10 and benefit = $11" if wanted.benefit else ""),
        wanted.provider,
        wanted.year,
        list(wanted.figure.signs),
        *(after or (start, 0, UUID(int=0))),
        end,
        wanted.figure.is_budgeted,
        limit,
        *(wanted.benefit or ()),
    )
    return [Entry(*row) for row in rows]


def get_sort_key(entry: Entry) -> SortKey:
    return entry.day, entry.position, entry.id
