"""Says which of a contract's commands can run as a table, and checks the inputs of its rows."""

from collections import defaultdict
from collections.abc import Iterable
from hashlib import file_digest

from services.portal.api_types import AvailableCommandResponse
from services.portal.form_types import SubmittedForm
from services.portal.offices.selection.actions import ActionCase, SelectedCase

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


def is_row_blank(row: ActionCase, submitted: SubmittedForm) -> bool:
    """Winners come in one by one, so a row in which nothing was entered counts as not ticked."""
    asks_for_input = row["command"] in COMMON_FIELDS_BY_CONTRACT_TABLE and bool(row["form"]["properties"])
    entered = (value for name, values in submitted.items() if name.startswith(f"{row['id']}.") for value in values)
    return asks_for_input and not any(str(value).strip() for value in entered)


def find_rows_with_shared_input(ids: Iterable[str], submitted: SubmittedForm, files: SubmittedForm) -> set[str]:
    """Return the rows that have the same account or scan as another, which is most likely a slip."""
    rows_by_input = defaultdict[str, set[str]](set)
    for row in ids:
        for account in submitted.get(f"{row}.requisites.applicant.account", ()):
            rows_by_input["".join(filter(str.isalnum, account)).upper()].add(row)
        for scan in files.get(f"{row}.scan", ()):
            rows_by_input[file_digest(scan.file, "sha256").hexdigest()].add(row)
            scan.file.seek(0)
    return {row for value, rows in rows_by_input.items() if value and len(rows) > 1 for row in rows}
