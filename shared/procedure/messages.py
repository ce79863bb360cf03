"""What applicants and members of a body are told: sentences in three languages with values in braces.

The house has words for each kind of message; a procedure may have its own for some. A value is written as `{number}`, an
instant as `{due:instant}`, its date alone as `{due:day}`; which values a message has is said with the house's words.
"""

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from string import Formatter

import yaml
from pydantic import TypeAdapter

from shared.procedure.basics import Code, Names, RegulationModel
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import translate

BUILT_IN_MESSAGES_FILE = Path(__file__).parents[1] / "regulations" / "messages.yaml"
TIMESTAMP_PLACEHOLDER = "at:instant"
"""When it happened: every message may say it."""


class MessageText(RegulationModel):
    """The words of one message; `{at:instant}` in them says how a value is told."""

    title: Names
    text: Names


class BuiltInMessageText(MessageText):
    """The words of the house. `values`: what may stand in braces, as it is written there."""

    values: tuple[str, ...] = ()


@cache
def built_in_messages() -> dict[str, BuiltInMessageText]:
    """By the message's code."""
    data = yaml.load(BUILT_IN_MESSAGES_FILE.read_text(encoding="utf-8"), Loader=yaml.CSafeLoader)
    return TypeAdapter(dict[Code, BuiltInMessageText]).validate_python(data)


def check_message_text(code: str, override: MessageText) -> Iterator[tuple[tuple[str, ...], str]]:
    """What is wrong with a procedure's words for a message: where in them, and how to mend it."""
    if code not in built_in_messages():
        yield (), translate("there is no message {code}; available: {known}", code=code, known=built_in_messages())
        return
    allowed = [*built_in_messages()[code].values, TIMESTAMP_PLACEHOLDER]
    for part, names in (("title", override.title), ("text", override.text)):
        for language in LANGUAGES:
            if problem := _check_placeholders_allowed(
                getattr(names, language), allowed
            ) or _check_placeholders_match_kazakh(names, language):
                yield (part, language), problem


def parse_placeholders(sentence: str) -> list[str]:
    """The values that a sentence tells, as they are written in its braces. ValueError for braces that don't close."""
    fields = [(name, spec, kind) for _, name, spec, kind in Formatter().parse(sentence) if name is not None]
    return [f"{name}{f'!{kind}' if kind else ''}{f':{spec}' if spec else ''}" for name, spec, kind in fields]


def _check_placeholders_allowed(sentence: str, allowed: list[str]) -> str | None:
    try:
        unknown = [value for value in parse_placeholders(sentence) if value not in allowed]
    except ValueError:
        return translate("a placeholder is written between two braces; write a literal brace as {{{{ or }}}}")
    written = [f"{{{value}}}" for value in allowed]
    return (
        translate(
            "{value} is not available in this message; write one of {known}", value=f"{{{unknown[0]}}}", known=written
        )
        if unknown
        else None
    )


def _check_placeholders_match_kazakh(names: Names, language: str) -> str | None:
    """Every reader is told the same; a sentence that can't be read says so itself."""
    try:
        official, translated = set(parse_placeholders(names.kk)), set(parse_placeholders(getattr(names, language)))
    except ValueError:
        return None
    differing = [f"{{{value}}}" for value in sorted(official ^ translated)]
    return (
        translate(
            "{values} appears here or in kk, but not in both; use the same placeholders in each language",
            values=differing,
        )
        if differing
        else None
    )
