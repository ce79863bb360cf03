"""What led to what: a subject's facts, each below the newest of those that caused it or that it rests on."""

from collections.abc import Mapping
from typing import Any

EventJson = dict[str, Any]
"""As the services' operations answer it."""
ChildrenByParent = dict[str | None, list[EventJson]]
"""By the id of what they follow from; under None what nothing here led to."""


def group_by_cause(events: Mapping[str, EventJson]) -> ChildrenByParent:
    """`facts` by id; each list in the order in which it was recorded."""
    order = {id: at for at, id in enumerate(sorted(events, key=lambda i: (events[i]["recorded_at"], i)))}
    children: ChildrenByParent = {}
    for id in order:
        children.setdefault(_find_parent(events[id], order), []).append(events[id])
    return children


def _find_parent(event: EventJson, order: Mapping[str, int]) -> str | None:
    """The newest of what was recorded earlier and caused it or is rested on.

    A reaction reads the case as it stands, so its cause may be older than the fact that it answers.
    """
    dependencies = [event["meta"].get("cause"), *(event["data"].get("step") or {}).get("rests_on", [])]
    earlier = [g for g in dependencies if order.get(g, len(order)) < order[event["id"]]]
    return max(earlier, key=lambda g: order[g]) if earlier else None


def extract_trace_id(event: EventJson) -> str | None:
    """The second part of a W3C traceparent."""
    traceparent = event["meta"].get("traceparent")
    return traceparent.split("-")[1] if traceparent else None
