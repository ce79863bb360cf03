"""Arrange the events of one application, sitting or account as a tree of causes.

Each event is placed under the most recent event that caused it or that it depends on.
"""

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # The command line imports this module, and should not wait for all the types.
    from services.portal.api_types import WebOperationsFactShown

TRACE_ID_PATTERN = re.compile(r"(?<![0-9a-z])[0-9a-f]{32}(?![0-9a-z])")
REQUEST_ID_PATTERN = re.compile(r"(?<![0-9a-z])[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}(?![0-9a-z])")
type EventJson = WebOperationsFactShown
"""An event as the services' operations API returns it."""
EventsByParentEventId = dict[str | None, list[EventJson]]
"""Events by the id of their parent. Events without a known cause are under None."""


def group_events_by_cause[EventT: EventJson](events: Mapping[str, EventT]) -> dict[str | None, list[EventT]]:
    """Group events by the id of the event that caused them.

    `events` is keyed by event id. Each group is in the order of recording.
    """
    order = {id: at for at, id in enumerate(sorted(events, key=lambda i: get_recording_order(events[i])))}
    children: dict[str | None, list[EventT]] = {}
    for id in order:
        children.setdefault(_find_parent_event_id(events[id], order), []).append(events[id])
    return children


def get_recording_order(event: EventJson) -> tuple[str, str, int]:
    """The events of one commit have the same time."""
    return event["recorded_at"], event["stream"], event["version"]


def _find_parent_event_id(event: EventJson, order: Mapping[str, int]) -> str | None:
    """Return the id of this event's parent in the tree of causes, or None.

    The parent is the most recent of the event's recorded cause and the earlier events that it depends on. The recorded
    cause alone can mislead: an event handler reads the whole current case, so it may act on a newer event than the one
    that triggered it.
    """
    dependencies = [event["meta"].get("cause"), *(event["data"].get("step") or {}).get("rests_on", [])]
    earlier = [g for g in dependencies if order.get(g, len(order)) < order[event["id"]]]
    return max(earlier, key=lambda g: order[g]) if earlier else None


def extract_trace_id(event: EventJson) -> str | None:
    """Return the trace id from the event's W3C traceparent, if it has one."""
    traceparent = event["meta"].get("traceparent")
    return traceparent.split("-")[1] if traceparent else None


def find_trace_or_request_id(text: str) -> str | None:
    """Return the trace id in a pasted text, such as a log line, or else the correlation id. Only the latter has dashes."""
    found = TRACE_ID_PATTERN.search(text.lower()) or REQUEST_ID_PATTERN.search(text.lower())
    return found[0] if found else None
