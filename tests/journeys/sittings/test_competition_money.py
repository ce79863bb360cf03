"""What becomes of a call's money and of its lots when winners decline or complain, with real successors.

The commission's own tests prove the rules of the exhaustive tests here, with successors that they deliver themselves.
"""

import json
from decimal import Decimal

import pytest

from shared.case.money.payment_orders import find_payment_order_of_case
from shared.contracts.canonical import canonical
from shared.procedure.editions import PublishedEdition, parse_edition
from shared.procedure.playability import check_cases_can_be_completed
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.competitions import Call, replace_call_money
from tests.journeys.installation import Installation
from tests.journeys.successors import COMMISSION, INTAKE, Chain
from tests.support.law_today import build_competition

pytestmark = pytest.mark.usefixtures("paper_sittings")


async def sign_contract(chain: Chain, day: str) -> None:
    await chain.play(*({"do": "sign-contract", "at": f"{day} 16:00", "party": p} for p in ("applicant", "provider")))


async def list_templates(chain: Chain, application: str) -> list[str]:
    state = await (await chain.driver.get_applicant_client()).get(f"/api/cabinet/v1/applications/{application}")
    return [message["template"] for message in state["messages"]]


async def open_call(installation: Installation, name: str) -> Call:
    """Open a call of 1,200,000 tenge."""
    return await Call.open(installation, replace_call_money(build_competition(name), "1200000"))


async def grant_less_than_asked(installation: Installation, name: str, *losing_sums: str) -> tuple[Call, list[Chain]]:
    """Grant the first applicant 1,000,000 of 1,200,000, and refuse the others. 200,000 are free."""
    call = await open_call(installation, name)
    chains = [await call.apply(amount=amount) for amount in ("1200000", *losing_sums)]
    await chains[0].set_budget(Decimal(1_200_000))
    totals = {chain.application: 20 - place for place, chain in enumerate(chains)}
    await call.rank("2026-03-19", totals, *chains, first_sum="1000000")
    assert (await call.get_money())["free"] == "200000.00"
    return call, chains


@pytest.mark.exhaustive
async def test_decliner_who_complains_is_promised_no_sum(installation: Installation) -> None:
    call, [winner] = await grant_less_than_asked(installation, "declined")
    state, declined = await winner.play({"do": "decline", "at": "2026-03-20 10:00"}), winner.application
    assert (state["status"]["code"], state["result"]["event"]) == ("declined", "ContractDeclined")
    assert (await call.get_money())["free"] == "1200000.00"
    assert (await winner.cancel_on_complaint("2026-03-30 10:00"))["succession"]["least"] is None
    assert "lapsed-grant-cancelled" in await list_templates(winner, declined)


async def test_decliner_is_promised_no_sum_once_a_voted_calls_money_is_limited(installation: Installation) -> None:
    edition = json.loads(build_competition("limited-later").text)
    del edition["procedure"]["body"]["scores"], edition["procedure"]["calls"]["announced"][0]["tenge"]
    call = await Call.open(installation, parse_edition(canonical(edition)))
    winner = await call.apply(amount="1000000")
    steps = ("draw-protocol", "sign-protocol", "approve-protocol", "notify", "decline")
    await winner.play(
        {"do": "convene", "at": "2026-03-16 10:00", "sitting": "2026-03-19 10:00"},
        {"do": "sit", "at": "2026-03-19 10:00"},
        {"do": "decide", "at": "2026-03-19 11:00", "in_favour": 5, "against": 0},
        *({"do": step, "at": f"2026-03-19 1{hour}:00"} for hour, step in enumerate(steps, 2)),
    )
    declined = winner.application
    await call.publish_money("400000")
    assert (await winner.cancel_on_complaint("2026-03-30 10:00"))["succession"]["least"] is None
    assert "lapsed-grant-cancelled" in await list_templates(winner, declined)


async def test_complaint_closes_the_waiting_contract_and_keeps_its_sum_for_the_successor(
    installation: Installation,
) -> None:
    call, [winner, loser] = await grant_less_than_asked(installation, "waiting", "1000000")
    old = winner.application
    assert (await winner.cancel_on_complaint("2026-03-20 10:00"))["succession"]["least"] == "1000000.00"
    assert (await winner.get("head", f"{COMMISSION}/contracts/{old}"))["state"] == "closed"
    assert {"contract-closed-for-successor", "grant-cancelled"} <= {*await list_templates(winner, old)}
    money = await call.get_money()
    assert (money["free"], [entry["fits"] for entry in money["line"]]) == ("200000.00", [False])
    assert await winner.get_reserved() == "1000000.00"

    await loser.cancel_refusal("2026-03-20 11:00")
    assert await call.rank("2026-03-26", {}, winner, loser) == [("20.00", "1200000.00"), ("19.00", "money-ran-out")]
    await sign_contract(winner, "2026-03-27")
    order = find_payment_order_of_case(await installation.load_case("commission", winner.application))
    assert (order and order.sum, (await call.get_money())["free"]) == ("1200000.00", "0.00")
    assert await winner.get_reserved() == "1200000.00"


@pytest.mark.exhaustive
async def test_sum_that_is_kept_for_a_successor_stands_when_the_money_is_lowered(installation: Installation) -> None:
    call, [winner] = await grant_less_than_asked(installation, "lowered")
    await winner.cancel_on_complaint("2026-03-20 10:00")
    await call.publish_money("200000")
    assert await call.rank("2026-03-26", {}, winner) == [("20.00", "1000000.00")]
    money = await call.get_money()
    assert (money["reserved"], money["free"]) == ("1000000.00", "0.00")


@pytest.mark.exhaustive
async def test_too_small_a_signed_grant_is_made_up_from_the_calls_money(installation: Installation) -> None:
    call, [winner] = await grant_less_than_asked(installation, "signed")
    await sign_contract(winner, "2026-03-19")
    await winner.cancel_on_complaint("2026-03-20 10:00")
    assert await call.rank("2026-03-26", {}, winner) == [("20.00", "1200000.00")]
    await sign_contract(winner, "2026-03-27")
    order = find_payment_order_of_case(await installation.load_case("commission", winner.application))
    assert (order and order.sum, (await call.get_money())["free"]) == ("200000.00", "0.00")


@pytest.mark.exhaustive
async def test_successor_that_ends_undecided_frees_the_sum_that_was_kept_for_it(installation: Installation) -> None:
    call, [winner, _] = await grant_less_than_asked(installation, "withdrawal", "1000000")
    await winner.cancel_on_complaint("2026-03-20 10:00")
    await winner.send("clerk", f"{INTAKE}/applications/{winner.application}/withdrawal")
    await installation.wait_until_consistent(winner.application)
    money = await call.get_money()
    assert (money["free"], [entry["fits"] for entry in money["line"]]) == ("1200000.00", [True])
    assert await winner.get_reserved() == "0.00"


def build_lots(name: str) -> PublishedEdition:
    """Return a competition for market stalls, in which nobody asks for money."""
    edition = json.loads(build_competition(name).text)
    procedure = edition["procedure"]
    procedure["body"]["scores"]["winners"] = {"one_for": "lot", "among": 2}
    form = procedure["form"]["project"]
    form["required"], form["properties"] = ["title", "lot"], {"title": form["properties"]["title"]}
    form["properties"]["lot"] = {"type": "string", "examples": ["Stall 1"]}
    del procedure["asks"]
    for call in procedure["calls"]["announced"]:
        del call["tenge"]
    published = parse_edition(canonical(edition))
    assert check_cases_can_be_completed(published.edition.procedure) == []
    return published


@pytest.mark.exhaustive
@pytest.mark.typesets
async def test_lot_has_one_contract_whoever_declines_and_complains(installation: Installation) -> None:
    call = await Call.open(installation, build_lots("lots"))
    first, second = [await call.apply(lot="Stall 1") for _ in range(2)]
    await call.rank("2026-03-19", {first.application: 18, second.application: 15}, first, second)
    await first.play({"do": "decline", "at": "2026-03-20 10:00"})
    await second.cancel_refusal("2026-03-20 11:00")
    assert await call.rank("2026-03-26", {}, second) == [("15.00", None)]

    await first.cancel_on_complaint("2026-03-27 09:00")
    await second.cancel_on_complaint("2026-03-27 09:10")
    assert await call.rank("2026-03-30", {}, first, second) == [("18.00", "lot-won-by-another"), ("15.00", None)]
    await sign_contract(second, "2026-03-31")
    assert find_payment_order_of_case(await installation.load_case("commission", second.application)) is None
    head = await call.stage.get_client("head")
    _, file = await head.file(f"{COMMISSION}/contracts/{second.application}/paper")
    text = extract_pdf_text(file)
    assert ("Stall 1" in text, "Сумма" in text, "Грантополучатель" in text) == (True, False, False)
