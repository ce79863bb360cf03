"""The installation guide's way from an empty machine to the first application."""

import asyncio
import re
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest

from reglament.client.first_operator import told_if_needed
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from reglament.storage.home import InstallationHome
from tests.browser.grants.department import set_up_second_factor
from tests.browser.plain_page import PlainPage
from tests.faults.process import SystemProcess
from tests.journeys.links import PartitionableSystem
from tests.support.stores import run_postgres_without_fsync
from tests.support.variations import exhaustive_case
from tests.support.waiting import eventually
from tests.support.whole_system import serve_on_free_port

OPERATOR_IIN = make_valid_iin_or_bin("64040430004")
CLERK_IIN = make_valid_iin_or_bin("85031545001")
APPLICANT_IIN = make_valid_iin_or_bin("90010140001")
ONE_TIME_CODE_PATTERN = re.compile(r"\w{5}-\w{5}-\w{3}")
PROVIDER = "Department of Abai"
SERVICE = "Grant for a new business idea"


@asynccontextmanager
async def run_in_this_process(folder: Path) -> AsyncIterator[tuple[str, str]]:
    """Yield the URL of a new real installation, and what it tells its operator."""
    home = InstallationHome.open(folder, demonstration=False)
    with run_postgres_without_fsync(folder) as postgres:
        system = PartitionableSystem(home, postgres)
        try:
            async with serve_on_free_port(await system.start()) as url:
                yield url, await told_if_needed(url, home)
        finally:
            await system.stop()


@asynccontextmanager
async def run_from_the_command_line(folder: Path) -> AsyncIterator[tuple[str, str]]:
    with SystemProcess(folder, demonstration=False) as system:
        await system.wait_until_ready()
        await eventually(lambda: asyncio.to_thread(lambda: "with the code" in system.read_output()))
        yield system.url, system.read_output()


@pytest.mark.own_installation
@pytest.mark.parametrize("run", [run_in_this_process, exhaustive_case(run_from_the_command_line)])
async def test_new_operator_gets_from_the_printed_code_to_a_first_receipt(
    tmp_path: Path, run: Callable[[Path], AbstractAsyncContextManager[tuple[str, str]]]
) -> None:
    async with run(tmp_path / "home") as (url, output):
        [printed] = re.findall(f"with the code ({ONE_TIME_CODE_PATTERN.pattern})", output)
        async with httpx.AsyncClient(
            base_url=url, headers={"Accept-Language": "en"}, follow_redirects=True, timeout=60
        ) as http:
            page = PlainPage(http)
            await page.goto("/")
            await page.submit({"code": printed, "number": OPERATOR_IIN, "name": "Арман", "password": DEMO_PASSWORD})
            await set_up_second_factor(page)
            await adopt_procedure(page)
            code = await add_clerk(page)
            http.cookies.clear()
            await page.goto("/login")
            await page.follow(text="Choose a password")
            await page.submit({"number": CLERK_IIN, "code": code, "password": DEMO_PASSWORD})
            await set_up_second_factor(page)
            await register_application(page)
            assert re.search(r"ABA/\d{4}/000001", page.read())
            assert ONE_TIME_CODE_PATTERN.search(page.read())


async def adopt_procedure(page: PlainPage) -> None:
    """Copy Shymkent's grant procedure for the region and announce a call, which it needs to accept applications."""
    before, ahead = (datetime.now(UTC).date() + timedelta(days=days) for days in (-7, 7))
    await page.follow(text="Choose a regulation")
    await page.follow(text="Shymkent")
    await page.follow("a[href*=new-business-ideas]", "Introduce it in your region")
    names = {f"name.{language}": PROVIDER for language in ("kk", "ru", "en")}
    days = dict.fromkeys(("adopted", "registered", "since"), str(before))
    await page.submit({"code": "abai-2027", "prefix": "ABA", "number": "12/3", "registered_as": "7001"} | names | days)
    await page.submit(button="Check before publishing")
    await page.submit(button="Publish")
    await page.follow(text="Announce a call for applications")
    await page.submit({"opens": f"{before}T09:00", "closes": f"{ahead}T18:00"})
    await page.follow(text="What to set up before work can begin")


async def add_clerk(page: PlainPage) -> str:
    """Open an account for a chancellery clerk and return their one-time code."""
    await page.follow(text="Roles that nobody holds")
    await page.follow("main a[href*=chancellery]")
    await page.submit({"number": CLERK_IIN, "name": "Сәуле Ахметова"})
    await page.follow(text="Give a one-time code")
    await page.submit()
    return page.read("[data-code]")


async def register_application(page: PlainPage) -> None:
    await page.follow("main .button")
    await page.follow(text=SERVICE)
    await page.follow(text="Register an application")
    choices = {"applicant.kind": "entrepreneur", "applicant.language": "kk", "consent": "yes"}
    sheets = {field.get("name"): "2" for field in page.select("[name*=.sheets]")}
    applicant = {"applicant.number": APPLICANT_IIN, "applicant.name": "Әлия", "applicant.phone": "8 701 123 45 67"}
    project = {"project.title": "Наубайхана", "project.kind_of_activity": "Нан", "project.amount": "3 000 000"}
    await page.submit(choices | sheets | applicant | project)
