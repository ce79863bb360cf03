"""What a procedure's rules worked out for an application. It is stored as it was, and never calculated again."""

from datetime import date
from typing import Literal

from pydantic import Field

from shared.contracts.common import Contract
from shared.contracts.personal import Personal

LineKind = Literal["rule", "ground", "benefit", "payment", "breach", "repay"]


class FigureUsed(Contract):
    """The value of a figure on a day. If it is `provisional`, that day's value was unknown and the latest was used."""

    code: str
    day: date
    tenge: str
    source: str
    provisional: bool = False


class CalculatedPayment(Contract):
    """The sum in tenge for a month, which is given by its first day. It is `provisional` if one of its figures is.

    It is `stated` if the head set it in place of the calculated sum. It is `kept` if a successor pays the sum of the
    cancelled decision, because its own would be lower.
    """

    month: date
    sum: str
    provisional: bool = False
    stated: bool = Field(default=False, exclude_if=lambda stated: not stated)
    kept: bool = Field(default=False, exclude_if=lambda kept: not kept)


class ExplanationLine(Contract):
    """How a rule, a ground of refusal, a benefit's condition or a payment got its value in these rows and months.

    The kinds `breach` and `repay` are the formulas of an obligation.

    `value` and `working` have placeholders in braces for their numbers, dates and words. `paragraph` is null if the
    rule is assumed.
    """

    kind: LineKind
    code: str
    rows: tuple[int, ...] = ()
    months: tuple[date, ...] = ()
    value: str
    working: str = ""
    paragraph: str | None = None


class Calculation(Contract):
    """The advice of a procedure's rules, with everything that it rests on.

    - `starts_on`: the day from which payments were counted, if the caller stated one.
    - `what`: the benefit. It is null if none applies, or if that is unknown.
    - `outcome`: `refuse` if a ground holds or no benefit applies, and otherwise `incomplete` while answers are `missing`.
      It is also `incomplete`, with nothing missing, if the rules had no result.
    - `grounds`, `excluded_grounds`: the grounds of refusal whose conditions are true, and those whose conditions are false.
    - `payments`: those above zero. They are empty unless the outcome is `grant`.
    - `departing_payments`: those that the formula gives with another outcome, for a grant that departs from it.
      It is absent if the formula had no result, and in the events of releases before 1.3.0.
    - `omitted_lines`: the number of `lines` that were left out, because an event's size is limited.
    """

    received: date
    decided: date
    starts_on: date | None = None
    what: str | None = None
    outcome: Literal["grant", "refuse", "incomplete"]
    grounds: tuple[str, ...] = ()
    excluded_grounds: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()
    payments: tuple[CalculatedPayment, ...] = ()
    departing_payments: tuple[CalculatedPayment, ...] | None = Field(default=None, exclude_if=lambda due: due is None)
    total: str = "0.00"
    answers: dict[str, str] = Field(default_factory=dict)
    figures: tuple[FigureUsed, ...] = ()
    lines: tuple[ExplanationLine, ...] = ()
    omitted_lines: int = 0

    @property
    def payments_by_formula(self) -> tuple[CalculatedPayment, ...]:
        return self.payments or self.departing_payments or ()


class ExplainedSum(Contract):
    """A sum in tenge, and how a formula arrived at it. It has no `lines` if that is not known."""

    sum: str
    figures: tuple[FigureUsed, ...] = ()
    lines: tuple[ExplanationLine, ...] = ()
    omitted_lines: int = 0


class Departure(Contract):
    """The head decided otherwise than the calculation advised. With `sets_sum`, the head stated each payment."""

    reasons: Personal
    sets_sum: bool = False
