"""Reduces an application's state for an operator, who reads only its progress, and for other offices."""

from typing import Any

from shared.case.read_access import CasePart

MESSAGES_WITH_ACCOUNT = ("payment-made", "account-changed")
MESSAGES_WITH_COMPLAINT_REASONS = ("complaint-extended", "complaint-decided", "complaint-decision-retracted")
EVENTS_THAT_TELL_A_DECISION = ("ApplicantNotified", "ResultIssued")

PROGRESS_FIELDS = frozenset(
    {
        *("id", "version", "number", "provider", "procedure", "edition", "zone", "channel", "status", "withdrawal"),
        *("pauses", "total_due", "total_because", "total_why", "sitting", "way", "open", "actions", "timeline"),
        *("offices", "reopened", "escalations", "deadlines", "decision_due", "contradictions", "path"),
    }
)
"""The fields that say nothing about a person. A new field of the state is withheld until it is added here."""


def reduce_state(state: dict[str, Any], part: CasePart) -> dict[str, Any]:
    """Return the rendered state as a reader of this part gets it."""
    if part is CasePart.PROGRESS:
        return withhold_personal_data(state)
    if part is CasePart.SUMMARY:
        return _withhold_complaint_reasons(_withhold_objections(_withhold_account(state)))
    return state


def _withhold_complaint_reasons(state: dict[str, Any]) -> dict[str, Any]:
    """Return the state with only the titles of the messages that quote a complaint, which not every office may read."""
    messages = [
        {**message, "text": message["title"]} if message["template"] in MESSAGES_WITH_COMPLAINT_REASONS else message
        for message in state["messages"]
    ]
    return {**state, "messages": messages}


def _withhold_objections(state: dict[str, Any]) -> dict[str, Any]:
    """Return the state without the applicant's own words and files in a hearing. That they objected stays.

    The messages that tell of the refusal quote the answers, so they keep only their titles. That includes a
    refusal whose notice crossed a second announcement, and so made that hearing lapse.
    """
    if not (hearing := state.get("hearing")):
        return state
    objections = [{**objection, "text": None, "scans": [], "answer": None} for objection in hearing["objections"]]
    has_answers = objections and "refused" in (hearing["state"], state["status"]["code"])
    messages = [
        {**message, "text": message["title"]}
        if has_answers and message["event"] in EVENTS_THAT_TELL_A_DECISION
        else message
        for message in state["messages"]
    ]
    return {**state, "messages": messages, "hearing": {**hearing, "objections": objections, "waiver_scans": []}}


def _withhold_account(state: dict[str, Any]) -> dict[str, Any]:
    """Return the state without the way of payment. A message that names the account keeps only its title."""
    given = state["given"]
    return {
        **state,
        "payment": None,
        "given": given and {**given, "payments": [{**payment, "to": None} for payment in given["payments"]]},
        "messages": [
            {**message, "text": message["title"]} if message["template"] in MESSAGES_WITH_ACCOUNT else message
            for message in state["messages"]
        ],
    }


def withhold_personal_data(state: dict[str, Any]) -> dict[str, Any]:
    """Return the rendered state with every other field emptied, so that it still matches the published schema."""
    emptied: dict[str, Any] = {name: [] if isinstance(value, list) else None for name, value in state.items()}
    asked, result = state["corrections_asked"], state["result"]
    return {
        **emptied,
        **{name: state[name] for name in PROGRESS_FIELDS},
        "applicant": {"kind": state["applicant"]["kind"], "name": None},
        "project": {"title": None},
        "corrections_asked": asked
        and {"documents": "", "reasons": None, "asked_at": asked["asked_at"], "until": asked["until"]},
        "result": result and {name: result[name] for name in ("outcome", "at", "event")},
    }
