"""Operator routes that show stored events and rebuild read models."""

import re
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import BaseModel, Field, Json
from pydantic_core import from_json

from shared.case.officials import UNKNOWN_NAME_PLACEHOLDER, load_officials
from shared.contracts.schema_names import published_as
from shared.contracts.topics import READERS
from shared.kernel.node import ServiceNode
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.lookups import find_events_by_trace
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage
from shared.web.operations.access import REQUIRE_IDEMPOTENCY_KEY, OperatorCaller, OperatorOrAuditorCaller

TRACE_OR_CORRELATION_ID_PATTERN = (
    "^(?:[0-9a-f]{2}-)?([0-9a-f]{32})(?:-[0-9a-f]{16}-[0-9a-f]{2})?$|^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$"
)


@published_as("shared__web__operations__facts__FactShown")
class FactShown(BaseModel):
    """An integration event as this service stores it. Personal fields stay encrypted."""

    id: UUID
    stream: str = Field(examples=["intake:0f8fad5b-d9cb-469f-a165-70867728950e"])
    version: int
    subject: str
    type: str = Field(examples=["ApplicationRegistered"])
    title: str = Field(description="What happened, in the caller's language", examples=["Өтінім тіркелді"])
    readers: list[str] = Field(
        description="Services that read it", examples=[["expertise", "commission", "notification"]]
    )
    recorded_at: datetime
    by: str | None = Field(description="The official who did it", examples=["Ерлан Сағатов"])
    origin: str | None = Field(description="The service that it was copied from; null for an own event")
    data: Json[Any]
    meta: Json[Any]


class UnknownReadModel(NotFound, code="unknown-view"):
    """The service has no read model of this name."""

    param_names = ("known",)


@published_as("Rebuilt")
class ReadModelRebuiltResponse(BaseModel):
    """The name of a rebuilt read model and its number of rows."""

    view: str
    rows: int


def _build_event_response(row: EventRow, names_by_account: Mapping[str, str], language: Language) -> FactShown:
    return FactShown(
        id=row.id,
        stream=row.stream,
        version=row.version,
        subject=row.subject or "",
        type=row.type,
        title=get_display_name_for_code("events", row.type, language),
        readers=list(READERS[row.source_service]),
        recorded_at=row.at,
        by=names_by_account.get(_get_actor_account(row)),
        origin=row.origin,
        data=row.data,
        meta=row.meta,
    )


async def list_events_by_subject_id(node: ServiceNode, subject: str, language: Language) -> list[FactShown]:
    """Return all of this service's integration events about one subject (such as an application), oldest first."""
    return await _build_event_responses(
        node, await node.store.read_integration_events_for_subjects([subject]), language
    )


async def _build_event_responses(node: ServiceNode, rows: Iterable[EventRow], language: Language) -> list[FactShown]:
    """Build the responses for these events, oldest first, with the names of the officials who acted."""
    rows, work = sorted(rows, key=lambda r: (r.at, r.stream, r.version)), await node.begin_unit_of_work()
    officials = await load_officials(work, {UUID(account) for row in rows if (account := _get_actor_account(row))})
    names_by_account = {
        str(official.account): official.name
        for official in officials.values()
        if official.name != UNKNOWN_NAME_PLACEHOLDER
    }
    return [_build_event_response(row, names_by_account, language) for row in rows]


def _get_actor_account(row: EventRow) -> str:
    return str(from_json(row.meta).get("account") or "")


def add_event_routes(router: APIRouter) -> None:
    router.post("/views/{view}/rebuild", summary="Rebuild a read model", dependencies=REQUIRE_IDEMPOTENCY_KEY)(_rebuild)
    router.get("/facts", name="_together", summary="List own integration events by trace or correlation id")(
        _list_correlated_events
    )
    router.get("/facts/{subject}", name="_facts", summary="List the integration events about a subject")(_list_events)


async def _rebuild(request: Request, view: str, _: OperatorCaller) -> ReadModelRebuiltResponse:
    return await _rebuild_read_model_by_name(get_service_node(request), view)


async def _list_correlated_events(
    request: Request,
    _: OperatorOrAuditorCaller,
    language: RequestLanguage,
    of: Annotated[
        str, Query(pattern=TRACE_OR_CORRELATION_ID_PATTERN, description="A trace id, a correlation id or a traceparent")
    ],
) -> list[FactShown]:
    """Return the first 200 integration events that this service wrote under a trace id or correlation id."""
    id_match = re.fullmatch(TRACE_OR_CORRELATION_ID_PATTERN, of)
    rows = await find_events_by_trace(get_service_node(request).store, (id_match and id_match[1]) or of)
    return await _build_event_responses(get_service_node(request), rows, language)


async def _list_events(
    request: Request, subject: str, _: OperatorOrAuditorCaller, language: RequestLanguage
) -> list[FactShown]:
    return await list_events_by_subject_id(get_service_node(request), subject, language)


async def _rebuild_read_model_by_name(node: ServiceNode, view: str) -> ReadModelRebuiltResponse:
    """Rebuild the named read model. Raises UnknownReadModel if the service has none of that name."""
    projectors_by_name = {projector.projection.name: projector for projector in node.read_model_projectors}
    if view not in projectors_by_name:
        raise UnknownReadModel(known=sorted(projectors_by_name))
    return ReadModelRebuiltResponse(view=view, rows=await rebuild_read_model(projectors_by_name[view]))
