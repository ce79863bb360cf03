"""Chooses the message to show at the top of an applicant's case page, and the document that goes with it.

The latest message does not always describe the case: it may be about a password, or ask for a signature that has since
been given. So the page of a running case shows the open step instead, unless a message explains what the case is
waiting for.
"""

from services.portal.api_types import (
    ApplicantMessageResponse,
    ApplicationStateForOfficialResponse,
    ApplicationStateResponse,
    PrintableDocumentListItem,
)
from services.portal.cases.state import CaseState

NON_HEADLINE_MESSAGE_TEMPLATES = frozenset(
    {
        "code-given",
        "representative-named",
        "representative-gone",
        "registration-corrected",
        "account-changed",
        "cash-chosen",
        "payment-held",
        "withdrawal-declined",
        "withdrawal-declined-contract",
        "refusal-cancelled",
        "grant-cancelled",  # the page has a section of its own for these
        "message-posted",
        "document-asked-again",
        "fee-unpaid",
        "complaint-registered",
        "complaint-passed-on",
        "complaint-extended",
        "complaint-decided",
        "complaint-decision-retracted",
        "action-escalated",
        "outcome-escalated",
        "escalation-withdrawn",
        "escalation-moved",
    }
)
"""The kinds of message that say nothing about a case's progress, and so are never shown as its headline."""
PAYMENT_MESSAGE_TEMPLATES = frozenset(
    {"payment-made", "payment-in-cash", "payment-recorded", "payment-confirmed", "payment-withheld"}
)
DOCUMENT_KIND_BY_MESSAGE_TEMPLATE = {
    "benefit-recalculated": "recalculation",
    "benefit-recalculated-to-nothing": "recalculation",
    "result-extract": "extract",
}


def select_message_for_case_page_headline(state: CaseState) -> ApplicantMessageResponse | None:
    """Return the latest message if it still describes the case. Otherwise return None, and the page shows the open step."""
    if "messages" not in state:
        return None
    messages = [m for m in state["messages"] if m["template"] not in NON_HEADLINE_MESSAGE_TEMPLATES]
    news = [m for m in messages if m["template"] not in PAYMENT_MESSAGE_TEMPLATES]
    if news and news[-1]["template"] == "benefit-ends":  # The page shows the last payment above it.
        return news[-1]
    given = state.get("given")
    if given and given["payments"] and not _may_end_with_confirmation(messages, given["payments"][-1]["paid_on"]):
        messages = [m for m in messages if m["template"] != "payment-confirmed"]
    return messages[-1] if messages and _does_message_still_describe_case(messages[-1]["template"], state) else None


def _may_end_with_confirmation(messages: list[ApplicantMessageResponse], last_paid_on: str | None) -> bool:
    """It must be that of the last payment. A treasury may confirm an earlier one late, or after it has returned another."""
    previous = messages[-2]["template"] if len(messages) > 1 else None
    return previous in PAYMENT_MESSAGE_TEMPLATES - {"payment-confirmed"} and last_paid_on is not None


def find_document_of_headline(
    state: CaseState, headline: ApplicantMessageResponse | None, documents: list[PrintableDocumentListItem]
) -> PrintableDocumentListItem | None:
    """Return None if the headline has no document. A refused case is headed by its refusal, whatever message came last."""
    if "status" in state and state["status"]["code"] == "refused":
        found = [one for one in documents if one["kind"] in ("refusal", "extract", "notice")]
    elif headline:
        kind = DOCUMENT_KIND_BY_MESSAGE_TEMPLATE.get(headline["template"])
        found = [one for one in documents if one["kind"] == kind] or [
            one for one in documents if f"/notices/{headline['id']}/" in one["href"]
        ]
    else:
        found = []
    return found[-1] if found else None


def _does_message_still_describe_case(
    template: str, state: ApplicationStateResponse | ApplicationStateForOfficialResponse
) -> bool:
    if state["result"]:
        return True
    open_kinds = {step["kind"] for step in state["open"]}
    match template:
        case "contract-drawn":
            return any("applicant" in step["missing"] for step in state["open"])
        case "sitting-scheduled" | "sitting-postponed":
            return "sit" in open_kinds
        case "corrections-asked":
            return state["corrections_asked"] is not None
        case "withdrawal-asked":
            return state["withdrawal"] is not None
        case "papers-asked":
            return any(step["role"] == "applicant" for step in state["open"])
        case "case-suspended" | "approve-protocol-granted" | "approve-protocol-refused":
            return True
    return False
