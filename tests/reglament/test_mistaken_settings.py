"""Tests of mistaken arguments and files that a command must refuse before it does anything."""

import socket
from pathlib import Path

import pytest
from typer.testing import CliRunner

from deploy.requirements import RequirementsNotMet
from reglament.cli import app
from reglament.distributed.processes import run_api, run_portal
from reglament.gateway.proxies import read_upstream_urls
from reglament.gateway.upstream_names import UPSTREAM_NAMES
from reglament.settings import Settings
from reglament.storage.backup import create_backup
from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.home import InstallationHome
from reglament.storage.passwords import write_postgres_passwords
from shared.environment import ConfigurationError


def test_missing_agencies_file_stops_the_start_before_the_installation_is_created(tmp_path: Path) -> None:
    environment = {"REGLAMENT_HOME": str(tmp_path / "home"), "REGLAMENT_AGENCIES": str(tmp_path / "lost.yaml")}
    result = CliRunner().invoke(app, ["run"], env=environment)
    assert "lost.yaml: REGLAMENT_AGENCIES: this file can't be read" in result.stderr
    assert (result.exit_code, list(tmp_path.iterdir())) == (2, [])


def test_folder_that_cannot_be_read_does_not_pass_for_an_empty_one(tmp_path: Path) -> None:
    """A link to itself stops root too, as missing permissions stop other users."""
    (folder := tmp_path / "loop").symlink_to("loop")
    with pytest.raises(ConfigurationError, match="restore-pending: Too many levels"):
        Settings(secrets=folder).find_secret("restore-pending")
    result = CliRunner().invoke(app, ["backup", str(tmp_path / "backup")], env={"REGLAMENT_HOME": str(folder)})
    assert (result.exit_code, "Too many levels" in result.stderr) == (2, True), result.output


def test_password_saved_on_windows_is_read_or_named(tmp_path: Path) -> None:
    (tmp_path / "postgres-admin").write_text("құпия\r\n", "utf-8-sig")
    assert Settings(secrets=tmp_path).admin_password == "құпия"
    (tmp_path / "postgres-admin").write_text("құпия\r\n", "utf-16")
    with pytest.raises(ConfigurationError, match="postgres-admin: save the secret in UTF-8"):
        Settings(secrets=tmp_path).find_secret("postgres-admin")


@pytest.mark.parametrize("content", ["", "abc"])
@pytest.mark.parametrize(
    ("name", "key"), [("secret", "secret"), ("signing-key.pem", "private_key"), ("signing-key.pub", "public_key")]
)
def test_empty_or_damaged_key_is_named(tmp_path: Path, name: str, key: str, content: str) -> None:
    (tmp_path / name).write_text(content)
    with pytest.raises(ConfigurationError, match=f"{name} is empty or damaged"):
        getattr(Settings(secrets=tmp_path), key)


@pytest.mark.parametrize("url", ["intake:8000", "http://intake:80x", "http://one:8000 http://two:8000"])
def test_mistyped_url_of_another_process_is_named(monkeypatch: pytest.MonkeyPatch, url: str) -> None:
    monkeypatch.setenv("UPSTREAM_INTAKE", url)
    with pytest.raises(ConfigurationError, match="UPSTREAM_INTAKE"):
        read_upstream_urls()
    with pytest.raises(ConfigurationError, match="PORTAL_INTERFACE"):
        Settings.from_environment({"PORTAL_INTERFACE": url})


@pytest.mark.parametrize("file", ["missing.pem", "text.pem"])
def test_gateway_names_unreadable_authorities_only_if_it_needs_them(tmp_path, monkeypatch, file) -> None:
    (tmp_path / "text.pem").write_text("not a certificate")
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / file))
    monkeypatch.setenv("CONTAINER_HOSTS", ",".join(f"{name}-api" for name in UPSTREAM_NAMES))
    assert "intake" in read_upstream_urls()
    monkeypatch.setenv("UPSTREAM_INTAKE", "https://127.0.0.1:8000")
    with pytest.raises(ConfigurationError, match=f"SSL_CERT_FILE: .*{file}"):
        read_upstream_urls()


def test_database_password_in_another_encoding_is_named(tmp_path) -> None:
    write_postgres_passwords(tmp_path)
    (tmp_path / "secrets" / "postgres-intake").write_text("құпия", "utf-16")
    with pytest.raises(ConfigurationError, match="postgres-intake: save the secret in UTF-8"):
        write_postgres_passwords(tmp_path)


@pytest.mark.parametrize("name", ["secret", "signing-key.pem", "installation.json"])
async def test_home_with_a_damaged_secret_file_is_not_backed_up(tmp_path, name) -> None:
    home = InstallationHome.open(tmp_path / "home").path
    (home / name).write_bytes((home / name).read_bytes()[:20])
    with pytest.raises(BackupOrRestoreError, match="missing or damaged"):
        await create_backup(home, tmp_path / "backup")
    assert not (tmp_path / "backup").exists()


async def test_process_names_the_address_that_it_cannot_use(tmp_path: Path) -> None:
    for name in ("portal-secret", "postgres-intake"):
        (tmp_path / name).write_text("secret")
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        host, port = taken.getsockname()
        with pytest.raises(RequirementsNotMet, match=f"{host}:{port} can't be opened"):
            await run_api("intake", Settings(secrets=tmp_path, postgres_host=host, postgres_port=port))
        for listen in (f"{host}:{port}", f"{host}:80000"):
            with pytest.raises(ConfigurationError, match=f"LISTEN: .* {listen}"):
                await run_portal(Settings(secrets=tmp_path, listen=listen, portal_interface=f"http://{host}:{port}"))
