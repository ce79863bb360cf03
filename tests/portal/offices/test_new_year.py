"""What a head reads in January, before the new year is set up."""

from services.portal.formatting import PageFormatter
from services.portal.templating import TEMPLATES
from services.portal.visit import WORDS_BY_LANGUAGE


def test_head_is_told_who_enters_the_index_even_while_the_budget_comes_first() -> None:
    blocked = {"title": "A figure isn't known yet", "fix": "Ask the operator.", "temporary": True, "barred": False}
    offers = [
        {"name": "set-budget", "title": "Set", "blocked": None},
        {"name": "grant", "title": "Grant", "blocked": blocked},
    ]
    say = PageFormatter("en", None, WORDS_BY_LANGUAGE["en"])
    assert "Ask the operator." in TEMPLATES.get_template("parts.html").module.commands(say, offers, "/cases/1")
