"""The PostgreSQL of an installation: the one that POSTGRES_HOST names, else the home's own."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import PostgresCluster
from reglament.settings import Settings
from reglament.storage.home_folder import HomeUnusable


@contextmanager
def open_postgres(home: Path, new: bool = False) -> Iterator[PostgresCluster]:
    """PostgreSQL as its administrator reaches it; the home's own is started for as long as it is needed, and made if it is `new`.

    Raises Unusable, Unset, StartFailed."""
    if os.environ.get("POSTGRES_HOST"):
        yield Settings.from_environment({"SECRETS": str(home / "secrets"), **os.environ})
        return
    if not (home / "installation.json").exists():
        raise HomeUnusable(
            f"{home} holds no installation, and POSTGRES_HOST names no server; `reglament run` makes one"
        )
    embedded = EmbeddedPostgres(home)
    if not new and not embedded.data.exists():
        raise HomeUnusable(f"{home} holds no databases; if they lie on another server, name that by POSTGRES_HOST")
    if embedded.owner_pid is not None:  # a stack lets in nobody but the administrator without a password
        yield Settings.from_environment({"POSTGRES_HOST": str(embedded.socket)})
        return
    with embedded:
        yield embedded
