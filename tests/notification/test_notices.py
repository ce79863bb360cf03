"""Tests of notices to the applicant: automatic after the check, and by the chancellery after the approval."""

import json

import pytest

from services.notification.notice.commands import RecordApplicantNotification
from services.notification.notice.handlers import notify_applicant
from shared.case.refusals import StatedTimeInFuture, StepNotOpenYet, StepTimeBeforePrerequisite
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import CommandFunction
from shared.web.commands import ActorContext
from tests.notification.harness import NotificationHarness
from tests.notification.story import DOCUMENT_ISSUER, PROVIDER, CaseStory, official_caller, utc


class TestAutomaticNotice:
    async def test_notice_is_sent_automatically_after_the_check(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.register()
        checked = await story.admit()
        [row] = await harness.published_events(story)
        data = json.loads(row.data)
        assert (row.type, data["template"], data["channel"]) == ("ApplicantNotified", "check-admitted", "cabinet")
        # §5.2: the notice is part of the check's action, due 2 working days after registration: Wednesday 18:30.
        step = data["step"]
        assert (step["step"], step["outcome"], step["paragraph"]) == ("tell-admission", "admitted", "§5.2")
        assert (step["happened_at"], step["due"]) == ("2019-11-26T09:05:00Z", "2019-11-27T12:30:00Z")
        assert step["rests_on"] == [str(checked.id)]

    async def test_notice_is_never_dated_before_the_event_it_reports(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        harness.clock.at = utc(11, 26, 8)  # a demonstration clock was moved back, the check was at 09:00
        await story.register()
        await story.admit()
        [row] = await harness.published_events(story)
        assert json.loads(row.data)["happened_at"] == "2019-11-26T09:00:00Z"

    async def test_refusal_notice_ends_the_case(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await story.refuse()
        [row] = await harness.published_events(story)
        assert json.loads(row.data)["template"] == "check-refused"
        assert (await harness.cabinet_state(story))["status"]["code"] == "refused"


class TestAdmissionBeforeRegistration:
    async def test_the_notice_waits_for_the_registration_and_goes_out_once(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        story.hold_back_events = True
        registration, admission = await story.register(), await story.admit()
        await story.deliver(admission)
        assert await harness.published_events(story) == []
        await story.deliver(registration)
        await story.deliver(admission)
        assert [f.type for f in await harness.published_events(story)] == ["ApplicantNotified"]


class TestManualNotice:
    @pytest.fixture(autouse=True)
    async def approved_case(self, harness: NotificationHarness, story: CaseStory) -> None:
        await harness.advance_to_approval(story)

    async def test_chancellery_notifies_the_applicant_of_the_approval(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        performed = await harness.node.execute_command(_notify_command(story, official_caller()), SYSTEM_ACTOR)
        row = (await harness.published_events(story))[-1]
        data = json.loads(row.data)
        assert performed.token == f"notification:{story.subject}@2"
        assert (data["template"], data["channel"], data["notice"]) == (
            "approve-protocol-granted",
            "paper",
            performed.result,
        )
        # §5.7: 1 working day from the approval on Monday 9 December 10:00: Tuesday 18:30.
        assert (data["step"]["outcome"], data["step"]["due"]) == ("granted", "2019-12-10T12:30:00Z")
        meta = json.loads(row.meta)
        assert (meta["role"], meta["provider"]) == ("chancellery", PROVIDER)

    async def test_repeated_notice_command_changes_nothing(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        first = await harness.node.execute_command(_notify_command(story, official_caller()), SYSTEM_ACTOR)
        again = await harness.node.execute_command(_notify_command(story, official_caller()), SYSTEM_ACTOR)
        assert (again.result, again.token) == (first.result, "")
        assert len(await harness.published_events(story)) == 2

    async def test_another_provider_cannot_send_the_notice(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        with pytest.raises(CallerLacksRoleInGovernmentOffice):
            await harness.node.execute_command(
                _notify_command(story, official_caller(provider="elsewhere")), SYSTEM_ACTOR
            )

    async def test_another_role_cannot_send_the_notice(self, harness: NotificationHarness, story: CaseStory) -> None:
        with pytest.raises(CallerLacksRoleInGovernmentOffice):
            await harness.node.execute_command(_notify_command(story, official_caller(Role.EXECUTOR)), SYSTEM_ACTOR)

    async def test_notice_cannot_be_dated_before_the_approval_or_in_the_future(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        with pytest.raises(StepTimeBeforePrerequisite):
            await harness.node.execute_command(_notify_command(story, official_caller(), hour=3), SYSTEM_ACTOR)
        with pytest.raises(StatedTimeInFuture):
            await harness.node.execute_command(_notify_command(story, official_caller(), hour=10), SYSTEM_ACTOR)

    async def test_notice_document_is_stored(self, harness: NotificationHarness, story: CaseStory) -> None:
        await harness.node.execute_command(_notify_command(story, official_caller()), SYSTEM_ACTOR)
        count_sql = "select count(*) from documents where person = $1"
        assert await harness.node.store.pool.fetchval(count_sql, story.person) == 1


class TestNoticeBeforeApproval:
    async def test_notice_is_refused_before_the_approval(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        with pytest.raises(StepNotOpenYet) as refused:
            await harness.node.execute_command(_notify_command(story, official_caller()), SYSTEM_ACTOR)
        assert [name.en for name in refused.value.params["awaited"]] == ["Signing and approving the protocol"]


def _notify_command(story: CaseStory, caller: Caller, hour: int | None = None) -> CommandFunction:
    notice = RecordApplicantNotification(channel="paper", at=utc(12, 9, hour) if hour else None)
    return lambda work: notify_applicant(work, ActorContext(caller), story.application, notice, DOCUMENT_ISSUER)
