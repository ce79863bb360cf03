"""Read model of evaluations, one row each, with the stage and the latest approved result."""

from datetime import datetime
from typing import Any, Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field, TypeAdapter

from services.scoring.aggregates import EVENT_NAMES, accept_every_event, load_empty_projection_context
from services.scoring.evaluation.domain import Evaluation, Stage
from services.scoring.evaluation.figures import ScoredSheetRow
from services.scoring.organisation.projections import count_incomplete_organisations
from shared.contracts.schema_names import published_as
from shared.kernel.postgres.pool import DbPool
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow
from shared.pagination import Page, decode_cursor, encode_cursor
from shared.procedure.basics import TrilingualName

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, id uuid not null, body uuid not null, bin text not null, period int not null, part text not null,
  stage text not null, since timestamptz not null, due timestamptz, number int not null, computed int,
  total int, max int, rows jsonb, approved_at timestamptz,
  version int not null, computed_max int, digest text, delivery jsonb,
  awaits text not null -- as far as its own facts say: the organisations and the clock are asked by who reads
);
create index on {table}(period desc, id);
create index on {table}(body, part, period);
create index on {table}(period, part, total) where total is not null"""
SELECT_EVALUATION_WITH_BODY_NAME_SQL = (
    "select e.*, b.name from views.evaluations e join views.state_bodies b on b.id = e.body"
)
LIST_EVALUATIONS_SQL = (
    f"{SELECT_EVALUATION_WITH_BODY_NAME_SQL}"
    " where ($1::uuid[] is null or e.body = any($1)) and ($2::int is null or e.period = $2)"
    " and ($3::text is null or e.part = $3) and ($4::text is null or e.stage = $4)"
    " and ($5::int is null or (-e.period, e.id) > (-$5, $6::uuid)) order by e.period desc, e.id limit $7"
)
RANK_STATE_BODIES_SQL = f"""select *, rank() over (partition by period order by total desc) as place \
from ({SELECT_EVALUATION_WITH_BODY_NAME_SQL}) named
  where ($1::int is null or period = $1) and part = $2 and total is not null order by period desc, total desc, bin"""
APPROVED_YEARLY_RESULTS_SQL = (
    f"{SELECT_EVALUATION_WITH_BODY_NAME_SQL}"
    " where e.body = $1 and e.part = $2 and e.total is not null order by e.period"
)
SCORED_ROWS_ADAPTER = TypeAdapter(list[ScoredSheetRow])
NextEvaluationStep = Literal[
    "facts", "missing-facts", "closing", "computation", "sending", "body", "answer", "correction", "approval", "nothing"
]
NEXT_STEP_BY_STAGE: dict[Stage, NextEvaluationStep] = {
    Stage.OPEN: "closing",
    Stage.CLOSED: "computation",
    Stage.COMPUTED: "sending",
    Stage.SENT: "body",
    Stage.APPROVED: "nothing",
}
STEPS_NEEDING_COMPLETE_DATA = ("closing", "computation")
"""The evaluation steps that are not suggested as the next step while required facts are missing.

The list of evaluations then shows that it is waiting for facts instead.
"""


@published_as("Line")
class EvaluationListItem(BaseModel):
    """One item in the list of evaluations.

    - `computed`: the current total score, which may not be approved yet.
    - `total`: the total score of the latest approved version.
    - `max`: the highest possible score of that approved version.
    """

    id: UUID
    body: UUID
    bin: str
    name: TrilingualName
    period: int = Field(examples=[2022])
    part: str = Field(examples=["state-enterprises"])
    stage: Stage
    since: AwareDatetime
    due: AwareDatetime | None = Field(description="Deadline for the body's objections")
    number: int = Field(description="Number of the version in progress or approved")
    computed: int | None
    total: int | None
    max: int | None
    awaits: NextEvaluationStep | None = Field(
        None,
        description="The next step. `facts`: no organisation is reported yet; `body`: the body may object; `answer`: to an "
        "objection; `correction`: after an upheld objection. Hidden from reporters",
    )


@published_as("Ranked")
class StateBodyRankingItem(BaseModel):
    """A state body's rank among all approved evaluations of one year and one part of the evaluation sheet.

    Equal total scores share a rank.
    """

    place: int
    body: UUID
    bin: str
    name: TrilingualName
    evaluation: UUID
    total: int
    max: int
    period: int


@published_as("Period")
class YearlyEvaluationResult(BaseModel):
    """A state body's approved evaluation result for one year, with the points of each row."""

    period: int
    evaluation: UUID
    total: int
    max: int
    rows: list[ScoredSheetRow]


async def list_evaluations(
    pool: DbPool,
    bodies: list[UUID] | None,
    period: int | None,
    part: str | None,
    stage: Stage | None,
    cursor: str | None,
    limit: int,
    now: datetime,
) -> Page[EvaluationListItem]:
    """Return one page of the evaluations of these state bodies (None for all), newest period first."""
    after = decode_cursor(cursor, tuple[int, UUID]) if cursor else (None, None)
    rows = await pool.fetch(LIST_EVALUATIONS_SQL, bodies, period, part, stage, *after, limit + 1)
    items = [
        EvaluationListItem(
            **{**_parse_state_body_name(r), **{n: r[n] for n in EvaluationListItem.model_fields if n != "name"}}
        )
        for r in rows[:limit]
    ]
    incomplete = await count_incomplete_organisations(
        pool, [line.id for line in items if line.awaits in STEPS_NEEDING_COMPLETE_DATA]
    )
    for line in items:
        line.awaits = line.awaits and get_effective_next_step(line.awaits, line.due, incomplete.get(line.id), now)
    last = items[-1] if len(rows) > limit else None
    return Page(items=items, next=encode_cursor(last.period, str(last.id)) if last else None)


async def list_existing_evaluation_keys(pool: DbPool) -> set[tuple[int, UUID, str]]:
    """Return the key of every existing evaluation: (year, state body id, evaluation sheet part)."""
    return {tuple(r) for r in await pool.fetch("select period, body, part from views.evaluations")}


async def rank_state_bodies(pool: DbPool, period: int | None, part: str) -> list[StateBodyRankingItem]:
    records = await pool.fetch(RANK_STATE_BODIES_SQL, period, part)
    return [
        StateBodyRankingItem(
            place=r["place"],
            body=r["body"],
            bin=r["bin"],
            evaluation=r["id"],
            total=r["total"],
            max=r["max"],
            period=r["period"],
            **_parse_state_body_name(r),
        )
        for r in records
    ]


async def list_approved_yearly_results(pool: DbPool, body: UUID, part: str) -> list[YearlyEvaluationResult]:
    """Return a state body's approved results in one part of the evaluation sheet, oldest year first."""
    records = await pool.fetch(APPROVED_YEARLY_RESULTS_SQL, body, part)
    return [
        YearlyEvaluationResult(
            period=r["period"],
            evaluation=r["id"],
            total=r["total"],
            max=r["max"],
            rows=SCORED_ROWS_ADAPTER.validate_json(r["rows"]),
        )
        for r in records
    ]


def _parse_state_body_name(record: Any) -> dict[str, Any]:
    return {"name": TrilingualName.model_validate_json(record["name"])}


def _derive_next_evaluation_step(evaluation: Evaluation) -> NextEvaluationStep:
    if evaluation.unanswered_objections:
        return "answer"
    if evaluation.accepted_objections_awaiting_correction:
        return "correction"
    return "approval" if evaluation.stage is Stage.SENT and evaluation.agreed else NEXT_STEP_BY_STAGE[evaluation.stage]


def get_effective_next_step(
    awaits: NextEvaluationStep, due: datetime | None, incomplete: int | None, now: datetime
) -> NextEvaluationStep:
    """Return an evaluation's next step, taking account of missing facts and a passed objection deadline.

    `incomplete` counts the organisations that lack facts. It is None if the evaluation has no organisations yet.
    """
    if awaits in STEPS_NEEDING_COMPLETE_DATA and incomplete != 0:
        return "missing-facts" if incomplete else "facts"
    return "approval" if awaits == "body" and due and due < now else awaits


def build_evaluation_read_model_row(subject: str, rows: list[EventRow], _: None) -> ReadModelRows:
    evaluation = EVENT_NAMES.replay(Evaluation, rows)
    approval = evaluation.approvals[-1] if evaluation.approvals else None
    figures = approval.signed_sheet.figures if approval else None
    return [
        {
            "subject": subject,
            "id": evaluation.evaluation,
            "body": evaluation.body,
            "bin": evaluation.bin,
            "period": evaluation.period,
            "part": evaluation.part,
            "stage": evaluation.stage,
            "awaits": _derive_next_evaluation_step(evaluation),
            "since": evaluation.since,
            "due": evaluation.due,
            "number": evaluation.version_number,
            "computed": evaluation.figures.total if evaluation.figures else None,
            "total": figures.total if figures else None,
            "max": figures.max if figures else None,
            "rows": [row.model_dump(mode="json", exclude={"named"}) for row in figures.rows] if figures else None,
            "version": evaluation.version,
            "computed_max": evaluation.figures.max if evaluation.figures else None,
            "digest": evaluation.signed_sheet.digest if evaluation.stage is Stage.SENT else None,
            "delivery": evaluation.delivery.model_dump(mode="json") if evaluation.delivery else None,
            "approved_at": approval.at if approval else None,
        }
    ]


EVALUATIONS_PROJECTION = Projection(
    "evaluations",
    CREATE_TABLE_SQL,
    accept_every_event,
    load_empty_projection_context,
    build_evaluation_read_model_row,
    stream_kind="evaluation",
)
