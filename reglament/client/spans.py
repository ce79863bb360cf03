"""`reglament trace --spans`: show the kept spans of a case, a request or a trace, as the operator's page does."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from rich.console import Console
from rich.markup import escape
from rich.tree import Tree

from reglament.client.client import Answered, Client
from reglament.client.connection import application
from reglament.client.trace import WIDE
from services.portal.offices.operator.causes import extract_trace_id, find_trace_or_request_id
from services.portal.offices.operator.waterfall import MAX_TRACES_IN_REQUEST, Waterfall, build_waterfalls
from shared.contracts.services import SERVICES


async def fetch_traces(client: Client, number_or_id: str) -> dict[str, Any]:
    """Return the kept traces of an application's number, a trace id or a correlation id, oldest first.

    Raises Answered if the API returns an error, or UnknownNumber if no application has this number.
    """
    reader = _SpanReader(client)
    ids = await _find_trace_ids(reader, number_or_id)
    answers = await reader.read_traces(ids)
    if len(ids) > 1 and not all(answer["complete"] for answer in answers):  # a large trace crowds out others
        answers = [answer for trace in ids for answer in await reader.read_traces([trace])]
    waterfalls = build_waterfalls(_list_spans(answers))
    return {
        "hours": max((answer["hours"] for answer in answers), default=None),
        "complete": all(answer["complete"] for answer in answers),
        "traces": [await _describe_trace(reader, waterfall) for waterfall in waterfalls.values()],
        "not_kept": [id for id in ids if id not in waterfalls],
        "silent": reader.silent_services,
    }


@dataclass
class _SpanReader:
    """Reads from every service that answers, because an operator needs traces most while one is down."""

    client: Client
    silent_services: list[str] = field(default_factory=list)

    async def read(self, path: str, services: Iterable[str] = SERVICES, **query: Any) -> list[Any]:
        answers = []
        for service in [service for service in services if service not in self.silent_services]:
            try:
                answers.append(await self.client.get(f"/api/{service}/v1/{path}", **query))
            except Answered as error:
                if error.status < HTTPStatus.INTERNAL_SERVER_ERROR:
                    raise
                self.silent_services.append(service)
        return answers

    async def read_traces(self, ids: list[str]) -> list[Any]:
        chunks = (ids[start : start + MAX_TRACES_IN_REQUEST] for start in range(0, len(ids), MAX_TRACES_IN_REQUEST))
        return [answer for chunk in chunks for answer in await self.read("spans", of=chunk)]


async def _find_trace_ids(reader: _SpanReader, number_or_id: str) -> list[str]:
    if pasted_id := find_trace_or_request_id(number_or_id):
        requests = _list_spans(await reader.read_traces([pasted_id])) if "-" in pasted_id else []
        return sorted({span["trace"] for span in requests}) or [pasted_id]
    subject = await application(reader.client, number_or_id)
    events = [event for answer in await reader.read(f"facts/{subject}") for event in answer]
    traces = {trace for event in events if (trace := extract_trace_id(event))}
    for number in {event["data"]["number"] for event in events if event["type"] == "ApplicationRegistered"}:
        traces |= {span["trace"] for span in _list_spans(await reader.read("spans", number=number))}
    return sorted(traces)


def _list_spans(answers: Iterable[Any]) -> list[Any]:
    return [span for answer in answers for span in answer["items"]]


def show(result: dict[str, Any], console: Console) -> None:
    if not console.is_terminal:
        console.width = WIDE
    for trace in result["traces"]:
        branches = [Tree(f"[bold]trace {trace['trace']}[/]  {trace['started_at']}  {_format_time(trace['seconds'])}")]
        for span in trace["spans"]:
            del branches[span["depth"] + 1 :]
            branches.append(branches[-1].add("  ".join(_build_label_parts(span)), highlight=False))
        for span in trace["meanwhile"]:
            work = f"{escape(span['name'])} ({span['service']})  {_format_time(span['seconds'])}"
            branches[0].add(f"[yellow]while it waited:[/] {work}  trace {span['trace']}", highlight=False)
        console.print(branches[0], highlight=False)
    for note in _list_notes(result):
        console.print(note, highlight=False)


async def _describe_trace(reader: _SpanReader, waterfall: Waterfall) -> dict[str, Any]:
    spans = [
        {
            **line.span,
            "depth": line.depth,
            "offset": round(line.offset, 6),
            "waited": line.waited and round(line.waited, 6),
        }
        for line in waterfall.lines
    ]
    slow = await reader.read("spans/slow-or-failed", waterfall.services_waited_for, since=waterfall.started_at)
    return {
        "trace": waterfall.trace,
        "started_at": waterfall.started_at,
        "seconds": round(waterfall.seconds, 6),
        "spans": spans,
        "meanwhile": waterfall.select_work_that_delayed(_list_spans(slow)),
    }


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
    if result["silent"]:
        yield f"No answer from: {', '.join(result['silent'])}. Their spans are missing."
    if not result["complete"]:
        yield "There are too many spans, so the oldest are left out."


def _format_time(seconds: float) -> str:
    return f"{seconds * 1000:.1f} ms" if seconds < 1 else f"{seconds:.2f} s"
