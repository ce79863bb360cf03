"""Totals of a read model's rows, which PostgreSQL updates in the statement that changes the rows.

A query that counts or sums many subjects reads a few totals instead of a row for each subject.

Why: docs/decisions/0042-keep-totals-with-triggers.md
"""

from dataclasses import dataclass

CREATE_TABLE_SQL = """drop table if exists {totals};
create table {totals} as {select};
create unique index on {totals}({keys}) nulls not distinct;
analyze {totals}"""
ADD_TO_TOTALS_SQL = """with written as (
      insert into {totals} as total {select} on conflict ({keys}) do update set {additions} returning ctid, {count}
    ) select array_agg(ctid) into emptied from written where {count} = 0;
    if emptied is not null then delete from {totals} where ctid = any(emptied); end if;"""
SWAP_IN_SQL = """drop table if exists views.{name}_totals;
alter table views_next.{name}_totals set schema views;
create or replace function views.update_{name}_totals() returns trigger language plpgsql as $$
declare emptied tid[];
begin
  if tg_op <> 'INSERT' then {subtract_old_rows} end if;
  if tg_op <> 'DELETE' then {add_new_rows} end if;
  return null;
end $$;
create trigger inserted after insert on views.{name} referencing new table as new_rows
  execute function views.update_{name}_totals();
create trigger updated after update on views.{name} referencing old table as old_rows new table as new_rows
  execute function views.update_{name}_totals();
create trigger deleted after delete on views.{name} referencing old table as old_rows
  execute function views.update_{name}_totals()"""
HAS_WRONG_TOTALS_SQL = "select exists(({select} except table {totals}) union all (table {totals} except {select}))"


@dataclass(frozen=True, slots=True)
class Totals:
    """The definition of the table `views.NAME_totals` beside the read model `NAME`.

    - `from_sql`: the rest of a query after `from`. It yields what each of the read model's `{rows}` adds to the totals.
    - `keys`: the SQL of the columns by which the totals are grouped, by name. An index has them in this order.
    - `sums`: the SQL of the summed values, by name. None may be null. The first must be 1, and a total is deleted
      when that count reaches zero.

    A query that reads both tables must name the read model first. A rebuild locks them in that order.
    """

    from_sql: str
    keys: dict[str, str]
    sums: dict[str, str]

    def format_create_sql(self, name: str) -> str:
        """Return the SQL that adds up the rows of the read model's shadow table."""
        select = self._format_select_sql(f"views_next.{name}")
        return CREATE_TABLE_SQL.format(totals=f"views_next.{name}_totals", select=select, keys=", ".join(self.keys))

    def format_swap_sql(self, name: str) -> str:
        """Return the SQL that makes the new totals live. Run it in the transaction that swaps the shadow table in."""
        return SWAP_IN_SQL.format(
            name=name,
            subtract_old_rows=self._format_add_sql(name, self._format_select_sql("old_rows", "-")),
            add_new_rows=self._format_add_sql(name, self._format_select_sql("new_rows")),
        )

    def format_check_sql(self, name: str) -> str:
        """Return the query that tells whether the totals differ from the read model's rows."""
        select = self._format_select_sql(f"views.{name}")
        return HAS_WRONG_TOTALS_SQL.format(totals=f"views.{name}_totals", select=select)

    def _format_select_sql(self, rows: str, sign: str = "") -> str:
        keys = [f"{sql} as {column}" for column, sql in self.keys.items()]
        sums = [f"{sign}sum({sql}) as {column}" for column, sql in self.sums.items()]
        key_positions = ", ".join(str(position) for position in range(1, len(keys) + 1))
        return f"select {', '.join(keys + sums)} from {self.from_sql.format(rows=rows)} group by {key_positions}"

    def _format_add_sql(self, name: str, select: str) -> str:
        return ADD_TO_TOTALS_SQL.format(
            totals=f"views.{name}_totals",
            select=select,
            keys=", ".join(self.keys),
            additions=", ".join(f"{column} = total.{column} + excluded.{column}" for column in self.sums),
            count=next(iter(self.sums)),
        )
