"""The papers of a case, as files."""

from collections.abc import Collection
from pathlib import Path

from reglament.client.client import Client
from reglament.client.connection import application

SERVICES = ("intake", "expertise", "commission", "notification")
"""Each lists its own."""


async def fetch(client: Client, number: str, folder: Path) -> list[Path]:
    """Every paper of the application with this number that the caller may read. Raises UnknownNumber."""
    application_id, written = await application(client, number), list[Path]()
    for service in SERVICES:
        for document in await client.get(f"/api/{service}/v1/applications/{application_id}/papers"):
            name, content = await client.file(document["href"])
            written.append(_write_file(folder / name, content, written))
    return written


def _write_file(path: Path, content: bytes, taken: Collection[Path]) -> Path:
    """Where it was written."""
    unused_path = _find_unused_path(path, taken)
    unused_path.parent.mkdir(parents=True, exist_ok=True)
    unused_path.write_bytes(content)
    return unused_path


def _find_unused_path(path: Path, taken: Collection[Path]) -> Path:
    """A case may have several papers of one kind, such as notices."""
    names = (path, *(path.with_stem(f"{path.stem}-{n}") for n in range(2, len(taken) + 2)))
    return next(name for name in names if name not in taken)
