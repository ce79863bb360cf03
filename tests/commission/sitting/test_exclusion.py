"""A commission excludes an application from a competition for 3,000,000 tenge, and takes that back."""

from collections.abc import AsyncIterator

import pytest

from services.commission.sitting.model.refusals import AgendaItemsStillUndecided, ProtocolAlreadyApproved
from shared.case.refusals import UnknownRefusalGround
from tests.commission.competitions import JURY, TITLE, Competition, open_competition, split_total
from tests.commission.office import ASEL, BOLAT, CHINGIZ, FARIDA, CommissionDriver

EXCLUSION = {"ground": "forged", "reasons": "Справка поддельная."}


@pytest.fixture
async def competition(shared_office: CommissionDriver) -> AsyncIterator[Competition]:
    competition = await open_competition(shared_office)
    competition.edition["procedure"]["refusal_grounds"] += [
        {"code": "forged", "title": TITLE | {"ru": "Подлог"}, "assumed": True},
        {"code": "never", "when": "1 > 2", "title": TITLE, "assumed": True},
    ]
    await competition.publish()
    yield competition
    shared_office.grants.clear()


async def test_money_follows_a_winners_exclusion_and_return(competition: Competition) -> None:
    office = competition.office
    a, b, c = [await competition.apply(amount) for amount in ("1200000.00", "1100000.00", "900000.00")]
    sitting = await competition.rank({a: (18, 18, 18), b: (15, 15, 15), c: (12, 12, 12)})
    ranked = [("18.00", 1, "1200000.00"), ("15.00", 2, "1100000.00"), ("12.00", 3, "money-ran-out")]
    assert await competition.get_results(a, b, c) == ranked
    await office.draft_protocol(sitting)

    await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{a}/exclusion", **EXCLUSION)
    without_a = [(None, None, "forged"), ("15.00", 1, "1100000.00"), ("12.00", 2, "900000.00")]
    assert await competition.get_results(a, b, c) == without_a
    assert (await competition.get_call())["earmarked"] == "2000000.00"
    assert (await office.get_json(FARIDA, f"/sittings/{sitting}"))["state"] == "begun"
    await office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/roll-call", present=JURY[:2], reason="He left.")
    assert await competition.get_results(a, b, c) == without_a

    await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{a}/reinstatement", reason="It is genuine.")
    assert (await office.load_case(a)).standing_vote is None
    assert await office.post_refused(FARIDA, f"/sittings/{sitting}/protocol") == AgendaItemsStillUndecided.code()
    assert (await competition.close(sitting)).is_success
    assert await competition.get_results(a, b, c) == ranked
    assert (await competition.get_call())["earmarked"] == "2300000.00"


async def test_excluded_application_is_refused_without_points(competition: Competition) -> None:
    office, application = competition.office, await competition.apply("500000.00")
    sitting = await competition.begin_sitting(application)
    item = f"/sittings/{sitting}/items/{application}"
    await office.post_ok(FARIDA, f"{item}/exclusion", **EXCLUSION)
    assert (await office.load_case(application)).standing_vote is None
    assert await office.post_refused(ASEL, f"{item}/points", points=split_total(20)) == "excluded-from-competition"
    assert (await competition.close(sitting)).is_success
    decision = await competition.get_decision(application)
    assert decision.reasons.text == "Заявление исключено из конкурса. Справка поддельная."
    assert decision.calculation.excluded_grounds == ("never",)
    await competition.finish(sitting)
    assert (await competition.get_call())["line"] == []
    assert await office.post_refused(FARIDA, f"{item}/reinstatement", reason="Late.") == ProtocolAlreadyApproved.code()

    successor = await competition.satisfy_complaint(application)
    await competition.finish(await competition.rank({successor: (14, 14, 14)}))
    assert await competition.get_results(successor) == [("14.00", 1, "500000.00")]


async def test_exclusion_needs_a_possible_ground_and_a_quorum(competition: Competition) -> None:
    office, application = competition.office, await competition.apply("500000.00")
    item = f"/sittings/{await competition.begin_sitting(application)}/items/{application}"
    errors = {
        "money-ran-out": "not-a-ground-for-exclusion",
        "never": "ground-does-not-apply",
        "invented": UnknownRefusalGround.code(),
    }
    for ground, error in errors.items():
        assert await office.post_refused(FARIDA, f"{item}/exclusion", **EXCLUSION | {"ground": ground}) == error
    for member in (BOLAT, CHINGIZ):
        await office.post_ok(member, f"{item}/recusals/{member}", reason="a friend")
    assert await office.post_refused(FARIDA, f"{item}/exclusion", **EXCLUSION) == "no-quorum"


async def test_winner_who_complained_about_a_lowered_sum_cannot_be_excluded(competition: Competition) -> None:
    office, application = competition.office, await competition.apply("500000.00")
    sitting = await competition.begin_sitting(application)
    await office.post_ok(
        FARIDA, f"/sittings/{sitting}/items/{application}/proposal", sum="400000", reason="Без аренды."
    )
    await competition.enter_points(sitting, {application: (14, 14, 14)})
    await competition.close(sitting)
    assert "Сумма уменьшена. Причина: Без аренды." in str((await competition.get_decision(application)).reasons.text)
    await competition.finish(sitting)
    await competition.sign_contract(application)
    successor = await competition.satisfy_complaint(application)
    path = f"/sittings/{await competition.begin_sitting(successor)}/items/{successor}/exclusion"
    assert await office.post_refused(FARIDA, path, **EXCLUSION) == "refusal-after-own-complaint"
