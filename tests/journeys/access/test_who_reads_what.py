"""An operator sees a case's number, state and deadlines but no people, and only those who pay see bank accounts."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import pytest
import pytest_asyncio

from reglament.client import explain, papers
from reglament.client.client import Answered, Client
from tests.access.callers import OPERATOR_AND_CLERK
from tests.access.runner import fetch_operations
from tests.access.sample import LeakSearch
from tests.access.scenes import COMMISSION, HARDSHIP, IBAN, INTAKE, NOTIFICATION, Scene, play_case
from tests.journeys.installation import Installation
from tests.journeys.live import watch_cabinet

FINDINGS, HOUSEHOLD_MEMBER, SUM = "Үй-жай орнында қаралды", "Марат", "118920"


@dataclass
class PaidCase:
    """A hardship case that was granted and paid by a pay list."""

    installation: Installation
    scene: Scene

    @property
    def id(self) -> str:
        return self.scene.parameters["application"]

    async def read(self, caller: str, path: str) -> Any:
        return await self.scene.clients[caller].get(path.format_map(self.scene.parameters))

    async def open_page(self, caller: str, path: str) -> httpx.Response:
        headers = {"Cookie": f"session={self.scene.clients[caller].token}", "Accept-Language": "en"}
        return await self.installation.http.get(path.format_map(self.scene.parameters), headers=headers)

    def find_personal_data(self, answer: Any) -> list[str]:
        text = answer if isinstance(answer, str) else json.dumps(answer, ensure_ascii=False)
        text = text.replace("\N{NO-BREAK SPACE}", "")
        return [s for s in (*self.scene.markers, FINDINGS, HOUSEHOLD_MEMBER, SUM, IBAN) if s in text]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def case(installation: Installation) -> PaidCase:
    return PaidCase(installation, await play_case(installation, HARDSHIP, has_paper_sitting=True))


async def test_operator_gets_the_steps_and_deadlines_of_a_case_but_no_people(case: PaidCase) -> None:
    path = f"{NOTIFICATION}/applications/{case.id}"
    reduced, whole = await case.read("operator", path), await case.read("head", path)
    assert case.find_personal_data(reduced) == []
    assert {FINDINGS, HOUSEHOLD_MEMBER, SUM} <= set(case.find_personal_data(whole))
    assert (reduced["withheld"], whole["withheld"]) == (True, False)
    assert [reduced[name] for name in ("reports", "messages", "documents", "given")] == [[], [], [], None]
    assert all(reduced[name] == whole[name] for name in ("number", "status", "way", "timeline", "actions", "executor"))


async def test_live_updates_show_an_operator_no_people(case: PaidCase) -> None:
    frames = {}
    for caller in ("operator", "head"):
        async with watch_cabinet(case.installation, case.scene.clients[caller].token, application=case.id) as live:
            frames[caller] = await live.receive_frame()
    assert case.find_personal_data(frames["operator"]) == []
    assert FINDINGS in case.find_personal_data(frames["head"])
    assert frames["operator"]["state"]["timeline"] == frames["head"]["state"]["timeline"]


async def test_stored_events_show_an_operator_only_steps_and_times(case: PaidCase) -> None:
    for path in (f"{COMMISSION}/facts/{case.id}", f"{INTAKE}/applications/{case.id}/facts"):
        reduced, whole = await case.read("operator", path), await case.read("auditor", path)
        assert [event["data"]["step"] for event in reduced] == [event["data"]["step"] for event in whole]
        assert {"applicant", "gives"} <= {name for event in whole for name in event["data"]}
        assert not {"applicant", "gives", "project", "income", "sum"} & {n for e in reduced for n in e["data"]}


async def test_operator_cannot_tell_whose_account_it_is_or_what_they_applied_for(case: PaidCase) -> None:
    reduced, whole = [await case.read(caller, INTAKE + "/accounts/{account}") for caller in ("operator", "auditor")]
    assert (reduced["name"], reduced["email"], reduced["applications"]) == (None, None, [])
    assert [application["id"] for application in whole["applications"]] == [case.id]
    assert (await case.read("operator", INTAKE + "/accounts/{executor}"))["name"] == "Ерлан Сағатов"


@pytest.mark.parametrize(
    "page",
    ["/cases", "/cases/{application}", "/cases/{application}/history", "/traces/{application}", "/people/{account}"],
)
async def test_operators_pages_open_and_show_no_people(case: PaidCase, page: str) -> None:
    response = await case.open_page("operator", page)
    assert (response.status_code, case.find_personal_data(response.text)) == (200, [])
    assert "None" not in response.text


async def test_operator_cannot_print_a_notice(case: PaidCase) -> None:
    path = NOTIFICATION + "/applications/{application}/notices/{notice}/paper"
    assert (await case.open_page("operator", "/cases/{application}/papers/0")).status_code == 404
    with pytest.raises(Answered, match="403 wrong-role"):
        await case.read("operator", path)
    assert (await case.scene.clients["head"].file(path.format_map(case.scene.parameters)))[1].startswith(b"%PDF")


async def test_explain_works_for_an_operator_but_paper_needs_the_servers_token(case: PaidCase, tmp_path: Path) -> None:
    state = await case.read("operator", f"{NOTIFICATION}/applications/{case.id}")
    history = explain.tell(state, await case.read("operator", f"{NOTIFICATION}/facts/{case.id}"))
    assert "ApplicationDetermined" in [event["event"] for event in history["facts"]]
    with pytest.raises(Answered, match="403 wrong-role"):
        await papers.fetch(case.scene.clients["operator"], state["number"], tmp_path)
    assert await papers.fetch(case.installation.operator, state["number"], tmp_path)


async def test_reads_with_the_servers_token_are_recorded_as_such(case: PaidCase) -> None:
    server_token: Client = case.installation.operator
    assert FINDINGS in case.find_personal_data(await server_token.get(f"{NOTIFICATION}/applications/{case.id}"))
    await server_token.get(f"{NOTIFICATION}/facts/{case.id}")
    entries = (await case.read("auditor", f"{NOTIFICATION}/openings?subject={case.id}&limit=200"))["items"]
    assert [(e["server_token"], e["what"]) for e in entries[-2:]] == [
        (True, "the application"),
        (True, "all events of the case"),
    ]
    assert "The server&#39;s token" in (await case.open_page("auditor", "/cases/{application}/openings")).text


async def test_clerk_sees_payments_without_bank_accounts(case: PaidCase) -> None:
    entitlement, pay_list = (
        f"{COMMISSION}/entitlements/{case.id}",
        COMMISSION + "/payments/{provider}/pay-lists/{number}",
    )
    assert [(await case.read("clerk", entitlement))[name] for name in ("account", "account_withheld")] == ["", True]
    with pytest.raises(Answered, match="403 bank-accounts-withheld"):
        await case.read("clerk", pay_list)
    assert ".xlsx" not in (await case.open_page("clerk", "/payments/{provider}")).text
    assert "not shown to your role" in (await case.open_page("clerk", "/entitlements/{entitlement}")).text


@pytest.mark.parametrize("caller", ["executor", "head", "auditor"])
async def test_payer_head_and_auditor_see_bank_accounts(case: PaidCase, caller: str) -> None:
    assert (await case.read(caller, f"{COMMISSION}/entitlements/{case.id}"))["account"] == IBAN
    assert (await case.open_page(caller, "/payments/{provider}/pay-lists/{number}.xlsx")).status_code == 200


async def test_portals_token_does_not_carry_its_users_seat_in_the_commission(case: PaidCase) -> None:
    path = f"{COMMISSION}/applications/{case.id}/papers"
    assert "protocol" in [paper["kind"] for paper in await case.read("chair", path)]
    assert await case.read("portal@chair", path) == []


@pytest.mark.typesets
async def test_no_read_shows_the_case_to_outsiders_or_its_account_to_a_clerk(case: PaidCase) -> None:
    """A slice of the access matrix. It leaves out the commands, and the checks that read the whole event store."""
    reads = [o for o in await fetch_operations(case.installation) if o.is_read and not o.path.startswith("/checks/")]
    callers = (OPERATOR_AND_CLERK, "applicant@other", "executor@other-settlement", "clerk")
    matrix = LeakSearch(case.installation, reads, callers)
    await matrix.call_operations(case.scene)
    assert not matrix.problems, "\n".join(matrix.problems)
    assert "clerk" in matrix.served["commission: GET /entitlements/{entitlement}"]
    assert OPERATOR_AND_CLERK in matrix.served["cabinet: WEBSOCKET /live"]
