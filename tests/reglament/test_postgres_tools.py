"""Which client programs a backup uses, and what `reglament check` says of them."""

import asyncio
from dataclasses import replace
from pathlib import Path

import pytest

from deploy.postgres.binaries import CLIENT_PROGRAMS
from deploy.postgres.embedded import EmbeddedPostgres
from reglament.settings import Settings
from reglament.storage import postgres_tools
from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.postgres_tools import PostgresTools, check_backup_programs
from tests.support.certificates import create_self_signed_certificate
from tests.support.postgres_proxy import PostgresProxy, run_proxy


@pytest.mark.parametrize(
    ("server", "system_version", "is_met", "message"),
    [
        ("18, true", 18, False, "pg_dump: the system's program ran"),
        ("19, false", 19, False, "pg_dump: the system's program ran"),
        ("18, false", 18, True, "pg_dump can read the server"),
        ("18, true", 17, True, "pg_dump can read the server"),
        ("19, true", 18, True, "older than the server; install"),
    ],
)
async def test_systems_programs_are_preferred_if_they_are_new_enough(
    embedded_postgres: EmbeddedPostgres,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    server: str,
    system_version: int,
    is_met: bool,
    message: str,
) -> None:
    """`server` is its version, and whether it is on the network."""
    script = f'#!/bin/sh\necho "pg_dump (PostgreSQL) {system_version}.1"\necho "the system\'s program ran" >&2\nexit 1'
    for name in CLIENT_PROGRAMS:
        (tmp_path / name).write_text(script)
        (tmp_path / name).chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr("deploy.postgres.binaries.PACKAGE_FOLDER_PATTERNS", ())
    monkeypatch.setattr(postgres_tools, "SELECT_CONNECTION_SQL", f"select {server}")
    [requirement] = await check_backup_programs(embedded_postgres)
    assert message in requirement.says
    assert (requirement.met, requirement.warning) == (is_met, "older" in message)


@pytest.mark.parametrize("mode", ["prefer", "verify-full"])
async def test_bundled_programs_use_tls_as_the_services_do(
    embedded_postgres: EmbeddedPostgres, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, mode: str
) -> None:
    (tmp_path / "other").mkdir()
    certificate, tls = create_self_signed_certificate(tmp_path)
    monkeypatch.setenv("PGSSLMODE", mode)
    monkeypatch.setenv("PGSSLROOTCERT", str(certificate))
    monkeypatch.setenv("POSTGRES_ADMIN_PASSWORD", "unused")
    dump = ("pg_dump", "postgres", "--schema-only")
    async with run_proxy(PostgresProxy(embedded_postgres, tls)) as port:
        tools = await PostgresTools.choose(Settings(postgres_host="127.0.0.1", postgres_port=port))
        handshakes = tls.session_stats()["accept_good"]
        await asyncio.to_thread(tools.run, *dump)
        assert tls.session_stats()["accept_good"] == handshakes + 1

    impostor = create_self_signed_certificate(tmp_path / "other")[1] if mode == "verify-full" else None
    async with run_proxy(PostgresProxy(embedded_postgres, impostor)) as port:
        server = Settings(postgres_host="127.0.0.1", postgres_port=port)
        tools = replace(tools, cluster=server, tunnel=replace(tools.tunnel, port=port))
        with pytest.raises(BackupOrRestoreError, match="certificate verify failed" if impostor else "refuses TLS"):
            await asyncio.to_thread(tools.run, *dump)
