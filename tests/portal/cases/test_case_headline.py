"""An applicant's case is headed by its state, which the latest message does not always describe."""

import pytest

from services.portal.cases.case_headline import NON_HEADLINE_MESSAGE_TEMPLATES, select_message_for_case_page_headline
from services.portal.formatting import PageFormatter
from shared.procedure.messages import load_built_in_messages


def step(kind, *missing, role="head"):
    return {"kind": kind, "missing": list(missing), "role": role}


@pytest.mark.parametrize(
    ("templates", "state", "expected"),
    [
        ("contract-drawn", {"open": [step("sign-contract", "applicant", "provider")]}, "contract-drawn"),
        ("contract-drawn", {"open": [step("sign-contract", "financial-agency")]}, None),
        ("sitting-scheduled code-given", {"open": [step("sit")]}, "sitting-scheduled"),
        ("sitting-scheduled", {"open": [step("sign-protocol")]}, None),
        ("registered code-given", {"open": [step("check")]}, None),
        ("corrections-asked", {"corrections_asked": {}}, "corrections-asked"),
        ("corrections-asked", {"open": [step("check")]}, None),
        ("withdrawal-asked", {"withdrawal": {}}, "withdrawal-asked"),
        ("withdrawal-asked", {"open": [step("sit")]}, None),
        ("papers-asked", {"open": [step("bring", role="applicant")]}, "papers-asked"),
        ("determine-granted account-changed code-given", {"result": {"outcome": "assistance"}}, "determine-granted"),
    ],
)
def test_headline_is_a_message_only_while_it_is_true(templates, state, expected):
    running = {"result": None, "open": [], "corrections_asked": None, "withdrawal": None}
    messages = [{"template": template} for template in templates.split()]
    headline = select_message_for_case_page_headline(running | state | {"messages": messages})
    assert (headline and headline["template"]) == expected


def test_incidental_messages_exist():
    assert set(load_built_in_messages()) >= NON_HEADLINE_MESSAGE_TEMPLATES


@pytest.mark.parametrize(
    ("language", "forms", "expected"),
    [
        ("ru", "{0} день|{0} дня|{0} дней", ["1 день", "3 дня", "11 дней", "21 день"]),
        ("en", "{0} day|{0} days", ["1 day", "3 days", "11 days", "21 days"]),
        ("kk", "{0} күн", ["1 күн", "3 күн", "11 күн", "21 күн"]),
    ],
)
def test_text_agrees_with_its_number(language, forms, expected):
    formatter = PageFormatter(language, None, {"days": forms})
    assert [formatter.translate("days", count) for count in (1, 3, 11, 21)] == expected
