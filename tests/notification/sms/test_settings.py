"""When SMS is switched on, and what an operator is told about its settings."""

from pathlib import Path

import pytest

from reglament.messaging_check import check_sms_gateway
from reglament.storage.home import InstallationHome
from services.notification.main import build
from services.notification.settings import check_sms_settings
from shared.calendar.clock import SystemClock
from shared.environment import ConfigurationError
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from tests.notification.harness import NotificationHarness
from tests.notification.sms.fake_kannel import FakeKannel
from tests.notification.sms.scene import ENVIRONMENT
from tests.support.cli import run_reglament

VALID = {**ENVIRONMENT, "SMS_URL": "http://127.0.0.1:13013/cgi-bin/sendsms"}


async def test_only_a_real_installation_with_a_gateway_sends_sms(
    harness: NotificationHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert "sms" not in harness.node.loops
    for name in ("SMS_URL", "SMS_SENDER", "ADDRESS"):  # An API process has no password.
        monkeypatch.setenv(name, VALID[name])
    assert "sms" in build(harness.store, harness.vault, SystemClock()).loops
    for url in (VALID["SMS_URL"], "nonsense"):
        monkeypatch.setenv("SMS_URL", url)
        assert "sms" not in build(harness.store, harness.vault, DemonstrationClock(harness.store.pool)).loops


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        *(({"SMS_URL": url}, "SMS_URL: write") for url in ("kannel:13013", "http://k:x", "http://k/?password=sesame")),
        *(({"SMS_SENDER": sender}, "SMS_SENDER: write") for sender in ("", "Әкімдік", "TwelveLetter")),
        ({"SMS_PASSWORD": ""}, "needs a password"),
        ({"SMS_PASSWORD": "open\nsesame"}, "SMS_PASSWORD: use"),
        ({"ADDRESS": ""}, "SMS_REPORT_ADDRESS: write"),
        ({"SMS_DAILY_LIMIT": "many"}, "SMS_DAILY_LIMIT: write"),
    ],
)
def test_bad_setting_is_named(variables: dict[str, str], message: str) -> None:
    with pytest.raises(ConfigurationError, match=message) as refused:
        check_sms_settings(VALID | variables)
    assert "sesame" not in str(refused.value)


def test_password_can_come_from_the_secrets_folder(tmp_path: Path) -> None:
    (tmp_path / "sms-password").write_text("sesame\n")
    settings = check_sms_settings({**VALID, "SMS_PASSWORD": "", "SECRETS": str(tmp_path)})
    assert settings
    assert settings.password == "sesame"


@pytest.mark.parametrize(
    ("status", "says"),
    [(400, "accepts the login"), (403, "refuses the login"), (404, "/cgi-bin"), (None, "not answer")],
)
async def test_check_tries_the_login(gateway: FakeKannel, tmp_path: Path, status: int | None, says: str) -> None:
    gateway.status = status
    [requirement] = await check_sms_gateway(tmp_path, {**VALID, "SMS_URL": gateway.url})
    assert says in requirement.says
    assert requirement.met == (status == 400)
    assert "X-Kannel-To" not in gateway.requests[0]


async def test_check_says_that_a_demo_sends_nothing(gateway: FakeKannel, tmp_path: Path) -> None:
    InstallationHome.open(tmp_path, demonstration=True)
    [requirement] = await check_sms_gateway(tmp_path, {**VALID, "SMS_URL": gateway.url})
    assert "demo ignores" in requirement.says
    assert gateway.requests == []


@pytest.mark.exhaustive
@pytest.mark.server
def test_demo_does_not_even_read_the_settings(tmp_path: Path) -> None:
    played = run_reglament("demo", "--outcome", "refused", REGLAMENT_HOME=tmp_path / "home", SMS_URL="nonsense")
    assert played.returncode == 0, played.stderr
