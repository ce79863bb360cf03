"""A state document in the reader's language: names, reasons and messages become words, all else stays."""

import re
from collections.abc import Mapping
from datetime import datetime
from functools import lru_cache
from string import Formatter
from typing import Any
from zoneinfo import ZoneInfo

from shared.calendar.reason import Reason, format_day
from shared.procedure.messages import built_in_messages
from shared.texts.languages import Language
from shared.texts.texts import display_name

MISSING_VALUE = "–"
"""Told in a title in the place of a value that the facts don't give."""
SENTENCE_BREAK_PATTERN = re.compile("(?<=[.!?}]) (?=[A-ZА-ЯЁӘІҢҒҮҰҚӨҺ])")
"""Where one sentence of a message ends and the next begins."""


ParsedSentence = tuple[tuple[str, str, str], ...]
"""Each piece of text with the name of the value that follows it, if one does, and how that is told."""


class Renderer:
    """`zone`: the act's; the cabinet tells the civil time of those concerned."""

    def __init__(self, language: Language, zone: ZoneInfo) -> None:
        self.language, self.zone = language, zone

    def render(self, value: Any) -> Any:
        """Most of it is text, which stays; it is asked for by `type`, since patterns cost several times as much."""
        kind = type(value)
        if kind is list:
            return [inner if type(inner) is str else self.render(inner) for inner in value]
        if kind is not dict:
            return value
        if "kk" in value and "ru" in value and "en" in value:
            return value[self.language]
        if "params" in value:
            if "reason" in value:
                return Reason(code=value["reason"], params=value["params"]).render(self.language, self.zone)
            if "template" in value:
                return self._render_message(**value)
        return {key: inner if type(inner) is str else self.render(inner) for key, inner in value.items()}

    def _render_message(
        self, template: str, params: Mapping[str, Any], says: Any = None, **rest: Any
    ) -> dict[str, Any]:
        values = {name: self.render(value) for name, value in params.items()}
        texts = says or {
            "title": built_in_messages()[template].title.by_language,
            "text": built_in_messages()[template].text.by_language,
        }
        title, text = (_parse_sentences(texts[part][self.language]) for part in ("title", "text"))
        return {
            **rest,
            "template": template,
            "title": " ".join(self._fill_sentence(sentence, values) for sentence in title),
            "text": " ".join(
                self._fill_sentence(s, values) for s in text if all(name in values for _, name, _ in s if name)
            ),
        }

    def _fill_sentence(self, sentence: ParsedSentence, values: Mapping[str, Any]) -> str:
        """The sentence with its values."""
        return "".join(
            f"{text}{self._format_param(values.get(name, MISSING_VALUE), format_spec)}" if name else text
            for text, name, format_spec in sentence
        )

    def _format_param(self, value: Any, format_spec: str) -> str:
        """One that isn't there any more is told as erased."""
        if value is None:
            return display_name("statuses", "erased", self.language)
        if value == MISSING_VALUE or format_spec not in ("day", "instant"):
            return str(value)
        local = datetime.fromisoformat(value)
        date_text = format_day(local.date(), self.language)
        return date_text if format_spec == "day" else f"{date_text}, {local:%H:%M}"


@lru_cache(10_000)
def _parse_sentences(text: str) -> tuple[ParsedSentence, ...]:
    """Those of a message. One that tells a value which the facts don't give is left out of its text."""
    return tuple(
        tuple((before, name or "", format_spec or "") for before, name, format_spec, _ in Formatter().parse(sentence))
        for sentence in SENTENCE_BREAK_PATTERN.split(text)
    )
