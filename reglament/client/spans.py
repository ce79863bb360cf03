"""`reglament trace --spans`: show the kept spans of a case, a request or a trace, as the operator's page does."""

from collections.abc import Iterator
from typing import Any

from rich.console import Console
from rich.markup import escape
from rich.tree import Tree

from reglament.client.client import Client
from reglament.client.trace import WIDE, fetch_events
from services.portal.offices.operator.causes import extract_trace_id, find_trace_or_request_id
from services.portal.offices.operator.waterfall import MAX_TRACES_IN_REQUEST, Waterfall, build_waterfalls
from shared.contracts.services import SERVICES


async def fetch_traces(client: Client, number_or_id: str) -> dict[str, Any]:
    """Return the kept traces of an application's number, a trace id or a correlation id, oldest first.

    Raises Answered if the API returns an error, or UnknownNumber if no application has this number.
    """
    if pasted_id := find_trace_or_request_id(number_or_id):
        ids = [pasted_id]
        if "-" in pasted_id:
            requests = [span for answer in await _fetch_spans(client, ids) for span in answer["items"]]
            ids = sorted({span["trace"] for span in requests}) or ids
    else:
        _, events = await fetch_events(client, number_or_id)
        ids = sorted({trace for event in events.values() if (trace := extract_trace_id(event))})
    answers = await _fetch_spans(client, ids)
    if len(ids) > 1 and not all(answer["complete"] for answer in answers):  # a large trace crowds out others
        answers = [answer for trace in ids for answer in await _fetch_spans(client, [trace])]
    waterfalls = build_waterfalls(span for answer in answers for span in answer["items"])
    return {
        "hours": max((answer["hours"] for answer in answers), default=None),
        "complete": all(answer["complete"] for answer in answers),
        "traces": [_describe_trace(waterfall) for waterfall in waterfalls.values()],
        "not_kept": [id for id in ids if id not in waterfalls],
    }


def show(result: dict[str, Any], console: Console) -> None:
    if not console.is_terminal:
        console.width = WIDE
    for trace in result["traces"]:
        branches = [Tree(f"[bold]trace {trace['trace']}[/]  {trace['started_at']}  {_format_time(trace['seconds'])}")]
        for span in trace["spans"]:
            del branches[span["depth"] + 1 :]
            branches.append(branches[-1].add("  ".join(_build_label_parts(span)), highlight=False))
        console.print(branches[0], highlight=False)
    for note in _list_notes(result):
        console.print(note, highlight=False)


async def _fetch_spans(client: Client, ids: list[str]) -> list[Any]:
    return [
        await client.get(f"/api/{service}/v1/spans", of=ids[start : start + MAX_TRACES_IN_REQUEST])
        for start in range(0, len(ids), MAX_TRACES_IN_REQUEST)
        for service in SERVICES
    ]


def _describe_trace(waterfall: Waterfall) -> dict[str, Any]:
    spans = [
        {
            **line.span,
            "depth": line.depth,
            "offset": round(line.offset, 6),
            "waited": line.waited and round(line.waited, 6),
        }
        for line in waterfall.lines
    ]
    seconds = round(waterfall.seconds, 6)
    return {"trace": waterfall.trace, "started_at": waterfall.started_at, "seconds": seconds, "spans": spans}


def _build_label_parts(span: dict[str, Any]) -> Iterator[str]:
    yield f"{escape(span['name'])} ({span['service']})"
    yield f"[dim]+{_format_time(span['offset'])}[/]"
    yield f"[yellow]{_format_time(span['seconds'])}, slow[/]" if span["slow"] else _format_time(span["seconds"])
    if span["waited"]:
        yield f"[yellow]waited {_format_time(span['waited'])}[/]"
    if span["error"]:
        yield f"[red]failed: {escape(span['error'])}[/]" if span["failed"] else f"retried: {escape(span['error'])}"
    elif span["refusal"]:
        yield f"refused: {escape(span['refusal'])}"
    elif span["outcome"] in ("deferred", "replayed"):
        yield span["outcome"]


def _list_notes(result: dict[str, Any]) -> Iterator[str]:
    if result["hours"] == 0:
        yield "The span store is switched off. See TRACE_STORE_HOURS and TRACE_STORE_MB."
    elif count := len(result["not_kept"]):
        yield f"Traces without kept spans: {count}. Spans stay at most {result['hours']:g} hours, and quick reads leave none."
    if not result["complete"]:
        yield "There are too many spans, so the oldest are left out."


def _format_time(seconds: float) -> str:
    return f"{seconds * 1000:.1f} ms" if seconds < 1 else f"{seconds:.2f} s"
