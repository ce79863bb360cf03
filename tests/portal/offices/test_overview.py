"""The overview's periods and chart, and the page while other services are down."""

from datetime import date

import pytest
from starlette.responses import JSONResponse

from services.portal.offices.overview.chart import build_chart
from services.portal.offices.overview.periods import Period, list_preset_periods, parse_period
from tests.portal.offices.office_stubs import COUNTS, EMPTY_REPORT, make_token, open_portal
from tests.portal.stubs import current_work, portal_browser, stub_api, work_group

TODAY = date(2016, 1, 13)


def make_period(first: str, last: str) -> Period:
    return Period(date.fromisoformat(first), date.fromisoformat(last))


def make_queue(total: int, own: int, late: int = 0, today: int = 0) -> dict:
    return {"counts": {"all": total}, "own": {"all": own, "late": late, "today": today}}


def test_presets_are_calendar_periods_with_their_names():
    titles = [period.format_title("ru") for period in list_preset_periods(TODAY).values()]
    assert titles == ["январь 2016 года", "декабрь 2015 года", "1-й квартал 2016 года", "2016 год"]


@pytest.mark.parametrize(
    ("query", "first", "last"),
    [
        ({}, "2016-01-01", "2016-01-31"),
        ({"from": "2015-12-20"}, "2015-12-20", "2016-01-31"),
        ({"from": "2016-02-20", "to": ""}, "2016-02-20", "2016-02-29"),
        ({"to": "2015-12-20"}, "2015-12-01", "2015-12-20"),
    ],
)
def test_missing_end_of_a_period_is_filled_in(query, first, last):
    assert parse_period(query, TODAY) == make_period(first, last)


@pytest.mark.parametrize(
    ("first", "last", "bars"),
    [
        (
            "2015-12-30",
            "2016-01-31",
            [("2015-12-30", "2016-01-03", 3), ("2016-01-04", "2016-01-10", 0), ("2016-01-11", "2016-01-17", 0)],
        ),
        (
            "2015-10-03",
            "2016-01-08",
            [
                ("2015-10-03", "2015-10-31", 0),
                ("2015-11-01", "2015-11-30", 0),
                ("2015-12-01", "2015-12-31", 2),
                ("2016-01-01", "2016-01-08", 1),
            ],
        ),
    ],
)
def test_bars_cover_the_period_up_to_today(first, last, bars):
    report = {
        "by_week": [COUNTS | {"key": "2015-12-28", "granted": 2, "running": 1}],
        "by_month": [COUNTS | {"key": "2015-12-01", "granted": 2}, COUNTS | {"key": "2016-01-01", "running": 1}],
    }
    chart = build_chart(report, make_period(first, last), TODAY, "en")
    assert [(*bar.period.filters.values(), bar.total) for bar in chart.bars] == bars


def test_endless_period_is_charted_from_the_year_of_the_first_case():
    report = {"by_week": [COUNTS | {"key": "2014-06-02"}], "by_month": [COUNTS | {"key": "2014-06-01", "refused": 1}]}
    chart = build_chart(report, Period(date.min, date.max), TODAY, "en")
    assert [(bar.label, bar.total) for bar in chart.bars] == [("2014", 1), ("2015", 0), ("2016", 0)]


@pytest.mark.parametrize(
    ("role", "office", "title"),
    [("head", "abai", "Overview"), ("head", "akim/shu", "My work"), ("executor", "abai", "My work")],
)
async def test_only_the_head_of_an_office_above_a_settlement_starts_at_the_overview(role, office, title):
    browser = open_portal(role, office)
    assert f"<title>{title} –" in (await browser.get("/")).text
    assert "<title>My work –" in (await browser.get("/work")).text


async def test_late_protocol_is_one_row_of_the_heads_queue():
    task = dict.fromkeys(("due", "since", "case_deadline", "complaint", "held")) | {"by_outcome": [], "why": []}
    task |= dict.fromkeys(("kind", "step", "title", "step_title"), "sign-protocol")
    task |= {"application": "c1", "number": "1", "role": "member", "office": "abai", "escalated": True, "overdue": True}
    tasks = [task | {"holder": {"account": name, "name": name}} for name in ("Aigul", "Erlan")]
    work = {"items": tasks, "next": None, "counts": {"all": 2, "late": 2, "today": 0, "colleagues": 0}}
    page = (await open_portal(**current_work(work)).get("/work")).text
    assert page.count('href="/cases/c1"') == 1
    assert "Aigul, Erlan" in page


async def test_overview_opens_on_the_local_month_while_other_services_are_down():
    page = (await open_portal("head chair", payments=503, **{"current-work": 503}).get("/")).text
    assert "February 2016: applications received" in page
    assert page.count('href="/work"') == 2


@pytest.mark.parametrize("query", ["from=yesterday", "from=2016-02-10&to=2016-02-09"])
async def test_invalid_period_is_explained(query):
    response = await open_portal().get(f"/overview?{query}")
    assert (response.status_code, "Enter two dates" in response.text) == (422, True)


async def test_budget_shows_what_the_supported_cases_would_leave():
    payer = {"provider": "abai", "short_title": "Abai"}
    budgets = {"2016": {"amount": "1000.00", "reserved": "900.00", "left": "100.00"}}
    line = COUNTS | {"key": "abai", "title": "Abai", "sum": "0.00", "proposed": "250.00"}
    report = JSONResponse(
        EMPTY_REPORT | {"by_provider": [line]}, headers={"Reglament-Now": "2016-01-13T05:00:00+00:00"}
    )
    api, _ = stub_api(
        report=report, counts=COUNTS, overdue={"count": 0}, payments=[payer], abai=payer | {"budgets": budgets}
    )
    page = (await portal_browser(api, session=make_token("head", "abai")).get("/?lang=en")).text
    assert 'Short by</dt>\n<dd class="late">150\u00a0₸' in page


async def test_overview_counts_recipients_and_their_debts():
    counts = {"running": 2, "due": 0, "unbanked": 0, "owing": 4}
    payer = {"provider": "abai", "short_title": "Abai", "counts": counts, "owed": "156667.00"}
    page = (await open_portal(payments=[payer]).get("/")).text
    assert 'href="/payments/abai?part=running">Current recipients <b>2</b>' in page
    assert '<b class="late">4</b> <small>156\u00a0667\u00a0₸' in page.replace(",", "\u00a0")


async def test_tasks_due_today_include_those_at_sittings():
    deadlines = ("2016-01-29T18:30:00+06:00", "2016-02-01T18:30:00+06:00", "2016-02-02T18:30:00+06:00", None)
    at_sittings = [{"sitting": "s", "applications": [], "due": due} for due in deadlines]
    browser = open_portal("head chair", **current_work(make_queue(9, own=9, today=2), at_sittings))
    assert "3 are due today" in (await browser.get("/")).text


async def test_own_tasks_include_the_work_that_is_no_step():
    work = current_work(
        make_queue(1, own=1), (), [work_group("review", count=12, late=2)], [work_group("import", count=1)]
    )
    assert ">14</b> <span>tasks in your queue<small>2 are overdue" in (await open_portal(**work).get("/")).text


async def test_own_queue_leaves_out_other_peoples_tasks():
    page = (await open_portal(**current_work(make_queue(15, own=7))).get("/")).text
    assert ">7</b> <span>tasks in your queue<small>8 tasks of other officials are also overdue" in page


@pytest.mark.parametrize(
    ("responses", "expected"),
    [
        (current_work(make_queue(1, own=1)), "No case is overdue"),
        (
            {"overdue": {"count": 1}},
            'href="/cases/complaints?overdue=true" class="late"><b class="large">1</b> <span>complaint is',
        ),
        (current_work(make_queue(1, own=1, late=1)), "1 is overdue"),
        (current_work(make_queue(1, own=0)), "task is also overdue"),
    ],
)
async def test_overview_is_calm_only_if_nothing_is_overdue(responses, expected):
    page = (await open_portal(**responses).get("/")).text
    assert expected in page
    assert ("No case is overdue" in page) == (expected == "No case is overdue")
