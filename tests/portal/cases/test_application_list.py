"""The applicant's list of applications, which is the first page after logging in."""

import pytest

from services.portal.formatting import PageFormatter
from services.portal.templating import TEMPLATES
from services.portal.visit import TRANSLATIONS

LISTED = {
    "id": "1",
    "number": "A/2026/000001",
    "procedure": {"short": "Hardship"},
    "status": {"code": "in-progress", "title": "In progress"},
}


@pytest.mark.parametrize(
    ("object_until", "expected"),
    [
        ("2026-03-10T18:30:00+05:00", "You may object until 10 March, 18:30"),
        ("2026-03-04T18:30:00+05:00", "You may object until the decision is made"),
        (None, None),
    ],
)
def test_list_tells_of_an_announced_refusal(object_until: str | None, expected: str | None) -> None:
    say = PageFormatter("en", "2026-03-05T15:00:00+05:00", {name: texts["en"] for name, texts in TRANSLATIONS.items()})
    template = TEMPLATES.from_string('{% import "parts.html" as parts %}{{ parts.applications(say, found) }}')
    text = " ".join(template.render(say=say, found=[LISTED | {"object_until": object_until}]).split())
    assert expected in text if expected else "refuse" not in text


def test_list_tells_of_a_revocation_and_its_debt() -> None:
    say = PageFormatter("en", "2026-03-05T15:00:00+05:00", {name: texts["en"] for name, texts in TRANSLATIONS.items()})
    template = TEMPLATES.from_string('{% import "parts.html" as parts %}{{ parts.applications(say, found) }}')
    revoked = {
        "status": {"code": "contract", "title": "Concluded"},
        "is_revoked": True,
        "grant_payment": {"owed": "500.00"},
    }
    text = template.render(say=say, found=[LISTED | revoked])
    assert ("Grant cancelled" in text, "To be repaid: 500" in text, "Concluded" in text) == (True, True, False)


@pytest.mark.parametrize(
    ("benefit", "expected"),
    [
        ({}, "A payment is awaited"),
        ({"paid_at": "2026-03-02T10:00:00+05:00"}, "Sent to the bank: 2 March"),
        ({"paid_at": "2026-02-02T10:00:00+05:00", "arrears": "5.00"}, "A payment is awaited"),
        ({"stopped": "Moved away"}, "Benefit stopped"),
    ],
)
def test_list_tells_what_became_of_a_benefit(benefit: dict[str, str], expected: str) -> None:
    say = PageFormatter("en", "2026-03-05T15:00:00+05:00", {name: texts["en"] for name, texts in TRANSLATIONS.items()})
    template = TEMPLATES.from_string('{% import "parts.html" as parts %}{{ parts.applications(say, found, got) }}')
    row = LISTED | {"next_step": {"turn": "office", "action": "pay", "title": "A payment is awaited"}}
    text = template.render(say=say, found=[row], got=[{"application": "1", **benefit}])
    assert expected in " ".join(text.split())
