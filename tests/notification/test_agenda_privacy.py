"""An e-mail cannot be erased, so an e-mailed agenda says nothing about a citizen's circumstances."""

import json
from datetime import timedelta

from shared.contracts.intake import AnyApplicant, AnyRegistered, ApplicantErased, WithdrawalRequested
from tests.notification.fake_smtp import FakeSmtpServer
from tests.notification.harness import NotificationHarness
from tests.notification.sitting import CONVENED_AT, SittingScenario
from tests.notification.story import CaseStory


async def test_agenda_omits_the_title_of_a_citizens_application(harness: NotificationHarness, story: CaseStory) -> None:
    registered = story.build_registration(timedelta())
    citizen = AnyApplicant.model_validate(dict(registered.applicant) | {"kind": "citizen"})
    await story.vault.create_key(story.person)
    story.hold_back_events = True
    row = await story.add_event("intake", AnyRegistered.model_validate(dict(registered) | {"applicant": citizen}))
    await story.deliver(row._replace(meta=json.dumps({"class_version": AnyRegistered.version})))
    async with FakeSmtpServer().open() as server:
        scenario = SittingScenario(harness, story, server)
        await scenario.give_address(scenario.asel, "asel@example.kz")
        await scenario.schedule_sitting()
        await scenario.run_mail_round(CONVENED_AT)
    [mail] = server.accepted
    text = mail.get_body(("plain",))
    assert text is not None
    assert text.get_content().splitlines()[-2:] == ["Agenda:", "1. KRG/2019/000001 · Grant for a new business idea"]


async def test_stored_title_follows_correction_annulment_and_erasure(
    harness: NotificationHarness, story: CaseStory
) -> None:
    async def read_title() -> str | None:
        await harness.wait_until_idle()
        row = await harness.store.pool.fetchrow(
            "select title from views.agenda_lines where subject = $1", story.subject
        )
        assert row
        return row["title"]

    await story.register()
    await story.correct_registration("project.title", "Наубайхана  №2")
    assert await read_title() == "Наубайхана №2"
    annulment = WithdrawalRequested(happened_at=CONVENED_AT, asked_through="cabinet", mistake=True)
    request = await story.add_event("intake", annulment)
    assert await read_title() is None
    await story.decline_withdrawal(request, CONVENED_AT)
    assert await read_title() == "Наубайхана №2"
    await story.vault.delete_key(story.person)
    erased = ApplicantErased(happened_at=CONVENED_AT)
    await story.deliver(story._build_row("intake", str(story.person), 1, erased, await story.keys()))
    assert await read_title() is None
