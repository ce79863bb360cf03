"""Add incremental fetch sessions (KIP-227) to an aiokafka consumer.

Gap (aiokafka 0.15.0): every fetch request and response lists all partitions of about fifty topics. An idle service spent
most of its CPU on them. In a session the broker remembers the partitions and offsets, and both sides send only changes.

Why: docs/decisions/0028-add-fetch-sessions-to-aiokafka.md
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from aiokafka import AIOKafkaConsumer
from aiokafka.protocol.fetch import FetchRequest

MIN_FETCH_API_VERSION_FOR_SESSIONS = 7
"""The first version of the fetch request that supports sessions. An older broker always gets the full request."""
FETCH_CONNECTION_GROUP = "fetches"
"""Fetches get their own connection. On a shared one, every other request would wait behind the long poll."""

FetchPosition = tuple[int, int, int]
"""The partition number, the offset to read from, and the maximum number of bytes."""


@dataclass(frozen=True, slots=True)
class _FetchSession:
    """A Kafka fetch session: the read positions that one broker remembers, by topic and partition.

    A session id of 0 asks the broker for a new session.
    """

    id: int = 0
    epoch: int = 0
    positions: Mapping[tuple[str, int], FetchPosition] = field(default_factory=dict)


class _IncrementalFetchRequest(FetchRequest):  # type: ignore[misc]
    """A fetch request that lists only the positions that changed since the session's previous request."""

    def __init__(self, full_request: FetchRequest, session: _FetchSession) -> None:
        self.__dict__.update(full_request.__dict__)
        self.session = session
        self.positions = {(topic, p[0]): p for topic, positions in full_request.topics for p in positions}

    def build(self, version: Any) -> Any:
        if version.API_VERSION < MIN_FETCH_API_VERSION_FOR_SESSIONS:
            return super().build(version)
        previous = self.session.positions
        self._topics = [(key[0], [p]) for key, p in self.positions.items() if previous.get(key) != p]
        built = super().build(version)
        built.session_id, built.session_epoch = self.session.id, self.session.epoch
        built.forgotten_topics_data = [(topic, [number]) for topic, number in previous.keys() - self.positions.keys()]
        return built


def enable_fetch_sessions(consumer: AIOKafkaConsumer) -> None:
    """Make the consumer keep one fetch session with each broker. After any error, the next fetch opens a new session."""
    original_send = consumer._client.send
    sessions: dict[int, _FetchSession] = {}

    async def send_with_fetch_session(node_id: int, request: Any, **options: Any) -> Any:
        if not isinstance(request, FetchRequest):
            return await original_send(node_id, request, **options)
        incremental = _IncrementalFetchRequest(request, sessions.pop(node_id, _FetchSession()))
        response = await original_send(node_id, incremental, group=FETCH_CONNECTION_GROUP)
        if (session_id := getattr(response, "session_id", 0)) and not response.error_code:
            sessions[node_id] = _FetchSession(session_id, incremental.session.epoch + 1, incremental.positions)
        return response

    consumer._client.send = send_with_fetch_session
