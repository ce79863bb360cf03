"""Templates of the messages to applicants and to commission or council members, in three languages.

Every message has a built-in text, which a procedure may override. A placeholder is written as `{number}`, a timestamp
as `{due:instant}`, and only its date as `{due:day}`. The built-in text lists the placeholders of each message.
"""

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from string import Formatter

from pydantic import TypeAdapter

from shared.procedure.basics import Code, RegulationModel, TrilingualName
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import translate_message

BUILT_IN_MESSAGES_FILE = Path(__file__).parents[1] / "regulations" / "messages.yaml"
TIMESTAMP_PLACEHOLDER = "at:instant"
"""The placeholder for the time of the event. Every message may use it."""


class MessageText(RegulationModel):
    """The title and text of one message.

    In a placeholder such as `{at:instant}`, the part after the colon is the format.
    """

    title: TrilingualName
    text: TrilingualName


class BuiltInMessageText(MessageText):
    """A built-in message text. `values` lists the allowed placeholders, exactly as they are written in braces.

    `sms` is the text of its SMS, if it has one. A procedure cannot override that.
    """

    values: tuple[str, ...] = ()
    sms: TrilingualName | None = None


@cache
def load_built_in_messages() -> dict[str, BuiltInMessageText]:
    """Return the built-in message texts by message code."""
    data = load_bundled_yaml(BUILT_IN_MESSAGES_FILE)
    return TypeAdapter(dict[Code, BuiltInMessageText]).validate_python(data)


def check_message_text(code: str, override: MessageText) -> Iterator[tuple[tuple[str, ...], str]]:
    """Check a message text with which a procedure overrides the built-in one.

    Yield each error with its YAML key path.
    """
    if code not in load_built_in_messages():
        yield (
            (),
            translate_message(
                "there is no message {code}; available: {known}", code=code, known=load_built_in_messages()
            ),
        )
        return
    allowed = [*load_built_in_messages()[code].values, TIMESTAMP_PLACEHOLDER]
    for part, names in (("title", override.title), ("text", override.text)):
        for language in LANGUAGES:
            if problem := _check_placeholders_allowed(
                getattr(names, language), allowed
            ) or _check_placeholders_match_kazakh_text(names, language):
                yield (part, language), problem


def parse_placeholders(sentence: str) -> list[str]:
    """Return the placeholders of a sentence as they are written in braces. Raise ValueError for unbalanced braces."""
    fields = [(name, spec, kind) for _, name, spec, kind in Formatter().parse(sentence) if name is not None]
    return [f"{name}{f'!{kind}' if kind else ''}{f':{spec}' if spec else ''}" for name, spec, kind in fields]


def _check_placeholders_allowed(sentence: str, allowed: list[str]) -> str | None:
    try:
        unknown = [value for value in parse_placeholders(sentence) if value not in allowed]
    except ValueError:
        return translate_message("a placeholder is written between two braces; write a literal brace as {{{{ or }}}}")
    written = [f"{{{value}}}" for value in allowed]
    return (
        translate_message(
            "{value} is not available in this message; write one of {known}", value=f"{{{unknown[0]}}}", known=written
        )
        if unknown
        else None
    )


def _check_placeholders_match_kazakh_text(names: TrilingualName, language: str) -> str | None:
    """Return an error if this language uses different placeholders than the Kazakh text.

    Unbalanced braces are ignored here, because another check reports them.
    """
    try:
        official, translated = set(parse_placeholders(names.kk)), set(parse_placeholders(getattr(names, language)))
    except ValueError:
        return None
    differing = [f"{{{value}}}" for value in sorted(official ^ translated)]
    return (
        translate_message(
            "{values} appears here or in kk, but not in both; use the same placeholders in each language",
            values=differing,
        )
        if differing
        else None
    )
