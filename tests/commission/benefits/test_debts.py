"""Debts and refunds of a chain. The benefit is 600 tenge a month from April to June, and April is paid."""

from datetime import UTC, datetime
from decimal import Decimal
from uuid import UUID

import pytest

from services.commission.benefits.entitlement.domain import Entitlement
from services.notification.cabinet.payment_messages import select_payment_message
from shared.contracts.commission import PaymentMade
from shared.contracts.intake import ApplicantErased
from shared.contracts.recalculations import BenefitRecalculated
from tests.commission.calculated import FIELDS, apply, recalculate, require_journal_to_agree
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.debts import (
    BENEFIT,
    lose_debt_as_earlier_release,
    pay_april,
    pay_until_june,
    post,
    read_months,
    read_statement,
    read_totals,
    set_rate,
    stop_from,
    undo_reduction,
)
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.revocations import complain, decide
from tests.commission.successors import BENEFITS, get_entitlement, grant, load_current_case, replace_grant


@pytest.fixture
async def district(office: CommissionDriver) -> District:
    return await District(office, applicant_kind="citizen").set_up()


class TestRefund:
    async def test_won_complaint_refunds_a_repayment(self, district: District) -> None:
        first = await pay_april(district)
        newest = await replace_grant(district, first, "quarter")
        await stop_from(district, newest, 4)
        assert await post(district, first, "returns", sum="10", reference="PP-21") is None
        await decide(district.office, newest, await complain(district.office, newest, "stop"))
        assert (await read_months(district, first))[0] == {"granted": 600, "sent": 600, "repaid": 10, "due": 10}
        assert await pay_until_june(district) == ["1210.00"]
        assert (await get_entitlement(district, first))["overpaid"] == "0.00"
        assert await district.get_reserved_and_owed() == ("1800.00", "0.00")
        assert await read_totals(district) == {"committed": 1810, "sent": 1810, "repaid": 10}

    async def test_repaid_goods_are_refunded_in_money(self, district: District) -> None:
        application = await district.create_grant(0, in_kind="Coal")
        assert await post(district, application, "payments") is None
        case = await load_current_case(district, application)
        assert select_payment_message(case, case.get_latest_event(PaymentMade))[0] == "goods-handed-over"
        await stop_from(district, application, 4)
        assert await post(district, application, "returns", sum="10", reference="PP-22") is None
        assert await post(district, application, "resumption", ground="moved-away", reason="-") is None
        district.set_date(5, 20)
        for amount, is_money in (("10.00", True), ("1000.00", False)):
            assert await post(district, application, "payments") is None
            made = (await load_current_case(district, application)).get_latest_event(PaymentMade)
            assert (made.sum, made.to is not None) == (amount, is_money)


class TestUnconfirmedRaise:
    """April is reduced to 400 and raised to 600 again, which takes 200 off the debt."""

    @pytest.fixture
    async def raised(self, district: District) -> UUID:
        application = await pay_april(district, withheld=True)
        await set_rate(district, application, 599, month=5)
        await set_rate(district, application, 400)
        await hold_requests(district)
        await set_rate(district, application, 600)
        await hold_requests(district, on=False)
        return application

    async def test_what_it_took_off_a_debt_waits(self, district: District, raised: UUID) -> None:
        assert await pay_until_june(district) == ["998.00"]
        may = (await district.office.get_json(EXECUTOR, f"/applications/{raised}/balance"))["months"][1]
        assert (may["due"], "200 " in may["why"][-1]) == ("200.00", True)
        [request] = await get_waiting_paths(district)
        shown = {line["name"]: line["value"] for line in (await district.office.get_json(EXECUTOR, request))["says"]}
        assert (shown["raised_by"], shown["debt_lowered_by"]) == ("200.00", "200.00")
        await district.office.post_ok(EXECUTOR, f"{request}/approval")
        assert await pay_until_june(district) == ["200.00"]

    async def test_it_cannot_cancel_a_debt_without_a_second_official(self, district: District, raised: UUID) -> None:
        district.set_date(5, 20)
        await stop_from(district, raised, 5)
        [request] = await get_waiting_paths(district)
        assert await district.office.post_refused(EXECUTOR, f"{request}/rejection", reason="-") == "raise-still-grants"
        assert await grant(district, await apply(district, rate="600"), "quarter") is None
        assert await district.issue_pay_list() == [(0, "400.00")]

    @pytest.mark.parametrize("is_written_off", [False, True])
    async def test_nothing_waits_for_a_debt_that_was_not_collected(
        self, district: District, is_written_off: bool
    ) -> None:
        application = await pay_april(district, withheld=True)
        await set_rate(district, application, 599, month=5)
        await set_rate(district, application, 400)
        if is_written_off:
            assert await post(district, application, "write-offs", reason="-") is None
        await hold_requests(district)
        await (set_rate(district, application, 600) if is_written_off else undo_reduction(district, application))
        await hold_requests(district, on=False)
        assert await pay_until_june(district) == ["1198.00"]

    async def test_undoing_another_reduction_releases_nothing(self, district: District) -> None:
        """May gets 599. June was reduced to 500, and its undoing waits too."""
        office = district.office
        application = await pay_april(district, withheld=True)
        for rate, month in ((599, 5), (400, 4), (500, 6)):
            await set_rate(district, application, rate, month)
        filed = await complain(office, application, "reduction")
        await decide(office, application, filed)
        await hold_requests(district)
        await set_rate(district, application, 600)
        await office.post_ok(HEAD, f"/determinations/{application}/reductions/{filed.contested}/undoing", reasons="-")
        await hold_requests(district, on=False)
        assert await pay_until_june(district) == ["899.00"]


class TestStoppedOneTimeSum:
    @pytest.fixture(autouse=True)
    async def edition(self, district: District) -> None:
        await district.publish_edition(False, what=BENEFITS, once_a_year=None, notifies=True)

    async def correct_to_monthly(self, district: District, application: UUID) -> None:
        path = f"/determinations/{application}/corrections/grant"
        await district.office.post_ok(HEAD, path, what="monthly", count="200", correction="-")

    async def test_mistaken_sum_spares_no_monthly_payment(self, district: District) -> None:
        first = await district.create_grant(0, "monthly", count="100")
        await district.office.notify_applicant(first, "granted")
        assert await post(district, first, "payments") is None
        successor = await replace_grant(district, first, "once", count="2000")
        district.set_date(4, 26)
        await district.record_circumstance(0, "2016-04-25")
        await self.correct_to_monthly(district, successor)
        assert await read_totals(district) == {"committed": 100, "sent": 100, "owed": 100}
        path = f"/determinations/{successor}/corrections/grant"
        await district.office.post_ok(HEAD, path, what="once", count="2000", correction="-")
        assert await read_totals(district) == {"committed": 100, "sent": 100}

    async def test_mistaken_sum_claims_no_earlier_one(self, district: District) -> None:
        first = await district.create_grant(0, "once", count="900")
        await district.office.notify_applicant(first, "granted")
        assert await post(district, first, "payments") is None
        successor = await replace_grant(district, first, "once", count="2000")
        district.set_date(5, 20)
        assert await post(district, successor, "stop", ground="unreliable-data", since="2016-05-10") is None
        await self.correct_to_monthly(district, successor)
        assert await read_totals(district) == {"committed": 900, "sent": 900}

    async def test_reports_of_two_months_become_two_stops(self, district: District) -> None:
        application = await district.create_grant(0, "once", count="2000")
        district.set_date(6, 20)
        for month in (5, 6):
            await stop_from(district, application, month)
        await self.correct_to_monthly(district, application)
        await decide(district.office, application, await complain(district.office, application, "stop"))
        assert await read_totals(district) == {"committed": 400, "due": 400}

    async def test_mistaken_sum_costs_no_month_before_the_stop(self, district: District) -> None:
        application = await district.create_grant(0, "once", count="2000")
        district.set_date(5, 20)
        await stop_from(district, application, 5)
        await self.correct_to_monthly(district, application)
        assert await read_totals(district) == {"committed": 200, "due": 200}


class TestReduction:
    async def test_benefit_can_lose_all_payments_and_get_them_back(self, district: District) -> None:
        application = await pay_april(district)
        await set_rate(district, application, 0)
        assert await district.get_reserved_and_owed() == ("600.00", "600.00")
        assert await read_months(district, application) == [{"sent": 600, "owed": 600}, {}, {}]
        assert await pay_until_june(district) == []
        await set_rate(district, application, 600)
        assert await pay_until_june(district) == ["1200.00"]

    async def test_benefit_without_payments_is_not_called_a_right(self, district: District) -> None:
        application = await pay_april(district)
        await set_rate(district, application, 0)
        offered = (await district.office.get_ok(EXECUTOR, f"/entitlements/{application}/commands")).text
        assert "stop-payments" in offered

    async def test_successor_establishes_an_overpayment_of_its_predecessor(self, district: District) -> None:
        first = await pay_april(district)
        await pay_until_june(district)
        successor = await replace_grant(district, first, "quarter")
        await set_rate(district, successor, 200)
        assert await district.get_reserved_and_owed() == ("1800.00", "1200.00")
        told = (await load_current_case(district, successor)).get_latest_event(BenefitRecalculated)
        assert told.owed_in_all == "1200.00"
        assert await post(district, first, "returns", sum="1200", reference="PP-23") is None
        assert await read_totals(district) == {"committed": 1800, "sent": 1800, "repaid": 1200}

    async def test_debt_that_an_earlier_release_lost_is_claimed_only_by_an_official(self, district: District) -> None:
        async def read_debt_and_findings() -> tuple[str, list[str]]:
            statement = await read_statement(district)
            return statement["total"]["owed"], [one["finding"] for one in statement["unsettled"]]

        successor = await lose_debt_as_earlier_release(district)
        assert await read_debt_and_findings() == ("0.00", ["wrong-balance"])
        assert (await district.office.put(EXECUTOR, f"/entitlements/{successor}/cash")).is_success
        assert await read_debt_and_findings() == ("0.00", ["wrong-balance"])
        assert await post(district, successor, "balance-correction", reason="-") is None
        assert await read_debt_and_findings() == ("300.00", [])
        assert await post(district, successor, "balance-correction", reason="-") == "balance-already-correct"


class TestWithholding:
    async def test_debt_is_not_withheld_without_a_rule(self, district: District) -> None:
        await set_rate(district, await pay_april(district), 550)
        assert await pay_until_june(district) == ["1100.00"]

    async def test_debt_is_withheld_from_the_next_payment(self, district: District) -> None:
        application = await pay_april(district, withheld=True)
        await set_rate(district, application, 550)
        assert await pay_until_june(district) == ["1050.00"]
        assert await district.get_reserved_and_owed() == ("1650.00", "0.00")
        assert await read_totals(district) == {"committed": 1650, "sent": 1650}
        assert await read_months(district, application) == [
            {"granted": 550, "sent": 600, "repaid": 50},
            {"granted": 550, "sent": 500, "withheld": 50},
            {"granted": 550, "sent": 550},
        ]

    async def test_balance_explains_a_withholding_before_and_after(self, district: District) -> None:
        async def read_last_reason(month: int) -> str:
            balance = await district.office.get_json(EXECUTOR, f"/applications/{application}/balance")
            return balance["months"][month - 4]["why"][-1]

        application = await pay_april(district, withheld=True)
        await set_rate(district, application, 550)
        assert (await read_last_reason(5)).endswith("50 теңге ұсталады.")
        await pay_until_june(district)
        await replace_grant(district, application, "quarter")
        assert (await read_last_reason(4)).startswith("50 теңге борыш ретінде өтелді")

    async def test_debt_returns_if_the_withheld_month_is_stopped(self, district: District) -> None:
        """April has 400 too much, so all of May is withheld."""
        application = await pay_april(district, withheld=True)
        await set_rate(district, application, 200)
        district.set_date(5, 20)
        await district.office.wait_until_processed()
        assert (await district.office.post(EXECUTOR, f"{district.payments_path}/pay-lists")).json()["id"] == ""
        assert await district.get_reserved_and_owed() == ("800.00", "200.00")
        await stop_from(district, application, 5)
        assert await read_totals(district) == {"committed": 600, "sent": 600, "owed": 400}

    async def test_erased_case_has_no_debt(self, district: District, monkeypatch: pytest.MonkeyPatch) -> None:
        """An erasure blanks a write-off, but not the payment and the stop that an early release stored unencrypted."""
        first = await pay_april(district, withheld=True)
        await stop_from(district, first, 4)
        assert await post(district, first, "write-offs", reason="-") is None
        await require_journal_to_agree(district)
        await district.office.vault.delete_key(first)
        await district.office.deliver_event("intake", str(first), ApplicantErased(happened_at=district.office.clock.at))
        monkeypatch.setattr(Entitlement, "overpaid_amount", property(lambda one: Decimal(600 * (one.key == first))))
        assert await grant(district, await apply(district, rate="700"), "quarter") is None
        assert await district.issue_pay_list() == [(0, "700.00")]

    async def test_two_lines_withhold_a_debt_once(self, district: District) -> None:
        await set_rate(district, await pay_april(district, withheld=True), 550)
        assert await grant(district, await apply(district, rate="700"), "quarter") is None
        district.set_date(7, 1)
        assert sum(float(amount) for _, amount in await district.issue_pay_list()) == 2 * 550 + 700 - 50

    async def test_debt_stays_in_the_year_that_paid_it(self, district: District) -> None:
        """Another family gets 600 from December to February. January is paid, and then falls to 400."""
        clock = district.office.clock
        await pay_april(district, withheld=True)
        await district.set_budget("5000", 2017)
        district.set_date(12, 5)
        first = await district.create_application(1, received_at=clock.at, answers={"rate": "600"})
        assert await grant(district, first, "quarter") is None
        clock.at = datetime(2017, 1, 16, 5, tzinfo=UTC)
        await district.issue_pay_list()
        newest = await replace_grant(district, first, "quarter")
        assert await recalculate(district, newest, "2017-01-01", rate="400") is None
        assert await post(district, first, "returns", sum="30", reference="PP-24") is None
        assert await post(district, first, "write-offs", sum="20", reason="-") is None
        assert (await read_totals(district, 2017))["owed"] == 150
        clock.at = datetime(2017, 2, 1, 5, tzinfo=UTC)
        assert await district.issue_pay_list() == [(1, "250.00")]
        assert await read_totals(district, 2016) == {"committed": 2400, "sent": 2400}
        assert await read_totals(district, 2017) == {"committed": 850, "sent": 850, "repaid": 30, "written_off": 20}

    async def test_next_years_grant_settles_a_debt_once_it_is_undisputed(self, district: District) -> None:
        office = district.office
        first = await pay_april(district, withheld=True)
        await stop_from(district, first, 4)
        complaint = await complain(office, first, "stop")
        office.clock.at = datetime(2017, 1, 16, 5, tzinfo=UTC)
        await district.set_budget("3000", 2017)
        second = await district.create_application(0, received_at=office.clock.at, answers={"rate": "1000"})
        assert await grant(district, second, "quarter") is None
        assert await district.issue_pay_list() == [(0, "1000.00")]
        await decide(office, first, complaint, "dismissed")
        office.clock.at = datetime(2017, 2, 1, 5, tzinfo=UTC)
        assert await post(district, second, "payments", total="1000") == "payment-sum-changed"
        assert await post(district, second, "payments", total="400") is None
        assert await read_totals(district, 2016) == {"committed": 600, "sent": 600}
        assert await read_totals(district, 2017) == {"committed": 2400, "sent": 1400, "due": 1000}


async def test_only_unconfirmed_raises_wait(district: District) -> None:
    """May rises to 700 with a confirmation. Then June rises twice without one."""

    async def confirm() -> None:
        [request] = await get_waiting_paths(district)
        await district.office.post_ok(EXECUTOR, f"{request}/approval")

    application = await pay_april(district)
    await hold_requests(district)
    await set_rate(district, application, 700, month=5)
    await confirm()
    await set_rate(district, application, 900, month=6)
    await set_rate(district, application, 1000, month=6)
    await hold_requests(district, on=False)
    assert await pay_until_june(district) == ["1400.00"]
    assert await post(district, application, "payments") == "raise-not-confirmed"
    await confirm()
    assert await pay_until_june(district) == ["300.00"]


async def test_death_stops_a_month_that_gets_its_first_sum_later(district: District) -> None:
    benefit = BENEFIT | {"amount": "rate if month <= received else rate - 600"}
    await district.publish_edition(False, what=[benefit], fields=FIELDS, once_a_year=None)
    application = await apply(district, rate="600")
    assert await grant(district, application, "quarter") is None
    district.set_date(6, 20)
    await district.record_circumstance(0, "2016-06-10")
    await set_rate(district, application, 700)
    assert await pay_until_june(district) == ["800.00"]


async def test_raise_that_a_successor_took_back_holds_nothing(district: District) -> None:
    first = await pay_april(district)
    await hold_requests(district)
    await set_rate(district, first, 1000, month=5)
    await hold_requests(district, on=False)
    await set_rate(district, await replace_grant(district, first, "quarter"), 600, month=5)
    assert await pay_until_june(district) == ["1200.00"]
