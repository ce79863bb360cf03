"""A service keeps no connection to a standby, so it follows the server's address after a switchover."""

from pathlib import Path

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.postgres.connections import connect
from tests.support.prepared_databases import copy_prepared_databases


@pytest.mark.server
async def test_service_refuses_a_standby(tmp_path: Path) -> None:
    await copy_prepared_databases(tmp_path)
    standby = EmbeddedPostgres(tmp_path)
    (standby.data / "standby.signal").touch()
    with standby, pytest.raises(ConnectionRefusedError, match="is a standby"):
        await connect(standby.build_database_dsn("postgres"))
