"""Arrange the events of one application, sitting or account as a tree of causes.

Each event is placed under the most recent event that caused it or that it depends on.
"""

from collections.abc import Mapping, Sequence

from services.portal.api_types import WebOperationsFactShown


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


EventsByParentEventId = dict[str | None, list[TracedEvent]]
"""Events by the id of their parent. Events without a known cause are under None."""


def group_events_by_cause(events: Mapping[str, TracedEvent]) -> EventsByParentEventId:
    """Group events by the id of the event that caused them.

    `events` is keyed by event id. Each group is in the order of recording.
    """
    order = {id: at for at, id in enumerate(sorted(events, key=lambda i: (events[i]["recorded_at"], i)))}
    children: EventsByParentEventId = {}
    for id in order:
        children.setdefault(_find_parent_event_id(events[id], order), []).append(events[id])
    return children


def _find_parent_event_id(event: TracedEvent, order: Mapping[str, int]) -> str | None:
    """Return the id of this event's parent in the tree of causes, or None.

    The parent is the most recent of the event's recorded cause and the earlier events that it depends on. The recorded
    cause alone can mislead: an event handler reads the whole current case, so it may act on a newer event than the one
    that triggered it.
    """
    dependencies = [event["meta"].get("cause"), *(event["data"].get("step") or {}).get("rests_on", [])]
    earlier = [g for g in dependencies if order.get(g, len(order)) < order[event["id"]]]
    return max(earlier, key=lambda g: order[g]) if earlier else None


def extract_trace_id(event: WebOperationsFactShown) -> str | None:
    """Return the trace id from the event's W3C traceparent, if it has one."""
    traceparent = event["meta"].get("traceparent")
    return traceparent.split("-")[1] if traceparent else None
