"""The releases that the current code must stay compatible with. Each has a folder here, named after its commit."""

import json
from pathlib import Path
from typing import Any

RELEASED_COMMITS = ("d7efafa", "dd443b40", "6d8ba1e1", "64a31c42", "d9ed6dd4b", "7fbffec6d")
RELEASES = [Path(__file__).with_name(commit) for commit in RELEASED_COMMITS]
"""Oldest first."""
RELEASES_WITHOUT_OPEN_LISTS = ("d7efafa", "dd443b40")
"""These releases described even the lists of values that were meant to grow as closed. Do not add to this."""


def released_files(pattern: str) -> list[Path]:
    """Return the files of all releases that match a glob pattern, such as `openapi/*.json`."""
    return [path for release in RELEASES for path in sorted(release.glob(pattern))]


def file_id(path: Path) -> str:
    """Return a test id for a file in a subfolder of a release."""
    return f"{path.parents[1].name}-{path.name}"


def optional_list(path: Path) -> list[Any]:
    """Read a JSON list that not every release has."""
    return json.loads(path.read_text()) if path.exists() else []
