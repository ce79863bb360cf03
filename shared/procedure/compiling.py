"""Compiles a procedure's fields, rules and shorthands for the evaluator. The procedure stays as it was written."""

from collections.abc import Collection, Iterable
from datetime import date
from decimal import Decimal
from fractions import Fraction

from shared.procedure.answer_values import parse_answer
from shared.procedure.benefits import (
    MONTHLY_CALCULATION_INDEX_CODE,
    PAYMENT_INTERVAL_MONTHS,
    BenefitDefinition,
    HouseholdIncomeTest,
    StatedAmount,
)
from shared.procedure.form import ApplicationFormDefinition
from shared.procedure.form_fields import FormColumn
from shared.procedure.rules import CalculationRule, RuleCase
from shared.rules.expression import Arithmetic, Call, Constant, Expression, Name
from shared.rules.functions import Kind
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Branch, Formula, Question, RuleSet, ValueType

_KIND_BY_FIELD_TYPE: dict[str, Kind] = {
    "integer": "number",
    "number": "number",
    "tenge": "number",
    "date": "date",
    "yes-no": "yes-no",
    "choice": "choice",
    "text": "text",
    "iin": "text",
}
_KIND_BY_GRANT_NAME: dict[str, Kind] = {"granted": "number", "signed": "date", "paid": "date"}


def compile_rule_set(
    form: ApplicationFormDefinition, rules: Iterable[CalculationRule], *, has_obligations: bool
) -> RuleSet:
    """The names of `GrantFacts` are not reserved, so a field or a rule with such a code keeps its meaning."""
    questions = {code: _compile_field(placed.field, placed.rows) for code, placed in form.fields_by_code.items()}
    formulas = {rule.code: _compile_rule(rule) for rule in rules}
    for name, kind in _KIND_BY_GRANT_NAME.items():
        if has_obligations and name not in formulas:
            questions.setdefault(name, Question(name, ValueType(kind)))
    return RuleSet(questions, formulas)


def _compile_field(field: FormColumn, rows: str | None) -> Question:
    options = frozenset(option.code for option in field.options)
    value_type = None if field.type == "rows" else ValueType(_KIND_BY_FIELD_TYPE[field.type], options)
    default = None if field.default is None else parse_answer(field, field.default)
    return Question(field.code, value_type, rows, default, is_readable=field.required or default is not None)


def _compile_rule(rule: CalculationRule) -> Formula:
    branches = (
        Branch(
            None if case.when is None else parse_expression(case.when),
            parse_expression(case.value),
            case.paragraph or rule.paragraph,
        )
        for case in (rule.cases if rule.value is None else [RuleCase(value=rule.value)])
    )
    return Formula(rule.code, tuple(branches), rule.rows)


def compile_amount(stated: StatedAmount) -> Expression:
    """Return the amount in tenge of a benefit, a ceiling or a fee. `mci: 15` stands for `15 * mci`."""
    if stated.amount is not None:
        return parse_expression(stated.amount)
    if stated.mci is not None:
        return Arithmetic(("*",), (Constant(Fraction(stated.mci)), Name(MONTHLY_CALCULATION_INDEX_CODE)))
    assert stated.tenge is not None, "a right has no amount"
    return Constant(Fraction(stated.tenge))


def compile_end_of_payments(benefit: BenefitDefinition, first_month: date, decided: date) -> Expression:
    """Return a day in the last month of a periodic benefit. Without `until` or `times`, it ends with the year."""
    assert benefit.every
    if benefit.until is not None:
        return parse_expression(benefit.until)
    if benefit.times:
        months = Fraction((benefit.times - 1) * PAYMENT_INTERVAL_MONTHS[benefit.every])
        return Call("add_months", (Constant(first_month), Constant(months)))
    return Call("end_of", (Constant(decided), Constant("year")))


def compile_income_limit(means: HouseholdIncomeTest) -> Expression:
    share = Constant(Fraction(means.at_most.percent, 100))
    return Arithmetic(("*",), (share, Name(get_figure_name(means.at_most.of))))


def compile_income_per_head(means: HouseholdIncomeTest, incomes: Collection[Decimal]) -> Expression:
    total = Arithmetic(("+",) * (len(incomes) - 1), tuple(Constant(Fraction(income)) for income in incomes))
    return Arithmetic(("/", "/"), (total, Constant(Fraction(len(incomes))), Constant(Fraction(means.months))))


def get_figure_code(name: str) -> str:
    """Return the code of the figure that expressions read under this name: `poverty-line` for `poverty_line`."""
    return name.replace("_", "-")


def get_figure_name(code: str) -> str:
    return code.replace("-", "_")
