"""Tests that the placeholders in a stored cabinet state are replaced with text in the reader's language."""

import json
from typing import Any
from uuid import UUID

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from pydantic_core import to_json

from services.notification.cabinet.placeholders import (
    build_deadline_reason_placeholders,
    build_display_name_placeholder,
)
from services.notification.cabinet.projections import ApplicationStateRow
from services.notification.cabinet.schemas import render_application_state
from shared.calendar.reason import DeadlineReason
from shared.kernel.store.event_store import START_POSITION
from shared.procedure.editions import load_all_editions
from shared.texts.languages import LANGUAGES, Language
from tests.notification.story import PROCEDURE, utc

EDITION = load_all_editions()[PROCEDURE]
CHECK = next(a for a in EDITION.edition.procedure.actions if a.code == "check")
NOON = utc(12, 1, 12)


def render_stored_state(state: dict[str, Any], language: Language = "en") -> dict[str, Any]:
    stored_json = to_json(state).decode()
    row = ApplicationStateRow("x", UUID(int=1), "x", NOON, 3, START_POSITION, EDITION, stored_json, "[]")
    rendered: dict[str, Any] = json.loads(render_application_state(row, language, NOON))
    assert rendered.pop("version") == 3
    return rendered


@pytest.mark.parametrize("language", LANGUAGES)
def test_name_placeholder_is_rendered_in_the_readers_language(language: Language) -> None:
    assert render_stored_state({"title": build_display_name_placeholder("action", "check")}, language) == {
        "title": CHECK.title.text_by_language[language]
    }


def test_reason_placeholder_is_rendered_with_its_parameters() -> None:
    assert render_stored_state(
        {
            "because": build_deadline_reason_placeholders(
                [DeadlineReason(code="term-working-days", params={"count": "2"})]
            )
        }
    ) == {"because": ["Term: 2 working days"]}


@pytest.mark.parametrize(("instant", "passed"), [(utc(12, 1, 11), True), (NOON, False), (utc(12, 1, 13), False)])
def test_overdue_placeholder_is_evaluated_on_each_read(instant: Any, passed: bool) -> None:
    assert render_stored_state({"overdue": build_display_name_placeholder("past", instant.isoformat())}) == {
        "overdue": passed
    }


@given(st.text())
@example('{"@":"action:check"}')
@example('"}')
def test_user_text_is_never_taken_for_a_placeholder(user_text: str) -> None:
    assert render_stored_state({"name": user_text, "because": build_deadline_reason_placeholders([])}) == {
        "name": user_text,
        "because": [],
    }
