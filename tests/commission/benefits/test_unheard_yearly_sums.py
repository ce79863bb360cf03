"""Under `hearing`, a stop for false data claims no paid sum. Help after a fire is 5,000 tenge, once a year for a family."""

from uuid import UUID

import pytest

from shared.case.disputes.revocation import find_stop_with_unclaimed_months
from shared.case.disputes.stops import find_active_decision_to_stop_benefit, find_stop_for_death
from tests.commission.confirmations import get_waiting_paths
from tests.commission.debts import post
from tests.commission.district import District
from tests.commission.families import BENEFITS, FIELDS, grant_family
from tests.commission.office import CommissionDriver
from tests.commission.revocations import AT, demand_part, quash_revocation, revoke, withdraw_demand
from tests.commission.successors import TITLE, get_entitlement, load_current_case, replace_grant

WIFE = 1
FIRE = {"code": "fire", "tenge": "5000", "family": True, **TITLE}
FALSE_DATA = "unreliable-data"


@pytest.fixture
async def district(office: CommissionDriver) -> District:
    district = await District(office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=[*BENEFITS, FIRE], fields=FIELDS, once_a_year={"assumed": True})
    return district


@pytest.fixture
async def husband(district: District) -> UUID:
    husband = await grant_family(district, 0, WIFE, what="fire")
    await district.issue_pay_list()
    return husband


async def send_back(district: District, application: UUID) -> None:
    assert await post(district, application, "sent-back", month="2016-04-01", reason="-") is None


async def cancel_return(district: District, application: UUID) -> None:
    assert await post(district, application, "sent-back/undone", payment=1, reason="-") is None


async def stop_while_sent_back(district: District, application: UUID, since: str = "2016-04-23") -> None:
    """A stop for false data is refused while the whole sum is paid."""
    await send_back(district, application)
    district.office.clock.at = AT
    assert await post(district, application, "stop", ground=FALSE_DATA, since=since) is None
    district.set_date(4, 25)


async def resume(district: District, application: UUID, ground: str = FALSE_DATA) -> str | None:
    return await post(district, application, "resumption", ground=ground, reason="-")


async def has_head_to_claim(district: District, application: UUID) -> bool:
    return find_stop_with_unclaimed_months(await load_current_case(district, application)) is not None


@pytest.mark.parametrize(("is_granted_again", "refusal"), [(False, None), (True, "given-already")])
async def test_cancelled_return_waits_for_the_heads_claim(
    district: District, husband: UUID, is_granted_again: bool, refusal: str | None
) -> None:
    await stop_while_sent_back(district, husband)
    if is_granted_again:
        await grant_family(district, WIFE, what="fire")
    await cancel_return(district, husband)
    assert (await get_entitlement(district, husband))["owed"] == "0.00"
    assert await has_head_to_claim(district, husband)
    assert await resume(district, husband) == refusal


async def test_second_recipient_keeps_their_right(district: District, husband: UUID) -> None:
    district.set_date(4, 25)
    await district.record_circumstance(0, "2016-04-22")
    await send_back(district, husband)
    widow = await grant_family(district, WIFE, what="fire")
    await district.issue_pay_list()
    await stop_while_sent_back(district, widow, "2016-04-25")
    await cancel_return(district, widow)
    await cancel_return(district, husband)
    assert (await get_entitlement(district, husband))["owed"] == "5000.00"
    assert await resume(district, widow) is None


async def test_mistaken_report_is_lifted_and_the_sum_stays_stopped(district: District, husband: UUID) -> None:
    await send_back(district, husband)
    district.office.clock.at = AT
    await district.record_circumstance(0, "2016-04-23", FALSE_DATA)
    district.set_date(4, 25)
    await grant_family(district, WIFE, what="fire")
    await cancel_return(district, husband)
    assert await district.lift_circumstance(0, "mistaken", FALSE_DATA) is None
    assert await has_head_to_claim(district, husband)


async def test_withdrawn_demand_that_was_not_repaid_is_lifted_at_once(district: District, husband: UUID) -> None:
    await stop_while_sent_back(district, husband)
    await grant_family(district, WIFE, what="fire")
    await cancel_return(district, husband)
    await demand_part(district.office, husband, tenge="5000.00")
    await withdraw_demand(district.office, husband)
    assert (await get_entitlement(district, husband))["owed"] == "0.00"


@pytest.mark.parametrize("what", ["fire", "monthly"])
async def test_earlier_death_is_in_force_if_no_stopped_month_was_sent(district: District, what: str) -> None:
    application = await grant_family(district, 0, what=what)
    if what == "monthly":
        await district.issue_pay_list()
    district.office.clock.at = AT
    assert await post(district, application, "stop", ground=FALSE_DATA, since="2016-05-10") is None
    await district.record_circumstance(0, "2016-05-03")
    assert find_stop_for_death(await load_current_case(district, application))


async def test_death_is_known_although_it_stops_nothing(district: District) -> None:
    application = await grant_family(district, 0, what="fire")
    await district.issue_pay_list()
    district.office.clock.at = AT
    await district.record_circumstance(0, "2016-05-03")
    case = await load_current_case(district, application)
    assert find_stop_for_death(case)
    assert find_active_decision_to_stop_benefit(case) is None
    assert await district.lift_circumstance(0, "mistaken") is None
    assert find_stop_for_death(await load_current_case(district, application)) is None


async def test_death_is_known_behind_an_earlier_stop(district: District) -> None:
    application = await grant_family(district, 0, what="monthly")
    district.office.clock.at = AT
    assert await post(district, application, "stop", ground="moved-away", since="2016-04-12") is None
    await district.record_circumstance(0, "2016-05-03")
    assert find_stop_for_death(await load_current_case(district, application))
    assert await district.lift_circumstance(0, "mistaken") is None
    assert find_stop_for_death(await load_current_case(district, application)) is None


class TestKeptSum:
    @pytest.fixture(autouse=True)
    async def kept(self, district: District, husband: UUID) -> None:
        await stop_while_sent_back(district, husband)
        await cancel_return(district, husband)

    @pytest.mark.parametrize("has_successor", [False, True])
    async def test_task_outlasts_a_stop_that_claims_nothing(
        self, district: District, husband: UUID, has_successor: bool
    ) -> None:
        newest = await replace_grant(district, husband, "fire") if has_successor else husband
        assert await post(district, newest, "stop", ground="moved-away", since="2016-04-21") is None
        assert await has_head_to_claim(district, newest)

    @pytest.mark.parametrize(("is_granted_again", "payee"), [(False, 0), (True, WIFE)])
    async def test_withdrawn_demand_is_not_refunded_beside_a_later_grant(
        self, district: District, husband: UUID, is_granted_again: bool, payee: int
    ) -> None:
        await demand_part(district.office, husband, tenge="5000.00")
        assert await post(district, husband, "returns", sum="5000", reference="PP-21") is None
        if is_granted_again:
            await grant_family(district, WIFE, what="fire")
        await withdraw_demand(district.office, husband)
        assert await district.issue_pay_list() == [(payee, "5000.00")]
        assert len(await get_waiting_paths(district)) == is_granted_again

    async def test_quashed_revocation_pays_nothing_beside_a_later_grant(
        self, district: District, husband: UUID
    ) -> None:
        await revoke(district.office, husband)
        assert await post(district, husband, "returns", sum="5000", reference="PP-22") is None
        await grant_family(district, WIFE, what="fire")
        await quash_revocation(district.office, husband)
        assert await district.issue_pay_list() == [(WIFE, "5000.00")]
