"""A decision can be corrected until the applicant is told, so nothing is paid before then."""

from shared.contracts.commission import PaymentMade
from tests.commission.district import District
from tests.commission.office import EXECUTOR, CommissionDriver


async def test_payment_before_the_notice_arrives_is_refused_with_retry_after(shared_office: CommissionDriver) -> None:
    office, district = shared_office, await District(shared_office).set_up()
    await district.publish_edition(for_lists=False, notifies=True)
    application = await district.create_grant(0, "once")
    path = f"/entitlements/{application}/payments"
    early = await office.post(EXECUTOR, path)
    assert (early.status_code, early.json()["code"], early.headers["Retry-After"]) == (409, "not-told-yet", "1")
    await office.notify_applicant(application, "granted")
    await office.post_ok(EXECUTOR, path)
    events = (await office.load_case(application)).events.values()
    assert [event.body.sum for event in events if isinstance(event.body, PaymentMade)] == ["5000.00"]
