"""Read the board from the read models, with four queries for any number of state bodies."""

from collections import defaultdict
from datetime import datetime
from uuid import UUID

from services.scoring.access import get_visible_state_body_ids, has_state_body_access
from services.scoring.board.schemas import Board, BoardBody, BoardSheet, BoardStep, BoardTurn
from services.scoring.body.projections import list_state_bodies
from services.scoring.evaluation.delivery import SheetDelivery
from services.scoring.evaluation.projections import STEPS_NEEDING_COMPLETE_DATA, get_effective_next_step
from services.scoring.organisation.projections import count_incomplete_organisations
from shared.identity.tokens import Caller
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.event_store import EventRow

IS_VISIBLE_SQL = "($1::uuid[] is null or body = any($1))"
SELECT_PERIODS_SQL = f"select distinct period from views.evaluations where {IS_VISIBLE_SQL} order by period desc"
SELECT_SHEETS_SQL = f"""select id, body, part, stage, since, version, awaits, due, delivery, computed, computed_max, digest
  from views.evaluations where {IS_VISIBLE_SQL} and period = $2"""
TURN_BY_STEP: dict[BoardStep, BoardTurn | None] = {
    "facts": "evaluated-body",
    "missing-facts": "evaluated-body",
    "body": "evaluated-body",
    "nothing": None,
}
"""Every other step is the evaluator's."""


async def read_board(pool: DbPool, caller: Caller, period: int | None, now: datetime) -> Board:
    """Return the board of this year, or else of the latest year that has evaluations."""
    visible = get_visible_state_body_ids(caller)
    periods = [row["period"] for row in await pool.fetch(SELECT_PERIODS_SQL, visible)]
    period = period if period in periods else next(iter(periods), None)
    rows = await pool.fetch(SELECT_SHEETS_SQL, visible, period)
    incomplete = await count_incomplete_organisations(
        pool, [row["id"] for row in rows if row["awaits"] in STEPS_NEEDING_COMPLETE_DATA]
    )
    sheets = defaultdict[UUID, dict[str, BoardSheet]](dict)
    for row in rows:
        sheet = BoardSheet(id=row["id"], stage=row["stage"], since=row["since"], version=row["version"])
        if has_state_body_access(caller, row["body"]):
            _add_progress_and_points(sheet, row, incomplete.get(sheet.id), now)
        sheets[row["body"]][row["part"]] = sheet
    bodies = [BoardBody(**dict(body), sheets=sheets[body.id]) for body in await list_state_bodies(pool, visible)]
    return Board(period=period, periods=periods, bodies=bodies)


def _add_progress_and_points(sheet: BoardSheet, row: EventRow, incomplete: int | None, now: datetime) -> None:
    """The time to object does not run until the sheet is delivered, so until then there is no deadline."""
    if row["delivery"]:
        sheet.delivery, sheet.due = SheetDelivery.model_validate_json(row["delivery"]), row["due"]
    step = get_effective_next_step(row["awaits"], sheet.due, incomplete, now)
    sheet.awaits = "delivery" if step == "body" and sheet.delivery is None else step
    sheet.turn, sheet.incomplete = TURN_BY_STEP.get(sheet.awaits, "evaluator"), incomplete
    sheet.points, sheet.max, sheet.digest = row["computed"], row["computed_max"], row["digest"]
