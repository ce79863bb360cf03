"""Select an installation's PostgreSQL server: the one in POSTGRES_HOST, or else the data folder's embedded one."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import PostgresCluster
from reglament.settings import Settings
from reglament.storage.external_postgres import read_postgres_settings, require_bundled_postgres_in_use
from reglament.storage.home_folder import InstallationHomeUnusable
from shared.paths import is_present


@contextmanager
def open_postgres(home: Path, new: bool = False, *, ignore_host: bool = False) -> Iterator[PostgresCluster]:
    """Yield administrator access to PostgreSQL. Raises InstallationHomeUnusable, ConfigurationError or
    ServerStartFailed.

    If necessary, the embedded server is started for the duration of the `with` block. It is created if `new` is true.
    With `ignore_host`, the embedded server is used whatever POSTGRES_HOST says.
    """
    if os.environ.get("POSTGRES_HOST") and not ignore_host:
        yield read_postgres_settings(home)
        return
    if not is_present(home / "installation.json"):
        raise InstallationHomeUnusable(
            f"{home} holds no installation, and POSTGRES_HOST is not set; `reglament run` makes one"
        )
    require_bundled_postgres_in_use(home)
    embedded = EmbeddedPostgres(home)
    if not new and not is_present(embedded.data):
        raise InstallationHomeUnusable(
            f"{home} holds no databases; if they are on another server, set POSTGRES_HOST. Under Docker, run the command"
            " in a container, as in `docker compose run --rm maintenance check`"
        )
    if embedded.owner_pid is not None:  # In a running stack, only the administrator needs no password.
        yield Settings.from_environment({"POSTGRES_HOST": str(embedded.socket)})
        return
    with embedded:
        yield embedded
