"""The hash chain of a stream: whatever was changed afterwards shows."""

import hashlib
import json
from typing import Any, NamedTuple

from pydantic_core import from_json, to_json

from shared.kernel.log import NewRow, Row

GENESIS = ""
"""What the first hash of a stream is chained to."""
_text = json.JSONEncoder(ensure_ascii=False, sort_keys=True, check_circular=False).encode


class Head(NamedTuple):
    """What the next fact of a stream goes behind: the version and the meta of its last."""

    version: int = 0
    meta: str | None = None

    @property
    def hash(self) -> str:
        return from_json(self.meta)["hash"] if self.meta else GENESIS


def chained(previous: str, row: NewRow | Row, meta: dict[str, Any]) -> str:
    """The hash of a fact in its stream: over the hash before it, everything that is the fact, and who, in `meta`."""
    return _hash(previous, row, _text(meta))


def linked(head: Head, row: NewRow, meta: dict[str, Any]) -> NewRow:
    """The row with this meta, and in it the hash by which it stands behind that head."""
    said = _text(meta)
    return row._replace(meta=f'{said[:-1]}, "hash": "{_hash(head.hash, row, said)}"}}')


def _hash(previous: str, row: NewRow | Row, meta: str) -> str:
    """Of the list as `json.dumps` writes it, for ever: stored hashes are of those bytes."""
    what = previous, str(row.id), row.stream, row.version, row.subject, row.type, row.data, row.at.isoformat()
    return hashlib.sha256(b"[%b, %b]" % (b", ".join(map(to_json, what)), meta.encode())).hexdigest()
