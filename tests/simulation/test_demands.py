"""Reports and demands, with dates and sums worked out from the rules. Every history begins on Monday 2 November 2026."""

import re
from dataclasses import replace
from decimal import Decimal

import pytest

from shared.case.obligations.grant import get_earlier_obligations
from tests.simulation.ending import Ending
from tests.simulation.history import load_history
from tests.simulation.inspection import verify_installation
from tests.simulation.invariants import audit
from tests.simulation.moves import Move
from tests.simulation.office import COMMISSION, INTAKE, Office
from tests.simulation.paid_grant import PAID_BENEFIT, PAID_CONTRACT, PAID_INNOVATION, Grant

pytestmark = pytest.mark.server


async def test_demands_never_exceed_what_is_kept_and_outlive_a_quashed_revocation(office: Office) -> None:
    grant = await Grant.start(office, PAID_CONTRACT)
    await grant.do("record-voluntary-contract-return", "commission A", sum="50000")
    await grant.do("intend-demand", sum="100000")
    await grant.hear_and_decide()
    assert not await grant.attempt("record-voluntary-contract-return", "commission A")
    assert not await grant.attempt("intend-demand", sum="450000.01")
    await grant.do("intend-demand", sum="200000")
    await grant.hear_and_decide()
    assert await grant.audit_debt() == 300_000
    assert await grant.read_next_step() == "repay"

    await grant.do("intend-revocation")
    await grant.hear_and_decide("revoke-grant")
    assert await grant.audit_debt() == 550_000
    await grant.do("complain", by="applicant", about="revocation")
    await grant.do("satisfy-complaint")
    assert await grant.player.play(Move("reverse-contract-entry", at="commission A", nth=1))  # The voluntary return
    assert grant.player.bank.received["A"] == 600_000
    assert await grant.audit_debt() == 300_000
    demanded = [event for event in grant.player.bank.events if "repayment.demanded" in event["type"]]
    assert [event["data"]["sum"] for event in demanded] == ["100000.00", "200000.00"]
    await Ending(grant.player).finish()


async def test_quashed_demand_is_refunded_after_a_second_official_agrees(office: Office) -> None:
    grant = await Grant.start(office, PAID_CONTRACT)
    await grant.do("intend-demand", sum="100000")
    await grant.hear_and_decide()
    await grant.do("record-contract-repayment", "commission A", sum="40000")
    await grant.do("complain", by="applicant", about="demand")
    assert await grant.player.play(Move("satisfy-complaint", at="intake A", hold=True))
    assert await grant.audit_debt() == 60_000
    assert await grant.read_next_step() != "repay"
    assert not await grant.attempt("confirm-request", "request 1")

    await grant.do("confirm-request", "request 1", "colleague")
    assert await grant.audit_debt() == 0
    await Ending(grant.player).finish()
    assert [transfer.sum for transfer in grant.player.bank.transfers] == [40_000]
    await verify_installation(grant.player.world)


async def test_accepted_reports_end_the_obligation(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.wait(29)
    assert await grant.read_next_step() == "report"
    await grant.report("0")
    assert await grant.read_tasks() == ["review_obligation"]
    await grant.do("accept-report")
    assert not await grant.attempt("hand-in-report", by="applicant")  # The next period has not begun.
    assert not await grant.attempt("extend-obligation", until="2026-12-30")
    await grant.do("extend-obligation", until="2027-02-06")  # A Saturday
    assert await grant.read_reviews() == [("met", "2026-12-31"), ("due", "2027-02-08")]

    await grant.wait(42)
    await grant.do("excuse-obligation")
    await grant.do("reopen-obligation")
    await grant.report("0")
    await grant.do("accept-report")
    assert [state for state, _ in await grant.read_reviews()] == ["met", "met"]
    assert await grant.read_tasks() == []


async def test_breach_stops_a_benefit_until_the_demand_is_withdrawn(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.wait(29)
    await grant.report("5000")
    assert not await grant.attempt("accept-report")
    assert (await grant.read_review())["return_to_close"] is None
    assert await grant.read_next_step() == "review-report"
    await grant.do("record-breach")
    assert await grant.read_tasks() == ["decide_breach"]
    assert not await grant.attempt("intend-demand-for-breach", sum="5000.01")
    await grant.do("intend-demand-for-breach", sum="5000", stop_since="2026-12-01")
    await grant.hear_and_decide()
    assert await grant.audit_debt() == 5000
    assert await grant.read_reviews() == [("settled", "2026-12-31")]
    assert not await grant.attempt("draw-pay-list", "payments")

    await grant.do("record-return", "benefit A", sum="2000")
    await grant.do("withdraw-demand")
    assert await grant.audit_debt() == 0
    assert Decimal((await grant.read(f"{COMMISSION}/entitlements/{{}}"))["due"]) == 33_727 + 2000
    await Ending(grant.player).finish()
    await verify_installation(grant.player.world)


async def test_report_is_missed_only_after_its_request_was_delivered(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.wait(29)
    await grant.wait(42)
    assert not await grant.attempt("intend-demand-for-breach", sum="5000")
    while await grant.attempt("record-hand-over", "notification A", way="in-person", on="2027-01-12"):
        pass
    await grant.wait(14)  # The tenth working day has not ended.
    assert not await grant.attempt("intend-demand-for-breach", sum="5000")
    await grant.wait(1)
    await grant.do("intend-demand-for-breach", sum="5000")

    await grant.report("0")
    await grant.do("waive-hearing", by="applicant")
    assert not await grant.attempt("demand-repayment")
    await grant.do("drop-revocation")
    assert await grant.audit_debt() == 0


async def test_successor_keeps_the_reviews_and_days_of_the_earlier_case(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.report("0")
    await grant.do("accept-report")
    await grant.do("extend-obligation", until="2027-03-02")
    await grant.win_complaint()
    for command, service in (("file-report", "expertise"), ("grant-service", "commission"), ("notify", "notification")):
        await grant.do(command, f"{service} A2")
    await grant.do("excuse-obligation", "intake A2")
    assert await grant.read_reviews("A2") == [("met", "2026-12-31"), ("excused", "2027-03-02")]
    assert await grant.read_reviews() == [("met", "2026-12-31"), ("lapsed", "2027-03-02")]


async def test_successor_does_not_demand_the_same_misuse_again(office: Office) -> None:
    grant = await Grant.start(office, PAID_INNOVATION)
    await grant.report_spending("450000")
    await grant.do("record-breach")
    await grant.do("record-voluntary-contract-return", "commission A", sum="30000")
    await grant.do("intend-demand-for-breach")
    await grant.hear_and_decide()
    [(_, day)] = await grant.read_reviews()
    await grant.wait(7)
    await grant.win_complaint()
    await grant.do("withdraw", "intake A2", "applicant")
    assert await grant.read_reviews("A2") == [("settled", day)]

    await grant.do("complain", by="applicant", about="demand")
    await grant.do("satisfy-complaint")
    assert await grant.read_reviews("A2") == [("due", day)]
    await grant.report_spending("450000", "intake A2")
    await grant.do("record-breach", "intake A2")
    assert not await grant.attempt("intend-demand-for-breach", "intake A2", sum="120000.01")
    await grant.do("intend-demand-for-breach", "intake A2", sum="120000")
    await verify_installation(grant.player.world)


async def test_larger_successor_asks_for_a_report_but_counts_the_earlier_demand(office: Office) -> None:
    lowering = Move("propose-sum", at="sitting A", item="A", enter={"sum": "500000", "reason": "Text"})
    grant = await Grant.start(office, [*PAID_INNOVATION[:11], lowering, *PAID_INNOVATION[11:]])
    await grant.report_spending("450000")
    await grant.do("record-breach")
    await grant.do("intend-demand-for-breach", sum="50000")
    await grant.hear_and_decide()
    await grant.win_complaint()
    for move in (*PAID_INNOVATION[1:11], replace(lowering, enter={"sum": "600000"}), *PAID_INNOVATION[11:]):
        assert await grant.player.play(replace(move, at=move.at.replace(" A", " A2"), item=move.item and "A2")), move
    await grant.report_spending("530000", "intake A2")
    await grant.do("record-breach", "intake A2")
    [review] = (await grant.read(f"{INTAKE}/applications/{{}}/obligations", "A2"))["reviews"]
    assert review["repay"] == "20000.00"


async def test_report_is_accepted_while_the_unspent_rest_is_back(office: Office) -> None:
    grant = await Grant.start(office, PAID_INNOVATION)
    await grant.do("intend-demand", sum="100000")
    await grant.hear_and_decide()
    await grant.do("record-contract-repayment", "commission A", sum="100000")
    await grant.report_spending("450000")
    assert not await grant.attempt("accept-report")
    review = await grant.read_review()
    assert (review["shows_breach"], review["return_to_close"]["sum"]) == (True, "50000.00")
    assert await grant.read_next_step() == "return-money"
    *_, message = (await grant.read("/api/notification/v1/applications/{}"))["messages"]
    assert (message["template"], re.sub(r"\D", "", message["text"])) == ("return-asked", "50000")
    await grant.wait(20)  # The executor's ten working days would have passed.
    assert await grant.read_current_tasks() == []
    await grant.do("record-voluntary-contract-return", "commission A", sum="50000")
    assert await grant.read_current_tasks() == [("review_obligation", False)]
    review = await grant.read_review()
    assert (review["shows_breach"], review["return_to_close"]) == (False, None)
    assert await grant.read_next_step() == "review-report"
    assert await grant.send_plain_breach() == "nothing-left-to-return"
    await grant.do("accept-report")
    assert await grant.read_next_step() == "closed"

    await grant.do("withdraw-demand")
    assert "review_obligation" in await grant.read_tasks()


async def test_breach_that_no_formula_finds_leads_to_a_hearing(office: Office) -> None:
    grant = await Grant.start(office, PAID_INNOVATION)
    await grant.report_spending("600000")
    assert await grant.send_plain_breach() == "report-shows-no-breach"
    await grant.do("record-breach")
    assert await grant.read_tasks() == ["decide_breach"]
    assert not await grant.attempt("intend-demand-for-breach", sum="600000.01")
    await grant.do("intend-demand-for-breach", sum="250000")
    await grant.hear_and_decide()
    assert await grant.audit_debt() == 250_000


async def test_returned_saving_does_not_settle_a_breach_beyond_it(office: Office) -> None:
    grant = await Grant.start(office, PAID_INNOVATION)
    await grant.report_spending("599000")
    await grant.do("record-breach", beyond_calculation=True)
    await grant.do("record-voluntary-contract-return", "commission A", sum="1000")
    review = await grant.read_review()
    assert (review["state"], review["return_to_close"]) == ("breached", None)
    await grant.do("intend-demand-for-breach", sum="599000")


async def test_papers_show_the_calculation_and_what_came_back_since(office: Office) -> None:
    grant = await Grant.start(office, PAID_INNOVATION)
    await grant.report_spending("450000")
    await grant.do("record-breach")
    await grant.do("intend-demand-for-breach")
    await grant.do("record-voluntary-contract-return", "commission A", sum="30000")
    announcement = await grant.read_latest_paper("grant-announcement")
    await grant.hear_and_decide()
    demand = await grant.read_latest_paper("demand")
    for text in (announcement, demand):
        assert "Назначенная сумма: 600 000" in text
        assert "К возврату: 150 000 (600 000 − 450 000)" in text
        assert "определил руководитель" not in text
    assert "Вычитается" not in announcement
    assert "Вычитается уже возвращённое или потребованное: 30 000 тенге" in demand


async def test_papers_show_the_executors_reason_for_a_sum_that_the_head_states(office: Office) -> None:
    grant = await Grant.start(office, PAID_INNOVATION)
    await grant.report_spending("600000")
    await grant.do("record-breach", reason="No job was created")
    await grant.do("intend-demand-for-breach", sum="250000", reasons="The contract is broken")
    text = await grant.read_latest_paper("grant-announcement")
    assert "Что показала проверка отчёта No job was created" in text
    assert "Сумму определил руководитель" in text
    assert "оставшегося за вами: 600 000 тенге" in text


async def test_papers_of_a_stop_name_the_missed_report_and_the_paid_months(office: Office) -> None:
    grant = await Grant.start(office, [*PAID_BENEFIT, Move("cabinet", item="A")])
    await grant.wait(29)
    await grant.wait(42)
    await grant.do("intend-demand-for-breach", sum="5000", stop_since="2026-11-02")
    text = await grant.read_latest_paper("grant-announcement")
    assert "Отчёт не сдан. Последний день для него: 31 декабря 2026 года" in text
    assert "Из прекращаемых месяцев оплачены: ноябрь 2026" in text


async def test_demand_names_the_account_that_was_typed_for_the_contract(office: Office) -> None:
    typed = {"requisites.provider.account": "KZ86125KZT5004100100", "requisites.provider.bin": "100140000003"}
    completion = Move("complete-contract", at="commission A", enter=typed)
    grant = await Grant.start(office, [*PAID_INNOVATION[:20], completion, *PAID_INNOVATION[20:]])
    await grant.do("intend-demand", sum="1000")
    await grant.hear_and_decide()
    assert "БИН 100140000003. Счёт (ИИК): KZ86125KZT5004100100." in await grant.read_latest_paper("demand")


async def test_erasure_blanks_what_a_successor_inherited(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.do("record-voluntary-return", "benefit A", sum="100")
    await grant.report("5000")
    await grant.do("record-breach")
    await grant.do("intend-demand-for-breach", sum="4900", stop_since="2026-11-02")
    await grant.hear_and_decide()
    await grant.do("record-return", "benefit A", sum="33627")
    await grant.win_complaint()
    await grant.do("withdraw", "intake A2", "applicant")
    world = grant.player.world
    assert get_earlier_obligations(await world.load(world.cases["A2"])).taken_back
    await grant.erase()
    assert not get_earlier_obligations(await world.load(world.cases["A2"])).taken_back


async def test_voluntary_return_waits_until_a_successors_decision_is_final(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.win_complaint()
    await grant.do("file-report", "expertise A2")
    await grant.do("grant-service", "commission A2")
    assert not await grant.attempt("record-voluntary-return", "benefit A2", sum="100")
    path = f"{COMMISSION}/entitlements/{grant.player.world.cases['A2'].id}/returns"
    official = grant.player.world.get_token("official", "benefit A2")
    refused = await office.send(official, "POST", path, json={"sum": "100", "reference": "PP-1", "voluntary": True})
    assert refused.json()["code"] == "not-told-yet"

    await grant.do("notify", "notification A2")
    await grant.do("record-voluntary-return", "benefit A2", sum="100")
    await audit(grant.player)


async def test_debt_under_a_successors_contract_is_not_set_off_against_a_returned_payment(office: Office) -> None:
    """The successor raises 150,000 to 180,000. The payee must end with that less the demand of 20,000."""
    moves = load_history("complainant-gets-the-proposed-sum")
    again = [replace(move, at=f"{move.at}2", item=move.item and "A2") for move in moves[6:20]]
    grant = await Grant.start(office, moves + again)
    assert await grant.player.play(Move("bank", nth=0, enter={"outcome": "returned"}))
    await grant.do("record-contract-payment", "commission A2")
    await grant.do("intend-demand", "intake A2", sum="20000")
    await grant.do("record-voluntary-contract-return", "commission A2", sum="300")
    await grant.do("waive-hearing", "intake A2", "applicant")
    await grant.do("demand-repayment", "intake A2")
    [chain] = await audit(grant.player)
    assert [(Decimal(case.contract["due"]), case.owed) for case in chain] == [(150_000, 0), (0, 19_700)]

    await Ending(grant.player).finish()
    assert grant.player.bank.received["A"] == 180_000 - 300
    await grant.do("record-contract-repayment", "commission A2", sum="19700")
    [chain] = await audit(grant.player, is_final=True)
    assert (grant.player.bank.received["A"], [case.owed for case in chain]) == (160_000, [0, 0])
