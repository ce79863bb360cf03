"""Parses a bank account that a user typed into a form, by the same rules as a spreadsheet cell."""

from shared.tables import people
from shared.tables.refusals import TableImportError


def parse_iban(text: str) -> str | None:
    """Return the Kazakhstan IBAN in upper case without spaces, or None if the text is no valid IBAN."""
    try:
        return people.account(text) or None
    except TableImportError:
        return None
