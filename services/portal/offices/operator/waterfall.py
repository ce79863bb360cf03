"""Arrange the spans of one trace as a tree, for the trace page and for `reglament trace --spans`."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:  # The command line imports this module, and should not wait for all the types.
    from services.portal.api_types import SpanResponse

MAX_TRACES_IN_REQUEST = 25
"""How many ids to send to `GET /spans` at once. They fit into one part of a batched read."""
MAX_LISTED_CAUSES = 10
MIN_SHOWN_WAIT_SECONDS = 0.1
MIN_DELAY_SECONDS = 1.5
"""Under load, the read models pause for up to a second on purpose."""
MAX_DRAWN_PAUSE_SECONDS = 10.0
"""A longer pause, such as that before a dead letter's retry, is drawn shortened."""


class Line(NamedTuple):
    """A span in its place. `offset` counts from the trace's start, and `waited` from the end of the span above it."""

    span: SpanResponse
    depth: int
    offset: float
    waited: float | None

    @property
    def is_delayed(self) -> bool:
        return (self.waited or 0) >= MIN_DELAY_SECONDS


@dataclass(frozen=True)
class Waterfall:
    """The spans of one trace, each below the one that caused it."""

    trace: str
    started_at: str
    lines: list[Line]

    @property
    def seconds(self) -> float:
        return max(line.offset + line.span["seconds"] for line in self.lines)

    @property
    def is_failed(self) -> bool:
        return any(line.span["failed"] for line in self.lines)

    @property
    def is_slow(self) -> bool:
        return any(line.span["slow"] or line.is_delayed for line in self.lines)

    @property
    def services_waited_for(self) -> list[str]:
        return sorted({line.span["service"] for line in self.lines if line.waited})

    def select_work_that_delayed(self, spans: Iterable[SpanResponse]) -> list[SpanResponse]:
        """Return the longest of other traces' spans that ran in a service while this trace waited for that service."""
        waits = [(line.span["service"], _get_start(line.span), line.waited) for line in self.lines if line.waited]
        overlapping = [
            span
            for span in spans
            if span["trace"] != self.trace
            and any(
                span["service"] == service and _get_start(span) < until and _get_end(span) > until - seconds
                for service, until, seconds in waits
            )
        ]
        return sorted(overlapping, key=lambda span: span["seconds"], reverse=True)[:MAX_LISTED_CAUSES]

    def list_bars(self) -> list[tuple[float, float]]:
        """Return each line's left edge and width, in percent."""
        left_by_offset, busy_until, cut = dict[float, float](), 0.0, 0.0
        for line in sorted(self.lines, key=lambda line: line.offset):
            if (pause := line.offset - busy_until) > MAX_DRAWN_PAUSE_SECONDS:
                cut += pause - min(MAX_DRAWN_PAUSE_SECONDS, busy_until - cut)
            left_by_offset[line.offset] = line.offset - cut
            busy_until = max(busy_until, line.offset + line.span["seconds"])
        scale = 100 / ((busy_until - cut) or 1)
        return [(left_by_offset[line.offset] * scale, line.span["seconds"] * scale) for line in self.lines]


def build_waterfalls(spans: Iterable[SpanResponse]) -> dict[str, Waterfall]:
    """Return a waterfall for each trace among these spans, by trace id, oldest first."""
    spans_by_trace = dict[str, list["SpanResponse"]]()
    for span in sorted(spans, key=lambda span: (_get_start(span), -span["seconds"], span["name"])):
        spans_by_trace.setdefault(span["trace"], []).append(span)
    return {
        trace: Waterfall(trace, spans[0]["started_at"], _arrange(_join_read_models(_leave_out_late_frames(spans))))
        for trace, spans in spans_by_trace.items()
    }


def _arrange(spans: Sequence[SpanResponse]) -> list[Line]:
    """Order the spans depth first. A service's work on a received event goes below the span that stored the event."""
    ids, children = {span["id"] for span in spans}, dict[str | None, list["SpanResponse"]]()
    receptions = dict[tuple[str, str | None], str]()
    for span in spans:
        parent = span["parent"] if span["parent"] in ids else None
        if span["name"].startswith("process "):
            receptions.setdefault((span["service"], span["fact"]), span["id"])
        else:
            parent = receptions.get((span["service"], span["fact"]), parent)
        children.setdefault(parent, []).append(span)
    lines, start, tried = list[Line](), _get_start(spans[0]), set[tuple[str, str | None]]()
    pending: list[tuple[SpanResponse, int, float | None]] = [(span, 0, None) for span in reversed(children[None])]
    while pending:
        span, depth, ready_at = pending.pop()
        is_retry = (span["service"], span["fact"]) in tried  # it waited for the operator or for other events
        waited = _get_start(span) - ready_at if ready_at and span["fact"] and not is_retry else 0
        if span["failed"] or span["outcome"] == "deferred":
            tried.add((span["service"], span["fact"]))
        lines.append(Line(span, depth, _get_start(span) - start, waited if waited >= MIN_SHOWN_WAIT_SECONDS else None))
        pending += [(child, depth + 1, _get_end(span)) for child in reversed(children.get(span["id"], []))]
    return lines


def _join_read_models(spans: Iterable[SpanResponse]) -> list[SpanResponse]:
    """Make one span of the read models that one commit updated with one event: `view cabinet, queue Registered`."""
    joined = dict[object, "SpanResponse"]()
    for span in spans:
        kind, _, rest = span["name"].partition(" ")
        key = (span["service"], span["fact"], span["started_at"], span["error"]) if kind == "view" else span["id"]
        if kind == "view" and key in joined:
            joined[key] = {**joined[key], "name": f"{joined[key]['name'].rpartition(' ')[0]}, {rest}"}
        else:
            joined[key] = span
    return list(joined.values())


def _leave_out_late_frames(spans: Sequence[SpanResponse]) -> list[SpanResponse]:
    """A cabinet that is opened later gets a frame in the trace of the case's last change. That is no delay."""
    work = [span for span in spans if span["name"] != "frame"] or spans
    until = max(map(_get_end, work)) + MAX_DRAWN_PAUSE_SECONDS
    return [span for span in spans if _get_start(span) <= until]


def _get_start(span: SpanResponse) -> float:
    return datetime.fromisoformat(span["started_at"]).timestamp()


def _get_end(span: SpanResponse) -> float:
    return _get_start(span) + span["seconds"]
