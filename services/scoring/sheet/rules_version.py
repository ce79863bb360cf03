"""The name of the rules: where verdicts are kept, they are made anew once it is another."""

import hashlib
from functools import cache
from pathlib import Path


@cache
def compute_rules_version(folder: Path = Path(__file__).parent) -> str:
    """SHA-256 over the source of the calculation, but for how it is shown. Data are named apart from it, by the digest of their
    edition."""
    hasher = hashlib.sha256()
    for path in sorted(set(folder.glob("*.py")) - {folder / "schemas.py"}):
        hasher.update(hashlib.sha256(path.read_bytes()).digest())
    return hasher.hexdigest()
