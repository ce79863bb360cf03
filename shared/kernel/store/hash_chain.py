"""The hash chain of a stream: whatever was changed afterwards shows."""

import hashlib
import json
from collections.abc import Sequence
from typing import Any, NamedTuple

from pydantic_core import from_json

from shared.kernel.store.event_store import EventRow, NewEventRow

GENESIS_HASH = ""
"""What the first hash of a stream is chained to."""
_encode_json = json.JSONEncoder(ensure_ascii=False, sort_keys=True, check_circular=False).encode


class StreamHead(NamedTuple):
    """What the next fact of a stream goes behind."""

    version: int = 0
    hash: str = GENESIS_HASH


def get_stream_head(rows: Sequence[EventRow]) -> StreamHead:
    return StreamHead(rows[-1].version, from_json(rows[-1].meta)["hash"]) if rows else StreamHead()


def compute_event_hash(previous_hash: str, row: NewEventRow | EventRow, meta: dict[str, Any]) -> str:
    """The hash of a fact in its stream: over the hash before it, everything that is the fact, and who, in `meta`."""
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
