"""What becomes of a call's money and of its lots when winners decline or complain, with real successors."""

import json
from decimal import Decimal

import pytest

from reglament.client.client import Answered
from shared.case.money.payment_orders import find_payment_order_of_case
from shared.contracts.canonical import canonical
from shared.procedure.editions import PublishedEdition, parse_edition
from shared.procedure.playability import check_cases_can_be_completed
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.competitions import Call, replace_call_money
from tests.journeys.installation import Installation
from tests.journeys.successors import COMMISSION, INTAKE, Chain
from tests.support.law_today import build_competition, local_time
from tests.support.variations import exhaustive_case

pytestmark = pytest.mark.usefixtures("paper_sittings")


async def sign_contract(chain: Chain, day: str) -> None:
    await chain.play(*({"do": "sign-contract", "at": f"{day} 16:00", "party": p} for p in ("applicant", "provider")))


async def list_templates(chain: Chain, application: str) -> list[str]:
    state = await (await chain.driver.get_applicant_client()).get(f"/api/cabinet/v1/applications/{application}")
    return [message["template"] for message in state["messages"]]


async def open_call(installation: Installation, name: str) -> Call:
    """Open a call of 1,200,000 tenge."""
    return await Call.open(installation, replace_call_money(build_competition(name), "1200000"))


async def test_declined_money_goes_to_the_next_and_the_decliner_cannot_claim_it_back(
    installation: Installation,
) -> None:
    """The ceiling of 300 MCI is 1,297,500. When the first declines, the second takes 900,000, and 300,000 are left."""
    call = await open_call(installation, "declined")
    with pytest.raises(Answered, match="sum-above-ceiling"):
        await call.apply(amount="1297500.01")
    first, second = await call.apply(2, amount="1000000"), await call.apply(3, amount="900000")
    await call.rank("2026-03-19", {first.application: 15, second.application: 15}, first, second)
    await first.play({"do": "decline", "at": "2026-03-20 10:00"})
    assert (await call.get_money())["free"] == "1200000.00"
    await second.cancel_refusal("2026-03-26 10:00")  # the call closed on 13 March
    assert await call.rank("2026-03-27", {}, second) == [("15.00", "900000.00")]
    assert (await call.get_money())["free"] == "300000.00"

    declined = first.application
    assert (await first.cancel_on_complaint("2026-03-30 10:00"))["succession"]["least"] is None
    assert "lapsed-grant-cancelled" in await list_templates(first, declined)
    assert await call.close_ranking("2026-03-31", {}, first) == [("15.00", "money-ran-out")]
    assert (await call.get_money())["free"] == "300000.00"


async def grant_less_than_asked(installation: Installation, name: str, *losing_sums: str) -> tuple[Call, list[Chain]]:
    """Grant the first applicant 1,000,000 of 1,200,000, and refuse the others. 200,000 are free."""
    call = await open_call(installation, name)
    chains = [await call.apply(amount=amount) for amount in ("1200000", *losing_sums)]
    await chains[0].set_budget(Decimal(1_200_000))
    totals = {chain.application: 20 - place for place, chain in enumerate(chains)}
    await call.rank("2026-03-19", totals, *chains, first_sum="1000000")
    assert (await call.get_money())["free"] == "200000.00"
    return call, chains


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


async def test_too_small_a_signed_grant_is_made_up_from_the_calls_money(installation: Installation) -> None:
    call, [winner] = await grant_less_than_asked(installation, "signed")
    await sign_contract(winner, "2026-03-19")
    await winner.cancel_on_complaint("2026-03-20 10:00")
    assert await call.rank("2026-03-26", {}, winner) == [("20.00", "1200000.00")]
    await sign_contract(winner, "2026-03-27")
    order = find_payment_order_of_case(await installation.load_case("commission", winner.application))
    assert (order and order.sum, (await call.get_money())["free"]) == ("200000.00", "0.00")


@pytest.mark.parametrize(("official", "route"), [("clerk", "withdrawal"), exhaustive_case("head", "annulment")])
async def test_successor_that_ends_undecided_frees_the_sum_that_was_kept_for_it(
    installation: Installation, official: str, route: str
) -> None:
    call, [winner, _] = await grant_less_than_asked(installation, route, "1000000")
    await winner.cancel_on_complaint("2026-03-20 10:00")
    body = {"reason": "-"} if route == "annulment" else {}
    await winner.send(official, f"{INTAKE}/applications/{winner.application}/{route}", **body)
    await installation.wait_until_consistent(winner.application)
    money = await call.get_money()
    assert (money["free"], [entry["fits"] for entry in money["line"]]) == ("1200000.00", [True])
    assert await winner.get_reserved() == "0.00"


async def test_head_closes_an_unsigned_contract_and_frees_its_sum_unless_it_is_contested(
    installation: Installation,
) -> None:
    call, [winner] = await grant_less_than_asked(installation, "closed")
    await call.stage.move_demo_clock(local_time("2026-04-20 10:00"))
    applicant, path = (
        await winner.driver.get_applicant_client(),
        f"{INTAKE}/applications/{winner.application}/complaints",
    )
    filed = await applicant.command(path, {"text": "Сома аз."})
    await installation.wait_until_consistent(winner.application)
    closure = f"{COMMISSION}/contracts/{winner.application}/closure"
    assert await winner.send_refused("head", closure, reason="-") == "contract-contested"
    await applicant.command(f"{path}/{filed['id']}/withdrawal", {})
    await installation.wait_until_consistent(winner.application)
    await winner.send("head", closure, reason="-")
    assert (await call.get_money())["free"] == "1200000.00"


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
