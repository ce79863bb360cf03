"""The page "My work" lists and counts the work of all services."""

import pytest
from starlette.responses import JSONResponse

from tests.browser.plain_page import PlainPage, read_text
from tests.portal.offices.office_stubs import make_token
from tests.portal.stubs import current_work, portal_browser, stub_api, work_group

NO_STEPS = {"items": [], "next": None, "counts": {"all": 0, "late": 0, "today": 0, "colleagues": 0}}
NOTHING_TO_DO = "Nothing is waiting for you now"


async def open_work(responses, query=""):
    """Open the page at noon on 10 March 2026, as an official with every role that has work.

    The portal asks only once in its life whether it serves a demo or a copy, so those requests are left out.
    """
    intake = responses["/api/intake/v1/current-work"]
    if isinstance(intake, list):
        now = {"Reglament-Now": "2026-03-10T12:00:00+05:00"}
        responses = responses | {"/api/intake/v1/current-work": JSONResponse(intake, headers=now)}
    api, requests = stub_api(**responses)
    browser = portal_browser(api, session=make_token("head executor chancellery secretary chair", "abai"))
    page = PlainPage(browser)
    await page.goto(f"/work?lang=en&{query}")
    return page, [path for _, path, _ in requests if not path.endswith(("/clock", "/restoration"))]


def list_row_links(page):
    return [link.get("href") for link in page.select("#queue a[data-kind]")]


def list_tabs(page):
    return [read_text(tab) for tab in page.select(".tabs a")]


async def test_page_reads_each_service_once():
    _, paths = await open_work(current_work(NO_STEPS))
    assert sorted(path.split("/")[2] for path in paths) == ["commission", "intake", "notification"]


async def test_every_kind_of_work_is_a_counted_row_that_leads_to_its_form():
    item = {"id": "i", "provider": "abai", "application": "a", "number": "1"}
    of_money = ("confirmation", "pay-list", "pay-list-to-send", "goods", "contract", "debt")
    of_commission = [work_group(kind, item) for kind in (*of_money, "review")]
    kinds = ("account-code", "account-name", "import", "import-reversal", "message")
    queue = NO_STEPS | {"groups": [work_group("hand-over", item, count=15)]}
    page, _ = await open_work(current_work(queue, (), of_commission, [work_group(kind, item) for kind in kinds]))
    assert list_row_links(page) == [
        "/hand-overs",
        "/confirmations/i",
        "/payments/abai",
        "/payments/abai?part=pay-lists",
        "/payments/abai?part=goods",
        "/cases/a",
        "/cases/a",
        "/cases/a",
        "/cases/a/confirm-code?item=i",
        "/cases/a/confirm-account-name?item=i",
        "/imports/abai/i",
        "/imports/abai/i",
        "/cases/a?part=messages#conversation",
    ]
    assert list_tabs(page) == ["All 27"]
    assert NOTHING_TO_DO not in page.read()


@pytest.mark.parametrize(("part", "case"), [("overdue", "late"), ("today", "today")])
async def test_tab_shows_only_its_own_reviews(part, case):
    days = {"late": "09", "today": "10", "later": "11"}
    items = [{"application": name, "number": "1", "due": f"2026-03-{day}T18:30:00+05:00"} for name, day in days.items()]
    reviews = work_group("review", *items, late=1, today=1)
    page, _ = await open_work(current_work(NO_STEPS, (), [reviews]), f"part={part}")
    assert (list_row_links(page), list_tabs(page)) == ([f"/cases/{case}"], ["All 3", "Overdue 1", "Today 1"])


@pytest.mark.parametrize(
    ("call", "table"), [("a/b/c", "/grants?call=a%2Fb%2Fc&stage=to-pay"), (None, "/payments/abai")]
)
async def test_contracts_link_to_a_table_that_has_them_all(call, table):
    contracts = work_group("contract", {"provider": "abai", "application": "a", "number": "1"}, call=call)
    page, _ = await open_work(current_work(NO_STEPS, (), [contracts]))
    assert page.find("#queue th[scope=rowgroup] a").get("href") == table


@pytest.mark.parametrize("service", ["notification", "commission", "intake", None])
async def test_page_says_that_nothing_waits_only_if_every_service_has_answered(service):
    page, _ = await open_work(current_work(NO_STEPS) | {f"/api/{service}/v1/current-work": 503})
    text = page.read()
    assert (NOTHING_TO_DO in text, "may be incomplete" in text) == (service is None, service is not None)
    assert read_text(page.find(".toolbar [aria-current]")).split() == ["All", *([] if service else ["0"])]
