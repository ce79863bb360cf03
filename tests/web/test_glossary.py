"""The Russian and Kazakh texts for users keep to the terms of `docs/glossary.md`."""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest

from shared.texts.bundled_yaml import load_bundled_yaml
from tests.architecture.sources import ROOT

LANGUAGES = ("ru", "kk")
RULES_HEADING = "## One word for one thing"
ACT_TEXT_PATTERN = re.compile(r"shared/regulations/[^/]+/(?!words/|papers/)")
"""An act's own files, which keep its words and their digests."""
FROZEN_PATHS = ("shared/documents/forms/v1/", "shared/texts/names/former-ranking-reasons.yaml")
"""Texts by which signed documents are rendered again, or stored ones are recognised."""
CAPITAL_YOU_PATTERN = re.compile(r"[\w,;:–—)»}]\s+(Вы|Вас|Вам|Вами|Ваш\w{0,3}|Сіз\w*)\b")
QUOTED_LABEL_PATTERN = re.compile(r"\*\*.*?\*\*", re.DOTALL)
EXCEPTIONS = {
    # The formal names of a contract's parties, and of those who have signed a document.
    ("shared/documents/forms/contract.typ", "", "applicant"),
    ("shared/documents/forms/contract.typ", "", "provider"),
    ("shared/texts/names/signers.yaml", "applicant", "applicant"),
    ("shared/texts/names/signers.yaml", "representative", "applicant"),
    # A paper that is filled in by hand.
    ("services/portal/cases/words.yaml", "visits-print", "template"),
    ("services/portal/help/guides/ru/executor.md", "", "template"),
    # Particular offices that are called «отдел».
    ("shared/texts/names/roles.yaml", "district-department", "office"),
    ("shared/regulations/sozak-2015/words/words.yaml", "providers.sozak-social", "office"),
    ("services/portal/demonstration/words.yaml", "story-sitting-how", "office"),
    ("services/portal/demonstration/words.yaml", "story-office", "office"),
    ("services/portal/demonstration/words.yaml", "story-office-how", "office"),
    ("reglament/demo/filling/office.yaml", "details.head_post", "office"),
    ("reglament/demo/filling/office.yaml", "questions.question", "office"),
    ("reglament/demo/filling/office.yaml", "questions.answer", "office"),
}
"""The file, the key of the text in it, and the term that the text need not use."""


class Text(NamedTuple):
    file: str
    key: str
    language: str
    words: str


def read_table_rows(markdown: str) -> list[list[str]]:
    rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in markdown.splitlines() if line.startswith("| ")]
    return [row for row in rows if row[0] != "English"]


def compile_avoided_words(cell: str) -> re.Pattern[str]:
    phrases = [r"\s+".join(map(re.escape, phrase.split())).replace(r"\-", r"\w*") for phrase in cell.split(", ")]
    return re.compile(rf"\b(?:{'|'.join(phrases)})\b", re.IGNORECASE)


@cache
def load_glossary() -> dict[str, list[tuple[str, str, re.Pattern[str]]]]:
    """Return each English term with its translation and the words that must not replace it, by language."""
    terms, rules = (ROOT / "docs/glossary.md").read_text("utf-8").split(RULES_HEADING)
    translations = {row[0]: row[1:3] for row in read_table_rows(terms)}
    return {
        language: [
            (english, translations[english][index], compile_avoided_words(avoided[index]))
            for english, *avoided in read_table_rows(rules.split("\n## ")[0])
            if avoided[index]
        ]
        for index, language in enumerate(LANGUAGES)
    }


def find_translations(file: str, node: object, keys: tuple[str, ...] = ()) -> Iterator[Text]:
    if isinstance(node, dict):
        for key, child in node.items():
            yield from find_translations(file, child, (*keys, str(key)))
    elif isinstance(node, list):
        for child in node:
            yield from find_translations(file, child, keys)
    elif isinstance(node, str) and (language := next((key for key in keys if key in LANGUAGES), None)):
        yield Text(file, ".".join(key for key in keys if key != language), language, node)


def read_texts(path: Path) -> Iterator[Text]:
    file = path.relative_to(ROOT).as_posix()
    if file.startswith(FROZEN_PATHS) or ACT_TEXT_PATTERN.match(file):
        return
    content = path.read_text("utf-8")
    if not re.search("[а-я]", content):
        return
    if path.suffix == ".yaml":
        yield from find_translations(file, load_bundled_yaml(path))
    elif path.parent.name in LANGUAGES:
        yield Text(file, "", path.parent.name, content)
    else:  # A template mixes the languages, each in its own brackets, quotes or lines.
        for words in re.split(r'[\[\]"\n]', content):
            yield Text(file, "", "kk" if re.search("[әғқңөұүһі]", words, re.IGNORECASE) else "ru", words)


@cache
def load_texts() -> list[Text]:
    """Return the texts of all translation files, guides, pages and templates, including those added later."""
    return [
        text
        for folder in ("services", "shared", "reglament")
        for pattern in ("*.yaml", "*.typ", "*.html", "guides/*/*.md")
        for path in sorted((ROOT / folder).rglob(pattern))
        for text in read_texts(path)
    ]


def find_synonyms(text: Text) -> dict[str, str]:
    """Return what to write instead of each avoided word in the text, by the English term."""
    return {
        english: f"{text.file} {text.key}: write «{term}», not «{match[0]}»"
        for english, term, avoided in load_glossary()[text.language]
        if (match := avoided.search(text.words))
    }


def test_texts_use_no_synonym_of_a_term() -> None:
    found = {
        (text.file, text.key, english): advice
        for text in load_texts()
        for english, advice in find_synonyms(text).items()
    }
    assert [advice for place, advice in found.items() if place not in EXCEPTIONS] == []
    assert EXCEPTIONS - found.keys() == set(), "these exceptions are no longer needed"


def test_you_has_a_capital_letter_only_at_the_start_of_a_sentence() -> None:
    paragraphs = [
        (text, paragraph)
        for text in load_texts()
        for paragraph in QUOTED_LABEL_PATTERN.sub("", text.words).split("\n\n")
    ]
    assert [(text.file, text.key, m[0]) for text, words in paragraphs if (m := CAPITAL_YOU_PATTERN.search(words))] == []


def test_every_kind_of_text_is_read() -> None:
    assert {(text.file, text.language) for text in load_texts()} >= {
        ("services/portal/words.yaml", "kk"),
        ("services/portal/help/guides/ru/applicant.md", "ru"),
        ("shared/texts/cases/drafts.yaml", "ru"),
        ("shared/regulations/messages.yaml", "kk"),
        ("shared/regulations/karaganda-2019/words/words.yaml", "ru"),
        ("shared/documents/forms/receipt.typ", "kk"),
    }


@pytest.mark.parametrize(
    ("language", "words", "terms"),
    [
        ("ru", "Заявок пока нет", {"application"}),
        ("kk", "Өтініміңіздің нөмірі", {"application"}),
        ("ru", "В списке есть личные\nданные", {"personal data"}),
        ("ru", "Заявитель подаёт отдельное заявление", set()),
        ("kk", "Көрсетілетін қызметті берушінің кеңсесі", set()),
    ],
)
def test_synonym_is_found_in_any_form(language: str, words: str, terms: set[str]) -> None:
    assert find_synonyms(Text("", "", language, words)).keys() == terms
