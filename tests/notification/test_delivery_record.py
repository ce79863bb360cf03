"""What counts as a notice's delivery, and how it moves the applicant's time. The dates follow articles 73 and 92 of the Code.

A refusal is announced on Thursday 5 March 2026, and Monday the 9th is a day off.
"""

from datetime import date

import pytest

from services.notification.cabinet.state import build_application_state
from services.notification.cabinet.stop_letter import build_stop_letter
from services.notification.delivery.channels import calculate_end_of_wait, list_channels_worth_waiting_for
from services.notification.delivery.papers import build_letter
from services.notification.tracking.notices import list_undelivered_notices
from shared.case.disputes.grievances import list_contestable_decisions
from shared.case.disputes.hearing import find_latest_hearing
from shared.contracts.commission import GrantStopped, PaymentMade, PaymentSentBack
from shared.contracts.conversation import MessagePosted
from shared.contracts.delivery import (
    EarlyDecisionKept,
    NoticeHandedOver,
    NoticeShown,
    SmsAccepted,
    SmsDelivered,
    SmsNotDelivered,
)
from shared.contracts.hearing import ApplicantObjected
from shared.contracts.intake import RegistrationCorrected
from shared.contracts.notification import NoticeDelivered, NoticeNotDelivered
from tests.notification.case_of_today import CaseOfToday, announce, personal
from tests.support.law_today import local_time

OUTCOMES = {
    "cabinet": (NoticeShown, {}),
    "email": (NoticeDelivered, {"attempts": 1}),
    "email-refused": (NoticeNotDelivered, {"attempts": 1, "reason": "recipient-refused-550"}),
    "sms": (SmsDelivered, {}),
    "sms-accepted": (SmsAccepted, {}),
    "sms-failed": (SmsNotDelivered, {"reason": "undeliverable"}),
}


def march(moment):
    return moment and local_time(f"2026-03-{moment}")


def record(story, notice, *outcomes):
    """Each outcome is a name and a day of March, such as `post 10`."""
    for name, day in map(str.split, outcomes):
        at = march(f"{day} 16:00")
        event_type, fields = OUTCOMES.get(name, (NoticeHandedOver, {"way": name, "told_at": at}))
        story.add(event_type(happened_at=at, message=notice.id, **fields), "notification")


@pytest.mark.parametrize(
    ("outcomes", "way", "object_until", "heard_from"),
    [
        ([], None, "10 18:30", None),
        (["email-refused 05", "sms-accepted 05"], None, "10 18:30", None),
        (["cabinet 05"], "cabinet", "10 18:30", "11 09:00"),
        (["email 05", "sms 10"], "email", "10 18:30", "11 09:00"),
        (["email 05", "post 10"], "post", "12 18:30", "13 09:00"),
        (["not-found 06", "sms 10"], "sms", "11 18:30", "13 09:00"),
        (["sms 06"], "sms", "10 18:30", "12 09:00"),
        (["sms 05", "not-found 06"], "not-found", "11 18:30", "12 09:00"),
        (["email 05", "retracted 06"], None, "10 18:30", None),
        (["post 10"], "post", "12 18:30", "13 09:00"),
        (["refused 06"], "refused", "11 18:30", "12 09:00"),
        (["not-found 06"], "not-found", "11 18:30", "12 09:00"),
        (["not-found 06", "in-person 10"], "in-person", "12 18:30", "13 09:00"),
        (["in-person 05", "retracted 06"], None, "10 18:30", None),
    ],
)
def test_time_to_object_runs_from_the_first_delivery(outcomes, way, object_until, heard_from):
    story = CaseOfToday().bring_to_decision()
    record(story, announce(story, "2026-03-05 15:00"), *outcomes)
    hearing = find_latest_hearing(story.case)
    assert (hearing.delivery and hearing.delivery.way) == way
    assert (hearing.object_until, hearing.heard_from) == (march(object_until), march(heard_from))
    assert [notice.kind for notice in list_undelivered_notices(story.case)] == ([] if way else ["refusal-hearing"])
    step = build_application_state(story.case)["next_step"]
    assert (step["action"], step["due"]) == ("object", story.case.format_local_time(march(object_until)))


@pytest.mark.parametrize(
    ("correction", "is_early"), [("retracted 12", True), ("post 10", True), ("post 06", False), ("sms 12", False)]
)
def test_head_reviews_a_refusal_that_a_corrected_delivery_makes_early(correction, is_early):
    story = CaseOfToday().bring_to_decision()
    announcement = announce(story, "2026-03-05 15:00")
    record(story, announcement, "in-person 05")
    story.complete("determine", "2026-03-12 09:00", outcome="refused")
    story.complete("notify", "2026-03-12 09:00", "notification", outcome="refused")
    record(story, announcement, correction)
    tasks = [(row["step"], row["role"]) for row in story.build_queue_rows()]
    assert tasks == [("review_early_decision", "head")] * is_early
    kept = EarlyDecisionKept(happened_at=march("13 10:00"), record=story.events[-1].id, reason=personal("Тыңдалды"))
    story.add(kept, "notification")
    assert story.build_queue_rows() == []


def test_objection_proves_the_delivery_of_its_own_announcement_only():
    story = CaseOfToday().bring_to_decision()
    reply = {"announcement": announce(story, "2026-03-05 15:00").id, "handed_in_through": "chancellery"}
    story.add(ApplicantObjected(happened_at=march("06 10:00"), text=personal("Жоқ"), **reply), "intake")
    assert (find_latest_hearing(story.case).heard_from, list_undelivered_notices(story.case)) == (march("11 09:00"), [])
    assert build_application_state(story.case)["next_step"]["turn"] == "office"
    again = announce(story, "2026-03-06 15:00", "not-resident")
    assert find_latest_hearing(story.case).heard_from is None
    assert [notice.id for notice in list_undelivered_notices(story.case)] == [again.id]


@pytest.mark.parametrize(
    ("outcomes", "channels"),
    [([], ["email", "sms"]), (["email-refused 05", "sms-accepted 05"], ["sms"]), (["sms-failed 05"], ["email"])],
)
def test_clerk_waits_four_working_hours_for_a_channel_that_has_not_failed(outcomes, channels):
    story = CaseOfToday().bring_to_decision()
    record(story, announce(story, "2026-03-05 15:00"), *outcomes)
    [notice] = list_undelivered_notices(story.case)
    assert list_channels_worth_waiting_for(story.case, notice) == channels
    assert calculate_end_of_wait(story.case, notice) == march("06 09:30")


@pytest.mark.parametrize(("removed", "is_delivered"), [("05 17:00", False), ("06 17:00", True)])
def test_sms_that_arrives_after_the_removal_of_the_number_delivers_nothing(removed, is_delivered):
    story = CaseOfToday().bring_to_decision()
    record(story, announce(story, "2026-03-05 15:00"), "sms-accepted 05", "sms 06")
    change = {"field": "applicant.phone", "was": personal("+77015550123"), "now": personal(""), "reason": "-"}
    story.add(RegistrationCorrected(happened_at=march(removed), **change), "intake")
    assert (list_undelivered_notices(story.case) == []) is is_delivered


def test_e_mail_does_not_deliver_a_question_but_the_letter_prints_it():
    story = CaseOfToday()
    document, text = story.case.procedure.documents[0], personal("Скан {оқылмайды}")
    asked = MessagePosted(happened_at=march("05 10:00"), sender="office", text=text, document=document.code)
    record(story, story.add(asked, "intake"), "email 05", "sms 05")
    [notice] = list_undelivered_notices(story.case)
    letter = build_letter(story.case, notice, specimen=False).values["text"]["ru"]
    assert all(part in letter for part in ("Скан {оқылмайды}", "Документ: ", "пришлите документ ещё раз"))
    assert "файлы" not in letter
    story.bring_to_decision().grant()
    assert (list_undelivered_notices(story.case), build_application_state(story.case)["next_step"]["action"]) == (
        [],
        "pay",
    )


@pytest.mark.parametrize("text", ["Үлгісі тіркелді", ""])
def test_letter_says_that_files_belong_to_the_message(text):
    story = CaseOfToday()
    content = {
        "text": personal(text),
        "document": story.case.procedure.documents[0].code,
        "scans": ("a" * 64, "b" * 64),
    }
    story.add(MessagePosted(happened_at=march("05 10:00"), sender="office", **content), "intake")
    [notice] = list_undelivered_notices(story.case)
    letter = build_letter(story.case, notice, specimen=False).values["text"]["ru"]
    assert ("приложены файлы (всего: 2)" in letter, "Текст сообщения" in letter) == (True, bool(text))


def stop(story, is_death):
    ground = next(one.code for one in story.case.procedure.gives.stops if one.for_good == is_death)
    at = march("11 10:00")
    return story.add(GrantStopped(happened_at=at, ground=ground, since=at.date(), owed="0", explains_complaint=True))


def test_time_to_complain_about_a_stop_runs_from_its_delivery():
    story = CaseOfToday().bring_to_decision().grant()
    stopped = stop(story, is_death=False)
    [notice] = list_undelivered_notices(story.case)
    assert (
        "11 марта 2026" in build_stop_letter(story.case, notice.message, None, specimen=False).values["given"][-1]["ru"]
    )
    assert list_contestable_decisions(story.case)[0].complain_by is None
    record(story, stopped, "post 18")
    assert list_contestable_decisions(story.case)[0].complain_by == local_time("2026-06-18 18:30")


def test_stop_names_the_overpaid_months():
    story = CaseOfToday().bring_to_decision().grant()
    months = tuple(date(2026, month, 1) for month in (3, 4, 5, 6))
    story.add(PaymentMade(happened_at=march("10 15:00"), months=months, sum="400.00"))
    story.add(PaymentSentBack(happened_at=march("10 16:00"), month=months[-1], sum="100.00", owed="0.00"))
    story.add(GrantStopped(happened_at=march("11 10:00"), ground="", since=months[1], owed="200.00"))
    [notice] = list_undelivered_notices(story.case)[-1:]
    text = build_stop_letter(story.case, notice.message, None, specimen=False).values["text"]["ru"]
    assert "оплачены: апрель 2026 – май 2026. Излишне выплачено и подлежит возврату: 200 тенге." in text


def test_nobody_is_sent_to_a_recipient_who_has_died():
    story = CaseOfToday().bring_to_decision().grant()
    stop(story, is_death=True)
    assert list_undelivered_notices(story.case) == []
