"""The second factor on the command line and in the portal."""

import re
from pathlib import Path

import httpx
import pytest

from reglament.client import connection
from services.intake.identity.account import login
from tests.intake.intake_client import IntakeClient
from tests.journeys.filing import INTAKE
from tests.journeys.installation import Installation
from tests.support.login_attempts import (
    PASSWORD,
    Official,
    generate_totp_code,
    get_outcome,
)

MINE = f"{INTAKE}/accounts/me/second-factor"


async def create_official(installation: Installation, *role_and_provider: str) -> Official:
    counter = IntakeClient(
        installation.http, installation.system.nodes["intake"], installation.home.private_key, app=None
    )
    return await Official.create(counter, *role_and_provider)


@pytest.fixture
async def head(installation: Installation, monkeypatch: pytest.MonkeyPatch) -> Official:
    """A head who needs a second factor, as on a real installation."""
    monkeypatch.setattr(login, "is_strong_login_required", lambda _node, account: bool(account.official_roles))
    return await create_official(installation)


async def test_demo_asks_for_no_second_factor(installation: Installation) -> None:
    assert get_outcome(await (await create_official(installation)).log_in()) == "ok"


class TestCommandLine:
    async def test_command_line_sets_up_the_second_factor(
        self, installation: Installation, head: Official, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("REGLAMENT_HOME", str(tmp_path))
        advice = await connection.log_in(installation.url, head.number, PASSWORD, ask_to_enrol=generate_totp_code)
        assert len(advice.recovery_codes) == 10
        assert advice.recovery_codes[0] not in (tmp_path / connection.LOGIN).read_text()
        async with connection.connected() as client:
            assert (await client.get(MINE))["enrolled"]

    async def test_command_line_asks_for_the_code(
        self, installation: Installation, head: Official, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        await head.enrol()
        monkeypatch.setenv("REGLAMENT_HOME", str(tmp_path))
        await connection.log_in(installation.url, head.number, PASSWORD, lambda: head.recovery_codes[0])
        async with connection.connected() as client:
            assert (await client.get(MINE))["recovery_codes_left"] == 9


class TestPortal:
    async def test_official_enrols_logs_in_with_a_code_and_renews_the_recovery_codes(
        self, installation: Installation, head: Official
    ) -> None:
        async with httpx.AsyncClient(base_url=installation.url, headers={"Accept-Language": "en"}) as browser:

            async def submit(page: httpx.Response, **typed: str) -> httpx.Response:
                hidden = dict(re.findall(r'type="hidden" name="([\w.]+)" value="([^"]*)"', page.text))
                return await browser.post("/login", data=hidden | typed)

            credentials = {"number": head.number, "password": PASSWORD, "to": "/cases"}
            page = await submit(await browser.post("/login", data=credentials), code="12345")
            assert (page.status_code, "session" in browser.cookies) == (422, False)
            secret = re.findall(r"<code>([^<]+)", page.text)[0].replace(" ", "")
            page = await submit(page, code=generate_totp_code(secret))
            codes = re.findall(r"<code>([^<]+)", page.text)
            assert (len(codes), (await submit(page)).headers["location"]) == (10, "/cases")

            await browser.post("/logout")
            assert "device" in browser.cookies
            page = await submit(await browser.post("/login", data=credentials), code="12345")
            assert "The code is wrong" in page.text
            assert (await submit(page, code=generate_totp_code(secret, 1))).headers["location"] == "/cases"

            change = {"change": "recovery-codes", "password": PASSWORD, "code": codes[0]}
            page = await browser.post("/account/second-factor", data=change)
            assert len({*re.findall(r"<code>([^<]+)", page.text)} - {*codes}) == 10
