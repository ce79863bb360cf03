"""What is wrong with a regulation's files, in English where it is found, and told in the other languages too.

The English sentence is the key by which `sentences.yaml` has the others.
"""

from functools import cache
from pathlib import Path

import yaml

from shared.texts.languages import Language
from shared.texts.texts import Text

TRANSLATIONS_FILE = Path(__file__).with_suffix(".yaml")


class TranslatedMessage(str):
    """An English text for all who know no more of it; `kk`, `ru` and `en`: as a reader of that language is told it."""

    en: str
    kk: str
    ru: str

    def __new__(cls, en: str, kk: str, ru: str) -> "TranslatedMessage":
        message = super().__new__(cls, en)
        message.en, message.kk, message.ru = en, kk, ru
        return message

    def __reduce__(self) -> tuple[type["TranslatedMessage"], tuple[str, str, str]]:
        return TranslatedMessage, (self.en, self.kk, self.ru)


def translate(english: str, **values: object) -> TranslatedMessage:
    """`values`: what stands in braces; names in three languages are told in the sentence's own. KeyError for a sentence that
    isn't in the file (a test excludes it)."""
    text = load_translations()[english]
    return TranslatedMessage(text.render("en", values), text.render("kk", values), text.render("ru", values))


def message_in_language(language: Language, message: str) -> str:
    """What has no translation is told as it is."""
    return str(getattr(message, language, message))


@cache
def load_translations() -> dict[str, Text]:
    """By the English sentence."""
    translations = yaml.safe_load(TRANSLATIONS_FILE.read_text(encoding="utf-8"))
    return {english: Text(en=english, **others) for english, others in translations.items()}
