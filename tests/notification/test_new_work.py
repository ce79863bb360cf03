"""Tests of the e-mail that tells officials about new tasks: once a day, in their language, with links."""

from datetime import UTC, date, datetime, timedelta

import pytest

from services.notification.mail.deliver import send_pending_mail
from services.notification.new_work import mails, projections
from services.notification.new_work.projections import EMAIL_RECIPIENTS_PROJECTION, OPEN_REVIEWS_PROJECTION
from services.notification.new_work.rules import load_new_tasks_email_settings
from services.notification.notice.handlers import notify_applicant
from services.notification.queues.sweep import escalate_overdue_actions
from services.notification.settings import MailSettings
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.contracts.hearing import RefusalIntended
from shared.contracts.intake import Absence, AbsencesRecorded, ExecutorAssigned
from shared.contracts.recalculations import BenefitReviewChanged
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.web.commands import ActorContext
from tests.notification.harness import DANA, ERLAN, GULNAR
from tests.notification.story import (
    DOCUMENT_ISSUER,
    ON_PAPER,
    PROVIDER,
    SITTING,
    official_caller,
    utc,
)
from tests.support.stores import set_watermarks

ONE_DAY = timedelta(days=1)


@pytest.fixture(autouse=True)
def midday_without_propagation_delay(monkeypatch):
    monkeypatch.setattr(mails, "EVENT_PROPAGATION_DELAY", timedelta())
    begins = (datetime.now(DEFAULT_TIME_ZONE).hour + 12) % 24
    for module in (mails, projections):
        monkeypatch.setattr(
            module,
            "load_new_tasks_email_settings",
            lambda: load_new_tasks_email_settings().model_copy(update={"day_begins": begins}),
        )


@pytest.fixture
async def run_mail_round(harness, smtp):
    """A function that runs one mail round, `after` from now, and returns (recipient, subject) of each new e-mail."""

    async def run(after=timedelta()):
        await harness.wait_until_idle()
        await set_watermarks(harness.store, datetime.now(UTC) + ONE_DAY * 3)
        for projection in (EMAIL_RECIPIENTS_PROJECTION, OPEN_REVIEWS_PROJECTION):
            await rebuild_read_model(Projector(projection, harness.store, harness.vault))
        settings, seen = MailSettings(host="127.0.0.1", port=smtp.port), len(smtp.accepted)
        await send_pending_mail(harness.node, settings, (mails.iter_pending_mail,), datetime.now(UTC) + after)
        return [(mail["To"], mail["Subject"]) for mail in smtp.accepted[seen:]]

    return run


async def test_new_work_email_lists_the_task_its_deadline_and_links(
    harness, story, add_official, run_mail_round, smtp, monkeypatch
):
    monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
    await add_official(ERLAN, "executor")
    await story.register()
    assert await run_mail_round() == [("executor@example.kz", "Вас ждёт новая работа: 1")]
    assert smtp.accepted[0].get_content().splitlines() == [
        "Проверка документов. Заявление: KRG/2019/000001. Срок: 27 ноября 2019\u202fг., 18:30.",
        f"https://grants.example.kz/cases/{story.subject}",
        "",
        "Вся ваша работа: https://grants.example.kz/",
    ]
    [row] = await harness.store.read_stream(f"notification:{ERLAN}")
    assert row.type == "NewWorkDelivered"


async def test_official_is_emailed_once_a_day_about_tasks_since_the_last_email(
    harness, story, add_official, run_mail_round
):
    await add_official(ERLAN, "executor")
    await story.register()
    assert len(await run_mail_round()) == 1
    for _ in range(2):
        await (await harness.new_story()).register()
    assert await run_mail_round() == []
    assert await run_mail_round(ONE_DAY) == [("executor@example.kz", "Вас ждёт новая работа: 2")]
    assert await run_mail_round(ONE_DAY * 2) == []


async def test_official_who_decides_is_emailed_about_open_reviews(story, add_official, run_mail_round, smtp):
    await add_official(ERLAN, "executor")
    await add_official(DANA, "head", "en")
    changes = (("a", 1, utc(12, 10, 12)), ("b", 1, utc(12, 9, 12)), ("c", 1, utc(12, 2, 12)), ("c", 2, None))
    for case, version, due in changes:
        changed = BenefitReviewChanged(happened_at=utc(11, 25, 5), office=PROVIDER, role="head", due=due)
        await story.deliver(
            story._build_row("commission", f"benefit-review:{case}", version, changed, await story.keys())
        )
    assert await run_mail_round() == [("head@example.kz", "New tasks are waiting for you: 2")]
    assert smtp.accepted[0].get_content().strip() == "Benefits to review: 2. Earliest deadline: 9 December 2019, 18:00."
    assert await run_mail_round(ONE_DAY) == []


async def test_task_that_arrives_at_night_is_emailed_in_the_morning(story, add_official, run_mail_round):
    await add_official(ERLAN, "executor")
    await story.register()
    # the day began twelve hours ago and lasts fourteen
    assert [len(await run_mail_round(timedelta(hours=hours))) for hours in (3, 13)] == [0, 1]


async def test_sitting_is_emailed_on_its_day(harness, story, add_official, run_mail_round):
    """It is convened for 5 December. Both clocks move by a day between the rounds."""
    await add_official(DANA, "secretary", "en")
    harness.clock.at = utc(11, 26, 9, 5)
    await story.register()
    await story.admit()
    await harness.wait_until_idle()
    await story.schedule()
    mailed = []
    for days in range(3):
        harness.clock.at = utc(12, 4 + days, 3)
        mailed.append(len(await run_mail_round(ONE_DAY * days)))
    assert mailed == [0, 1, 0]


async def test_approval_is_emailed_when_the_last_hearing_of_its_sitting_ends(
    harness, story, add_official, run_mail_round
):
    await add_official(GULNAR, "chair", "en")
    harness.clock.at = utc(11, 26, 9, 5)
    for case, outcome in ((await harness.new_story(), "granted"), (story, "refused")):
        await case.register()
        await case.admit()
        await harness.wait_until_idle()
        await case.play_sitting(outcome)
    periods = {"told_at": utc(12, 6, 9), "object_until": utc(12, 10, 12), "refuse_from": utc(12, 11, 3)}
    refusal = {"refusing_step": "decide", "ground": "court-ban", "reasons": story.personal("–"), "sitting": SITTING}
    await story.add_event("commission", RefusalIntended(happened_at=utc(12, 6, 9), **refusal, **periods))
    mailed = []
    for days in range(2):
        harness.clock.at = utc(12, 10 + days, 4)
        mailed.append(len(await run_mail_round(ONE_DAY * days)))
    assert mailed == [0, 1]


async def test_email_lists_only_the_most_urgent_tasks(harness, add_official, run_mail_round, smtp, story, monkeypatch):
    few = mails.load_new_tasks_email_settings().model_copy(update={"named": 1})
    monkeypatch.setattr(mails, "load_new_tasks_email_settings", lambda: few)
    await add_official(ERLAN, "executor", "en")
    await story.register()
    await (await harness.new_story()).register(shift=timedelta(days=1))
    assert await run_mail_round() == [("executor@example.kz", "New tasks are waiting for you: 2")]
    first = "Checking the documents. Application: KRG/2019/000001. Due: 27 November 2019, 18:30."
    assert smtp.accepted[0].get_content().splitlines() == [first, "", "Others: 1."]


async def test_no_email_without_new_tasks_or_an_address(story, add_official, run_mail_round):
    await add_official(ERLAN, "executor", email=False)
    await add_official(DANA, "financial-agency")
    await story.register()
    assert await run_mail_round() == []


async def test_only_the_assigned_executor_is_emailed(story, add_official, run_mail_round):
    await add_official(ERLAN, "executor")
    await add_official(DANA, "executor", "kk")
    await story.register()
    await story.add_event("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=DANA))
    assert await run_mail_round() == [("executor@example.kz", "Сізді жаңа жұмыс күтіп тұр: 1")]


async def test_financial_agency_is_emailed_when_the_contract_opens_for_signing(
    harness, story, add_official, run_mail_round
):
    await add_official(DANA, "financial-agency", "en")
    await harness.advance_to_approval(story)
    await story.draw_contract()
    assert await run_mail_round() == []
    clerk = ActorContext(official_caller())
    await harness.node.execute_command(
        lambda work: notify_applicant(work, clerk, story.application, ON_PAPER, DOCUMENT_ISSUER), SYSTEM_ACTOR
    )
    assert await run_mail_round() == [("financial-agency@example.kz", "New tasks are waiting for you: 1")]


async def test_head_is_emailed_about_escalated_tasks(harness, story, add_official, run_mail_round, smtp):
    await add_official(GULNAR, "head")
    await story.register()
    assert await run_mail_round() == []
    harness.clock.at = utc(11, 27, 12, 36)
    await escalate_overdue_actions(harness.node)
    assert await run_mail_round() == [("head@example.kz", "Вас ждёт новая работа: 1")]
    assert "18:30. Просрочено." in smtp.accepted[0].get_content()


async def test_head_is_emailed_again_when_their_own_task_is_escalated(
    harness, story, add_official, run_mail_round, smtp
):
    await add_official(GULNAR, "head", also=["executor"])
    await story.register()
    assert len(await run_mail_round()) == 1
    harness.clock.at = utc(11, 27, 12, 36)
    await escalate_overdue_actions(harness.node)
    assert len(await run_mail_round(ONE_DAY)) == 1
    assert "Просрочено." in smtp.accepted[1].get_content()


async def test_deputy_is_emailed_once_about_an_absent_colleagues_tasks(harness, story, add_official, run_mail_round):
    await add_official(ERLAN, "executor", email=False)
    await add_official(DANA, "executor")
    await story.register()
    await story.add_event("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=ERLAN))
    await (await harness.new_story()).register()
    expected = [("executor@example.kz", "Вас ждёт новая работа: 1")]
    assert await run_mail_round() == expected
    away = Absence(deputy=DANA, since=date(2019, 11, 26), until=date(2019, 11, 28))
    absences = AbsencesRecorded(happened_at=utc(11, 25, 6), provider=PROVIDER, absences=(away,))
    await story.deliver(story._build_row("intake", str(ERLAN), 2, absences, await harness.vault.load_keys([ERLAN])))
    harness.clock.at = utc(11, 25, 19)  # the 26th has begun in Almaty
    assert (await run_mail_round(ONE_DAY), await run_mail_round(ONE_DAY * 2)) == (expected, [])


async def test_new_work_email_is_retried_with_the_same_message_id(story, add_official, run_mail_round, smtp):
    await add_official(ERLAN, "executor")
    await story.register()
    smtp.data_replies = ["451 busy"]
    assert len(await run_mail_round()) == 0
    assert len(await run_mail_round(timedelta(minutes=20))) == 1
    assert smtp.rejected[0]["Message-ID"] == smtp.accepted[0]["Message-ID"]
    assert await run_mail_round(timedelta(minutes=40)) == []


async def test_no_new_work_email_while_another_services_events_are_delayed(
    harness, story, add_official, run_mail_round, monkeypatch
):
    await add_official(ERLAN, "executor")
    await story.register()

    async def never_caught_up(*_):
        return False

    monkeypatch.setattr(mails, "have_other_services_events_arrived", never_caught_up)
    assert await run_mail_round() == []


@pytest.mark.parametrize(("hour", "day"), [(7, 1), (8, 2), (23, 2)])
def test_mailing_day_starts_at_eight_in_the_morning(hour, day):
    now = datetime(2030, 1, 2, hour, 30, tzinfo=DEFAULT_TIME_ZONE)
    assert load_new_tasks_email_settings().mailing_day_start(now) == datetime(2030, 1, day, 8, tzinfo=DEFAULT_TIME_ZONE)
