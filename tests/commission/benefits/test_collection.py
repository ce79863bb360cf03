"""When a debt may be withheld. The benefit is 600 tenge a month, and April is paid."""

from datetime import UTC, datetime
from uuid import UUID

import pytest

from services.notification.tracking.notices import list_undelivered_notices
from shared.contracts.delivery import EarlyDecisionKept, NoticeHandedOver
from shared.contracts.demands import DemandIntended
from shared.contracts.personal import Personal
from tests.commission.calculated import apply
from tests.commission.debts import pay_april, post, send_again, set_rate, stop_from
from tests.commission.district import District
from tests.commission.office import EXECUTOR, CommissionDriver
from tests.commission.revocations import AT, complain, decide, demand_part
from tests.commission.successors import grant, load_current_case, replace_grant

pytestmark = pytest.mark.usefixtures("delivery_rule")


@pytest.fixture
async def district(office: CommissionDriver) -> District:
    return await District(office, applicant_kind="citizen").set_up()


@pytest.fixture
async def paid(district: District) -> UUID:
    return await pay_april(district, withheld=True)


async def record_hand_over(district: District, application: UUID, notice: UUID, way: str, at: datetime) -> None:
    event = NoticeHandedOver(happened_at=at, message=notice, way=way, told_at=at)
    await district.office.deliver_event("notification", str(application), event)


async def hand_over_notices(district: District, application: UUID, at: datetime | None = None) -> list[str]:
    """Do the clerk's tasks, and return their kinds."""
    notices = list_undelivered_notices(await load_current_case(district, application))
    for notice in notices:
        await record_hand_over(district, application, notice.id, "in-person", at or district.office.clock.at)
    return [notice.kind for notice in notices]


async def read_hold(district: District, application: UUID) -> str | None:
    return (await district.office.get_json(EXECUTOR, f"/applications/{application}/balance"))["hold"]


async def pay_on(district: District, at: datetime) -> list[str]:
    district.office.clock.at = at
    return [amount for _, amount in await district.issue_pay_list()]


async def test_debt_of_a_stop_waits_for_its_notice(district: District, paid: UUID) -> None:
    await stop_from(district, paid, 4)
    assert await grant(district, await apply(district, rate="700"), "quarter") is None
    district.set_date(5, 20)
    assert (await read_hold(district, paid), await district.issue_pay_list()) == ("undelivered", [(0, "700.00")])
    assert "stop" in await hand_over_notices(district, paid)
    assert await pay_on(district, datetime(2016, 6, 20, tzinfo=UTC)) == ["100.00"]


async def test_dismissed_complaint_shows_that_the_notice_arrived(district: District, paid: UUID) -> None:
    await stop_from(district, paid, 4)
    await decide(district.office, paid, await complain(district.office, paid, "stop"), "dismissed")
    assert await read_hold(district, paid) is None


async def test_debt_waits_for_the_notice_of_a_successor(district: District, paid: UUID) -> None:
    successor = await replace_grant(district, paid, "quarter")
    await set_rate(district, successor, 400)
    assert await read_hold(district, paid) == "undelivered"
    assert await hand_over_notices(district, successor) == ["debt"]
    assert await read_hold(district, paid) is None


async def test_month_that_was_sent_twice_is_claimed_by_a_notice(district: District, paid: UUID) -> None:
    await send_again(district, paid)
    assert await post(district, paid, "sent-back/undone", payment=1, reason="-") is None
    assert await read_hold(district, paid) == "undelivered"
    assert "debt" in await hand_over_notices(district, paid)
    assert await read_hold(district, paid) is None


async def test_cancelled_repayment_is_claimed_by_a_notice(district: District, paid: UUID) -> None:
    assert await post(district, paid, "returns", sum="500", reference="17", surplus_confirmed=True) is None
    assert await district.issue_pay_list() == [(0, "500.00")]
    assert await post(district, paid, "returns/undone", reason="-") is None
    assert await read_hold(district, paid) == "undelivered"
    assert "debt" in await hand_over_notices(district, paid)
    assert await read_hold(district, paid) is None


class TestDemand:
    """100 tenge are demanded on 9 April 2026, with 30 days to repay. Another 50 are owed for a reduction."""

    @pytest.fixture(autouse=True)
    async def demand(self, district: District, paid: UUID) -> None:
        await set_rate(district, paid, 550)
        await demand_part(district.office, paid, repay_by=datetime(2026, 5, 12, 13, 30, tzinfo=UTC))
        district.office.clock.at = AT

    async def test_only_the_demanded_sum_waits_for_the_time_to_repay(self, district: District, paid: UUID) -> None:
        await hand_over_notices(district, paid)
        assert await pay_on(district, datetime(2026, 5, 12, 5, tzinfo=UTC)) == ["1050.00"]
        assert await read_hold(district, paid) == "time-to-repay"
        district.office.clock.at = datetime(2026, 5, 13, 5, tzinfo=UTC)
        assert await read_hold(district, paid) is None

    async def test_time_to_repay_runs_from_the_delivery(self, district: District, paid: UUID) -> None:
        await hand_over_notices(district, paid, datetime(2026, 4, 20, 5, tzinfo=UTC))
        for day, hold in ((20, "time-to-repay"), (21, None)):
            district.office.clock.at = datetime(2026, 5, day, 5, tzinfo=UTC)
            assert await read_hold(district, paid) == hold

    async def test_debt_waits_for_the_review_of_an_early_decision(self, district: District, paid: UUID) -> None:
        office = district.office
        await hand_over_notices(district, paid)
        case = await load_current_case(district, paid)
        [announcement] = [event.id for event in case.events.values() if isinstance(event.body, DemandIntended)]
        await record_hand_over(district, paid, announcement, "retracted", AT)
        office.clock.at = datetime(2026, 6, 1, 5, tzinfo=UTC)
        assert await read_hold(district, paid) == "early-decision"
        events = (await load_current_case(district, paid)).events.values()
        [record] = [event.id for event in events if getattr(event.body, "way", None) == "retracted"]
        kept = EarlyDecisionKept(happened_at=AT, record=record, reason=Personal(person=case.person, text="-"))
        await office.deliver_event("notification", str(paid), kept, case.person)
        assert await read_hold(district, paid) is None
