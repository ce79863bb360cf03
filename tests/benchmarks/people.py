"""Benchmark: import, grant and pay a list of 50,000 beneficiaries while other applications are being registered."""

import asyncio
import json
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.example_case import parse_local_time
from reglament.demo.example_case_loading import load_example_case
from reglament.demo.people import make_valid_iin_or_bin
from reglament.storage.home import InstallationHome
from tests.benchmarks.framework import Metric, Report, RunOptions, percentile
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import start_process
from tests.benchmarks.releases import CHECKOUT
from tests.faults.process import find_free_port

LIST_PROCEDURE = "sozak-2015/memorial-days"
BACKGROUND_PROCEDURE = "sozak-2015/hardship"
BENEFICIARY_COUNT = 50_000
HTTP_TIMEOUT_SECONDS = 1800.0
IMPORT_METRIC = "import the table"
GRANT_METRIC = "grant the benefit to everyone"
PAY_LIST_METRIC = "create the pay list"
VISIBILITY_METRIC = "show the payment in every cabinet"
REGISTRATION_METRIC = "a registration meanwhile, p99"


async def measure(scale: RunOptions) -> Report:
    lines, count = (
        [Metric(name, "s") for name in (IMPORT_METRIC, GRANT_METRIC, PAY_LIST_METRIC, VISIBILITY_METRIC)],
        scale.pick_int(BENEFICIARY_COUNT, 500),
    )
    registration_metric = Metric(REGISTRATION_METRIC, "ms")
    with temporary_folder() as folder:
        environment = {"REGLAMENT_HOME": str(folder), "PORT": str(find_free_port())}
        async with start_process("reglament", "run", "--demo", release=CHECKOUT, **environment):
            url = await _wait_for_url(folder)
            async with httpx.AsyncClient(base_url=url, timeout=HTTP_TIMEOUT_SECONDS, trust_env=False) as http:
                operator = Client(http, InstallationHome.open(folder).issue_operator_token())
                durations = list[float]()
                registering = asyncio.create_task(_register_continuously(http, operator, durations))
                for line, seconds in zip(lines, await _run_list_case(http, operator, count), strict=True):
                    line.product_values.append(seconds)
                registering.cancel()
                registration_metric.product_values.append(1000 * percentile(durations, 0.99))
    notes = [
        f"The list has {count} people. While it was processed, {len(durations)} applications were registered one after "
        "another."
    ]
    description = "An embedded installation with its PostgreSQL receives the list's commands through the API."
    return Report(
        "Processing a list of people while other cases continue", "", description, [*lines, registration_metric], notes
    )


async def _wait_for_url(folder: Path) -> str:
    while not (folder / "shown").exists():
        await asyncio.sleep(0.05)
    return str(json.loads((folder / "serving.json").read_text())["url"])


async def _run_list_case(http: httpx.AsyncClient, operator: Client, count: int) -> list[float]:
    """Run the list case and return the seconds of each phase: import, grant, pay list and visibility."""
    published, example_case = load_example_case(LIST_PROCEDURE, "granted")
    stage = await DemoEnvironment(http, operator, published).prepare_demo_data(
        parse_local_time(example_case.acts[0].at, published.edition.act.zone)
    )
    budget = f"/api/commission/v1/budgets/{published.edition.procedure.provider.code}/2016"
    await (await stage.get_client("head")).command(budget, {"amount": "1000000000.00"}, method="PUT")
    case = ExampleCaseDriver(stage, example_case)
    object.__setattr__(case.applicant, "people", tuple(_generate_people(count)))
    parts = [await _time_awaitable(case.intake.register(example_case.acts[0]))]
    await case.intake.check(example_case.acts[1])
    started_at = time.perf_counter()
    await case.results.determine(example_case.acts[2])
    executor, at_list = await stage.get_client("executor"), f"/api/commission/v1/lists/{case.application}"
    commands_path = f"/api/commission/v1/applications/{case.application}/commands"
    while not any(
        command["name"] == "pay-list" and not command["blocked"] for command in await executor.get(commands_path)
    ):
        await asyncio.sleep(0.2)
    paying = time.perf_counter()
    after = (await executor.command(f"{at_list}/payment", {}))["after"]
    assert (await case.fetch_case_state(after))["people"]["paid"] == count
    visible_seconds = time.perf_counter() - paying
    return [
        *parts,
        paying - started_at,
        await _time_awaitable(executor.file(f"{at_list}/pay-list.xlsx")),
        visible_seconds,
    ]


async def _time_awaitable(work: Any) -> float:
    started_at = time.perf_counter()
    await work
    return time.perf_counter() - started_at


async def _register_continuously(http: httpx.AsyncClient, operator: Client, durations: list[float]) -> None:
    """Register applications on the list's date and record each duration, until cancelled."""
    (published, example_case), (_, listed) = (
        load_example_case(BACKGROUND_PROCEDURE, "granted"),
        load_example_case(LIST_PROCEDURE, "granted"),
    )
    stage = DemoEnvironment(http, operator, published)
    await stage.prepare_demo_data(parse_local_time(listed.acts[0].at, published.edition.act.zone))
    while True:
        durations.append(await _time_awaitable(ExampleCaseDriver(stage, example_case).intake.register(listed.acts[0])))
        await asyncio.sleep(0.1)


def _generate_people(count: int) -> Iterator[tuple[str, str]]:
    """Yield (IIN, name) pairs, 5,000 per birth year from 1940, because one birth date has too few IINs for more."""
    number = ""
    for index in range(count):
        number = make_valid_iin_or_bin(str(int(number[:11]) + 1) if index % 5000 else f"{40 + index // 5000}010130000")
        yield number, "Айгүл Серікқызы Омарова"
