"""Removes from an application's state the fields that a reader may not see. An operator, for example, sees only progress."""

from types import NoneType
from typing import Any, get_args

from services.notification.cabinet.schemas import ApplicationStateResponse
from shared.case.people.read_access import CasePart

MESSAGE_TEMPLATES_WITH_BANK_ACCOUNT = ("payment-made", "account-changed")
MESSAGES_WITH_COMPLAINT_REASONS = ("complaint-extended", "complaint-decided", "complaint-decision-retracted")
DECISION_NOTICE_EVENT_NAMES = ("ApplicantNotified", "ResultIssued")

STATE_FIELDS_WITHOUT_PERSONAL_DATA = frozenset(
    {
        "id",
        "version",
        "number",
        "provider",
        "procedure",
        "edition",
        "zone",
        "channel",
        "status",
        "withdrawal",
        "pauses",
        "total_due",
        "total_because",
        "total_why",
        "sitting",
        "way",
        "open",
        "actions",
        "timeline",
        "offices",
        "reopened",
        "escalations",
        "deadlines",
        "decision_due",
        "contradictions",
        "path",
    }
)
"""The fields of an application's state that hold no personal data. An operator sees a new field only once it is listed here."""
NULLABLE_STATE_FIELDS = frozenset(
    name for name, field in ApplicationStateResponse.model_fields.items() if NoneType in get_args(field.annotation)
)


def hide_state_fields_user_may_not_read(state: dict[str, Any], part: CasePart) -> dict[str, Any]:
    """Return an application's state without the fields that lie outside the `part` of the case that the user may read."""
    if part is CasePart.PROGRESS:
        return withhold_personal_data(state)
    if part is CasePart.SUMMARY:
        return _withhold_complaint_reasons(_withhold_objections(_withhold_payment_details(state)))
    return state


def _withhold_complaint_reasons(state: dict[str, Any]) -> dict[str, Any]:
    """Return the application's state with the reasons for decisions on complaints hidden.

    Each message that quotes such reasons has its text replaced by its title.
    """
    messages = [
        {**message, "text": message["title"]} if message["template"] in MESSAGES_WITH_COMPLAINT_REASONS else message
        for message in state["messages"]
    ]
    return {**state, "messages": messages}


def _withhold_objections(state: dict[str, Any]) -> dict[str, Any]:
    """Return the application's state without the texts, files and answers of objections. The fact of objecting stays visible.

    Messages about a refusal quote the answers to the objections, so they are cut down to their titles. This also
    applies if the hearing lapsed because the notice of refusal was sent at the same time as a second announcement.
    """
    if not (hearing := state.get("hearing")):
        return state
    objections: list[dict[str, Any]] = [
        {**objection, "text": None, "scans": [], "answer": None} for objection in hearing["objections"]
    ]
    has_answers = objections and "refused" in (hearing["state"], state["status"]["code"])
    messages = [
        {**message, "text": message["title"]}
        if has_answers and message["event"] in DECISION_NOTICE_EVENT_NAMES
        else message
        for message in state["messages"]
    ]
    return {**state, "messages": messages, "hearing": {**hearing, "objections": objections, "waiver_scans": []}}


def _withhold_payment_details(state: dict[str, Any]) -> dict[str, Any]:
    """Return the application's state without payment details. Messages that name the bank account keep only their titles."""
    given = state["given"]
    return {
        **state,
        "payment": None,
        "given": given and {**given, "payments": [{**payment, "to": None} for payment in given["payments"]]},
        "messages": [
            {**message, "text": message["title"]}
            if message["template"] in MESSAGE_TEMPLATES_WITH_BANK_ACCOUNT
            else message
            for message in state["messages"]
        ],
    }


def withhold_personal_data(state: dict[str, Any]) -> dict[str, Any]:
    """Return the application's rendered state with its personal data set to null or empty, so it still matches the schema.

    A field that can be neither, such as a flag, is left out, and so needs a default in the schema.
    """
    emptied: dict[str, Any] = dict.fromkeys(name for name in state if name in NULLABLE_STATE_FIELDS)
    emptied |= {name: [] for name, value in state.items() if isinstance(value, list)}
    asked, result = state["corrections_asked"], state["result"]
    return {
        **emptied,
        **{name: state[name] for name in STATE_FIELDS_WITHOUT_PERSONAL_DATA},
        "applicant": {"kind": state["applicant"]["kind"], "name": None},
        "project": {"title": None},
        "corrections_asked": asked
        and {"documents": "", "reasons": None, "asked_at": asked["asked_at"], "until": asked["until"]},
        "result": result and {name: result[name] for name in ("outcome", "at", "event")},
    }
