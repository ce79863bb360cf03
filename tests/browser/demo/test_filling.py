"""A visitor of a demonstration fills its office with one button, and the figures of that office agree."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from decimal import Decimal
from io import BytesIO
from typing import Any

import pytest
import pytest_asyncio
from openpyxl import load_workbook

from reglament.client.client import Answered, Client
from reglament.demo.certificates import CertificateWithKey
from reglament.demo.filling.command_line import fill_office_and_wait
from reglament.demo.filling.office import load_demo_office
from reglament.demo.filling.schedule import Action
from reglament.demo.filling.sender import ActionSender
from reglament.demo.stories import opening
from services.notification.deadline.rules import load_escalation_rules
from services.notification.queues.projections import FIRST_PAGE_KEY, fetch_missed_deadlines_to_escalate
from services.notification.queues.sweep import escalate_overdue_actions
from shared.identity.roles import AccountRoleGrant, Role
from tests.browser.demo.waiting import follow_refreshes
from tests.browser.page_checks import (
    LayoutChecker,
    assert_page_is_small,
)
from tests.browser.plain_page import PlainPage
from tests.browser.visitors import Visitors
from tests.journeys.filing import INTAKE
from tests.journeys.installation import Installation, Json
from tests.support.variations import exhaustive_case
from tests.support.waiting import eventually
from tests.support.whole_system import PROCEDURE, run_installation

pytestmark = pytest.mark.own_installation

COMMISSION = "/api/commission/v1"
DEMONSTRATION = "/api/demonstration/v1"
FILLING_TIMEOUT_SECONDS = 800
HEAD_BUTTON = "button[value=office-head]"
OFFICE_DAY = "2016-04-29"
LISTS_BY_PERSON = {
    "office-head": (
        "/overview",
        f"/overview?from=2016-01-01&to={OFFICE_DAY}",
        "/cases",
        "/budgets",
        "/payments/sozak-social/statement?year=2016",
        "/work",
    ),
    "office-executor": ("/payments/sozak-social", "/cases?outcome=running", "/work"),
    "secretary": ("/work",),
}


@dataclass
class Interruption:
    """Holds the filling after the main office's first decision, and then makes it fail as if the answer had been lost."""

    is_reached: asyncio.Event = field(default_factory=asyncio.Event)
    may_fail: asyncio.Event = field(default_factory=asyncio.Event)

    def install(self, patch: pytest.MonkeyPatch) -> None:
        determine = ActionSender.grant_or_refuse_application

        async def determine_and_fail_once(sender: ActionSender, action: Action) -> None:
            await determine(sender, action)
            if sender.office == load_demo_office() and not self.is_reached.is_set():
                self.is_reached.set()
                await self.may_fail.wait()
                raise ConnectionError

        patch.setattr(ActionSender, "grant_or_refuse_application", determine_and_fail_once)


@pytest.fixture(scope="module", params=[12, exhaustive_case(300)])
def cases(request: pytest.FixtureRequest) -> Iterator[int]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(opening, "OFFICE_STORY_CASE_COUNT", request.param)
        yield request.param


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def installation(cases: int, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Installation]:
    """An installation whose clock stands in 2019, as it does after the example case of a first start."""
    async with run_installation("embedded", None, tmp_path_factory.mktemp(f"filled-{cases}")) as installation:
        yield installation


@pytest_asyncio.fixture(scope="module", loop_scope="session", autouse=True)
async def seen_pages(installation: Installation, module_visitors: Visitors) -> dict[str, PlainPage]:
    """Fill the office with the start page's button, pressed again after an interruption. Return the pages by stage."""
    page = await module_visitors.open_plain("", "/")
    seen = {}
    with pytest.MonkeyPatch.context() as patch:
        (interruption := Interruption()).install(patch)
        async with asyncio.timeout(FILLING_TIMEOUT_SECONDS):
            await page.press(page.find(HEAD_BUTTON), {})
            await interruption.is_reached.wait()
            seen["progress"] = await module_visitors.open_plain("", page.response.url.raw_path.decode(), "ru")
            await assert_clock_is_taken(installation)
            interruption.may_fail.set()
            await follow_refreshes(page)
            seen["interrupted"] = copy(page)
            await page.press(page.find(HEAD_BUTTON), {})
            await follow_refreshes(page)
    return seen | {"end": page}


async def test_one_button_fills_the_office_even_after_an_interruption(
    seen_pages: dict[str, PlainPage], layout: LayoutChecker
) -> None:
    assert int(seen_pages["progress"].find("main progress").get("value")) > 0
    await layout.assert_fits_and_is_accessible(seen_pages["progress"])
    assert "The filling has stopped" in seen_pages["interrupted"].read("[role=alert]")
    assert seen_pages["end"].read("h1") == "Overview"
    assert "April 2016" in seen_pages["end"].read()


async def assert_clock_is_taken(installation: Installation) -> None:
    operator, play = installation.operator, {"procedure": PROCEDURE, "case": "refused"}
    for method, path, body in (
        ("POST", "plays", play),
        ("POST", "stories/grant/openings", None),
        ("POST", "clock/moves", {"by": "day"}),
        ("PUT", "clock", {"now": "2019-11-25T09:00:00+06:00"}),
    ):
        await installation.send_refused(
            operator, f"{DEMONSTRATION}/{path}", body, method=method, code="filling-under-way", status=409
        )


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def filling(installation: Installation, cases: int) -> Json:
    """The filling, after the command line has asked for it once more, and all services have its events."""
    filling = await fill_office_and_wait(installation.url, cases)
    for row in await list_register(installation.operator):
        await installation.wait_until_consistent(row["id"])
    return filling


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def head(installation: Installation) -> Client:
    session = await installation.http.post(f"{DEMONSTRATION}/people/office-head/sessions")
    return Client(installation.http, session.json()["token"])


async def list_register(head: Client, **filters: Any) -> list[Json]:
    return [row async for page in head.pages(f"{INTAKE}/register", limit=200, **filters) for row in page["items"]]


async def read_clock(installation: Installation) -> datetime:
    return datetime.fromisoformat((await installation.operator.get(f"{DEMONSTRATION}/clock"))["now"])


async def test_office_keeps_every_kind_of_work_through_visits_to_other_years(
    installation: Installation, filling: Json, head: Client, cases: int
) -> None:
    await assert_every_kind_of_work_exists(filling, head, cases)
    await assert_office_is_unchanged_by_another_year(installation, filling, head, cases)
    has_example_office = (await installation.operator.get(f"{DEMONSTRATION}/office"))["example_office"] is not None
    assert has_example_office == {12: False, 300: True}[cases]
    if has_example_office:
        await assert_example_office_has_every_stage(installation, filling)


async def assert_every_kind_of_work_exists(filling: Json, head: Client, cases: int) -> None:
    report = await head.get(f"{INTAKE}/register/report", provider=filling["provider"])
    sittings = (await head.get("/api/commission/v1/sittings", limit=200))["items"]
    assert all(report["totals"][kind] for kind in ("running", "granted", "refused", "withdrawn", "overdue"))
    assert report["totals"]["late"] == {12: 2, 300: 30}[cases], [
        row["missed"] for row in await list_register(head, late="ever")
    ]
    assert len(report["by_unit"]) >= 5
    assert len([line for line in report["by_executor"] if line["key"] != "none"]) == 3
    assert len(report["by_step"]) >= 6
    assert await list_register(head, unanswered="true")
    assert [s["state"] for s in sittings if s["state"] != "signed" and s["starts_at"] < "2017"] == ["begun"]


async def assert_office_is_unchanged_by_another_year(
    installation: Installation, filling: Json, head: Client, cases: int
) -> None:
    await installation.http.post(f"{DEMONSTRATION}/clock/moves", json={"by": "hour"})
    await wait_for_escalations(installation)
    left_at, work = await read_clock(installation), (await head.get("/api/notification/v1/work"))["counts"]
    await installation.operator.put(f"{DEMONSTRATION}/clock", {"now": "2019-11-25T09:00:00+06:00"})
    assert await escalate_overdue_actions(installation.system.nodes["notification"]) == 0
    assert (await head.get("/api/notification/v1/work"))["counts"] == work
    await installation.http.post(f"{DEMONSTRATION}/fillings", json={"cases": cases})
    returned_at = await read_clock(installation)
    assert left_at <= returned_at
    assert returned_at.date().isoformat() == OFFICE_DAY
    assert (await head.get("/api/notification/v1/work"))["counts"] == work


async def wait_for_escalations(installation: Installation) -> None:
    """Each escalation adds to the head's work."""
    store = installation.system.nodes["notification"].store
    before = await read_clock(installation) - load_escalation_rules().grace_period

    async def is_everything_escalated() -> bool:
        return not await fetch_missed_deadlines_to_escalate(store, before, FIRST_PAGE_KEY[:2])

    await eventually(is_everything_escalated)


async def assert_example_office_has_every_stage(installation: Installation, filling: Json) -> None:
    await installation.http.post(f"{DEMONSTRATION}/fillings", json={"cases": filling["cases"], "example_office": True})
    assert (await read_clock(installation)).date().isoformat() == "2026-10-08"
    session = await installation.http.post(f"{DEMONSTRATION}/people/example-head/sessions")
    head = Client(installation.http, session.json()["token"])
    rows = await list_register(head)
    assert Counter(row["outcome"] for row in rows) == {"running": 9, "granted": 6, "refused": 8}
    marks = ("refuse_from", "has_open_complaint", "anew_of")
    assert [sum(bool(row[mark]) for row in rows) for mark in marks] == [3, 4, 2]
    await installation.http.post(f"{DEMONSTRATION}/fillings", json={"cases": filling["cases"]})
    assert (await read_clock(installation)).date().isoformat() == OFFICE_DAY


async def test_filling_twice_gives_each_case_once_and_the_figures_agree(
    filling: Json, head: Client, cases: int
) -> None:
    expected = {"state": "ended", "done": cases, "abandoned": 0, "from": "2016-02-01", "to": OFFICE_DAY}
    assert {name: filling[name] for name in expected} == expected
    period = {name: filling[name] for name in ("provider", "from", "to")}
    rows, totals = (
        await list_register(head, **period),
        (await head.get(f"{INTAKE}/register/report", **period))["totals"],
    )
    _, export = await head.file(f"{INTAKE}/register/export?provider={filling['provider']}")
    exported = list(load_workbook(BytesIO(export)).worksheets[0].iter_rows(min_row=2, values_only=True))
    assert len(rows) == totals["all"] == len(exported) == cases
    assert len({row["applicant"] for row in rows}) >= cases * 2 // 3
    assert sum(Decimal(row["sum"] or 0) for row in rows) == Decimal(totals["sum"]) > 0
    assert sum(Decimal(str(row[10] or 0)) for row in exported) == Decimal(totals["sum"])


async def test_statement_equals_the_sums_of_the_pay_lists_and_contracts(
    installation: Installation, filling: Json
) -> None:
    """The office's tables for the bank and its contracts are added up here, without the journal."""
    auditor = installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR))
    sent_anywhere = Decimal(0)
    for payer in await auditor.get(f"{COMMISSION}/payments", readable="true"):
        path = f"{COMMISSION}/payments/{payer['provider']}"
        payments, years = await auditor.get(path), (await auditor.get(f"{path}/statement"))["years"]
        statements = [await auditor.get(f"{path}/statement", year=year) for year in years]
        files = [f"{path}/pay-lists/{one['number']}" for one in payments["pay_lists"]]
        sent = sum([await add_up_bank_table(auditor, file) for file in files], Decimal(0))
        for row in await list_register(auditor, provider=payer["provider"], outcome="granted"):
            sent += await add_up_orders_of_case(auditor, row["id"])
        assert sum(Decimal(statement["total"]["sent"]) for statement in statements) == sent
        for statement in statements:
            if budget := payments["budgets"].get(str(statement["year"])):
                assert (statement["budget"], statement["available"]) == (budget["amount"], budget["available"])
        sent_anywhere += sent
    assert sent_anywhere > 0


async def add_up_bank_table(reader: Client, path: str) -> Decimal:
    sheet = load_workbook(BytesIO((await reader.file(path))[1])).worksheets[0]
    return sum((Decimal(str(row[4])) for row in sheet.iter_rows(min_row=2, values_only=True)), Decimal(0))


async def add_up_orders_of_case(reader: Client, application: str) -> Decimal:
    """Return the sum of the case's contract in force or paid list of recipients, if it has one."""
    with suppress(Answered):
        contract = await reader.get(f"{COMMISSION}/contracts/{application}")
        return Decimal(contract["terms"]["amount"] or 0) if contract["state"] == "in-force" else Decimal(0)
    with suppress(Answered):
        return await add_up_bank_table(reader, f"{COMMISSION}/lists/{application}/pay-list.xlsx")
    return Decimal(0)


async def test_pages_of_the_filled_office_are_small(
    installation: Installation, module_visitors: Visitors, filling: Json
) -> None:
    """The pages are read in Russian, which takes two bytes a letter."""
    for person, addresses in LISTS_BY_PERSON.items():
        session = await installation.http.post(f"{DEMONSTRATION}/people/{person}/sessions")
        page = await module_visitors.open_plain("", "/help", "ru")
        page.http.cookies["session"] = session.json()["token"]
        for address in addresses:
            await page.goto(address)
            assert not page.response.history
            assert_page_is_small(page)
        await page.follow("main a[href*=/sittings/]" if person == "secretary" else "main a[data-kind]")
        assert_page_is_small(page)


async def test_figures_of_the_statement_open_their_entries(
    installation: Installation, module_visitors: Visitors, filling: Json
) -> None:
    session = await installation.http.post(f"{DEMONSTRATION}/people/office-head/sessions")
    page = await module_visitors.open_plain("", "/help", "ru")
    page.http.cookies["session"] = session.json()["token"]
    for link in (".figures a", "tbody a", "tfoot a"):
        await page.goto("/payments/sozak-social/statement?year=2016")
        figure = page.read(link)
        await page.follow(link)
        assert page.read("h1 .num") == figure
        assert_page_is_small(page)


async def test_demo_login_survives_a_jump_of_the_clock(installation: Installation, monkeypatch) -> None:
    build_response, jumps = CertificateWithKey.build_ocsp_response, [timedelta(days=1)]

    def answer_after_jump(authority, request, at, status):
        return build_response(authority, request, at + (jumps.pop() if jumps else timedelta()), status)

    monkeypatch.setattr(CertificateWithKey, "build_ocsp_response", answer_after_jump)
    session = await installation.http.post(f"{DEMONSTRATION}/people/office-head/sessions")
    assert (session.is_success, jumps) == (True, [])


async def test_filling_with_another_number_of_cases_is_refused(installation: Installation, filling: Json) -> None:
    body = {"cases": filling["cases"] + 1}
    problem = await installation.send_refused(
        installation.operator, f"{DEMONSTRATION}/fillings", body, code="office-already-filled", status=409
    )
    assert str(filling["cases"]) in problem["detail"]
