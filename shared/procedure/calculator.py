"""Evaluates a procedure's expressions for one application's answers. It knows nothing of budgets or earlier grants."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import cast

from shared.calendar.deadline import add_months
from shared.contracts.calculation import CalculatedPayment, FigureUsed
from shared.procedure.act import RegulationEdition
from shared.procedure.answer_values import InvalidAnswer, parse_answer
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS, BenefitDefinition, StatedAmount
from shared.procedure.compiling import compile_amount, compile_end_of_payments, get_figure_code
from shared.procedure.figures import (
    OperatorEnteredReferenceAmounts,
    ReferenceAmountNotSet,
    find_latest_reference_amount,
    get_reference_amount,
)
from shared.procedure.form import ApplicationFormDefinition
from shared.procedure.obligations import GrantFacts
from shared.rules.evaluation import CalculationFailed, Evaluator, Outcome, Period, Unknown, merge_unknowns
from shared.rules.expression import Expression, Value
from shared.rules.numbers import round_half_up
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Formula
from shared.texts.amounts import MAX_WHOLE_TENGE_DIGITS, TENGE_DECIMAL_PLACES

MAX_PAYMENTS = 300


class Calculator:
    """`answers` are everybody's stored answers by path. `decided` is the day whose figures apply unless a benefit is
    indexed. A recalculation sets `is_month_wanted`, to leave out the months of a periodic benefit that it keeps.

    Its methods raise CalculationFailed and ReferenceAmountNotSet unless they say otherwise.
    """

    def __init__(
        self,
        edition: RegulationEdition,
        answers: Mapping[str, str],
        received: date,
        decided: date | None = None,
        entered: OperatorEnteredReferenceAmounts | None = None,
        grant: GrantFacts | None = None,
    ) -> None:
        self.grant = grant or GrantFacts()
        self.procedure, self.answers, self.entered = edition.procedure, answers, entered
        self.received, self.decided = received, decided or received
        self.period = Period(received.replace(day=1), self.decided)
        self.figures: dict[tuple[str, date], FigureUsed] = {}
        self.amounts: list[Outcome] = []
        self.is_month_wanted: Callable[[date], bool] = lambda _: True
        self._provisional_after = date.max
        values = _read_stored_answers(self.procedure.form, answers)
        for name, fact in self.grant._asdict().items():
            if fact is not None and name not in self.procedure.form.fields_by_code:
                values[name] = fact
        self.evaluator = Evaluator(
            self.procedure.rule_set, values, received, edition.provider_calendar, self._get_figure
        )

    def evaluate(
        self, code: str, expression: Expression, paragraph: str | None = None, period: Period | None = None
    ) -> Outcome:
        """Evaluate an expression that stands outside `rules`. An error names it by `code`."""
        return self.evaluator.evaluate(Formula.of(code, expression, paragraph), period or self.period)

    def is_ruled_out(self, when: str | None, row: int | None = None) -> bool:
        """Return whether the condition of a field, a document or a step is known to be false. Raise nothing."""
        return self.check_condition(when, row) is False

    def check_condition(self, when: str | None, row: int | None = None) -> bool | None:
        """Return whether a condition holds, or None if that is unknown. Raise nothing, so that people can always file."""
        if when is None:
            return True
        with suppress(CalculationFailed, ReferenceAmountNotSet):
            holds = self.evaluator.evaluate(Formula.of("when", parse_expression(when)), self.period, row).value
            return None if isinstance(holds, Unknown) else bool(holds)
        return None

    def calculate_tenge(self, code: str, stated: StatedAmount, period: Period | None = None) -> Decimal | Unknown:
        """Return a payment, a ceiling or a fee, rounded half up to the tiyn."""
        outcome = self.evaluate(code, compile_amount(stated), stated.paragraph, period)
        self.amounts.append(outcome)
        if isinstance(outcome.value, Unknown):
            return outcome.value
        exact = cast("Fraction", outcome.value)
        if not 0 <= exact < 10**MAX_WHOLE_TENGE_DIGITS:
            raise CalculationFailed(rule=code, cause="negative-amount" if exact < 0 else "too-many-digits")
        return round_half_up(exact, TENGE_DECIMAL_PLACES)

    def find_first_month(self, benefit: BenefitDefinition, starts_on: date | None = None) -> date:
        return ((starts_on or self.received) if benefit.every else self.decided).replace(day=1)

    def list_payment_months(self, benefit: BenefitDefinition, starts_on: date | None = None) -> list[date] | Unknown:
        """`starts_on` replaces the day of the application as the start, for example after an earlier grant."""
        first = self.find_first_month(benefit, starts_on)
        if benefit.every is None:
            return [] if benefit.valid else [first]
        period = self.period._replace(figures_on=first) if benefit.indexed else self.period
        end = self.evaluate(benefit.code, compile_end_of_payments(benefit, first, self.decided), period=period).value
        if isinstance(end, Unknown):
            return end
        assert isinstance(end, date)
        if len(months := list_months_through(first, end, benefit.every)) > MAX_PAYMENTS:
            raise CalculationFailed(rule=benefit.code, cause="too-many-payments")
        return [month for month in months if self.is_month_wanted(month)]

    def calculate_payments(
        self, benefit: BenefitDefinition, starts_on: date | None = None
    ) -> list[CalculatedPayment] | Unknown:
        """Return the benefit's payments, including those of zero. With `up_to`, they are the ceilings.

        An indexed month after the application whose figure is not known yet uses the latest one, and is provisional.
        """
        months = self.list_payment_months(benefit, starts_on)
        unknowns, payments = [months] if isinstance(months, Unknown) else [], []
        self._provisional_after = self.received if benefit.indexed else date.max
        for month in [self.find_first_month(benefit, starts_on)] if isinstance(months, Unknown) else months:
            period = Period(month, month if benefit.indexed else self.decided)
            if isinstance(tenge := self.calculate_tenge(benefit.code, benefit, period), Unknown):
                unknowns.append(tenge)
            else:
                is_provisional = any(figure.provisional for figure in self.figures.values() if figure.day == month)
                payments.append(CalculatedPayment(month=month, sum=f"{tenge:f}", provisional=is_provisional))
        self._provisional_after = date.max
        unknown = merge_unknowns(unknowns)
        return payments if unknown is None else unknown

    def _get_figure(self, name: str, day: date) -> Fraction:
        code = get_figure_code(name)
        if (code, day) not in self.figures:
            try:
                value, is_provisional = get_reference_amount(code, day, self.entered), False
            except ReferenceAmountNotSet:
                latest = find_latest_reference_amount(code, day, self.entered)
                if latest is None or day <= self._provisional_after:
                    raise
                value, is_provisional = latest[1], True
            self.figures[code, day] = FigureUsed(
                code=code, day=day, tenge=f"{value.tenge:.2f}", source=value.source.en, provisional=is_provisional
            )
        return Fraction(self.figures[code, day].tenge)


def list_months_through(first: date, end: date, every: str) -> list[date]:
    """Return the months of payment from `first` through the month of `end`, but at most one more than the limit."""
    offsets = range(0, (end.year - first.year) * 12 + end.month - first.month + 1, PAYMENT_INTERVAL_MONTHS[every])
    return [add_months(first, offset) for offset in offsets[: MAX_PAYMENTS + 1]]


def _read_stored_answers(form: ApplicationFormDefinition, answers: Mapping[str, str]) -> dict[str, Value]:
    """An answer that cannot be read counts as missing."""
    values = {}
    for path, written in answers.items():
        if written and (field := form.find_field(path)):
            with suppress(InvalidAnswer):
                values[path] = parse_answer(field, written)
    return values
