"""The trace pages: the events of one application, sitting or account as a tree of causes, with every failed or deferred
delivery.
"""

import asyncio
import re
from datetime import UTC, datetime, timedelta
from typing import Any

from starlette.responses import Response

from services.portal.api_client import ALL_SERVICES, INTAKE_API_PATH, ApiError
from services.portal.offices.operator.causes import (
    EventJson,
    EventsByParentEventId,
    extract_trace_id,
    group_events_by_cause,
)
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext

TRACE_ID_PATTERN = re.compile(
    r"(?:[0-9a-f]{2}-)?([0-9a-f]{32})(?:-[0-9a-f]{16}-[0-9a-f]{2})?|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
)
"""Matches a trace id, a full traceparent, or a correlation id."""
EVENT_DELIVERY_GRACE_PERIOD = timedelta(seconds=5)
"""An event younger than this may not have reached every service yet."""


async def trace_search_page(visit: PortalRequestContext) -> Response:
    """Find the events to trace, by case number or by an id copied from a log line, an error or a tracing span."""
    search_text = visit.request.query_params.get("of", "").strip()
    subjects, id_match = [], TRACE_ID_PATTERN.fullmatch(search_text.lower())
    if id_match:
        api_calls = (visit.api.get(f"/api/{service}/v1/facts", of=search_text.lower()) for service in ALL_SERVICES)
        answers = await asyncio.gather(*map(none_if_service_down, api_calls))
        subjects = list(dict.fromkeys(event["subject"] for events in answers for event in events or ()))
        if not subjects and None in answers:
            raise ApiError(503, {})
    elif search_text:
        cases = await visit.api.get(f"{INTAKE_API_PATH}/applications", number=search_text)
        subjects = [case["id"] for case in cases["items"]]
    if len(subjects) == 1:
        return visit.redirect(f"/traces/{subjects[0]}", **({"trace": id_match[1]} if id_match and id_match[1] else {}))
    viewer = visit.trace_viewer_url(id_match[1]) if id_match and id_match[1] else None
    return visit.render_page(
        "offices/operator/traces.html",
        200 if subjects or not search_text else 404,
        of=search_text,
        found=subjects,
        viewer=viewer,
    )


async def trace_page(visit: PortalRequestContext) -> Response:
    subject = visit.request.path_params["subject"]

    async def fetch_trace_from_service(service: str) -> tuple[list[EventJson], list[dict[str, Any]]]:
        api = f"/api/{service}/v1"
        stored, parked = await asyncio.gather(
            visit.api.get(f"{api}/facts/{subject}"), visit.api.get(f"{api}/parked", waiting="true")
        )
        return stored, [{**item, "service": service} for item in parked if item["subject"] == subject]

    answers = await asyncio.gather(
        *(none_if_service_down(fetch_trace_from_service(service)) for service in ALL_SERVICES)
    )
    by_service = {service: answer for service, answer in zip(ALL_SERVICES, answers, strict=True) if answer}
    unreachable = [service for service in ALL_SERVICES if service not in by_service]
    events = {event["id"]: event for stored, _ in by_service.values() for event in stored}
    if not events:
        raise ApiError(503 if unreachable else 404, {})
    for event in events.values():
        event["service"], event["trace"] = event["stream"].partition(":")[0], extract_trace_id(event)
        event["held"] = [item for _, parked in by_service.values() for item in parked if item["fact"] == event["id"]]
        event["missing"] = [
            r for r in event["readers"] if r in by_service and event["id"] not in {f["id"] for f in by_service[r][0]}
        ]
        event["late"] = datetime.now(UTC) - datetime.fromisoformat(event["recorded_at"]) > EVENT_DELIVERY_GRACE_PERIOD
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


def build_causal_chain(
    event: EventJson, children: EventsByParentEventId, cause: EventJson | None = None
) -> list[EventJson]:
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


def _seconds_between(cause: EventJson, event: EventJson) -> float:
    return (datetime.fromisoformat(event["recorded_at"]) - datetime.fromisoformat(cause["recorded_at"])).total_seconds()
