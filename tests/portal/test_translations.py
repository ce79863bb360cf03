"""Tests of the portal's own translated texts."""

import re
from pathlib import Path

from services.portal.visit import PORTAL_DIR, TRANSLATIONS
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.commands import load_command_texts

PORTAL_SOURCE_TEXT = "".join(
    p.read_text() for p in [*Path(PORTAL_DIR).rglob("*.py"), *Path(PORTAL_DIR).rglob("*.html")]
)


def test_no_translation_key_is_defined_in_two_files():
    files = [load_bundled_yaml(file) for file in Path(PORTAL_DIR).rglob("words.yaml")]
    assert sum(map(len, files)) == len(TRANSLATIONS)


def test_no_translation_key_is_repeated_in_the_main_file():
    """YAML would silently keep only the second definition."""
    names = re.findall(r"^([a-z-]+):", (Path(PORTAL_DIR) / "words.yaml").read_text(), re.M)
    assert sorted(names) == sorted(set(names))


def test_every_text_is_in_three_languages():
    assert [name for name, texts in TRANSLATIONS.items() if set(texts) != {"kk", "ru", "en"}] == []


def test_every_text_is_used():
    quoted = set(re.findall(r"""["']([\w-]+)(?=["'])""", PORTAL_SOURCE_TEXT))
    prefixes = tuple(re.findall(r'"([\w-]*-)" ~', PORTAL_SOURCE_TEXT))
    prefixes += tuple(re.findall(r'translate\(f"([\w-]*-)\{', PORTAL_SOURCE_TEXT))
    suffixes = {"-hearing", "-state-open", "-state-refused", "-from"}
    quoted |= {about + suffix for about in ("reduction", "revocation", "demand") for suffix in suffixes}
    quoted |= {text.button for text in load_command_texts().commands.values()}
    unquoted = [name for name in TRANSLATIONS if not {name, name.removesuffix("-how")} & quoted]
    assert [name for name in unquoted if not name.startswith(prefixes)] == []


def test_every_translation_key_used_by_a_page_exists():
    used = set(re.findall(r"""\b(?:t|word)\(["']([a-z-]*[a-z])["']""", PORTAL_SOURCE_TEXT))
    assert used
    assert used - TRANSLATIONS.keys() == set()
