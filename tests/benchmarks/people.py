"""A list of fifty thousand people: taken in from its table, granted, its pay list drawn, paid; and cases that go on meanwhile."""

import asyncio
import json
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx

from reglament.client.client import Client
from reglament.demo.driver import Driver
from reglament.demo.people import numbered
from reglament.demo.stage import Stage
from reglament.demo.worked_case import instant
from reglament.demo.worked_cases import load
from reglament.storage.home import Home
from tests.benchmarks.frame import Line, Report, Scale, at
from tests.benchmarks.postgres import home
from tests.benchmarks.processes import started
from tests.benchmarks.releases import CHECKOUT
from tests.faults.process import free_port

LIST, CASE = "sozak-2015/memorial-days", "sozak-2015/hardship"
PEOPLE, PATIENCE = 50_000, 1800.0
TAKEN, GRANTED, DRAWN, SEEN = (
    "import the table",
    "grant the benefit to everyone",
    "create the pay list",
    "show the payment in every cabinet",
)
BESIDE = "a registration meanwhile, p99"


async def measure(scale: Scale) -> Report:
    lines, count = [Line(name, "s") for name in (TAKEN, GRANTED, DRAWN, SEEN)], scale.count(PEOPLE, 500)
    beside = Line(BESIDE, "ms")
    with home() as folder:
        environment = {"REGLAMENT_HOME": str(folder), "PORT": str(free_port())}
        async with started("reglament", "run", "--demo", release=CHECKOUT, **environment):
            url = await _serving(folder)
            async with httpx.AsyncClient(base_url=url, timeout=PATIENCE, trust_env=False) as http:
                operator = Client(http, Home.open(folder).operator_token())
                took = list[float]()
                registering = asyncio.create_task(_register(http, operator, took))
                for line, seconds in zip(lines, await _list(http, operator, count), strict=True):
                    line.subject.append(seconds)
                registering.cancel()
                beside.subject.append(1000 * at(took, 0.99))
    notes = [
        f"The list has {count} people. While it was processed, {len(took)} applications were registered one after "
        "another."
    ]
    said = "An embedded installation with its PostgreSQL receives the list's commands through the API."
    return Report("Processing a list of people while other cases continue", "", said, [*lines, beside], notes)


async def _serving(folder: Path) -> str:
    while not (folder / "shown").exists():
        await asyncio.sleep(0.05)
    return str(json.loads((folder / "serving.json").read_text())["url"])


async def _list(http: httpx.AsyncClient, operator: Client, count: int) -> list[float]:
    """Seconds of each part."""
    published, worked = load(LIST, "granted")
    stage = await Stage(http, operator, published).set(instant(worked.acts[0].at, published.edition.act.zone))
    budget = f"/api/commission/v1/budgets/{published.edition.procedure.provider.code}/2016"
    await (await stage.as_("head")).command(budget, {"amount": "1000000000.00"}, method="PUT")
    case = Driver(stage, worked)
    object.__setattr__(case.applicant, "people", tuple(_people(count)))
    parts = [await _took(case.register(worked.acts[0]))]
    await case.check(worked.acts[1])
    begun = time.perf_counter()
    await case.determine(worked.acts[2])
    executor, at_list = await stage.as_("executor"), f"/api/commission/v1/lists/{case.application}"
    offered = f"/api/commission/v1/applications/{case.application}/commands"
    while not any(one["name"] == "pay-list" and not one["blocked"] for one in await executor.get(offered)):
        await asyncio.sleep(0.2)
    paying = time.perf_counter()
    after = (await executor.command(f"{at_list}/payment", {}))["after"]
    assert (await case.state(after))["people"]["paid"] == count
    seen = time.perf_counter() - paying
    return [*parts, paying - begun, await _took(executor.file(f"{at_list}/pay-list.xlsx")), seen]


async def _took(work: Any) -> float:
    begun = time.perf_counter()
    await work
    return time.perf_counter() - begun


async def _register(http: httpx.AsyncClient, operator: Client, took: list[float]) -> None:
    """Until it is cancelled, on the day of the list."""
    (published, worked), (_, listed) = load(CASE, "granted"), load(LIST, "granted")
    stage = Stage(http, operator, published)
    await stage.set(instant(listed.acts[0].at, published.edition.act.zone))
    while True:
        took.append(await _took(Driver(stage, worked).register(listed.acts[0])))
        await asyncio.sleep(0.1)


def _people(count: int) -> Iterator[tuple[str, str]]:
    """Five thousand born in each year from 1940 on: the numbers of one day don't last for more."""
    number = ""
    for place in range(count):
        number = numbered(str(int(number[:11]) + 1) if place % 5000 else f"{40 + place // 5000}010130000")
        yield number, "Айгүл Серікқызы Омарова"
