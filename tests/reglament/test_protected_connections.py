"""A real installation uses verified TLS to other machines, and takes no login over plain HTTP from them."""

from urllib.parse import parse_qs, urlsplit

import pytest

from deploy.postgres.binaries import build_client_command
from reglament.distributed.processes import run_gateway, run_portal
from reglament.gateway.proxies import read_upstream_urls
from reglament.settings import Settings
from reglament.storage.external_postgres import read_postgres_settings
from services.notification.settings import MailSettings, SmsSettings
from shared.address import require_https_if_public
from shared.environment import ConfigurationError
from tests.support.cli import run_reglament

HOSTS = pytest.mark.parametrize(
    ("host", "needs_tls"),
    [("127.0.0.1", False), ("localhost", False), ("[::1]", False), ("db.office.example", True), ("postgres", True)],
)


@HOSTS
def test_postgres_on_another_machine_is_verified_whatever_the_variables_say(host, needs_tls, tmp_path, monkeypatch):
    for name, value in {"POSTGRES_HOST": host, "PGSSLMODE": "disable", "DEMO": "1"}.items():
        monkeypatch.setenv(name, value)
    dsn = read_postgres_settings(tmp_path).build_database_dsn("postgres")
    assert (parse_qs(urlsplit(dsn).query).get("sslmode") == ["verify-full"]) == needs_tls
    assert (build_client_command(tmp_path / "pg_dump", dsn)[1]["PGSSLMODE"] == "verify-full") == needs_tls


@HOSTS
def test_kafka_uses_tls_if_any_broker_is_on_another_machine(host, needs_tls):
    settings = Settings.from_environment({"KAFKA_BOOTSTRAP": f"127.0.0.1:9092,{host}:9093", "KAFKA_TLS": "0"})
    assert settings.uses_kafka_tls == needs_tls


@HOSTS
def test_mail_to_another_machine_needs_starttls(host, needs_tls):
    assert MailSettings(host=host.strip("[]")).needs_starttls == needs_tls


def test_containers_reach_each_other_without_tls(monkeypatch):
    monkeypatch.setenv("CONTAINER_HOSTS", "postgres,kafka")
    assert "sslmode" not in Settings().build_database_dsn("postgres")
    assert not Settings().uses_kafka_tls


@pytest.mark.parametrize("variable", ["SMS_URL", "SMS_REPORT_ADDRESS"])
def test_sms_gateway_on_another_machine_needs_https(variable):
    local = {
        "SMS_URL": "http://127.0.0.1:13013/",
        "SMS_SENDER": "Akimat",
        "SMS_REPORT_ADDRESS": "http://127.0.0.1:8000",
    }
    assert SmsSettings.from_environment(local | {variable: "https://sms.office.example"})
    with pytest.raises(ConfigurationError, match=f"{variable}: write https://"):
        SmsSettings.from_environment(local | {variable: "http://sms.office.example"})


def test_upstream_on_another_machine_needs_https(monkeypatch):
    monkeypatch.setenv("UPSTREAM_INTAKE", "http://127.0.0.1:8001,http://intake.office.example:8000")
    with pytest.raises(ConfigurationError, match=r"UPSTREAM_INTAKE: write https://.*LISTEN_PEM"):
        read_upstream_urls()


async def test_portal_needs_https_to_a_gateway_on_another_machine():
    with pytest.raises(ConfigurationError, match="PORTAL_INTERFACE: write https://"):
        await run_portal(Settings(portal_interface="http://web.office.example:8000"))


@pytest.mark.server
@pytest.mark.parametrize(("command", "address"), [("run", ""), ("run", "http://grants.example.kz"), ("stack", "")])
def test_real_installation_does_not_start_on_a_public_host_without_https(command, address, tmp_path):
    result = run_reglament(command, REGLAMENT_HOME=tmp_path / "home", HOST="0.0.0.0", PORT="0", ADDRESS=address)
    assert (result.returncode, "ADDRESS=https://" in result.stderr) == (2, True)


def test_public_host_may_stand_behind_an_https_address(monkeypatch):
    monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
    require_https_if_public("0.0.0.0")


@pytest.mark.parametrize(
    ("variables", "named"), [({}, "LISTEN"), ({"CONTAINER_HOSTS": "front", "HOST": "0.0.0.0"}, "HOST")]
)
async def test_gateway_does_not_open_plain_http_to_other_machines(variables, named, tmp_path, monkeypatch):
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    with pytest.raises(ConfigurationError, match=f"^{named} opens"):
        await run_gateway(Settings(secrets=tmp_path))
