"""What a task's row stores for its remarks: the facts of the grounds of refusal, and the negative reports."""

from uuid import uuid4

from shared.case.holding_grounds import collect_ground_facts
from shared.contracts.expertise import ReportFiled
from shared.contracts.takeover import Takeover
from shared.procedure.editions import load_all_editions
from tests.notification.case_of_today import CaseOfToday, personal
from tests.support.law_today import local_time

AT = local_time("2026-03-02 12:00")


def test_negative_report_is_named_on_the_next_task():
    story = CaseOfToday()
    story.complete("send", "2026-03-02 11:00", "expertise")
    step = story.case.build_step_completion_data("household", at=AT, outcome="negative")
    story.add(ReportFiled(happened_at=AT, step=step, findings=personal("-")), "expertise")
    title = story.case.get_step_action("household").title.text_by_language
    assert [row["negative_reports"] for row in story.build_queue_rows()] == [[title]]


def test_imported_case_without_its_family_is_not_counted_as_one_person():
    story = CaseOfToday(load_all_editions()["social-code-2026/targeted-assistance"])
    assert collect_ground_facts(story.case).answers["household"] == "1"
    takeover = Takeover(source=uuid4(), digest="0" * 64, row=1, by=uuid4(), at=AT, passed={}, passed_at=AT)
    story.registered = story.registered.model_copy(update={"takeover": takeover})
    story.events.clear()
    story.add(story.registered, "intake")
    assert "household" not in collect_ground_facts(story.case).answers
