"""An invented answer to each of the applicant's questions, for a sample contract."""

from datetime import date
from decimal import Decimal

from shared.procedure.form import ApplicationFormDefinition
from shared.procedure.form_fields import NUMBER_TYPES, FormColumn

SAMPLE_NUMBER_BY_TYPE = {"integer": 12, "number": 12, "tenge": 500_000, "rows": 2}


def build_sample_answers(form: ApplicationFormDefinition, day: date) -> dict[str, str]:
    answers = dict.fromkeys(form.project.get("properties", {}), "…")
    for placed in (placed for placed in form.fields_with_key_paths if placed.step is None):
        paths = [placed.field.code]
        if placed.rows:
            paths = [f"{placed.rows}.{row + 1}.{placed.field.code}" for row in range(int(answers[placed.rows]))]
        answers |= dict.fromkeys(paths, _invent_answer(placed.field, day))
    return answers


def _invent_answer(field: FormColumn, day: date) -> str:
    if field.type in (*NUMBER_TYPES, "rows"):
        number = max(Decimal(SAMPLE_NUMBER_BY_TYPE[field.type]), field.min or 0)
        return str(int(number if field.max is None else min(number, field.max)))
    if field.options:
        return field.options[0].code
    return {"date": day.isoformat(), "yes-no": "true"}.get(field.type, "…")
