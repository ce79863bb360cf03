"""A successor's benefit replaces that of the cancelled decision: nothing is paid twice, and nobody gets less.

The district's applications arrive on 11 April 2016 and are first decided on the 20th.
"""

from datetime import UTC, date, datetime
from uuid import UUID

import pytest

from shared.case.money.payment_status import get_granted_benefit
from shared.case.successors import calculate_increase_over_earlier_grants
from shared.contracts.intake import WithdrawalRequested
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal
from shared.contracts.successors import Predecessor
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import (
    BENEFITS,
    TITLE,
    create_successor,
    get_entitlement,
    grant,
    load_current_case,
    replace_grant,
)
from tests.commission.treasury import IBAN, Treasury, name_pay_list


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office).set_up()
    await district.publish_edition(False, what=BENEFITS, once_a_year={"assumed": True})
    return district


async def create_refusal(district: District) -> UUID:
    application = await district.create_application(0)
    ground = (await load_current_case(district, application)).procedure.refusal_grounds[0].code
    await district.office.post_ok(HEAD, f"/determinations/{application}/refusal", ground=ground, reasons="-")
    return application


async def get_reserved(district: District, year: int) -> str:
    return str((await district.office.get_json(HEAD, f"/budgets/{district.code}/{year}"))["reserved"])


def set_next_january(district: District) -> None:
    district.office.clock.at = datetime(2017, 1, 16, 5, tzinfo=UTC)


async def test_claimed_sum_of_an_earlier_month_holds_the_year_until_it_is_repaid(district: District) -> None:
    old = await district.create_grant(0, "once", count="1000")
    await district.issue_pay_list()
    district.set_date(5, 20)
    successor = await replace_grant(district, old, "once", count="1000")
    stop = {"ground": "unreliable-data", "since": "2016-05-20"}
    await district.office.post_ok(EXECUTOR, f"/entitlements/{successor}/stop", **stop)
    anew = await district.create_application(0, received_at=district.office.clock.at)
    assert await grant(district, anew, "once", count="1000") == "given-already"
    await district.office.post_ok(EXECUTOR, f"/entitlements/{old}/returns", sum="1000", reference="PP-21")
    assert await grant(district, anew, "once", count="1000") is None


@pytest.mark.parametrize("is_replaced", [False, True])
@pytest.mark.parametrize(("given_back", "refusal"), [("300", "given-already"), ("1000", None)])
async def test_spared_sum_holds_the_year_while_any_of_it_is_kept(district, is_replaced, given_back, refusal) -> None:
    application = await district.create_grant(0, "once", count="1000")
    await district.issue_pay_list()
    await district.office.post_ok(
        EXECUTOR, f"/entitlements/{application}/returns", sum=given_back, reference="PP-22", voluntary=True
    )
    if is_replaced:
        application = await replace_grant(district, application, "once", count="1000")
    await district.office.post_ok(
        EXECUTOR, f"/entitlements/{application}/stop", ground="moved-away", since="2016-04-20"
    )
    district.set_date(5, 20)
    anew = await district.create_application(0, received_at=district.office.clock.at)
    assert await grant(district, anew, "once", count="1000") == refusal


async def test_returned_payment_of_the_old_decision_is_paid_once_by_the_successor(district: District) -> None:
    office, treasury = district.office, Treasury(district.office, (f"{district.code}-first/help",))
    await district.set_budget("432500.00")
    old = await district.create_grant(0, "once", count="259500")
    assert await district.issue_pay_list() == [(0, "259500.00")]
    district.set_date(5, 20)
    new = await replace_grant(district, old, "once", count="432500")
    assert await district.issue_pay_list() == [(0, "173000.00")]

    assert await treasury.report(name_pay_list(district, 1), (1, "returned")) == []
    assert await district.issue_pay_list() == []  # the account has just returned a payment
    assert (await office.put(EXECUTOR, f"/entitlements/{old}/account", iban=IBAN)).json()["code"] == "benefit-replaced"
    assert await office.post_refused(EXECUTOR, f"/entitlements/{old}/payments") == "nothing-due"
    assert (await office.put(EXECUTOR, f"/entitlements/{new}/account", iban=IBAN)).is_success
    assert await district.issue_pay_list() == [(0, "259500.00")]

    assert await treasury.report(name_pay_list(district, 2), (1, "returned")) == []
    assert await treasury.report(name_pay_list(district, 3), (1, "paid")) == []
    assert await district.get_reserved_and_owed() == ("432500.00", "0.00")
    assert (await office.get_json(EXECUTOR, district.payments_path))["due"] == "173000.00"
    assert await district.issue_pay_list() == [(0, "173000.00")]


async def test_successor_pays_for_the_year_of_the_refusal_at_the_figure_of_its_own_day(district: District) -> None:
    """April to December 2016 are 9 months, and the MCI of 2017 is 2,269: 20,421."""
    refused = await create_refusal(district)
    set_next_january(district)
    successor = await create_successor(district, refused)
    assert await grant(district, successor, "index") == "no-budget"
    await district.set_budget("100000.00", 2017)
    assert await grant(district, successor, "index") is None
    assert await district.issue_pay_list() == [(0, "20421.00")]
    assert (await get_reserved(district, 2016), await get_reserved(district, 2017)) == ("0.00", "20421.00")
    assert await grant(district, await district.create_application(0), "index") is None  # the claim of 2017 is free


@pytest.mark.parametrize("is_death_known_first", [True, pytest.param(False, marks=pytest.mark.exhaustive)])
async def test_returned_part_of_a_one_time_sum_is_not_due_after_a_death(
    district: District, is_death_known_first: bool
) -> None:
    """The 500 that were paid in May, before the death, are not owed."""
    office, old = district.office, await district.create_grant(0, "once", count="1000")
    await district.issue_pay_list()
    district.set_date(5, 20)
    new = await replace_grant(district, old, "once", count="1500")
    assert await district.issue_pay_list() == [(0, "500.00")]
    district.set_date(6, 20)
    if is_death_known_first:
        await district.record_circumstance(0, "2016-06-02")
    await office.post_ok(EXECUTOR, f"/entitlements/{old}/sent-back", month="2016-04-01", reason="-")
    await district.record_circumstance(0, "2016-06-02")
    assert (await get_entitlement(district, new))["due"] == "0.00"
    assert await district.get_reserved_and_owed() == ("500.00", "0.00")
    assert await district.lift_circumstance(0, "mistaken") is None
    assert (await get_entitlement(district, new))["due"] == "1000.00"


class TestMoneyOfBothDecisions:
    async def test_return_of_the_old_payment_is_not_recorded_again_in_the_successor(self, district: District) -> None:
        office, old = district.office, await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        paper = {"month": "2016-04-01", "sent_on": "2016-04-20", "reason": "-"}
        await office.post_ok(EXECUTOR, f"/entitlements/{old}/sent-back", **paper)
        district.set_date(5, 20)
        path = f"/entitlements/{await replace_grant(district, old, 'once', count='1500')}"
        await office.put(EXECUTOR, f"{path}/account", iban=IBAN)
        assert await district.issue_pay_list() == [(0, "1500.00")]
        [offer] = [c for c in await office.get_json(EXECUTOR, f"{path}/commands") if c["name"] == "record-sent-back"]
        assert "sent_on" in offer["form"]["required"]
        paper["month"] = offer["form"]["properties"]["month"]["oneOf"][0]["const"]
        assert await office.post_refused(EXECUTOR, f"{path}/sent-back", **paper) == "payment-sent-in-earlier-case"
        await office.post_ok(EXECUTOR, f"{path}/sent-back", **paper | {"sent_on": "2016-05-20"})
        assert (await office.get_json(EXECUTOR, path))["due"] == "1500.00"

    async def test_chain_of_monthly_benefits_pays_the_arrears(self, district: District) -> None:
        first = await district.create_grant(0, "monthly", count="1000")
        district.set_date(5, 20)
        successor = await create_successor(district, first)
        assert await district.issue_pay_list() == [(0, "2000.00")]  # the old benefit goes on until the decision
        assert await grant(district, successor, "monthly", count="1500") is None
        district.set_date(6, 20)
        assert await district.issue_pay_list() == [(0, "2500.00")]
        third = await replace_grant(district, successor, "monthly", count="2000")
        assert await district.issue_pay_list() == [(0, "1500.00")]
        await district.office.post_ok(EXECUTOR, f"/entitlements/{first}/sent-back", month="2016-04-01", reason="-")
        assert (await get_entitlement(district, third))["due"] == "1000.00"
        assert await district.get_reserved_and_owed() == ("18000.00", "0.00")
        cases = [await load_current_case(district, application) for application in (first, successor, third)]
        added = [
            calculate_increase_over_earlier_grants(case, benefit.total)
            for case in cases
            if (benefit := get_granted_benefit(case))
        ]
        assert added == ["9000.00", "4500.00", "4500.00"]

    async def test_withdrawn_successor_leaves_the_old_benefit_due(self, district: District) -> None:
        office, old = district.office, await district.create_grant(0, "once", count="259500")
        successor = await create_successor(district, old)
        request = WithdrawalRequested(happened_at=office.clock.at, asked_through="cabinet")
        await office.deliver_event("intake", str(successor), request, old)
        await office.wait_until_processed()
        ended = (await load_current_case(district, successor)).progress.ended
        assert ended
        assert ended.outcome == "withdrawn"
        assert await district.issue_pay_list() == [(0, "259500.00")]
        assert await district.get_reserved_and_owed() == ("259500.00", "0.00")

    async def test_official_cannot_grant_less_than_before(self, district: District) -> None:
        successor = await create_successor(district, await district.create_grant(0, "once", count="259500"))
        assert await grant(district, successor, "once", count="216250") == "less-than-before"
        assert await grant(district, successor, "once", count="259500") is None

    async def test_budget_must_cover_the_difference(self, district: District) -> None:
        await district.set_budget("1499.99")
        successor = await create_successor(district, await district.create_grant(0, "once", count="1000"))
        assert await grant(district, successor, "once", count="1500") == "budget-spent"
        assert await district.issue_pay_list() == [(0, "1000.00")]

    async def test_fresh_grant_of_the_same_year_keeps_the_claim(self, district: District) -> None:
        refused = await create_refusal(district)
        await district.create_grant(0, "once", count="1000")
        assert await grant(district, await create_successor(district, refused), "once", count="1000") == "given-already"

    async def test_fresh_grant_of_the_next_year_takes_no_month_away(self, district: District) -> None:
        refused = await create_refusal(district)
        set_next_january(district)
        await district.set_budget("100000.00", 2017)
        fresh = await district.create_application(0, received_at=district.office.clock.at)
        assert await grant(district, fresh, "monthly", count="100") is None
        await replace_grant(district, refused, "monthly", count="1000")
        assert await district.issue_pay_list() == [(0, "100.00"), (0, "9000.00")]

    async def test_stop_concerns_the_payments_of_both_decisions(self, district: District) -> None:
        office, old = district.office, await district.create_grant(0, "monthly", count="1000")
        district.set_date(6, 20)
        await district.issue_pay_list()
        new = await replace_grant(district, old, "monthly", count="1500")
        await district.issue_pay_list()
        await office.post_ok(EXECUTOR, f"/entitlements/{new}/stop", ground="moved-away", since="2016-06-10")
        assert await district.get_reserved_and_owed() == ("4500.00", "1500.00")
        await office.post_ok(EXECUTOR, f"/entitlements/{old}/resumption", ground="moved-away", reason="-")
        assert await district.get_reserved_and_owed() == ("13500.00", "0.00")

    async def test_stop_and_new_account_pass_to_the_successor(self, district: District) -> None:
        office, old = district.office, await district.create_grant(0, "monthly", count="1000")
        district.set_date(6, 20)
        successor = await create_successor(district, old)
        assert (await office.put(EXECUTOR, f"/entitlements/{old}/account", iban=IBAN)).is_success
        await office.post_ok(EXECUTOR, f"/entitlements/{old}/stop", ground="moved-away", since="2016-06-10")
        assert await grant(district, successor, "monthly", count="1500") is None
        entitlement = await get_entitlement(district, successor)
        assert (entitlement["account"], entitlement["due"]) == (IBAN, "3000.00")
        assert await district.get_reserved_and_owed() == ("3000.00", "0.00")

    async def test_death_after_the_first_payment_stops_only_the_rest(self, district: District) -> None:
        old = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        district.set_date(5, 20)
        await district.record_circumstance(0, "2016-05-02")
        await replace_grant(district, old, "once", count="1500")
        assert (await district.issue_pay_list(), await district.get_reserved_and_owed()) == ([], ("1000.00", "0.00"))

    async def test_pay_list_that_waits_for_a_second_official_drops_the_old_benefit(self, district: District) -> None:
        old = await district.create_grant(0, "once", count="1000")
        await district.create_grant(1, "once", count="700")
        await hold_requests(district)
        await district.office.wait_until_processed()
        await district.office.post_ok(EXECUTOR, f"{district.payments_path}/pay-lists")
        await replace_grant(district, old, "once", count="1500")
        [waiting] = await get_waiting_paths(district)
        await district.office.post_ok(HEAD, f"{waiting}/approval")
        assert await district.read_paid_sums(f"{district.payments_path}/pay-lists/1") == [(1, "700.00")]

    async def test_late_correction_of_the_old_account_reaches_the_successor(self, district: District) -> None:
        office, old = district.office, await district.create_grant(0, "once", count="1000")
        new = await replace_grant(district, old, "once", count="1500")
        person = (await load_current_case(district, old)).person
        payment = PaymentDetails(iban=Personal(person=person, text=IBAN))
        corrected = ApplicantDetailsGiven(happened_at=office.clock.at, payment=payment, corrected_by=EXECUTOR)
        await office.deliver_event("intake", str(old), corrected, person)
        await office.wait_until_processed()
        assert (await get_entitlement(district, new))["account"] == IBAN

    async def test_successor_of_a_list_pays_only_the_people_who_were_left_out(self, district: District) -> None:
        await district.publish_edition(True, once_a_year=None)
        await district.set_budget("21210.00")
        old = await district.create_approved_list([0])
        new = await district.create_approved_list(
            [0, 1], anew_of=old, predecessors=(Predecessor(application=old, number="SZK/2016/000001"),)
        )
        assert await district.pay_approved_list(new) == [(1, "10605.00")]
        assert await district.get_reserved_and_owed() == ("21210.00", "0.00")

    async def test_successor_of_a_renewal_renews_the_same_right(self, district: District) -> None:
        """The first right lasts until 19 May 2016. A month from the 20th ends on 19 June."""
        right = {"valid": {"months": 1}, "renew": {"days": 30}, **TITLE}
        await district.publish_edition(False, what=[{"code": "right", **right}], once_a_year=None)
        first = await district.create_grant(0, "right")
        number = (await load_current_case(district, first)).registered.number
        district.set_date(5, 5)
        renewal = await district.create_application(0, received_at=district.office.clock.at)
        assert await grant(district, renewal, "right", renews=number) is None
        district.set_date(5, 10)
        successor = await create_successor(district, renewal)
        assert await grant(district, successor, "right", renews="separate") == "shorter-than-before"
        assert await grant(district, successor, "right", renews=number) is None
        benefit = get_granted_benefit(await load_current_case(district, successor))
        assert benefit
        assert (benefit.first, benefit.last) == (date(2016, 5, 20), date(2016, 6, 19))

    async def test_goods_that_were_handed_over_count_at_their_value(self, district: District) -> None:
        old = await district.create_grant(0, "once", count="1000", in_kind="Coal")
        await district.office.post_ok(EXECUTOR, f"/entitlements/{old}/payments")
        await replace_grant(district, old, "once", count="1500")
        assert await district.issue_pay_list() == [(0, "500.00")]

    async def test_right_cannot_become_shorter_or_money(self, district: District) -> None:
        successor = await create_successor(district, await district.create_grant(0, "long-right"))
        assert await grant(district, successor, "short-right") == "shorter-than-before"
        assert await grant(district, successor, "once", count="1") == "shorter-than-before"
        assert await grant(district, successor, "long-right") is None
