"""Validates answers to a procedure's typed fields, and brings them into their stored form.

Answers are strings under paths such as `household.2.born`. The path of the rows themselves has their number.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from types import MappingProxyType
from typing import NamedTuple

from shared.procedure.answer_values import InvalidAnswer, is_blank, normalize_for_comparison, parse_answer, write_answer
from shared.procedure.calculator import Calculator
from shared.procedure.form import ApplicationFormDefinition
from shared.procedure.form_fields import MAX_ROWS, FormColumn, FormField
from shared.procedure.format import Procedure
from shared.rules.evaluation import build_answer_path
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Formula

CalculatorFactory = Callable[[Mapping[str, str]], Calculator]


class AnswerFault(NamedTuple):
    """`error_type` and `params` select the message in `shared/texts/fields.yaml`. Neither repeats the answer."""

    path: str
    error_type: str
    params: Mapping[str, object] = MappingProxyType({})


class FieldAtPath(NamedTuple):
    """A field, or a column in one row. `is_asked` is None while that depends on something unknown."""

    path: str
    field: FormColumn
    step: str | None
    is_asked: bool | None


@dataclass
class CheckedAnswers:
    answers: dict[str, str] = field(default_factory=dict)
    faults: list[AnswerFault] = field(default_factory=list)


def check_answers(
    procedure: Procedure,
    written: Mapping[str, str],
    create_calculator: CalculatorFactory,
    *,
    steps: Collection[str | None],
    earlier: Mapping[str, str] = MappingProxyType({}),
    may_be_missing: bool = False,
    today: date | None = None,
) -> CheckedAnswers:
    """Check the answers to the fields that are entered in `steps`, where None stands for the applicant.

    `earlier` are the stored answers of other steps. If they have the number of some rows, as they do for the household,
    that number stands. Otherwise the highest row number counts, so a form without rows has none. `today` is the day of
    answering, if that is not the calculator's.
    """
    form, checked = procedure.form, CheckedAnswers()
    given = {path: text for path, text in written.items() if not is_blank(text)}
    for rows in (f for f in form.fields if f.fields and f.entered_in in steps):
        if count := earlier.get(rows.code) or _count_rows(rows, given, may_be_missing=may_be_missing):
            given[rows.code] = count
    for path, text in given.items():
        question = form.find_field(path)
        try:
            if question is None or form.fields_by_code[question.code].step not in steps:
                raise InvalidAnswer("extra_forbidden" if question is None else "entered_elsewhere")
            checked.answers[path] = write_answer(question, parse_answer(question, text))
        except InvalidAnswer as error:
            checked.faults.append(AnswerFault(path, error.error_type, error.params))
    calculator = create_calculator({**earlier, **checked.answers})
    places = [place for place in iter_fields_at_paths(calculator) if place.step in steps]
    doubtful = _find_fields_that_depend_on_faults(procedure, checked.faults)
    places = [p._replace(is_asked=None) if doubtful.intersection(p.path.split(".")) else p for p in places]
    _check_against_conditions(checked, places, given, may_be_missing=may_be_missing)
    checked.faults += _find_repeated_values(procedure, checked.answers)
    checked.faults += _find_future_dates(places, checked.answers, today or calculator.decided)
    return checked


def _find_future_dates(places: list[FieldAtPath], answers: Mapping[str, str], today: date) -> list[AnswerFault]:
    paths = (place.path for place in places if place.field.past and place.path in answers)
    return [AnswerFault(path, "date_past") for path in paths if date.fromisoformat(answers[path]) > today]


def _count_rows(rows: FormField, given: Mapping[str, str], *, may_be_missing: bool) -> str | None:
    if rows.code in given:
        return given[rows.code]
    numbers = [path.split(".")[1] for path in given if path.startswith(f"{rows.code}.")]
    counted = [int(number) for number in numbers if number.isascii() and number.isdigit() and len(number) < 10]
    if counted:
        return str(max(counted))
    return None if may_be_missing or rows.min or not rows.required else "0"


def _find_fields_that_depend_on_faults(procedure: Procedure, faults: list[AnswerFault]) -> set[str]:
    """Return the codes of the fields whose condition reads a wrong answer. Its default must not decide if they are asked."""
    wrong = {question.code for fault in faults if (question := procedure.form.find_field(fault.path))}
    conditions = {code: placed.field.when for code, placed in procedure.form.fields_by_code.items()} if wrong else {}
    return {
        code
        for code, when in conditions.items()
        if when and wrong & procedure.rule_set.find_inputs(Formula.of(code, parse_expression(when)))
    }


def _check_against_conditions(
    checked: CheckedAnswers, places: list[FieldAtPath], given: Mapping[str, str], *, may_be_missing: bool
) -> None:
    faulty_paths = {fault.path for fault in checked.faults}
    for place in places:
        if place.is_asked is False and place.field.type == "rows" and checked.answers.get(place.path) == "0":
            del checked.answers[place.path]
        elif place.is_asked is False and place.path in checked.answers:
            checked.faults.append(AnswerFault(place.path, "not_asked"))
        elif place.is_asked and place.field.must_be_answered and place.path not in given and not may_be_missing:
            checked.faults.append(AnswerFault(place.path, "missing"))
    beyond_last_row = checked.answers.keys() - {place.path for place in places}
    checked.faults += [
        AnswerFault(path, "extra_forbidden")
        for path in sorted(beyond_last_row)
        if path.partition(".")[0] not in faulty_paths
    ]


def iter_fields_at_paths(calculator: Calculator) -> Iterator[FieldAtPath]:
    """Yield every field of the form, and every column of each row that exists, with whether it is asked."""
    for top in calculator.procedure.form.fields:
        is_asked = calculator.check_condition(top.when)
        yield FieldAtPath(top.code, top, top.entered_in, is_asked)
        for row in range(1, int(calculator.answers.get(top.code) or 0) + 1) if top.fields else ():
            for column in top.fields:
                is_column_asked = is_asked and calculator.check_condition(column.when, row)
                step = column.entered_in or top.entered_in
                yield FieldAtPath(build_answer_path(column.code, top.code, row), column, step, is_column_asked)


def drop_unasked_answers(answers: Mapping[str, str], create_calculator: CalculatorFactory) -> dict[str, str]:
    """Return the answers without those that are no longer asked, as happens when a condition's answer is corrected."""
    kept = dict(answers)
    while unasked := kept.keys() & {
        p.path for p in iter_fields_at_paths(create_calculator(kept)) if p.is_asked is False
    }:
        kept = {path: answer for path, answer in kept.items() if path not in unasked}
    return kept


def list_column_answers(column: str, answers: Mapping[str, str]) -> dict[str, str]:
    """Return the answers in a column such as `animals.tag` by their paths, in the form in which they are compared."""
    rows, _, code = column.partition(".")
    paths = (path for path in answers if path.startswith(f"{rows}.") and path.endswith(f".{code}"))
    return {path: normalize_for_comparison(answers[path]) for path in paths}


def _find_repeated_values(procedure: Procedure, answers: Mapping[str, str]) -> Iterator[AnswerFault]:
    benefits = procedure.gives.what if procedure.gives else ()
    for column in dict.fromkeys(benefit.once_for for benefit in benefits if benefit.once_for):
        first_paths: dict[str, str] = {}
        for path, value in list_column_answers(column, answers).items():
            if (first := first_paths.setdefault(value, path)) != path:
                yield AnswerFault(path, "repeated_in_rows", {"row": first.split(".")[1]})


def flatten_answers(form: ApplicationFormDefinition, nested: Mapping[str, object]) -> CheckedAnswers:
    """Convert answers as a file has them, with rows as lists of objects, to strings by path. Nothing else is checked."""
    flat = CheckedAnswers()
    for code, value in nested.items():
        question = form.find_field(code)
        if "." in code and code.partition(".")[0] in nested:  # It would silently replace a cell of the list.
            flat.faults.append(AnswerFault(code, "extra_forbidden"))
        elif question is None or question.type != "rows" or value is None:
            _add_plain_answer(flat, code, value)
        elif not isinstance(value, list):
            flat.faults.append(AnswerFault(code, "list_type"))
        elif len(value) > MAX_ROWS:
            flat.faults.append(AnswerFault(code, "too_long", {"max_length": question.max_rows}))
        else:
            flat.answers[code] = str(len(value))
            for number, row in enumerate(value, 1):
                if not isinstance(row, Mapping):
                    flat.faults.append(AnswerFault(f"{code}.{number}", "dict_type"))
                for column, cell in row.items() if isinstance(row, Mapping) else ():
                    _add_plain_answer(flat, f"{code}.{number}.{column}", cell)
    return flat


def _add_plain_answer(flat: CheckedAnswers, path: str, value: object) -> None:
    """A fraction must stand in quotes, because the file's parser has already rounded any other."""
    if isinstance(value, list | Mapping | float):
        flat.faults.append(AnswerFault(path, "no_decimal_text" if isinstance(value, float) else "string_type"))
    elif value is not None:
        flat.answers[path] = str(value).lower() if isinstance(value, bool) else str(value)
