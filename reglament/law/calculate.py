"""`reglament calculate`: apply a procedure's rules to the answers in a file, without a running installation."""

import textwrap
from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Annotated, Any

from pydantic import BaseModel, ConfigDict, Field, JsonValue

from reglament.law.input import EXIT_NOT_ENOUGH_DATA, load_input_or_exit, parse_language, read_json
from reglament.law.procedures.find import find_procedure_edition
from reglament.output import print_json, print_lines
from shared.contracts.calculation import Calculation
from shared.procedure.act import RegulationEdition
from shared.procedure.answers import AnswerFault, check_answers, flatten_answers
from shared.procedure.calculation import calculate_grant
from shared.procedure.calculator import Calculator
from shared.procedure.editions import InvalidRegulation, RegulationFileFault
from shared.procedure.explanation import describe_answer_path, render_explanation
from shared.procedure.explanation_lines import find_month_of_rule
from shared.procedure.figures import ReferenceAmountNotSet, load_reference_amounts
from shared.procedure.format import Procedure
from shared.rules.evaluation import CalculationFailed, Result, Unknown
from shared.rules.functions import MAX_YEAR, MIN_YEAR
from shared.rules.numbers import format_number
from shared.rules.parsing import BOOLEAN_BY_NAME
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.sentences import message_in_language, translate_message
from shared.texts.texts import format_month, load_display_names, render_field_error_text, render_problem_text

TEXT_WIDTH = 100
MAX_REPORTED_FAULTS = 100
Day = Annotated[date, Field(strict=True, ge=date(MIN_YEAR, 1, 1), le=date(MAX_YEAR, 12, 31))]


class CaseFile(BaseModel):
    model_config = ConfigDict(extra="forbid")

    received: Day
    decided: Day | None = None
    what: str | None = None
    answers: dict[str, JsonValue] = Field(default_factory=dict)


def calculate_and_print(code: str, path: Path, lang: str, as_json: bool) -> int:
    """Return the exit code."""
    language = load_input_or_exit(lambda: parse_language(lang), as_json)
    edition = load_input_or_exit(lambda: find_procedure_edition(code), as_json)
    calculator, calculation = load_input_or_exit(lambda: _calculate_from_file(edition, path, language), as_json)
    if as_json:
        print_json(_calculation_to_json(calculator, calculation))
    else:
        print_lines(_format_calculation(edition.procedure, calculation, language))
    return EXIT_NOT_ENOUGH_DATA if calculation.outcome == "incomplete" else 0


def _calculate_from_file(edition: RegulationEdition, path: Path, language: Language) -> tuple[Calculator, Calculation]:
    case, procedure = read_json(path, CaseFile), edition.procedure
    _check_case_file(procedure, path, case, language)
    create_calculator = partial(Calculator, edition, received=case.received, decided=case.decided)
    plain_fields = procedure.form.project.get("properties", {})
    flat = flatten_answers(procedure.form, {k: v for k, v in case.answers.items() if k not in plain_fields})
    checked = check_answers(
        procedure, flat.answers, create_calculator, steps={None, *procedure.steps}, may_be_missing=True
    )
    if faults := [*flat.faults, *checked.faults][:MAX_REPORTED_FAULTS]:
        raise InvalidRegulation(
            [RegulationFileFault(path, None, f.path, _describe_fault(procedure, f, language)) for f in faults]
        )
    calculator = create_calculator(checked.answers)
    try:
        return calculator, calculate_grant(calculator, case.what)
    except (CalculationFailed, ReferenceAmountNotSet) as error:
        text = render_problem_text(error.code(), language, error.params)
        fix = text.fix
        if isinstance(error, ReferenceAmountNotSet):
            codes = [
                code for code, figure in load_reference_amounts().items() if figure.title == error.params["figure"]
            ]
            hint = translate_message("Add {figure} to the file that REGLAMENT_FIGURES names.", figure=codes)
            fix = message_in_language(language, hint)
        raise InvalidRegulation([RegulationFileFault(path, None, "", f"{text.title}. {text.detail} {fix}")]) from None


def _describe_fault(procedure: Procedure, fault: AnswerFault, language: Language) -> str:
    """A file has no list to choose from, so name the possible answers."""
    question = procedure.form.find_field(fault.path)
    if question and fault.error_type in ("literal_error", "bool_parsing"):
        expected = [option.code for option in question.options] or list(BOOLEAN_BY_NAME)
        return message_in_language(language, translate_message("write one of: {expected}", expected=expected))
    return ". ".join(render_field_error_text(fault.error_type, language, fault.params))


def _check_case_file(procedure: Procedure, path: Path, case: CaseFile, language: Language) -> None:
    known = [benefit.code for benefit in procedure.gives.what] if procedure.gives else []
    if case.what is not None and case.what not in known:
        key, message = "what", translate_message("write one of: {expected}", expected=known)
    elif case.decided and case.decided < case.received:
        key, message = "decided", translate_message("the decision cannot come before the application")
    else:
        return
    raise InvalidRegulation([RegulationFileFault(path, None, key, message_in_language(language, message))])


def _calculation_to_json(calculator: Calculator, calculation: Calculation) -> dict[str, Any]:
    gives = calculator.procedure.gives
    benefit = gives.find_benefit(calculation.what) if gives else None
    find_month = partial(
        find_month_of_rule, calculator.procedure.rule_set, is_indexed=bool(benefit and benefit.indexed)
    )
    paragraph_by_rule = {rule.code: rule.paragraph for rule in calculator.procedure.rules}
    trace = [
        {
            "rule": outcome.formula.code,
            "row": outcome.row,
            "month": f"{month:%Y-%m}" if (month := find_month(outcome)) else None,
            "value": _value_to_json(outcome.value),
            "paragraph": outcome.branch.paragraph if outcome.branch else paragraph_by_rule[outcome.formula.code],
        }
        for outcome in calculator.evaluator.trace
    ]
    return {
        **calculation.model_dump(mode="json", include={"outcome", "grounds", "missing", "total", "what"}),
        "payments": [{"month": f"{p.month:%Y-%m}", "sum": p.sum, "after": None} for p in calculation.payments],
        "provisional": [f"{payment.month:%Y-%m}" for payment in calculation.payments if payment.provisional],
        "obligations": [],
        "trace": trace,
    }


def _value_to_json(value: Result) -> str | bool | None:
    if isinstance(value, Unknown):
        return None
    return format_number(value) if isinstance(value, Fraction) else value if isinstance(value, bool) else str(value)


def _format_calculation(procedure: Procedure, calculation: Calculation, language: Language) -> Iterator[str]:
    def say(code: str) -> str:
        return load_display_names("calculation")[code].render(language, {})

    wrap = partial(textwrap.wrap, width=TEXT_WIDTH, subsequent_indent=" " * 4)
    for line in render_explanation(procedure, calculation, language):
        yield from wrap(f"{line.title}: {line.value}")
        yield from wrap(f"{line.working} [{line.source}]".strip(), initial_indent=" " * 4) if line.source else ()
    has_no_benefit = calculation.outcome == "refuse" and not calculation.grounds
    yield "\n" + say("outcome-no-benefit" if has_no_benefit else f"outcome-{calculation.outcome}")
    for ground in procedure.refusal_grounds:
        yield from wrap(f"  {getattr(ground.title, language)}") if ground.code in calculation.grounds else ()
    yield from (f"  {describe_answer_path(procedure, path, language)}: {path}" for path in calculation.missing)
    for payment in calculation.payments:
        note = f"  {say('provisional')}" if payment.provisional else ""
        yield f"  {format_month(payment.month, language):<20}{format_money(payment.sum):>16}{note}"
    benefit = procedure.gives.find_benefit(calculation.what) if procedure.gives else None
    if calculation.payments or (calculation.outcome == "grant" and benefit and benefit.amount):
        yield f"  {say('total'):<20}{format_money(calculation.total):>16}"
