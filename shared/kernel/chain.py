"""The hash chain of a stream: whatever was changed afterwards shows."""

import hashlib
import json
from collections.abc import Sequence
from typing import Any, NamedTuple

from pydantic_core import from_json

from shared.kernel.log import NewRow, Row

GENESIS = ""
"""What the first hash of a stream is chained to."""
_text = json.JSONEncoder(ensure_ascii=False, sort_keys=True, check_circular=False).encode


class Head(NamedTuple):
    """What the next fact of a stream goes behind."""

    version: int = 0
    hash: str = GENESIS


def head_of(rows: Sequence[Row]) -> Head:
    return Head(rows[-1].version, from_json(rows[-1].meta)["hash"]) if rows else Head()


def chained(previous: str, row: NewRow | Row, meta: dict[str, Any]) -> str:
    """The hash of a fact in its stream: over the hash before it, everything that is the fact, and who, in `meta`."""
    what = [previous, str(row.id), row.stream, row.version, row.subject, row.type, row.data, row.at.isoformat()]
    return hashlib.sha256(_text([*what, meta]).encode()).hexdigest()
