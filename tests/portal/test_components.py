"""Pages are built from the components, and the style sheet has nothing else."""

import re

import pytest

from services.portal.static_files import SCRIPT, STYLE_SHEET
from services.portal.templating import TEMPLATES, TEMPLATES_DIR

MAX_CLASSES = 180
MAX_STYLE_BYTES = 50_000
SOURCES = {str(path.relative_to(TEMPLATES_DIR)): path.read_text() for path in TEMPLATES_DIR.rglob("*.html")}
SELECTORS = " ".join(re.findall(r"([^{}]+)\{", STYLE_SHEET.content.decode()))
STYLED_CLASSES = set(re.findall(r"\.([a-z][\w-]*)", re.sub(r"\[.*?\]", "", SELECTORS)))
COMPONENT_CLASSES = {"sheet", "compact", "tabs", "panel", "figures", "tag", "notice", "way", "bar"}
EXPRESSION = r"\{\{.*?\}\}|\{%.*?%\}"


def list_classes(source):
    """A class that an expression chooses stands before `if` or after `else`. One that it completes is left out."""
    values = " ".join(re.findall(rf' class="((?:{EXPRESSION}|[^"])*)"', source))
    chosen = re.findall(r"""(?:\{\{|else) ["'] ?([\w -]+)["']""", values)
    return {name for name in " ".join([re.sub(EXPRESSION, " ", values), *chosen]).split() if not name.endswith("-")}


@pytest.mark.parametrize(
    ("markup", "owners"), [("<table", {"components.html"}), ("<h1", {"head.html", "cases/case_file/index.html"})]
)
def test_only_its_component_writes_an_element(markup, owners):
    """The index of a case's archive is opened from the disk, without the portal."""
    assert {name for name, source in SOURCES.items() if markup in source} == owners


def test_pages_use_only_known_classes_and_leave_the_components_theirs():
    allowed = STYLED_CLASSES - COMPONENT_CLASSES
    pages = {name: list_classes(source) - allowed for name, source in SOURCES.items() if name != "components.html"}
    assert {name: classes for name, classes in pages.items() if classes} == {}


def test_style_sheet_is_small_and_every_class_is_used():
    words = set(re.findall(r"[\w-]+", " ".join([*SOURCES.values(), SCRIPT.content.decode()])))
    assert {name for name in STYLED_CLASSES if name.removeprefix("is-") not in words} == set()
    assert len(STYLED_CLASSES) <= MAX_CLASSES
    assert len(STYLE_SHEET.content) <= MAX_STYLE_BYTES


def test_components_keep_a_users_text_as_text():
    page = """{% call ui.table([text], [text], caption=text, aria_label=text) %}
        {% call ui.row(text, text, text, text) %}{{ ui.tag(text) }}{% endcall %}
    {% endcall %}{{ ui.notice(text) }}{{ ui.figure(text, text, text, text) }}{{ ui.filter(text, text) }}"""
    html = TEMPLATES.from_string(page).render(text='"<i>')
    assert ("<i>" in html, html.count("&#34;&lt;i&gt;"), html.count('<span class="tag">')) == (False, 16, 1)
