"""The report and the public statistics, on rows written straight into the register. Today is 25 November 2019."""

import random
from datetime import date, timedelta
from decimal import Decimal
from io import BytesIO
from typing import Any
from uuid import UUID, uuid4

import pytest
from openpyxl import load_workbook

from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from tests.intake.intake_client import IDEAS_PROCEDURE, PREFIX, IntakeClient
from tests.intake.offices.register_rows import (
    HARDSHIP,
    SOZAK,
    TOMORROW,
    YESTERDAY,
    build_row,
    fetch_as_head,
    insert_rows,
)

FILTERS_BY_COUNT = {
    "all": {},
    **{outcome: {"outcome": outcome} for outcome in ("running", "granted", "refused", "withdrawn")},
    "late": {"late": "ever"},
    "overdue": {"late": "now"},
    **{channel: {"channel": channel} for channel in ("paper", "portal")},
    "heard": {"hearing": "ever"},
    "anew": {"anew": "true"},
    "revoked": {"revoked": "true"},
}


def build_random_row(rng: random.Random) -> dict[str, Any]:
    outcome = rng.choice(["running", "running", "granted", "refused", "withdrawn"])
    columns = {"unit": rng.choice(["shu", "taukent", None]), "executor": rng.choice([UUID(int=1), UUID(int=2), None])}
    columns |= {"channel": rng.choice(["paper", "portal"]), "heard": rng.random() < 0.3}
    if rng.random() < 0.2:
        columns |= {"earlier_cases": [uuid4()], "anew_of": "SZK/2019/000001"}
    if outcome == "running":
        due = rng.choice([YESTERDAY, TOMORROW])
        columns |= {
            "step": rng.choice(["send", "determine", None]),
            "holders": rng.choice([[str(UUID(int=1))], [f"head@{SOZAK}", "executor@site-commission/shu"], None]),
            "due": due,
            "late_after": rng.choice([due, YESTERDAY]),
        }
    else:
        columns |= {"late_after": rng.choice([YESTERDAY, None]), "revoked_on": rng.choice([date(2019, 11, 22), None])}
    return build_row(outcome, str(date(2019, 10, 21) + timedelta(days=rng.randrange(21))), **columns)


def list_filters_of_lines(report: Any, period: dict[str, str]) -> list[tuple[dict[str, str], Any]]:
    lines = [(period, report["totals"])]
    for name in ("provider", "procedure", "unit", "executor"):
        lines += [(period | {name: line["key"]}, line) for line in report[f"by_{name}"]]
    lines += [(period | {"step": line["key"], "outcome": "running"}, line) for line in report["by_step"]]
    lines += [(period | {"holder": line["key"]}, line) for line in report["by_holder"]]
    for name, days in (("week", 6), ("month", 30)):
        for line in report[f"by_{name}"]:
            last = str(date.fromisoformat(line["key"]) + timedelta(days=days))
            lines.append((period | {"from": max(line["key"], period["from"]), "to": min(last, period["to"])}, line))
    return lines


@pytest.mark.parametrize("by", ["received", pytest.param("ended", marks=pytest.mark.exhaustive)])
async def test_every_number_equals_the_registers_total(counter: IntakeClient, by: str, exhaustive: bool) -> None:
    rng = random.Random(2)
    await insert_rows(
        counter, *(build_random_row(rng) for _ in range(90)), build_row("running", procedure=IDEAS_PROCEDURE)
    )
    period = {"from": "2019-10-23", "to": "2019-11-08", "by": by}
    report = await fetch_as_head(counter, "/register/report", **period)
    for name in ("provider", "procedure", "unit", "executor", "week", "month"):
        assert sum(line["all"] for line in report[f"by_{name}"]) == report["totals"]["all"] > 0
    assert sum(line["all"] for line in report["by_step"]) == report["totals"]["running"]
    for filters, line in list_filters_of_lines(report, period):
        names = [name for name in FILTERS_BY_COUNT if line[name] or "step" not in filters]
        for name in names if exhaustive else rng.sample(names, 2):
            found = await fetch_as_head(counter, "/register", **filters | FILTERS_BY_COUNT[name], limit="1")
            assert found["total"] == line[name], (filters, name)


@pytest.mark.parametrize("has_case_that_is_not_yet_late", [False, True])
async def test_totals_answer_like_the_rows(counter: IntakeClient, has_case_that_is_not_yet_late: bool) -> None:
    """The totals have no filter by procedure, so that filter makes the same cases be counted one by one."""
    rng, long_ago = random.Random(3), YESTERDAY - timedelta(days=5)
    rows = [build_random_row(rng) | {"unanswered": rng.random() < 0.2} for _ in range(60)]
    rows += [
        build_row("granted", sum="10.50", late_after=long_ago, revoked_on="2019-11-22"),
        build_row("running", proposed="7.25", refuse_from=TOMORROW),
    ]
    if has_case_that_is_not_yet_late:  # A demo's clock was set back.
        rows.append(build_row("refused", late_after=TOMORROW, ended_at=TOMORROW + timedelta(days=1)))
    await insert_rows(counter, *rows)
    november = {"from": "2019-11-01", "to": "2019-11-30"}
    for filters in ({}, november, november | {"by": "ended"}, {"by": "ended"}, {"late": "now"}, {"unanswered": "true"}):
        for path in ("/register", "/register/counts", "/register/report"):
            from_rows = await fetch_as_head(counter, path, **filters, procedure=HARDSHIP)
            assert await fetch_as_head(counter, path, **filters) == from_rows, (path, filters)


async def test_report_and_workbook_add_up_the_sums_that_the_caller_may_read(counter: IntakeClient) -> None:
    await insert_rows(
        counter,
        build_row("granted", unit="shu", sum="29730.00", offices=["akim/shu", "site-commission/shu"]),
        build_row("granted", unit="taukent", sum="51532.50", revoked_on="2019-11-22"),
        build_row("granted", unit="taukent"),  # an erased person's case
        build_row("running", unit="taukent", step="determine", proposed="1982.00"),
        build_row("granted", procedure=IDEAS_PROCEDURE, sum="3000000.00"),
    )
    report = await fetch_as_head(counter, "/register/report")
    assert [report["totals"][name] for name in ("all", "sum", "proposed")] == [4, "81262.50", "1982.00"]
    assert [(line["title"], line["sum"]) for line in report["by_unit"]] == [
        ("Taukent", "51532.50"),
        ("Shu", "29730.00"),
    ]
    assert (await fetch_as_head(counter, "/register/report", outcome="refused"))["totals"]["sum"] == "0.00"

    of_akim = (await counter.get("/register/report", Role.HEAD, provider="akim/shu")).json()["totals"]
    assert (of_akim["all"], of_akim["sum"]) == (1, "29730.00")
    of_operator = (await counter.get("/register/report", Role.OPERATOR, provider=None)).json()["totals"]
    assert (of_operator["all"], of_operator["sum"], of_operator["proposed"]) == (5, None, None)
    grants = AccountRoleGrant(role=Role.OPERATOR), AccountRoleGrant(role=Role.HEAD, provider=SOZAK)
    token = issue_token(counter.key, account=uuid4(), grants=grants, language="en", lifetime=timedelta(minutes=5))
    of_both = await counter.client.get(f"{PREFIX}/register/report", headers={"Authorization": f"Bearer {token}"})
    assert [line["sum"] for line in of_both.json()["by_provider"]] == ["81262.50", None]

    filters = {"from": "2019-11-01", "to": "2019-11-30", "unit": "taukent"}
    export = await counter.get("/register/report/export", Role.HEAD, provider=SOZAK, **filters)
    rows = {row[0]: row[1:] for row in load_workbook(BytesIO(export.content)).worksheets[0].values}
    assert rows["Total"] == rows["Taukent"] == (3, 1, 2, 0, 0, 0, 0, 3, 0, 0, 0, Decimal("51532.5"), 1982, 1, 51532.5)
    assert {"Received: 1 November 2019 – 30 November 2019", "Selection: Taukent"} <= rows.keys()


async def test_empty_filter_is_omitted_and_reversed_period_is_refused(counter: IntakeClient) -> None:
    await insert_rows(counter, build_row("running"))
    empty = dict.fromkeys(("from", "to", "by", "outcome", "executor", "unit"), "")
    assert (await fetch_as_head(counter, "/register/report", **empty))["totals"]["all"] == 1
    await fetch_as_head(counter, "/statistics", provider="", year="")
    path, headers = f"{PREFIX}/register/report?from=2019-11-05&to=2019-11-04", counter.auth_headers(Role.HEAD, SOZAK)
    [error] = (await counter.client.get(path, headers=headers)).json()["errors"]
    assert (error["pointer"], error["code"]) == ("/to", "period-reversed")


async def test_statistics_hide_small_services_and_are_counted_once_an_hour(counter: IntakeClient) -> None:
    async def fetch_statistics(**params: Any) -> Any:
        return (await counter.client.get(f"{PREFIX}/statistics", params=params)).raise_for_status().json()

    await insert_rows(
        counter,
        *(build_row("granted", working_days=days, unit="shu") for days in (1, 2, 3, 4, 5, 6, 7)),
        *(build_row("refused", working_days=days, late_after=YESTERDAY) for days in (9, 12, 90)),
        build_row("withdrawn"),
        build_row("running"),
        build_row("granted", "2018-11-05"),
        *(build_row("granted", procedure=IDEAS_PROCEDURE) for _ in range(9)),
    )
    [service] = (found := await fetch_statistics())["items"]
    assert (found["year"], found["years"], service["procedure"]) == (2019, [2019], HARDSHIP)
    assert [service[name] for name in ("decisions", "grants", "median_working_days", "share_on_time")] == [
        10,
        7,
        5.5,
        0.7,
    ]
    assert (await fetch_statistics(year=2018))["items"] == (await fetch_statistics(provider="nobody"))["items"] == []

    await insert_rows(counter, build_row("refused", procedure=IDEAS_PROCEDURE))
    assert len((await fetch_statistics())["items"]) == 1
    counter.node.clock.at += timedelta(hours=1)
    assert len((await fetch_statistics())["items"]) == 2
