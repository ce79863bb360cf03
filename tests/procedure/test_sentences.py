"""Tests that error messages about regulation files exist in every language."""

import ast
import re
from collections.abc import Iterator

import pytest

from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, InvalidRegulation, load_editions_from_act_folder
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import load_translations, message_in_language, translate_message
from tests.architecture.sources import Source, list_sources

TRANSLATING_SOURCES = [
    s
    for s in list_sources("shared", "services", "reglament", containing="translate_message")
    if any(n.endswith(".sentences.translate_message") for n in s.imports())
]


def string_literals(node: ast.AST) -> Iterator[str]:
    yield from (n.value for n in ast.walk(node) if isinstance(n, ast.Constant) and isinstance(n.value, str))


def translated_templates(source: Source) -> Iterator[str]:
    """Yield each template passed to `translate_message`, as a literal or through a variable of the same function."""
    for function in source.functions():
        assignments = [
            n for n in ast.walk(function) if isinstance(n, ast.Assign) and isinstance(n.targets[0], ast.Name)
        ]
        for call in (
            n for n in ast.walk(function) if isinstance(n, ast.Call) and ast.unparse(n.func) == "translate_message"
        ):
            match call.args:
                case [ast.Constant(value=sentence)]:
                    yield str(sentence)
                case [ast.Name(id=name)]:
                    yield from (
                        t for n in assignments if ast.unparse(n.targets[0]) == name for t in string_literals(n.value)
                    )


@pytest.mark.parametrize("source", TRANSLATING_SOURCES, ids=str)
def test_every_error_message_has_translations(source: Source) -> None:
    assert [sentence for sentence in translated_templates(source) if sentence not in load_translations()] == []


def test_every_translation_is_used_in_the_code() -> None:
    literals = {text for source in TRANSLATING_SOURCES for text in string_literals(source.tree)}
    assert set(load_translations()) - literals == set()


@pytest.mark.parametrize("sentence", load_translations())
def test_translations_use_the_same_placeholders(sentence: str) -> None:
    text = load_translations()[sentence]
    placeholders = [sorted(re.findall(r"(?<!{){(\w+)}", getattr(text, language))) for language in LANGUAGES]
    assert placeholders == [placeholders[0]] * len(LANGUAGES)


def test_message_is_an_english_string_and_translates_nested_messages() -> None:
    term = translate_message("{term} in {paragraph}", term=translate_message("no term"), paragraph="§5")
    assert term == "no term in §5"
    assert [message_in_language(language, term) for language in LANGUAGES] == [
        "§5: мерзімсіз",
        "§5: без срока",
        "no term in §5",
    ]


def test_file_errors_are_available_in_each_language(tmp_path) -> None:
    for file in ("act.yaml", "infrastructure.yaml"):
        text = (BUILT_IN_LEGAL_ACTS_DIR / "atyrau-2019" / file).read_text()
        (tmp_path / file).write_text(text.replace("zone:", "zones:").replace("number_prefix: ATR", "number_prefix: A7"))
    with pytest.raises(InvalidRegulation) as raised:
        load_editions_from_act_folder(tmp_path)
    assert {message_in_language("ru", error.message) for error in raised.value.errors} >= {
        "добавьте сюда",
        "такого слова в формате нет; исправьте написание или уберите его",
        "«A7» так не пишется: напишите от двух до шести заглавных латинских букв, например KRG",
    }
    for error in raised.value.errors:
        assert len({message_in_language(language, error.message) for language in LANGUAGES}) == len(LANGUAGES)
