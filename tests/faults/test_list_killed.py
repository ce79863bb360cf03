"""The system is killed while it grants a benefit to a list of people. Each person gets it exactly once."""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from io import BytesIO
from pathlib import Path

import httpx
import pytest
from openpyxl import load_workbook

from reglament.client.client import Answered, Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import make_valid_iin_or_bin
from reglament.examples.format import ExampleCase, parse_local_time
from reglament.examples.loading import load_example_case
from reglament.storage.home import InstallationHome
from tests.faults.process import SystemProcess
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.waiting import TEST_TIMEOUT_SECONDS

pytestmark = [pytest.mark.server, pytest.mark.exhaustive]  # CI interrupts a list in test_money_crash_points.py

IINS = sorted({make_valid_iin_or_bin(f"900101{path:05d}") for path in range(30_000, 31_500)})[:1204]
"""The list is processed in thirteen parts, and the last part has four people."""
REMOVAL_GROUNDS = dict.fromkeys(IINS[100:103], "death") | {IINS[700]: "moved-away"}


async def approve_list(
    stage: DemoEnvironment, example_case: ExampleCase, numbers: Sequence[str], struck: Mapping[str, str]
) -> ExampleCaseDriver:
    """Play a list's case up to its approval, which starts the granting of the benefit."""
    case = ExampleCaseDriver(stage, example_case)
    case.applicant = replace(case.applicant, people=tuple((number, "Адам") for number in numbers))
    executor = await stage.get_client("executor")
    for act in example_case.acts[:3]:
        await stage.move_demo_clock(case.parse_local_time(act.at))
        if act.do == "check":
            for number, ground in struck.items():
                path = f"/api/intake/v1/applications/{case.application}/people/struck"
                await executor.command(path, {"number": number, "ground": ground})
        await case.get_action_method(act.do)(act)
    return case


async def pay_list(case: ExampleCaseDriver) -> list[str]:
    """Pay the list once every person on it has been granted the benefit. Return the IINs in the bank's table."""
    executor, path = await case.stage.get_client("executor"), f"/api/commission/v1/lists/{case.application}"
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while True:
            with suppress(Answered):
                await case.fetch_case_state(await case.send_confirmed_command("executor", f"{path}/payment", {}))
                break
            await asyncio.sleep(0.1)
    table = load_workbook(BytesIO((await executor.file(f"{path}/pay-list.xlsx"))[1]))
    return [str(row[1]) for row in table.worksheets[0].values][1:]


async def read_reserved_amount(stage: DemoEnvironment) -> Decimal:
    return Decimal(
        (await (await stage.get_client("head")).get("/api/commission/v1/budgets/sozak-social/2016"))["reserved"]
    )


@pytest.mark.parametrize("mode", ["embedded", "kafka"])
async def test_each_person_on_a_list_is_paid_once_despite_kills(mode: str, tmp_path: Path) -> None:
    """5 MCI in 2016 are 10 605 tenge. Of 1 204 people, three have died, one has moved away and two are paid by another
    list.

    The other 1 198 are paid 12 704 790 tenge in total.
    """
    published, example_case = load_example_case("sozak-2015/memorial-days", "granted")
    await copy_prepared_databases(tmp_path / "home")
    with SystemProcess(tmp_path / "home", mode) as system:
        await system.wait_until_ready()
        async with httpx.AsyncClient(base_url=system.url, timeout=60) as http:
            operator = Client(http, InstallationHome.open(system.home).issue_operator_token())
            stage = await DemoEnvironment(http, operator, published).prepare_demo_data(
                parse_local_time(example_case.acts[0].at, published.edition.act.zone)
            )
            assert await pay_list(await approve_list(stage, example_case, IINS[200:202], {})) == IINS[200:202]
            before = await read_reserved_amount(stage)
            case = await approve_list(stage, example_case, IINS, REMOVAL_GROUNDS)
            for pause in (0, 0.3, 1):
                await asyncio.sleep(pause)
                system.kill()
                system.start()
                await system.wait_until_ready()
            assert await pay_list(case) == [
                number for number in IINS if number not in (*REMOVAL_GROUNDS, *IINS[200:202])
            ]
            people = (await case.fetch_case_state(""))["people"]
            # 12 726 000 minus 21 210 for the two duplicates
            assert await read_reserved_amount(stage) - before == Decimal("12704790.00")
    totals = (people["proposed"], people["struck"], people["paid"], people["sum"])
    assert totals == (1204, 6, 1198, "12704790.00")
