"""Tests of `reglament agency` and of the operator's pages, both against the intake service in this process."""

import asyncio
import html
import json
import re
import shlex
from collections.abc import AsyncIterator, Awaitable, Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from uuid import UUID

import pytest
from typer.testing import CliRunner, Result

from reglament.cli import app
from reglament.client.connection import LOGIN
from reglament.foreground import bind_port
from reglament.http_server import serve_app
from services.intake.agencies.agency.queries import load_agency
from services.portal.agencies.form import AGENCY_PERMISSIONS_BY_GROUP, AGENCY_QUESTION_CODES, list_prefilled_inputs
from shared.identity.agencies import AgencyRight, RegisterQuestion
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from tests.intake.agencies.operator_pages import open_browser
from tests.intake.agencies.sample_settings import HOOK, PUBLIC_JWK
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, PREFIX, IntakeClient
from tests.support.agencies import MANAGEMENT_API, AddedAgency, add_agency
from tests.support.identity_provider import add_portal

RunCommand = Callable[[str], Awaitable[Result]]
ADD_TREASURY = f"add treasury --title Treasury --ground 'Agreement 7' --right cases --procedure {IDEAS_PROCEDURE}"
FORM = {
    "name": "new",
    "title": "<b>Treasury</b>",
    "ground": "Law",
    "rights": ["cases"],
    "procedures": [IDEAS_PROCEDURE],
}


async def pause_hook(counter: IntakeClient, name: str) -> None:
    async def pause(work: UnitOfWork) -> str:
        agency = await load_agency(work, name)
        agency.pause_hook(HOOK, datetime.now(UTC))
        work.save_aggregate(agency)
        return name

    await counter.node.execute_command(pause, SYSTEM_ACTOR)


def read_secrets(counter: IntakeClient, text: str) -> AddedAgency:
    values = dict(re.findall(r"([A-Z_]+)=([^\s<]+)", text))
    return AddedAgency(counter.operator, values["CLIENT_ID"], values["CLIENT_SECRET"], values["HOOK_SECRET"])


@pytest.fixture
async def run(counter: IntakeClient, tmp_path: Path) -> AsyncIterator[RunCommand]:
    """Run `reglament agency …` in a thread, logged in to the intake service on a loopback port."""
    environment = {"REGLAMENT_HOME": str(tmp_path), "COLUMNS": "200"}
    with bind_port(0) as listener:
        login = {"url": f"http://127.0.0.1:{listener.getsockname()[1]}", "token": counter.operator.token}
        (tmp_path / LOGIN).write_text(json.dumps(login))
        async with serve_app(counter.app, listener):
            yield lambda line: asyncio.to_thread(
                CliRunner().invoke, app, ["agency", *shlex.split(line)], env=environment
            )


class TestCommandLine:
    async def test_agency_is_added_changed_renewed_resumed_and_ended(
        self, counter: IntakeClient, run: RunCommand
    ) -> None:
        added = await run(f"{ADD_TREASURY} --hook {HOOK} --kafka")
        await read_secrets(counter, added.stdout).log_in()
        assert "- {name: treasury, feed: true, password: treasury.password}" in added.stderr
        await pause_hook(counter, "treasury")
        assert "reglament agency resume treasury" in (await run("list")).stdout
        assert json.loads((await run("resume treasury --json")).stdout)["hook_paused_at"] is None
        changed = json.loads((await run("change treasury --right answers --question alive --no-hook --json")).stdout)
        expected = {"title": "Treasury", "rights": ["answers"], "questions": ["alive"], "hook": None, "kafka": True}
        assert {name: changed[name] for name in expected} == expected
        assert set(json.loads((await run("renew treasury --json")).stdout)) == {
            "client_id",
            "client_secret",
            "hook_secret",
        }
        assert "Ended treasury" in (await run("end treasury")).stdout
        assert json.loads((await run("list --json")).stdout) == []

    async def test_bad_input_is_named_and_adds_nothing(self, run: RunCommand, tmp_path: Path) -> None:
        keys, portal = tmp_path / "keys.json", "add egov --ground Law --right portal --issuer https://id.example.kz"
        portal += " --procedure sozak-2015/hardship"
        keys.write_text(json.dumps({"keys": [PUBLIC_JWK | {"kid": "first"}]}))
        for line, cause in {
            "add treasury --right cases": "--ground",
            f"{ADD_TREASURY} --right everything": "'everything' is not one of cases",
            f"{ADD_TREASURY} --procedure no/such": "no/such",
            f"{ADD_TREASURY} --hook http://treasury.example.kz": "https://",
            f"{portal} --keys {keys}": "audience",
            f"{portal} --audience egov --keys {tmp_path}/none": "No such file",
            f"{portal} --audience egov --keys {__file__}": "Key Set",
            f"{portal} --audience egov --keys https://id.example.kz/jwks": "save the key set",
            "add tax --right evaluations --ground \udccf": "UTF-8",
            "renew treasury": "no such agency",
            "end ../accounts": "not an agency's name",
            "change treasury": "at least one",
        }.items():
            result = await run(line)
            assert (result.exit_code, cause in result.stderr) == (2, True), (line, result.stderr)
        assert (
            await run(f"{portal} --audience egov --keys {keys} --iin-claim uin --other-clients a, --other-clients b")
        ).exit_code == 0
        assert "IIN claim   uin" in (await run("list")).stdout
        listed = (await run("list --all")).stdout
        assert ("first" in listed, "treasury" in listed) == (True, False)

    def test_help_names_every_right_and_question(self) -> None:
        words = re.findall(
            r"[\w-]+", CliRunner().invoke(app, ["agency", "add", "--help"], env={"COLUMNS": "200"}).stdout
        )
        assert {*AgencyRight, *RegisterQuestion} <= set(words)


def read_hidden_inputs(page: str) -> dict[str, str]:
    inputs = re.findall(r"""type="hidden" name="([^"]+)" value=(["'])(.*?)\2""", page)
    return {name: html.unescape(value) for name, _, value in inputs}


class TestPages:
    def test_form_offers_every_right_and_question(self) -> None:
        rights = {right for group in AGENCY_PERMISSIONS_BY_GROUP.values() for right in group}
        assert (rights, set(AGENCY_QUESTION_CODES)) == (set(AgencyRight), set(RegisterQuestion))

    async def test_secrets_are_shown_once_and_a_refused_form_keeps_its_input(self, counter: IntakeClient) -> None:
        async with open_browser(counter, Role.OPERATOR) as browser:
            refused = await browser.post(
                "/new-agency", data=FORM | {"key": "1", "hook": "http://a.kz", "keys": "{oops"}
            )
            assert refused.status_code == 422
            for kept in ('href="#hook"', 'href="#keys"', 'value="http://a.kz"', 'value="cases" checked', "{oops<"):
                assert kept in refused.text
            for path, form in (
                ("/new-agency", FORM | {"key": "2", "name": " new\u200b"}),
                ("/agencies/new/renew", {"key": "3"}),
            ):
                agency = read_secrets(counter, (await browser.post(path, data=form)).text)
                await agency.log_in()
                reloaded = (await browser.post(path, data=form)).text
                assert "already been shown" in reloaded
                assert agency.client_secret not in reloaded + str(browser.cookies)
            assert "&lt;b&gt;Treasury" in (await browser.get("/agencies")).text

    @pytest.mark.usefixtures("password_only_logins")
    async def test_form_survives_the_end_of_the_session(self, counter: IntakeClient) -> None:
        login = {"number": IIN, "password": "a long and unusual phrase"}
        account = {**login, "name": "Operator", "grants": [{"role": "operator"}]}
        counter.accounts[Role.OPERATOR] = UUID((await counter.operator.command(f"{PREFIX}/accounts", account))["id"])
        async with open_browser(counter, Role.OPERATOR) as browser:
            form = FORM | read_hidden_inputs((await browser.get("/new-agency")).text)
            del browser.cookies["session"]
            asked = await browser.post("/new-agency", data=form)
            restored = (await browser.post("/login/resume", data=read_hidden_inputs(asked.text) | login)).text
        assert asked.status_code == 401
        assert all(kept in restored for kept in ('action="/new-agency"', 'value="Law"', 'value="cases" checked'))

    async def test_portals_iin_claim_is_shown_and_can_be_cleared(self, counter: IntakeClient) -> None:
        agency = (await add_portal(counter.operator, iin_claim="uin", other_clients=["app", "kiosk"])).agency
        settings, page = await counter.operator.get(agency.management_path), f"/agencies/{agency.name}"
        async with open_browser(counter, Role.OPERATOR) as browser:
            assert "<code>uin</code>" in (await browser.get(page)).text
            form = (await browser.get(f"{page}/change")).text
            assert 'value="uin"' in form
            typed = list_prefilled_inputs(settings) | read_hidden_inputs(form) | {"iin_claim": ""}
            assert "are saved" in (await browser.post(f"{page}/change", data=typed)).text
        assert (await counter.operator.get(agency.management_path))["iin_claim"] is None
        assert (await counter.operator.get(agency.management_path))["other_clients"] == ["app", "kiosk"]

    async def test_agency_is_changed_resumed_and_ended(self, counter: IntakeClient) -> None:
        await add_agency(counter.operator, "answers", name="new", questions=["alive"], hook=HOOK)
        await pause_hook(counter, "new")
        async with open_browser(counter, Role.OPERATOR) as browser, open_browser(counter, Role.AUDITOR) as auditor:
            assert "/agencies/new/resume" in (await browser.get("/agencies/new")).text
            assert "/agencies/new/" not in (await auditor.get("/agencies/new")).text
            assert (await auditor.post("/agencies/new/end", data={"key": "1"})).status_code == 403
            assert "Webhook paused" not in (await browser.post("/agencies/new/resume", data={"key": "2"})).text

            hidden = read_hidden_inputs((await browser.get("/agencies/new/change")).text)
            form: dict[str, Any] = FORM | hidden | {"questions": ["alive"]}
            assert "are saved" in (await browser.post("/agencies/new/change", data=form | {"key": "3"})).text
            outdated = await browser.post("/agencies/new/change", data=form | {"key": "4", "rights": ["people"]})
            assert outdated.status_code == 409
            assert "can&#39;t be undone" in (await browser.get("/agencies/new/end")).text
            await browser.post("/agencies/new/end", data={"key": "5"})
        [agency] = await counter.operator.get(MANAGEMENT_API)
        assert (agency["rights"], agency["questions"], agency["hook"]) == (["cases"], [], None)
        assert agency["ended_at"]
