"""Read the spans that the services have kept, for the trace pages."""

import asyncio
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property

from services.portal.api_client import ALL_SERVICES
from services.portal.api_types import SpanResponse, SpansResponse
from services.portal.offices.operator.waterfall import Waterfall, build_waterfalls
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext

MAX_LISTED_TRACES = 30


@dataclass(frozen=True)
class KeptSpans:
    """The services' answers together. `hours` is None if none answered, and 0 if none keeps spans."""

    items: list[SpanResponse]
    hours: float | None
    is_complete: bool
    silent_services: list[str]

    @cached_property
    def waterfalls(self) -> dict[str, Waterfall]:
        return build_waterfalls(self.items)


async def fetch_spans(visit: PortalRequestContext, ids: Sequence[str]) -> KeptSpans:
    """Return the spans of these traces or requests."""
    reads = (visit.api.read("/api/{service}/v1/spans", service=service, of=list(ids)) for service in ALL_SERVICES)
    return _combine(ALL_SERVICES, await asyncio.gather(*map(none_if_service_down, reads)))


async def fetch_requests_about(visit: PortalRequestContext, number: str | None) -> list[SpanResponse]:
    """Return the spans of an application's requests and commands, also of those that wrote no event about it."""
    if number is None:
        return []
    reads = (visit.api.read("/api/{service}/v1/spans", service=service, number=number) for service in ALL_SERVICES)
    return _combine(ALL_SERVICES, await asyncio.gather(*map(none_if_service_down, reads))).items


async def fetch_slow_or_failed_traces(visit: PortalRequestContext) -> KeptSpans:
    """Return one span for each of the newest slow or failed traces."""
    found = await _fetch_slow_or_failed_spans(visit, ALL_SERVICES, None)
    return replace(found, items=list_one_span_per_trace(found.items))


async def fetch_work_that_delayed(visit: PortalRequestContext, waterfall: Waterfall | None) -> list[SpanResponse]:
    """Return other traces' slow or failed spans that ran in a service while this trace waited for that service."""
    if waterfall is None or not waterfall.services_waited_for:
        return []
    found = await _fetch_slow_or_failed_spans(visit, waterfall.services_waited_for, waterfall.started_at)
    return waterfall.select_work_that_delayed(found.items)


async def _fetch_slow_or_failed_spans(
    visit: PortalRequestContext, services: Sequence[str], since: str | None
) -> KeptSpans:
    reads = (
        visit.api.read("/api/{service}/v1/spans/slow-or-failed", service=service, since=since) for service in services
    )
    return _combine(services, await asyncio.gather(*map(none_if_service_down, reads)))


def _combine(services: Sequence[str], answers: Sequence[SpansResponse | None]) -> KeptSpans:
    given = [answer for answer in answers if answer]
    return KeptSpans(
        [span for answer in given for span in answer["items"]],
        max((answer["hours"] for answer in given), default=None),
        all(answer["complete"] for answer in given),
        [service for service, answer in zip(services, answers, strict=True) if not answer],
    )


def list_one_span_per_trace(spans: Iterable[SpanResponse]) -> list[SpanResponse]:
    """Return a failed span, or else the longest, for each of the newest traces."""
    chosen = {span["trace"]: span for span in sorted(spans, key=lambda span: (span["failed"], span["seconds"]))}
    return sorted(chosen.values(), key=_get_start, reverse=True)[:MAX_LISTED_TRACES]


def _get_start(span: SpanResponse) -> datetime:
    return datetime.fromisoformat(span["started_at"])
