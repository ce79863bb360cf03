"""Officials do one action for the cases that they tick in the work queue or in the register."""

from dataclasses import replace

import pytest

from reglament.demo.driver import ExampleCaseDriver
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import prepare_example_case

INTAKE = "/api/intake/v1"


async def register_cases(installation: Installation, names: list[str]) -> list[ExampleCaseDriver]:
    cases = []
    for name in names:
        case = await prepare_example_case(installation, "sozak-2015/hardship")
        case.applicant = replace(case.applicant, name=name)
        await case.perform_action(case.example_case.acts[0])
        await installation.wait_until_consistent(case.application)
        cases.append(case)
    await cases[0].stage.move_demo_clock(cases[0].parse_local_time("2015-11-24 11:00"))
    return cases


async def count_events(installation: Installation, cases: list[ExampleCaseDriver]) -> list[int]:
    store = installation.system.nodes["expertise"].store
    return [len(await store.read_stream(f"expertise:{case.application}")) for case in cases]


@pytest.mark.parametrize("count", [3, pytest.param(20, marks=pytest.mark.exhaustive)])
async def test_clerk_passes_on_selected_cases_of_which_one_was_withdrawn_meanwhile(
    installation: Installation, visitors: Visitors, count: int
) -> None:
    cases = await register_cases(installation, ["Күләш Омарова", *["Марат Әлімов"] * (count - 1)])
    page = await visitors.open_plain("clerk", "/")
    await page.submit({"case": [case.application for case in cases]}, "Act on the selected")
    clerk = await cases[0].stage.get_client("clerk")
    await clerk.command(f"{INTAKE}/applications/{cases[0].application}/withdrawal", {})
    await installation.wait_until_consistent(cases[0].application)

    await page.submit(button=page.read("form.for-all button"))
    assert page.read("h1") == f"{count - 1} done, 1 failed"
    assert "Күләш Омарова" in page.read("#failures")
    recorded = await count_events(installation, cases)
    assert all(recorded[1:])

    await page.reload()
    assert page.read("h1") == f"{count - 1} done, 1 failed"
    assert await count_events(installation, cases) == recorded


async def test_head_assigns_an_executor_to_cases_selected_in_the_register(
    installation: Installation, visitors: Visitors
) -> None:
    cases = await register_cases(installation, ["Күләш Омарова", "Марат Әлімов"])
    executor = cases[0].stage.accounts["executor"]
    register = "/cases?procedure=sozak-2015/hardship&outcome=running&from=2015-11-23&to=2015-11-23"
    page = await visitors.open_plain("head", register)
    await page.submit({"case": [case.application for case in cases]}, "Act on the selected")
    await page.submit({"executor": executor}, page.read("form.for-all button"))
    assert page.read("h1") == "Done for all 2 cases"
    await installation.wait_until_consistent(cases[0].application)
    state = await (await cases[0].stage.get_client("head")).get(
        f"/api/notification/v1/applications/{cases[0].application}"
    )
    assert state["executor"]["account"] == executor
