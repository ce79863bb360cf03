"""False data stop only what is unpaid. The day is one on which the general law is known."""

from uuid import UUID

import pytest

from shared.case.disputes.revocation import find_stop_with_unclaimed_months
from shared.contracts.commission import GrantStopped
from tests.commission.calculated import apply
from tests.commission.debts import pay_april, pay_until_june, post, read_months, read_totals, set_rate, stop_from
from tests.commission.district import IINS, District
from tests.commission.office import EXECUTOR, CommissionDriver
from tests.commission.revocations import AT, revoke
from tests.commission.successors import BENEFITS, grant, load_current_case, replace_grant


@pytest.fixture
async def district(office: CommissionDriver) -> District:
    return await District(office, applicant_kind="citizen").set_up()


async def stop(district: District, application: UUID, ground: str = "unreliable-data") -> str | None:
    district.office.clock.at = AT
    return await post(district, application, "stop", ground=ground, since="2016-04-20")


async def test_stop_ends_the_unpaid_months_and_a_revocation_claims_the_rest(district: District) -> None:
    application = await pay_april(district)
    assert await stop(district, application) is None
    assert await read_months(district, application) == [{"granted": 600, "sent": 600}, {}, {}]
    assert find_stop_with_unclaimed_months(await load_current_case(district, application))
    await revoke(district.office, application)
    assert (await read_months(district, application))[0] == {"sent": 600, "owed": 600}


async def test_stop_of_a_paid_benefit_is_refused(district: District) -> None:
    application = await pay_april(district)
    await pay_until_june(district)
    assert await stop(district, application) == "claim-needs-hearing"


async def test_stop_of_a_paid_one_time_sum_is_refused(district: District) -> None:
    await district.publish_edition(False, what=BENEFITS, once_a_year=None)
    application = await district.create_grant(0, "once", count="900")
    assert await post(district, application, "payments") is None
    assert await stop(district, application) == "claim-needs-hearing"


async def test_stop_ends_what_a_paid_month_still_lacks(district: District) -> None:
    application = await pay_april(district)
    await pay_until_june(district)
    await set_rate(district, application, 900)
    assert await stop(district, application) is None
    assert await read_totals(district) == {"committed": 1800, "sent": 1800}


async def test_report_spares_a_month_that_settled_a_debt(district: District) -> None:
    """April falls to 400, and its 200 are withheld from May."""
    application = await pay_april(district, withheld=True)
    await set_rate(district, application, 400)
    district.set_date(5, 20)
    await district.issue_pay_list()
    district.office.clock.at = AT
    report = {"number": IINS[0], "ground": "unreliable-data", "since": "2016-04-20"}
    await district.office.post_ok(EXECUTOR, f"{district.payments_path}/circumstances", **report)
    assert await read_totals(district) == {"committed": 800, "sent": 800}


async def test_spared_month_is_not_granted_again(district: District) -> None:
    assert await stop(district, await pay_april(district)) is None
    district.set_date(4, 25)
    second = await apply(district, rate="700")
    assert await grant(district, second, "quarter") is None
    assert await district.issue_pay_list() == []


async def test_successor_inherits_a_stop_that_claims_nothing(district: District) -> None:
    first = await pay_april(district)
    assert await stop(district, first) is None
    district.set_date(4, 25)
    await replace_grant(district, first, "quarter")
    assert await read_totals(district) == {"committed": 600, "sent": 600}


async def test_later_stop_that_claims_money_is_the_one_in_force(district: District) -> None:
    application = await pay_april(district)
    district.set_date(5, 20)
    await district.issue_pay_list()
    assert await stop(district, application) is None
    await stop_from(district, application, 5)
    told = (await load_current_case(district, application)).get_latest_event(GrantStopped)
    assert (told.ground, told.owed) == ("moved-away", "600.00")


async def test_another_ground_claims_its_months(district: District) -> None:
    application = await pay_april(district)
    assert await stop(district, application, "moved-away") is None
    assert not find_stop_with_unclaimed_months(await load_current_case(district, application))
    assert (await read_months(district, application))[0] == {"sent": 600, "owed": 600}
