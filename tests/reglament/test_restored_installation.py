"""A restored installation does not act as its original until the operator says so, and a copy never does."""

import asyncio
from contextlib import asynccontextmanager

import httpx
import pytest

from reglament.client.client import Client
from reglament.storage.home import InstallationHome
from shared.documents.seal import derive_pdf_signing_public_key
from tests.faults.process import SystemProcess
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.agencies import add_agency
from tests.support.cli import run_reglament
from tests.support.waiting import eventually

pytestmark = pytest.mark.server


async def run(home, *arguments):
    return await asyncio.to_thread(run_reglament, *arguments, REGLAMENT_HOME=home)


@pytest.fixture(scope="module")
async def original(tmp_path_factory):
    """A demo's home with one finished case. Its backup is beside it."""
    home = tmp_path_factory.mktemp("original") / "home"
    for command in (["demo"], ["backup", home.with_name("backup")]):
        result = await run(home, *command)
        assert result.returncode == 0, result.stderr
    return home


@asynccontextmanager
async def serve(home):
    with SystemProcess(home) as system:
        await system.wait_until_ready()
        async with httpx.AsyncClient(base_url=system.url, timeout=30) as http:
            yield Client(http, InstallationHome.open(home).issue_operator_token())


async def test_restored_installation_sends_nothing_until_it_replaces_its_original(original, tmp_path, monkeypatch):
    home, posts = tmp_path / "home", []

    async def take_post(reader, writer):
        posts.append(await reader.readuntil(b"\r\n\r\n"))
        writer.write(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")
        writer.close()

    async def are_all_senders_held():
        return (home / "reglament.log").read_text().count("sending-held") == 5  # four mail loops, and the agencies'

    async def have_both_arrived():
        return bool(posts and mail.accepted)

    assert "reglament confirm-restore" in (await run(home, "restore", original.with_name("backup"))).stderr
    async with FakeSmtpServer().open() as mail, await asyncio.start_server(take_post, "127.0.0.1", 0) as webhook:
        monkeypatch.setenv("SMTP_HOST", "127.0.0.1")
        monkeypatch.setenv("SMTP_PORT", str(mail.port))
        async with serve(home) as operator:
            await add_agency(operator, "cases", hook=f"http://127.0.0.1:{webhook.sockets[0].getsockname()[1]}/")
            await eventually(are_all_senders_held)
            check = await run(home, "check")
            assert (check.returncode, "✗ This installation, restored" in check.stdout) == (1, True)
            assert await operator.get("/api/intake/v1/restoration") == {"state": "unconfirmed"}
            assert (posts, mail.accepted) == ([], [])

            assert (await run(home, "confirm-restore")).returncode == 0
            await eventually(have_both_arrived)
            assert (await run(home, "check")).returncode == 0


async def test_copy_is_marked_and_rejects_the_tokens_of_its_original(original, tmp_path):
    home = tmp_path / "home"
    assert (await run(home, "restore", original.with_name("backup"), "--as-copy")).returncode == 0
    async with serve(home) as operator:
        token = InstallationHome.open(original).issue_operator_token()
        response = await operator.http.get("/api/intake/v1/register", headers={"Authorization": f"Bearer {token}"})
        assert response.status_code == 401
        assert "a copy of the system for trials" in (await operator.http.get("/login?lang=en")).text
        assert "cannot replace" in (await run(home, "confirm-restore")).stderr
        assert "choose a new folder" in (await run(home, "backup", original.with_name("backup"))).stderr
        seal = (await operator.get("/api/intake/v1/papers/key"))["key"]
        assert seal != derive_pdf_signing_public_key(InstallationHome.open(original).secret)
        await run(home, "backup", tmp_path / "backup")
    assert "It is a copy" in (await run(tmp_path / "again", "restore", tmp_path / "backup")).stderr


async def test_one_service_is_not_restored_from_another_installation(original, tmp_path):
    other = tmp_path / "other"
    await run(other, "demo")
    await run(other, "backup", tmp_path / "backup", "--service", "commission")
    refused = await run(original, "restore", tmp_path / "backup", "--service", "commission")
    assert (refused.returncode, "a backup of another installation" in refused.stderr) == (2, True)
