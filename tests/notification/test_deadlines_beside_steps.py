"""The deadlines of a payment (Code, article 86) and of a complaint (articles 91 and 92; Law, article 25)."""

import json
from datetime import date
from unittest.mock import AsyncMock
from uuid import uuid4

import pytest

from services.notification.queues.access import build_work_queue_filter
from services.notification.queues.my_work import END_OF_TIME
from services.notification.queues.projections import FIRST_PAGE_KEY, fetch_open_tasks
from services.notification.queues.remind import send_due_reminders
from services.notification.queues.schemas import build_task_responses
from services.notification.queues.sweep import escalate_overdue_actions
from shared.case.money.carry_out import find_payment_deadline
from shared.contracts.canonical import canonical
from shared.contracts.commission import GrantStopped, PaymentMade, PaymentSentBack
from shared.contracts.complaints import ComplaintDecided, ComplaintExtended, ComplaintPassedOn
from shared.contracts.hearing import ApplicantObjected
from shared.contracts.money import GrantResumed, Standing
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged, PaymentHeld
from shared.contracts.revocations import RevocationDropped, RevocationIntended
from shared.contracts.successors import DecisionCancelled
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import Conflict
from shared.procedure.editions import parse_edition
from tests.notification.case_of_today import CaseOfToday, build_complaint, personal
from tests.notification.story import PROVIDER
from tests.support.law_today import build_hardship, local_time
from tests.support.stores import set_watermarks

MARCH = date(2026, 3, 1)


def pay(when):
    return PaymentMade(happened_at=local_time(when), months=(MARCH,), sum="64875.00")


def choose_cash(when):
    return PaymentDetailsChanged(happened_at=local_time(when), payment=PaymentDetails(cash=True), by=uuid4())


def stop(when):
    return GrantStopped(happened_at=local_time(when), ground="moved-away", since=MARCH, owed="0.00")


def list_tasks(story):
    return [(row["step"], row["role"], row["shown"]["due"][:16]) for row in story.build_queue_rows()]


def name_events(events):
    return [(event.name(), event.action) for event in events]


@pytest.fixture
def granted():
    return CaseOfToday().bring_to_decision().grant("2026-03-10 12:00")


class TestPayment:
    def test_is_the_executors_task_for_five_working_days_after_the_case_has_ended(self, granted):
        assert granted.case.progress.ended
        assert list_tasks(granted) == [("carry_out", "executor", "2026-03-17T18:30")]
        assert granted.build_queue_rows()[0]["shown"]["paragraph"] == "Code 86(3)"

    def test_is_reminded_and_escalated_once(self, granted):
        times = ("03-13 18:00", "03-16 09:00", "03-17 18:00", "03-18 09:00", "03-19 09:00")
        assert [name_events(granted.run_background_work(f"2026-{time}")) for time in times] == [
            [], [("ActionDueSoon", "carry_out")], [], [("ActionEscalated", "carry_out")], []
        ]  # fmt: skip

    @pytest.mark.parametrize(("paid", "withdrawn"), [("2026-03-17 18:30", ["done-in-time"]), ("2026-03-17 18:31", [])])
    def test_escalation_is_withdrawn_only_if_the_payment_was_in_time(self, granted, paid, withdrawn):
        granted.run_background_work("2026-03-18 09:00")
        granted.add(pay(paid))
        assert [event.why for event in granted.run_background_work("2026-03-18 10:00")] == withdrawn
        assert list_tasks(granted) == granted.run_background_work("2026-03-19 10:00") == []

    def test_late_notice_does_not_withdraw_the_escalation(self, granted):
        granted.events.pop()
        granted.complete("notify", "2026-03-19 10:00", "notification", outcome="granted")
        assert name_events(granted.run_background_work("2026-03-19 11:00")) == [("ActionEscalated", "carry_out")]
        assert granted.run_background_work("2026-03-19 12:00") == []

    def test_is_never_late_without_an_account_and_starts_anew_with_one(self, granted):
        granted.add(PaymentHeld(happened_at=local_time("2026-03-10 12:00")))
        [row] = granted.build_queue_rows()
        assert (row["due"], row["untold"], row["first"].year, row["shown"]["held"]) == (None, None, 9999, True)
        assert granted.run_background_work("2026-03-16 09:00") == granted.run_background_work("2026-03-19 09:00") == []
        granted.add(choose_cash("2026-03-19 10:00"))
        assert list_tasks(granted) == [("carry_out", "executor", "2026-03-31T18:30")]

    def test_change_of_a_usable_account_moves_nothing(self, granted):
        granted.add(choose_cash("2026-03-16 10:00"))
        assert list_tasks(granted) == [("carry_out", "executor", "2026-03-17T18:30")]

    def test_returned_payment_is_due_again_once_the_account_is_mended(self, granted):
        back = local_time("2026-03-30 10:00")
        granted.add(pay("2026-03-11 10:00"))
        granted.add(PaymentSentBack(happened_at=back, month=MARCH, sum="64875.00", owed="0.00"))
        granted.add(PaymentHeld(happened_at=back))
        assert granted.run_background_work("2026-04-13 09:00") == []
        granted.add(choose_cash("2026-04-13 10:00"))
        assert list_tasks(granted) == [("carry_out", "executor", "2026-04-20T18:30")]

    def test_stopped_payment_has_no_deadline_until_it_is_resumed(self, granted):
        granted.add(stop("2026-03-11 10:00"))
        assert list_tasks(granted) == granted.run_background_work("2026-04-13 09:00") == []
        granted.add(GrantResumed(happened_at=local_time("2026-04-13 10:00")))
        assert list_tasks(granted) == [("carry_out", "executor", "2026-04-20T18:30")]

    def test_cancelled_decision_has_no_payment_deadline(self, granted):
        granted.add(
            DecisionCancelled(happened_at=local_time("2026-03-12 10:00"), successor=uuid4(), number="2"), "intake"
        )
        assert list_tasks(granted) == granted.run_background_work("2026-04-13 09:00") == []

    def test_only_the_first_instalment_has_a_deadline(self):
        story = CaseOfToday().bring_to_decision().grant(every="month", payments=10)
        assert list_tasks(story) == [("carry_out", "executor", "2026-03-17T18:30")]
        story.add(pay("2026-03-11 10:00"))
        assert list_tasks(story) == []

    def test_older_decision_has_a_date_but_no_task(self):
        story = CaseOfToday().bring_to_decision().grant(escalates=False)
        assert find_payment_deadline(story.case).deadline.at == local_time("2026-03-17 18:30")
        assert list_tasks(story) == story.run_background_work("2026-04-13 09:00") == []

    @pytest.mark.parametrize(("day", "has_deadline"), [("2021-06-30", False), ("2021-07-01", True)])
    def test_law_of_the_day_of_the_decision_applies(self, day, has_deadline):
        story = CaseOfToday(received="2021-06-28 10:00").bring_to_decision("2021-06-29 10:00").grant(f"{day} 10:00")
        assert bool(find_payment_deadline(story.case)) == has_deadline

    def test_acts_own_time_limit_replaces_the_laws(self):
        edition = json.loads(build_hardship().text)
        edition["procedure"]["gives"]["carry_out"] = {"term": {"days": 30}, "paragraph": "§22"}
        story = CaseOfToday(parse_edition(canonical(edition))).bring_to_decision().grant()
        assert list_tasks(story) == [("carry_out", "executor", "2026-04-09T18:30")]
        assert story.build_queue_rows()[0]["shown"]["paragraph"] == "§22"


class TestComplaint:
    @pytest.fixture
    def ended(self, granted):
        granted.add(pay("2026-03-11 10:00"))
        return granted

    def test_tasks_follow_the_complaint_to_its_end(self, ended):
        complaint = ended.add(build_complaint("2026-05-04 10:00"), "intake").body.complaint
        assert list_tasks(ended) == [
            ("pass_on_complaint", role, "2026-05-08T18:30") for role in ("chancellery", "head")
        ]
        assert ended.build_queue_rows()[0]["shown"]["case_deadline"]["due"] == "2026-05-13T18:30:00+05:00"
        ended.add(ComplaintPassedOn(happened_at=local_time("2026-05-06 10:00"), complaint=complaint), "intake")
        assert list_tasks(ended) == [("answer_complaint", "chancellery", "2026-05-13T18:30")]
        decided = {"about": "decision", "outcome": "dismissed", "decided_by": "higher-body"}
        ended.add(
            ComplaintDecided(happened_at=local_time("2026-05-12 10:00"), complaint=complaint, **decided), "intake"
        )
        assert list_tasks(ended) == ended.run_background_work("2026-06-01 09:00") == []

    def test_extension_withdraws_the_escalation_and_the_new_deadline_is_escalated_again(self, ended):
        complaint = ended.add(build_complaint("2026-05-04 10:00"), "intake").body.complaint
        ended.add(ComplaintPassedOn(happened_at=local_time("2026-05-06 10:00"), complaint=complaint), "intake")
        assert name_events(ended.run_background_work("2026-05-14 09:00")) == [("ActionEscalated", "answer_complaint")]
        longer = {"complaint": complaint, "reason": personal("Тексеру"), "answer_by": local_time("2026-05-28 18:30")}
        ended.add(ComplaintExtended(happened_at=local_time("2026-05-13 10:00"), **longer), "intake")
        assert [event.why for event in ended.run_background_work("2026-05-14 10:00")] == ["term-moved"]
        assert list_tasks(ended) == [("answer_complaint", "chancellery", "2026-05-28T18:30")]
        assert name_events(ended.run_background_work("2026-05-26 09:00")) == [("ActionDueSoon", "answer_complaint")]
        assert name_events(ended.run_background_work("2026-05-29 09:00")) == [("ActionEscalated", "answer_complaint")]

    def test_two_complaints_of_one_day_are_escalated_and_withdrawn_apart(self, ended):
        first, second = (ended.add(build_complaint("2026-05-04 10:00", n), "intake").body.complaint for n in "12")
        assert [event.complaint for event in ended.run_background_work("2026-05-12 09:00") if event.to == "head"] == [
            first, second
        ]  # fmt: skip
        ended.add(ComplaintPassedOn(happened_at=local_time("2026-05-08 10:00"), complaint=second), "intake")
        assert [(e.complaint, e.why) for e in ended.run_background_work("2026-05-12 10:00")] == [
            (second, "done-in-time")
        ]
        assert [row["escalated"] for row in ended.build_queue_rows()] == [True, True, False]


async def test_complaint_in_an_ended_case_reaches_the_head_once(harness, story):
    async def read_queue(role):
        await harness.wait_until_idle()
        scope = build_work_queue_filter(uuid4(), [AccountRoleGrant(role=role, provider=PROVIDER)], [], [])
        rows = await fetch_open_tasks(harness.store.pool, scope, FIRST_PAGE_KEY, END_OF_TIME, harness.clock.at, 10)
        return await build_task_responses(await harness.node.begin_unit_of_work(), rows, "en")

    await story.register()
    await story.refuse()
    complaint = build_complaint("2026-05-04 10:00")
    await story.add_event("intake", complaint)
    harness.clock.at = local_time("2026-05-06 09:00")
    await harness.wait_until_idle()
    assert [await send_due_reminders(harness.node) for _ in range(2)] == [1, 0]
    [task] = await read_queue(Role.CHANCELLERY)
    assert (task.kind, task.complaint.id, task.reminded) == ("pass_on_complaint", complaint.complaint, True)
    assert "article 91" in task.why[-1]

    harness.clock.at = local_time("2026-05-12 09:00")
    await set_watermarks(harness.store)
    assert [await escalate_overdue_actions(harness.node) for _ in range(2)] == [1, 0]
    assert [(t.role, t.overdue, t.escalated) for t in await read_queue(Role.HEAD)] == [("head", True, True)]
    [escalation] = (await harness.cabinet_state(story))["escalations"]
    assert escalation["title"] == "Satisfying the complaint or passing it to the higher body"

    await story.add_event("intake", ComplaintPassedOn(happened_at=harness.clock.at, complaint=complaint.complaint))
    assert await read_queue(Role.HEAD) == []
    harness.clock.at = local_time("2026-05-14 09:00")
    assert await escalate_overdue_actions(harness.node) == 1
    assert [(t.kind, t.role) for t in await read_queue(Role.HEAD)] == [("answer_complaint", "chancellery")]


def test_cancelled_stop_is_the_executors_task_until_the_benefit_is_resumed(granted):
    """Five working days from Tuesday 12 May are 13 to 15, 18 and 19 May."""
    granted.add(pay("2026-03-11 10:00"))
    about = {"about": "stop", "contested": granted.add(stop("2026-05-04 09:00")).id}
    complaint = granted.add(build_complaint("2026-05-04 10:00").model_copy(update=about), "intake").body.complaint
    decided = {"about": "stop", "outcome": "cancelled", "decided_by": "provider"}
    granted.add(ComplaintDecided(happened_at=local_time("2026-05-12 10:00"), complaint=complaint, **decided), "intake")
    assert list_tasks(granted) == [("resume_benefit", "executor", "2026-05-19T18:30")]
    assert name_events(granted.run_background_work("2026-05-20 09:00")) == [("ActionEscalated", "resume_benefit")]
    granted.add(GrantResumed(happened_at=local_time("2026-05-20 10:00")))
    assert list_tasks(granted) == granted.run_background_work("2026-05-20 11:00") == []


def test_announced_revocation_is_the_heads_task_until_it_is_decided(granted):
    granted.add(pay("2026-03-11 10:00"))
    at, until = local_time("2026-04-06 10:00"), local_time("2026-04-08 18:30")
    periods = {"told_at": at, "object_until": until, "revoke_from": local_time("2026-04-09 00:00")}
    intent = RevocationIntended(happened_at=at, ground="unreliable-data", reasons=personal("–"), **periods)
    announcement = granted.add(intent, "intake").id
    [announced] = granted.build_queue_rows()
    assert (announced["step"], announced["role"], announced["shown"]["due"]) == ("decide_revocation", "head", None)

    granted.add(ApplicantObjected(happened_at=until, announcement=announcement, handed_in_through="cabinet"), "intake")
    [objected] = granted.build_queue_rows()
    assert objected["shown"]["revocation_schedule"]["objections"] == 1
    assert objected["came"] > announced["came"]
    assert objected["opens_at"] < until < announced["opens_at"]
    assert granted.run_background_work("2026-05-20 09:00") == []

    granted.add(RevocationDropped(happened_at=until, announcement=announcement), "intake")
    assert granted.build_queue_rows() == []


@pytest.mark.parametrize(("kept", "tasks"), [((MARCH,), [("claim_paid_months", "head")]), ((), [])])
def test_months_that_a_stop_has_spared_are_the_heads_task_until_a_hearing(granted, kept, tasks):
    def list_steps():
        return [(row["step"], row["role"]) for row in granted.build_queue_rows()]

    standing = Standing(due=(), owed="0.00", ground="unreliable-data", since=MARCH, kept=kept)
    granted.add(stop("2026-04-03 10:00").model_copy(update={"spares_paid": True, "standing": standing}))
    assert list_steps() == tasks
    at = local_time("2026-04-06 10:00")
    periods = dict.fromkeys(("told_at", "object_until", "revoke_from"), at)
    intent = RevocationIntended(happened_at=at, ground="unreliable-data", reasons=personal("–"), **periods)
    announcement = granted.add(intent, "intake").id
    assert list_steps() == [("decide_revocation", "head")]
    granted.add(RevocationDropped(happened_at=at, announcement=announcement), "intake")
    assert list_steps() == []


async def test_reminder_that_meets_another_write_waits_for_the_next_round(harness, story, monkeypatch, caplog):
    await story.register()
    await story.refuse()
    await story.add_event("intake", build_complaint("2026-05-04 10:00"))
    harness.clock.at = local_time("2026-05-06 09:00")
    await harness.wait_until_idle()
    with monkeypatch.context() as patch:
        patch.setattr(UnitOfWork, "commit", AsyncMock(side_effect=Conflict))
        assert await send_due_reminders(harness.node) == 0
    assert "reminding-failed" not in caplog.text
    assert await send_due_reminders(harness.node) == 1
