"""What another office reads of an application's state."""

from typing import Any, get_origin

from pydantic import TypeAdapter

from services.notification.cabinet.progress_only import (
    STATE_FIELDS_WITHOUT_PERSONAL_DATA,
    hide_state_fields_user_may_not_read,
)
from services.notification.cabinet.schemas import ApplicationStateResponse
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


def test_every_field_that_is_withheld_from_an_operator_still_fits_the_schema() -> None:
    fields = ApplicationStateResponse.model_fields
    state: dict[str, Any] = {name: [1] if get_origin(field.annotation) is list else 1 for name, field in fields.items()}
    state |= {"applicant": {"kind": "citizen"}, "corrections_asked": None, "result": None}
    shown = hide_state_fields_user_may_not_read(state, CasePart.PROGRESS)
    assert {name for name, field in fields.items() if field.is_required()} <= shown.keys()
    for name in shown.keys() - STATE_FIELDS_WITHOUT_PERSONAL_DATA:
        TypeAdapter(fields[name].annotation).validate_python(shown[name])
