"""Writing debts off. The benefit is 600 tenge a month from April to June, and April is paid."""

from uuid import UUID

import pytest

from tests.commission.confirmations import get_waiting_paths, hold_requests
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
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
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


async def test_decider_writes_nothing_off(district: District) -> None:
    office = district.office
    application = await pay_april(district)
    await stop_from(district, application, 4)
    office.grants[HEAD] += office.grants[EXECUTOR]
    path = f"/entitlements/{application}/write-offs"
    assert await office.post_refused(HEAD, path, reason="-") == "decider-may-not-pay"
    await office.post_ok(EXECUTOR, path, reason="-")


async def test_undoings_of_two_write_offs_both_wait(district: District) -> None:
    application = await pay_april(district)
    await set_rate(district, application, 400)
    for amount in ("10", "20"):
        assert await post(district, application, "write-offs", sum=amount, reason="-") is None
    await hold_requests(district)
    for number in (1, 2):
        assert await post(district, application, "write-offs/undone", write_off=number, reason="-") is None
    for request in await get_waiting_paths(district):
        await district.office.post_ok(HEAD, f"{request}/approval")
    assert (await get_entitlement(district, application))["owed"] == "200.00"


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


async def test_successors_voluntary_return_settles_no_later_debt(district: District) -> None:
    """The return lowers April. The stop claims all of June's 600, so that is what the write-off forgives."""
    newest = await replace_grant(district, await pay_april(district), "quarter")
    await pay_until_june(district)
    assert await post(district, newest, "returns", sum="100", reference="PP-21", voluntary=True) is None
    await stop_from(district, newest, 6)
    assert [month.get("owed") for month in await read_months(district, newest)] == [None, None, 600]
    assert await post(district, newest, "write-offs", reason="-") is None
    assert await post(district, newest, "returns/undone", reason="-") is None
    assert await read_totals(district) == {"committed": 1800, "sent": 1800, "written_off": 600}


async def test_voluntary_return_beside_a_forgiven_refund_revives_no_write_off(district: District) -> None:
    """The forgiven 200 came back from the bank. Of the 400 that were sent again, 100 are returned and 300 claimed."""
    application = await pay_april(district)
    await set_rate(district, application, 400)
    assert await post(district, application, "write-offs", reason="-") is None
    await send_again(district, application)
    assert await post(district, application, "returns", sum="1000", reference="PP-1", surplus_confirmed=True) is None
    assert (await district.office.put(EXECUTOR, f"/entitlements/{application}/cash")).is_success
    assert await post(district, application, "payments") is None
    assert await post(district, application, "returns/undone", reason="-") is None
    assert await post(district, application, "write-offs", reason="-") is None
    assert await post(district, application, "returns", sum="100", reference="PP-22", voluntary=True) is None
    await stop_from(district, application, 4)
    totals = await read_totals(district)
    assert (totals["written_off"], totals["owed"]) == (1000, 300)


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
        await hold_requests(district)
        await set_rate(district, application, 600)
        await set_rate(district, application, 400)
        assert (await read_months(district, application))[0] == {"granted": 400, "sent": 600, "written_off": 200}

    async def test_it_hides_no_later_debt_from_the_second_official(self, district: District, application: UUID) -> None:
        await set_rate(district, application, 600)
        await set_rate(district, application, 400)
        await hold_requests(district)
        await set_rate(district, application, 600)
        await hold_requests(district, on=False)
        assert await pay_until_june(district) == ["998.00"]

    async def test_it_forgives_nothing_of_a_new_payment(self, district: District, application: UUID) -> None:
        await send_again(district, application)
        await set_rate(district, application, 250)
        assert (await read_months(district, application))[0] == {"granted": 250, "sent": 400, "owed": 150}

    async def test_it_can_be_undone_after_its_debt_has_gone(self, district: District, application: UUID) -> None:
        await set_rate(district, application, 600)
        assert await post(district, application, "write-offs/undone", write_off=1, reason="-") is None
        assert (await get_entitlement(district, application))["write_offs"] == []
