"""The work queue shows by when a sitting's refusals must be announced."""

from types import SimpleNamespace

from services.notification.queues.api import MAX_APPLICATIONS_PER_REQUEST
from services.portal.disputes.hearing_deadlines import add_hearing_deadlines_to_tasks


async def test_earliest_deadline_is_found_at_the_end_of_a_long_queue():
    last_days = {f"case-{n:03}": "2026-03-12" for n in range(250)} | {"case-250": "2026-03-10"}

    async def read(route, application, **_):
        assert len(application) <= MAX_APPLICATIONS_PER_REQUEST
        return {"items": [{"application": a, "refusal_schedule": {"announce_by": last_days[a]}} for a in application]}

    visit = SimpleNamespace(roles={"secretary"}, api=SimpleNamespace(read=read))
    [task] = await add_hearing_deadlines_to_tasks(visit, [{"sitting": "first", "applications": list(last_days)}])
    assert task["refusal_schedule"] == {"announce_by": "2026-03-10"}
