"""Queries for "incomplete packages": applications that were not accepted because documents were missing.

The queries read the event store through indexes, so a new record is visible at once.
"""

from typing import NamedTuple
from uuid import UUID

from pydantic import AwareDatetime

from services.intake.cases.incomplete.domain import IncompletePackage, IncompletePackageRecord, build_stream_id
from shared.case.loading import load_regulation_editions
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.pagination import decode_cursor, encode_cursor
from shared.procedure.act import RegulationEdition

RECORDS_PER_PAGE = 30
SELECT_PAGE_SQL = """select at, stream from events where type = 'incomplete-package.turned-away' and {person}
  and ($2::text[] is null or array[data::jsonb #>> '{{record,provider}}', data::jsonb #>> '{{record,office}}'] && $2)
  and ($3::timestamptz is null or (at, stream) < ($3, $4)) order by at desc, stream desc limit $5"""
SELECT_PACKAGES_OF_OFFICES_SQL = SELECT_PAGE_SQL.format(person="$1::text is null")
SELECT_PACKAGES_OF_PERSON_SQL = SELECT_PAGE_SQL.format(person="data::jsonb #>> '{record,person}' = $1")


class IncompletePackageWithEdition(NamedTuple):
    record: IncompletePackageRecord
    edition: RegulationEdition


async def load_incomplete_package(work: UnitOfWork, package: UUID) -> IncompletePackageWithEdition:
    """Load the record of an application that lacked documents, with the regulation's edition in force at that time.

    Raise NotFound if there is no such record.
    """
    record = (await work.load_aggregate(IncompletePackage, build_stream_id(package))).record
    return IncompletePackageWithEdition(
        record, (await load_regulation_editions(work.store, {record.edition}))[record.edition].edition
    )


async def fetch_incomplete_packages_page(
    work: UnitOfWork, person: UUID | None, offices: list[str] | None, cursor: str | None
) -> tuple[list[IncompletePackageWithEdition], str | None]:
    """Return one page of the applications that lacked documents, newest first, and the next page's cursor.

    `person` and `offices` are filters. None turns a filter off.
    """
    at, last = decode_cursor(cursor, tuple[AwareDatetime, UUID]) if cursor else (None, None)
    statement = SELECT_PACKAGES_OF_PERSON_SQL if person else SELECT_PACKAGES_OF_OFFICES_SQL
    parameters = person and str(person), offices, at, last and build_stream_id(last), RECORDS_PER_PAGE + 1
    rows = await work.store.pool.fetch(statement, *parameters)
    page = rows[:RECORDS_PER_PAGE]
    await work.prefetch_events((), [row["stream"] for row in page])
    records = [await load_incomplete_package(work, UUID(row["stream"].partition(":")[2])) for row in page]
    return records, encode_cursor(page[-1]["at"], records[-1].record.id) if len(rows) > len(page) else None
