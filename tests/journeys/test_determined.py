"""Services of invented districts, in which an official decides: permits, a benefit, a subsidy."""

import re
from collections.abc import AsyncIterator
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
import pytest_asyncio

from reglament.demo.driver import Driver
from reglament.demo.worked_case import instant
from reglament.demo.worked_cases import load
from shared.identity.roles import Grant, Role
from tests.journeys.conftest import installed
from tests.journeys.town import Town
from tests.papers.reading import words

pytestmark = pytest.mark.server

INVENTED = Path(__file__).parents[1] / "reglament"
WELL, CARER, GREENHOUSE = (f"ertis-2025/{code}" for code in ("well", "carer", "greenhouse"))
HOUSE, HARDSHIP = "mysal-2023/guest-house", "sozak-2015/hardship"
COMMISSION, EXPERTISE = "/api/commission/v1", "/api/expertise/v1"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def town(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Town]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("REGLAMENT_REGULATIONS", f"{INVENTED / 'ertis-2025'}:{INVENTED / 'mysal-2023'}")
        async with installed("embedded", None, tmp_path_factory.mktemp("determined")) as town:
            yield town


async def driver(town: Town, code: str, name: str = "granted") -> Driver:
    published, worked = load(code, name)
    return Driver(await town.stage_of(code, instant(worked.acts[0].at, published.edition.act.zone)), worked)


async def before(town: Town, code: str, kind: str, name: str = "granted") -> Driver:
    """A worked case, played as far as its first act of this kind."""
    case = await driver(town, code, name)
    for act in case.worked.acts[: [act.do for act in case.worked.acts].index(kind)]:
        await case.act(act)
    await town.settled(case.application)
    return case


async def offered(case: Driver, handle: str, service: str) -> dict[str, Any]:
    found = await (await case.stage.as_(handle)).get(f"{service}/applications/{case.application}/commands")
    return {command["name"]: command for command in found}


@pytest.mark.parametrize("name", ["granted", "refused"])
@pytest.mark.parametrize(
    ("code", "given"),
    [
        (WELL, "10 April 2026"),
        (CARER, "17\N{NO-BREAK SPACE}694 tenge, every month, payments: 12"),  # 4.5 × 3 932
        (GREENHOUSE, "400\N{NO-BREAK SPACE}000,50 tenge, every half-year, payments: 2"),
    ],
)
async def test_a_service_runs_to_the_end_worked_by_hand(town: Town, code: str, given: str, name: str) -> None:
    case = await driver(town, code, name)
    state, expected = await case.play(), case.worked.expect
    assert state["result"]["outcome"] == expected.outcome
    assert [a["due_at"] for a in state["actions"]] == [
        f"{a.due_at}:00+05:00".replace(" ", "T") for a in expected.actions
    ]
    assert given in state["given"]["gives"].values() if name == "granted" else state["given"] is None


async def test_whoever_says_how_much_reads_whether_that_is_tenge(town: Town) -> None:
    form = (await offered(await before(town, GREENHOUSE, "determine"), "head", COMMISSION))["grant-service"]["form"]
    assert form["required"] == ["what", "count"]
    [choice] = form["properties"]["what"]["oneOf"]
    assert choice["title"] == "Subsidy for a greenhouse (up to 500\N{NO-BREAK SPACE}000 tenge), every half-year"


async def test_the_centre_that_took_the_application_prints_the_permit_and_gives_it_out(town: Town) -> None:
    case = await before(town, WELL, "notify")
    centre, provider = (
        town.holder(None, Grant(role=Role.CHANCELLERY, provider=at)) for at in ("ertis-centre", "ertis-land")
    )
    [step] = (await case.state(""))["open"]
    assert step["role_name"] == "Service centre"
    assert "Working time of the office (§2): 09:00–20:00, break none" in step["because"]
    [permit] = await centre.get(f"{COMMISSION}/applications/{case.application}/papers")
    assert re.search("Глубина, м 40 .*Разрешение на скважину", words((await centre.file(permit["href"]))[1]))
    notices = f"/api/notification/v1/applications/{case.application}/notices"
    await town.refused(provider, notices, {"channel": "paper"}, code="not-your-provider", status=403)
    done = await town.do(centre, notices, {"channel": "paper"})
    assert (await case.state(done["after"]))["result"]["outcome"] == "decision"


class TestTheApplicantsTurn:
    async def test_is_told_once_the_last_body_has_concurred_and_stays_told(self, town: Town) -> None:
        case = await before(town, HOUSE, "bring")
        told = (await case.state(""))["messages"][-1]
        assert told["text"].startswith("What is needed: Receipt for the fee. Due: 28 March 2024, 18:30.")
        await case.act(next(act for act in case.worked.acts if act.do == "bring"))
        assert (await case.state(""))["messages"][-2] == told

    async def test_is_not_told_where_it_never_comes(self, town: Town) -> None:
        state = await (await driver(town, HOUSE, "refused")).play()
        assert "papers-asked" not in [message["template"] for message in state["messages"]]


async def code_on(case: Driver, paper: str) -> str:
    [code] = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", await printed(case, paper))
    return code


async def printed(case: Driver, paper: str) -> str:
    return words((await (await case.stage.as_("head")).file(paper))[1])


def corrected(step: str, outcome: str) -> dict[str, str]:
    return {"step": step, "outcome": outcome, "findings": "До водозабора 500 м.", "reason": "Не тот участок."}


class TestACorrectedReport:
    async def test_stands_in_the_cabinet_on_paper_and_among_the_grounds(self, town: Town) -> None:
        case = await before(town, WELL, "determine", "refused")
        at = f"{EXPERTISE}/applications/{case.application}/reports"
        former = await code_on(case, f"{at}/inspection/paper")
        href = (await offered(case, "executor", EXPERTISE))["correct-report"]["href"]
        state = await case.state(await case.do("executor", href, corrected("inspection", "positive")))
        assert [(r["outcome"], r["findings"]) for r in state["reports"]] == [("positive", "До водозабора 500 м.")]
        assert state["messages"][-1]["text"].endswith("Why it was corrected: Не тот участок.")
        assert "Положительное" in await printed(case, f"{at}/inspection/paper")
        assert (await town.http.get(f"{EXPERTISE}/papers/codes/{former}")).json()["code"] == "replaced"
        await town.settled(case.application)
        form = (await offered(case, "head", COMMISSION))["refuse-service"]["form"]
        assert [ground["const"] for ground in form["properties"]["ground"]["oneOf"]] == ["incomplete"]

    async def test_of_an_income_is_judged_anew(self, town: Town) -> None:
        """Two people, three months: 600 000 / 6 = 100 000 a head, above 12 818.40."""
        case = await before(town, HARDSHIP, "convene")
        href = (await offered(case, "executor", EXPERTISE))["correct-income"]["href"]
        said = {"incomes": {"0": "600000", "1": "0"}, "findings": "-", "reason": "Пропущен ноль."}
        income = (await case.state(await case.do("executor", href, said)))["reports"][-1]
        assert (income["outcome"], income["income"]["per_head"]) == ("negative", "100000.00")

    @pytest.mark.parametrize(
        ("code", "kind", "step", "office", "why", "status"),
        [
            (WELL, "report", "inspection", "ertis-basin", "nothing-reported", 409),
            (WELL, "determine", "inspection", "ertis-land", "not-your-provider", 403),
            (WELL, "notify", "inspection", "ertis-basin", "decided-on-it", 409),
            (HOUSE, "bring", "sanitary", "sanitary", "outcome-set-the-way", 422),
        ],
    )
    async def test_is_refused(
        self, town: Town, code: str, kind: str, step: str, office: str, why: str, status: int
    ) -> None:
        case, by = await before(town, code, kind), town.holder(None, Grant(role=Role.EXECUTOR, provider=office))
        at = f"{EXPERTISE}/applications/{case.application}/reports/corrections"
        await town.refused(by, at, corrected(step, "negative"), code=why, status=status)


async def again(first: Driver, day: str) -> Driver:
    """The same person applies once more, and all that comes before the determination is done on that day."""
    case = Driver(first.stage, first.worked)
    case.applicant, case._cabinet = replace(case.applicant, number=first.applicant.number), await first.cabinet()
    for hour, act in enumerate(first.worked.acts[:-2], 10):
        await case.act(act.model_copy(update={"at": f"{day} {hour}:00", "receipt": None}))
    return case


def determination(case: Driver) -> str:
    return f"{COMMISSION}/determinations/{case.application}"


async def told(town: Town, case: Driver) -> dict[str, Any]:
    await town.settled(case.application)
    state = await case.state(await case.notify(case.worked.acts[-1]))
    await town.settled(case.application)
    return state


async def left(case: Driver) -> Decimal:
    return Decimal((await (await case.stage.as_("head")).get(f"{COMMISSION}/budgets/ertis-land/2025"))["left"])


SUBSIDY = {"what": "subsidy", "count": "40000"}
NOT_BUILT = {"ground": "not-built", "reasons": "-"}
SLIP = {"correction": "Опечатка."}


class TestASlipInADetermination:
    async def test_is_put_right_in_budget_paper_and_notice_until_the_applicant_is_told(self, town: Town) -> None:
        """2 × 400 000.50 were reserved, 2 × 40 000 are meant: 720 001 are free again."""
        case = await before(town, GREENHOUSE, "notify")
        was, former = await left(case), await code_on(case, f"{determination(case)}/paper")
        href = (await offered(case, "head", COMMISSION))["grant-instead"]["href"]
        await case.do("head", href, SUBSIDY | SLIP)
        assert await left(case) - was == 720_001
        assert "40 000 тенге" in await printed(case, f"{determination(case)}/paper")
        assert "40\N{NO-BREAK SPACE}000 tenge" in (await told(town, case))["messages"][-1]["text"]
        assert (await town.http.get(f"{COMMISSION}/papers/codes/{former}")).json()["code"] == "replaced"
        await town.refused(await case.stage.as_("head"), href, SUBSIDY | SLIP, code="determination-stands", status=409)
        paid = await case.do("executor", f"{COMMISSION}/entitlements/{case.application}/payments", {})
        assert [one["sum"] for one in (await case.state(paid))["given"]["payments"]] == ["40000.00"]

    async def test_that_should_have_refused_leaves_nothing_to_pay_and_the_year_free(self, town: Town) -> None:
        case = await before(town, GREENHOUSE, "notify")
        second, head = await again(case, "2025-04-14"), await case.stage.as_("head")
        await town.refused(head, f"{determination(second)}/grant", SUBSIDY, code="given-already", status=409)
        await case.do("head", f"{determination(case)}/corrections/refusal", NOT_BUILT | SLIP)
        await second.do("head", f"{determination(second)}/grant", SUBSIDY)
        anew = f"{determination(case)}/corrections/grant"
        await town.refused(head, anew, SUBSIDY | SLIP, code="given-already", status=409)
        state = await told(town, case)
        assert (state["result"]["outcome"], state["given"]) == ("refused", None)
        payments = f"{COMMISSION}/entitlements/{case.application}/payments"
        await town.refused(await case.stage.as_("executor"), payments, {}, code="nothing-due", status=409)

    async def test_whose_correction_crosses_the_notice_is_told_again(self, town: Town) -> None:
        case = await before(town, GREENHOUSE, "notify")
        async with town.system.links.cut():
            await case.notify(case.worked.acts[-1])
            await case.do("head", f"{determination(case)}/corrections/grant", SUBSIDY | SLIP)
        first, second = (await told(town, case))["messages"][-2:]
        assert "400\N{NO-BREAK SPACE}000,50 tenge" in first["text"]
        assert "40\N{NO-BREAK SPACE}000 tenge" in second["text"]


async def test_a_payment_that_overtakes_the_notice_is_told_why_it_waits_and_to_come_again(town: Town) -> None:
    case = await before(town, GREENHOUSE, "notify")
    executor, path = await case.stage.as_("executor"), f"{COMMISSION}/entitlements/{case.application}/payments"
    async with town.system.links.cut():
        await case.notify(case.worked.acts[-1])
        early = await town.send(executor, path, {})
    assert (early.status_code, early.json()["code"], early.headers["Retry-After"]) == (409, "not-told-yet", "1")
    paid = await case.do("executor", path, {})
    assert [one["sum"] for one in (await case.state(paid))["given"]["payments"]] == ["400000.50"]


async def test_whoever_approves_a_list_reads_what_it_comes_to(town: Town) -> None:
    offer = (await offered(await before(town, "sozak-2015/memorial-days", "determine"), "head", COMMISSION))[
        "grant-service"
    ]
    assert [line["title"] for line in offer["says"]] == [
        "Benefit",
        "For the day",
        "People on the list",
        "To the recipient",
        "Total, tenge",
        "Remaining budget for the year, tenge",
    ]


async def test_a_renewed_permit_begins_where_the_former_ends_and_renews_it_once(town: Town) -> None:
    """The first holds until 10 April 2026 and can be renewed from 12 March: 11 April 2026 to 10 April 2027."""
    first = await driver(town, WELL)
    number, head = (await first.play())["number"], await first.stage.as_("head")
    early, second, third = [await again(first, f"2026-03-{day}") for day in (11, 12, 13)]
    renewing = {"what": "permit", "renews": number}
    unclear: dict[str, Any] = {"code": "which-right-is-renewed", "status": 422}
    await town.refused(head, f"{determination(early)}/grant", renewing, **unclear)
    await town.refused(head, f"{determination(second)}/grant", {"what": "permit"}, **unclear)
    form = (await offered(second, "head", COMMISSION))["grant-service"]["form"]
    assert [choice["const"] for choice in form["properties"]["renews"]["oneOf"]] == [number, "separate"]
    assert (form["required"], form["properties"]["what"]) == (["what", "renews"], {"const": "permit"})
    await second.do("head", f"{determination(second)}/grant", renewing)
    given = (await told(town, second))["given"]["gives"]
    assert given["what"] == f"Permit for a well (renews {number}, first day: 11 April 2026)"
    assert given["last"] == "10 April 2027"
    await town.refused(head, f"{determination(third)}/grant", renewing, **unclear)


async def test_a_first_determination_stands_where_earlier_releases_stored_it(town: Town) -> None:
    case = await before(town, GREENHOUSE, "notify")
    assert len(await town.system.nodes["commission"].log.stream(f"determination:{case.application}")) == 1


async def test_whoever_cannot_grant_reads_why(town: Town) -> None:
    case = await before(town, HARDSHIP, "determine")
    await case.stage.move_clock(case.instant("2019-01-10 10:00"))  # a year without a budget
    assert "2019" in (await offered(case, "head", COMMISSION))["grant-service"]["blocked"]["detail"]
