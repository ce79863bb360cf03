"""Chooses the message that heads an applicant's case page.

The latest message is not always the state of the case: it may be about a password, or ask for a signature that has been
given since. So a running case is headed by its open step, unless a message says why it stands still.
"""

from collections.abc import Mapping
from typing import Any

INCIDENTAL_MESSAGE_TEMPLATES = frozenset(
    {
        *("code-given", "representative-named", "representative-gone", "registration-corrected"),
        *("account-changed", "cash-chosen", "payment-held", "withdrawal-declined", "withdrawal-declined-contract"),
        *("refusal-cancelled", "grant-cancelled"),  # the page has a section of its own for these
        *("message-posted", "document-asked-again", "fee-unpaid"),
        *("complaint-registered", "complaint-passed-on", "complaint-extended", "complaint-decided"),
        "complaint-decision-retracted",
        *("action-escalated", "outcome-escalated", "escalation-withdrawn", "escalation-moved"),
    }
)
"""The messages that do not say how far a case has come."""


def select_headline_message(state: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Return the latest message if it describes the case as it is now, or None if the open step does."""
    messages = [m for m in state.get("messages", ()) if m["template"] not in INCIDENTAL_MESSAGE_TEMPLATES]
    return messages[-1] if messages and _is_still_true(messages[-1]["template"], state) else None


def _is_still_true(template: str, state: Mapping[str, Any]) -> bool:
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
