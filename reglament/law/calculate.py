"""`reglament calculate`: apply a procedure's rules to the answers in a file, without a running installation."""

import textwrap
from collections.abc import Iterator
from datetime import date
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Annotated, Any, NamedTuple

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
from shared.procedure.obligation_calculation import (
    BreachFinding,
    calculate_last_day,
    check_breach,
    list_applying_obligations,
)
from shared.procedure.obligations import GrantFacts, Obligation
from shared.procedure.stated_amounts import find_amount_in_tenge
from shared.rules.evaluation import CalculationFailed, Outcome, Result, Unknown
from shared.rules.functions import MAX_YEAR, MIN_YEAR
from shared.rules.numbers import format_number
from shared.rules.parsing import BOOLEAN_BY_NAME
from shared.texts.amounts import format_money, parse_tenge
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
    signed: Day | None = None
    paid: Day | None = None
    what: str | None = None
    answers: dict[str, JsonValue] = Field(default_factory=dict)


class ImpossibleAmount(Exception):
    """The case's `amount` is no sum that could have been granted."""


class CalculatedObligation(NamedTuple):
    obligation: Obligation
    until: date | None
    finding: BreachFinding


class CalculatedCase(NamedTuple):
    calculation: Calculation
    obligations: list[CalculatedObligation]
    trace: list[Outcome]


def calculate_and_print(code: str, path: Path, lang: str, as_json: bool) -> int:
    """Return the exit code."""
    language = load_input_or_exit(lambda: parse_language(lang), as_json)
    edition = load_input_or_exit(lambda: find_procedure_edition(code), as_json)
    calculated = load_input_or_exit(lambda: _calculate_from_file(edition, path, language), as_json)
    if as_json:
        print_json(_calculation_to_json(edition.procedure, calculated))
    else:
        print_lines(_format_calculation(edition.procedure, calculated.calculation, language))
        for obligation in calculated.obligations:
            print_lines(_format_obligation(obligation, language))
    return EXIT_NOT_ENOUGH_DATA if calculated.calculation.outcome == "incomplete" else 0


def _calculate_from_file(edition: RegulationEdition, path: Path, language: Language) -> CalculatedCase:
    case, procedure = read_json(path, CaseFile), edition.procedure
    _check_case_file(procedure, path, case, language)
    create_calculator = partial(Calculator, edition, received=case.received, decided=case.decided)
    plain_fields = procedure.form.project.get("properties", {})
    flat = flatten_answers(procedure.form, {k: v for k, v in case.answers.items() if k not in plain_fields})
    checked = check_answers(
        procedure,
        flat.answers,
        create_calculator,
        steps={None, *procedure.steps, *procedure.obligations_by_code},
        may_be_missing=True,
    )
    if faults := [*flat.faults, *checked.faults][:MAX_REPORTED_FAULTS]:
        raise InvalidRegulation(
            [RegulationFileFault(path, None, f.path, _describe_fault(procedure, f, language)) for f in faults]
        )
    try:
        return _calculate_case(edition, case, checked.answers)
    except ImpossibleAmount:
        message = translate_message("write a sum in tenge above zero that does not exceed `asks`")
        raise InvalidRegulation(
            [RegulationFileFault(path, None, "amount", message_in_language(language, message))]
        ) from None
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


def _calculate_case(edition: RegulationEdition, case: CaseFile, answers: dict[str, str]) -> CalculatedCase:
    calculator = Calculator(edition, answers, case.received, case.decided)
    calculation = calculate_grant(calculator, case.what)
    trace = calculator.evaluator.trace
    if calculation.outcome != "grant" or not edition.procedure.obligations:
        return CalculatedCase(calculation, [], trace)
    signed = case.signed or calculator.decided
    granted = Fraction(calculation.total) if edition.procedure.gives else _read_requested_sum(case, calculator)
    grant = GrantFacts(granted, signed, case.paid or signed)
    later = Calculator(edition, answers, case.received, case.decided, grant=grant)
    obligations = [
        CalculatedObligation(one, calculate_last_day(later, one), check_breach(later, one))
        for one in list_applying_obligations(later)
    ]
    traced = {(outcome.formula, outcome.row) for outcome in trace}
    added = [outcome for outcome in later.evaluator.trace if (outcome.formula, outcome.row) not in traced]
    return CalculatedCase(calculation, obligations, trace + added)


def _read_requested_sum(case: CaseFile, calculator: Calculator) -> Fraction | None:
    """It defaults to the most that may be asked for. Raises ImpossibleAmount."""
    ceiling = find_amount_in_tenge(calculator, calculator.procedure.asks)
    if "amount" not in case.answers:
        return Fraction(ceiling) if ceiling else None
    try:
        amount = Fraction(parse_tenge(str(case.answers["amount"])))
    except ValueError:
        raise ImpossibleAmount from None
    if amount <= 0 or (ceiling is not None and amount > Fraction(ceiling)):
        raise ImpossibleAmount
    return amount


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
    elif early := [
        key for key in ("signed", "paid") if (getattr(case, key) or date.max) < (case.decided or case.received)
    ]:
        key, message = early[0], translate_message("this day cannot come before the decision")
    elif case.paid and case.signed and case.paid < case.signed:
        key, message = "paid", translate_message("the payment cannot come before the signing")
    else:
        return
    raise InvalidRegulation([RegulationFileFault(path, None, key, message_in_language(language, message))])


def _calculation_to_json(procedure: Procedure, calculated: CalculatedCase) -> dict[str, Any]:
    calculation = calculated.calculation
    gives = procedure.gives
    benefit = gives.find_benefit(calculation.what) if gives else None
    find_month = partial(find_month_of_rule, procedure.rule_set, is_indexed=bool(benefit and benefit.indexed))
    paragraph_by_rule = {rule.code: rule.paragraph for rule in procedure.rules}
    trace = [
        {
            "rule": outcome.formula.code,
            "row": outcome.row,
            "month": f"{month:%Y-%m}" if (month := find_month(outcome)) else None,
            "value": _value_to_json(outcome.value),
            "paragraph": outcome.branch.paragraph if outcome.branch else paragraph_by_rule[outcome.formula.code],
        }
        for outcome in calculated.trace
    ]
    return {
        **calculation.model_dump(mode="json", include={"outcome", "grounds", "missing", "total", "what"}),
        "payments": [{"month": f"{p.month:%Y-%m}", "sum": p.sum, "after": None} for p in calculation.payments],
        "provisional": [f"{payment.month:%Y-%m}" for payment in calculation.payments if payment.provisional],
        "obligations": [
            {
                "code": obligation.code,
                "until": until and until.isoformat(),
                "breached": finding.is_breached,
                "repay": None if finding.repay is None else f"{finding.repay:.2f}",
            }
            for obligation, until, finding in calculated.obligations
        ],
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


def _format_obligation(calculated: CalculatedObligation, language: Language) -> Iterator[str]:
    words = load_display_names("calculation")
    is_breached, repay = calculated.finding
    yield "\n" + words["obligation"].render(language, {"title": getattr(calculated.obligation.title, language)})
    values = {
        "obligation-until": calculated.until and f"{calculated.until:%d.%m.%Y}",
        "obligation-breached": None if is_breached is None else words[str(is_breached).lower()].render(language, {}),
        "obligation-repay": None if repay is None else format_money(f"{repay:.2f}"),
    }
    yield from (f"  {words[code].render(language, {}):<20}{value:>16}" for code, value in values.items() if value)
