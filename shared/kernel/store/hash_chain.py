"""The hash chain over the events of a stream. It reveals any later change to a stored event."""

import hashlib
import json
from collections.abc import Sequence
from typing import Any, NamedTuple

from pydantic_core import from_json

from shared.kernel.store.event_store import EventRow, NewEventRow

GENESIS_HASH = ""
"""The "previous hash" of the first event in a stream."""
_encode_json = json.JSONEncoder(ensure_ascii=False, sort_keys=True, check_circular=False).encode


class StreamHead(NamedTuple):
    """The version and hash of a stream's last event. The next event is chained to it."""

    version: int = 0
    hash: str = GENESIS_HASH


def get_stream_head(rows: Sequence[EventRow]) -> StreamHead:
    return StreamHead(rows[-1].version, from_json(rows[-1].meta)["hash"]) if rows else StreamHead()


def compute_event_hash(previous_hash: str, row: NewEventRow | EventRow, meta: dict[str, Any]) -> str:
    """Return the SHA-256 of the previous hash, the event's content and its metadata, which says who acted."""
    hashed_fields = [
        previous_hash,
        str(row.id),
        row.stream,
        row.version,
        row.subject,
        row.type,
        row.data,
        row.at.isoformat(),
    ]
    return hashlib.sha256(_encode_json([*hashed_fields, meta]).encode()).hexdigest()
