"""Read model of whether each organisation meets the criterion of each evaluation sheet row, or lacks the data to tell.

Evaluation sheets are computed from it. Each record also stores the stream version that it was projected from and a
digest of the organisation's facts.
"""

import hashlib
import json
from collections.abc import Container, Sequence
from typing import Any, NamedTuple
from uuid import UUID

from pydantic import BaseModel, Field

from services.scoring.aggregates import EVENT_NAMES, accept_every_event
from services.scoring.edition.adopted import load_scoring_rules_editions
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.organisation.required_facts import summarise_missing_reported_data
from services.scoring.organisation.standings import (
    CHAR_BY_CRITERION_RESULT,
    ENCODED_CHARS_PER_SHEET_ROW,
    CriterionResultFilter,
    OrganisationGroupByResult,
    build_regex_to_filter_by_results,
    encode_criterion_results,
)
from services.scoring.refusals import ReadModelNotUpToDate, ReportedDataProcessingFailed
from services.scoring.sheet.edition import ScoredRowDefinition, ScoringRulesEdition
from services.scoring.sheet.fact_resolution import resolve_conflicting_reported_facts
from services.scoring.sheet.facts import OrganisationWithReportedData
from services.scoring.sheet.questions import assess_resolved_reported_data
from services.scoring.sheet.rules_version import compute_rules_version
from services.scoring.sheet.tally import MissingOrConflictingReportedFact
from shared.contracts.canonical import canonical, digest_of
from shared.contracts.schema_names import published_as
from shared.kernel.postgres.paging import fetch_pages
from shared.kernel.postgres.pool import DbConnection, DbPool, DbPoolOrConnection
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.pagination import Page, decode_cursor, encode_cursor
from shared.texts.spelling import split_into_search_words

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, evaluation uuid not null, bin text not null, name text not null, region text not null,
  version int not null, facts int not null, digest text not null, standings text not null, lacks jsonb, left_out text,
  set_aside int not null default 0, words text not null default ''
);
create index on {table}(evaluation, bin);
create index on {table}(evaluation, standings) where left_out is null;
create index on {table}(evaluation, bin) where lacks is not null and left_out is null"""
LIST_ORGANISATIONS_SQL = """select bin, name, region, facts, standings, lacks, left_out, set_aside from views.organisations
  where evaluation = $1 and bin > $2 and ($3::text[] is null or bin = any($3))
    and ($4::text is null or (left_out is null and standings ~ $4)) and (not $6::bool or set_aside > 0)
    and bin || ' ' || words ~ all($7::text[])
  order by bin limit $5"""
FROM_INCLUDED_ORGANISATIONS_SQL = "from views.organisations where evaluation = $1 and left_out is null"
GROUP_ORGANISATIONS_BY_RESULT_SQL = f"""with texts as materialized (select standings, \
count(*) as organisations {FROM_INCLUDED_ORGANISATIONS_SQL} group by standings),
  groups as (
    select place, substr(standings, {ENCODED_CHARS_PER_SHEET_ROW} * place + 1, {ENCODED_CHARS_PER_SHEET_ROW}) as signs, \
sum(organisations)::bigint as organisations
    from texts, generate_series(0, $2 - 1) place group by 1, 2
  )
  select place, signs, organisations, case
    when organisations * organisations <= $3::bigint * (select sum(organisations) from texts)
    then array(select standings from texts \
where substr(standings, {ENCODED_CHARS_PER_SHEET_ROW} * place + 1, {ENCODED_CHARS_PER_SHEET_ROW}) = signs) end as texts
  from groups order by place, signs"""
FIRST_ORGANISATIONS_IN_LARGE_GROUPS_SQL = f"""select bin, lacks \
from (select bin, lacks, standings {FROM_INCLUDED_ORGANISATIONS_SQL} \
order by bin offset 0) by_bin
  where substr(standings, $2, {ENCODED_CHARS_PER_SHEET_ROW}) = any($3::text[]) limit $4"""
FIRST_ORGANISATIONS_IN_SMALL_GROUPS_SQL = f"""with found as materialized \
(select bin, lacks {FROM_INCLUDED_ORGANISATIONS_SQL} and standings = any($2::text[]))
  select bin, lacks from found order by bin limit $3"""
CRITERIA_FAILED_BY_ANY_ORGANISATION_SQL = f"""select place from unnest($2::int[]) place
  where exists (select {FROM_INCLUDED_ORGANISATIONS_SQL} \
and substr(standings, {ENCODED_CHARS_PER_SHEET_ROW} * place + 1, 1) = '{CHAR_BY_CRITERION_RESULT["against"]}')"""
FROM_INCLUDED_ORGANISATIONS_LATERAL_SQL = "from views.organisations where evaluation = asked and left_out is null"
MISSING_CHAR = CHAR_BY_CRITERION_RESULT["missing"]
COUNT_INCOMPLETE_ORGANISATIONS_SQL = f"""select asked, (
    with texts as materialized (
      select standings, count(*) as organisations {FROM_INCLUDED_ORGANISATIONS_LATERAL_SQL} and lacks is not null group by 1),
    compared as materialized (
      select place from (
        select distinct place from texts, generate_series(1, length(standings), {ENCODED_CHARS_PER_SHEET_ROW}) place
        where substr(standings, place + 1, 1) = '{MISSING_CHAR}' offset 0) open
      where exists(select {FROM_INCLUDED_ORGANISATIONS_LATERAL_SQL} \
and substr(standings, place, 1) = '{CHAR_BY_CRITERION_RESULT["against"]}'))
    select coalesce(sum(organisations), 0)::int from texts
    where standings ~ '^({"." * ENCODED_CHARS_PER_SHEET_ROW})*[{MISSING_CHAR}]'
      or exists(select from compared where substr(standings, place + 1, 1) = '{MISSING_CHAR}')) as incomplete
  from unnest($1::uuid[]) asked, lateral (select {FROM_INCLUDED_ORGANISATIONS_LATERAL_SQL} limit 1) one"""
COUNT_ORGANISATIONS_AWAITING_PROJECTION_SQL = """select count(*) from (
    select stream, max(version) as head from events where stream > $1 and stream < $2 group by stream
  ) told left join views.organisations o on o.subject = told.stream where o.version is distinct from told.head"""
ORGANISATIONS_WITH_FAILED_EVENTS_SQL = """select split_part(subject, ':', 3) as bin from held
  where reader = 'organisations' and error is not null and subject > $1 and subject < $2 order by bin limit 10"""
REPORTED_DATA_HASHES_SQL = f"select digest {FROM_INCLUDED_ORGANISATIONS_SQL} order by bin"
VERSION_IN_READ_MODEL_SQL = "select version from views.organisations where subject = $1"
REPORTED_DATA_HASHES_PER_QUERY = 5000


@published_as("OrganisationLine")
class OrganisationListItem(BaseModel):
    """One item in the list of an evaluation's organisations.

    `against` lists the evaluation sheet rows whose criterion the organisation fails. `missing` lists the rows for which
    its facts are missing.
    """

    bin: str
    name: str
    region: str
    facts: int
    against: list[str] = Field(description="Numbers of rows", examples=[["3.1"]])
    missing: list[str] = Field(description="Numbers of rows")
    lacks: dict[str, str] = Field(
        default={},
        description="Why each needed fact is unusable, by fact key",
        examples=[{"audits:areas": "not-reported"}],
    )
    left_out: str | None = Field(description="Reason for its exclusion, if it is excluded")
    set_aside: int = Field(description="Number of reports overruled by a settlement")
    outside: bool = Field(False, description="It does not count this year: closed, sold or not controlled by the state")


class OrganisationFilter(NamedTuple):
    """The conditions for filtering the list of an evaluation's organisations.

    - `bins`: keep only these business ids (None for all).
    - `set_aside`: keep only organisations with a reported fact that the evaluating authority overruled.
    - `search_text`: words that must occur in the organisation's name or business id.
    """

    bins: list[str] | None
    standing: CriterionResultFilter | None
    row: str | None
    set_aside: bool
    search_text: str = ""


async def load_scoring_editions_for_events(
    store: EventStore, _: KeyVault, rows: Sequence[EventRow]
) -> dict[str, ScoringRulesEdition]:
    """Load the editions of the scoring rules under which these organisations are evaluated, keyed by digest."""
    digests = [json.loads(row.data)["edition"] for row in rows if row.version == 1]
    return await load_scoring_rules_editions(store, digests)


def build_organisation_read_model_row(
    subject: str, rows: list[EventRow], editions: dict[str, ScoringRulesEdition]
) -> ReadModelRows:
    organisation = EVENT_NAMES.replay(ManagedOrganisation, rows)
    scoring_input, edition = organisation.scoring_input, editions[organisation.edition]
    facts = resolve_conflicting_reported_facts(scoring_input.facts)
    verdicts = {
        r.number: assess_resolved_reported_data(r, facts, organisation.period)
        for r in edition.get_scored_rows(organisation.part)
    }
    gaps = [[number, *gap] for number, v in verdicts.items() for gap in v.lacks]
    return [
        {
            "subject": subject,
            "evaluation": organisation.evaluation,
            "bin": organisation.bin,
            "name": organisation.name,
            "words": " ".join(split_into_search_words(organisation.name)),
            "region": organisation.region,
            "version": organisation.version,
            "facts": len(scoring_input.facts),
            "digest": hash_organisation(scoring_input),
            "standings": encode_criterion_results(verdicts.values()),
            "lacks": gaps or None,
            "left_out": organisation.exclusion_reason,
            "set_aside": len(organisation.overridden_reported_facts),
        }
    ]


def hash_organisation(scoring_input: OrganisationWithReportedData) -> str:
    """Return the SHA-256 of an organisation's canonical JSON, including sources and reporters."""
    return digest_of(canonical(scoring_input.model_dump(mode="json")))


ORGANISATIONS_PROJECTION = Projection(
    "organisations",
    CREATE_TABLE_SQL,
    accept_every_event,
    load_scoring_editions_for_events,
    build_organisation_read_model_row,
    inputs_version=compute_rules_version,
    stream_kind="organisation",
)


# -- queries


async def list_organisations(
    pool: DbPool,
    evaluation: UUID,
    part: Sequence[ScoredRowDefinition],
    filters: OrganisationFilter,
    cursor: str | None,
    limit: int,
) -> Page[OrganisationListItem]:
    """Return one page of an evaluation's organisations, with their results in the rows of the evaluation sheet.

    They are ordered by business id (BIN).
    """
    numbers, compared_rows = (
        [row.number for row in part],
        await find_criteria_needing_last_year_data(pool, evaluation, part),
    )
    after = decode_cursor(cursor, tuple[str])[0] if cursor else ""
    standings = build_regex_to_filter_by_results(numbers, filters.standing, filters.row, compared_rows)
    rows = await pool.fetch(
        LIST_ORGANISATIONS_SQL,
        evaluation,
        after,
        filters.bins,
        standings,
        limit + 1,
        filters.set_aside,
        split_into_search_words(filters.search_text),
    )
    items = [_build_organisation_list_item(r, numbers, compared_rows) for r in rows[:limit]]
    return Page(items=items, next=encode_cursor(items[-1].bin) if len(rows) > limit else None)


async def count_incomplete_organisations(
    connection: DbPoolOrConnection, evaluations: Sequence[UUID]
) -> dict[UUID, int]:
    """Return, for each evaluation that has organisations, how many of them lack a required fact.

    Last year's facts count as required only if a sheet row compares the two years and an organisation fails that row
    this year.
    """
    return {
        r["asked"]: r["incomplete"] for r in await connection.fetch(COUNT_INCOMPLETE_ORGANISATIONS_SQL, evaluations)
    }


async def count_organisations_by_result(
    connection: DbPoolOrConnection, evaluation: UUID, rows: Sequence[ScoredRowDefinition], max_listed: int
) -> dict[str, list[OrganisationGroupByResult]]:
    """For each row of the evaluation sheet, count the organisations by result, such as criterion met or failed.

    `max_listed` is how many organisations the caller will list per row.
    """
    groups_by_row: dict[str, list[OrganisationGroupByResult]] = {row.number: [] for row in rows}
    for row_index, *group in await connection.fetch(
        GROUP_ORGANISATIONS_BY_RESULT_SQL, evaluation, len(rows), max_listed
    ):
        groups_by_row[rows[row_index].number].append(OrganisationGroupByResult(*group))
    return groups_by_row


async def find_criteria_needing_last_year_data(
    connection: DbPoolOrConnection, evaluation: UUID, rows: Sequence[ScoredRowDefinition]
) -> set[str]:
    """Return the numbers of the evaluation sheet rows that cannot be scored without last year's facts.

    Such a row compares the two years and has an organisation that fails this year. `needs_last_year_data` applies the
    same rule to counts of organisations; this query avoids the counting.
    """
    places = [row_index for row_index, row in enumerate(rows) if row.criterion.rule == "compared-with-last-year"]
    return {
        rows[r["place"]].number
        for r in await connection.fetch(CRITERIA_FAILED_BY_ANY_ORGANISATION_SQL, evaluation, places)
    }


async def fetch_organisation_version_in_read_model(connection: DbPoolOrConnection, organisation: str) -> int | None:
    """Return the organisation's stream version in the read model, or None if it is not projected yet."""
    version: int | None = await connection.fetchval(VERSION_IN_READ_MODEL_SQL, organisation)
    return version


async def require_read_model_up_to_date(connection: DbPoolOrConnection, evaluation: UUID) -> None:
    """Check that the read model includes all facts reported for this evaluation.

    Raises ReportedDataProcessingFailed if events with facts could not be processed (they are dead letters). Raises
    ReadModelNotUpToDate if such events are still waiting to be processed.
    """
    if dead_letters := await connection.fetch(
        ORGANISATIONS_WITH_FAILED_EVENTS_SQL, *_get_organisation_stream_name_range(evaluation)
    ):
        raise ReportedDataProcessingFailed(organisations=[r["bin"] for r in dead_letters])
    if behind_count := await count_organisations_awaiting_projection(connection, evaluation):
        raise ReadModelNotUpToDate(organisations=behind_count)


async def count_organisations_awaiting_projection(connection: DbPoolOrConnection, evaluation: UUID) -> int:
    """Return the number of organisations with reported facts that the read model does not include yet."""
    return int(
        await connection.fetchval(
            COUNT_ORGANISATIONS_AWAITING_PROJECTION_SQL, *_get_organisation_stream_name_range(evaluation)
        )
    )


def _get_organisation_stream_name_range(evaluation: UUID) -> tuple[str, str]:
    """Return the lower and upper bounds of the stream names of an evaluation's organisations."""
    return f"organisation:{evaluation}:", f"organisation:{evaluation};"


async def hash_all_reported_data(connection: DbConnection, evaluation: UUID) -> str:
    """Return one SHA-256 digest that covers the reported facts of all organisations in an evaluation.

    The hashes are read page by page, ordered by business id (BIN).
    """
    hasher = hashlib.sha256()
    pages = fetch_pages(connection, "digests", REPORTED_DATA_HASHES_PER_QUERY, REPORTED_DATA_HASHES_SQL, evaluation)
    async for page in pages:
        hasher.update("".join(r["digest"] for r in page).encode())
    return hasher.hexdigest()


async def fetch_first_organisations_matching_results(
    connection: DbPoolOrConnection,
    evaluation: UUID,
    row_index: int,
    listed_groups: Sequence[OrganisationGroupByResult],
    max_listed: int,
) -> list[Any]:
    """Return the first few organisations that have the given results in one sheet row, with their missing facts.

    The organisations are ordered by business id (BIN). Organisations with the same result form a group, and the size of
    the groups decides which query is used:

    - If a group is large, scan the organisations in BIN order. For a group of n, this reads about max_listed * total /
      n records, which could be a million for a small group.
    - If all groups are small, look up their members by their encoded results. This reads n records.

    The lookup is cheaper while n² <= max_listed * total. `GROUP_ORGANISATIONS_BY_RESULT_SQL` returns the encoded
    results only for such groups.

    The scan uses `offset 0` to force reading in BIN order. Otherwise PostgreSQL, which cannot estimate the number of
    matches, would sort all records.
    """
    if not listed_groups:
        return []
    texts = [group.full_standings for group in listed_groups]
    if None not in texts:
        records: list[Any] = await connection.fetch(
            FIRST_ORGANISATIONS_IN_SMALL_GROUPS_SQL, evaluation, [t for each in texts for t in each or ()], max_listed
        )
    else:
        records = await connection.fetch(
            FIRST_ORGANISATIONS_IN_LARGE_GROUPS_SQL,
            evaluation,
            ENCODED_CHARS_PER_SHEET_ROW * row_index + 1,
            [g.signs for g in listed_groups],
            max_listed,
        )
    return records


def _build_organisation_list_item(
    record: Any, numbers: Sequence[str], compared_rows: Container[str]
) -> OrganisationListItem:
    signs = list(
        zip(
            numbers,
            record["standings"][::ENCODED_CHARS_PER_SHEET_ROW],
            record["standings"][1::ENCODED_CHARS_PER_SHEET_ROW],
            strict=True,
        )
    )
    fields = {name: record[name] for name in ("bin", "name", "region", "facts", "left_out", "set_aside")}
    against = [number for number, now, _ in signs if now == CHAR_BY_CRITERION_RESULT["against"]]
    lacking = CHAR_BY_CRITERION_RESULT["missing"]
    missing = [n for n, now, before in signs if now == lacking or (before == lacking and n in compared_rows)]
    gaps = summarise_missing_reported_data(
        ((number, MissingOrConflictingReportedFact(*gap)) for number, *gap in json.loads(record["lacks"] or "[]")),
        compared_rows,
    )
    return OrganisationListItem(
        **fields,
        against=against,
        missing=missing,
        lacks=gaps,
        outside=signs[0][1] == CHAR_BY_CRITERION_RESULT["outside"],
    )
