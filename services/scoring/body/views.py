"""The registered state bodies, one row each."""

from uuid import UUID

from pydantic import BaseModel

from services.scoring.aggregates import every_fact, nothing_more, replayed
from services.scoring.body.domain import BodyKind, StateBody
from shared.kernel.log import Row
from shared.kernel.pool import DbPool
from shared.kernel.views import Folded, View
from shared.procedure.basics import Names

TABLE = """create table {table}(
  subject text primary key, id uuid not null, bin text not null, name jsonb not null, kind text not null
)"""
LISTED = "select id, bin, name, kind from views.state_bodies where $1::uuid[] is null or id = any($1) order by bin"


class BodyShown(BaseModel):
    """A state body; its id is what grants name."""

    id: UUID
    bin: str
    name: Names
    kind: BodyKind


async def listed(pool: DbPool, bodies: list[UUID] | None) -> list[BodyShown]:
    """These bodies (None: all), by BIN."""
    rows = await pool.fetch(LISTED, bodies)
    return [BodyShown(**{**r, "name": Names.model_validate_json(r["name"])}) for r in rows]


def fold(subject: str, rows: list[Row], _: None) -> Folded:
    body = replayed(StateBody, rows)
    name = body.name.model_dump(mode="json")
    return [{"subject": subject, "id": body.body, "bin": body.bin, "name": name, "kind": body.kind}]


STATE_BODIES = View("state_bodies", TABLE, every_fact, nothing_more, fold, of="state-body")
