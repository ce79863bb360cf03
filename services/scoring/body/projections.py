"""Read model of the registered state bodies, with one row per body."""

from uuid import UUID

from pydantic import BaseModel

from services.scoring.aggregates import EVENT_NAMES, accept_every_event, load_empty_projection_context
from services.scoring.body.domain import StateBody, StateBodyKind
from shared.contracts.schema_names import published_as
from shared.kernel.postgres.pool import DbPool
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow
from shared.procedure.basics import TrilingualName

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, id uuid not null, bin text not null, name jsonb not null, kind text not null
)"""
LIST_STATE_BODIES_SQL = (
    "select id, bin, name, kind from views.state_bodies where $1::uuid[] is null or id = any($1) order by bin"
)


@published_as("BodyShown")
class StateBodyResponse(BaseModel):
    """A registered state body. Role grants refer to it by `id`."""

    id: UUID
    bin: str
    name: TrilingualName
    kind: StateBodyKind


async def list_state_bodies(pool: DbPool, body_ids: list[UUID] | None) -> list[StateBodyResponse]:
    """Return the state bodies with these ids (all of them if None), ordered by business id (BIN)."""
    rows = await pool.fetch(LIST_STATE_BODIES_SQL, body_ids)
    return [StateBodyResponse(**{**r, "name": TrilingualName.model_validate_json(r["name"])}) for r in rows]


def build_state_body_read_model_row(subject: str, rows: list[EventRow], _: None) -> ReadModelRows:
    body = EVENT_NAMES.replay(StateBody, rows)
    name = body.name.model_dump(mode="json")
    return [{"subject": subject, "id": body.body, "bin": body.bin, "name": name, "kind": body.kind}]


STATE_BODIES_PROJECTION = Projection(
    "state_bodies",
    CREATE_TABLE_SQL,
    accept_every_event,
    load_empty_projection_context,
    build_state_body_read_model_row,
    stream_kind="state-body",
)
