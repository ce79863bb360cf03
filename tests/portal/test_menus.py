"""Each role's menu, and the section and tab that a page marks."""

import pytest

from services.portal.menus import build_menu, list_audiences
from services.portal.templating import TEMPLATES_DIR


def build(roles, path="/", part=None, office="district", lacks=()):
    audiences = list_audiences((role, office) for role in roles.split())
    return build_menu(audiences, path, part, {"work": "/work", "provider": "social"}, lacks.__contains__)


@pytest.mark.parametrize(
    ("roles", "hrefs"),
    [
        ("", "/services"),
        ("applicant", "/ /services"),
        ("executor applicant", "/work /cases /sittings /payments /overview"),
        ("head chancellery", "/work /services /cases /sittings /payments /overview /offices"),
        ("secretary", "/work /cases /sittings"),
        ("member", "/work /sittings"),
        ("institute-expert", "/work /examinations"),
        ("reporter", "/evaluations"),
        ("operator", "/system /traces /people /bodies /acts /agencies /cases"),
    ],
)
def test_menu_is_the_union_of_the_roles_sections(roles, hrefs):
    assert [link.href for link in build(roles).sections] == hrefs.split()


def test_settlement_has_no_sittings_or_payments():
    assert [link.href for link in build("executor", office="site/taukent").sections] == ["/work", "/cases"]


@pytest.mark.parametrize(
    ("roles", "path", "part", "marked"),
    [
        ("head", "/cases/1", None, ["/cases"]),
        ("member", "/cases/1", None, ["/work"]),
        ("head", "/cases/complaints", None, ["/cases", "/cases/complaints"]),
        ("head", "/payments/social", "stopped", ["/payments", "/payments/social"]),
        ("head", "/payments/social", "pay-lists", ["/payments", "/payments/social?part=pay-lists"]),
        ("evaluator", "/evaluations/comparison", None, ["/evaluations/comparison"]),
    ],
)
def test_page_marks_its_section_and_tab(roles, path, part, marked):
    menu = build(roles, path, part)
    assert [link.href for link in (*menu.sections, *menu.tabs) if link.is_current] == marked


@pytest.mark.parametrize(("role", "has_statement"), [("head", True), ("executor", False)])
def test_tab_is_shown_only_to_those_who_may_read_it(role, has_statement):
    hrefs = [tab.href for tab in build(role, "/payments/social").tabs]
    assert ("/payments/social/statement" in hrefs) == has_statement


def test_menu_leaves_out_what_no_act_of_the_office_can_fill():
    of_grants = build("executor", "/grants", lacks=("benefits",))
    assert [tab.href for tab in of_grants.tabs] == ["/payments/social", "/grants", "/budgets/social"]
    assert "/grants" not in [tab.href for tab in build("executor", "/payments/social", lacks=("grants",)).tabs]
    of_permits = build("executor", lacks=("sittings", "payments"))
    assert [link.href for link in of_permits.sections] == ["/work", "/cases", "/overview"]


def test_every_page_has_the_common_head():
    """The head also shows a command's confirmation and the changes of a stale form."""
    texts = {path: path.read_text() for path in TEMPLATES_DIR.rglob("*.html")}
    pages = {path: text for path, text in texts.items() if "{% block body %}\n" in text}
    assert len(pages) > 100
    assert [path for path, text in pages.items() if " head(" not in text or "<h1" in text] == []
