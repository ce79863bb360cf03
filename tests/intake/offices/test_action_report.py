"""The report on a service's actions, on rows written straight into the register. Today is 25 November 2019."""

from typing import Any

from shared.identity.roles import Role
from tests.intake.intake_client import IntakeClient
from tests.intake.offices.register_rows import (
    HARDSHIP,
    SOZAK,
    TOMORROW,
    YESTERDAY,
    build_row,
    fetch_as_head,
    insert_rows,
)

REPORT_PATH = f"/register/report/actions/{HARDSHIP}"


def build_visited_row(outcome: str, visited_on: str, minutes: int, **columns: Any) -> dict[str, Any]:
    times = {"done_actions": ["send", "household"], "done_on": ["2019-08-01", visited_on], "done_minutes": [5, minutes]}
    return build_row(outcome, visited_on, **times, **columns)


async def test_waiting_cases_equal_the_register_and_medians_cover_90_days(counter: IntakeClient) -> None:
    """The period begins on 28 August. In it the visits took 60, 480, 960 and 4800 minutes, so the median is 720."""
    await insert_rows(
        counter,
        build_visited_row("granted", "2019-08-27", 1),
        build_visited_row("refused", "2019-08-28", 4800),
        build_visited_row("running", "2019-11-20", 60, step="convene", due=YESTERDAY, offices=["akim/shu"]),
        build_visited_row("running", "2019-11-21", 960, step="sit", due=TOMORROW),
        build_visited_row("running", "2019-11-25", 480, step="determine", due=TOMORROW),
        build_visited_row("running", "2019-11-25", 2, step="sit", provider="another-office"),
        build_visited_row("running", "2019-11-25", 3, step="determine", procedure="sozak-2015/memorial-days"),
        build_row("running"),
    )
    report = await fetch_as_head(counter, REPORT_PATH)
    assert [report[name] for name in ("first_day", "last_day", "working_day_minutes")] == [
        "2019-08-28",
        "2019-11-25",
        480,
    ]
    timed = [(line["action"], line["completed"], line["median_minutes"]) for line in report["actions"]]
    assert timed[:2] == [("send", 0, None), ("household", 4, 720)]
    lines = [line for line in report["actions"] + report["elsewhere"] if line["waiting"]]
    assert [(line.get("action"), line["waiting"], line["overdue"]) for line in lines] == [
        ("conclusion", 2, 1),
        ("decision", 1, 0),
        (None, 1, 0),
    ]
    for line in lines:
        counts = await fetch_as_head(counter, "/register/counts", procedure=HARDSHIP, step=line["step"])
        assert (counts["running"], counts["overdue"]) == (line["waiting"], line["overdue"])

    of_akim = (await counter.get(REPORT_PATH, Role.HEAD, provider="akim/shu")).json()["actions"]
    assert (sum(line["waiting"] for line in of_akim), of_akim[1]["median_minutes"]) == (1, 60)
    assert (await counter.get(f"{REPORT_PATH}s", Role.HEAD, provider=SOZAK)).status_code == 404


async def test_report_says_when_its_medians_come_from_a_sample(counter: IntakeClient) -> None:
    recent = [build_visited_row(outcome, "2019-11-12", 60, step="sit") for outcome in ("running", "running", "granted")]
    await insert_rows(counter, *recent, build_visited_row("granted", "2019-01-10", 1))
    reports = [await fetch_as_head(counter, REPORT_PATH, sample=size) for size in ("2", "4")]
    assert [(report["sample"], report["actions"][1]["completed"]) for report in reports] == [(2, 2), (None, 3)]
    assert [sum(line["waiting"] for line in report["actions"]) for report in reports] == [2, 2]
