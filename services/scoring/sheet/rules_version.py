"""Version of the scoring code. When it changes, the read model of the organisations' results is rebuilt."""

import hashlib
from functools import cache
from pathlib import Path


@cache
def compute_rules_version(folder: Path = Path(__file__).parent) -> str:
    """Return a SHA-256 of this package's source files, except the response schemas.

    The scoring scale's YAML data is not included: it is versioned by the digest of its own edition.
    """
    hasher = hashlib.sha256()
    for path in sorted(set(folder.glob("*.py")) - {folder / "schemas.py"}):
        hasher.update(hashlib.sha256(path.read_bytes()).digest())
    return hasher.hexdigest()
