"""Renders a language-independent value in the reader's language: names, deadline reasons and messages become text."""

import re
from collections.abc import Mapping
from datetime import datetime
from functools import lru_cache
from string import Formatter
from typing import Any
from zoneinfo import ZoneInfo

from shared.calendar.reason import DeadlineReason, format_day
from shared.procedure.messages import load_built_in_messages
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

MISSING_PARAMETER_TEXT = "–"
"""Shown in a message title in place of a template parameter that the case's events do not provide."""
APPENDED_PARAGRAPHS = ("complaint_note", "answers", "coming_money", "next_step")
"""The parameters that follow a message's text as paragraphs, even if the regulation has its own text."""
SENTENCE_BREAK_PATTERN = re.compile("(?<=[.!?}]) (?=[A-ZА-ЯЁӘІҢҒҮҰҚӨҺ])")
"""Matches the space between two sentences of a message."""


ParsedSentence = tuple[tuple[str, str, str], ...]
"""A sentence as pieces of (literal text, name of the following parameter or "", format of that parameter)."""


class LocalisedValueRenderer:
    """Renders values in one language. Timestamps are shown in `zone`, the act's time zone."""

    def __init__(self, language: Language, zone: ZoneInfo) -> None:
        self.language, self.zone = language, zone

    def render(self, value: Any) -> Any:
        """Render a JSON value recursively. Plain strings are returned unchanged.

        This compares `type()` directly, because pattern matching is several times slower.
        """
        kind = type(value)
        if kind is list:
            return [inner if type(inner) is str else self.render(inner) for inner in value]
        if kind is not dict:
            return value
        if "kk" in value and "ru" in value and "en" in value:
            return value[self.language]
        if "params" in value:
            if "reason" in value:
                return DeadlineReason(code=value["reason"], params=value["params"]).render(self.language, self.zone)
            if "template" in value:
                return self._render_message(**value)
        return {key: inner if type(inner) is str else self.render(inner) for key, inner in value.items()}

    def _render_message(
        self, template: str, params: Mapping[str, Any], says: Any = None, **rest: Any
    ) -> dict[str, Any]:
        values = {name: self.render(value) for name, value in params.items()}
        texts = says or {
            "title": load_built_in_messages()[template].title.text_by_language,
            "text": load_built_in_messages()[template].text.text_by_language,
        }
        title, text = (_parse_sentences(texts[part][self.language]) for part in ("title", "text"))
        sentences = (s for s in text if all(name in values for _, name, _ in s if name))
        body = " ".join(self._fill_sentence_placeholders(sentence, values) for sentence in sentences)
        return {
            **rest,
            "template": template,
            "title": " ".join(self._fill_sentence_placeholders(sentence, values) for sentence in title),
            "text": "\n\n".join([body, *(values[name] for name in APPENDED_PARAGRAPHS if name in values)]),
        }

    def _fill_sentence_placeholders(self, sentence: ParsedSentence, values: Mapping[str, Any]) -> str:
        filled = "".join(
            f"{text}{self._format_param(values.get(name, MISSING_PARAMETER_TEXT), format_spec)}" if name else text
            for text, name, format_spec in sentence
        )
        return filled.replace("г..", "г.")  # A Russian date already ends in a full stop.

    def _format_param(self, value: Any, format_spec: str) -> str:
        """Format one parameter of a message. None means that the personal data was erased, and is shown as "erased"."""
        if value is None:
            return get_display_name_for_code("statuses", "erased", self.language)
        if value == MISSING_PARAMETER_TEXT or format_spec not in ("day", "instant"):
            return str(value)
        local = datetime.fromisoformat(value)
        date_text = format_day(local.date(), self.language)
        return date_text if format_spec == "day" else f"{date_text}, {local:%H:%M}"


@lru_cache(10_000)
def _parse_sentences(text: str) -> tuple[ParsedSentence, ...]:
    """Split a message text into parsed sentences, so that a sentence with a missing parameter can be left out."""
    return tuple(
        tuple((before, name or "", format_spec or "") for before, name, format_spec, _ in Formatter().parse(sentence))
        for sentence in SENTENCE_BREAK_PATTERN.split(text)
    )
