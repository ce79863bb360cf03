"""Writing debts off. The benefit is 600 tenge a month from April to June, and April is paid."""

from uuid import UUID

import pytest

from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from tests.commission.confirmations import get_waiting_paths, set_policy
from tests.commission.debts import (
    pay_april,
    pay_until_june,
    post,
    read_months,
    read_totals,
    send_again,
    send_twice,
    set_rate,
    stop_from,
)
from tests.commission.district import District
from tests.commission.office import HEAD, CommissionDriver
from tests.commission.successors import BENEFITS, get_entitlement, replace_grant


@pytest.fixture
async def district(office: CommissionDriver) -> District:
    return await District(office, applicant_kind="citizen").set_up()


async def test_write_off_ends_the_debt_but_frees_no_money(district: District) -> None:
    application = await pay_april(district)
    assert await post(district, application, "write-offs", reason="-") == "no-debt-to-write-off"
    await district.record_circumstance(0, "2016-04-15")
    assert await post(district, application, "write-offs", sum="600.01", reason="-") == "write-off-exceeds-debt"
    assert await post(district, application, "write-offs", sum="100", reason="-") is None
    assert await post(district, application, "write-offs", reason="No estate") is None
    assert await district.get_reserved_and_owed() == ("600.00", "0.00")
    assert await post(district, application, "write-offs/undone", write_off=1, reason="-") is None
    assert await post(district, application, "write-offs/undone", write_off=1, reason="-") == "unknown-write-off"
    assert await read_totals(district) == {"committed": 600, "sent": 600, "written_off": 500, "owed": 100}
    shown = await get_entitlement(district, application)
    assert [(one["sum"], one["reason"]) for one in shown["write_offs"]] == [("500.00", "No estate")]


async def test_undoings_of_two_write_offs_both_wait(district: District) -> None:
    application = await pay_april(district)
    await set_rate(district, application, 400)
    for amount in ("10", "20"):
        assert await post(district, application, "write-offs", sum=amount, reason="-") is None
    await set_policy(district, "four-eyes", on=True)
    for number in (1, 2):
        assert await post(district, application, "write-offs/undone", write_off=number, reason="-") is None
    for request in await get_waiting_paths(district):
        await district.office.post_ok(HEAD, f"{request}/approval")
    assert (await get_entitlement(district, application))["owed"] == "200.00"


async def test_forgiven_money_is_not_paid_again(district: District) -> None:
    application = await pay_april(district)
    await set_rate(district, application, 400)
    assert await post(district, application, "write-offs", reason="-") is None
    await set_rate(district, application, 600)
    assert await pay_until_june(district) == ["1200.00"]
    assert await read_totals(district) == {"committed": 1800, "sent": 1800}


async def test_write_off_forgives_no_later_debt_of_its_month(district: District) -> None:
    application = await pay_april(district)
    await stop_from(district, application, 4)
    assert await post(district, application, "write-offs", reason="-") is None
    assert await post(district, application, "resumption", ground="moved-away", reason="-") is None
    await set_rate(district, application, 400)
    assert await district.get_reserved_and_owed() == ("1400.00", "200.00")


@pytest.mark.parametrize(("forgiving", "repaid", "debt"), [(0, 0, 10), (1, 0, 50), (0, 70, 10)])
async def test_partial_raise_keeps_what_any_case_wrote_off(
    district: District, forgiving: int, repaid: int, debt: int
) -> None:
    """The successor adds 100 to April. At 460, the cases owe 140 and 100. At 550, the excess is 150."""
    first = await pay_april(district)
    successor = await replace_grant(district, first, "quarter")
    await set_rate(district, successor, 700)
    assert await district.issue_pay_list() == [(0, "100.00")]
    await set_rate(district, successor, 460)
    if repaid:
        assert await post(district, first, "returns", sum=str(repaid)) is None
    assert await post(district, (first, successor)[forgiving], "write-offs", reason="-") is None
    await set_rate(district, successor, 550)
    assert (await read_totals(district))["owed"] == debt
    await set_rate(district, successor, 680)
    await set_rate(district, successor, 550)
    [april, *_] = await read_months(district, first)
    assert (april["written_off"], april["owed"]) == (20, 130 - repaid)


async def test_write_off_outlives_a_successors_mistaken_decision(district: District) -> None:
    await district.publish_edition(False, what=BENEFITS, once_a_year=None, notifies=True)
    first = await district.create_grant(0, "once", count="1000")
    await district.office.notify_applicant(first, "granted")
    await send_twice(district, first)
    assert await post(district, first, "write-offs", reason="-") is None
    successor = await replace_grant(district, first, "once", count="12000")
    district.set_date(5, 20)
    await district.record_circumstance(0, "2016-05-10")
    path = f"/determinations/{successor}/corrections/grant"
    await district.office.post_ok(HEAD, path, what="once", count="1200", correction="-")
    assert await read_totals(district) == {"committed": 2000, "sent": 2000, "written_off": 800}


async def test_voluntary_return_keeps_no_write_off_alive(district: District) -> None:
    application = await pay_april(district)
    assert await post(district, application, "returns", sum="100", voluntary=True) is None
    await stop_from(district, application, 4)
    assert await post(district, application, "write-offs", reason="-") is None
    assert await post(district, application, "resumption", ground="moved-away", reason="-") is None
    await set_rate(district, application, 400)
    assert (await read_totals(district))["owed"] == 200


@pytest.mark.parametrize("is_replaced", [False, True])
async def test_voluntary_return_settles_no_later_debt(district: District, is_replaced: bool) -> None:
    """The return lowers April. The stop claims all of June's 600, so that is what the write-off forgives."""
    first = await pay_april(district)
    newest = await replace_grant(district, first, "quarter") if is_replaced else first
    await pay_until_june(district)
    assert await post(district, newest, "returns", sum="100", voluntary=True) is None
    await stop_from(district, newest, 6)
    assert [month.get("owed") for month in await read_months(district, newest)] == [None, None, 600]
    assert await post(district, newest, "write-offs", reason="-") is None
    assert await post(district, newest, "returns/undone", reason="-") is None
    assert await read_totals(district) == {"committed": 1800, "sent": 1800, "written_off": 600}


async def test_voluntary_return_does_not_claim_its_payment_back(district: District) -> None:
    application = await pay_april(district)
    assert await post(district, application, "returns", sum="100", voluntary=True) is None
    _, entitlement = await load_entitlement_with_case(await district.office.node.begin_unit_of_work(), application)
    assert not entitlement.is_payment_claimed_back(1)


async def test_refund_keeps_no_write_off_alive(district: District) -> None:
    application = await pay_april(district)
    await set_rate(district, application, 400)
    assert await post(district, application, "returns", sum="200") is None
    await set_rate(district, application, 600)
    assert await district.issue_pay_list() == [(0, "200.00")]
    await set_rate(district, application, 400)
    assert await post(district, application, "write-offs", reason="-") is None
    await set_rate(district, application, 600)
    await set_rate(district, application, 400)
    assert (await read_totals(district))["owed"] == 200
    assert await post(district, application, "returns/undone", reason="-") is None
    assert await post(district, application, "write-offs", reason="-") is None
    assert (await read_totals(district))["written_off"] == 400


async def test_write_off_of_a_mistaken_refund_forgives_only_its_own_sum(district: District) -> None:
    """Of a debt of 200, half is recorded as repaid and half is forgiven. The bank returns April, so 100 is refunded."""
    application = await pay_april(district)
    await set_rate(district, application, 400)
    assert await post(district, application, "returns", sum="100") is None
    assert await post(district, application, "write-offs", reason="-") is None
    await send_again(district, application)
    assert await post(district, application, "returns/undone", reason="-") is None
    assert await post(district, application, "write-offs", sum="1", reason="Refund") is None
    assert (await read_totals(district)).get("owed") == 99
    await set_rate(district, application, 350)
    assert (await read_totals(district))["owed"] == 149
    assert [one["reason"] for one in (await get_entitlement(district, application))["write_offs"]] == ["Refund"]


async def test_write_off_of_a_refund_lapses_when_the_bank_returns_it(district: District) -> None:
    """A repayment of 200 exceeds the debt of 100, so 100 is refunded. Then the repayment turns out to be a mistake."""
    application = await pay_april(district)
    await set_rate(district, application, 300)
    assert await post(district, application, "returns", sum="200") is None
    await set_rate(district, application, 500)
    assert await district.issue_pay_list() == [(0, "100.00")]
    await set_rate(district, application, 300)
    assert await post(district, application, "write-offs", reason="Reduction") is None
    assert await post(district, application, "returns/undone", reason="-") is None
    assert await post(district, application, "write-offs", reason="Refund") is None
    assert await post(district, application, "sent-back", month="2016-04-01", payment=2, reason="-") is None
    await set_rate(district, application, 250)
    kept = (await get_entitlement(district, application))["write_offs"]
    assert [(one["reason"], one["sum"]) for one in kept] == [("Reduction", "200.00"), ("Refund", "100.00")]


class TestForgivenReduction:
    @pytest.fixture
    async def application(self, district: District) -> UUID:
        """April falls to 400, and the debt of 200 is written off. The other months get 599."""
        application = await pay_april(district, withheld=True)
        await set_rate(district, application, 599, month=5)
        await set_rate(district, application, 400)
        assert await post(district, application, "write-offs", reason="-") is None
        return application

    async def test_it_outlives_an_unconfirmed_raise(self, district: District, application: UUID) -> None:
        await set_policy(district, "four-eyes", on=True)
        await set_rate(district, application, 600)
        await set_rate(district, application, 400)
        assert (await read_months(district, application))[0] == {"granted": 400, "sent": 600, "written_off": 200}

    async def test_it_hides_no_later_debt_from_the_second_official(self, district: District, application: UUID) -> None:
        await set_rate(district, application, 600)
        await set_rate(district, application, 400)
        await set_policy(district, "four-eyes", on=True)
        await set_rate(district, application, 600)
        await set_policy(district, "four-eyes", on=False)
        assert await pay_until_june(district) == ["998.00"]

    async def test_it_forgives_nothing_of_a_new_payment(self, district: District, application: UUID) -> None:
        await send_again(district, application)
        await set_rate(district, application, 250)
        assert (await read_months(district, application))[0] == {"granted": 250, "sent": 400, "owed": 150}

    async def test_it_outlives_a_mistaken_return(self, district: District, application: UUID) -> None:
        await send_again(district, application)
        await set_rate(district, application, 700, month=6)
        assert await post(district, application, "sent-back/undone", payment=1, reason="-") is None
        assert (await read_totals(district))["owed"] == 400

    async def test_it_can_be_undone_after_its_debt_has_gone(self, district: District, application: UUID) -> None:
        await set_rate(district, application, 600)
        assert await post(district, application, "write-offs/undone", write_off=1, reason="-") is None
        assert (await get_entitlement(district, application))["write_offs"] == []
