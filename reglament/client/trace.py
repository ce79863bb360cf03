"""`reglament trace`: show a case's events as a tree.

Each event is placed under the most recent event that caused it or that it depends on.
"""

from collections.abc import Iterator
from typing import Any

from rich.console import Console
from rich.markup import escape
from rich.tree import Tree

from reglament.client.client import Client
from reglament.client.connection import application
from services.portal.offices.operator.causes import (
    EventJson,
    EventsByParentEventId,
    extract_trace_id,
    group_events_by_cause,
)
from shared.contracts.services import SERVICES

WIDE = 10_000
"""Console width used when the output is not a terminal, so that no line is wrapped."""


async def trace(client: Client, number: str) -> dict[str, Any]:
    """Fetch a case's events from all services and return them as a tree.

    Raises Answered if the API returns an error, or UnknownNumber if no application has this number.
    """
    subject = await application(client, number)
    events: dict[str, EventJson] = {}
    for service in SERVICES:
        events |= {f["id"]: f for f in await client.get(f"/api/{service}/v1/facts/{subject}") if f["id"] not in events}
    children_by_parent = group_events_by_cause(events)
    return {
        "number": number,
        "application": subject,
        "facts": [_describe_event(event, children_by_parent) for event in children_by_parent.get(None, [])],
    }


def tree(told: dict[str, Any]) -> Tree:
    """Convert the result of `trace` to a Rich tree for the terminal."""
    root = Tree(f"[bold]{escape(told['number'])}[/]  [dim]{told['application']}[/]")
    for event in told["facts"]:
        _add_event_to_tree(root, event)
    return root


def show(told: dict[str, Any], console: Console) -> None:
    if not console.is_terminal:
        console.width = WIDE
    console.print(tree(told))


def _describe_event(event: EventJson, children_by_parent: EventsByParentEventId) -> dict[str, Any]:
    meta, step = event["meta"], event["data"].get("step") or {}
    return {
        "id": event["id"],
        "type": event["type"],
        "service": event["stream"].partition(":")[0],
        "version": event["version"],
        "recorded_at": event["recorded_at"],
        "step": step.get("step"),
        "part": step.get("part"),
        "outcome": step.get("outcome"),
        "undone": step.get("undone", False),
        "role": meta.get("role"),
        "cause": meta.get("cause"),
        "rests_on": step.get("rests_on", []),
        "correlation": meta.get("correlation"),
        "trace": extract_trace_id(event),
        "facts": [_describe_event(child, children_by_parent) for child in children_by_parent.get(event["id"], [])],
    }


def _add_event_to_tree(branch: Tree, event: dict[str, Any]) -> None:
    child_branch = branch.add(escape("  ".join(_build_event_label_parts(event))), highlight=False)
    for child in event["facts"]:
        _add_event_to_tree(child_branch, child)


def _build_event_label_parts(event: dict[str, Any]) -> Iterator[str]:
    yield f"{event['type']} ({event['service']})"
    if event["step"]:
        part = f" by {event['part']}" if event["part"] else ""
        yield f"{event['step']}{part}: {'undone' if event['undone'] else event['outcome']}"
    yield str(event["recorded_at"])
    if event["trace"]:
        yield f"trace {event['trace']}"
