"""Download the documents of a case to files."""

from collections.abc import Collection
from pathlib import Path

from reglament.client.client import Client
from reglament.client.connection import application
from shared.progress import track_progress

SERVICES = ("intake", "expertise", "commission", "notification")
"""The services that generate documents. Each service lists only the documents that it generated."""


async def fetch(client: Client, number: str, folder: Path) -> list[Path]:
    """Download every document of the application that the user may read, and return the paths. Raises UnknownNumber."""
    application_id, written = await application(client, number), list[Path]()
    paths = (f"/api/{service}/v1/applications/{application_id}/papers" for service in SERVICES)
    documents = [document for path in paths for document in await client.get(path)]
    with track_progress("Rendering", len(documents), "documents") as progress:
        for document in documents:
            name, content = await client.file(document["href"])
            written.append(_write_under_unused_name(folder / name, content, written))
            progress.done += 1
    return written


def _write_under_unused_name(path: Path, content: bytes, taken: Collection[Path]) -> Path:
    """Write the content under a name that is not taken yet, and return the path."""
    unused_path = _find_unused_path(path, taken)
    unused_path.parent.mkdir(parents=True, exist_ok=True)
    unused_path.write_bytes(content)
    return unused_path


def _find_unused_path(path: Path, taken: Collection[Path]) -> Path:
    """Return the path, with a number added if it is taken. A case can have several documents of one kind."""
    names = (path, *(path.with_stem(f"{path.stem}-{n}") for n in range(2, len(taken) + 2)))
    return next(name for name in names if name not in taken)
