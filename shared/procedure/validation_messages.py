"""Messages for the validation errors that only regulation files have: an unknown actor or a malformed code."""

from collections.abc import Iterable

from pydantic_core import ErrorDetails

from shared.identity.roles import Role
from shared.procedure.basics import BIC_PATTERN, KEBAB_CASE_CODE_PATTERN, MONTH_DAY_PATTERN, PARAGRAPH_REFERENCE_PATTERN
from shared.procedure.form_fields import SNAKE_CASE_NAME_PATTERN
from shared.procedure.kinds import PARTICIPANT_ROLES
from shared.texts.sentences import TranslatedMessage, translate_message

FORMAT_ERROR_MESSAGES_BY_REGEX = {
    KEBAB_CASE_CODE_PATTERN: (
        "'{written}' has the wrong format: a code is small Latin letters, digits and hyphens, such as new-business-ideas"
    ),
    SNAKE_CASE_NAME_PATTERN: (
        "'{written}' has the wrong format: a name is small Latin letters, digits and underscores, such as per_head"
    ),
    PARAGRAPH_REFERENCE_PATTERN: (
        "'{written}' has the wrong format: write a paragraph as §5.3, or as annex 2 §8.2 if it is in another part"
    ),
    MONTH_DAY_PATTERN: "'{written}' has the wrong format: write the month, then the day, such as 02-15",
    BIC_PATTERN: "'{written}' has the wrong format: a BIC is eight capital Latin letters or digits, such as HSBKKZKX",
    r"^[A-Z]{2,6}$": "'{written}' has the wrong format: write two to six capital Latin letters, such as KRG",
}


def build_unknown_actor_message(name: object, other_actors: Iterable[str] = ()) -> TranslatedMessage:
    """Return the message for an unknown actor. `other_actors` are valid names that are not roles."""
    return translate_message(
        "unknown party {name}; available: {known}", name=name, known=(*PARTICIPANT_ROLES, *other_actors)
    )


def describe_regulation_error(e: ErrorDetails) -> TranslatedMessage | None:
    """Return the message for an unknown actor or a malformed code, or None for any other validation error."""
    context = e.get("ctx", {})
    if Role.AUDITOR in context.get("expected", ""):
        return build_unknown_actor_message(e["input"])
    if (pattern := context.get("pattern")) in FORMAT_ERROR_MESSAGES_BY_REGEX:
        return translate_message(FORMAT_ERROR_MESSAGES_BY_REGEX[pattern], written=e["input"])
    return None
