"""An SMS is sent at most once, and the gateway's reports are recorded."""

import asyncio
from functools import partial

import httpx
import pytest

from services.notification.cabinet.messages import build_applicant_messages
from services.notification.main import build
from services.notification.notice.handlers import record_notice_to_applicant
from services.notification.sms import kannel
from services.notification.sms.projections import SMS_PROJECTION
from services.notification.sms.texts import compose_sms_text
from services.notification.tracking.notices import list_notices
from shared.case.loading import load_case
from shared.telemetry.metrics import METRICS_REGISTRY
from tests.notification.harness import NotificationHarness
from tests.notification.sms.fake_kannel import FakeKannel
from tests.notification.sms.scene import ENVIRONMENT, SmsScene, load_sms_settings
from tests.notification.story import CaseStory
from tests.support.waiting import eventually, run_in_background


@pytest.fixture
def scene(harness: NotificationHarness, story: CaseStory, gateway: FakeKannel) -> SmsScene:
    return SmsScene(harness, story, load_sms_settings(gateway.url))


async def report(scene: SmsScene, gateway: FakeKannel, status: int, **changes: str) -> httpx.Response:
    url = httpx.URL(gateway.requests[-1]["X-Kannel-DLR-URL"].replace("%d", str(status)))
    async with httpx.AsyncClient(transport=httpx.ASGITransport(scene.create_app())) as http:
        return await http.get(url.copy_merge_params(changes))


def count_refusals() -> float:
    labels = {"service": "notification", "channel": "sms", "outcome": "refused"}
    return METRICS_REGISTRY.get_sample_value("reglament_channel_answers_total", labels) or 0


class TestSending:
    async def test_decision_is_announced_without_its_outcome(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.refuse(phone="+77475550123")
        await scene.run_round()
        [sms] = gateway.requests
        assert sms["text"] == (
            "KRG/2019/000001: по вашему делу принято решение. Получите его в личном кабинете или в учреждении."
        )
        assert (sms["X-Kannel-To"], sms["X-Kannel-Coding"]) == ("+77475550123", "2")

    async def test_two_workers_send_one_sms(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.refuse()
        await scene.project()
        await asyncio.gather(scene.send(), scene.send())
        await scene.send(hours=1)
        assert len(gateway.requests) == 1
        assert await scene.list_outcomes() == ["SmsAccepted"]

    async def test_sms_waits_for_the_morning(self, scene: SmsScene) -> None:
        await scene.refuse()
        await scene.project()
        assert [await scene.send(hours=hours) for hours in (9, 20.9, 21)] == [0, 0, 1]

    async def test_backlog_is_not_sent(self, scene: SmsScene) -> None:
        await scene.refuse()
        assert await scene.run_round(days=4) == 0

    @pytest.mark.parametrize("phone", ["+77212555012", "+79165550123"])
    async def test_other_numbers_fail_even_at_night(self, scene: SmsScene, gateway: FakeKannel, phone: str) -> None:
        await scene.refuse(phone=phone)
        await scene.run_round(hours=11)
        assert await scene.list_outcomes() == ["no-mobile"]
        assert gateway.requests == []

    async def test_configured_service_runs_the_loop(self, scene: SmsScene, monkeypatch: pytest.MonkeyPatch) -> None:
        async def has_failed() -> bool:
            return await scene.list_outcomes() == ["no-mobile"]

        for name, value in {**ENVIRONMENT, "SMS_URL": scene.settings.url}.items():
            monkeypatch.setenv(name, value)
        node = build(scene.harness.store, scene.harness.vault, scene.harness.clock)
        assert SMS_PROJECTION in node.projections
        await scene.refuse(phone="+77212555012")  # Only a landline has the same outcome at any hour.
        await scene.project()
        async with run_in_background(node.loops["sms"]()):
            await eventually(has_failed)

    async def test_daily_limit_holds_within_one_round(self, scene: SmsScene, gateway: FakeKannel) -> None:
        scene.settings = load_sms_settings(gateway.url, SMS_DAILY_LIMIT="1")
        await scene.refuse()
        await scene.change_account()
        await scene.run_round()
        assert await scene.list_outcomes() == ["SmsAccepted", "daily-limit"]

    async def test_clerk_cannot_redirect_a_warning(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.story.register()
        await scene.story.correct_registration("applicant.phone", "+77475550123")
        await scene.change_account()
        await scene.run_round()
        assert [sms["X-Kannel-To"] for sms in gateway.requests] == ["+77010000000"]

    async def test_queued_sms_does_not_go_to_a_removed_number(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.refuse()
        await scene.project()
        await scene.story.correct_registration("applicant.phone", "")
        await scene.send()
        assert (gateway.requests, await scene.list_outcomes()) == ([], ["no-mobile"])

    async def test_erased_applicant_gets_nothing(self, scene: SmsScene) -> None:
        await scene.refuse()
        await scene.project()
        await scene.harness.vault.delete_key(scene.story.person)
        assert await scene.send() == 0


class TestFailure:
    async def test_refused_sms_is_retried(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.refuse()
        gateway.status = 403
        await scene.run_round()
        gateway.status = 202
        assert [await scene.send(minutes=minutes) for minutes in (1, 3)] == [0, 1]
        assert await scene.list_outcomes() == ["SmsAccepted"]

    async def test_outage_is_given_up_after_five_attempts(self, scene: SmsScene, unreachable_url: str) -> None:
        scene.settings = load_sms_settings(unreachable_url)
        await scene.refuse()
        await scene.project()
        before = count_refusals()
        for minutes in (0, 3, 10, 30, 100, 200):
            await scene.send(minutes=minutes)
        assert count_refusals() - before == 5
        assert await scene.list_outcomes() == ["gateway-away"]

    @pytest.mark.parametrize("status", [None, 504])
    async def test_unclear_answer_is_not_retried(
        self, scene: SmsScene, gateway: FakeKannel, status: int | None
    ) -> None:
        gateway.status = status
        await scene.refuse()
        await scene.run_round()
        assert await scene.send(hours=1) == 0
        await report(scene, gateway, 1)
        assert await scene.list_outcomes() == ["no-outcome", "SmsDelivered"]

    async def test_timeout_is_not_retried(self, scene: SmsScene, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(kannel, "REQUEST_TIMEOUT_SECONDS", 0.01)
        monkeypatch.setattr(httpx.AsyncClient, "post", lambda *_, **__: asyncio.Event().wait())
        await scene.refuse()
        await scene.run_round()
        assert await scene.list_outcomes() == ["no-outcome"]

    async def test_crash_during_a_retry_does_not_repeat_the_sms(self, scene: SmsScene, gateway: FakeKannel) -> None:
        async def crash() -> None:
            sending.cancel()

        await scene.refuse()
        gateway.status = 503
        await scene.run_round()
        gateway.before_answer = crash
        sending = asyncio.create_task(scene.send(minutes=3))
        await asyncio.wait([sending])
        await scene.run_round(hours=1)
        assert len(gateway.requests) == 2
        assert await scene.list_outcomes() == ["no-outcome"]


class TestReport:
    @pytest.mark.parametrize(("status", "outcome"), [(1, "SmsDelivered"), (2, "undeliverable"), (16, "rejected")])
    async def test_report_counts_once(self, scene: SmsScene, gateway: FakeKannel, status: int, outcome: str) -> None:
        await scene.refuse()
        await scene.run_round()
        for reported in (status, status, 2):
            assert (await report(scene, gateway, reported)).status_code == 200
        assert await scene.list_outcomes() == ["SmsAccepted", outcome]

    async def test_report_may_overtake_the_acceptance(self, scene: SmsScene, gateway: FakeKannel) -> None:
        gateway.before_answer = partial(report, scene, gateway, 1)
        await scene.refuse()
        assert await scene.run_round() == 1
        assert await scene.list_outcomes() == ["SmsAccepted", "SmsDelivered"]

    async def test_bad_report_is_refused(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.refuse()
        await scene.run_round()
        assert (await report(scene, gateway, 1, digest="0" * 64)).json()["code"] == "unknown-sms"
        assert (await report(scene, gateway, 1, digest="қате")).json()["code"] == "invalid-input"
        assert (await report(scene, gateway, 8)).json()["code"] == "invalid-input"
        assert await scene.list_outcomes() == ["SmsAccepted"]


class TestInvitationToSign:
    @pytest.fixture(autouse=True)
    async def drawn_contract(self, scene: SmsScene) -> None:
        await scene.harness.advance_to_approval(scene.story)
        await scene.story.draw_contract()
        work = await scene.harness.node.begin_unit_of_work()
        case = await load_case(work, scene.story.subject)
        [notifying] = case.progress.open_steps
        await record_notice_to_applicant(work, case, notifying, "cabinet", work.now)
        await work.commit()
        await scene.project()

    async def test_sms_states_the_deadline_of_the_turn(self, scene: SmsScene, gateway: FakeKannel) -> None:
        """Ten working days from 9 December, over the holidays of the 16th and 17th, end on the 25th."""
        await scene.send()
        [text] = [sms["text"] for sms in gateway.requests if "подписать" in sms["text"]]
        assert text.endswith("Крайний срок: 25.12.2019 18:30.")

    @pytest.mark.parametrize(("status", "count"), [(None, 1), (1, 1), (2, 2)])
    async def test_redraft_gets_an_sms_only_if_the_first_has_failed(
        self, scene: SmsScene, gateway: FakeKannel, status: int | None, count: int
    ) -> None:
        await scene.send()
        gateway.requests[:] = [sms for sms in gateway.requests if "подписать" in sms["text"]]
        if status:
            await report(scene, gateway, status)
        await scene.story.draw_contract()
        await scene.run_round()
        assert len(gateway.requests) == count
        *_, redraft = list_notices(await scene.story.load_case("notification"))
        assert (redraft.delivery and redraft.delivery.way) == ("sms" if status == 1 else None)

    async def test_nobody_is_invited_after_signing(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.story.sign_contract("applicant", 10)
        await scene.send()
        assert "подписать" not in str(gateway.requests)

    async def test_nobody_is_invited_after_the_deadline(self, scene: SmsScene, gateway: FakeKannel) -> None:
        scene.harness.clock.at = scene.harness.clock.at.replace(year=2020)
        await scene.send()
        assert "подписать" not in str(gateway.requests)

    async def test_past_invitation_keeps_its_text(self, scene: SmsScene, gateway: FakeKannel) -> None:
        await scene.send()
        await scene.story.sign_contract("applicant", 10)
        work = await scene.harness.node.begin_unit_of_work()
        case = await load_case(work, scene.story.subject)
        [message] = [one for one in build_applicant_messages(case) if one["template"] == "contract-drawn"]
        assert await compose_sms_text(work, case, message) in [sms["text"] for sms in gateway.requests]
