"""The pages of disputes, the register, the overview and the catalogue use the glossary's word: өтінім, заявка."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]
OTHER_WORD_PATTERN = re.compile(r"өтініш(?! беруш)|заявлени", re.IGNORECASE)


def read_portal_words(area: str, start: str = "", end: str | None = None) -> str:
    """Return an area's texts between two of its comments."""
    text = (ROOT / "services/portal" / area / "words.yaml").read_text("utf-8")
    return text[text.index(start) : text.index(end) if end else None]


def test_other_word_names_only_a_request_within_a_case() -> None:
    texts = [
        file.read_text("utf-8")
        for topic in ("hearing", "complaint", "successor")
        for file in ROOT.glob(f"shared/texts/**/*{topic}*.yaml")
    ]
    assert texts
    texts += [
        read_portal_words("disputes"),
        read_portal_words("offices", end="# Words of the pages that do one action"),
        read_portal_words("offices", "# The head's overview", "# Texts of the pages for operators"),
        read_portal_words("regulations", end="# Diagrams"),
    ]
    lines = "\n".join(texts).splitlines()
    assert [line for line in lines if OTHER_WORD_PATTERN.search(line) and "request" not in line] == []
