"""How every organisation stands in every row of its evaluation: the sheet is counted from here.

A row also names the version of the organisation's stream that it was folded from, and a digest over the facts.
"""

import hashlib
import json
import re
from collections.abc import Container, Sequence
from typing import Any, NamedTuple
from uuid import UUID

from pydantic import BaseModel, Field

from services.scoring.aggregates import every_fact, replayed
from services.scoring.edition.adopted import editions_in
from services.scoring.organisation.asked import needed
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.organisation.standings import SIGNS, WIDTH, Asked, StandingGroup, pattern, written
from services.scoring.refusals import CantBeCounted, ViewBehind
from services.scoring.sheet.edition import PartRow, ScaleEdition
from services.scoring.sheet.facts import Organisation
from services.scoring.sheet.questions import verdict_by
from services.scoring.sheet.rules_version import rules_version
from services.scoring.sheet.tally import Lack
from services.scoring.sheet.which_counts import which_counts
from shared.contracts.canonical import canonical, digest_of
from shared.kernel.log import Log, Row
from shared.kernel.pool import DbConnection, DbPool, Queryable
from shared.kernel.vault import Vault
from shared.kernel.views import Folded, View
from shared.pagination import Page, decode_cursor, encode_cursor

TABLE = """create table {table}(
  subject text primary key, evaluation uuid not null, bin text not null, name text not null, region text not null,
  version int not null, facts int not null, digest text not null, standings text not null, lacks jsonb, left_out text,
  set_aside int not null default 0
);
create index on {table}(evaluation, bin);
create index on {table}(evaluation, standings) where left_out is null;
create index on {table}(evaluation, bin) where lacks is not null and left_out is null"""
LISTED = """select bin, name, region, facts, standings, lacks, left_out, set_aside from views.organisations
  where evaluation = $1 and bin > $2 and ($3::text[] is null or bin = any($3))
    and ($4::text is null or (left_out is null and standings ~ $4)) and (not $6::bool or set_aside > 0)
    and bin || ' ' || name ~ all($7::text[])
  order by bin limit $5"""
OURS = "from views.organisations where evaluation = $1 and left_out is null"
GROUPS = f"""with texts as materialized (select standings, count(*) as organisations {OURS} group by standings),
  groups as (
    select place, substr(standings, {WIDTH} * place + 1, {WIDTH}) as signs, sum(organisations)::bigint as organisations
    from texts, generate_series(0, $2 - 1) place group by 1, 2
  )
  select place, signs, organisations, case
    when organisations * organisations <= $3::bigint * (select sum(organisations) from texts)
    then array(select standings from texts where substr(standings, {WIDTH} * place + 1, {WIDTH}) = signs) end as texts
  from groups order by place, signs"""
COMMON = f"""select bin, lacks from (select bin, lacks, standings {OURS} order by bin offset 0) by_bin
  where substr(standings, $2, {WIDTH}) = any($3::text[]) limit $4"""
SELDOM = f"""with found as materialized (select bin, lacks {OURS} and standings = any($2::text[]))
  select bin, lacks from found order by bin limit $3"""
FAILED = f"""select place from unnest($2::int[]) place
  where exists (select {OURS} and substr(standings, {WIDTH} * place + 1, 1) = '{SIGNS["against"]}')"""
COUNTING = "from views.organisations where evaluation = asked and left_out is null"
LACKING = f"""select asked, exists(
    select from (
      select distinct place, substr(standings, place, 1) = '{SIGNS["missing"]}' as now
      from (select distinct standings {COUNTING} and lacks is not null) texts,
        generate_series(1, length(standings), {WIDTH}) place
      where strpos(substr(standings, place, 2), '{SIGNS["missing"]}') > 0 offset 0) open
    where now or exists(select {COUNTING} and substr(standings, place, 1) = '{SIGNS["against"]}')) as lacks
  from unnest($1::uuid[]) asked, lateral (select {COUNTING} limit 1) one"""
BEHIND = """select count(*) from (
    select stream, max(version) as head from events where stream > $1 and stream < $2 group by stream
  ) told left join views.organisations o on o.subject = told.stream where o.version is distinct from told.head"""
PARKED = """select split_part(subject, ':', 3) as bin from held
  where reader = 'organisations' and error is not null and subject > $1 and subject < $2 order by bin limit 10"""
DIGESTS = f"select digest {OURS} order by bin"
VERSION = "select version from views.organisations where subject = $1"
PAGE = 5000


class OrganisationLine(BaseModel):
    """An organisation with the rows that it costs points in, and those that wait for its facts."""

    bin: str
    name: str
    region: str
    facts: int
    against: list[str] = Field(description="Numbers of rows", examples=[["3.1"]])
    missing: list[str] = Field(description="Numbers of rows")
    lacks: dict[str, str] = Field(
        default={},
        description="Why facts that those wait for can't be used, by what they are about",
        examples=[{"audits:areas": "not-reported"}],
    )
    left_out: str | None = Field(description="Why it counts no more")
    set_aside: int = Field(description="Reports that say otherwise than what was settled")


class OrganisationFilter(NamedTuple):
    """Which organisations to list. `own`: of these BINs (None: any); `set_aside`: of which something was reported otherwise than
    it was settled; `named`: words that stand in the name or BIN."""

    own: list[str] | None
    standing: Asked | None
    row: str | None
    set_aside: bool
    named: str = ""


async def prepare(log: Log, _: Vault, rows: Sequence[Row]) -> dict[str, ScaleEdition]:
    """The editions that these organisations are evaluated under, by digest."""
    firsts = [json.loads(row.data)["edition"] for row in rows if row.version == 1]
    return await editions_in(log, firsts)


def fold(subject: str, rows: list[Row], editions: dict[str, ScaleEdition]) -> Folded:
    organisation = replayed(ManagedOrganisation, rows)
    known, edition = organisation.known, editions[organisation.edition]
    facts = which_counts(known.facts)
    verdicts = {r.number: verdict_by(r, facts, organisation.period) for r in edition.rows(organisation.part)}
    lacks = [[number, *lack] for number, v in verdicts.items() for lack in v.lacks]
    return [
        {
            "subject": subject,
            "evaluation": organisation.evaluation,
            "bin": organisation.bin,
            "name": organisation.name,
            "region": organisation.region,
            "version": organisation.version,
            "facts": len(known.facts),
            "digest": digest(known),
            "standings": written(verdicts.values()),
            "lacks": lacks or None,
            "left_out": organisation.left_out,
            "set_aside": len(organisation.set_aside),
        }
    ]


def digest(known: Organisation) -> str:
    """Over everything that is known of an organisation, sources and reporters included: SHA-256 of its canonical JSON."""
    return digest_of(canonical(known.model_dump(mode="json")))


ORGANISATIONS = View("organisations", TABLE, every_fact, prepare, fold, made_with=rules_version, of="organisation")


# -- queries


async def listed(
    pool: DbPool,
    evaluation: UUID,
    part: Sequence[PartRow],
    wanted: OrganisationFilter,
    cursor: str | None,
    limit: int,
) -> Page[OrganisationLine]:
    """By BIN, with how they stand in the part's rows."""
    numbers, compared = [row.number for row in part], await rows_compared(pool, evaluation, part)
    after = decode_cursor(cursor, tuple[str])[0] if cursor else ""
    standings = pattern(numbers, wanted.standing, wanted.row, compared)
    rows = await pool.fetch(
        LISTED, evaluation, after, wanted.own, standings, limit + 1, wanted.set_aside, _in_any_case(wanted.named)
    )
    items = [_line(r, numbers, compared) for r in rows[:limit]]
    return Page(items=items, next=encode_cursor(items[-1].bin) if len(rows) > limit else None)


def _in_any_case(typed: str) -> list[str]:
    """A regular expression for each word: whether the store knows Kazakh capitals depends on its locale."""
    return ["".join(f"[{sign}{sign.swapcase()}]" for sign in word) for word in re.findall(r"\w+", typed)]


async def lacking(there: Queryable, evaluations: Sequence[UUID]) -> dict[UUID, bool]:
    """Of those that have an organisation: whether a row waits for a fact, as `rows_compared` has it of last year's."""
    return {r["asked"]: r["lacks"] for r in await there.fetch(LACKING, evaluations)}


async def groups(
    there: Queryable, evaluation: UUID, rows: Sequence[PartRow], shown: int
) -> dict[str, list[StandingGroup]]:
    """How organisations stand in each of the part's rows, by its number. `shown`: how many are going to be named."""
    found: dict[str, list[StandingGroup]] = {row.number: [] for row in rows}
    for place, *group in await there.fetch(GROUPS, evaluation, len(rows), shown):
        found[rows[place].number].append(StandingGroup(*group))
    return found


async def rows_compared(there: Queryable, evaluation: UUID, rows: Sequence[PartRow]) -> set[str]:
    """Numbers of the part's rows that wait for last year's facts too (`asks_of_last_year`), without counting anything."""
    places = [place for place, row in enumerate(rows) if row.criterion.rule == "compared-with-last-year"]
    return {rows[r["place"]].number for r in await there.fetch(FAILED, evaluation, places)}


async def version_counted(there: Queryable, organisation: str) -> int | None:
    """Of the organisation's stream; None while the standings don't have it at all."""
    found: int | None = await there.fetchval(VERSION, organisation)
    return found


async def must_be_whole(there: Queryable, evaluation: UUID) -> None:
    """Raises ViewBehind while facts were reported that the standings don't have, CantBeCounted for some that they never will."""
    if parked := await there.fetch(PARKED, *_span(evaluation)):
        raise CantBeCounted(organisations=[r["bin"] for r in parked])
    if late := await behind(there, evaluation):
        raise ViewBehind(organisations=late)


async def behind(there: Queryable, evaluation: UUID) -> int:
    """Organisations of which facts were reported that the standings don't have yet."""
    return int(await there.fetchval(BEHIND, *_span(evaluation)))


def _span(evaluation: UUID) -> tuple[str, str]:
    """Where the streams of its organisations begin and end."""
    return f"organisation:{evaluation}:", f"organisation:{evaluation};"


async def digest_of_facts(there: DbConnection, evaluation: UUID) -> str:
    """One digest over those of all organisations' facts, in the order of their BINs; in pages, however many there are."""
    whole = hashlib.sha256()
    digests = await there.cursor(DIGESTS, evaluation)
    while page := await digests.fetch(PAGE):
        whole.update("".join(r["digest"] for r in page).encode())
    return whole.hexdigest()


async def first_of(
    there: Queryable, evaluation: UUID, place: int, asked: Sequence[StandingGroup], shown: int
) -> list[Any]:
    """The first organisations of these groups of a row, with what they lack.

    Going through all by BIN soon finds some of many, but few of a million only at the end: those are found by their texts.
    `GROUPS` tells the texts where that is the shorter way: n organisations are read then, else one in n / all until enough are
    found, so up to n² = shown · all. `offset 0` has the planner go by BIN: it can't guess how many have these signs, and would
    sort all."""
    if not asked:
        return []
    texts = [group.texts for group in asked]
    if None not in texts:
        found: list[Any] = await there.fetch(SELDOM, evaluation, [t for each in texts for t in each or ()], shown)
    else:
        found = await there.fetch(COMMON, evaluation, WIDTH * place + 1, [g.signs for g in asked], shown)
    return found


def _line(r: Any, numbers: Sequence[str], compared: Container[str]) -> OrganisationLine:
    signs = list(zip(numbers, r["standings"][::WIDTH], r["standings"][1::WIDTH], strict=True))
    told = {name: r[name] for name in ("bin", "name", "region", "facts", "left_out", "set_aside")}
    against = [number for number, now, _ in signs if now == SIGNS["against"]]
    lacking = SIGNS["missing"]
    missing = [n for n, now, before in signs if now == lacking or (before == lacking and n in compared)]
    lacks = needed(((number, Lack(*lack)) for number, *lack in json.loads(r["lacks"] or "[]")), compared)
    return OrganisationLine(**told, against=against, missing=missing, lacks=lacks)
