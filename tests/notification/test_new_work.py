"""Whoever something new waits for is written to: once a day, in the own language, with the way to the own work."""

from datetime import UTC, date, datetime, timedelta
from uuid import UUID

import pytest

from services.notification.mail.deliver import mail_once
from services.notification.new_work import mails, views
from services.notification.new_work.rules import rules
from services.notification.new_work.views import CORRESPONDENTS
from services.notification.queues.sweep import sweep_once
from services.notification.settings import MailSettings
from shared.calendar.today import ZONE
from shared.contracts.intake import Absence, AbsencesRecorded, ContactGiven, ExecutorAssigned, Office, OfficialNamed
from shared.contracts.personal import Personal
from shared.kernel.rebuilding import rebuild
from shared.kernel.views import Projector
from tests.notification.post_office import PostOffice
from tests.notification.story import PROVIDER, sources_come, utc

ERLAN, DANA, GULNAR = (UUID(int=n) for n in (93, 94, 95))
TOMORROW = timedelta(days=1)


@pytest.fixture(autouse=True)
def no_day_begins_now_and_facts_come_at_once(monkeypatch):
    monkeypatch.setattr(mails, "SETTLED", timedelta())
    begins = (datetime.now(ZONE).hour + 12) % 24
    for module in (mails, views):
        monkeypatch.setattr(module, "rules", lambda: rules().model_copy(update={"day_begins": begins}))


@pytest.fixture
async def office():
    async with PostOffice().open() as server:
        yield server


@pytest.fixture
async def official(house, story):
    async def official(account, role, language="ru", email=True, also=()):
        await house.vault.create(account)
        keys, at = await house.vault.keys([account]), utc(11, 25, 3)
        named = OfficialNamed(
            happened_at=at,
            called=Personal(person=account, text="–"),
            offices=tuple(Office(role=r, provider=PROVIDER) for r in (role, *also)),
        )
        given = ContactGiven(
            happened_at=at, email=Personal(person=account, text=f"{role}@example.kz"), language=language
        )
        facts = [named, *([given] if email else [])]
        await story.come(*(story._row("intake", str(account), n, fact, keys) for n, fact in enumerate(facts, 1)))

    return official


@pytest.fixture
async def mailed(house, office):
    """Who was written to what, so long after now."""

    async def mailed(after=timedelta()):
        await house.settled()
        await sources_come(house.log, datetime.now(UTC) + TOMORROW * 3)
        await rebuild(Projector(CORRESPONDENTS, house.log, house.vault))
        settings, seen = MailSettings(host="127.0.0.1", port=office.port), len(office.taken)
        await mail_once(house.node, settings, (mails.parcels,), datetime.now(UTC) + after)
        return [(mail["To"], mail["Subject"]) for mail in office.taken[seen:]]

    return mailed


async def test_an_executor_is_told_what_there_is_to_do_until_when_and_where(
    house, story, official, mailed, office, monkeypatch
):
    monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
    await official(ERLAN, "executor")
    await story.registered()
    assert await mailed() == [("executor@example.kz", "Вас ждёт новая работа: 1")]
    assert office.taken[0].get_content().splitlines() == [
        "Проверка документов. Заявка: KRG/2019/000001. Срок: 27 ноября 2019\u202fг., 18:30.",
        f"https://grants.example.kz/cases/{story.subject}",
        "",
        "Вся ваша работа: https://grants.example.kz/",
    ]
    [told] = await house.log.stream(f"notification:{ERLAN}")
    assert told.type == "NewWorkDelivered"


async def test_once_a_day_and_then_of_what_came_since(house, story, official, mailed):
    await official(ERLAN, "executor")
    await story.registered()
    assert len(await mailed()) == 1
    for _ in range(2):
        await (await house.story()).registered()
    assert await mailed() == []
    assert await mailed(TOMORROW) == [("executor@example.kz", "Вас ждёт новая работа: 2")]
    assert await mailed(TOMORROW * 2) == []


async def test_what_comes_at_night_is_told_in_the_morning(story, official, mailed):
    await official(ERLAN, "executor")
    await story.registered()
    # the day began twelve hours ago and lasts fourteen
    assert [len(await mailed(timedelta(hours=hours))) for hours in (3, 13)] == [0, 1]


async def test_of_much_only_the_most_urgent_is_named(house, official, mailed, office, story, monkeypatch):
    few = mails.rules().model_copy(update={"named": 1})
    monkeypatch.setattr(mails, "rules", lambda: few)
    await official(ERLAN, "executor", "en")
    await story.registered()
    await (await house.story()).registered(shift=timedelta(days=1))
    assert await mailed() == [("executor@example.kz", "New tasks are waiting for you: 2")]
    first = "Checking the documents. Application: KRG/2019/000001. Due: 27 November 2019, 18:30."
    assert office.taken[0].get_content().splitlines() == [first, "", "Others: 1."]


async def test_nobody_is_told_where_nothing_came_or_no_address_was_given(story, official, mailed):
    await official(ERLAN, "executor", email=False)
    await official(DANA, "financial-agency")
    await story.registered()
    assert await mailed() == []


async def test_where_the_head_named_somebody_only_they_are_told(story, official, mailed):
    await official(ERLAN, "executor")
    await official(DANA, "executor", "kk")
    await story.registered()
    await story.tell("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=DANA))
    assert await mailed() == [("executor@example.kz", "Сізді жаңа жұмыс күтіп тұр: 1")]


async def test_the_head_is_told_of_what_is_overdue(house, story, official, mailed, office):
    await official(GULNAR, "head")
    await story.registered()
    assert await mailed() == []
    house.clock.at = utc(11, 27, 12, 36)
    await sweep_once(house.node)
    assert await mailed() == [("head@example.kz", "Вас ждёт новая работа: 1")]
    assert "18:30. Просрочено." in office.taken[0].get_content()


async def test_the_head_is_told_when_the_own_work_is_overdue(house, story, official, mailed, office):
    await official(GULNAR, "head", also=["executor"])
    await story.registered()
    assert len(await mailed()) == 1
    house.clock.at = utc(11, 27, 12, 36)
    await sweep_once(house.node)
    assert len(await mailed(TOMORROW)) == 1
    assert "Просрочено." in office.taken[1].get_content()


async def test_a_deputy_is_told_once_of_what_a_colleague_leaves_behind(house, story, official, mailed):
    await official(ERLAN, "executor", email=False)
    await official(DANA, "executor")
    await story.registered()
    await story.tell("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=ERLAN))
    await (await house.story()).registered()
    one = [("executor@example.kz", "Вас ждёт новая работа: 1")]
    assert await mailed() == one
    away = Absence(deputy=DANA, since=date(2019, 11, 26), until=date(2019, 11, 28))
    told = AbsencesRecorded(happened_at=utc(11, 25, 6), provider=PROVIDER, absences=(away,))
    await story.come(story._row("intake", str(ERLAN), 2, told, await house.vault.keys([ERLAN])))
    house.clock.at = utc(11, 25, 19)  # the 26th has begun in Almaty
    assert (await mailed(TOMORROW), await mailed(TOMORROW * 2)) == (one, [])


async def test_a_busy_server_is_tried_again_with_the_same_letter(story, official, mailed, office):
    await official(ERLAN, "executor")
    await story.registered()
    office.answers = ["451 busy"]
    assert len(await mailed()) == 0
    assert len(await mailed(timedelta(minutes=20))) == 1
    assert await mailed(timedelta(minutes=40)) == []


async def test_a_lagging_source_holds_the_letters_back(house, story, official, mailed, monkeypatch):
    await official(ERLAN, "executor")
    await story.registered()

    async def lags(*_):
        return False

    monkeypatch.setattr(mails, "caught_up", lags)
    assert await mailed() == []


@pytest.mark.parametrize(("hour", "day"), [(7, 1), (8, 2), (23, 2)])
def test_a_day_begins_in_the_morning(hour, day):
    now = datetime(2030, 1, 2, hour, 30, tzinfo=ZONE)
    assert rules().day_of(now) == datetime(2030, 1, day, 8, tzinfo=ZONE)
