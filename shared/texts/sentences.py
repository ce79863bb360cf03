"""Translations of error messages about regulation files, and of the labels that `reglament score` prints.

The messages are written in English in the code. The English text is the key of the translations in `sentences.yaml`.
"""

from functools import cache
from pathlib import Path

from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import Language
from shared.texts.texts import TrilingualText

TRANSLATIONS_FILE = Path(__file__).with_suffix(".yaml")


class TranslatedMessage(str):
    """An English message that behaves as a plain string and carries its translations in `kk`, `ru` and `en`."""

    en: str
    kk: str
    ru: str

    def __new__(cls, en: str, kk: str, ru: str) -> TranslatedMessage:
        message = super().__new__(cls, en)
        message.en, message.kk, message.ru = en, kk, ru
        return message

    def __reduce__(self) -> tuple[type[TranslatedMessage], tuple[str, str, str]]:
        return TranslatedMessage, (self.en, self.kk, self.ru)


def translate_message(english: str, **values: object) -> TranslatedMessage:
    """Build a message in all three languages from its English template and the values of its placeholders.

    A value that has translations is inserted in each message's language. Raise KeyError if the template is not in
    `sentences.yaml`; a test prevents this.
    """
    text = load_translations()[english]
    return TranslatedMessage(text.render("en", values), text.render("kk", values), text.render("ru", values))


def message_in_language(language: Language, message: str) -> str:
    """Return the message in this language. A plain string without translations is returned unchanged."""
    return str(getattr(message, language, message))


@cache
def load_translations() -> dict[str, TrilingualText]:
    """Return the translations, keyed by the English message."""
    translations = load_bundled_yaml(TRANSLATIONS_FILE)
    return {english: TrilingualText(en=english, **others) for english, others in translations.items()}
