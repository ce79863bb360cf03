"""A state as it is kept: what the edition says stands there as marks, which the reader's words take the place of."""

import json
from typing import Any
from uuid import UUID

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from pydantic_core import to_json

from services.notification.cabinet.marks import name, why
from services.notification.cabinet.shown import render
from services.notification.cabinet.views import CabinetRow
from shared.calendar.reason import Reason
from shared.kernel.log import START
from shared.procedure.editions import load_all
from shared.texts.languages import LANGUAGES, Language
from tests.notification.story import PROCEDURE, utc

EDITION = load_all()[PROCEDURE]
CHECK = next(a for a in EDITION.edition.procedure.actions if a.code == "check")
NOON = utc(12, 1, 12)


def told(state: dict[str, Any], language: Language = "en") -> dict[str, Any]:
    kept = to_json(state).decode()
    shown = CabinetRow("x", UUID(int=1), "x", NOON, 3, START, EDITION, kept, "[]")
    found: dict[str, Any] = json.loads(render(shown, language, NOON))
    assert found.pop("version") == 3
    return found


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_name_is_told_in_the_readers_language(language: Language) -> None:
    assert told({"title": name("action", "check")}, language) == {"title": CHECK.title.by_language[language]}


def test_a_reason_is_told_with_its_values() -> None:
    assert told({"because": why([Reason(code="term-working-days", params={"count": "2"})])}) == {
        "because": ["Time limit: 2 working days"]
    }


@pytest.mark.parametrize(("instant", "passed"), [(utc(12, 1, 11), True), (NOON, False), (utc(12, 1, 13), False)])
def test_whether_an_instant_has_passed_is_told_at_each_reading(instant: Any, passed: bool) -> None:
    assert told({"overdue": name("past", instant.isoformat())}) == {"overdue": passed}


@given(st.text())
@example('{"@":"action:check"}')
@example('"}')
def test_what_people_wrote_is_told_as_they_wrote_it(written: str) -> None:
    assert told({"name": written, "because": why([])}) == {"name": written, "because": []}
