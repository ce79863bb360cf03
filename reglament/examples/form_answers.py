"""Generate the demo applicant's answers to a procedure's application form."""

from decimal import Decimal
from typing import Any

from jsonschema import Draft202012Validator

from shared.procedure.act import RegulationEdition
from shared.procedure.calculator import Calculator
from shared.procedure.stated_amounts import find_amount_in_tenge

DEMO_ANSWERS_BY_FORM_FIELD = {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000.00"}
LONG_TEXT_FORM_ANSWER = "Жоба ауданда жаңа жұмыс орындарын ашады, шикізат жергілікті шаруа қожалықтарынан алынады."
FALLBACK_FORM_ANSWERS = (
    "Көрсетілген",
    "3000000.00",
    "3000000",
    "2031-01-15",
    "15.01.2031",
    "2031-01-15T10:00:00+05:00",
    "10:00",
    "10.71",
    "1.5",
    "+77015550123",
    "87015550123",
    "aliya@example.kz",
    "https://example.kz",
    "KZ86125KZT5004100100",
    "01-234-056-789",
    "Иә",
    "A",
    LONG_TEXT_FORM_ANSWER,
    LONG_TEXT_FORM_ANSWER * 9,
    *("1" * digits for digits in range(1, 21)),
)
"""Sample values that are tried in order until one is valid for a form field.

They cover text, amounts, dates, times, numbers, contacts, a bank account, a land plot, long text and digits.
"""


def build_demo_application_form_answers(form: dict[str, Any]) -> dict[str, str]:
    """Return answers to the form's required questions, leaving out questions for which no valid answer is known."""
    questions = form.get("properties", {})
    answers = {
        name: find_valid_sample_value_for_field(name, questions[name])
        for name in form.get("required", questions)
        if name in questions
    }
    return {name: text for name, text in answers.items() if text is not None}


def cap_requested_amount(answers: dict[str, str], edition: RegulationEdition) -> dict[str, str]:
    """Return the form's answers with the requested amount lowered to the procedure's maximum, if there is a maximum."""
    calculator = Calculator(edition, answers, edition.procedure.demonstration.starts_on)
    most = find_amount_in_tenge(calculator, edition.procedure.asks)
    if most is None or "amount" not in answers:
        return answers
    return answers | {"amount": f"{min(Decimal(answers['amount']), most):.2f}"}


def find_valid_sample_value_for_field(name: str, schema: dict[str, Any]) -> str | None:
    """Return the first sample value that is valid for a form field's JSON Schema, or None.

    Values listed in the schema itself are tried first.
    """
    validator = Draft202012Validator(schema, format_checker=Draft202012Validator.FORMAT_CHECKER)
    declared = [schema[word] for word in ("const", "default") if word in schema]
    candidates = (
        *declared,
        *schema.get("enum", ()),
        *schema.get("examples", ()),
        *([DEMO_ANSWERS_BY_FORM_FIELD[name]] if name in DEMO_ANSWERS_BY_FORM_FIELD else ()),
        *FALLBACK_FORM_ANSWERS,
    )
    return next((text for text in candidates if isinstance(text, str) and validator.is_valid(text)), None)
