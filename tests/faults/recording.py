"""A command and a reaction that write one event each time they take effect, so that duplicates are visible."""

from collections.abc import Awaitable, Callable

from shared.contracts.intake import ApplicationAdmitted
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.transport.dead_letters import DeadLetterCipher
from tests.kafka.sample_events import read_example_body

CIPHER = DeadLetterCipher(b"the installation's secret")
ADMITTED_EVENT = ApplicationAdmitted.model_validate_json(read_example_body("ApplicationAdmitted"))


def build_admit_command(application: str) -> Callable[[UnitOfWork], Awaitable[str]]:
    async def command(work: UnitOfWork) -> str:
        await work.load_stream_version_before_append(application)
        return str(work.record_integration_event(application, ADMITTED_EVENT))

    return command


async def when_admitted_then_note(work: UnitOfWork, row: EventRow) -> None:
    """Record an event about a separate "note" subject, which this reaction ignores."""
    if not (row.subject or "").startswith("note"):
        await work.load_stream_version_before_append(f"note-{row.subject}")
        work.record_integration_event(f"note-{row.subject}", ADMITTED_EVENT)
