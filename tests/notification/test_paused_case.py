"""Tests what the cabinet shows while a case's time limits are paused, and when its overall deadline is recalculated."""

from datetime import datetime, timedelta

from shared.contracts.common import Because
from shared.contracts.intake import CorrectionsAsked, Document, PackageCorrected
from shared.kernel.store.event_store import NewEventRow
from tests.notification.harness import NotificationHarness
from tests.notification.story import CaseStory, utc


async def request_corrections(story: CaseStory) -> NewEventRow:
    """Register a case and request corrections on Tuesday 26 November 11:00, due on Friday 29 November 18:30."""
    await story.register()
    return await story.add_event(
        "intake",
        CorrectionsAsked(
            happened_at=utc(11, 26, 5),
            until=utc(11, 29, 12, 30),
            documents=("business-plan",),
            reasons=story.personal("Нет бюджета."),
        ),
    )


async def submit_corrections(story: CaseStory, request: NewEventRow, at: datetime) -> None:
    documents = (Document(code="business-plan", sheets=22),)
    event = PackageCorrected(happened_at=at, stopped_by=request.id, documents=documents, handed_in_through="cabinet")
    await story.add_event("intake", event)


class TestCorrectionRequest:
    async def test_applicant_sees_the_requested_corrections_and_their_deadline(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await request_corrections(story)
        state = await harness.cabinet_state(story, "en", harness.clock.at)
        assert state["corrections_asked"] == {
            "documents": "Business plan of the new business idea",
            "reasons": "Нет бюджета.",
            "asked_at": "2019-11-26T11:00:00+06:00",
            "until": "2019-11-29T18:30:00+06:00",
        }
        assert state["pauses"] == [{"start": "2019-11-26T11:00:00+06:00", "end": "2019-11-29T18:30:00+06:00"}]
        message = state["messages"][-1]
        assert (message["template"], "Business plan" in message["text"]) == ("corrections-asked", True)
        # Tuesday 26 to Friday 29 are paused, Monday 2 December is a day off: Tuesday 3, Wednesday 4
        [opened] = state["open"]
        assert opened["due"] == "2019-12-04T18:30:00+06:00"

    async def test_requested_documents_are_named_in_the_readers_language(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await request_corrections(story)
        titles = [
            (await harness.cabinet_state(story, "kk", harness.clock.at))["corrections_asked"]["documents"],
            (await harness.cabinet_state(story, "ru", harness.clock.at))["corrections_asked"]["documents"],
        ]
        assert titles == ["Жаңа бизнес-идеяның бизнес-жоспары", "Бизнес-план новой бизнес-идеи"]

    async def test_time_limit_resumes_after_the_corrections_are_submitted(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await submit_corrections(story, await request_corrections(story), utc(11, 27, 9))
        state = await harness.cabinet_state(story, "en", harness.clock.at)
        assert state["corrections_asked"] is None
        assert state["messages"][-1]["template"] == "package-corrected"
        # paused on Tuesday 26 and Wednesday 27: Thursday 28, Friday 29
        [opened] = state["open"]
        assert opened["due"] == "2019-11-29T18:30:00+06:00"
        assert any(sentence.startswith("Time stopped, not counted") for sentence in opened["because"])

    async def test_overall_deadline_moves_by_the_paused_days(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await submit_corrections(story, await request_corrections(story), utc(11, 27, 9))
        # 29 working days from Monday 25 November, two of them paused, end on Wednesday 15 January 2020 (13, 14, 15)
        assert (await harness.cabinet_state(story))["total_due"] == "2020-01-15T18:30:00+06:00"


class TestCalendarChange:
    async def test_overall_deadline_from_an_older_calendar_is_recalculated_and_explained(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        registration = story.build_registration(timedelta(0))
        was = Because(code="calendar", params={"version": "kz-2015.0+holidays.0.1"})
        await story.vault.create_key(story.person)
        await story.add_event("intake", registration.model_copy(update={"total_because": (was,)}))
        state = await harness.cabinet_state(story, "en", harness.clock.at)
        # 29 working days from Monday 25 November 2019: Monday 13 January 2020; the registration had said the 10th
        assert state["total_due"] == "2020-01-13T18:30:00+06:00"
        expected = "Worked out anew: before it was 10 January 2020, 18:30, by the calendar kz-2015.0+holidays.0.1"
        assert state["total_because"][-1] == expected
