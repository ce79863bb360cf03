"""The `strong-login` policy: a password alone opens no official's account, and common passwords are refused."""

import asyncio
import re
from collections.abc import AsyncIterator
from pathlib import Path
from uuid import UUID

import httpx
import pytest

from reglament.client import connection
from reglament.client.client import Client
from reglament.demo.login import log_in_with_certificate
from services.intake.identity.account.strong_login import tickets
from services.intake.identity.account.strong_login.handlers import load_second_factor
from shared.case.policies import SUBJECT_ID_OF_POLICY_EVENTS
from tests.journeys.filing import INTAKE, NOTIFICATION, create_registered_application
from tests.journeys.installation import Installation
from tests.journeys.login_attempts import PASSWORD, PROVIDER, Official, generate_totp_code, get_outcome, new_address
from tests.support.waiting import eventually

MINE = f"{INTAKE}/accounts/me/second-factor"


async def set_policy(installation: Installation, provider: str, *, on: bool) -> None:
    await installation.operator.command(
        f"{INTAKE}/providers/{provider}/policies/strong-login", {"on": on}, method="PUT"
    )


@pytest.fixture
async def policy_off_afterwards(installation: Installation) -> AsyncIterator[None]:
    yield
    for provider in (PROVIDER, "sozak-social"):
        await set_policy(installation, provider, on=False)
    await installation.wait_until_consistent(SUBJECT_ID_OF_POLICY_EVENTS)
    for stage in (installation.stage, *installation.stages.values()):
        stage._clients.clear()  # the policy has ended the sessions that other tests would reuse


@pytest.fixture
async def head(installation: Installation, policy_off_afterwards: None) -> Official:
    """The head of a provider that has the policy on."""
    await set_policy(installation, PROVIDER, on=True)
    await installation.wait_until_consistent(SUBJECT_ID_OF_POLICY_EVENTS)
    return await Official.create(installation)


class TestWhoIsCovered:
    @pytest.mark.usefixtures("policy_off_afterwards")
    async def test_policy_covers_the_provider_its_offices_and_roles_without_a_provider(
        self, installation: Installation
    ) -> None:
        await set_policy(installation, "sozak-social", on=True)
        expected = {
            ("executor", "sozak-social"): "second-factor-not-set-up",
            ("chancellery", "akim/taukent"): "second-factor-not-set-up",
            ("member", None): "second-factor-not-set-up",
            ("auditor", None): "second-factor-not-set-up",
            ("operator", PROVIDER): "second-factor-not-set-up",
            ("executor", PROVIDER): "ok",
        }
        officials = {grant: await Official.create(installation, *grant) for grant in expected}
        assert {grant: get_outcome(await official.log_in()) for grant, official in officials.items()} == expected

    @pytest.mark.usefixtures("policy_off_afterwards")
    async def test_switching_on_ends_password_sessions_and_switching_off_restores_the_login(
        self, installation: Installation
    ) -> None:
        official = await Official.create(installation)
        session = (await official.log_in()).json()
        by_certificate = await log_in_with_certificate(installation.http, official.number)
        uncovered = await Official.create(installation, "executor", "sozak-social")
        uncovered_session = (await uncovered.log_in()).json()
        await set_policy(installation, PROVIDER, on=True)

        async def is_token_refused() -> bool:
            answer = await installation.send(official.make_client(session), f"{NOTIFICATION}/work", method="GET")
            return answer.status_code == 401

        await eventually(is_token_refused)
        assert await by_certificate.get(MINE)
        assert get_outcome(await uncovered.post("/sessions/renewals", renewal=uncovered_session["renewal"])) == "ok"
        assert get_outcome(await official.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"
        await set_policy(installation, PROVIDER, on=False)
        assert get_outcome(await official.log_in()) == "ok"

    async def test_password_session_does_not_gain_a_covered_role(
        self, installation: Installation, head: Official
    ) -> None:
        official = await Official.create(installation, "executor", "sozak-social")
        session = (await official.log_in()).json()
        await installation.operator.command(
            f"{INTAKE}/accounts/{official.account}/grants", {"role": "executor", "provider": PROVIDER}
        )
        assert get_outcome(await official.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"

    async def test_certificate_and_demo_logins_still_work(self, installation: Installation, head: Official) -> None:
        by_certificate = await log_in_with_certificate(installation.http, head.number)
        assert await by_certificate.get(MINE) == {"enrolled": False, "required": True, "recovery_codes_left": 0}
        session = (await installation.http.post("/api/demonstration/v1/people/clerk/sessions")).json()
        assert get_outcome(await head.post("/sessions/renewals", renewal=session["renewal"])) == "ok"


class TestSecondFactor:
    async def test_official_enrols_and_then_needs_a_fresh_code(self, head: Official) -> None:
        session = await head.enrol()
        assert get_outcome(await head.post("/sessions/renewals", renewal=session["renewal"])) == "ok"
        assert get_outcome(await head.log_in()) == "second-factor-needed"
        assert get_outcome(await head.log_in(code=generate_totp_code(head.totp_secret, -1))) == "second-factor-wrong"
        assert get_outcome(await head.log_in(code=generate_totp_code(head.totp_secret, 3))) == "second-factor-wrong"
        code = generate_totp_code(head.totp_secret, 1)
        assert get_outcome(await head.log_in(password="a wrong guess", code=code)) == "login-failed"
        twice = await asyncio.gather(head.log_in(code=code), head.log_in(code=code))
        assert sorted(map(get_outcome, twice)) == ["ok", "second-factor-wrong"]
        assert {("second-factor-set", "totp"), ("login", "totp"), ("login-failed", "totp")} <= {
            *await head.list_security_entries()
        }

    async def test_ticket_serves_one_step_once(self, head: Official, monkeypatch: pytest.MonkeyPatch) -> None:
        enrolment = (await head.log_in()).json()["ticket"]
        wrong = await head.post("/second-factor/confirmations", ticket=enrolment, code="12345")
        assert get_outcome(wrong) == "second-factor-wrong"
        await head.enrol(enrolment)
        ticket, other = [(await head.log_in()).json()["ticket"] for _ in range(2)]
        for invalid in (enrolment, ticket, "x", "0" * 32 + ticket[32:]):
            refused = await head.post("/second-factor/enrolments", ticket=invalid)
            assert get_outcome(refused) == "login-ticket-no-longer-valid"
        with monkeypatch.context() as later:
            later.setattr(tickets, "time", lambda: int(other.split(".")[1]) + 1)
            expired = await head.post("/sessions/second-factor", ticket=other, code=head.recovery_codes[0])
        assert get_outcome(expired) == "login-ticket-no-longer-valid"
        outcomes = [
            get_outcome(await head.post("/sessions/second-factor", ticket=ticket, code=code))
            for code in head.recovery_codes[:2]
        ]
        assert outcomes == ["ok", "login-ticket-no-longer-valid"]

    async def test_guessing_codes_from_many_addresses_is_bounded(self, head: Official) -> None:
        await head.enrol()
        ticket, home = (await head.log_in()).json()["ticket"], head.address
        outcomes = []
        for _ in range(21):
            head.address = new_address()
            outcomes.append(get_outcome(await head.post("/sessions/second-factor", ticket=ticket, code="12345")))
        assert outcomes == ["second-factor-wrong"] * 20 + ["too-many-requests"]
        assert get_outcome(await head.log_in(home, code=generate_totp_code(head.totp_secret, 1))) == "ok"

    async def test_recovery_code_works_once_and_until_the_codes_are_replaced(
        self, installation: Installation, head: Official
    ) -> None:
        await head.enrol()
        first, second, third, *_ = head.recovery_codes
        client = await Client(installation.http).log_in(head.number, PASSWORD, first.lower().replace("-", " "))
        assert get_outcome(await head.log_in(code=first)) == "second-factor-wrong"
        assert (await client.get(MINE))["recovery_codes_left"] == 9
        for proof, error in (
            ({"password": "a wrong guess", "code": second}, "old-password-wrong"),
            ({"password": PASSWORD}, "second-factor-wrong"),
        ):
            await installation.send_refused(client, f"{MINE}/recovery-codes", proof, code=error, status=422)
        renewed = await client.command(f"{MINE}/recovery-codes", {"password": PASSWORD, "code": second})
        assert get_outcome(await head.log_in(code=third)) == "second-factor-wrong"
        assert get_outcome(await head.log_in(code=renewed["recovery_codes"][0])) == "ok"

    async def test_factor_is_optional_only_without_the_policy(self, installation: Installation, head: Official) -> None:
        client = head.make_client(await head.enrol())
        proof = {"password": PASSWORD, "code": head.recovery_codes[0]}
        await installation.send_refused(
            client, f"{MINE}/removal", proof, code="second-factor-required-by-policy", status=409
        )
        await set_policy(installation, PROVIDER, on=False)
        assert get_outcome(await head.log_in()) == "second-factor-needed"
        await client.command(f"{MINE}/removal", proof)
        session = (await head.log_in()).json()
        await head.enrol((await client.command(f"{MINE}/tickets", {"password": PASSWORD}))["ticket"])
        assert get_outcome(await head.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"

    async def test_new_password_leaves_the_factor_in_place(self, installation: Installation, head: Official) -> None:
        await head.enrol()
        code = (await installation.operator.command(f"{INTAKE}/accounts/{head.account}/codes"))["code"]
        await head.post("/accounts/passwords", number=head.number, code=code, password="another long phrase")
        assert get_outcome(await head.log_in(password="another long phrase")) == "second-factor-needed"

    async def test_operator_resets_anothers_factor_but_not_their_own(
        self, installation: Installation, head: Official
    ) -> None:
        operator = await Official.create(installation, "operator", None)
        session, client = await head.enrol(), operator.make_client(await operator.enrol())
        own, path = (f"{INTAKE}/accounts/{official.account}" for official in (operator, head))
        await installation.send_refused(
            client, f"{own}/second-factor/reset", code="cannot-reset-own-second-factor", status=403
        )
        assert "reset-second-factor" in [command["name"] for command in await client.get(f"{path}/commands")]
        await installation.send(client, f"{path}/second-factor/reset", headers={"X-Forwarded-For": head.address})
        assert "reset-second-factor" not in [command["name"] for command in await client.get(f"{path}/commands")]
        assert ("second-factor-removed", None) in await head.list_security_entries()
        assert get_outcome(await head.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"
        assert get_outcome(await head.log_in(code=head.recovery_codes[0])) == "second-factor-not-set-up"
        notices = (await head.make_client(await head.enrol()).get(f"{INTAKE}/accounts/me/security"))["notices"]
        assert [notice["change"] for notice in notices[:2]] == ["second-factor-set", "second-factor-removed"]

    async def test_secret_is_stored_encrypted_and_is_gone_after_an_erasure(
        self, installation: Installation, head: Official
    ) -> None:
        await head.enrol()
        node = installation.system.nodes["intake"]
        stored = str(
            await node.store.pool.fetch("select data from events where stream = $1", f"second-factor:{head.account}")
        )
        assert "sealed" in stored
        assert not any(secret in stored for secret in (head.totp_secret, *head.recovery_codes))
        await installation.operator.command(f"{INTAKE}/accounts/{head.account}/grants", {"grants": []}, method="PUT")
        await installation.operator.command(f"{INTAKE}/persons/{head.account}/erasure")
        factor = await load_second_factor(await node.begin_unit_of_work(), UUID(head.account))
        assert factor.secret is not None
        assert factor.secret.text is None
        assert not await node.store.pool.fetch("select from known_sources where account::text = $1", head.account)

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
            secret = re.findall(r'class="secret">([^<]+)', page.text)[0].replace(" ", "")
            page = await submit(page, code=generate_totp_code(secret))
            codes = re.findall(r'class="secret">([^<]+)', page.text)
            assert (len(codes), (await submit(page)).headers["location"]) == (10, "/cases")

            await browser.post("/logout")
            assert "device" in browser.cookies
            page = await submit(await browser.post("/login", data=credentials), code="12345")
            assert "The code is wrong" in page.text
            assert (await submit(page, code=generate_totp_code(secret, 1))).headers["location"] == "/cases"

            change = {"change": "recovery-codes", "password": PASSWORD, "code": codes[0]}
            page = await browser.post("/account/second-factor", data=change)
            assert len({*re.findall(r'class="secret">([^<]+)', page.text)} - {*codes}) == 10


class TestCommonPasswords:
    async def test_operator_cannot_set_one(self, installation: Installation, head: Official) -> None:
        path, refused = f"{INTAKE}/accounts/{head.account}/password", {"code": "password-guessable", "status": 422}
        for password in ("1234567890", "basketball", f"my number {head.number}", "Мұқанова1985!", "Karaganda-head1"):
            await installation.send_refused(installation.operator, path, {"password": password}, **refused)
        newcomer = {"number": installation.new_iin(), "name": "Ерлан Сағатов", "password": "football123"}
        await installation.send_refused(installation.operator, f"{INTAKE}/accounts", newcomer, **refused)
        elsewhere = {**newcomer, "grants": [{"role": "executor", "provider": "sozak-social"}]}
        await installation.send_ok(installation.operator, f"{INTAKE}/accounts", elsewhere)

    async def test_official_cannot_choose_one(self, installation: Installation, head: Official) -> None:
        client, change = head.make_client(await head.enrol()), {"old": PASSWORD, "new": "liverpool1"}
        problem = await installation.send_refused(
            client, f"{INTAKE}/accounts/me/password", change, code="password-guessable", status=422
        )
        assert problem["errors"][0]["pointer"] == "/new"
        code = (await installation.operator.command(f"{INTAKE}/accounts/{head.account}/codes"))["code"]
        outcomes = [
            get_outcome(await head.post("/accounts/passwords", number=head.number, code=code, password=password))
            for password in (*["football123"] * 11, "8350294716")
        ]
        assert outcomes == ["password-guessable"] * 11 + ["ok"]

    async def test_applicant_cannot_choose_one_with_the_receipt_code(
        self, installation: Installation, head: Official
    ) -> None:
        filing = await create_registered_application(installation)
        receipt = await installation.get("clerk", f"{filing.path}/receipt")
        claim = {"number": filing.number, "application": receipt["number"], "code": receipt["code"]}
        assert get_outcome(await head.post("/accounts/claims", **claim, password="1234567890")) == "password-guessable"
        assert get_outcome(await head.post("/accounts/claims", **claim, password=PASSWORD)) == "ok"
        assert get_outcome(await head.log_in(number=filing.number)) == "ok"
