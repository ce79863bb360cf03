"""Tests of the secrets folder, from which each process gets only the secrets it needs."""

from pathlib import Path
from time import time

import pytest
import yaml
from typer.testing import CliRunner

from reglament.cli import app
from reglament.stack.compose import COMPOSE_FILE
from reglament.stack.secret_files import copy_selected_secrets, export_process_secrets, write_secrets
from reglament.storage.home import OPERATOR_TOKEN_LIFETIME, InstallationHome
from reglament.storage.pending_restore import PENDING_RESTORE_FILE
from shared.identity.tokens import load_private_key, load_public_key


@pytest.fixture
def home(tmp_path: Path) -> InstallationHome:
    return InstallationHome.open(tmp_path / "home", demonstration=True)


def test_first_operator_is_not_mentioned_during_a_restore(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    environment = {"DEMO": "0", "REGLAMENT_HOME": str(tmp_path / "home")}
    assert "first operator" in CliRunner().invoke(app, ["secrets"], env=environment).output
    (tmp_path / "home" / PENDING_RESTORE_FILE).touch()
    assert CliRunner().invoke(app, ["secrets"], env=environment).output == f"{tmp_path}/home/secrets\n"


def test_export_gives_each_process_only_its_own_secrets(home: InstallationHome, tmp_path: Path) -> None:
    source, target = write_secrets(home), tmp_path / "exported"
    export_process_secrets(source, target)

    def list_holders(secret: str) -> list[str]:
        return sorted(path.parent.name for path in target.glob(f"*/{secret}"))

    assert list_holders("*-admin") == []
    assert list_holders("signing-key.pem") == ["intake-api"]
    assert list_holders("postgres-scoring") == ["scoring-api", "scoring-worker"]
    assert [path.name for path in (target / "portal-api").iterdir()] == ["portal-secret"]
    assert (target / "front" / "secret").read_text() == (source / "secret").read_text()
    assert [path for path in (target, *target.rglob("*")) if path.stat().st_mode & 0o077] == []


class TestWhenAHomeIsNew:
    def test_every_secret_of_the_compose_file_is_written(self, home: InstallationHome) -> None:
        folder = write_secrets(home)
        assert {path.name for path in folder.iterdir()} == set(yaml.safe_load(COMPOSE_FILE.read_text())["secrets"])

    def test_secrets_folder_is_accessible_only_to_its_owner(self, home: InstallationHome) -> None:
        assert write_secrets(home).stat().st_mode & 0o077 == 0

    def test_an_agency_has_a_password_of_its_own(self, home: InstallationHome) -> None:
        folder = write_secrets(home, ["statistics"])
        assert len((folder / "kafka-statistics").read_text()) == 32  # 24 bytes in base64


class TestWhenTheHomeWasEmbedded:
    def test_embedded_installations_secret_and_signing_key_are_reused(self, home: InstallationHome) -> None:
        folder = write_secrets(home)
        assert bytes.fromhex((folder / "secret").read_text()) == home.secret
        key = load_private_key((folder / "signing-key.pem").read_bytes())
        public = load_public_key((folder / "signing-key.pub").read_bytes())
        assert key.public_key() == public == home.public_key

    def test_embedded_installations_portal_secret_is_reused(self, home: InstallationHome) -> None:
        assert (write_secrets(home) / "portal-secret").read_text() == home.portal_form_signing_key != home.secret.hex()


class TestWhenTheHomeIsNoDemonstration:
    def test_no_process_is_given_an_operators_token(self, tmp_path: Path) -> None:
        folder = write_secrets(InstallationHome.open(tmp_path / "real", demonstration=False))
        assert (folder / "demonstration-operator").read_text() == ""


class TestExistingSecrets:
    def test_writing_secrets_again_changes_none(self, home: InstallationHome) -> None:
        before = {path.name: path.read_text() for path in write_secrets(home).iterdir()}
        assert {path.name: path.read_text() for path in write_secrets(home).iterdir()} == before

    def test_process_is_given_only_its_own_secrets(self, home: InstallationHome, tmp_path: Path) -> None:
        folder = write_secrets(home)
        copy_selected_secrets(folder, ["secret", "kafka-intake"], tmp_path / "given")
        copy_selected_secrets(folder, ["secret", "kafka-commission"], tmp_path / "given")
        assert {p.name for p in (tmp_path / "given").iterdir()} == {"secret", "kafka-commission"}
        assert (tmp_path / "given" / "secret").read_text() == (folder / "secret").read_text()


def test_operator_token_is_renewed_once_although_the_disks_clock_lags(
    home: InstallationHome, monkeypatch: pytest.MonkeyPatch
) -> None:
    tokens = iter(("old", "new"))
    monkeypatch.setattr(InstallationHome, "issue_operator_token", lambda _: next(tokens))
    home.save_running_server_info("http://a.test")
    monkeypatch.setattr("reglament.storage.home.time", lambda: time() + OPERATOR_TOKEN_LIFETIME.total_seconds())
    assert home.read_running_server_info() == ("http://a.test", "new")
