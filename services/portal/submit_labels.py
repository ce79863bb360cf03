"""The label of the button that sends a command's form."""

from services.portal.api_types import AvailableCommandResponse
from services.portal.visit import PortalRequestContext

DRAFT_SECTION_COMMANDS = ("give-own-data", "give-project", "give-documents", "give-draft-representative")
EDITING_COMMANDS = ("give-contact", "hold-roles", "call-otherwise", "rename-body", "enter-organisation", "report-facts")
SUBMIT_WORD_BY_COMMAND = {
    **dict.fromkeys(DRAFT_SECTION_COMMANDS, "save-and-go-on"),
    **dict.fromkeys(EDITING_COMMANDS, "save"),
    "take-over-act": "values-next",
}
"""The title of these commands says what to fill in, not what sending the form does."""


def choose_submit_label(visit: PortalRequestContext, command: AvailableCommandResponse) -> str:
    """Return the command's title, such as "Refuse", unless that would not tell the user what the button does."""
    word = SUBMIT_WORD_BY_COMMAND.get(command["name"])
    return visit.translate(word) if word else command["title"]
