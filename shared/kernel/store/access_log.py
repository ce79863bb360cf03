"""The access log: who read whose personal data. It is stored separately from events and read by the auditor."""

from collections.abc import Iterable
from datetime import datetime
from typing import Annotated
from uuid import UUID

from pydantic import BaseModel, Field

from shared.kernel.postgres.pool import DbPool
from shared.pagination import Page, decode_cursor, encode_cursor

INSERT_ACCESS_LOG_ENTRY_SQL = "insert into openings(account, subject, route) values($1, $2, $3)"
LIST_ACCESS_LOG_ENTRIES_SQL = (
    "select position, at, account, subject, route from openings"
    " where position > $1 and ($2::text[] is null or subject = any($2)) order by position limit $3"
)

AccessLogPosition = Annotated[int, Field(ge=0, lt=2**63)]


class PersonalDataAccessEntry(BaseModel):
    """An access log entry: who read whose data, when (system time) and through which route."""

    at: datetime
    account: UUID
    subject: str = Field(description="Id of the application or account whose data was read")
    route: str = Field(examples=["/api/intake/v1/applications/{application}"])


async def record_personal_data_access(pool: DbPool, account: UUID, subjects: Iterable[UUID], route: str) -> None:
    """Write to the access log that an account reads data about these subjects (applications or accounts).

    Call this before the data is returned.
    """
    await pool.executemany(INSERT_ACCESS_LOG_ENTRY_SQL, [(account, str(subject), route) for subject in subjects])


async def list_access_log_entries(
    pool: DbPool, subjects: Iterable[UUID] | None, cursor: str | None, limit: int
) -> Page[PersonalDataAccessEntry]:
    """Return a page of the access log, oldest first.

    If `subjects` is given, return only the entries about those applications or accounts.
    """
    after = decode_cursor(cursor, tuple[AccessLogPosition])[0] if cursor else 0
    subject_ids = None if subjects is None else [*map(str, subjects)]
    rows = await pool.fetch(LIST_ACCESS_LOG_ENTRIES_SQL, after, subject_ids, limit + 1)
    items = [
        PersonalDataAccessEntry(at=r["at"], account=r["account"], subject=r["subject"], route=r["route"])
        for r in rows[:limit]
    ]
    return Page(items=items, next=encode_cursor(rows[limit - 1]["position"]) if len(rows) > limit else None)
