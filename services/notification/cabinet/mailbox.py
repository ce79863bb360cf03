"""The outgoing queue of one WebSocket. It keeps only the newest state of each application, so it cannot pile up.

A cursor holds the event store position up to which everything was sent, plus the versions sent beyond it. It stays
valid when the read model is rebuilt, but not in a different event store.
"""

import asyncio
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from uuid import UUID

from services.notification.cabinet.projections import ApplicationStateRow
from shared.kernel.store.event_store import START_POSITION, EventStorePosition

RESUME_CURSOR_PATTERN = re.compile(r"([0-9a-f]{8})\.(\d{1,18})\.(\d{1,18})((?:\.[0-9a-f]{32}-\d{1,9})*)")


@dataclass(frozen=True, slots=True)
class WebSocketResumeCursor:
    """The point from which a WebSocket client resumes. All changes up to the event store `position` were sent.

    Some applications may have been sent in a state newer than that position. `ahead` holds the sent version of each of
    them.
    """

    position: EventStorePosition
    ahead: Mapping[str, int]

    def encode(self, store_id: str) -> str:
        ahead_text = "".join(
            f".{UUID(application).hex}-{version}" for application, version in sorted(self.ahead.items())
        )
        return f"{store_id}.{self.position.tx}.{self.position.position}{ahead_text}"


INITIAL_RESUME_CURSOR = WebSocketResumeCursor(START_POSITION, {})
MAX_EVENT_STORE_POSITION = EventStorePosition(2**63, 0)


def decode_cursor_text(text: str | None, store_id: str) -> WebSocketResumeCursor:
    """Parse a cursor. If it is invalid or from another event store, return the cursor that means "nothing sent yet"."""
    match = RESUME_CURSOR_PATTERN.fullmatch(text or "")
    if match is None or match[1] != store_id:
        return INITIAL_RESUME_CURSOR
    pairs = (pair.split("-") for pair in match[4].split(".") if pair)
    ahead = {str(UUID(application)): int(version) for application, version in pairs}
    return WebSocketResumeCursor(EventStorePosition(int(match[2]), int(match[3])), ahead)


@dataclass(slots=True)
class _SentApplicationVersion:
    version: int
    position: EventStorePosition


class WebSocketOutgoingQueue:
    """The application states waiting to be sent to one WebSocket.

    The dispatcher adds them, and the socket's sender removes them.
    """

    def __init__(self, start: WebSocketResumeCursor) -> None:
        self.has_pending = asyncio.Event()
        self._sent_position = self._projected_position = start.position
        self._pending: dict[str, ApplicationStateRow] = {}
        # The cursor does not hold the positions of these versions. Treat them as the newest until they are offered
        # again.
        self._sent = {
            application: _SentApplicationVersion(version, MAX_EVENT_STORE_POSITION)
            for application, version in start.ahead.items()
        }

    def enqueue_newer_application_states(
        self, rows: Iterable[ApplicationStateRow], projected_position: EventStorePosition
    ) -> None:
        """Queue each application's state, unless the same or a newer version was already sent or queued.

        `projected_position` is the position that the read model had reached when the rows were read.
        """
        for row in rows:
            sent, waiting = self._sent.get(row.application), self._pending.get(row.application)
            if row.version > max(sent.version if sent else 0, waiting.version if waiting else 0):
                self._pending[row.application] = row
            elif sent and sent.version == row.version:
                sent.position = row.position
        self._projected_position = max(self._projected_position, projected_position)
        self._advance_position_if_queue_empty()
        if self._pending:
            self.has_pending.set()

    def peek_next_state(self) -> ApplicationStateRow | None:
        """Return the next application state to send, without removing it from the queue. Call `mark_sent` after sending it."""
        return next(iter(self._pending.values()), None)

    def mark_sent(self, row: ApplicationStateRow) -> None:
        """Remove an application's state from the queue, because it was sent to the client."""
        self._sent[row.application] = _SentApplicationVersion(row.version, row.position)
        if self._pending.get(row.application) is row:
            del self._pending[row.application]
        self._advance_position_if_queue_empty()

    @property
    def cursor(self) -> WebSocketResumeCursor:
        """The cursor from which the WebSocket's client can resume. It covers all application states sent so far."""
        return self._build_resume_cursor(self._sent_position, self._sent)

    def get_cursor_after_sending(self, row: ApplicationStateRow) -> WebSocketResumeCursor:
        """Return the WebSocket client's resume cursor as it will be after this application's state is sent."""
        last = self._pending.keys() == {row.application}
        sent = {**self._sent, row.application: _SentApplicationVersion(row.version, row.position)}
        return self._build_resume_cursor(self._projected_position if last else self._sent_position, sent)

    def _build_resume_cursor(
        self, sent_position: EventStorePosition, sent: Mapping[str, _SentApplicationVersion]
    ) -> WebSocketResumeCursor:
        return WebSocketResumeCursor(
            sent_position, {a: s.version for a, s in sent.items() if s.position > sent_position}
        )

    def _advance_position_if_queue_empty(self) -> None:
        if not self._pending:
            self._sent_position = self._projected_position
