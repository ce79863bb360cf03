"""A grant holds a person's period while money for it is due or kept. Each person gets 100 tenge."""

from datetime import date, datetime
from typing import Any
from uuid import UUID

import pytest

from services.commission.decisions.review import subscription
from services.intake.cases.takeover.claims import find_claim
from shared.contracts.intake import ApplicantErased, FigureSet
from tests.commission.calculated import MONTHLY, require_journal_to_agree
from tests.commission.confirmations import get_waiting_paths
from tests.commission.district import District
from tests.commission.families import (
    BENEFITS,
    CHILD,
    FIELDS,
    build_answers,
    get_sums,
    grant_family,
    move,
)
from tests.commission.lists import load_memorial_days_edition
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.reviews import (
    find_review_offer,
    is_named_before_payment,
    keep,
    read_review_summary,
    send_review_forms,
)
from tests.commission.revocations import complain, decide
from tests.commission.successors import TITLE, get_entitlement, grant, load_current_case, replace_grant
from tests.support.waiting import eventually

WIDOW = 1
QUARTER = {
    "code": "quarter",
    "amount": "sum(household.share)",
    "family": True,
    "until": 'end_of(received, "quarter")',
    **MONTHLY,
}
FIRE = {"code": "fire", "tenge": "5000", "family": True, **TITLE}


@pytest.fixture
async def district(shared_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch) -> District:
    monkeypatch.setattr(subscription, "PAUSE_BETWEEN_BATCHES_SECONDS", 0)
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=[*BENEFITS, QUARTER], fields=FIELDS, once_a_year=None)
    return district


async def send(district: District, key: UUID, command: str, **fields: object) -> str | None:
    response = await district.office.post(EXECUTOR, f"/entitlements/{key}/{command}", **fields)
    return None if response.is_success else str(response.json()["code"])


async def list_causes(district: District, application: UUID) -> list[str]:
    """Also require the list of reviews to agree with the case."""
    await eventually(lambda: subscription.get_review_list(district.office.node).wait_until_current(1))
    items = (await district.office.get_json(HEAD, "/benefit-reviews"))["items"]
    review = await district.office.get_json(HEAD, f"/applications/{application}/benefit-review")
    kinds = sorted(cause["kind"] for cause in review["causes"])
    assert [kind for item in items if item["application"] == str(application) for kind in item["kinds"]] == kinds
    return kinds


async def list_offers(district: District, application: UUID, name: str) -> list[Any]:
    offers = await district.office.get_json(HEAD, f"/applications/{application}/commands")
    return [offer for offer in offers if offer["name"] == name]


class TestOnceAYear:
    @pytest.fixture
    async def husband(self, district: District) -> UUID:
        await district.publish_edition(False, what=[*BENEFITS, FIRE], fields=FIELDS, once_a_year={"assumed": True})
        return await grant_family(district, 0, WIDOW, what="fire")

    async def test_unsent_sum_passes_to_the_widow_for_good(self, district: District, husband: UUID) -> None:
        await district.record_circumstance(0, "2016-04-19")
        await grant_family(district, WIDOW, what="fire")
        assert await send(district, husband, "resumption", ground="death", reason="-") == "given-already"
        await replace_grant(district, husband, "fire")
        assert await district.lift_circumstance(0, "mistaken") is None
        assert await district.issue_pay_list() == [(WIDOW, "5000.00")]

    async def test_year_is_held_until_all_is_repaid(self, district: District, husband: UUID) -> None:
        await district.issue_pay_list()
        await district.record_circumstance(0, "2016-04-19")
        widow = await district.create_application(WIDOW, answers=build_answers(1))
        for repaid, held_for_import, refusal in (("4999", {2016}, "given-already"), ("1", set(), None)):
            assert await send(district, husband, "returns", sum=repaid, reference="PP-21") is None
            assert find_claim(await load_current_case(district, husband)).periods == held_for_import
            assert await grant(district, widow, "fire") == refusal

    @pytest.mark.parametrize(("is_granted_again", "owed"), [(False, "0.00"), (True, "5000.00")])
    async def test_undone_return_is_owed_only_if_the_sum_was_granted_again(
        self, district: District, husband: UUID, is_granted_again: bool, owed: str
    ) -> None:
        await district.issue_pay_list()
        district.set_date(4, 25)
        await district.record_circumstance(0, "2016-04-22")
        assert await send(district, husband, "sent-back", month="2016-04-01", reason="-") is None
        if is_granted_again:
            await grant_family(district, WIDOW, what="fire")
        assert await send(district, husband, "sent-back/undone", payment=1, reason="-") is None
        assert (await get_entitlement(district, husband))["owed"] == owed
        assert (
            await grant(district, await district.create_application(WIDOW, answers=build_answers(1)), "fire")
            == "given-already"
        )
        await require_journal_to_agree(district)

    @pytest.mark.parametrize("is_replaced", [False, True])
    @pytest.mark.parametrize(("is_granted_again", "owed"), [(False, "0.00"), (True, "5000.00")])
    async def test_undone_voluntary_return_is_owed_only_if_the_sum_was_granted_again(
        self, district: District, husband: UUID, is_replaced: bool, is_granted_again: bool, owed: str
    ) -> None:
        await district.issue_pay_list()
        assert await send(district, husband, "returns", sum="5000", reference="PP-22", voluntary=True) is None
        newest = await replace_grant(district, husband, "fire") if is_replaced else husband
        district.set_date(4, 25)
        assert await send(district, newest, "stop", ground="moved-away", since="2016-04-22") is None
        if is_granted_again:
            await grant_family(district, WIDOW, what="fire")
        assert await send(district, husband, "returns/undone", reason="-") is None
        assert (await get_entitlement(district, husband))["owed"] == owed
        await require_journal_to_agree(district)

    async def test_undone_return_is_not_owed_for_another_applications_debt(
        self, district: District, husband: UUID
    ) -> None:
        await district.issue_pay_list()
        await district.record_circumstance(0, "2016-04-19")
        assert await send(district, husband, "returns", sum="5000", reference="PP-23") is None
        widow = await grant_family(district, WIDOW, what="fire")
        await district.issue_pay_list()
        assert await send(district, husband, "returns/undone", reason="-") is None
        district.set_date(4, 25)
        await district.record_circumstance(WIDOW, "2016-04-22")
        assert await send(district, widow, "sent-back", month="2016-04-01", reason="-") is None
        assert await send(district, widow, "sent-back/undone", payment=1, reason="-") is None
        assert [(await get_entitlement(district, one))["owed"] for one in (husband, widow)] == ["5000.00", "0.00"]

    async def test_quashed_stop_waits_while_the_widow_has_the_sum(self, district: District, husband: UUID) -> None:
        await district.record_circumstance(0, "2016-04-19", "moved-away")
        await grant_family(district, WIDOW, what="fire")
        await decide(district.office, husband, await complain(district.office, husband, "stop"))
        [request] = await get_waiting_paths(district)
        assert await district.office.post_refused(EXECUTOR, f"{request}/approval") == "given-already"

    @pytest.mark.usefixtures("husband")
    async def test_successor_is_granted_without_a_member_who_has_moved(self, district: District) -> None:
        old = await grant_family(district, 2, CHILD, what="once")
        assert await move(district, old, 4) is None
        await grant_family(district, 3, CHILD, what="once")
        assert await get_sums(district, await replace_grant(district, old, "once")) == {4: 100}


class TestRepaidMonth:
    @pytest.fixture
    async def husband(self, district: District) -> UUID:
        husband = await grant_family(district, 0, WIDOW, what="quarter")
        await district.issue_pay_list()
        await district.record_circumstance(0, "2016-04-19")
        return husband

    async def test_widow_keeps_it_when_the_repayment_is_cancelled(self, district: District, husband: UUID) -> None:
        assert await send(district, husband, "returns", sum="200", reference="PP-24") is None
        widow = await grant_family(district, WIDOW, what="quarter")
        assert await get_sums(district, widow) == {4: 100, 5: 100, 6: 100}
        assert await send(district, husband, "returns/undone", reason="-") is None
        assert await move(district, widow, 4, CHILD) is None
        assert await district.issue_pay_list() == [(WIDOW, "200.00")]
        assert await send(district, husband, "resumption", ground="death", reason="-") == "months-given-anew"
        await district.record_circumstance(WIDOW, "2016-04-19")
        assert await district.lift_circumstance(WIDOW, "mistaken") is None

    async def test_written_off_money_is_kept(self, district: District, husband: UUID) -> None:
        assert await send(district, husband, "write-offs", reason="No heirs") is None
        assert await get_sums(district, await grant_family(district, WIDOW, what="quarter")) == {5: 100, 6: 100}

    async def test_review_ends_when_another_family_takes_it(self, district: District, husband: UUID) -> None:
        widow = await grant_family(district, WIDOW, what="quarter")
        other = await grant_family(district, 2, what="quarter")
        assert await move(district, other, 5, CHILD) is None
        assert await send(district, husband, "returns", sum="200", reference="PP-25") is None
        assert await list_causes(district, widow) == ["month-freed"]
        assert await move(district, other, 4, WIDOW) is None
        assert await list_causes(district, widow) == []

    async def test_widow_gets_it_after_a_late_repayment(self, district: District, husband: UUID) -> None:
        widow = await grant_family(district, WIDOW, what="quarter")
        assert await move(district, widow, 4) == "recalculation-changes-nothing"
        assert await list_causes(district, widow) == []
        assert await send(district, husband, "returns", sum="200", reference="PP-26") is None
        assert await list_causes(district, widow) == ["month-freed"]
        assert await move(district, widow, 4) is None
        assert await get_sums(district, widow) == {4: 100, 5: 100, 6: 100}


async def test_decision_form_shows_the_households_recent_stops_and_open_debts(district: District) -> None:
    """The stop is entered on 5 May, and April's and May's 200 tenge were sent."""

    async def read_lines(*people: int, on: str = "2016-05-05") -> dict[str, str]:
        district.office.clock.at = received_at = datetime.fromisoformat(f"{on}T05:00Z")
        answers = build_answers(len(people))
        application = await district.create_application(*people, answers=answers, received_at=received_at)
        [offer] = await list_offers(district, application, "grant-service")
        return {line["name"]: line["value"] for line in offer["says"] if line["name"].startswith("household_")}

    husband = await grant_family(district, 0, CHILD, what="quarter")
    district.set_date(5, 5)
    await district.issue_pay_list()
    await district.record_circumstance(0, "2016-04-19")
    lines = await read_lines(WIDOW, CHILD)
    assert (lines["household_stops"][-13:], lines["household_debts"][-6:]) == (", 19.04.2016)", ": 400)")
    assert await read_lines(WIDOW) == {}
    assert await send(district, husband, "returns", sum="400", reference="PP-27") is None
    assert list(await read_lines(WIDOW, CHILD, on="2016-11-05")) == ["household_stops"]
    assert await read_lines(WIDOW, CHILD, on="2016-11-06") == {}


async def test_shared_child_is_left_out_of_one_month(district: District) -> None:
    parents = await grant_family(district, 0, CHILD, what="quarter")
    assert await move(district, parents, 5) is None
    family = await district.create_application(1, 2, CHILD, answers=build_answers(3))
    [offer] = await list_offers(district, family, "grant-service")
    [named] = [line["value"] for line in offer["says"] if line["name"] == "covered_elsewhere"]
    assert (named.count("Омарова"), named.endswith(": 04.2016)")) == (1, True)
    assert await grant(district, family, "quarter") is None
    assert await list_causes(district, family) == ["member-covered-elsewhere"]
    forms = {one["item"]: one["form"] for one in await list_offers(district, family, "recalculate-benefit")}
    assert "2016-04-01" in forms
    assert len(forms["review"]["properties"]["household"]["default"]) == 1
    assert await move(district, family, 3, 2) == "month-outside-benefit"
    assert await move(district, family, 4, 2, CHILD) == "member-already-paid-for"
    assert await move(district, family, 4, 2) is None
    assert await get_sums(district, family) == {4: 200, 5: 300, 6: 300}
    assert await list_causes(district, family) == []
    assert await move(district, parents, 6, CHILD) == "member-already-paid-for"
    assert await move(district, family, 6, household=None, answers=None) == "recalculation-changes-nothing"
    assert await district.issue_pay_list() == [(0, "200.00"), (1, "200.00")]
    await require_journal_to_agree(district)


async def test_left_out_months_are_reviewed_from_the_last(district: District) -> None:
    """Two children are covered in April, and one of them in May."""
    parents = await grant_family(district, 0, CHILD, 3, what="quarter")
    assert await move(district, parents, 5, CHILD) is None
    assert await move(district, parents, 6) is None
    family = await grant_family(district, 1, CHILD, 3, what="quarter")
    for month, members in ((5, [3]), (4, [])):
        [cause] = (await district.office.get_json(HEAD, f"/applications/{family}/benefit-review"))["causes"]
        assert cause["since"] == f"2016-0{month}-01"
        assert await move(district, family, month, *members) is None
    assert await get_sums(district, family) == {4: 100, 5: 200, 6: 300}


async def test_closed_month_does_not_hide_an_earlier_one_that_can_be_paid(district: District) -> None:
    """The child is covered in April and May, until the other family's April is corrected."""
    parents = await grant_family(district, 0, CHILD, what="quarter")
    assert await move(district, parents, 6) is None
    family = await grant_family(district, 1, CHILD, what="quarter")
    assert await move(district, parents, 4) is None
    assert await move(district, parents, 5, CHILD) is None
    assert await list_causes(district, family) == ["member-covered-elsewhere"]
    assert await keep(district, family) is None
    assert await list_causes(district, family) == ["month-freed"]
    assert await move(district, family, 4, CHILD) is None
    assert await get_sums(district, family) == {4: 200, 6: 200}


async def test_form_removes_no_member_from_a_later_month_that_was_left_unchanged(district: District) -> None:
    """Two children are covered in April, and one of them in May."""
    parents = await grant_family(district, 0, CHILD, 3, what="quarter")
    assert await move(district, parents, 5, CHILD) is None
    assert await move(district, parents, 6) is None
    family = await grant_family(district, 1, CHILD, 3, what="quarter")
    assert await keep(district, family) is None
    fields = (await find_review_offer(district, family))["form"]["properties"]
    assert (fields["since"]["default"], len(fields["household"]["default"])) == ("2016-04-01", 2)
    assert "Оларды шығарыңыз." in (await read_review_summary(district, family))["filled_in"]
    assert await move(district, family, 4) is None
    assert await list_causes(district, family) == ["member-freed"]
    await send_review_forms(district, family)
    assert await get_sums(district, family) == {4: 100, 5: 200, 6: 300}


class TestMemberWhoWasLeftOut:
    @pytest.fixture
    async def parents(self, district: District) -> UUID:
        """Their grant covers the child only in May."""
        parents = await grant_family(district, 0, what="quarter")
        assert await move(district, parents, 5, CHILD) is None
        assert await move(district, parents, 6) is None
        return parents

    @pytest.fixture
    async def family(self, district: District, parents: UUID) -> UUID:
        family = await grant_family(district, 1, CHILD, 3, what="quarter")
        assert await get_sums(district, family) == {4: 300, 6: 300}
        return family

    async def test_is_added_to_each_month_that_is_free(self, district: District, parents: UUID, family: UUID) -> None:
        assert await move(district, family, 5, 3) is None
        assert await list_causes(district, family) == ["member-freed"]
        assert await is_named_before_payment(district, family)
        await send_review_forms(district, family)
        assert await get_sums(district, family) == {4: 300, 5: 200, 6: 300}
        assert await move(district, parents, 5) is None
        assert await list_causes(district, family) == ["member-freed"]
        await send_review_forms(district, family)
        assert await get_sums(district, family) == {4: 300, 5: 300, 6: 300}

    async def test_stays_in_a_later_period(self, district: District, family: UUID) -> None:
        assert await move(district, family, 6, CHILD, 3, 4) is None
        await send_review_forms(district, family)
        assert await get_sums(district, family) == {4: 300, 5: 200, 6: 400}

    async def test_is_not_added_after_an_ordinary_removal(self, district: District, family: UUID) -> None:
        assert await move(district, family, 5, 3) is None
        await send_review_forms(district, family)
        assert await move(district, family, 6, 3) is None
        assert await list_causes(district, family) == []

    async def test_is_added_before_a_covered_month(self, district: District, parents: UUID, family: UUID) -> None:
        assert await move(district, parents, 6, CHILD) == "member-already-paid-for"
        assert await move(district, family, 5, 3) is None
        assert await move(district, parents, 6, CHILD) is None
        assert await move(district, family, 6, 3) == "recalculation-changes-nothing"
        assert await move(district, parents, 5) is None
        await send_review_forms(district, family)
        assert await get_sums(district, family) == {4: 300, 5: 300, 6: 200}

    async def test_is_not_added_after_leaving_earlier(self, district: District, family: UUID) -> None:
        assert await move(district, family, 5, 3) is None
        assert await move(district, family, 4, 3) is None
        assert await list_causes(district, family) == []

    async def test_is_added_with_corrected_answers(self, district: District, family: UUID) -> None:
        assert await move(district, family, 5, 3) is None
        answers = build_answers(3) | {"household.2.share": "50.00"}
        assert await move(district, family, 4, CHILD, 3, answers=answers) is None
        await send_review_forms(district, family)
        assert await get_sums(district, family) == {4: 250, 5: 200, 6: 250}

    async def test_is_added_in_a_successor(self, district: District, parents: UUID, family: UUID) -> None:
        assert await move(district, family, 5, 3) is None
        successor = await replace_grant(district, family, "quarter")
        await send_review_forms(district, successor)
        assert await get_sums(district, successor) == {4: 300, 5: 200, 6: 300}
        assert await move(district, parents, 5) is None
        assert await list_causes(district, successor) == ["member-freed"]

    async def test_is_reviewed_after_the_other_case_is_erased(
        self, district: District, parents: UUID, family: UUID
    ) -> None:
        assert await move(district, family, 5, 3) is None
        office, person = district.office, (await load_current_case(district, parents)).person
        await office.vault.delete_key(person)
        await office.deliver_event("intake", str(person), ApplicantErased(happened_at=office.clock.at))
        assert await list_causes(district, family) == ["member-freed"]

    async def test_is_added_only_if_a_reported_death_was_a_mistake(self, district: District, family: UUID) -> None:
        assert await move(district, family, 5, 3) is None
        district.set_date(5, 20)
        await district.record_circumstance(CHILD, "2016-05-10")
        assert await list_causes(district, family) == []
        assert await district.lift_circumstance(CHILD, "mistaken") is None
        await send_review_forms(district, family)
        assert await get_sums(district, family) == {4: 300, 5: 200, 6: 300}

    async def test_is_added_to_the_month_of_their_death(self, district: District, family: UUID) -> None:
        assert await move(district, family, 5, 3) is None
        district.set_date(6, 27)
        await district.record_circumstance(CHILD, "2016-06-25")
        fields = (await find_review_offer(district, family))["form"]["properties"]
        assert (fields["since"]["default"], len(fields["household"]["default"])) == ("2016-06-01", 2)

    async def test_is_added_without_one_who_was_never_covered(self, district: District, family: UUID) -> None:
        await grant_family(district, 3, what="once")
        assert await move(district, family, 5) is None
        await send_review_forms(district, family)
        assert await get_sums(district, family) == {4: 300, 5: 100, 6: 200}


async def test_successors_form_starts_with_the_month_that_loses_a_covered_member(district: District) -> None:
    family = await grant_family(district, 1, CHILD, 3, what="quarter")
    assert await move(district, family, 5) is None
    assert await move(district, family, 4, 3) is None
    assert await move(district, await grant_family(district, 0, what="quarter"), 5, 3) is None
    successor = await replace_grant(district, family, "quarter")
    await send_review_forms(district, successor)
    assert await get_sums(district, successor) == {4: 200, 5: 100, 6: 100}


async def test_member_who_was_left_out_of_one_month_is_still_reviewed(district: District) -> None:
    assert await move(district, await grant_family(district, 0, CHILD, what="quarter"), 5) is None
    family = await grant_family(district, 1, CHILD, what="quarter")
    assert await move(district, family, 4) is None
    district.set_date(5, 20)
    await district.record_circumstance(CHILD, "2016-05-10")
    assert await list_causes(district, family) == ["member-reported"]


async def test_undoing_leaves_a_member_with_the_family_that_has_them_now(district: District) -> None:
    parents = await grant_family(district, 0, CHILD, what="quarter")
    assert await move(district, parents, 4) is None
    grandmother = await grant_family(district, 1, what="quarter")
    assert await move(district, grandmother, 6, CHILD) is None
    await decide(district.office, parents, await complain(district.office, parents, "reduction"))
    [offer] = await list_offers(district, parents, "undo-reduction")
    assert [line["value"].count("Омарова") for line in offer["says"] if line["name"] == "left_out"] == [1]
    await district.office.post_ok(HEAD, offer["href"].partition("/v1")[2], reasons="-")
    assert await get_sums(district, parents) == {4: 200, 5: 200, 6: 100}
    assert (await district.office.get_json(HEAD, f"/applications/{parents}/calculations"))[0]["total"] == "400.00"
    assert await list_causes(district, parents) == []
    assert await move(district, grandmother, 5, CHILD) == "member-already-paid-for"
    assert await move(district, grandmother, 6, CHILD, 2) is None


async def test_covered_quarter_is_not_blamed_on_the_next_quarters_figure(district: District) -> None:
    indexed = QUARTER | {"indexed": True, "when": "poverty_line > 0"}
    await district.publish_edition(False, what=[indexed], fields=FIELDS, once_a_year=None)
    line = FigureSet(
        happened_at=district.office.clock.at, figure="poverty-line", since=date(2016, 4, 1), tenge="1.00", source="-"
    )
    await district.office.deliver_event("intake", f"figures:{load_memorial_days_edition().edition.act.code}", line)
    await grant_family(district, 0, CHILD, what="quarter")
    family = await district.create_application(1, CHILD, answers=build_answers(2))
    assert await grant(district, family, "quarter") == "given-already"


async def test_fixed_number_of_payments_gains_no_earlier_month(district: District) -> None:
    assert await move(district, await grant_family(district, 0, CHILD), 5) is None
    assert await move(district, await grant_family(district, 1, CHILD), 4) == "month-outside-benefit"


async def test_stopped_share_passes_to_a_later_list(district: District) -> None:
    first = await district.create_approved_list([0, 1])
    await district.record_circumstance(0, "2016-04-19", "moved-away")
    assert await district.lift_circumstance(0, "no-longer-so", "moved-away") is None
    await district.publish_edition(False, stops=[{"code": "not-for-lists", **TITLE}])
    await district.record_circumstance(0, "2016-04-19", "not-for-lists")
    second = await district.create_approved_list([0, 1])
    [share] = (await district.office.get_json(EXECUTOR, f"{district.payments_path}/entitlements?part=stopped"))["items"]
    assert await send(district, share["id"], "resumption", ground="moved-away", reason="-") == "given-already"
    district.set_date(5, 5)
    assert await district.pay_approved_list(first) == [(1, "10605.00")]
    assert await district.pay_approved_list(second) == [(0, "10605.00")]
