"""Lets the registration form ask for one date, although the API takes two.

Some time limits run from the receipt. Others run from the registration (`at`), which also gives the number its year. If
the documents were received before today, the clerk says whether the case was registered on paper then.
"""

from datetime import datetime
from zoneinfo import ZoneInfo

from services.portal.api_client import ApiError
from services.portal.api_types import AvailableCommandResponse, Problem, RequestFieldError
from services.portal.form_types import FormValues, SubmittedForm
from services.portal.formatting import DEFAULT_TIME_ZONE
from services.portal.forms import FormField
from services.portal.visit import PortalRequestContext

REGISTERING_COMMANDS = ("register", "register-again")
QUESTION_NAME = "on-paper"
ANSWERS = ("yes", "no")


def ask_for_one_date(
    visit: PortalRequestContext, fields: list[FormField], submitted: SubmittedForm, problem: Problem | None
) -> list[FormField]:
    """Return the fields without the time of registration, and with the question once it has come up."""
    shown = [field for field in fields if field.name != "at"]
    errors = (problem or {}).get("errors") or ()
    for error in errors:
        if error["pointer"] == "/at":
            error["pointer"] = "/receipt"
    if QUESTION_NAME in submitted or any(error["pointer"] == f"/{QUESTION_NAME}" for error in errors):
        options = [{"const": answer, "title": visit.translate(f"on-paper-{answer}")} for answer in ANSWERS]
        question = FormField(QUESTION_NAME, "choice", visit.translate("on-paper-question"), None, True, {}, options)
        shown.insert([field.name for field in shown].index("receipt") + 1, question)
    return shown


def choose_registration_time(
    visit: PortalRequestContext, offer: AvailableCommandResponse, body: FormValues, submitted: SubmittedForm
) -> FormValues:
    """Return the request's `at`, if it needs one. Raise ApiError if the clerk has to answer the question first."""
    zone = ZoneInfo(offer["zone"]) if offer["zone"] else DEFAULT_TIME_ZONE
    try:
        received, today = (
            datetime.fromisoformat(at or "").astimezone(zone).date() for at in (body.get("receipt"), visit.api.now)
        )
    except ValueError, OverflowError:
        return {}  # The receipt is now, or the API will say what is wrong with it.
    if received >= today:
        return {}
    if (answer := submitted.get(QUESTION_NAME, [""])[0]) not in ANSWERS:
        error: RequestFieldError = {"pointer": f"/{QUESTION_NAME}", "what": visit.translate("on-paper-missing")}
        raise ApiError(422, {"title": visit.translate("not-saved"), "errors": [error]})
    return {"at": body["receipt"]} if answer == "yes" else {}
