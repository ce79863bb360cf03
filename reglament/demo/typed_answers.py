"""Invents valid answers to a procedure's typed fields, and converts those that an example case states."""

from collections.abc import Mapping
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

from reglament.demo.people import make_valid_iin_or_bin
from shared.procedure.act import RegulationEdition
from shared.procedure.answers import FieldAtPath, flatten_answers, iter_fields_at_paths
from shared.procedure.calculator import Calculator
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE

SAMPLE_NUMBER_BY_TYPE = {"integer": Decimal(1), "number": Decimal(1), "tenge": Decimal(30_000)}
SAMPLE_HOUSEHOLD_SIZE = 2


def build_answers_of_step(
    edition: RegulationEdition,
    step: str | None,
    received: date,
    earlier: Mapping[str, str],
    stated: Mapping[str, object] | None = None,
    seed: int = 0,
) -> dict[str, str]:
    """Return the `stated` answers by path, or else invented ones. A `step` of None stands for the applicant.

    `seed` makes the texts and IINs of different applications differ, because no value may be paid for twice.
    """
    if stated is not None:
        return flatten_answers(edition.procedure.form, stated).answers
    create_calculator, answers = partial(Calculator, edition, received=received), dict[str, str]()
    while True:
        places = iter_fields_at_paths(create_calculator({**earlier, **answers}))
        asked = (place for place in places if place.step == step and place.is_asked and place.field.must_be_answered)
        if (place := next((p for p in asked if p.path not in answers and p.path not in earlier), None)) is None:
            return answers
        answers[place.path] = _invent_answer(place, received, seed + len(answers))


def _invent_answer(place: FieldAtPath, received: date, seed: int) -> str:
    field = place.field
    match field.type:
        case "rows":
            wanted = SAMPLE_HOUSEHOLD_SIZE if field.code == HOUSEHOLD_ROWS_CODE else 1
            return str(min(max(wanted, int(field.min or 0)), field.max_rows))
        case "choice":
            return field.options[0].code
        case "yes-no":
            return "false"
        case "date":
            return (received - timedelta(days=30)).isoformat()
        case "iin":
            return make_valid_iin_or_bin(f"15{seed % 12 + 1:02d}{seed % 28 + 1:02d}5{seed % 9000:04d}")
        case "text":
            return f"KZ{seed:09d}"
    number = max(SAMPLE_NUMBER_BY_TYPE[field.type], field.min or Decimal(0))
    return f"{number if field.max is None else min(number, field.max):f}"
