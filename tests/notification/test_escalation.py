"""Tests that an overdue action is escalated once, never while a source lags, and withdrawn if it was done on time."""

import asyncio
import json
from datetime import UTC, datetime, timedelta

import pytest

from services.notification.deadline.rules import load_escalation_rules
from services.notification.notice.handlers import notify_applicant
from services.notification.queues.sweep import escalate_overdue_actions
from shared.contracts.case import CaseSuspended
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.store.event_store import EventAppendBatch, EventRow
from shared.web.commands import ActorContext
from tests.notification.harness import NotificationHarness
from tests.notification.story import DOCUMENT_ISSUER, ON_PAPER, CaseStory, official_caller, utc
from tests.support.stores import set_watermarks

# The check is due on Wednesday 27 November 18:30: 2 working days from Monday 10:10.
DUE = utc(11, 27, 12, 30)
AFTER_GRACE = DUE + load_escalation_rules().grace_period + timedelta(seconds=1)


async def escalation_events(harness: NotificationHarness, story: CaseStory) -> list[EventRow]:
    return [r for r in await harness.published_events(story) if r.type != "ApplicantNotified"]


class TestOverdueCheck:
    @pytest.fixture(autouse=True)
    async def overdue_check(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await harness.wait_until_idle()
        harness.clock.at = AFTER_GRACE
        await set_watermarks(harness.store)

    async def test_overdue_action_is_escalated_to_the_head_once(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        assert await escalate_overdue_actions(harness.node) == 1
        assert await escalate_overdue_actions(harness.node) == 0
        [row] = await escalation_events(harness, story)
        data = json.loads(row.data)
        assert (row.type, data["action"], data["escalated_step"]) == ("ActionEscalated", "check", "check")
        assert (data["due"], data["to"]) == ("2019-11-27T12:30:00Z", "head")
        assert await escalate_overdue_actions(harness.node) == 0

    async def test_escalation_is_shown_in_cabinet_and_queue(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await escalate_overdue_actions(harness.node)
        [opened] = (await harness.cabinet_state(story))["open"]
        assert opened["escalated"]
        assert await harness.store.pool.fetchval("select escalated from views.queue where subject = $1", story.subject)

    async def test_concurrent_rounds_escalate_once(self, harness: NotificationHarness, story: CaseStory) -> None:
        await asyncio.gather(*(escalate_overdue_actions(harness.node) for _ in range(4)))
        assert len(await escalation_events(harness, story)) == 1

    async def test_no_escalation_within_the_grace_period(self, harness: NotificationHarness, story: CaseStory) -> None:
        harness.clock.at = AFTER_GRACE - timedelta(seconds=1)
        assert await escalate_overdue_actions(harness.node) == 0

    async def test_no_escalation_while_another_services_events_are_delayed(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        lagging = datetime.now(UTC) - load_escalation_rules().grace_period - timedelta(minutes=1)
        await set_watermarks(harness.store, lagging)
        assert await escalate_overdue_actions(harness.node) == 0
        assert await escalation_events(harness, story) == []

    async def test_no_escalation_while_a_service_has_no_watermark(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await harness.store.pool.execute("delete from watermarks where source = 'commission'")
        assert await escalate_overdue_actions(harness.node) == 0

    async def test_unreadable_case_does_not_block_other_escalations(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await insert_orphan_task(harness, DUE - timedelta(days=9))
        assert await escalate_overdue_actions(harness.node) == 1
        assert len(await escalation_events(harness, story)) == 1

    async def test_timely_check_that_arrives_late_withdraws_the_escalation(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await escalate_overdue_actions(harness.node)
        await harness.wait_until_idle()
        await story.admit(utc(11, 27, 12, 30))
        assert [f.type for f in await escalation_events(harness, story)] == ["ActionEscalated", "EscalationWithdrawn"]
        assert not (await harness.cabinet_state(story))["open"][0]["escalated"]

    async def test_late_check_keeps_the_escalation(self, harness: NotificationHarness, story: CaseStory) -> None:
        await escalate_overdue_actions(harness.node)
        await harness.wait_until_idle()
        await story.admit(utc(11, 27, 12, 31))
        assert [f.type for f in await escalation_events(harness, story)] == ["ActionEscalated"]
        [check] = [e for e in (await harness.cabinet_state(story))["timeline"] if e["step"] == "check"]
        assert check["late"]


class TestMovedDeadline:
    """After the check is escalated, a suspension from Tuesday 26 to Thursday 28 November arrives.

    The two working days are then Friday 29 November and Tuesday 3 December; Monday is a day off.
    """

    @pytest.fixture(autouse=True)
    async def late_suspension(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await harness.wait_until_idle()
        harness.clock.at = AFTER_GRACE
        await set_watermarks(harness.store)
        await escalate_overdue_actions(harness.node)
        await harness.wait_until_idle()
        until, reason = utc(11, 28, 12, 30), story.personal("Сот шешімі күтілуде.")
        await story.add_event("intake", CaseSuspended(happened_at=utc(11, 26, 4), until=until, reason=reason))

    async def test_escalation_is_withdrawn_when_the_deadline_moves(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        escalated, withdrawn = await escalation_events(harness, story)
        assert json.loads(withdrawn.data)["why"] == "term-moved"
        assert json.loads(withdrawn.data)["due"] == json.loads(escalated.data)["due"]
        [opened] = (await harness.cabinet_state(story))["open"]
        assert (opened["due"], opened["escalated"]) == ("2019-12-03T18:30:00+06:00", False)

    async def test_action_is_escalated_again_after_the_moved_deadline(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await harness.wait_until_idle()
        harness.clock.at = utc(12, 3, 12, 30) + load_escalation_rules().grace_period
        assert await escalate_overdue_actions(harness.node) == 0
        harness.clock.at += timedelta(seconds=1)
        assert await escalate_overdue_actions(harness.node) == 1
        await harness.wait_until_idle()
        assert await escalate_overdue_actions(harness.node) == 0
        assert [f.type for f in await escalation_events(harness, story)] == [
            "ActionEscalated", "EscalationWithdrawn", "ActionEscalated",
        ]  # fmt: skip

    async def test_check_before_the_moved_deadline_is_not_late(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.admit(utc(12, 3, 12, 30))
        assert [f.type for f in await escalation_events(harness, story)] == ["ActionEscalated", "EscalationWithdrawn"]
        [check] = [e for e in (await harness.cabinet_state(story))["timeline"] if e["step"] == "check"]
        assert not check["late"]


async def insert_orphan_task(harness, due):
    """Insert an overdue task for an application that does not exist."""
    changed = "jsonb_build_object('subject', 'nobody', 'untold', $1::timestamptz)"
    select_sql = f"select (jsonb_populate_record(q, {changed})).* from views.queue q limit 1"
    await harness.store.pool.execute(f"insert into views.queue {select_sql}", due)


class TestManyOverdueCases:
    async def test_each_case_is_escalated_once_despite_an_unreadable_case_and_concurrency(
        self, harness: NotificationHarness
    ) -> None:
        stories = [await harness.new_story() for _ in range(5)]
        await stories[0].publish_edition()
        for case_story in stories:
            await case_story.register()
        await harness.wait_until_idle()
        await insert_orphan_task(harness, DUE)
        harness.clock.at = AFTER_GRACE
        await set_watermarks(harness.store)
        await asyncio.gather(escalate_overdue_actions(harness.node), escalate_overdue_actions(harness.node))
        await escalate_overdue_actions(harness.node)
        assert [len(await escalation_events(harness, case_story)) for case_story in stories] == [1] * 5


class TestFailedWrite:
    async def test_failed_write_for_one_case_does_not_block_the_others(
        self, harness: NotificationHarness, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        stories = [await harness.new_story() for _ in range(3)]
        await stories[0].publish_edition()
        for case_story in stories:
            await case_story.register()
        await harness.wait_until_idle()
        harness.clock.at = AFTER_GRACE
        await set_watermarks(harness.store)
        append = harness.store.append

        async def refuse_one(batch: EventAppendBatch) -> None:
            if any(row.subject == stories[1].subject for row in batch.rows):
                raise ValueError("can't be written")
            await append(batch)

        monkeypatch.setattr(harness.store, "append", refuse_one)
        assert await escalate_overdue_actions(harness.node) == 2
        assert [len(await escalation_events(harness, case_story)) for case_story in stories] == [1, 0, 1]


class TestCancelledSitting:
    """Convening was due on Wednesday 27 November 18:30: 1 working day from the check on Tuesday."""

    @pytest.fixture(autouse=True)
    async def admitted_case(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await story.admit()
        await harness.wait_until_idle()

    async def schedule_then_cancel(self, harness: NotificationHarness, story: CaseStory, convened: datetime) -> None:
        await story.schedule(convened)
        await story.unschedule(utc(12, 3, 4))
        await harness.wait_until_idle()
        harness.clock.at = utc(12, 3, 5)
        await set_watermarks(harness.store)

    async def test_reopened_step_that_was_done_on_time_is_not_escalated(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await self.schedule_then_cancel(harness, story, utc(11, 27, 12, 30))
        assert await escalate_overdue_actions(harness.node) == 0
        [opened] = (await harness.cabinet_state(story, "en", harness.clock.at))["open"]
        assert (opened["step"], opened["due"]) == ("convene", "2019-11-27T18:30:00+06:00")
        assert (opened["once_in_time"], opened["overdue"]) == (True, False)

    async def test_reopened_step_that_was_done_late_is_escalated(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await self.schedule_then_cancel(harness, story, utc(11, 27, 12, 31))
        assert await escalate_overdue_actions(harness.node) == 1
        [opened] = (await harness.cabinet_state(story, "en", harness.clock.at))["open"]
        assert (opened["once_in_time"], opened["overdue"]) == (False, True)

    async def test_escalation_is_withdrawn_when_a_timely_convening_arrives_late(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        harness.clock.at = utc(12, 3, 5)
        await set_watermarks(harness.store)
        assert await escalate_overdue_actions(harness.node) == 1
        story.hold_back_events = True
        convening, cancelling = await story.schedule(), await story.unschedule(utc(12, 3, 4))
        await story.deliver(convening, cancelling)
        assert [f.type for f in await escalation_events(harness, story)] == ["ActionEscalated", "EscalationWithdrawn"]


class TestPartlySignedContract:
    async def test_contract_signed_on_time_by_only_one_party_is_escalated(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await harness.advance_to_approval(story)
        await harness.node.execute_command(
            lambda work: notify_applicant(
                work, ActorContext(official_caller()), story.application, ON_PAPER, DOCUMENT_ISSUER
            ),
            SYSTEM_ACTOR,
        )
        await harness.wait_until_idle()
        await story.sign_contract("provider", 12)
        await harness.wait_until_idle()
        # 10 working days from Monday 9 December; 16 and 17 were holidays: Wednesday 25 December
        harness.clock.at = utc(12, 25, 12, 36)
        await set_watermarks(harness.store)
        assert await escalate_overdue_actions(harness.node) == 1
        [opened] = (await harness.cabinet_state(story))["open"]
        assert (opened["missing"], opened["once_in_time"]) == (["financial-agency", "applicant"], False)


class TestTotalLimit:
    """The check ends after the service's 29 working days have passed, and the next step is still on time."""

    @pytest.fixture(autouse=True)
    async def overdue_total(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await story.admit(utc(2, 3, 5, year=2020))
        await harness.wait_until_idle()
        harness.clock.at = utc(2, 3, 6, year=2020)
        await set_watermarks(harness.store)

    async def test_case_goes_to_the_head_once_although_its_open_step_is_on_time(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        assert await escalate_overdue_actions(harness.node) == 1
        state = await harness.cabinet_state(story)
        assert [(e["event"], e["action"], e["step"]) for e in state["escalations"]] == [
            ("ActionEscalated", "total", "convene")
        ]
        assert [(o["overdue"], o["escalated"]) for o in state["open"]] == [(False, False)]
        assert [d["action"] for d in state["deadlines"] if d["running"]] == ["total", "convene"]
        assert await harness.store.pool.fetchval("select escalated from views.queue where subject = $1", story.subject)
        assert await escalate_overdue_actions(harness.node) == 0

    async def test_escalation_stands_when_the_case_moves_on(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await escalate_overdue_actions(harness.node)
        await story.schedule(utc(2, 3, 7, year=2020))
        await harness.wait_until_idle()
        assert [row.type for row in await escalation_events(harness, story)] == ["ActionEscalated"]
