"""A special commission votes on benefits, and the head decides afterwards. The MCI of 2015 is 1,982 tenge."""

from typing import Any
from uuid import UUID

import pytest

from shared.texts.amounts import format_money
from tests.commission.office import ASEL, BOLAT, CHINGIZ, DANA, ERLAN, FARIDA, HEAD, MEMBERS, CommissionDriver
from tests.commission.providers import HARDSHIP, Provider, copy_edition, open_provider
from tests.documents.pdf_text import extract_pdf_text
from tests.support.service_driver import get_refusal

TEN_MCI = {"what": "hardship", "count": "10", "votes": "for"}


@pytest.fixture(scope="module")
async def shared_provider(shared_office: CommissionDriver) -> Provider:
    shared_office.client.headers["Accept-Language"] = "en"
    return await open_provider(shared_office, copy_edition(HARDSHIP), "2015-11-23 10:00")


@pytest.fixture
def sozak(shared_provider: Provider) -> Provider:
    shared_provider.set_clock("2015-11-23 10:00")
    return shared_provider


def build_rows(applications: list[UUID], *results: dict[str, Any]) -> list[dict[str, Any]]:
    return [{"application": one, **result} for one, result in zip(applications, results, strict=False)]


async def discuss_household(sozak: Provider) -> tuple[str, UUID]:
    """Return a sitting's path, and its only application, on which nothing has been proposed yet."""
    application = await sozak.register_poor_household()
    sitting = await sozak.convene(application)
    await sozak.office.post_ok(FARIDA, f"{sitting}/roll-call", present=MEMBERS)
    await sozak.office.post_ok(FARIDA, f"{sitting}/items/{application}/note", note="-")
    return sitting, application


async def vote_for_help(sozak: Provider, application: UUID, count: str) -> None:
    sitting = await sozak.convene(application)
    await sozak.record_results(sitting, {"application": application, **TEN_MCI, "count": count})
    await sozak.sign_protocol(sitting)


async def get_status(office: CommissionDriver, application: UUID) -> str | None:
    """Return the status of the case if it has ended."""
    await office.wait_until_processed()
    ended = (await office.load_case(application)).progress.ended
    return ended.status if ended else None


@pytest.mark.typesets
async def test_table_is_recorded_whole_or_not_at_all(sozak: Provider) -> None:
    office, cases = sozak.office, [await sozak.register_poor_household() for _ in range(4)]
    sitting = await sozak.convene(*cases)
    wrong = build_rows(
        cases, {**TEN_MCI, "count": "301"}, {"votes": "against"}, TEN_MCI, {"votes": "for", "recused": [BOLAT]}
    )
    response = await office.post(FARIDA, f"{sitting}/results", present=MEMBERS, items=wrong)
    assert get_refusal(response) == (422, "more-than-allowed")
    assert [(error["pointer"], error["code"]) for error in response.json()["errors"]] == [
        ("/items/0/count", "more-than-allowed"),
        ("/items/1/reasons", "decision-reasons-required"),
        ("/items/3/what", "nothing-proposed"),
    ]
    too_few = await office.post(FARIDA, f"{sitting}/results", present=[ASEL, BOLAT], items=build_rows(cases, TEN_MCI))
    assert get_refusal(too_few) == (409, "no-quorum")
    assert (await office.get_json(FARIDA, sitting))["state"] == "scheduled"

    tie = {str(ASEL): "for", str(CHINGIZ): "for", str(DANA): "against", str(ERLAN): "against"}
    split = {"what": "low-income", "votes": tie, "recused": [BOLAT], "reasons": "Голос председателя."}
    refusal = {"votes": "against", "reasons": "Доход выше порога."}
    await sozak.record_results(sitting, *build_rows(cases, TEN_MCI, refusal, split, {"deferred": True}))
    items = (await office.get_json(FARIDA, sitting))["items"]
    assert [item["state"] for item in items] == ["granted", "refused", "granted", "taken-off"]
    assert items[0]["votes"] == dict.fromkeys(map(str, MEMBERS), "for")
    assert items[0]["reasons"]
    assert (items[2]["count"]["chair_broke_tie"], list(items[2]["recused"])) == (True, [str(BOLAT)])
    open_steps = [[one.step.code for one in (await office.load_case(case)).progress.open_steps] for case in cases]
    assert open_steps == [["draw-protocol"]] * 3 + [["convene"]]

    await office.post_ok(FARIDA, f"{sitting}/protocol")
    granted, refused = [await office.get_ok(FARIDA, f"{sitting}/items/{case}/paper") for case in cases[:2]]
    assert "не предлагалась" in extract_pdf_text(refused.content)
    assert "10 МРП (19 820 тенге)" in " ".join(extract_pdf_text(granted.content).split())


async def test_proposal_of_the_first_benefit_in_the_list_can_be_changed(sozak: Provider) -> None:
    sitting, application = await discuss_household(sozak)
    proposal = (await sozak.list_commands(FARIDA, sitting))["propose-help"]
    first = proposal["form"]["properties"]["what"]["oneOf"][0]["const"]
    await sozak.office.post_ok(FARIDA, f"{sitting}/items/{application}/proposal", what=first)
    change = (await sozak.list_commands(FARIDA, sitting))["propose-help"]
    assert proposal["step"]
    assert (change["form"], change["step"]) == (proposal["form"], None)


async def test_table_cannot_change_a_benefit_on_which_a_member_has_voted(sozak: Provider) -> None:
    office, (sitting, application) = sozak.office, await discuss_household(sozak)
    await office.post_ok(FARIDA, f"{sitting}/items/{application}/proposal", what="low-income")
    await office.post_ok(BOLAT, f"{sitting}/items/{application}/votes", choice="against")
    row = {"application": application, **TEN_MCI, "reasons": "-"}
    assert get_refusal(await office.post(FARIDA, f"{sitting}/results", items=[row])) == (409, "proposed-before")


async def test_refusal_needs_no_proposal_but_cannot_be_corrected_to_a_grant(sozak: Provider) -> None:
    """The application would be granted without a benefit to give."""
    office, (sitting, application) = sozak.office, await discuss_household(sozak)
    choices = (await sozak.list_commands(FARIDA, sitting))["propose-help"]["form"]["properties"]["what"]["oneOf"]
    assert [choice["title"].replace("\N{NO-BREAK SPACE}", " ") for choice in choices[:2]] == [
        "Outdoor wheelchair: 50 MCI – 99 100 ₸",
        "Indoor wheelchair: 21,5 MCI – 42 613 ₸",
    ]
    await office.post_ok(FARIDA, f"{sitting}/items/{application}/decision", reasons="-", silent=MEMBERS)
    path = f"{sitting}/corrections/{application}/vote"
    response = await office.post(FARIDA, path, member=ASEL, choice="for", reason="-", reasons="-")
    assert get_refusal(response) == (409, "nothing-proposed")


async def test_withdrawal_is_accepted_after_a_revote_and_after_a_case_is_sent_back(sozak: Provider) -> None:
    office = sozak.office
    sent_back, reopened = cases = [await sozak.register_poor_household() for _ in range(2)]
    sitting = await sozak.convene(*cases)
    await sozak.record_results(sitting, *build_rows(cases, TEN_MCI, TEN_MCI))
    await office.ask_to_withdraw(reopened)
    assert await get_status(office, reopened) is None
    await office.post_ok(FARIDA, f"{sitting}/items/{reopened}/revote", reason="-")
    assert [item["state"] for item in (await office.get_json(FARIDA, sitting))["items"]] == ["granted", "withdrawn"]
    await sozak.sign_protocol(sitting)
    await office.post_ok(HEAD, f"/determinations/{sent_back}/referral", reason="-")
    await office.ask_to_withdraw(sent_back)
    assert [await get_status(office, case) for case in cases] == ["withdrawn"] * 2


async def test_table_flags_help_that_was_already_granted_this_year(sozak: Provider) -> None:
    granted = await sozak.register_poor_household(mark="one person")
    await vote_for_help(sozak, granted, "60")
    sozak.set_clock("2015-12-04 10:00")
    await sozak.office.post_ok(HEAD, f"/determinations/{granted}/grant")
    await sozak.office.notify_applicant(granted, "granted")
    sozak.set_clock("2015-12-08 10:00")
    again = await sozak.register_poor_household(mark="one person")
    table = await sozak.office.get_json(FARIDA, f"{await sozak.convene(again)}/results")
    [given] = table["rows"][str(again)]["earlier_help"]
    assert (given["day"], given["bars"]) == ("2015-12-04", "hardship")


async def test_deciding_official_is_told_the_real_last_day_and_why_a_ground_does_not_apply(sozak: Provider) -> None:
    """A month from Saturday 10 October ends on 10 November. The threshold is 60 % of 21 364 tenge."""
    application = await sozak.register_poor_household(project={"title": "-", "other": {"happened_on": "10.10.2015"}})
    await vote_for_help(sozak, application, "100")
    assert "10 November 2015" in str(await sozak.list_commands(HEAD, f"/applications/{application}"))
    path = f"/determinations/{application}/refusal"
    response = await sozak.office.post(HEAD, path, ground="income-above-threshold", reasons="-")
    assert get_refusal(response) == (422, "income-not-above-threshold")
    assert f"not above {format_money('12818.40')} tenge (60 % of" in response.json()["detail"]
    assert response.json()["paragraph"] == "§24.3"
