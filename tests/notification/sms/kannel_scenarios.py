"""Reglament, a real Kannel and a fake provider. They use fixed ports, so only `test_kannel.py` runs them."""

import asyncio
import os
import signal
import subprocess
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager
from datetime import timedelta
from functools import partial
from pathlib import Path

import pytest
from starlette.responses import Response
from starlette.types import Message, Receive, Scope, Send

import deploy.child
from reglament.http_server import bind_socket, serve_app
from services.notification.sms.kannel import find_gateway_problem, send_sms
from tests.notification.harness import NotificationHarness
from tests.notification.sms.fake_provider import FakeProvider
from tests.notification.sms.scene import SmsScene, load_sms_settings
from tests.notification.story import CaseStory
from tests.support.waiting import eventually

UNPACKED = Path(os.environ["UNPACKED_KANNEL"])
SHIPPED_CONFIGURATION = Path(deploy.child.__file__).parent / "kannel" / "kannel.conf"
SETTINGS = load_sms_settings("http://127.0.0.1:13013/cgi-bin/sendsms")
DECISION = "KRG/2019/000001: ісіңіз бойынша шешім қабылданды. Оны жеке кабинеттен немесе мекемеден алыңыз."


def write_configuration(folder: Path) -> Path:
    """Change only the folders, the provider's host and two pauses."""
    changes = {
        "/var/spool/kannel": str(folder),
        "/var/log/kannel": str(folder),
        "smpp.example.kz": "127.0.0.1",
        "http-queue-delay = 60": "http-queue-delay = 1",
        "reconnect-delay = 5": "reconnect-delay = 1",
    }
    text = SHIPPED_CONFIGURATION.read_text()
    for shipped, changed in changes.items():
        text = text.replace(shipped, changed)
    for name in ("queue", "reports"):
        (folder / name).mkdir(exist_ok=True)
    (folder / "kannel.conf").write_text(text)
    return folder / "kannel.conf"


async def is_listening_on_loopback(port: int) -> bool:
    return f"0100007F:{port:04X} 00000000:0000 0A" in await asyncio.to_thread(Path("/proc/net/tcp").read_text)


@asynccontextmanager
async def run_kannel(folder: Path) -> AsyncIterator[None]:
    """Run both boxes, and kill them at the end."""
    configuration = write_configuration(folder)
    with ExitStack() as running:
        for name, port in (("bearerbox", 13001), ("smsbox", 13013)):
            running.callback(running.enter_context(start_box(name, configuration)).kill)
            await eventually(partial(is_listening_on_loopback, port))
        yield


def start_box(name: str, configuration: Path) -> subprocess.Popen[bytes]:
    return subprocess.Popen(
        [UNPACKED / "usr/sbin" / name, "-v", "1", configuration],
        env={"LD_LIBRARY_PATH": ":".join(map(str, UNPACKED.glob("**/lib/*-linux-gnu")))},
        preexec_fn=deploy.child.exit_with_parent(signal.SIGKILL),
    )


@asynccontextmanager
async def serve_reports(app: object) -> AsyncIterator[None]:
    with bind_socket("127.0.0.1", 8000) as listener:
        async with serve_app(app, listener):
            yield


@pytest.fixture
async def scene(harness: NotificationHarness, story: CaseStory) -> SmsScene:
    new_scene = SmsScene(harness, story, SETTINGS)
    await new_scene.refuse(language="kk")
    return new_scene


async def wait_for_outcome(scene: SmsScene, outcome: str) -> None:
    async def is_published() -> bool:
        return await scene.list_outcomes() == ["SmsAccepted", outcome]

    await eventually(is_published)


async def wait_for_length(items: list[str], length: int) -> None:
    async def has_length() -> bool:
        return len(items) == length

    await eventually(has_length)


async def test_kazakh_letters_fill_two_segments(tmp_path: Path) -> None:
    text = ("ӘәҒғҚқҢңӨөҰұҮүҺһІі ₸№+%&" * 6)[:134]
    async with FakeProvider().open() as provider, run_kannel(tmp_path):
        await send_sms(SETTINGS, "+77010000000", text, SETTINGS.report_address, timedelta(hours=1))
        await wait_for_length(provider.segments, 2)
    assert provider.segments == [text[:67], text[67:]]


@pytest.mark.parametrize(
    ("state", "outcome"),
    [("DELIVRD", "SmsDelivered"), ("UNDELIV", "undeliverable"), ("EXPIRED", "undeliverable"), (None, "rejected")],
)
async def test_providers_answer_is_published(scene: SmsScene, tmp_path: Path, state: str | None, outcome: str) -> None:
    async with serve_reports(scene.create_app()), FakeProvider(state).open(), run_kannel(tmp_path):
        await scene.run_round()
        await wait_for_outcome(scene, outcome)
    logs = "".join((tmp_path / name).read_text() for name in ("bearerbox.log", "smsbox.log"))
    assert "7010000000" not in logs
    assert SETTINGS.password not in logs


async def test_sms_outlasts_outages_of_kannel_and_the_provider(scene: SmsScene, tmp_path: Path) -> None:
    await scene.run_round()
    async with run_kannel(tmp_path):
        await scene.run_round(minutes=3)
        assert await scene.list_outcomes() == ["SmsAccepted"]
    async with serve_reports(scene.create_app()), run_kannel(tmp_path), FakeProvider().open() as provider:
        assert await scene.run_round(hours=1) == 0
        await wait_for_outcome(scene, "SmsDelivered")
        await wait_for_length(provider.segments, 2)
    assert "".join(provider.segments) == DECISION


async def test_repeated_report_counts_once(scene: SmsScene, tmp_path: Path) -> None:
    app = scene.create_app()
    reports: list[str] = []

    async def lose_first_answer(scope: Scope, receive: Receive, send: Send) -> None:
        await app(scope, receive, send if reports else asyncio.Queue[Message]().put)
        if not reports:
            await Response(status_code=502)(scope, receive, send)
        reports.append(scope["path"])

    async with serve_reports(lose_first_answer), FakeProvider().open(), run_kannel(tmp_path):
        await scene.run_round()
        await wait_for_length(reports, 2)
    assert await scene.list_outcomes() == ["SmsAccepted", "SmsDelivered"]


async def test_check_recognises_wrong_settings(tmp_path: Path) -> None:
    async with run_kannel(tmp_path):
        assert await find_gateway_problem(SETTINGS) is None
        assert "login" in str(await find_gateway_problem(load_sms_settings(SETTINGS.url, SMS_PASSWORD="mistyped")))
        assert "/cgi-bin" in str(await find_gateway_problem(load_sms_settings("http://127.0.0.1:13013")))
