"""Sozak's site commission names its members (§3.10, §16), and a request to another body is a letter (§17)."""

import io
from collections.abc import AsyncIterator
from typing import Any

import pytest
from pypdf import PdfReader

from reglament.examples.format import parse_local_time
from tests.journeys.households import EXPERTISE, HARDSHIP, register_household
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official

MEMBERS = ["Серік Ахметов, төраға", "Гүлнар Әбенова, фельдшер"]
REPORT = {"step": "household", "outcome": "positive", "findings": "Үй өртенген."}


@pytest.fixture
async def application(installation: Installation) -> AsyncIterator[str]:
    """A case that waits for the site commission. The shared clock is put back afterwards."""
    before, day = (
        await installation.system.nodes["intake"].clock.now(),
        parse_local_time("2015-11-23 10:00", "Asia/Almaty"),
    )
    stage = await installation.get_stage(HARDSHIP, day)
    await stage.move_demo_clock(day)
    yield await register_household(installation, "shu", "Сейітова Күләш", "Шу ауылы, 14")
    await stage.move_demo_clock(before)


@pytest.mark.typesets
async def test_act_names_its_members_and_each_body_gets_a_letter(installation: Installation, application: str) -> None:
    path, executor = (
        f"{EXPERTISE}/applications/{application}",
        await installation.stages[HARDSHIP].get_client("executor"),
    )
    inspector = (await hire_official(installation, ["executor"], ["site-commission/shu"])).client

    async def read_documents(kind: str) -> list[str]:
        links = [paper["href"] for paper in await executor.get(f"{path}/papers") if paper["kind"] == kind]
        files = [(await executor.file(link))[1] for link in links]
        return [" ".join(PdfReader(io.BytesIO(file)).pages[0].extract_text().split()) for file in files]

    letter: dict[str, Any] = {"to": "Өрт сөндіру бөлімі", "asked": "Өрт туралы акті"}
    assert (await installation.send(inspector, f"{path}/reports", REPORT | {"members": "1.\n"})).status_code == 422
    typed = f"1) {MEMBERS[0]}\r\n\r\n– {MEMBERS[1]}"
    await installation.send_ok(inspector, f"{path}/reports", REPORT | {"members": typed})
    await installation.send_ok(inspector, f"{path}/reports/corrections", REPORT | {"reason": "Қате жазылған."})
    [act] = await read_documents("report")
    assert f"Члены участковой комиссии 1. {MEMBERS[0]} 2. {MEMBERS[1]}" in act

    for _ in range(2):
        assert (await installation.send_ok(executor, f"{path}/inquiries/letters", letter))["id"] == "1"
    await installation.send_ok(executor, f"{path}/inquiries/letters", {"to": "Зейнетақы орталығы", "asked": "Табысы"})
    assert (await installation.send(inspector, f"{path}/inquiries/letters", letter)).status_code == 403
    first, second = await read_documents("inquiry")
    assert all(text in first for text in (*letter.values(), "Сейітова Күләш", "(от 19.03.2015 № 241), §17"))
    assert "Зейнетақы орталығы" in second
    assert "на уголь" not in first + second
    inquiry = (await installation.load_case("expertise", application)).progress.get_step_completion("inquire")
    assert inquiry
    assert inquiry.outcome == "asked"
