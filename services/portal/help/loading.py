"""Reads the users' guides from their Markdown files, which are installed with the code."""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from markdown_it import MarkdownIt
from markupsafe import Markup

GUIDES_DIR = Path(__file__).with_name("guides")
GUIDE_LANGUAGES = ("kk", "ru")
GUIDE_NAMES = ("applicant", "clerk", "executor", "expert", "commission", "head", "evaluator", "operator", "grants")
SECTION_START_PATTERN = re.compile(r'^<a id="([a-z-]+)"></a>\n\n## (.+)\n', re.MULTILINE)
GUIDE_LINK_PATTERN = re.compile(r'href="([a-z]+)\.md')
PICTURE_PATTERN = re.compile(r'<img src="([a-z-]+\.webp)"[^>]*>')


@dataclass(frozen=True)
class GuideSection:
    """One section of a user guide, which explains one task. Its anchor is the same in every language."""

    anchor: str
    title: str
    html: Markup


@dataclass(frozen=True)
class Guide:
    """The guide for one kind of user, in one language."""

    title: str
    introduction: Markup
    sections: tuple[GuideSection, ...]


@cache
def load_guide(language: str, name: str) -> Guide:
    heading, _, text = (GUIDES_DIR / language / f"{name}.md").read_text(encoding="utf-8").partition("\n")
    introduction, *parts = SECTION_START_PATTERN.split(text)
    sections = map(GuideSection, parts[::3], parts[1::3], map(_render_markdown, parts[2::3]), strict=True)
    return Guide(heading.removeprefix("# "), _render_markdown(introduction), tuple(sections))


def _render_markdown(text: str) -> Markup:
    """Render a part of a guide. Each picture links to itself, so that a reader on a phone can enlarge it."""
    html = MarkdownIt("commonmark", {"html": False}).enable("table").render(text)
    html = PICTURE_PATTERN.sub(r'<a href="\1">\g<0></a>', GUIDE_LINK_PATTERN.sub(r'href="\1', html))
    return Markup(html)  # noqa: S704  The text is our own, and the renderer escapes any HTML in it.
