"""The trace pages: the events of one application, sitting or account as a tree of causes, with every failed or deferred
delivery.
"""

import asyncio
import re
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from starlette.responses import Response

from services.portal.api_client import ALL_SERVICES, ApiError
from services.portal.api_types import HeldBackEventResponse, WebOperationsFactShown
from services.portal.offices.operator.causes import EventJson, extract_trace_id, group_events_by_cause
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext
from shared.texts.pasted_numbers import keep_only_case_numbers

TRACE_ID_PATTERN = re.compile(
    r"(?:[0-9a-f]{2}-)?([0-9a-f]{32})(?:-[0-9a-f]{16}-[0-9a-f]{2})?|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
)
"""Matches a trace id, a full traceparent, or a correlation id."""
EVENT_DELIVERY_GRACE_PERIOD = timedelta(seconds=5)
"""An event younger than this may not have reached every service yet."""


class TracedEvent(WebOperationsFactShown):
    """An event with what the trace page found out about its delivery.

    - `held`: its failed or deferred deliveries.
    - `missing`: the services that read it and do not have it.
    - `late`: it should have reached them by now.
    """

    service: str
    trace: str | None
    held: Sequence[Mapping[str, object]]
    missing: list[str]
    late: bool


class ServiceTrace(NamedTuple):
    """One service's events about a subject, and those that it holds back."""

    stored: list[EventJson]
    held: list[HeldBackEventResponse]


async def trace_search_page(visit: PortalRequestContext) -> Response:
    """Find the events to trace, by case number or by an id copied from a log line, an error or a tracing span."""
    asked = await visit.read_form() if visit.request.method == "POST" else visit.request.query_params
    search_text = asked.get("of", "").strip()
    subjects, cases, id_match = [], None, TRACE_ID_PATTERN.fullmatch(search_text.lower())
    if id_match:
        api_calls = (
            visit.api.read("/api/{service}/v1/facts", service=service, of=search_text.lower())
            for service in ALL_SERVICES
        )
        answers = await asyncio.gather(*map(none_if_service_down, api_calls))
        subjects = list(dict.fromkeys(event["subject"] for events in answers for event in events or ()))
        if not subjects and None in answers:
            raise ApiError(503, {})
    elif search_text:
        cases = await visit.api.read("/api/intake/v1/applications", number=keep_only_case_numbers(search_text) or "-")
        subjects = [case["id"] for case in cases["items"]]
    if len(subjects) == 1:
        return visit.redirect(f"/traces/{subjects[0]}", **({"trace": id_match[1]} if id_match and id_match[1] else {}))
    viewer = visit.trace_viewer_url(id_match[1]) if id_match and id_match[1] else None
    return visit.render_page(
        "offices/operator/traces.html",
        200 if subjects or not search_text else 404,
        of=search_text,
        found=subjects,
        cases=cases,
        viewer=viewer,
    )


async def trace_page(visit: PortalRequestContext) -> Response:
    subject = visit.request.path_params["subject"]
    answers = await asyncio.gather(
        *(none_if_service_down(_fetch_trace(visit, service, subject)) for service in ALL_SERVICES)
    )
    by_service = {service: answer for service, answer in zip(ALL_SERVICES, answers, strict=True) if answer}
    unreachable = [service for service in ALL_SERVICES if service not in by_service]
    events = {event["id"]: _trace_event(event, by_service) for stored, _ in by_service.values() for event in stored}
    if not events:
        raise ApiError(503 if unreachable else 404, {})
    number = next((f["data"]["number"] for f in events.values() if f["type"] == "ApplicationRegistered"), None)
    children = group_events_by_cause(events)
    lines = [build_causal_chain(event, children) for event in children[None]]
    problem_count = sum(bool(event["held"] or (event["missing"] and event["late"])) for event in events.values())
    selected_trace = visit.request.query_params.get("trace")
    return visit.render_page(
        "offices/operator/trace.html",
        number=number,
        subject=subject,
        lines=lines,
        wrong=problem_count,
        silent=unreachable,
        wanted=selected_trace,
    )


async def _fetch_trace(visit: PortalRequestContext, service: str, subject: str) -> ServiceTrace:
    stored, parked = await asyncio.gather(
        visit.api.read("/api/{service}/v1/facts/{subject}", service=service, subject=subject),
        visit.api.read("/api/{service}/v1/parked", service=service, waiting="true"),
    )
    return ServiceTrace(stored, [item for item in parked if item["subject"] == subject])


def _trace_event(event: EventJson, by_service: Mapping[str, ServiceTrace]) -> TracedEvent:
    holders = {service for service, trace in by_service.items() if any(e["id"] == event["id"] for e in trace.stored)}
    return {
        **event,
        "service": event["stream"].partition(":")[0],
        "trace": extract_trace_id(event),
        "held": [
            {**item, "service": service}
            for service, trace in by_service.items()
            for item in trace.held
            if item["fact"] == event["id"]
        ],
        "missing": [reader for reader in event["readers"] if reader in by_service and reader not in holders],
        "late": datetime.now(UTC) - datetime.fromisoformat(event["recorded_at"]) > EVENT_DELIVERY_GRACE_PERIOD,
    }


def build_causal_chain(
    event: TracedEvent, children: Mapping[str | None, list[TracedEvent]], cause: TracedEvent | None = None
) -> list[Mapping[str, object]]:
    """Return a list of this event and the longest chain of events that it caused.

    If an event also started shorter chains, they are nested under its `beside` key. The page indents only nested
    chains, so a long case does not drift to the right.
    """
    chains = [build_causal_chain(other, children, event) for other in children.get(event["id"], [])]
    longest = max(chains, key=len, default=[])
    is_automatic = cause is not None and event["trace"] and cause["trace"] == event["trace"]
    extra_fields = {
        "beside": [line for line in chains if line is not longest],
        "came_from": cause["service"] if cause and cause["service"] != event["service"] else None,
        "took": _seconds_between(cause, event) if cause and is_automatic else None,
    }
    return [{**event, **extra_fields}, *longest]


def _seconds_between(cause: TracedEvent, event: TracedEvent) -> float:
    return (datetime.fromisoformat(event["recorded_at"]) - datetime.fromisoformat(cause["recorded_at"])).total_seconds()
