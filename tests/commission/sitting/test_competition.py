"""A commission ranks a call by points, and grants from the top as far as the call's money goes."""

from collections.abc import AsyncIterator
from datetime import timedelta
from uuid import UUID

import pytest

from services.commission.payments.journal.subscription import get_journal
from services.commission.sitting.competition.contest import CompetitionEntry
from services.commission.sitting.model.refusals import ProtocolAlreadyApproved
from services.notification.cabinet.standing import StandingResponse, describe_competition_result
from services.notification.cabinet.succession import (
    describe_predecessor_and_successor_cases,
    select_message_about_cancelled_decision,
)
from shared.case.money.payment_orders import find_payment_order_of_case
from shared.contracts.successors import DecisionCancelled, HeldGrant
from tests.commission.competitions import CALL_CLOSES, JURY, Competition, open_competition, split_total
from tests.commission.office import ASEL, BOLAT, CHINGIZ, EXECUTOR, FARIDA, HEAD, CommissionDriver
from tests.commission.races import run_with_concurrent_commit
from tests.documents.pdf_text import extract_pdf_text
from tests.support.waiting import TEST_TIMEOUT_SECONDS


@pytest.fixture
async def competition(shared_office: CommissionDriver) -> AsyncIterator[Competition]:
    yield await open_competition(shared_office)
    shared_office.grants.clear()


async def rank_five(competition: Competition) -> tuple[str, list[UUID]]:
    """Rank A to E. C came a day after B, and one member steps aside from D."""
    sums = {"1297500.00": 0, "1000000.00": 1, "900000.00": 2, "600000.00": 0, "500000.00": 0}
    a, b, c, d, e = applications = [await competition.apply(amount, day) for amount, day in sums.items()]
    sitting = await competition.begin_sitting(e, d, c, b, a)
    await competition.office.post_ok(CHINGIZ, f"/sittings/{sitting}/items/{d}/recusals/{CHINGIZ}", reason="a friend")
    await competition.enter_points(
        sitting, {a: (18, 17, 16), b: (15, 15, 14), c: (16, 14, 14), d: (12, 13), e: (9, 10, 10)}
    )
    closed = await competition.close(sitting)
    assert closed.is_success, closed.text
    return sitting, applications


async def test_ranking_waits_for_an_outdated_income(competition: Competition, monkeypatch: pytest.MonkeyPatch) -> None:
    application = await competition.apply("500000.00", 0)
    sitting = await competition.begin_sitting(application)
    await competition.enter_points(sitting, {application: (15, 15, 15)})
    with monkeypatch.context() as outdated:
        outdated.setattr("services.commission.sitting.competition.handlers.find_outdated_income_step", lambda _: True)
        assert (await competition.close(sitting)).json()["code"] == "income-misses-members"
    assert (await competition.close(sitting)).is_success


async def test_ranking_stops_at_the_first_sum_that_does_not_fit_and_a_declined_grant_goes_to_the_next(
    competition: Competition,
) -> None:
    office = competition.office
    sitting, (a, b, c, d, e) = await rank_five(competition)
    assert await competition.get_results(a, b, c, d, e) == [
        ("17.00", 1, "1297500.00"),
        ("14.67", 2, "1000000.00"),
        ("14.67", 3, "money-ran-out"),
        ("12.50", 4, "money-ran-out"),
        ("9.67", 5, "below-threshold"),
    ]
    assert (await competition.get_decision(e)).reasons.text == (
        "Заявление набрало 9,67 балла и заняло 5-е место. Это ниже проходного балла (10)."
    )
    assert (await competition.get_ranking(sitting, BOLAT))["left"] == "702500.00"
    call = await competition.get_call()
    assert (call["earmarked"], call["reserved"]) == ("2297500.00", "0.00")
    assert describe_competition_result(await office.load_case(a)) is None
    assert StandingResponse.model_validate(describe_competition_result(await office.load_case(c))).is_preliminary
    await competition.finish(sitting)
    standing = StandingResponse.model_validate(describe_competition_result(await office.load_case(c)))
    assert (standing.points, standing.place, standing.is_preliminary) == ("14.67", 3, False)
    call = await competition.get_call()
    assert (call["earmarked"], call["reserved"], call["free"]) == ("0.00", "2297500.00", "702500.00")
    assert [(entry["place"], entry["fits"]) for entry in call["line"]] == [(3, False), (4, False)]

    await office.post_ok(b, f"/contracts/{b}/decline")
    call = await competition.get_call()
    assert call["free"] == "1702500.00"
    assert [(UUID(entry["application"]), entry["fits"], entry["state"]) for entry in call["line"]] == [
        (c, True, "refused"),
        (d, True, "refused"),
    ]
    second_d, second_c = await competition.cancel_decision(d), await competition.cancel_decision(c)
    second = await competition.begin_sitting(second_d, second_c)
    scored = await office.post_refused(ASEL, f"/sittings/{second}/items/{second_d}/points", points=split_total(20))
    assert scored == "points-are-kept"
    assert (await competition.close(second)).is_success
    assert await competition.get_results(second_c, second_d) == [("14.67", 3, "900000.00"), ("12.50", 4, "600000.00")]
    call = await competition.get_call()
    assert (call["free"], call["line"]) == ("202500.00", [])
    first = await competition.get_ranking(sitting)
    assert (first["granted"], first["left"]) == ("1297500.00", "202500.00")
    assert await office.post_refused(FARIDA, f"/sittings/{sitting}/ranking") == ProtocolAlreadyApproved.code()


async def test_member_sees_only_their_own_points_until_the_ranking_is_closed(competition: Competition) -> None:
    office, application = competition.office, await competition.apply("100000.00")
    sitting = await competition.begin_sitting(application)
    item = f"/sittings/{sitting}/items/{application}"
    assert await office.post_refused(ASEL, f"{item}/points", points={"need": 11, "plan": 0}) == "points-out-of-range"
    assert await office.post_refused(ASEL, f"{item}/points", points={"need": 1}) == "points-do-not-match-criteria"
    assert await office.post_refused(ASEL, f"{item}/votes", choice="for") == "decided-by-points"
    for member, total in ((ASEL, 3), (ASEL, 19), (BOLAT, 12)):
        await office.post_ok(member, f"{item}/points", points=split_total(total))
    row = {"application": application, "member": BOLAT, "points": split_total(20)}
    assert await office.post_refused(FARIDA, f"/sittings/{sitting}/points", rows=[row]) == "points-already-given"

    (own,) = (await office.get_json(BOLAT, f"/sittings/{sitting}/points"))["items"]
    assert own["points"] == {"need": 6, "plan": 6}
    assert [(await competition.get_ranking(sitting, reader))["rows"] for reader in (BOLAT, HEAD)] == [[], []]
    (seen,) = (await competition.get_ranking(sitting))["rows"]
    assert (seen["points"], seen["awaited"]) == ("15.50", [str(CHINGIZ)])
    assert (await competition.close(sitting)).json()["code"] == "points-missing"
    assert (await competition.close(sitting, silent=[CHINGIZ])).is_success
    assert len((await competition.get_ranking(sitting, BOLAT))["rows"][0]["sheets"]) == 2
    assert await office.post_refused(CHINGIZ, f"{item}/points", points=split_total(1)) == "item-decided"


async def test_closing_names_everything_that_the_call_still_lacks(competition: Competition) -> None:
    office, first = competition.office, await competition.apply("100000.00")
    await competition.publish(closes="2026-03-20T18:00:00")
    admitted, on_its_way = await competition.apply("100000.00", day=13), await competition.register("100000.00")
    sitting = await competition.begin_sitting(first, present=JURY[:2])
    await office.post_ok(BOLAT, f"/sittings/{sitting}/items/{first}/recusals/{BOLAT}", reason="a friend")
    obstacles = [obstacle["code"] for obstacle in (await competition.get_ranking(sitting))["obstacles"]]
    assert obstacles == ["call-still-open", "applications-missing", "items-without-quorum"]
    assert (await competition.close(sitting)).json()["code"] == "call-still-open"

    office.clock.at = CALL_CLOSES + timedelta(days=7)
    detail = (await competition.close(sitting)).json()["detail"]
    assert detail.index(competition.numbers[admitted]) < detail.index(competition.numbers[on_its_way])
    for application in (admitted, await competition.admit(on_its_way)):
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/items", application=application)
    await office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/roll-call", present=JURY, reason="came late")
    await competition.enter_points(sitting, {first: (12,), admitted: (14, 14, 14), on_its_way: (13, 13, 13)})
    await office.post_ok(CHINGIZ, f"/sittings/{sitting}/items/{first}/points", points=split_total(12))
    assert (await competition.close(sitting)).is_success
    assert [place for _, place, _ in await competition.get_results(first, admitted, on_its_way)] == [3, 1, 2]


@pytest.mark.typesets
async def test_one_corrected_score_ranks_the_whole_call_again_and_reopens_the_protocol(
    competition: Competition,
) -> None:
    office = competition.office
    await office.put(HEAD, f"/budgets/{competition.provider}/2026", amount="3000000")
    sitting, (a, b, c, d, e) = await rank_five(competition)
    await office.draft_protocol(sitting)
    correction = {"member": BOLAT, "points": split_total(15), "reason": "misread"}
    await office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/{c}/points", **correction)
    assert await competition.get_results(b, c) == [("14.67", 3, "money-ran-out"), ("15.00", 2, "900000.00")]
    assert await office.get_refused(FARIDA, f"/sittings/{sitting}/protocol") == "no-protocol"
    assert (await office.get_event_names(a)).count("ApplicationDecided") == 1

    await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{e}/added-points", points=6, reason="lives in a village")
    assert await competition.get_results(e, c, d) == [
        ("15.67", 2, "500000.00"),
        ("15.00", 3, "900000.00"),
        ("12.50", 5, "money-ran-out"),
    ]
    assert (await competition.get_call())["free"] == "302500.00"
    await office.draft_protocol(sitting)
    protocol = extract_pdf_text((await office.get_ok(HEAD, f"/sittings/{sitting}/protocol/paper")).content)
    assert protocol.index("17,00") < protocol.index("15,67") < protocol.index("12,50")
    annex = extract_pdf_text((await office.get_ok(HEAD, f"/sittings/{sitting}/items/{e}/paper")).content)
    assert all(text in annex for text in ("9,67", "15,67", "lives in a village"))
    assert "17,00" not in annex


async def test_edition_that_lowers_the_money_stops_the_protocol_until_the_call_is_ranked_again(
    competition: Competition,
) -> None:
    office = competition.office
    sitting, (_, b, *_) = await rank_five(competition)
    await competition.publish(tenge="2000000")
    assert await office.post_refused(FARIDA, f"/sittings/{sitting}/protocol") == "call-money-exceeded"
    assert (await competition.get_ranking(sitting))["is_outdated"]
    assert (await competition.close(sitting)).is_success
    assert await competition.get_results(b) == [("14.67", 2, "money-ran-out")]
    await competition.finish(sitting)
    await competition.publish(tenge="1000000")
    call = await competition.get_call()
    assert (call["reserved"], call["free"]) == ("1297500.00", "0.00")


async def test_successor_does_not_overtake_a_better_application_that_still_waits(competition: Competition) -> None:
    sitting, (_, _, _, d, e) = await rank_five(competition)
    await competition.finish(sitting)
    second_d = await competition.cancel_decision(d)
    second_e = await competition.cancel_decision(e, after_complaint=True)
    await competition.rank({second_d: (), second_e: (16, 16, 16)})
    assert await competition.get_results(second_d, second_e) == [
        ("12.50", 5, "money-ran-out"),
        ("16.00", 2, "500000.00"),
    ]


async def test_complainant_who_is_scored_lower_keeps_the_earlier_points(competition: Competition) -> None:
    application = await competition.apply("100000.00")
    await competition.finish(await competition.rank({application: (9, 9, 9)}))
    successor = await competition.cancel_decision(application, after_complaint=True)
    await competition.rank({successor: (2, 2, 2)})
    assert await competition.get_results(successor) == [("9.00", 1, "below-threshold")]


async def test_complainant_gets_the_proposed_sum_in_every_ranking(competition: Competition) -> None:
    application = await competition.register("1000000.00", after_complaint=True, held=HeldGrant(sum="600000.00"))
    sitting = await competition.begin_sitting(await competition.admit(application))
    await competition.office.post_ok(FARIDA, f"/sittings/{sitting}/items/{application}/proposal", sum="700000")
    await competition.enter_points(sitting, {application: (15, 15, 15)})
    for money, granted in (("2000000", "700000.00"), ("650000", "600000.00"), ("700000", "700000.00")):
        await competition.publish(tenge=money)
        assert (await competition.close(sitting)).is_success
        assert await competition.get_results(application) == [("15.00", 1, granted)]


async def test_complainant_falls_back_to_the_held_sum_when_the_money_is_lowered(competition: Competition) -> None:
    application = await competition.register("900000.00", after_complaint=True, held=HeldGrant(sum="400000.00"))
    sitting = await competition.rank({await competition.admit(application): (15, 15, 15)})
    assert await competition.get_results(application) == [("15.00", 1, "900000.00")]
    await competition.publish(tenge="500000")
    assert (await competition.get_ranking(sitting))["is_outdated"]
    assert (await competition.close(sitting)).is_success
    assert not (await competition.get_ranking(sitting))["is_outdated"]
    assert await competition.get_results(application) == [("15.00", 1, "400000.00")]
    assert (await competition.get_call())["free"] == "100000.00"
    await competition.publish(tenge="200000")
    assert (await competition.close(sitting)).is_success
    assert await competition.get_results(application) == [("15.00", 1, "400000.00")]
    assert (await competition.get_call())["free"] == "0.00"
    await competition.publish(tenge="900000")
    assert (await competition.get_ranking(sitting))["is_outdated"]
    assert (await competition.close(sitting)).is_success
    assert await competition.get_results(application) == [("15.00", 1, "900000.00")]
    await competition.finish(sitting)


async def test_voting_bodys_call_counts_the_cases_that_were_filed_before_its_money_was_stated(
    competition: Competition,
) -> None:
    office, procedure = competition.office, competition.edition["procedure"]
    del procedure["body"]["scores"], procedure["calls"]["announced"][0]["tenge"]
    await competition.publish()
    first, second = [await competition.apply("1000000.00") for _ in range(2)]
    sitting = await competition.begin_sitting(first, second)
    for application in (first, second):
        await office.discuss_item(sitting, application)
        for member in JURY:
            await office.post_ok(member, f"/sittings/{sitting}/items/{application}/votes", choice="for")
    await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{first}/decision", reasons="-")
    await competition.publish(tenge="1999999.99")
    assert (await competition.get_call())["free"] == "999999.99"
    calls = await office.get_json(HEAD, "/calls")
    assert [call["free"] for call in calls if call["procedure"] == competition.procedure] == ["999999.99"]
    closing = f"/sittings/{sitting}/items/{second}/decision"
    assert await office.post_refused(FARIDA, closing, reasons="-") == "call-money-exceeded"


async def test_limit_that_is_set_after_a_won_complaint_does_not_refuse_the_guaranteed_sum(
    competition: Competition,
) -> None:
    office, procedure = competition.office, competition.edition["procedure"]
    del procedure["body"]["scores"], procedure["calls"]["announced"][0]["tenge"]
    await competition.publish(code="autumn")

    async def grant(application: UUID) -> None:
        sitting = await competition.begin_sitting(application)
        await office.discuss_item(sitting, application)
        for member in JURY:
            await office.post_ok(member, f"/sittings/{sitting}/items/{application}/votes", choice="for")
        await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{application}/decision", reasons="-")
        await competition.approve_protocol(sitting)
        await office.notify_applicant(application, "granted")

    await grant(first := await competition.apply("1000000.00"))
    await office.post_ok(first, f"/contracts/{first}/decline")
    successor = await competition.satisfy_complaint(first)
    await competition.publish(tenge="400000")
    await grant(successor)
    assert (await office.get_json(HEAD, f"/calls/{competition.procedure}/autumn"))["reserved"] == "1000000.00"


async def test_voting_bodys_call_without_money_limits_no_grant(competition: Competition) -> None:
    office, procedure = competition.office, competition.edition["procedure"]
    del procedure["body"]["scores"], procedure["calls"]["announced"][0]["tenge"]
    await competition.publish(code="summer")
    applications = [await competition.apply("1200000.00") for _ in range(3)]  # more than the spring call's money
    sitting = await competition.begin_sitting(*applications)
    for application in applications:
        await office.discuss_item(sitting, application)
        for member in JURY:
            await office.post_ok(member, f"/sittings/{sitting}/items/{application}/votes", choice="for")
        await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{application}/decision", reasons="-")
    assert [(await office.load_case(application)).awarded for application in applications] == ["1200000.00"] * 3


async def test_concurrent_sittings_do_not_exceed_the_money(competition: Competition) -> None:
    """Editions with different rules cannot share an agenda, so their sittings can be closed at the same time."""
    await competition.publish(tenge="1500000")
    first = await competition.apply("1000000.00")
    competition.edition["procedure"]["body"]["scores"]["at_least"] = 11
    await competition.publish()
    second = await competition.apply("1000000.00")
    sittings = [await competition.begin_sitting(application) for application in (first, second)]
    for sitting, application in zip(sittings, (first, second), strict=True):
        await competition.enter_points(sitting, {application: (15, 15, 15)})
    slow, quick = sittings
    responses = await run_with_concurrent_commit(competition.close(slow), lambda: competition.close(quick))
    assert all(closed.is_success for closed in responses)
    assert sorted(result for _, _, result in await competition.get_results(first, second) if result) == [
        "1000000.00",
        "money-ran-out",
    ]


async def publish_lots(competition: Competition) -> None:
    """Turn the competition into one for market stalls, in which nobody asks for money."""
    procedure = competition.edition["procedure"]
    procedure["body"]["scores"]["winners"] = {"one_for": "lot", "among": 2}
    form = procedure["form"]["project"]
    form["required"] = ["title", "lot"]
    form["properties"] = {"title": form["properties"]["title"], "lot": {"type": "string"}}
    del procedure["asks"], procedure["calls"]["announced"][0]["tenge"]
    await competition.publish()


async def test_each_lot_has_one_winner_where_no_money_is_asked_for(competition: Competition) -> None:
    await publish_lots(competition)
    a, b, c = [await competition.apply(None, lot=lot) for lot in ("Stall 1", "stall  1", "Stall 2")]
    sitting = await competition.rank({a: (11, 11, 11), b: (12, 12, 12), c: (20, 20, 20)})
    assert await competition.get_results(a, b, c) == [
        ("11.00", 2, "lot-won-by-another"),
        ("12.00", 1, None),
        ("20.00", 1, "too-few-competitors"),
    ]
    await competition.office.draft_protocol(sitting)


@pytest.mark.typesets
async def test_lot_has_one_contract_whoever_declines_and_complains(competition: Competition) -> None:
    office = competition.office
    await publish_lots(competition)
    first, second = [await competition.apply(None, lot="Stall 1") for _ in range(2)]
    await competition.finish(await competition.rank({first: (18, 18, 18), second: (15, 15, 15)}))
    await office.post_ok(first, f"/contracts/{first}/decline")
    second = await competition.cancel_decision(second)
    await competition.finish(await competition.rank({second: ()}))
    assert await competition.get_results(second) == [("15.00", 2, None)]

    first = await competition.satisfy_complaint(first)
    await competition.finish(await competition.rank({first: ()}))
    assert await competition.get_results(first) == [("18.00", 1, "lot-won-by-another")]

    first, second = await competition.satisfy_complaint(first), await competition.satisfy_complaint(second)
    await competition.finish(await competition.rank({first: (), second: ()}))
    assert await competition.get_results(first, second) == [("18.00", 1, "lot-won-by-another"), ("15.00", 2, None)]
    await competition.sign_contract(second)
    assert find_payment_order_of_case(await office.load_case(second)) is None
    text = extract_pdf_text((await office.get_ok(HEAD, f"/contracts/{second}/paper")).content)
    assert ("Stall 1" in text, "Сумма" in text, "Грантополучатель" in text) == (True, False, False)


async def grant_less_than_asked(competition: Competition, *losing_sums: str) -> list[UUID]:
    """Grant the first applicant 1,000,000 of the call's 1,200,000, and refuse the others."""
    await competition.publish(tenge="1200000")
    await competition.office.put(HEAD, f"/budgets/{competition.provider}/2026", amount="1200000")
    applications = [await competition.apply(amount) for amount in ("1200000.00", *losing_sums)]
    sitting = await competition.begin_sitting(*applications)
    await competition.office.post_ok(FARIDA, f"/sittings/{sitting}/items/{applications[0]}/proposal", sum="1000000")
    await competition.enter_points(sitting, {a: [20 - place] * 3 for place, a in enumerate(applications)})
    assert (await competition.close(sitting)).is_success
    await competition.finish(sitting)
    assert (await competition.get_call())["free"] == "200000.00"
    return applications


async def test_decliner_cannot_claim_back_money_that_went_to_the_next(competition: Competition) -> None:
    first, second = await grant_less_than_asked(competition, "900000.00")
    await competition.office.post_ok(first, f"/contracts/{first}/decline")
    assert (await competition.get_call())["free"] == "1200000.00"
    await competition.finish(await competition.rank({await competition.cancel_decision(second): ()}))
    successor = await competition.satisfy_complaint(first)
    succession = describe_predecessor_and_successor_cases(await competition.office.load_case(successor))
    assert succession
    assert succession["least"] is None
    declined = await competition.office.load_case(first)
    cancelled = declined.get_latest_event(DecisionCancelled)
    assert cancelled
    message = select_message_about_cancelled_decision(declined, cancelled)
    assert message == ("lapsed-grant-cancelled", {"successor": competition.numbers[successor]})
    await competition.rank({successor: ()})
    assert await competition.get_results(successor) == [("20.00", 1, "money-ran-out")]
    assert (await competition.get_call())["free"] == "300000.00"


async def test_too_small_a_signed_grant_is_made_up_from_the_calls_money(competition: Competition) -> None:
    [winner] = await grant_less_than_asked(competition)
    await competition.sign_contract(winner)
    successor = await competition.satisfy_complaint(winner)
    await competition.finish(await competition.rank({successor: ()}))
    assert await competition.get_results(successor) == [("20.00", 1, "1200000.00")]
    await competition.sign_contract(successor)
    order = find_payment_order_of_case(await competition.office.load_case(successor))
    assert (order and order.sum, (await competition.get_call())["free"]) == ("200000.00", "0.00")


@pytest.mark.parametrize("findings", [[], ["granted-above-proposal"]], ids=["today", "earlier-release"])
async def test_grant_above_the_proposal_is_listed(
    competition: Competition, monkeypatch: pytest.MonkeyPatch, findings: list[str]
) -> None:
    [first] = await grant_less_than_asked(competition)
    successor = await competition.satisfy_complaint(first)
    sitting = await competition.begin_sitting(successor)
    await competition.office.post_ok(FARIDA, f"/sittings/{sitting}/items/{successor}/proposal", sum="1100000")
    if findings:
        monkeypatch.setattr(CompetitionEntry, "get_sum_competed_for", lambda entry, _: entry.case.requested_amount)
    assert (await competition.close(sitting)).is_success
    assert await get_journal(competition.office.node).wait_until_current(TEST_TIMEOUT_SECONDS)
    statement = await competition.office.get_json(HEAD, f"/payments/{competition.provider}/statement?year=2026")
    assert [one["finding"] for one in statement["unsettled"]] == findings


async def test_withdrawn_successor_frees_the_sum_that_was_kept_for_it(competition: Competition) -> None:
    office, [winner, _] = competition.office, await grant_less_than_asked(competition, "1000000.00")
    successor = await competition.satisfy_complaint(winner)
    assert (await competition.get_call())["free"] == "200000.00"
    await office.ask_to_withdraw(successor)
    await office.wait_until_processed()
    call = await competition.get_call()
    assert (call["free"], [entry["fits"] for entry in call["line"]]) == ("1200000.00", [True])
    assert (await office.get_json(HEAD, f"/budgets/{competition.provider}/2026"))["reserved"] == "0.00"


async def test_kept_sum_returns_to_the_closed_case_when_the_successors_sitting_is_void(
    competition: Competition,
) -> None:
    office, [winner] = competition.office, await grant_less_than_asked(competition)
    sitting = await competition.rank({await competition.satisfy_complaint(winner): ()})
    assert (await competition.get_call())["free"] == "0.00"
    await office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/roll-call", present=[ASEL], reason="no quorum")
    assert (await competition.get_call())["free"] == "200000.00"
    assert (await office.get_json(HEAD, f"/budgets/{competition.provider}/2026"))["reserved"] == "1000000.00"


async def test_head_closes_an_unsigned_contract_and_frees_its_sum_unless_it_is_contested(
    competition: Competition,
) -> None:
    office, [winner] = competition.office, await grant_less_than_asked(competition)
    office.clock.at += timedelta(days=35)
    complaint, closure = await competition.complain(winner), f"/contracts/{winner}/closure"
    assert await office.post_refused(HEAD, closure, reason="-") == "contract-contested"
    await competition.end_complaint(winner, complaint, "unconsidered")
    await office.post_ok(HEAD, closure, reason="-")
    assert (await competition.get_call())["free"] == "1200000.00"


@pytest.mark.exhaustive
async def test_call_of_two_hundred_applications_is_ranked_and_signed(competition: Competition) -> None:
    applications = [await competition.apply("100000.00", day=n % 10) for n in range(200)]
    sitting = await competition.begin_sitting(*applications)
    for start in range(0, 200, 50):
        totals = {applications[n]: [10 + n // 20] * 3 for n in range(start, start + 50)}
        await competition.enter_points(sitting, dict(totals))
    assert (await competition.close(sitting)).is_success
    rows = (await competition.get_ranking(sitting))["rows"]
    assert [row["outcome"] for row in rows] == ["granted"] * 30 + ["refused"] * 170
    await competition.finish(sitting)
    assert (await competition.get_call())["reserved"] == "3000000.00"
