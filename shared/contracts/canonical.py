"""Canonical JSON and SHA-256 digests for content that is signed or published."""

import hashlib
import json
from collections.abc import Mapping

from shared.contracts.common import Digest


def canonical(said: Mapping[str, object]) -> str:
    """Serialise a mapping as canonical JSON: sorted keys, no whitespace, non-ASCII characters unescaped."""
    return json.dumps(said, ensure_ascii=False, sort_keys=True, separators=(",", ":"))


def digest_of(text: str) -> Digest:
    """Return the hexadecimal SHA-256 digest of the UTF-8 encoded text."""
    return hashlib.sha256(text.encode()).hexdigest()
