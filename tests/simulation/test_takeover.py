"""An office moves in. The simulated office is used because it is quick to reset and checks its own invariants."""

import json
from dataclasses import replace
from datetime import date
from decimal import Decimal
from io import BytesIO
from uuid import UUID

import pytest
from openpyxl import Workbook

from reglament.demo.people import make_valid_iin_or_bin
from services.commission.decisions.determination.api import refuse_application
from services.commission.decisions.determination.outdated_reports import warn_of_outdated_reports
from services.commission.decisions.review.proposal import propose_recalculation
from services.commission.decisions.review.review import load_review
from services.intake.cases.application import answer_corrections
from services.intake.cases.takeover import api, describing, domain
from services.intake.cases.takeover.claims import HeldContract, find_claim
from services.intake.cases.takeover.steps import list_reachable_steps
from shared.case.eligibility import require_ground_not_excluded
from shared.case.events import CaseEvent
from shared.case.loading import load_case
from shared.case.people import imported_household
from shared.case.people.imported_household import HouseholdUnknown, find_outdated_income_step
from shared.contracts.commission import ApplicationDecided
from shared.web.available_commands.offer import CandidateCommand
from tests.simulation.acts import PROVIDER, SOURCE_BY_KIND, build_edition
from tests.simulation.history import History, replay
from tests.simulation.inspection import inspect_installation
from tests.simulation.model.law import CONTRACT_KINDS
from tests.simulation.moves import Move, format_history
from tests.simulation.office import COMMISSION, INTAKE, Json, Office
from tests.simulation.progress import Progress
from tests.simulation.system import FAILPOINTS
from tests.simulation.takeover import (
    IMPORTS,
    build_body,
    build_running_case,
    decide_waiting_reversals,
    import_rows,
    reverse_spending,
)
from tests.simulation.world import PAYMENTS, World
from tests.support.variations import variations

pytestmark = pytest.mark.server

PERSON = {"of": "direct", "number": "person-1", "iban": "account-1"}
BENEFIT = PERSON | {
    "kind": "benefit",
    "benefit": "taught-at-home",
    "old_number": "17/2026",
    "decided_on": "2026-03-20",
    "sum": "17300",
    "paid_through": "2026-11-01",
}
HELP = PERSON | {"kind": "help", "benefit": "hardship", "decided_on": "2026-05-12", "sum": "86500"}
CONTRACT = PERSON | {"of": "grant", "number": "firm-1", "kind": "contract", "decided_on": "2026-06-01"}
CONTRACT |= {"sum": "600000", "paid": "200000"}
ASSISTANCE = BENEFIT | {"of": "calculated", "benefit": "assistance", "decided_on": "2026-10-14", "sum": "58400"}
SPENDING = {"of": "direct", "kind": "spending", "spent_on": "2026-04-01", "sum": "1000000"}
PROJECT = {"project_months": "6", "jobs": "2"}
PROJECT |= {"budget.1.item": "Text", "budget.1.from_grant": "200000", "budget.1.own_funds": "100000"}
REACHABLE_STEPS = [
    f"{kind} {step.code}"
    for kind in SOURCE_BY_KIND
    for step in list_reachable_steps(build_edition(kind).edition.procedure)
]


def take_over(row: Json, name: str = "A", **options) -> Move:
    return Move("take-over", enter=row, name=name, **options)


async def play(office: Office, *moves: Move, until: str = "moves") -> History:
    history = await replay(office, list(moves), until)
    assert history.violation is None, f"{history.violation}\n{format_history(history.moves)}"
    assert history.moves == list(moves), history.player.refusals
    return history


async def start(office: Office, *moves: Move) -> World:
    return (await play(office, *moves)).player.world


async def check(world: World, *rows: Json) -> Json:
    return await world.office.command("official", f"{IMPORTS}/checks", build_body(*world.resolve(list(rows))))


def list_codes(problems: list[Json]) -> list[tuple[int, str, str]]:
    return [(problem["row"], problem["field"], problem["code"]) for problem in problems]


async def read_statement(office: Office) -> dict[str, Decimal]:
    total = (await office.find("official", f"{PAYMENTS}/statement", year=2026))["total"]
    return {name: Decimal(value) for name, value in total.items() if Decimal(value)}


async def test_benefit_paid_through_november_puts_one_month_on_decembers_pay_list(office: Office) -> None:
    moves = take_over(BENEFIT, lag=3), Move("wait", enter={"days": 30}), Move("draw-pay-list", at="payments")
    history = await play(office, *moves)
    assert [transfer.sum for transfer in history.player.bank.transfers] == [17300]
    assert await read_statement(office) == {"committed": 173000, "sent": 173000}


async def test_help_given_in_may_blocks_a_second_grant_that_year(office: Office) -> None:
    register = Move("register", at="counter direct", enter={"applicant.number": "person-1"}, name="B")
    world = await start(office, take_over(HELP), register)
    path = f"{COMMISSION}/determinations/{world.cases['B'].id}/grant"
    refused = await office.send(office.tokens["head"], "POST", path, json={"what": "hardship", "count": "1"})
    assert refused.status_code == 409
    assert (await world.fetch_state(world.cases["A"]))["number"] in refused.json()["detail"]


async def test_rest_of_partly_paid_help_is_paid_once(office: Office) -> None:
    history = await play(office, take_over(HELP | {"paid": "50000"}), Move("draw-pay-list", at="payments"))
    assert [transfer.sum for transfer in history.player.bank.transfers] == [36500]
    assert await read_statement(office) == {"committed": 86500, "sent": 86500}


async def test_expiring_list_says_whom_to_call(office: Office) -> None:
    world = await start(office)
    rows = [BENEFIT | {"number": f"person-{n}", "name": name, "old_number": None} for n, name in enumerate("CAB", 1)]
    await import_rows(office, *world.resolve([row | {"phone": "+77015550123"} for row in rows]))
    await office.system.settle()
    path, period = f"/api/notification/v1/expiring-benefits/{PROVIDER}", {"since": "2026-12-01", "until": "2026-12-31"}
    first = await office.find("official", path, **period, limit=1)
    items = first["items"] + (await office.find("official", path, **period, cursor=first["next"]))["items"]
    assert [(one["applicant"], one["phone"], one["has_no_cabinet"]) for one in items] == [
        (name, "+77015550123", True) for name in "ABC"
    ]


async def test_takeover_invents_nothing(office: Office) -> None:
    running = PERSON | {"of": "grant", "number": "firm-2"} | build_running_case("grant", "convene")
    moves = take_over(BENEFIT), take_over(CONTRACT, "B"), take_over(running | {"reached_on": "2026-10-07"}, "C")
    history = await play(office, *moves, Move("wait", enter={"days": 1}))
    world = history.player.world
    states = [await world.fetch_state(case) for case in world.cases.values()]
    assert [(state["messages"], state["escalations"]) for state in states] == [([], [])] * 3
    assert {entry["step"] for state in states for entry in state["timeline"]} == {"register"}
    assert [state["takeover"]["file"] for state in states] == ["old.xlsx"] * 3
    assert [step["overdue"] for step in states[2]["open"]] == [True]
    await history.player.bank.read_feed()
    feed = history.player.bank.events
    assert {event["type"].split(".")[-3] for event in feed} == {"case"}
    assert sum("taken_over_at" in event["data"] for event in feed) == 3
    assert await read_statement(office) == {"committed": 773000, "sent": 355700, "paid": 200000, "due": 417300}
    await inspect_installation(world)


async def test_time_limit_after_a_skipped_step_runs_from_the_stated_day(office: Office) -> None:
    row = PERSON | {"of": "benefit", "reached_on": "2026-10-20"} | build_running_case("benefit", "inquire")
    world = await start(office, take_over(row))
    assert [step["since"][:10] for step in (await world.fetch_state(world.cases["A"]))["open"]] == ["2026-10-20"]


@pytest.mark.parametrize("text", ["17/2026", "№ 17-2026"])
async def test_search_finds_the_old_number(office: Office, text: str) -> None:
    world = await start(office, take_over(BENEFIT), take_over(HELP | {"old_number": "170/2026"}, "B"))
    found = await office.command("official", f"{INTAKE}/applications/searches", {"sought": text})
    assert [item["id"] for item in found["items"]] == [world.cases["A"].id]


async def test_check_lists_every_problem_and_stores_nothing(office: Office) -> None:
    world = await start(office, take_over(BENEFIT))
    stored = len(office.system.network.published)
    preview = await check(
        world,
        BENEFIT | {"name": "Spelt Otherwise", "sum": "17 300,00"},
        BENEFIT | {"decided_on": "2026-04-20", "old_number": None},
        BENEFIT | {"number": "person-2", "paid_through": "2027-01-01", "iban": "KZ00", "old_number": None},
        HELP | {"number": make_valid_iin_or_bin("80010130000")},
        HELP | {"number": "person-3", "decided_on": "2027-05-12"},
        PERSON | {"of": "benefit"} | build_running_case("benefit", "decide"),
        CONTRACT | {"paid": "600001"},
        SPENDING,
        SPENDING,
        HELP | {"number": make_valid_iin_or_bin("80010130010"), "sum": "2000000"},
        BENEFIT | {"number": "person-4", "old_number": None, "first_month": "2025-03-01"},
        SPENDING | {"reference": f"To {make_valid_iin_or_bin('80010130020')}"},
        BENEFIT | {"number": "person-5", "old_number": None, "paid_through": None},
        BENEFIT | {"number": "person-6", "old_number": None, "sum": "432500"},
    )
    assert list_codes(preview["problems"]) == [
        (3, "number", "row-repeats-case"),
        (4, "iban", "no-bank-account"),
        (4, "paid_through", "row-month-too-late"),
        (5, "number", "row-is-own-claim"),
        (6, "decided_on", "row-day-in-future"),
        (7, "step", "step-cannot-be-taken-over"),
        (8, "paid", "row-paid-above-sum"),
        (10, "sum", "row-repeats-row"),
        (12, "first_month", "row-day-too-early"),
        (13, "reference", "spending-names-person"),
        (15, "sum", "row-sum-far-above-act"),
    ]
    assert (14, "paid_through", "row-has-arrears") in list_codes(preview["warnings"])
    assert {code for row, _, code in list_codes(preview["warnings"]) if row == 11} == {
        *("row-sum-differs-from-act", "row-names-official", "row-name-differs")
    }
    assert preview["totals"][0] == {
        "kind": "benefit",
        "rows": 2,
        "repeated": 1,
        "paid": "155700.00",
        "due": "190300.00",
    }
    assert len(office.system.network.published) == stored


async def test_calculated_benefit_takes_its_stated_sum_from_each_months_year(office: Office) -> None:
    """The simulated act pays from October to January."""
    preview = await check(await start(office), ASSISTANCE)
    assert (preview["totals"][0]["paid"], preview["totals"][0]["due"]) == ("116800.00", "116800.00")
    assert preview["budgets"] == [{"year": 2026, "sum": "175200.00"}, {"year": 2027, "sum": "58400.00"}]
    history = await play(
        office, take_over(ASSISTANCE), Move("wait", enter={"days": 30}), Move("draw-pay-list", at="payments")
    )
    assert [transfer.sum for transfer in history.player.bank.transfers] == [58400]
    assert await read_statement(office) == {"committed": 175200, "sent": 175200}


async def test_table_is_warned_that_a_formulas_sum_is_paid_every_month(office: Office) -> None:
    await start(office)
    table = "ИИН;ФИО;Вид помощи;Дата решения;Сумма;Выплачено по\n"
    table += f"{make_valid_iin_or_bin('90010130001')};Ким Ян;assistance;14.10.2026;175200;10.2026"
    matching = {"sheets": {"": {"defaults": {"service": build_edition("calculated").edition.code}}}}
    upload = {"data": {"matching": json.dumps(matching)}, "files": {"file": ("old.csv", table.encode())}}
    preview = (await office.send(office.tokens["official"], "POST", f"{IMPORTS}/tables/checks", **upload)).json()
    assert ("E", "sum-is-of-one-payment") in [(one["column"], one["code"]) for one in preview["warnings"]]


async def test_imported_assistance_bars_a_second_grant_for_its_months(office: Office) -> None:
    register = Move("register", at="counter calculated", enter={"applicant.number": "person-1"}, name="B")
    moves = register, Move("file-report", at="expertise B")
    world = await start(office, take_over(ASSISTANCE | {"decided_on": "2026-11-01"}), *moves)
    path = f"{COMMISSION}/determinations/{world.cases['B'].id}/grant"
    refused = await office.send(office.tokens["head"], "POST", path, json={"what": "assistance"})
    assert refused.json()["code"] == "given-already"


async def test_undoing_a_reduction_brings_the_imported_sum_back(office: Office) -> None:
    await play(
        office,
        take_over(ASSISTANCE),
        Move("recalculate-benefit", at="commission A", enter={"replace_stated": True, "announce": True}),
        Move("waive-hearing", by="applicant", at="intake A"),
        Move("recalculate-benefit", at="commission A", enter={"replace_stated": True, "announce": False}),
        Move("complain", by="applicant", at="intake A", enter={"about": "reduction"}),
        Move("satisfy-complaint", at="intake A"),
        Move("undo-reduction", at="commission A"),
    )
    assert await read_statement(office) == {"committed": 175200, "sent": 116800, "due": 58400}


async def test_recalculation_adds_no_month_after_the_imported_end(office: Office) -> None:
    """One person without an income gets the poverty line of 37,060, for October and November only."""
    world = await start(office)
    path = await import_rows(office, world.resolve(ASSISTANCE | {"sum": "20000", "last_month": "2026-11-01"}))
    await office.system.settle()
    [row] = (await office.find("official", path))["items"]
    answers = {"household.1.born": "1990-05-14", "household.1.income": "0", "conditional": "false"}
    body = {
        "since": "2026-10-01",
        "answers": answers,
        "reasons": "No income",
        "replace_stated": True,
        "total_confirmed": True,
    }
    await office.command("head", f"{COMMISSION}/determinations/{row['record']}/recalculations", body)
    await office.system.settle()
    assert (await read_statement(office))["committed"] == 2 * 37060
    [raised] = (await office.find("official", f"{PAYMENTS}/review"))["raised_benefits"]
    assert raised["application"] == row["record"]


async def test_death_in_an_imported_family_opens_a_review(office: Office) -> None:
    member = make_valid_iin_or_bin("90010130001")
    world = await start(office)
    path = await import_rows(office, world.resolve(ASSISTANCE | {"household": [{"number": member, "name": "Text"}]}))
    await office.system.settle()
    [row] = (await office.find("official", path))["items"]
    assert row["record"] not in str(await office.find("official", f"{COMMISSION}/benefit-reviews"))
    await office.command(
        "official", f"{PAYMENTS}/circumstances", {"number": member, "ground": "death", "since": "2026-10-20"}
    )
    await office.system.settle()
    assert row["record"] in str(await office.find("official", f"{COMMISSION}/benefit-reviews"))
    work = await office.system.nodes["commission"].begin_unit_of_work()
    case = await load_case(work, row["record"])
    assert (await propose_recalculation(work, case, await load_review(work, case))).since == date(2026, 11, 1)


async def test_first_answers_of_an_imported_month_are_not_expected_in_later_months(office: Office) -> None:
    world = await start(office)
    path = await import_rows(office, world.resolve(ASSISTANCE | {"sum": "20000"}))
    await office.system.settle()
    [row] = (await office.find("official", path))["items"]
    answers = {"household.1.born": "1990-05-14", "household.1.income": "0", "conditional": "false"}
    old_refusal = {"refused_work": "true", "refused_work_on": "2020-01-15"}
    for since, entered in (("2026-11-01", answers), ("2026-10-01", answers | old_refusal)):
        body = {
            "since": since,
            "answers": entered,
            "reasons": "No income",
            "replace_stated": True,
            "total_confirmed": True,
        }
        await office.command("head", f"{COMMISSION}/determinations/{row['record']}/recalculations", body)
        await office.system.settle()
    assert (await office.find("official", f"{COMMISSION}/benefit-reviews"))["items"] == []


async def test_family_is_unknown_until_a_clerk_enters_it(office: Office) -> None:
    """200,000 a quarter is above the poverty line for one person."""
    row = PERSON | {"of": "calculated"} | build_running_case("calculated", "income")
    world = await start(
        office, take_over(row), Move("file-report", at="expertise A", enter={"answers.income": "200000"})
    )
    case = world.cases["A"].id
    [advice] = await office.find("official", f"{COMMISSION}/applications/{case}/calculations")
    assert advice["outcome"] == "incomplete"
    assert "Enter the family" in (await office.open_page("official", f"/cases/{case}")).text
    assert "Entering the family" in (await office.open_page("official", "/work")).text
    work = await office.system.nodes["commission"].begin_unit_of_work()
    with pytest.raises(HouseholdUnknown):
        await require_ground_not_excluded(work, await load_case(work, case), "above-poverty-line", work.now)
    alone = {"project": {"household.1.born": "1990-05-14"}, "reason": "She lives alone"}
    await office.command("official", f"{INTAKE}/applications/{case}/corrections", alone)
    await office.system.settle()
    [advice] = await office.find("official", f"{COMMISSION}/applications/{case}/calculations")
    assert advice["outcome"] == "refuse"
    assert "Enter the family" not in (await office.open_page("official", f"/cases/{case}")).text


async def test_income_test_asks_for_an_imported_family(office: Office) -> None:
    world = await start(office, take_over(PERSON | {"of": "benefit"} | build_running_case("benefit", "income")))
    case = world.cases["A"].id
    page, path = f"/cases/{case}", f"/api/expertise/v1/applications/{case}/income"
    assert "Enter the family" in (await office.open_page("official", page)).text
    assert "lives alone" in (await office.open_page("official", f"{page}/compute-income")).text
    assert "household.0.number" in (await office.open_page("official", f"{page}/correct-registration")).text
    body = {"incomes": {"0": "200000"}, "findings": "Payslips", "lives_alone": False}
    refused = await office.send(office.tokens["official"], "POST", path, json=body)
    assert refused.json()["code"] == "household-not-entered"
    family = {"household": [{"number": make_valid_iin_or_bin("90010130001"), "name": "Text"}], "reason": "On file"}
    await office.command("official", f"{INTAKE}/applications/{case}/corrections", family)
    await office.system.settle()
    assert "Enter the family" not in (await office.open_page("official", page)).text
    await office.command("official", path, body | {"incomes": {"0": "200000", "1": "0"}})


async def test_family_entered_after_the_income_holds_the_vote_and_gives_a_task(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    player = (
        await play(office, take_over(PERSON | {"of": "benefit"} | build_running_case("benefit", "income")))
    ).player
    world = player.world
    case = world.cases["A"].id
    path = f"/api/expertise/v1/applications/{case}/income"

    async def has_task_after(route: str, body: Json) -> bool:
        await office.command("official", route, body)
        await office.system.settle()
        return "for the whole family" in (await office.open_page("official", "/work")).text

    assert not await has_task_after(path, {"incomes": {"0": "200000"}, "findings": "Payslips"})
    family = {"household": [{"number": make_valid_iin_or_bin("90010130001"), "name": "Text"}], "reason": "On file"}
    assert await has_task_after(f"{INTAKE}/applications/{case}/corrections", family)
    refusal = CandidateCommand("refuse-service", refuse_application, {})
    assert find_outdated_income_step(await world.load(world.cases["A"]))
    for command in ("convene", "call-roll", "discuss", "propose-help"):
        move, offer = await Progress(player).find_next_step(world.cases["A"], (command,))
        assert await player.play(replace(move, enter=await player.find_accepted_input(move, offer) or {}), offer)
        await player.play(Move("wait", enter={"days": 14}))
    [vote] = await world.fetch_offers("chair", "sitting A", lambda name: name == "vote")
    assert vote["blocked"]["fix"] == "The income must be corrected first."
    item = vote["href"].removesuffix("/votes")
    table = f"{item.partition('/items/')[0]}/results", {"items": [{"application": case, "votes": "for"}]}
    for actor, route, body in (
        ("chair", f"{item}/votes", {"choice": "for"}),
        ("official", f"{item}/decision", {"reasons": "Text"}),
        ("official", *table),
    ):
        assert (await office.send(office.tokens[actor], "POST", route, json=body)).json()[
            "code"
        ] == "income-misses-members"
    sitting_page = item.partition("/items/")[0].removeprefix(COMMISSION)
    for actor in ("chair", "official"):
        assert "The family changed after the income" in (await office.open_page(actor, sitting_page)).text
    with monkeypatch.context() as uncorrectable:
        uncorrectable.setattr(imported_household, "does_outcome_affect_later_steps", lambda *_: True)
        warned = warn_of_outdated_reports(await world.load(world.cases["A"]), refusal, "en")
        assert list(warned.summary_values) == ["other_family"]
    corrected = {"incomes": {"0": "200000", "1": "0"}, "findings": "Payslips", "reason": "The family"}
    assert not await has_task_after(f"{path}/corrections", corrected)
    assert "The family changed" not in (await office.open_page("chair", sitting_page)).text
    await office.command("chair", vote["href"], {"choice": "for"})
    warned = warn_of_outdated_reports(await world.load(world.cases["A"]), refusal, "en")
    assert len(warned.summary_values["corrected_later"]) == 1
    assert "other_family" not in warned.summary_values
    await player.play(Move("wait", enter={"days": 1}))
    monkeypatch.setattr(answer_corrections, "can_enter_imported_household", lambda _: True)  # as a form's rows can be
    for digits, name, is_other_person in (("90010130002", "Text", False), ("90010130003", "Other", True)):
        family["household"] = [{"number": make_valid_iin_or_bin(digits), "name": name}]
        assert not await has_task_after(f"{INTAKE}/applications/{case}/corrections", family)
        assert ("The family changed" in (await office.open_page("chair", sitting_page)).text) == is_other_person
    await office.command("official", *table)


async def test_months_beyond_the_act_are_named_with_their_sum(office: Office) -> None:
    [problem] = (await check(await start(office), BENEFIT | {"last_month": "2027-05-01"}))["problems"]
    assert "86500tenge" in "".join(problem["detail"].split()), "January to May, at 17,300 each"


@pytest.mark.parametrize("share_a_commit", [False, True])
@pytest.mark.parametrize("answers", [("paid-only", "no-bearing"), ("no-bearing", "paid-only")])
async def test_two_waiting_imports_count_a_rows_money_once(
    office: Office, answers: tuple[str, str], share_a_commit: bool
) -> None:
    await start(office)
    edition = build_edition("direct").edition
    table = "ИИН;ФИО;Вид помощи;Дата решения;Сумма;Выплачено по;Прочее\n"
    table += f"{make_valid_iin_or_bin('90010130001')};Ким Ян;taught-at-home;20.10.2026;4000;10.2026;второй ребёнок"
    defaults = {"service": edition.code}

    async def send(route: str, given: Json, **data: str) -> Json:
        data["matching"] = json.dumps({"sheets": {"": {"defaults": defaults}}, "answers": given})
        files = {"file": ("old.csv", table.encode())}
        return (await office.send(office.tokens["official"], "POST", IMPORTS + route, files=files, data=data)).json()

    [row] = (await send("/tables/checks", {}))["rows"]
    waiting = []
    for given in ({row["id"]: answer} for answer in answers):
        waiting.append((await send("/tables", given, digest=(await send("/tables/checks", given))["digest"]))["id"])
    page = (await office.open_page("colleague", f"/imports/{PROVIDER}/{waiting[answers.index('paid-only')]}")).text
    assert all(text in page for text in ("Ким Ян", "второй ребёнок", "Only what was paid"))
    for key in waiting:
        await office.command("colleague", f"{IMPORTS}/{key}/approval", {})
        if not share_a_commit:
            await office.system.settle()
    await office.system.settle()
    assert (await read_statement(office))["sent"] == 4000


@pytest.mark.parametrize(("end", "answer"), [("05.2027", "leave-out"), ("11.2026", None)])
async def test_only_a_row_with_a_problem_keeps_its_answer_with_another_period(
    office: Office, end: str, answer: str | None
) -> None:
    await start(office)

    async def preview_row(last_month: str, answers: Json) -> Json:
        table = (
            "ИИН;ФИО;Вид помощи;Дата решения;Сумма;Выплачено по;Период\n"
            f"{make_valid_iin_or_bin('90010130001')};Ким Ян;taught-at-home;20.10.2026;4000;10.2026;10.2026-{last_month}"
        )
        sheets = {"": {"defaults": {"service": build_edition("direct").edition.code}}}
        data = {"matching": json.dumps({"sheets": sheets, "answers": answers})}
        upload = {"data": data, "files": {"file": ("old.csv", table.encode())}}
        response = await office.send(office.tokens["official"], "POST", f"{IMPORTS}/tables/checks", **upload)
        return response.json()["rows"][0]

    seen = await preview_row(end, {})
    assert (await preview_row("12.2026", {seen["id"]: "leave-out"}))["answer"] == answer


async def test_second_official_sees_what_the_head_left_out(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """Ли Ия was paid 4,000 for October, and November and December are unpaid."""
    for module in (api, describing):
        monkeypatch.setattr(module, "ROWS_PER_BATCH", 1)
    await start(office)
    book = Workbook()
    for line in (
        "ИИН;ФИО;Вид помощи;Дата решения;Сумма;Выплачено по",
        f"{make_valid_iin_or_bin('90010130001')};Ким Ян;taught-at-home;20.10.2026;4000;10.2026",
        f"{make_valid_iin_or_bin('90010140002')};Ли Ия;taught-at-home;20.10.2026;4000;10.2026",
        f"{make_valid_iin_or_bin('90010130003')};Пак Ен;уголь;20.10.2026;9000;10.2026",
    ):
        book.worksheets[0].append(line.split(";"))
    book.create_sheet("Архив").append(["ИИН", "ФИО"])
    book.save(file := BytesIO())
    sheets = {"": {"defaults": {"service": build_edition("direct").edition.code}}, "Архив": {"skip": True}}
    matching: Json = {"sheets": sheets, "values": {"benefit": {"уголь": "-"}}}

    async def send(route: str, **data: str) -> Json:
        upload = {"data": data | {"matching": json.dumps(matching)}, "files": {"file": ("old.xlsx", file.getvalue())}}
        return (await office.send(office.tokens["official"], "POST", IMPORTS + route, **upload)).json()

    matching["answers"] = {(await send("/tables/checks"))["rows"][1]["id"]: "leave-out"}
    key = (await send("/tables", digest=(await send("/tables/checks"))["digest"]))["id"]
    found = await office.find("colleague", f"{IMPORTS}/{key}")
    left_out = found["left_out"]
    assert (found["pages"], left_out["rows"], left_out["paid"], left_out["due"]) == (2, 2, "4000.00", "8000.00")
    for page, texts in ((1, ("Архив", "Ли Ия")), (2, ("Пак Ен · уголь", "were not worked out"))):
        shown = (await office.open_page("colleague", f"/imports/{PROVIDER}/{key}?page={page}")).text
        assert all(text in shown for text in texts)
    await office.command("colleague", f"{IMPORTS}/{key}/approval", {})
    await office.system.settle()
    found = await office.find("colleague", f"{IMPORTS}/{key}")
    assert (found["left_out"], len(found["items"])) == (None, 1)


async def test_contracts_page_offers_to_order_the_rest_and_shows_no_empty_payment(office: Office) -> None:
    world = await start(office, take_over(CONTRACT | {"paid": "0"}))
    page = (await office.open_page("official", f"/cases/{world.cases['A'].id}")).text
    assert "/set-contract-account" in page
    assert "Recorded as paid" not in page
    assert "/record-contract-return" not in page


async def test_contract_with_a_corrected_date_is_noticed(office: Office) -> None:
    world = await start(office, take_over(CONTRACT | {"decision_number": "№ 7"}))
    corrected = CONTRACT | {"decided_on": "2026-06-02"}
    numbered, unnumbered = await check(world, corrected | {"decision_number": "7"}), await check(world, corrected)
    assert list_codes(numbered["problems"]) == [(2, "number", "row-differs-from-imported")]
    assert list_codes(unnumbered["problems"]) == [(2, "decision_number", "contract-may-be-repeated")]
    other_year = await check(world, CONTRACT | {"decided_on": "2025-06-01", "decision_number": "7"})
    assert list_codes(other_year["problems"]) == [(2, "decision_number", "contract-may-be-repeated")]
    second = await check(world, corrected | {"decision_number": "8"})
    assert (second["new"], list_codes(second["warnings"])) == (1, [(2, "number", "row-resembles-another")])


async def test_contract_is_held_from_its_vote_and_in_the_votes_year(office: Office) -> None:
    row = PERSON | {"of": "grant", "number": "firm-1"} | build_running_case("grant", "convene")
    world = (await play(office, take_over(row), until="ending")).player.world
    case = await world.load(world.cases["A"])
    [vote] = [event for event in case.events.values() if isinstance(event.body, ApplicationDecided)]
    earlier = [one for one in case.events.values() if one.source == "intake" or one.position < vote.position]

    def find_contract(outcome: str) -> HeldContract | None:
        body = vote.body.model_copy(update={"step": vote.step.model_copy(update={"outcome": outcome}), "sum": "7000"})
        changed = CaseEvent(vote.id, vote.source, vote.version, vote.name, body)
        return find_claim(case.copy_with_events([*earlier, changed])).contract

    assert find_contract("granted") == HeldContract("", Decimal(7000), 2026)
    assert find_contract("refused") is None


async def test_spending_with_another_reference_counts_once(office: Office) -> None:
    world = await start(office)
    first, second, unnamed = world.resolve([SPENDING | {"reference": "1"}, SPENDING | {"reference": "2"}, SPENDING])
    paths = [await import_rows(office, first), await import_rows(office, unnamed)]
    await office.system.settle()
    assert sum([(await office.find("official", path))["skipped"] for path in paths]) == 1
    assert await read_statement(office) == {"committed": 1000000, "sent": 1000000}
    assert list_codes((await check(world, second))["problems"]) == [(2, "sum", "spending-may-be-imported")]
    assert await import_rows(office, first, second)
    await office.system.settle()
    assert await read_statement(office) == {"committed": 2000000, "sent": 2000000}
    assert list_codes((await check(world, first, unnamed))["problems"]) == [(3, "sum", "spending-may-be-imported")]


async def test_spending_that_is_reversed_before_commission_learns_of_it_is_not_counted(office: Office) -> None:
    world = await start(office)
    path = await import_rows(office, world.resolve(SPENDING))
    # Only intake runs, so commission receives the spending together with its reversal.
    while busy := [loop for loop in office.system.loops if loop.has_work and loop.name.startswith("intake")]:
        await busy[0].take_turn()
    await reverse_spending(office, path)
    await office.system.settle()
    assert await read_statement(office) == {}
    assert Decimal((await office.find("official", f"{COMMISSION}/budgets/{PROVIDER}/2026"))["reserved"]) == 0


async def test_reversed_spending_leaves_the_statement(office: Office) -> None:
    world = await start(office)
    path = await import_rows(office, world.resolve(SPENDING))
    await office.system.settle()
    assert await read_statement(office) == {"committed": 1000000, "sent": 1000000}
    await reverse_spending(office, path)
    await office.system.settle()
    assert await read_statement(office) == {}


async def test_imported_benefit_is_stopped_by_a_death_that_was_recorded_before(office: Office) -> None:
    """March to November were paid. November is owed, and December is not due."""
    death = {"number": "person-1", "ground": "death", "since": "2026-11-01"}
    await play(office, Move("tell-circumstance", at="payments", enter=death), take_over(BENEFIT))
    assert await read_statement(office) == {"committed": 155700, "sent": 155700, "owed": 17300}


async def test_implausible_sums_are_noticed_and_charged_to_their_years(office: Office) -> None:
    competition = CONTRACT | {"of": "competition"}
    preview = await check(
        await start(office),
        competition | {"sum": "60000000"},
        competition | {"number": "firm-2", "sum": "2000000"},
        SPENDING | {"sum": "100000000", "spent_on": "2025-04-01"},
        SPENDING | {"sum": "600"},
        BENEFIT | {"sum": "4325"},
        HELP | {"number": "person-2", "sum": "30"},
    )
    assert list_codes(preview["problems"]) == [(2, "sum", "row-sum-far-above-act")]
    assert list_codes(preview["warnings"]) == [
        (3, "sum", "row-sum-differs-from-act"),
        (4, "sum", "row-sum-unusual"),
        (5, "sum", "row-sum-unusual"),
        (7, "sum", "row-sum-unusual"),
    ]
    assert preview["budgets"] == [{"year": 2025, "sum": "100000000.00"}, {"year": 2026, "sum": "2043880.00"}]


async def test_family_benefit_granted_here_is_noticed_for_a_member(office: Office) -> None:
    enter = {"applicant.number": "person-1", "household": ["person-2"]}
    register = Move("register", at="counter direct", enter=enter, name="A")
    world = await start(office, register)
    path = f"{COMMISSION}/determinations/{world.cases['A'].id}/grant"
    await office.command("head", path, {"what": "low-income"})
    await office.system.settle()
    preview = await check(world, HELP | {"benefit": "low-income", "number": "person-2"})
    assert list_codes(preview["problems"]) == [(2, "number", "row-repeats-case")]


async def test_family_gets_its_benefit_once(office: Office) -> None:
    def build_row(applicant: int, *members: int) -> Json:
        household = [{"number": make_valid_iin_or_bin(f"9001013000{one}"), "name": "Text"} for one in members]
        number = make_valid_iin_or_bin(f"9001013000{applicant}")
        return HELP | {"benefit": "low-income", "number": number, "household": household}

    world = await start(office)
    await import_rows(office, *world.resolve([build_row(1, 2)]))
    await office.system.settle()
    preview = await check(world, build_row(2), build_row(3, 1), build_row(4, 5), build_row(5))
    assert [(row, code) for row, _, code in list_codes(preview["problems"])] == [
        (2, "row-repeats-case"),
        (3, "row-repeats-case"),
        (5, "row-repeats-row"),
    ]


async def test_budget_that_an_import_opened_is_still_to_be_entered(office: Office) -> None:
    await play(office, take_over(HELP | {"decided_on": "2025-05-12"}))
    [budget] = (await office.find("official", f"{COMMISSION}/new-year/2025"))["budgets"]
    assert not budget["is_set"]
    await office.command("official", f"{COMMISSION}/budgets/{PROVIDER}/2025", {"amount": "0"}, "PUT")
    assert (await office.find("official", f"{COMMISSION}/new-year/2025"))["budgets"][0]["is_set"]


@pytest.mark.parametrize("failpoint", variations(FAILPOINTS, always=FAILPOINTS[:1]))
async def test_two_imports_with_a_crash_double_nothing(office: Office, monkeypatch, failpoint: str) -> None:
    monkeypatch.setattr(domain, "ROWS_PER_BATCH", 2)
    world = await start(office)
    rows = world.resolve([BENEFIT, HELP, SPENDING])
    paths = [await import_rows(office, *rows), await import_rows(office, *reversed(rows))]
    office.system.failpoint = failpoint
    await office.system.settle()
    imports = [await office.find("official", path) for path in paths]
    assert [one["state"] for one in imports] == ["finished"] * 2
    assert sum(one["skipped"] for one in imports) == 3
    assert await import_rows(office, *rows) is None
    for path in (f"/payments/{PROVIDER}/review", f"/imports/{PROVIDER}"):
        assert "Of these rows, not imported" in (await office.open_page("official", path)).text
    assert await read_statement(office) == {"committed": 1259500, "sent": 1242200, "due": 17300}


async def test_import_needs_a_second_official_whom_no_row_names(office: Office) -> None:
    world = await start(office)
    body = build_body(world.resolve(BENEFIT | {"number": make_valid_iin_or_bin("80010130010")}))
    path = f"{IMPORTS}/{(await office.command('official', IMPORTS, body))['id']}"
    await office.system.settle()
    assert await read_statement(office) == {}
    for official in ("official", "colleague"):
        refused = await office.send(office.tokens[official], "POST", f"{path}/approval")
        assert refused.json()["code"] == "import-needs-another-official"
    [row] = (await office.find("substitute", path))["items"]
    assert (row["stated"]["old_number"], len(row["titles"])) == ("17/2026", 2)
    assert [one["state"] for one in await office.find("substitute", IMPORTS, waiting=True)] == ["awaiting-approval"]
    await office.command("substitute", f"{path}/approval", {})
    await office.system.settle()
    [line] = (await office.find("auditor", f"{PAYMENTS}/review"))["imports"]
    assert (line["by"], line["second_official"], line["officials"], line["due"]) == (
        "Official",
        "Substitute",
        1,
        "17300.00",
    )
    assert not (await office.system.nodes["intake"].vault.load_keys([UUID(line["id"])])).has_key(UUID(line["id"]))


@pytest.mark.parametrize(
    "row",
    variations([BENEFIT, CONTRACT, ASSISTANCE, PERSON | build_running_case("direct", "determine")], always=[BENEFIT]),
    ids=lambda r: r["kind"],
)
async def test_reversed_row_can_be_imported_again(office: Office, row: Json) -> None:
    world = await start(office, take_over(row), Move("reverse-takeover", at="intake A", lag=5))
    assert await read_statement(office) == {}
    assert (await office.find("official", PAYMENTS))["contracts"] == 0
    assert (await office.find("auditor", f"{PAYMENTS}/review"))["imports"][0]["reversals"] == 1
    await inspect_installation(world)
    assert await import_rows(office, world.resolve(row | {"iban": "account-2"}))


async def test_reversal_waits_for_a_second_official(office: Office) -> None:
    world = await start(office, take_over(HELP))
    [found], case = await office.find("official", IMPORTS), world.cases["A"].id
    reversal = f"{IMPORTS}/{found['id']}/reversals/{case}"
    for decision, statement in (("rejection", {"committed": 86500, "sent": 86500}), ("approval", {})):
        await office.command("official", f"{INTAKE}/applications/{case}/takeover/reversal", {"reason": "Typo"})
        refused = await office.send(office.tokens["official"], "POST", f"{reversal}/approval")
        assert refused.json()["code"] == "reversal-needs-another-official"
        assert len(await office.find("colleague", IMPORTS, waiting=True)) == 1
        await office.command("colleague", f"{reversal}/{decision}", {})
        await office.system.settle()
        assert await read_statement(office) == statement
    assert await office.find("colleague", IMPORTS, waiting=True) == []


async def test_imported_account_is_not_marked_as_changed(office: Office) -> None:
    unpaid = take_over(BENEFIT | {"paid_through": "2026-10-01"})
    world = await start(office, unpaid, Move("draw-pay-list", at="payments", hold=True))
    [request] = await world.list_waiting_requests()
    [line] = (await office.find("colleague", f"{COMMISSION}/confirmations/{request['id']}"))["lines"]
    assert not line["account_changed"]


async def test_history_approves_a_waiting_reversal(office: Office) -> None:
    await play(office, take_over(CONTRACT), Move("reverse-takeover", at="intake A"), until="inspection")
    assert await read_statement(office) == {}


WAITING_COMMANDS = [
    (CONTRACT, Move("record-contract-return", at="commission A", enter={"reference": "PP-7"})),
    (CONTRACT, Move("set-contract-account", at="commission A", enter={"iban": "account-2"})),
    (BENEFIT, Move("name-account", at="benefit A", enter={"iban": "account-2"})),
    (BENEFIT, Move("record-sent-back", at="benefit A")),
]


@pytest.mark.parametrize(("row", "command"), variations(WAITING_COMMANDS, always=WAITING_COMMANDS[:2]))
async def test_reversal_outdates_a_waiting_request(office: Office, row: Json, command: Move) -> None:
    reversal = Move("reverse-takeover", at="intake A")
    world = await start(office, take_over(row), replace(command, hold=True), reversal)
    [request] = await world.list_waiting_requests()
    path = f"{COMMISSION}/confirmations/{request['id']}"
    refused = await office.send(office.tokens["colleague"], "POST", f"{path}/approval", json={"reference": "17"})
    assert refused.json()["code"] == "confirmation-outdated"
    await office.command("colleague", f"{path}/rejection", {"reason": "The row was reversed"})
    assert (await office.find("colleague", path))["state"] == "rejected"
    assert await read_statement(office) == {}


async def test_waiting_lifting_outlasts_a_reversal(office: Office) -> None:
    """The circumstance stops nothing of the help given in May, so it leaves the row reversible."""
    circumstance = {"number": "person-1", "ground": "moved-away"}
    told = Move("tell-circumstance", at="payments", enter=circumstance | {"since": "2026-11-02"})
    lifted = Move("lift-circumstance", at="payments", enter=circumstance)
    reversal = Move("reverse-takeover", at="intake A")
    world = await start(office, take_over(HELP), told, replace(lifted, hold=True), reversal)
    [request] = await world.list_waiting_requests()
    path = f"{COMMISSION}/confirmations/{request['id']}"
    await office.command("colleague", f"{path}/approval", {})
    assert (await office.find("colleague", path))["state"] == "confirmed"


async def test_row_cannot_be_reversed_after_a_payment(office: Office) -> None:
    world = await start(office, take_over(BENEFIT | {"paid_through": "2026-10-01"}))
    await office.command("official", f"{PAYMENTS}/pay-lists", {})
    [request] = await world.list_waiting_requests()
    await office.command("head", f"{COMMISSION}/confirmations/{request['id']}/approval", {})
    path = f"{INTAKE}/applications/{world.cases['A'].id}/takeover/reversal"
    await office.command("official", path, {"reason": "Intake has not heard of the payment"})
    await decide_waiting_reversals(office)
    await office.system.settle()
    assert await read_statement(office) == {"committed": 173000, "sent": 155700, "due": 17300}
    refused = await office.send(office.tokens["official"], "POST", path, json={"reason": "Typo"})
    assert refused.json()["code"] == "takeover-already-acted-on"
    [found] = await office.find("official", IMPORTS)
    assert not (await office.find("official", f"{IMPORTS}/{found['id']}"))["items"][0]["is_reversible"]


async def test_row_that_a_pay_list_left_out_can_be_reversed(office: Office) -> None:
    row = BENEFIT | {"paid_through": "2026-10-01"}
    moves = take_over(row | {"iban": None}), take_over(row | {"number": "person-2", "old_number": None}, "B")
    world = await start(
        office, *moves, Move("draw-pay-list", at="payments"), Move("reverse-takeover", at="intake A", lag=5)
    )
    assert "PaymentHeld" in [row.type for row in office.system.network.published]
    assert await read_statement(office) == {"committed": 173000, "sent": 155700, "due": 17300}
    await inspect_installation(world)


@pytest.mark.parametrize("place", variations(REACHABLE_STEPS, always=["benefit determine", "calculated income"]))
async def test_running_case_can_be_finished(office: Office, place: str) -> None:
    kind, step = place.split()
    number = "firm-1" if kind in CONTRACT_KINDS else "person-1"
    row = PERSON | {"of": kind, "number": number} | build_running_case(kind, step)
    world = await start(office, take_over(row, lag=2))
    assert [opened["step"] for opened in (await world.fetch_state(world.cases["A"]))["open"]] == [step]
    enter_project = Move("correct-registration", at="intake A", enter={"project": PROJECT})
    history = await play(office, take_over(row), *([enter_project] if kind == "innovation" else []), until="ending")
    ended = (await history.player.world.load(history.player.world.cases["A"])).progress.ended
    assert ended.outcome == "assistance" if step == "determine" else ended.ending_event.step


@pytest.mark.parametrize(
    "row", variations([BENEFIT | {"sum": "4325"}, CONTRACT, ASSISTANCE], always=[CONTRACT]), ids=lambda row: row["kind"]
)
async def test_complaint_leads_to_a_successor_that_pays_only_the_rest(office: Office, row: Json) -> None:
    complaint = Move("complain", by="applicant", at="intake A"), Move("satisfy-complaint", at="intake A")
    history = await play(office, take_over(row | {"decided_on": "2026-10-20"}), *complaint, until="inspection")
    assert list(history.player.world.cases) == ["A", "A2"]


async def test_stop_claims_back_months_that_were_paid_before_the_takeover(office: Office) -> None:
    stop = Move("stop-payments", at="benefit A", enter={"ground": "moved-away", "since": "2026-10-15"})
    await play(office, take_over(BENEFIT), stop)
    assert (await read_statement(office))["owed"] == 34600


async def test_month_paid_before_the_takeover_can_come_back(office: Office) -> None:
    await play(office, take_over(BENEFIT), Move("record-sent-back", at="benefit A"), until="inspection")
    assert (await read_statement(office))["returned"] >= 17300


async def test_erasure_keeps_the_totals_of_given_help(office: Office) -> None:
    world = await start(office, take_over(HELP | {"old_number": "5"}), Move("wait", enter={"days": 2200}))
    await office.command("operator", f"{INTAKE}/persons/{world.cases['A'].applicant}/erasure", {})
    await office.system.settle()
    assert (await world.load(world.cases["A"])).registered.old_record is None
    assert await read_statement(office) == {"committed": 86500, "sent": 86500}
