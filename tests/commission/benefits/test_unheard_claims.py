"""Under the policy `hearing`, false data stop only what is unpaid. The day is one on which the general law is known."""

from uuid import UUID

import pytest

from tests.commission.confirmations import set_policy
from tests.commission.debts import pay_april, pay_until_june, post, read_months
from tests.commission.district import IINS, District
from tests.commission.office import EXECUTOR, CommissionDriver
from tests.commission.revocations import AT, revoke
from tests.commission.successors import BENEFITS


@pytest.fixture
async def district(office: CommissionDriver) -> District:
    district = await District(office, applicant_kind="citizen").set_up()
    await set_policy(district, "hearing", on=True)
    return district


async def stop(district: District, application: UUID, ground: str = "unreliable-data") -> str | None:
    district.office.clock.at = AT
    return await post(district, application, "stop", ground=ground, since="2016-04-20")


async def test_stop_ends_the_unpaid_months_and_a_revocation_claims_the_rest(district: District) -> None:
    application = await pay_april(district)
    assert await stop(district, application) is None
    assert await read_months(district, application) == [{"granted": 600, "sent": 600}, {}, {}]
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


async def test_report_that_would_claim_money_is_refused(district: District) -> None:
    await pay_april(district)
    district.office.clock.at = AT
    report = {"number": IINS[0], "ground": "unreliable-data", "since": "2016-04-20"}
    path = f"{district.payments_path}/circumstances"
    assert await district.office.post_refused(EXECUTOR, path, **report) == "claim-needs-hearing"


async def test_another_ground_claims_its_months(district: District) -> None:
    application = await pay_april(district)
    assert await stop(district, application, "moved-away") is None
    assert (await read_months(district, application))[0] == {"sent": 600, "owed": 600}
