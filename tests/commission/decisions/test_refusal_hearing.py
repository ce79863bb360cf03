"""The hearing before the head's refusal. The dates are worked out from article 73 of the Code.

Monday 9 March 2026 is a day off, so the two working days after Thursday 5 March are the 6th and the 10th.
"""

from datetime import date
from uuid import uuid4

import pytest

from shared.contracts.hearing import HearingWaived
from shared.contracts.intake import Representative, RepresentativeNamed
from shared.contracts.personal import Personal
from tests.commission.hardship_cases import HardshipCase
from tests.commission.office import CLERK, HEAD
from tests.support.law_today import build_hardship, build_short_hardship, remove_examination

REFUSAL = {"ground": "not-resident", "reasons": "Сіз басқа ауданда тіркелгенсіз."}


@pytest.fixture
async def case(shared_office):
    case = await HardshipCase.register(shared_office, build_short_hardship(uuid4().hex[:8]))
    case.move_clock("2026-03-05 15:00")
    return case


async def announce(case):
    await case.office.post_ok(HEAD, f"{case.decision}/announcements", **REFUSAL)


async def test_objection_convinces_and_the_grant_is_not_held_up(case):
    office = case.office
    await announce(case)
    case.move_clock("2026-03-10 11:00")
    await case.receive_objection()
    case.move_clock("2026-03-10 12:00")
    await office.post_ok(HEAD, f"{case.decision}/grant", what="low-income")
    instead = await office.post_refused(HEAD, f"{case.decision}/corrections/refusal", correction="Қате", **REFUSAL)
    assert instead == "not-heard-yet"
    await case.receive_notice_of_grant()
    state = await case.read_cabinet()
    assert (state["hearing"]["state"], state["given"]["gives"]["sum"].split()) == ("granted", ["64", "875", "tenge"])


async def test_delivery_on_paper_only_lengthens_the_periods(case):
    await announce(case)
    case.move_clock("2026-03-11 10:00")
    assert "record-delivery" in await case.list_commands(CLERK)
    responses = [
        await case.office.post(
            CLERK, f"/applications/{case.id}/hearing/delivery", told_at=f"2026-03-{day}T09:30:00+05:00"
        )
        for day in ("04", "12", "10", "06")
    ]
    codes = [response.json().get("code", "accepted") for response in responses]
    assert codes == ["delivery-too-early", "in-the-future", "accepted", "delivery-too-early"]
    assert (await case.read_cabinet())["hearing"]["refuse_from"] == "2026-03-13T09:00:00+05:00"
    assert await case.office.post_refused(HEAD, f"{case.decision}/refusal", **REFUSAL) == "not-heard-yet"


async def test_grant_is_corrected_to_a_refusal_only_after_a_hearing(case):
    await case.office.post_ok(HEAD, f"{case.decision}/grant", what="low-income")
    assert {"intend-refusal", "refuse-instead"} & (await case.list_commands(HEAD)).keys() == {"intend-refusal"}
    await announce(case)
    await case.receive_reply(HearingWaived)
    for _ in range(2):  # the second corrects only the wording, and needs no further hearing
        await case.office.post_ok(HEAD, f"{case.decision}/corrections/refusal", correction="Қате", **REFUSAL)


async def test_confirming_the_grant_ends_the_hearing(case):
    await case.office.post_ok(HEAD, f"{case.decision}/grant", what="low-income")
    await announce(case)
    await case.office.post_ok(HEAD, f"{case.decision}/corrections/grant", what="low-income", correction="Дұрыс")
    assert (await case.read_cabinet())["hearing"]["state"] == "granted"


async def test_representative_reads_the_announcement(case):
    texts = {name: Personal(person=case.id, text=name) for name in ("name", "number")}
    representative = Representative(power_of_attorney="identity", account=uuid4(), until=date(2026, 5, 5), **texts)
    named = RepresentativeNamed(happened_at=case.office.clock.at, representative=representative)
    await case.office.deliver_event("intake", str(case.id), named)
    await announce(case)
    await case.office.get_ok(representative.account, f"/applications/{case.id}/hearing/paper")


async def test_withdrawal_ends_the_hearing(case):
    await announce(case)
    await case.office.ask_to_withdraw(case.id)
    await case.office.wait_until_processed()
    assert (await case.read_cabinet())["hearing"]["state"] == "lapsed"


async def test_sending_back_to_the_body_ends_the_hearing(shared_office):
    office = shared_office
    case = await HardshipCase.register(office, remove_examination(build_hardship("referral")))
    await case.form_body()
    await case.conclude(await case.begin_sitting(), votes="against", reasons="Мұқтаж емес.")
    await announce(case)
    await case.receive_objection()
    await office.post_ok(HEAD, f"{case.decision}/referral", reason="Жаңа құжат")
    assert (await case.read_cabinet())["hearing"]["state"] == "lapsed"
    delivery = f"/applications/{case.id}/hearing/delivery"
    assert await office.post_refused(CLERK, delivery, told_at=office.clock.at) == "hearing-over"


@pytest.mark.parametrize(("route", "body"), [("grant", {}), ("refusal", REFUSAL), ("announcements", REFUSAL)])
async def test_nothing_is_decided_on_an_income_that_misses_members(case, monkeypatch, route, body):
    monkeypatch.setattr("shared.case.people.imported_household.find_outdated_income_step", lambda _: True)
    assert await case.office.post_refused(HEAD, f"{case.decision}/{route}", **body) == "income-misses-members"
