"""Tests of an official's combined task list across all roles, and its counts: all, overdue, today and colleagues'."""

from datetime import date, timedelta
from uuid import UUID

import httpx
import pytest

from services.notification.main import create_notification_app
from services.notification.queues import projections
from services.notification.queues.sweep import escalate_overdue_actions
from shared.contracts.intake import Absence, AbsencesRecorded, ExecutorAssigned, OfficialNamed
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from tests.notification.harness import SECRET, SIGNING_KEY, make_token
from tests.notification.story import PROVIDER, utc
from tests.support.apis import build_with_borrowed_routes
from tests.support.stores import set_watermarks

ERLAN, DANA, GULNAR = (UUID(int=n) for n in (93, 94, 95))


@pytest.fixture
async def get_work(harness):
    """A function that fetches the task list of an account with the given roles."""
    transport = httpx.ASGITransport(
        build_with_borrowed_routes(create_notification_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    )
    async with httpx.AsyncClient(transport=transport, base_url="http://test") as http:

        async def read(account, *roles, provider=PROVIDER, **params):
            bearer = {
                "Authorization": f"Bearer {make_token(account, *roles, provider=provider)}",
                "Accept-Language": "en",
            }
            response = await http.get("/api/notification/v1/work", params=params, headers=bearer)
            assert response.status_code == 200, response.text
            return response.json()

        yield read


@pytest.fixture
async def two_open_checks(harness, story):
    """Two cases whose checks are due on Wednesday and Thursday at 18:30 in Almaty."""
    other = await harness.new_story()
    await story.register()
    await other.register(shift=timedelta(days=1))
    await harness.wait_until_idle()
    return story, other


def due_days(page):
    return [item["due"][8:10] for item in page["items"]]


async def test_tasks_are_ordered_by_deadline_and_paginated(get_work, two_open_checks):
    first = await get_work(ERLAN, Role.EXECUTOR, limit=1)
    rest = await get_work(ERLAN, Role.EXECUTOR, limit=1, cursor=first["next"])
    assert (due_days(first), due_days(rest), rest["next"]) == (["27"], ["28"], None)


async def test_tasks_are_counted_and_filtered_by_overdue_and_today(harness, get_work, two_open_checks):
    harness.clock.at = utc(11, 28, 6)  # Thursday noon
    page = await get_work(ERLAN, Role.EXECUTOR)
    assert page["counts"] == {"all": 2, "overdue": 1, "late": 1, "today": 1, "colleagues": 0}
    assert [due_days(await get_work(ERLAN, Role.EXECUTOR, part=part)) for part in ("overdue", "today")] == [
        ["27"],
        ["28"],
    ]


async def test_today_filter_uses_the_local_date_not_utc(harness, get_work, two_open_checks):
    harness.clock.at = utc(11, 27, 19)  # Thursday 01:00 in Almaty
    assert due_days(await get_work(ERLAN, Role.EXECUTOR, part="today")) == ["28"]


async def test_tasks_of_several_roles_form_one_list(harness, get_work, two_open_checks):
    harness.clock.at = utc(11, 27, 12, 36)
    await set_watermarks(harness.store)
    await escalate_overdue_actions(harness.node)
    await harness.wait_until_idle()
    of_head = await get_work(ERLAN, Role.HEAD)
    assert (due_days(of_head), of_head["counts"]["all"], of_head["own"]["all"]) == (["27"], 1, 0)
    assert due_days(await get_work(ERLAN, Role.EXECUTOR, Role.HEAD, Role.CHANCELLERY)) == ["27", "28"]


async def test_task_count_is_capped(get_work, two_open_checks, monkeypatch):
    monkeypatch.setattr(projections, "MAX_TASKS_TO_COUNT", 1)
    assert (await get_work(ERLAN, Role.EXECUTOR))["counts"]["all"] == 1


async def test_official_of_another_provider_sees_no_tasks(get_work, two_open_checks):
    assert (await get_work(ERLAN, Role.EXECUTOR, provider="elsewhere"))["counts"]["all"] == 0


class TestAbsentExecutor:
    @pytest.fixture(autouse=True)
    async def absent_executor(self, harness, two_open_checks):
        """The first check is assigned to Erlan. Dana is his deputy on Tuesday and Wednesday."""
        story, _ = two_open_checks
        await harness.vault.create_key(ERLAN)
        keys = await harness.vault.load_keys([ERLAN])
        official_named = OfficialNamed(happened_at=utc(11, 25, 3), called=Personal(person=ERLAN, text="Ерлан Сағатов"))
        absence = Absence(deputy=DANA, since=date(2019, 11, 26), until=date(2019, 11, 28))
        absences = AbsencesRecorded(happened_at=utc(11, 25, 6), provider=PROVIDER, absences=(absence,))
        await story.deliver(
            story._build_row("intake", str(ERLAN), 1, official_named, keys),
            story._build_row("intake", str(ERLAN), 2, absences, keys),
        )
        await story.add_event("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=ERLAN))
        await harness.wait_until_idle()

    async def test_deputy_sees_the_colleagues_task_in_the_list_and_its_own_filter(self, get_work):
        page = await get_work(DANA, Role.EXECUTOR)
        assert (due_days(page), page["counts"]["colleagues"]) == (["27", "28"], 1)
        assert due_days(await get_work(DANA, Role.EXECUTOR, part="colleagues")) == ["27"]

    async def test_task_returns_to_the_executor_after_the_absence(self, harness, get_work):
        harness.clock.at = utc(11, 28, 6)
        page = await get_work(DANA, Role.EXECUTOR)
        assert (due_days(page), page["counts"]["colleagues"]) == (["28"], 0)
        assert due_days(await get_work(ERLAN, Role.EXECUTOR)) == ["27", "28"]

    async def test_head_sees_the_assignee_of_an_escalated_task(self, harness, get_work):
        harness.clock.at = utc(11, 28, 12, 36)
        await set_watermarks(harness.store)
        await escalate_overdue_actions(harness.node)
        await harness.wait_until_idle()
        holders = [item["holder"] for item in (await get_work(GULNAR, Role.HEAD))["items"]]
        assert holders == [{"account": str(ERLAN), "name": "Ерлан Сағатов"}, None]


async def test_tasks_done_at_a_sitting_are_not_in_the_list(harness, get_work, story):
    await story.register()
    await story.admit()
    await harness.wait_until_idle()
    assert [item["step"] for item in (await get_work(ERLAN, Role.EXECUTOR, Role.SECRETARY))["items"]] == ["convene"]
    await story.schedule()
    await harness.wait_until_idle()
    assert (await get_work(ERLAN, Role.EXECUTOR, Role.SECRETARY))["counts"]["all"] == 0


async def test_names_are_given_only_on_request_and_are_logged(harness, get_work, two_open_checks):
    count_readings = "select count(*) from openings"
    assert {task["applicant"] for task in (await get_work(ERLAN, Role.EXECUTOR))["items"]} == {None}
    assert await harness.store.pool.fetchval(count_readings) == 0
    assert all(task["applicant"] for task in (await get_work(ERLAN, Role.EXECUTOR, names="true"))["items"])
    assert await harness.store.pool.fetchval(count_readings) == 2
