"""Formats a reference to a paragraph of an act, such as `annex 1 §7.1`, or of the general law, such as `Code 86(3)`.

An act that has articles is cited as `article §126.1` for a paragraph, and as `article §128.1)` for an item.
"""

import re
from collections.abc import Sequence

from shared.texts.languages import Language

_ARTICLE_PATTERN = r"(\d+(?:-\d+)?)(?:\((\d+)\)(?:\.(\d+))?)?"
"""An article with an optional paragraph and item, such as `19-1(2).4`."""
_STATUTE_PATTERN = rf"(Code|Law) {_ARTICLE_PATTERN}(, {_ARTICLE_PATTERN})*"
GENERAL_LAW_REFERENCE_PATTERN = rf"^{_STATUTE_PATTERN}(; {_STATUTE_PATTERN})*$"

_OWN_ARTICLE_PATTERN = re.compile(r"article §(\d+(?:-\d+)?)(?:\.(\d+))?(?:\.(\d+)\))?")

_ANNEX_REFERENCE_TEMPLATES: dict[Language, str] = {
    "kk": "{}-қосымша, §{}",
    "ru": "приложение {}, §{}",
    "en": "annex {} §{}",
}
_STATUTE_TITLES: dict[str, dict[Language, str]] = {
    "Code": {
        "kk": "Әкімшілік рәсімдік-процестік кодекс",
        "ru": "Административный процедурно-процессуальный кодекс",
        "en": "Administrative Procedural and Process-Related Code",
    },
    "Law": {
        "kk": "«Мемлекеттік көрсетілетін қызметтер туралы» Заң",
        "ru": "Закон «О государственных услугах»",
        "en": "Law on State Services",
    },
}
_ARTICLE_PART_TEMPLATES: dict[Language, tuple[str, str, str]] = {
    "kk": ("{}-бап", "{}-тармақ", "{}) тармақша"),
    "ru": ("статья {}", "пункт {}", "подпункт {}"),
    "en": ("article {}", "paragraph {}", "item {}"),
}


def format_paragraph_reference(paragraph: str, language: Language) -> str:
    """Translate a paragraph reference. A reference to an act without an annex is the same in every language."""
    if paragraph.startswith(("Code ", "Law ")):
        return "; ".join(_format_statute_reference(reference, language) for reference in paragraph.split("; "))
    if article := _OWN_ARTICLE_PATTERN.fullmatch(paragraph):
        return ", ".join(_format_article_parts(article.groups(), language))
    match = re.fullmatch(r"annex (\d+) §(.+)", paragraph)
    return _ANNEX_REFERENCE_TEMPLATES[language].format(*match.groups()) if match else paragraph


def parse_article_reference(text: str) -> str | None:
    """Return the reference to an article that is written as in a file, or as it is printed in any language."""
    if _OWN_ARTICLE_PATTERN.fullmatch(text):
        return text
    for templates in _ARTICLE_PART_TEMPLATES.values():
        article, paragraph, item = (re.escape(t).replace(r"\{\}", "([0-9]{1,3})") for t in templates)
        if match := re.fullmatch(f"{article}(?:,? {paragraph})?(?:,? {item})?", text, re.IGNORECASE):
            return f"article §{match[1]}" + (f".{match[2]}" if match[2] else "") + (f".{match[3]})" if match[3] else "")
    return None


def _format_statute_reference(reference: str, language: Language) -> str:
    statute, _, articles = reference.partition(" ")
    parts = [
        part for numbers in re.findall(_ARTICLE_PATTERN, articles) for part in _format_article_parts(numbers, language)
    ]
    return ", ".join([_STATUTE_TITLES[statute][language], *parts])


def _format_article_parts(numbers: Sequence[str | None], language: Language) -> list[str]:
    templates = _ARTICLE_PART_TEMPLATES[language]
    return [template.format(number) for template, number in zip(templates, numbers, strict=True) if number]
