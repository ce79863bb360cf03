"""What another office reads of an application's state."""

from services.notification.cabinet.progress_only import hide_state_fields_user_may_not_read
from shared.case.people.read_access import CasePart


def test_other_offices_do_not_read_the_reasons_of_a_decision_on_a_complaint() -> None:
    message = {"template": "complaint-decided", "title": "Dismissed", "text": "The reasons: a hidden income."}
    state = {"given": None, "messages": [message]}
    assert hide_state_fields_user_may_not_read(state, CasePart.SUMMARY)["messages"][0]["text"] == "Dismissed"
    assert hide_state_fields_user_may_not_read(state, CasePart.WAY_OF_PAYMENT) == state


def test_other_offices_do_not_read_the_answers_in_a_refusal_whose_second_hearing_lapsed() -> None:
    message = {"template": "determine-refused", "event": "ApplicantNotified", "title": "Refused", "text": "Our answer"}
    hearing = {"state": "lapsed", "objections": [{"text": "I object", "answer": "Our answer"}]}
    state = {"given": None, "messages": [message], "hearing": hearing, "status": {"code": "refused"}}
    assert "Our answer" not in str(hide_state_fields_user_may_not_read(state, CasePart.SUMMARY))
