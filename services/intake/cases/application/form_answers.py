"""Converts the answers to an application form from the way people type them to the way the form's schema expects."""

from contextlib import suppress

from shared.procedure.benefits import LIFE_EVENT_DATE_FIELD
from shared.texts.amounts import InvalidAmount, parse_tenge
from shared.texts.pasted import normalize_pasted_text, remove_invisible_characters


def normalize_form_answers(answers: dict[str, str]) -> dict[str, str]:
    """Clean up the answers typed into an application form.

    Remove invisible characters, and write the requested amount with a decimal point and no spaces. An unreadable amount
    is left as it is, so that the check of the form reports it together with the other mistakes.
    """
    normalized = {name: remove_invisible_characters(text) for name, text in answers.items()}
    if LIFE_EVENT_DATE_FIELD in answers:
        normalized[LIFE_EVENT_DATE_FIELD] = normalize_pasted_text(answers[LIFE_EVENT_DATE_FIELD])
    with suppress(InvalidAmount):
        amount = f"{parse_tenge(answers.get('amount')):f}"
        normalized["amount"] = f"{amount}0" if amount[-2:-1] == "." else amount
    return normalized
