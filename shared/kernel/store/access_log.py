"""The access log: who read whose personal data. It is stored separately from events, for auditors and citizens."""

from collections.abc import AsyncIterator, Collection, Iterable, Mapping, Sequence
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Annotated, NamedTuple
from uuid import UUID

from pydantic import BaseModel, Field
from pydantic_core import to_json

from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.read_scope import DataAccess, get_read_scope, open_read_scope

INSERT_ACCESS_LOG_ENTRIES_SQL = (
    "insert into openings(account, subject, route, roles, resource) select account, unnest(subjects), route, roles, resource"
    " from json_to_recordset($1::text::json)"
    " as entry(account uuid, subjects text[], route text, roles text[], resource text)"
)
INSERT_AGENCY_ACCESS_LOG_ENTRIES_SQL = (
    "insert into openings(at, account, subject, route, agency, people)"
    " select coalesce($5::timestamptz, now()), $1, subject, $3, $4::text::jsonb, people"
    " from jsonb_to_recordset($2::text::jsonb) as entry(subject text, people uuid[]) where $5 is null"
    " or not exists(select from openings o where o.subject = entry.subject and o.account = $1 and o.at = $5)"
)
LIST_ACCESS_LOG_ENTRIES_SQL = (
    "select position, at, account, subject, route, roles, agency::text from openings"
    " where position > $1 and ($2::text[] is null or subject = any($2)) order by position limit $3"
)
LIST_SUBJECTS_READ_TOGETHER_SQL = """select position, array(
    select subject from openings other where other.position between entry.position - $2 and entry.position + $2
      and other.at = entry.at and other.account = entry.account
  ) as subjects from openings entry where position = any($1::bigint[])"""
MAX_DISTANCE_WITHIN_ONE_READ = 1000
"""No index finds entries by time, but those of one read are neighbours. This is five times the longest page."""
LIST_PERSONAL_DATA_READS_SQL = (
    "select position, at, account, subject, route, roles, agency::text from openings"
    " where subject = any($2::text[]) and account <> $1 and (people is null or $1 = any(people))"
    " and ($3::timestamptz is null or (at, position) < ($3, $4::bigint)) order by at desc, position desc limit $5"
)

AccessLogPosition = Annotated[int, Field(ge=0, lt=2**63)]


class RecordedAgency(BaseModel):
    """Another agency that read personal data, with the title and the legal ground that it had at that time."""

    name: str = Field(examples=["tax-office"])
    title: str = Field(examples=["Tax office of the region"])
    ground: str = Field(examples=["Agreement 7 of 2026"])


class AgencyReadingPersonalData(RecordedAgency):
    """An outside agency that is reading personal data in the current request. `account` comes from its access token."""

    account: UUID = Field(exclude=True)


class PersonalDataAccessEntry(BaseModel):
    """An access log entry: who read whose data, when (system time) and through which route."""

    at: datetime
    account: UUID
    subject: str = Field(description="Id of the application or account whose data was read")
    route: str = Field(examples=["/api/intake/v1/applications/{application}"])
    agency: RecordedAgency | None = Field(None, description="Set if the reader was another agency")


class StoredAccess(NamedTuple):
    position: int
    reader_roles: set[Role]
    entry: PersonalDataAccessEntry


class Disclosure(NamedTuple):
    """An access log entry: one read of personal data, with the official roles that the reader had.

    Entries of earlier releases have no roles.
    """

    position: int
    at: datetime
    reader: UUID
    subject: UUID
    route: str
    grants: list[AccountRoleGrant]
    agency: RecordedAgency | None


async def record_personal_data_access(
    pool: DbPool,
    account: UUID,
    subjects: Iterable[UUID | str],
    route: str,
    grants: Iterable[AccountRoleGrant] = (),
    resource: str | None = None,
) -> None:
    """Write to the access log that an account reads data about these subjects (applications or accounts).

    Call this before the data is returned. `grants` are the reader's roles, from which the citizen learns who read.
    `resource` names what was read, if the route and the subjects do not tell.
    """
    roles = [f"{g.role}@{g.provider}" if g.provider else g.role.value for g in grants if g.role is not Role.APPLICANT]
    access = DataAccess(account, [str(subject) for subject in subjects], route, roles, resource)
    if scope := get_read_scope():
        scope.accesses.append(access)
    else:
        await _insert_access_log_entries(pool, [access])


@asynccontextmanager
async def share_reads(pool: DbPool) -> AsyncIterator[None]:
    """Run the block in a `ReadScope`, unless one is open already, and then write its access log entries together.

    Send nothing before the block has ended. If the log cannot be written, this raises, and nothing may be sent.
    """
    if get_read_scope():
        yield
        return
    with open_read_scope() as scope:
        yield
    await _insert_access_log_entries(pool, scope.accesses)


async def _insert_access_log_entries(pool: DbPool, accesses: Sequence[DataAccess]) -> None:
    if any(access.subjects for access in accesses):
        await pool.execute(INSERT_ACCESS_LOG_ENTRIES_SQL, to_json(accesses).decode())


async def record_agency_access(
    pool: DbPool,
    agency: AgencyReadingPersonalData,
    people_by_subject: Mapping[UUID, Collection[UUID] | None],
    route: str,
    at: datetime | None = None,
) -> None:
    """Write to the access log that an agency reads data about these subjects (applications or accounts).

    `people_by_subject` maps an application to the people whose data is read, because only they are shown the entry. It
    maps an account to None. Pass `at` for an access that happened in another service; a repeated call with the same
    `at` adds no entry.
    """
    entries = [{"subject": subject, "people": people} for subject, people in people_by_subject.items()]
    if entries:
        await pool.execute(
            INSERT_AGENCY_ACCESS_LOG_ENTRIES_SQL,
            agency.account,
            to_json(entries).decode(),
            route,
            agency.model_dump_json(),
            at,
        )


async def list_access_log_entries(
    pool: DbPool, subjects: Iterable[UUID] | None, after: int, limit: int
) -> list[StoredAccess]:
    """Return the access log's entries after a position, oldest first.

    If `subjects` is given, return only the entries about those applications or accounts.
    """
    subject_ids = None if subjects is None else [*map(str, subjects)]
    return [
        StoredAccess(
            r["position"],
            {_parse_role(text).role for text in r["roles"] or ()},
            PersonalDataAccessEntry(
                at=r["at"],
                account=r["account"],
                subject=r["subject"],
                route=r["route"],
                agency=_parse_agency(r["agency"]),
            ),
        )
        for r in await pool.fetch(LIST_ACCESS_LOG_ENTRIES_SQL, after, subject_ids, limit)
    ]


async def list_subjects_read_together(pool: DbPool, positions: Sequence[int]) -> dict[int, list[str]]:
    """Return, for each of these entries, all the subjects that its reader read in the same request."""
    rows = (
        await pool.fetch(LIST_SUBJECTS_READ_TOGETHER_SQL, positions, MAX_DISTANCE_WITHIN_ONE_READ) if positions else []
    )
    return {row["position"]: row["subjects"] for row in rows}


async def list_personal_data_reads(
    pool: DbPool, holder: UUID, subjects: Iterable[UUID], before: tuple[datetime, int] | None, limit: int
) -> list[Disclosure]:
    """Return the occasions on which others read a person's applications or accounts, newest first.

    `holder` is that person's account. The person's own reads are left out.
    """
    rows = await pool.fetch(
        LIST_PERSONAL_DATA_READS_SQL, holder, [*map(str, subjects)], *(before or (None, None)), limit
    )
    return [
        Disclosure(
            r["position"],
            r["at"],
            r["account"],
            UUID(r["subject"]),
            r["route"],
            [*map(_parse_role, r["roles"] or ())],
            _parse_agency(r["agency"]),
        )
        for r in rows
    ]


def _parse_agency(stored: str | None) -> RecordedAgency | None:
    return RecordedAgency.model_validate_json(stored) if stored else None


def _parse_role(text: str) -> AccountRoleGrant:
    role, _, provider = text.partition("@")
    return AccountRoleGrant(role=Role(role), provider=provider or None)
