"""Questions and the fee in a whole installation: the demonstration's register, the applicant's messages and the pages."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import httpx
import pytest
import pytest_asyncio

from reglament.demo.people import DEMO_PASSWORD, DEMO_USERS
from reglament.demo.register import add_simulated_state_register
from services.intake.main import publish_editions
from tests.intake.agencies.registers import PAID_PROCEDURE, add_fee
from tests.journeys.filing import CABINET, INTAKE, REGISTERED_AT, build_registration_request
from tests.journeys.installation import Installation
from tests.support.agencies import AGENCIES_API, add_agency
from tests.support.messages import list_step_messages
from tests.support.waiting import eventually
from tests.support.whole_system import run_installation

pytestmark = [pytest.mark.exhaustive, pytest.mark.own_installation]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def own_installation(
    mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Installation]:
    """An installation with the demonstration's register and a fee, both of which would disturb the shared one."""
    async with run_installation(mode, bootstrap, tmp_path_factory.mktemp("questions")) as running:
        await publish_editions(running.system.nodes["intake"], [add_fee(PAID_PROCEDURE)])
        await add_simulated_state_register(running.system.nodes["intake"])
        await running.set_clock(REGISTERED_AT)
        yield running


async def register(installation: Installation, **overrides: Any) -> str:
    request = build_registration_request(installation.new_iin(), **overrides)
    return str((await installation.send_ok("clerk", f"{INTAKE}/applications", request))["id"])


@asynccontextmanager
async def open_portal(installation: Installation, number: str) -> AsyncIterator[httpx.AsyncClient]:
    async with httpx.AsyncClient(base_url=installation.url, cookies={"lang": "en"}, timeout=60) as portal:
        await portal.post(
            "/login", data={"number": number, "password": DEMO_PASSWORD}, headers={"Origin": installation.url}
        )
        yield portal


async def wait_for_text(portal: httpx.AsyncClient, path: str, *texts: str) -> None:
    async def has_texts() -> bool:
        page = (await portal.get(path)).text
        return all(text in page for text in texts)

    await eventually(has_texts)


async def test_check_shows_the_demo_registers_answer_and_can_still_admit(own_installation: Installation) -> None:
    application, auditor = await register(own_installation), own_installation.new_iin()
    account = {"number": auditor, "name": "Auditor", "grants": [{"role": "auditor"}], "password": DEMO_PASSWORD}
    await own_installation.operator.command(f"{INTAKE}/accounts", account)
    path = f"{INTAKE}/applications/{application}"
    await own_installation.send_ok("executor", f"{path}/questions", {"question": "tax-arrears"})
    answer = ("The applicant has tax arrears", "Demo register", "as of 25 November ·", "ref. DEMO-")
    async with open_portal(own_installation, DEMO_USERS["executor"].number) as portal:
        for page in ("", "/admit"):
            await wait_for_text(portal, f"/cases/{application}{page}", *answer)
    async with open_portal(own_installation, auditor) as portal:
        await wait_for_text(portal, f"/cases/{application}/history", "Does the applicant have tax arrears?", *answer)
    await own_installation.send_ok("executor", f"{path}/admission", {})


async def test_applicant_is_told_of_the_refusal_for_an_unpaid_fee(own_installation: Installation) -> None:
    added = await add_agency(own_installation.operator, "answers", questions=["fee-paid"], procedures=[PAID_PROCEDURE])
    gateway, application = await added.log_in(), await register(own_installation, procedure=PAID_PROCEDURE)
    async with open_portal(own_installation, DEMO_USERS["executor"].number) as portal:
        await wait_for_text(portal, f"/services/{PAID_PROCEDURE}", "5\N{NO-BREAK SPACE}050")
        await wait_for_text(portal, f"/cases/{application}", "Payment not confirmed", "Waiting for an answer")

    async def answer_as_unpaid() -> bool:
        events = (await gateway.get(f"{AGENCIES_API}/events"))["items"]
        return bool([await gateway.command(event["data"]["answer"], {"answer": "no"}) for event in events])

    await eventually(answer_as_unpaid)
    details = await (await own_installation.stage.get_client("clerk")).get(f"{INTAKE}/applications/{application}")
    applicant = own_installation.make_applicant_client(details["applicant"]["account"])

    async def is_told() -> bool:
        state = await applicant.get(f"{CABINET}/applications/{application}")
        return state["status"]["code"] == "refused" and "Ground: Not paid" in list_step_messages(state)[-1]["text"]

    await eventually(is_told)
