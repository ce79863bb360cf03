"""Multiply the cases of an installation in SQL: their events in every service, and their read model rows.

A copy has its own id, number and person, and shares names and sittings with its original. Its events lie before every
checkpoint, so no subscription handles them. Copies make the tables as large as an office's, but cannot be opened.
"""

import asyncio

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from tests.journeys.installation import CASE_SERVICES

LIST_CASES_SQL = """select subject as id, data::jsonb #>> '{applicant,person}' as person,
  coalesce(data::jsonb #>> '{applicant,mark}', subject) as mark, data::jsonb ->> 'number' as number
  from events where type = 'ApplicationRegistered'"""
CASES_AND_COPIES_SQL = (
    "unnest($1::text[], $2::text[], $3::text[], $4::text[]) original(id, person, mark, number),"
    " generate_series(1, $5::int) copy"
)
LIST_READ_MODEL_COLUMNS_SQL = """select table_name, array_agg(column_name::text order by ordinal_position) as names,
  array_agg(udt_name::text order by ordinal_position) as types
  from information_schema.columns where table_schema = 'views' group by table_name
  having bool_or(column_name = 'subject')"""
ID_COLUMN_NAMES = ("subject", "person", "account", "applicant", "entitlement", "message", "id")
"""The columns of read models in which each copy needs an id of its own."""


def vary_id(expression: str) -> str:
    """Return SQL for an id or digest whose first eight digits differ for each copy."""
    return f"overlay({expression}::text placing left(md5({expression}::text || copy), 8) from 1)"


def vary_text(expression: str, *fields: str) -> str:
    """Return SQL for a text in which these fields of the original case are replaced by the copy's."""
    for name in fields:
        new = "original.number || copy" if name == "number" else vary_id(f"original.{name}")
        expression = f"replace({expression}, original.{name}, {new})"
    return expression


def format_copy_events_sql(service: str) -> str:
    """Commission's list of payments reads events. Its copies keep their person, or they would be listed as erased."""
    fields = ("id", "mark", "number") if service == "commission" else ("id", "person", "mark", "number")
    return f"""insert into events(tx, id, stream, version, subject, type, data, meta, at, origin)
      select '1', {vary_id("e.id")}::uuid, {vary_text("stream", "id")}, version, {vary_text("subject", "id")}, type,
        {vary_text("data", *fields)}, meta, at, origin
      from original_events e, {CASES_AND_COPIES_SQL} where right(stream, 36) = original.id"""


SELECT_ORIGINAL_EVENTS_SQL = (
    "create temporary table original_events as select * from events where right(stream, 36) = any($1)"
)


async def multiply_cases(postgres: EmbeddedPostgres, factor: int) -> None:
    """Add copies until each case exists `factor` times."""
    connection = await connect_to_service(postgres, "intake")
    try:
        originals = [list(column) for column in zip(*await connection.fetch(LIST_CASES_SQL), strict=True)]
    finally:
        await connection.close()
    await asyncio.gather(*(_copy_cases(postgres, service, originals, factor - 1) for service in CASE_SERVICES))


async def _copy_cases(postgres: EmbeddedPostgres, service: str, originals: list[list[str]], copy_count: int) -> None:
    """`originals` holds the ids, persons, pseudonyms and numbers of the real cases, as four parallel lists."""
    connection = await connect_to_service(postgres, service)
    try:
        await connection.execute(SELECT_ORIGINAL_EVENTS_SQL, originals[0])
        await connection.execute(format_copy_events_sql(service), *originals, copy_count)
        for table, names, types in await connection.fetch(LIST_READ_MODEL_COLUMNS_SQL):
            columns = ", ".join(map(_copy_column, names, types, strict=True))
            await connection.execute(
                f"insert into views.{table} select {columns} from views.{table} v, {CASES_AND_COPIES_SQL}"
                " where v.subject = original.id",
                *originals,
                copy_count,
            )
        await connection.execute("vacuum analyze")
        await connection.execute("checkpoint")
    finally:
        await connection.close()


def _copy_column(name: str, type_name: str) -> str:
    if name == "subject" or (name in ID_COLUMN_NAMES and type_name == "uuid"):
        return f"{vary_id(f'v.{name}')}::{type_name}"
    return "v.number || copy" if (name, type_name) == ("number", "text") else f'v."{name}"'


async def connect_to_service(postgres: EmbeddedPostgres, service: str) -> asyncpg.Connection[asyncpg.Record]:
    """Connect to a service's database as the administrator, with PostgreSQL's default planner settings."""
    settings = {"transaction_timeout": "0", "synchronous_commit": "off", "jit": "off"}
    return await asyncpg.connect(postgres.build_database_dsn(get_database_name(service)), server_settings=settings)
