"""What is wrong in a file, as it is told to whoever writes it."""

from collections.abc import Iterable, Iterator

from pydantic import ValidationError
from pydantic_core import ErrorDetails

from shared.identity.roles import Role
from shared.procedure.basics import CODE, DAY_OF_A_YEAR, PARAGRAPH
from shared.procedure.kinds import PARTICIPANTS
from shared.refusal import Refused
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import Sentence, say
from shared.texts.texts import problem_text
from shared.texts.yaml_places import Loc

HINTS = {
    "extra_forbidden": "unknown key; correct its spelling or remove it",
    "missing": "add it here",
}
"""What to do about an error of pydantic's, in place of which other languages are told this alone."""
SHORTEST_AND_LONGEST = "the value is too short, too long or out of range"
IN_GENERAL = {
    "literal_error": "write one of: {expected}",
    "enum": "write one of: {expected}",
    "string_type": "write a text here, in quotes if it begins with a digit",
    **dict.fromkeys(("date_type", "date_parsing", "date_from_datetime_parsing"), "write a date, such as 2031-02-01"),
    **dict.fromkeys(("datetime_type", "datetime_parsing"), "write a date and time, such as 2031-02-01 09:00:00"),
    **dict.fromkeys(("model_type", "dict_type"), "write a mapping with its own fields here"),
    **dict.fromkeys(("tuple_type", "list_type"), "write a list here"),
    **dict.fromkeys(("int_type", "int_parsing", "int_from_float"), "write a whole number here"),
    **dict.fromkeys(("decimal_type", "decimal_parsing"), "write a number here, a fraction with a point: 21.5"),
    "date_from_datetime_inexact": "write a date, such as 2031-02-01",
    **dict.fromkeys(("too_short", "too_long", "string_too_short", "string_too_long"), SHORTEST_AND_LONGEST),
    **dict.fromkeys(("greater_than", "greater_than_equal", "less_than", "less_than_equal"), SHORTEST_AND_LONGEST),
}
"""By pydantic's types, what those are told who don't read its English."""
PATTERNS = {
    CODE: "'{written}' has the wrong format: a code is small Latin letters, digits and hyphens, such as new-business-ideas",
    PARAGRAPH: "'{written}' has the wrong format: write a paragraph as §5.3, or as annex 2 §8.2 if it is in another part",
    DAY_OF_A_YEAR: "'{written}' has the wrong format: write the month, then the day, such as 02-15",
    r"^[A-Z]{2,6}$": "'{written}' has the wrong format: write two to six capital Latin letters, such as KRG",
}


def told(error: ValidationError) -> Iterator[tuple[Loc, Sentence]]:
    """Each fault with its place. That nothing is left of a list isn't told where what it holds is wrong itself."""
    found = error.errors()
    for e in found:
        within = (other["loc"] for other in found if other is not e)
        if e["type"] != "too_short" or not any(loc[: len(e["loc"])] == e["loc"] for loc in within):
            yield e["loc"], _what(e)


def nobody(name: object, beside: Iterable[str] = ()) -> Sentence:
    """`beside`: who may be named there too, though they are no role."""
    return say("unknown party {name}; available: {known}", name=name, known=(*PARTICIPANTS, *beside))


def _what(e: ErrorDetails) -> Sentence:
    context = e.get("ctx", {})
    if Role.AUDITOR in context.get("expected", ""):
        return nobody(e["input"])
    if (pattern := context.get("pattern")) in PATTERNS:
        return say(PATTERNS[pattern], written=e["input"])
    if isinstance(refused := context.get("error"), Refused):
        texts = {language: problem_text(refused.code(), language, refused.params) for language in LANGUAGES}
        return Sentence(**{language: f"{text.title}. {text.fix}" for language, text in texts.items()})
    own = context.get("what") or next(iter(getattr(refused, "args", ())), None)
    if isinstance(own, Sentence):
        return own
    hint = HINTS.get(e["type"])
    others = say(hint or IN_GENERAL.get(e["type"], "this value has the wrong format"), **_expected(context))
    return Sentence(e["msg"].removeprefix("Value error, ") + (f": {hint}" if hint else ""), others.kk, others.ru)


def _expected(context: dict[str, object]) -> dict[str, object]:
    """What may stand there, of pydantic's English list."""
    return {"expected": str(context["expected"]).replace(" or ", ", ")} if "expected" in context else {}
