"""The trace pages: the events of one application, sitting or account as a tree of causes, with every failed or deferred
delivery, and the spans of one of its traces.
"""

import asyncio
from base64 import b64decode
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from starlette.responses import Response

from services.portal.api_client import ALL_SERVICES, ApiError
from services.portal.api_types import HeldBackEventResponse, SpanResponse, WebOperationsFactShown
from services.portal.offices.operator.causes import (
    EventJson,
    extract_trace_id,
    find_trace_or_request_id,
    get_recording_order,
    group_events_by_cause,
)
from services.portal.offices.operator.spans import (
    KeptSpans,
    fetch_requests_about,
    fetch_slow_or_failed_traces,
    fetch_spans,
    fetch_work_that_delayed,
    list_one_span_per_trace,
)
from services.portal.offices.operator.waterfall import MAX_TRACES_IN_REQUEST
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext
from shared.texts.pasted_numbers import keep_only_case_numbers

EVENT_DELIVERY_GRACE_PERIOD = timedelta(seconds=5)
"""An event younger than this may not have reached every service yet."""
NO_SPANS = KeptSpans([], None, True, [])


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
    if asked.get("record") and asked.get("service") in ALL_SERVICES:
        search_text = await _read_traceparent_of_record(visit, asked["service"], asked["record"]) or "-"
    if pasted_id := find_trace_or_request_id(search_text):
        return await _show_trace_or_request(visit, search_text, pasted_id)
    if not search_text:
        return visit.render_page("offices/operator/traces.html", of="", recent=await fetch_slow_or_failed_traces(visit))
    found = await visit.api.read("/api/intake/v1/applications", number=keep_only_case_numbers(search_text) or "-")
    cases = {case["id"]: case["number"] for case in found["items"]}
    if len(cases) == 1:
        return visit.redirect(f"/traces/{next(iter(cases))}")
    return visit.render_page("offices/operator/traces.html", 200 if cases else 404, of=search_text, cases=cases)


async def _read_traceparent_of_record(visit: PortalRequestContext, service: str, record: str) -> str:
    """Return the trace in which a dead-lettered Kafka record was sent, if its header names one."""
    raw = await visit.api.read("/api/{service}/v1/records/parked/{record}", service=service, record=record)
    header = b64decode(next((value for name, value in raw["headers"] if name == "traceparent"), ""))
    return find_trace_or_request_id(header.decode(errors="replace")) or ""


async def _show_trace_or_request(visit: PortalRequestContext, search_text: str, wanted_id: str) -> Response:
    """Open the only subject about which the trace wrote events. Otherwise show its spans, and link to its subjects."""
    reads = (visit.api.read("/api/{service}/v1/facts", service=service, of=wanted_id) for service in ALL_SERVICES)
    answers = await asyncio.gather(*map(none_if_service_down, reads))
    events = [event for answer in answers for event in answer or ()]
    subjects, trace = list(dict.fromkeys(event["subject"] for event in events)), wanted_id
    requests = list[SpanResponse]()
    if "-" in wanted_id:  # a request's id, which a client may have used several times
        requests = list_one_span_per_trace((await fetch_spans(visit, [wanted_id])).items)
        trace = requests[0]["trace"] if requests else next(filter(None, map(extract_trace_id, events)), "")
    if len(subjects) == 1 and len(requests) <= 1:
        return visit.redirect(f"/traces/{subjects[0]}", **({"trace": trace} if trace else {}))
    kept = await fetch_spans(visit, [trace]) if trace else NO_SPANS
    waterfall = kept.waterfalls.get(trace)
    if not subjects and not waterfall and None in answers:
        raise ApiError(503, {})
    return visit.render_page(
        "offices/operator/traces.html",
        200 if subjects or waterfall else 404,
        of=search_text,
        subjects=subjects,
        other_requests=requests[1:],
        trace=trace,
        kept_spans=kept,
        waterfall=waterfall,
        meanwhile=await fetch_work_that_delayed(visit, waterfall),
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
    in_order = sorted(events.values(), key=get_recording_order)
    with_events = {event["trace"] for event in in_order}
    requests = (span for span in await fetch_requests_about(visit, number) if span["trace"] not in with_events)
    eventless = list_one_span_per_trace(filter(_is_troubled, requests))
    shown, kept = await _choose_trace(visit, in_order, eventless)
    return visit.render_page(
        "offices/operator/trace.html",
        number=number,
        subject=subject,
        lines=lines,
        wrong=problem_count,
        silent=unreachable,
        wanted=shown,
        wanted_title=next((event["title"] for event in in_order if event["trace"] == shown), None),
        kept_spans=kept,
        eventless=eventless,
        meanwhile=await fetch_work_that_delayed(visit, kept.waterfalls.get(shown)),
    )


def _is_troubled(span: SpanResponse) -> bool:
    """Every signed command is first refused, with the text to sign."""
    return span["failed"] or span["slow"] or span["refusal"] not in (None, "signature-needed")


async def _choose_trace(
    visit: PortalRequestContext, events: Sequence[TracedEvent], eventless: Sequence[SpanResponse]
) -> tuple[str, KeptSpans]:
    """Return the trace to show, and the spans of the subject's newest traces.

    It is the one that the address asks for, or that of a stuck event, or the newest that failed or was slow, or the newest.
    """
    newest = [event for event in reversed(events) if event["trace"]]
    asked = [event for event in newest if event["trace"] == visit.request.query_params.get("trace", "").lower()]
    stuck = [e for e in newest if any(item["error"] for item in e["held"]) or (e["missing"] and e["late"])]
    troubled = [span["trace"] for span in eventless if span["failed"] or span["slow"]]
    traces = list(
        dict.fromkeys([*(str(e["trace"]) for e in (*asked, *stuck)), *troubled, *(str(e["trace"]) for e in newest)])
    )
    if not traces:
        return "", NO_SPANS
    kept, shown = await fetch_spans(visit, traces[:MAX_TRACES_IN_REQUEST]), traces[0]
    falls = list(reversed(kept.waterfalls.values()))
    if not asked and any(event["held"] for event in stuck):  # a read model's dead letter may name an earlier event
        shown = next((fall.trace for fall in falls if fall.is_failed), shown)
    elif falls and not (asked or stuck):
        shown = max(falls, key=lambda fall: fall.is_failed or fall.is_slow).trace
    return shown, kept if kept.is_complete else await fetch_spans(visit, [shown])  # a large trace crowds out others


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
