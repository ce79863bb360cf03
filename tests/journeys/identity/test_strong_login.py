"""The `strong-login` policy in the other services, on the command line and in the portal."""

import re
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest

from reglament.client import connection
from reglament.demo.login import log_in_with_certificate
from shared.case.policies import SUBJECT_ID_OF_POLICY_EVENTS
from tests.intake.intake_client import IntakeClient
from tests.journeys.filing import INTAKE, NOTIFICATION
from tests.journeys.installation import Installation
from tests.support.login_attempts import (
    PASSWORD,
    PROVIDER,
    Official,
    generate_totp_code,
    get_outcome,
    set_strong_login,
)
from tests.support.waiting import eventually

MINE = f"{INTAKE}/accounts/me/second-factor"


async def create_official(installation: Installation, *role_and_provider: str) -> Official:
    counter = IntakeClient(
        installation.http, installation.system.nodes["intake"], installation.home.private_key, app=None
    )
    return await Official.create(counter, *role_and_provider)


@pytest.fixture
async def policy_off_afterwards(installation: Installation) -> AsyncIterator[None]:
    yield
    await set_strong_login(installation.operator, PROVIDER, on=False)
    await installation.wait_until_consistent(SUBJECT_ID_OF_POLICY_EVENTS)
    for stage in (installation.stage, *installation.stages.values()):
        stage._clients.clear()  # the policy has ended the sessions that other tests would reuse


@pytest.fixture
async def head(installation: Installation, policy_off_afterwards: None) -> Official:
    """The head of a provider that has the policy on."""
    await set_strong_login(installation.operator, PROVIDER, on=True)
    await installation.wait_until_consistent(SUBJECT_ID_OF_POLICY_EVENTS)
    return await create_official(installation)


class TestWhoIsCovered:
    @pytest.mark.usefixtures("policy_off_afterwards")
    async def test_switching_on_ends_password_sessions_and_switching_off_restores_the_login(
        self, installation: Installation
    ) -> None:
        official = await create_official(installation)
        session = (await official.log_in()).json()
        by_certificate = await log_in_with_certificate(installation.http, official.number)
        uncovered = await create_official(installation, "executor", "sozak-social")
        uncovered_session = (await uncovered.log_in()).json()
        await set_strong_login(installation.operator, PROVIDER, on=True)

        async def is_token_refused() -> bool:
            answer = await installation.send(official.make_client(session), f"{NOTIFICATION}/work", method="GET")
            return answer.status_code == 401

        await eventually(is_token_refused)
        assert await by_certificate.get(MINE)
        assert get_outcome(await uncovered.post("/sessions/renewals", renewal=uncovered_session["renewal"])) == "ok"
        assert get_outcome(await official.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"
        await set_strong_login(installation.operator, PROVIDER, on=False)
        assert get_outcome(await official.log_in()) == "ok"


class TestCommandLine:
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
