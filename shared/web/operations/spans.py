"""Operator routes that show the tracing spans which a service has kept."""

from datetime import UTC, datetime
from typing import Annotated

from fastapi import APIRouter, Query, Request
from pydantic import AwareDatetime, BaseModel, Field, StringConstraints

from shared.kernel.store.span_store import SpanStore
from shared.telemetry.kept_spans import KeptSpan
from shared.web.command_execution import get_service_node
from shared.web.operations.access import OperatorOrAuditorCaller

MAX_IDS_IN_REQUEST = 50
TraceOrCorrelationId = Annotated[
    str, StringConstraints(pattern="^(?:[0-9a-f]{32}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$")
]


class SpanResponse(BaseModel):
    """A finished tracing span. It holds no personal data."""

    service: str
    trace: str
    id: str
    parent: str | None
    name: str = Field(examples=["reaction ApplicationAdmitted"])
    started_at: datetime = Field(description="System time, also in a demo")
    seconds: float
    slow: bool = Field(description="It took a second or longer")
    failed: bool = Field(description="It has an `error`, other than that of an ordinary race, which is retried at once")
    error: str | None = Field(description="The type of the error, or the status of a failed response")
    outcome: str | None = Field(description="The outcome of a command or a reaction, or the status of a response")
    refusal: str | None = Field(description="The code of a refusal")
    number: str | None = Field(description="The number of its application", examples=["KRG/2019/000001"])
    fact: str | None = Field(description="The id of the event that it handled")
    correlation: str | None = Field(description="The id of its request")


class SpansResponse(BaseModel):
    """Spans from a service's span store."""

    items: list[SpanResponse]
    hours: float = Field(description="How long spans are kept at most; 0 if the span store is switched off")
    complete: bool = Field(description="False if older spans of these traces were left out, because they are too many")


def add_span_routes(router: APIRouter) -> None:
    router.get("/spans", summary="List the kept spans of traces or requests")(_list_spans)
    router.get("/spans/slow-or-failed", summary="List recent slow and failed spans")(_list_slow_or_failed_spans)


async def _list_spans(
    request: Request,
    _: OperatorOrAuditorCaller,
    of: Annotated[
        tuple[TraceOrCorrelationId, ...],
        Query(max_length=MAX_IDS_IN_REQUEST, description="Trace ids or correlation ids"),
    ] = (),
    number: Annotated[str | None, Query(pattern=r"^\S{1,20}/[0-9]{4}/[0-9]{6}$", examples=["KRG/2019/000001"])] = None,
) -> SpansResponse:
    """Return this service's spans of these traces, newest first.

    A correlation id finds the spans of its requests, and an application's `number` those of its requests and commands.
    """
    store, keys = _find_span_store(request), {*of, number} if number else {*of}
    return _build_response(request, *(await store.find_spans(keys) if store else ([], True)))


async def _list_slow_or_failed_spans(
    request: Request, _: OperatorOrAuditorCaller, since: AwareDatetime | None = None
) -> SpansResponse:
    """Return up to 200 spans that failed or took a second or longer: the newest, or the first ones stored after `since`."""
    store = _find_span_store(request)
    return _build_response(request, await store.list_slow_or_failed_spans(since) if store else [], True)


def _find_span_store(request: Request) -> SpanStore | None:
    store = get_service_node(request).span_store
    return store if store and store.limits.is_on else None


def _build_response(request: Request, spans: list[KeptSpan], is_complete: bool) -> SpansResponse:
    store, service = _find_span_store(request), get_service_node(request).service.name
    items = [
        SpanResponse(
            service=service,
            trace=span.trace,
            id=span.id,
            parent=span.parent,
            name=span.name,
            started_at=datetime.fromtimestamp(span.start / 1e9, UTC),
            seconds=round((span.end - span.start) / 1e9, 6),
            slow=span.is_slow,
            failed=span.is_failed,
            error=span.error,
            outcome=None if span.outcome is None else str(span.outcome),
            refusal=span.refusal,
            number=span.number,
            fact=span.event,
            correlation=span.correlation,
        )
        for span in spans
    ]
    return SpansResponse(items=items, hours=store.limits.hours if store else 0, complete=is_complete)
