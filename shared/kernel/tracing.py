"""Create tracing spans for commands and event handlers (reactions).

Each span records a name, an outcome and the affected applications.
"""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterable, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from shared.kernel.commands.idempotency import CommandResult
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, EventDependencyMissing
from shared.refusal import Refused
from shared.telemetry import attributes as names
from shared.telemetry.application_numbers import (
    REGISTRATION_EVENT_TYPE,
    get_application_number,
    remember_application_number,
)
from shared.telemetry.spans import (
    add_application_numbers_to_span,
    continue_event_trace,
    get_span_attributes_for_written_events,
    is_exporting_spans,
    mark_span_failed,
    start_span,
)

SELECT_REGISTRATION_EVENTS_SQL = "select subject, data from events where subject = any($1::text[]) and type = $2"
CASE_NUMBER_LOOKUP_TIMEOUT_SECONDS = 1.0


class CommandSpanLabel(NamedTuple):
    """The command name and the application id that are recorded in a command's tracing span."""

    name: str
    application: str | None = None


@dataclass(slots=True)
class TracedCommandState:
    """The state of a running command that its tracing span needs: the latest unit of work and the result, if any."""

    work: UnitOfWork | None = None
    result: CommandResult | None = None


def get_command_name(handler: Callable[..., object]) -> str:
    """Return the name of the function that handles a command."""
    while isinstance(handler, partial):
        handler = handler.func
    return getattr(handler, "__name__", type(handler).__name__).lstrip("_")


@asynccontextmanager
async def trace_command(
    store: EventStore, label: CommandSpanLabel, *, is_dry_run: bool = False
) -> AsyncIterator[TracedCommandState]:
    """Run the `with` block in a tracing span for a command.

    The block stores its unit of work and its result in the yielded object.

    A refusal is a regular outcome, so only a failure gives the span the status error.
    """
    progress = TracedCommandState()
    attributes = {"reglament.command.name": label.name, names.COMMAND_OUTCOME: "failed"}
    with start_span(f"command {label.name}", attributes, expected=(Refused,), is_kept=not is_dry_run) as span:
        try:
            yield progress
        except Refused as refused:
            span.set_attribute(names.REFUSAL_CODE, refused.code())
            if refused.status >= 500:
                mark_span_failed(span, type(refused).__qualname__)
            else:
                span.set_attribute(names.COMMAND_OUTCOME, "dry-run" if is_dry_run else "refused")
                if span.is_recording():  # it may have been refused before it read the case
                    await cache_application_numbers_for_tracing(
                        store, _list_command_target_application_ids(label, progress.work)
                    )
            raise
        else:
            replayed = progress.result is not None and progress.result.is_replayed
            outcome = "dry-run" if is_dry_run else "replayed" if replayed else "accepted"
            span.set_attribute(names.COMMAND_OUTCOME, outcome)
            if replayed and span.is_recording():  # a replayed command has read no events
                await cache_application_numbers_for_tracing(
                    store, _list_applications_touched_by_command(label, progress)
                )
        finally:
            if span.is_recording():
                add_application_numbers_to_span(span, _list_applications_touched_by_command(label, progress))


def _list_applications_touched_by_command(label: CommandSpanLabel, progress: TracedCommandState) -> list[str]:
    """Return the ids of the applications that a command was addressed to or wrote events about, for its tracing span.

    If there are none, return those that it read.
    """
    addressed = [label.application] if label.application else []
    if progress.result and progress.result.is_replayed:
        return addressed or [_get_id_of_resource_changed_by_command(progress.result)]
    if (work := progress.work) is None:
        return addressed
    written = [row.subject for row in work.pending_rows if row.subject and get_application_number(row.subject)]
    return addressed + written or [*work.loaded_subject_ids, *work.list_application_ids_of_loaded_aggregates()]


def _list_command_target_application_ids(label: CommandSpanLabel, work: UnitOfWork | None) -> list[str]:
    """Return the ids of the applications that a command targets.

    Use the id in the request's URL if there is one. Otherwise use the aggregates that the command loaded.
    """
    if label.application:
        return [label.application]
    return work.list_application_ids_of_loaded_aggregates() if work else []


def _get_id_of_resource_changed_by_command(result: CommandResult) -> str:
    """Return the id of the resource, such as an application, that a finished command changed.

    This is the subject of the command's last published event. If it published none, use the id in its result.
    """
    return result.token.partition(":")[2].rpartition("@")[0] or result.result


async def cache_application_numbers_for_tracing(store: EventStore, applications: Iterable[str]) -> None:
    """Load and cache the numbers of these applications for tracing, unless this process knows them already.

    Requests that end without reading an application's events need this. A database error leaves the numbers unknown.
    Only a collector is searched by number, so the span store alone causes no query.
    """
    unknown = [application for application in applications if get_application_number(application) is None]
    if unknown and is_exporting_spans():
        with suppress(TimeoutError, *TRANSIENT_ERRORS):
            async with asyncio.timeout(CASE_NUMBER_LOOKUP_TIMEOUT_SECONDS):
                rows = await store.pool.fetch(SELECT_REGISTRATION_EVENTS_SQL, unknown, REGISTRATION_EVENT_TYPE)
            for row in rows:
                remember_application_number(row["subject"], row["data"])


@contextmanager
def trace_event_handler(work: UnitOfWork, row: EventRow) -> Iterator[None]:
    """Run the `with` block in a tracing span for an event handler (reaction). The span joins the event's trace."""
    first_new_row, outcome = len(work.pending_rows), "failed"  # the reactions of a batch share one unit of work
    with continue_event_trace(row, f"reaction {row.type}") as span:
        try:
            yield
            outcome = "handled"
        except EventDependencyMissing:
            outcome = "deferred"
            raise
        except Exception as error:
            mark_span_failed(span, type(error).__qualname__)
            raise
        finally:
            if span.is_recording():
                written = work.pending_rows[first_new_row:]
                span.set_attributes(
                    {names.REACTION_OUTCOME: outcome, **get_span_attributes_for_written_events(written)}
                )
                add_application_numbers_to_span(span, [row.subject, *(new.subject for new in written)])
