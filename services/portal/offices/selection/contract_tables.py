"""Says which of a contract's commands can run as a table, and which inputs its rows share."""

from services.portal.api_types import AvailableCommandResponse
from services.portal.offices.selection.actions import SelectedCase

COMMON_FIELDS_BY_CONTRACT_TABLE = {
    "complete-contract": (),
    "sign-contract": ("signature",),
    "record-signature": ("at",),
    "record-contract-payment": ("on",),
    "confirm-request": (),
}
"""Each table is named after its command. Any other required field is asked in the row."""
CONFIRMED_VALUE_NAMES = {"bank_document", "new_account"}
"""A queued command with one of these values is a bank's document or an account, which a row shows in full."""


def suits_contract_table(case: SelectedCase, offer: AvailableCommandResponse) -> bool:
    """A payment is left out while an entry waits for a second official, because that may be the same payment."""
    match offer["name"]:
        case "complete-contract":
            return offer["step"] is not None
        case "record-contract-payment":
            return "reject-request" not in case.offers
        case "confirm-request":
            return any(line["name"] in CONFIRMED_VALUE_NAMES for line in offer["says"])
    return True
