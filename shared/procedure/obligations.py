"""What a grant binds its recipient to (the YAML key `obligations`)."""

from datetime import date
from fractions import Fraction
from typing import Literal, NamedTuple

from shared.calendar.term import Term
from shared.procedure.basics import Code, RuleWithLegalSource, TrilingualName
from shared.procedure.expression_text import ExpressionText

MAX_OBLIGATIONS = 10


class Obligation(RuleWithLegalSource):
    """A duty after the grant, such as a report on its use. Its expressions can also read `granted`, `signed` and `paid`.

    - `when`: the obligation applies unless this condition is false.
    - `until`: an expression for the day of the last review.
    - `every`: a review is also due at the end of each such period before that day.
    - `breach`: a condition, which can read the fields that are `entered_in` the obligation.
    - `repay`: an expression for the total in tenge to return after a breach.
    - `repay_within`: the time to return it, from the head's decision.
    - `stop`: the ground in `gives.stops` on which the head can stop the benefit.
    """

    code: Code
    title: TrilingualName
    when: ExpressionText | None = None
    until: ExpressionText
    every: Literal["month", "quarter", "year"] | None = None
    breach: ExpressionText | None = None
    repay: ExpressionText | None = None
    repay_within: Term | None = None
    stop: Code | None = None


class GrantFacts(NamedTuple):
    """The values of the names that only obligations read. None is unknown."""

    granted: Fraction | None = None
    signed: date | None = None
    paid: date | None = None
