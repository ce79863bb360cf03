"""The system killed while it gives a list of people its assistance: everybody is given it once."""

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
from reglament.demo.driver import Driver
from reglament.demo.people import numbered
from reglament.demo.stage import Stage
from reglament.demo.worked_case import WorkedCase, instant
from reglament.demo.worked_cases import load
from reglament.storage.home import Home
from tests.faults.process import System
from tests.support.variations import exhaustive_case
from tests.support.waiting import PATIENCE

pytestmark = pytest.mark.server

NUMBERS = sorted({numbered(f"900101{place:05d}") for place in range(30_000, 31_500)})[:1204]
"""Thirteen parts, the last of them with four people."""
STRUCK = dict.fromkeys(NUMBERS[100:103], "death") | {NUMBERS[700]: "moved-away"}


async def approved(stage: Stage, worked: WorkedCase, numbers: Sequence[str], struck: Mapping[str, str]) -> Driver:
    """A list whose assistance begins to be given."""
    case = Driver(stage, worked)
    case.applicant = replace(case.applicant, people=tuple((number, "Адам") for number in numbers))
    executor = await stage.as_("executor")
    for act in worked.acts[:3]:
        await stage.move_clock(case.instant(act.at))
        if act.do == "check":
            for number, ground in struck.items():
                place = f"/api/intake/v1/applications/{case.application}/people/struck"
                await executor.command(place, {"number": number, "ground": ground})
        await case.doing(act.do)(act)
    return case


async def paid(case: Driver) -> list[str]:
    """Whom the bank's table names; it can be paid once everybody on the list has been given the sum."""
    executor, place = await case.stage.as_("executor"), f"/api/commission/v1/lists/{case.application}"
    async with asyncio.timeout(PATIENCE):
        while True:
            with suppress(Answered):
                await case.state((await executor.command(f"{place}/payment", {}))["after"])
                break
            await asyncio.sleep(0.1)
    table = load_workbook(BytesIO((await executor.file(f"{place}/pay-list.xlsx"))[1]))
    return [str(row[1]) for row in table.worksheets[0].values][1:]


async def reserved(stage: Stage) -> Decimal:
    return Decimal((await (await stage.as_("head")).get("/api/commission/v1/budgets/sozak-social/2016"))["reserved"])


@pytest.mark.parametrize("mode", ["embedded", exhaustive_case("kafka")])
async def test_everybody_on_a_list_is_given_the_sum_once_whenever_the_system_dies(mode: str, tmp_path: Path) -> None:
    """5 MCI of 2016 are 10 605 tenge. Of 1 204 people three have died, one has moved away and two have it from another list:
    1 198 are paid, 12 704 790 together."""
    published, worked = load("sozak-2015/memorial-days", "granted")
    with System(tmp_path / "home", mode) as system:
        await system.ready()
        async with httpx.AsyncClient(base_url=system.url, timeout=60) as http:
            operator = Client(http, Home.open(system.home).operator_token())
            stage = await Stage(http, operator, published).set(instant(worked.acts[0].at, published.edition.act.zone))
            assert await paid(await approved(stage, worked, NUMBERS[200:202], {})) == NUMBERS[200:202]
            before = await reserved(stage)
            case = await approved(stage, worked, NUMBERS, STRUCK)
            for pause in (0, 0.3, 1):
                await asyncio.sleep(pause)
                system.kill()
                system.start()
                await system.ready()
            assert await paid(case) == [number for number in NUMBERS if number not in (*STRUCK, *NUMBERS[200:202])]
            people = (await case.state(""))["people"]
            assert await reserved(stage) - before == Decimal("12704790.00")  # 12 726 000 less the doubles' 21 210
    given = (people["proposed"], people["struck"], people["paid"], people["sum"])
    assert given == (1204, 6, 1198, "12704790.00")
