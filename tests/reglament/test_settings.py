"""Tests for reading a distributed process's settings from environment variables and secret files."""

from pathlib import Path

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import provision_databases
from reglament.settings import Settings
from shared.address import get_public_base_url
from shared.environment import ConfigurationError


@pytest.fixture(scope="module")
def postgres(embedded_postgres: EmbeddedPostgres) -> EmbeddedPostgres:
    """Never use a container: tests in this module connect through the server's Unix socket."""
    return embedded_postgres


@pytest.fixture
def secrets(tmp_path: Path) -> Path:
    (tmp_path / "postgres-intake").write_text("p@ss/word:?\n")
    (tmp_path / "kafka-intake").write_text("another\n")
    return tmp_path


class TestValidSettings:
    def test_an_empty_variable_counts_as_unset(self) -> None:
        assert Settings.from_environment({"LISTEN": "", "DEMO": ""}) == Settings()

    def test_demo_zero_disables_demo_mode(self) -> None:
        assert not Settings.from_environment({"DEMO": "0"}).demo

    def test_listen_is_split_into_host_and_port(self) -> None:
        assert Settings.from_environment({"LISTEN": "127.0.0.1:8123"}).listen_address == ("127.0.0.1", 8123)

    @pytest.mark.parametrize("value", ["one", "one:1,two:2", "one:1, two:2,", "[::1]:9092", "::1"])
    def test_kafka_bootstrap_accepts_every_client_address_format(self, value: str) -> None:
        assert Settings.from_environment({"KAFKA_BOOTSTRAP": value}).kafka_bootstrap == value

    def test_kafka_connection_uses_the_services_own_password(self, secrets: Path) -> None:
        cluster = Settings.from_environment({"SECRETS": str(secrets), "KAFKA_BOOTSTRAP": "one:1"}).kafka_cluster(
            "intake"
        )
        assert (cluster.bootstrap, cluster.user, cluster.password) == ("one:1", "intake", "another")

    def test_kafka_prefix_applies_to_service_users_but_not_the_admin(self, secrets: Path) -> None:
        (secrets / "kafka-admin").write_text("theirs")
        value = Settings.from_environment({"SECRETS": str(secrets), "KAFKA_PREFIX": "aid.", "KAFKA_ADMIN": "root"})
        service, administrator = value.kafka_cluster("intake"), value.kafka_cluster("admin")
        assert (service.user, administrator.user) == ("aid.intake", "root")
        assert service.prefix == administrator.prefix == "aid."


class TestInvalidSettings:
    def test_listen_without_a_port_is_rejected(self) -> None:
        with pytest.raises(ConfigurationError, match="LISTEN"):
            Settings.from_environment({"LISTEN": "localhost"})

    @pytest.mark.parametrize("value", ["one:", "one:port", "one:1,two:port"])
    def test_kafka_bootstrap_with_a_non_numeric_port_is_rejected(self, value: str) -> None:
        with pytest.raises(ConfigurationError, match="KAFKA_BOOTSTRAP"):
            Settings.from_environment({"KAFKA_BOOTSTRAP": value})

    def test_missing_secret_error_names_the_secret_and_its_folder(self, secrets: Path) -> None:
        with pytest.raises(ConfigurationError, match=f"kafka-commission isn't in {secrets}"):
            Settings.from_environment({"SECRETS": str(secrets)}).kafka_cluster("commission")


class TestDatabaseLogins:
    async def test_service_logs_in_as_itself_and_admin_assumes_the_owner_role(
        self, secrets: Path, postgres: EmbeddedPostgres
    ) -> None:
        await provision_databases(postgres, ["intake"], {"intake": "p@ss/word:?"})
        settings = Settings.from_environment({"SECRETS": str(secrets), "POSTGRES_HOST": str(postgres.socket)})
        identities = {}
        for user in ("intake", "intake_owner"):
            connection = await asyncpg.connect(settings.build_database_dsn("reglament_intake", user))
            identities[user] = await connection.fetchval("select (session_user || ' as ' || current_user)::text")
            await connection.close()
        assert identities == {"intake": "intake as intake", "intake_owner": "postgres as intake_owner"}


@pytest.mark.parametrize(
    "value", ["grants.example.kz", "ftp://grants.example.kz", "https://grants.example.kz/portal", "https://"]
)
def test_invalid_public_address_is_rejected(monkeypatch, value):
    monkeypatch.setenv("ADDRESS", value)
    with pytest.raises(ConfigurationError, match="ADDRESS: write it as https://"):
        get_public_base_url()


def test_public_address_may_be_cyrillic_and_end_with_a_slash(monkeypatch):
    monkeypatch.setenv("ADDRESS", "https://гранттар.қаз/")
    assert get_public_base_url() == "https://гранттар.қаз"
