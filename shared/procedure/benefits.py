"""Models of the benefits that a decision can grant, and of the legal grounds for stopping them.

A benefit is either money or a right that is valid for a time. Money is paid once or periodically, often as a multiple
of a reference amount such as the monthly calculation index (MCI).
"""

from calendar import monthrange
from datetime import datetime
from decimal import Decimal
from typing import Annotated, Literal, Self
from zoneinfo import ZoneInfo

from pydantic import Field, model_validator

from shared.calendar.term import Term
from shared.contracts.schema_names import published_as
from shared.procedure.amounts import MULTIPLIER_VALIDATOR, TENGE_AMOUNT_VALIDATOR
from shared.procedure.basics import MONTH_DAY_PATTERN, Code, RegulationModel, RuleWithLegalSource, TrilingualName
from shared.procedure.expression_text import ExpressionText
from shared.texts.sentences import translate_message

NON_LEAP_YEAR = 2015
MONTHLY_CALCULATION_INDEX_CODE = "mci"
"""The code of the monthly calculation index (MCI), the unit in which acts state amounts."""
LIFE_EVENT_DATE_FIELD = "happened_on"
"""The form field for the date of the life event that a benefit is claimed for, written as 15.11.2015.

The time limit for applying (`within`) is counted from this date.
"""
PAYMENT_INTERVAL_MONTHS = {"month": 1, "quarter": 3, "half-year": 6}
"""The number of months between two payments of a benefit, for each value of the benefit's `every` field."""


@published_as("Threshold")
class IncomeThreshold(RegulationModel):
    """An income limit, as a percentage of a reference amount set by law, such as the subsistence minimum.

    - `of`: the figure's code, such as `regional-minimum`.
    """

    percent: int = Field(ge=1, le=1000)
    of: Code


@published_as("Means")
class HouseholdIncomeTest(RuleWithLegalSource):
    """The household income test: monthly income per person over `months` months must not exceed `at_most`.

    The household is recorded at registration. An official enters each member's income in the `compute-income` step.
    """

    months: int = Field(ge=1, le=12)
    at_most: IncomeThreshold


class OwnMonth(RuleWithLegalSource):
    """Says whether a periodic benefit is still `due` for the month in which a ground for stopping it arose."""

    due: bool


@published_as("shared__procedure__gives__Stop")
class Stop(RuleWithLegalSource):
    """A legal ground for stopping a periodic benefit early.

    `for_good` marks a permanent ground, such as death. It stops all of the person's benefits, including those applied
    for later. `claims_paid_sum` says whether a one-time sum is owed even if it was paid before the ground arose. If it is
    left out, that is assumed only of the ground on which the general law revokes a grant, `unreliable-data`.
    Without `own_month`, payments stop from the month in which the ground arose.
    """

    code: Code
    title: TrilingualName
    for_good: bool = False
    claims_paid_sum: bool | None = None
    own_month: OwnMonth | None = None

    @property
    def is_own_month_due(self) -> bool:
        return bool(self.own_month and self.own_month.due)


class StatedAmount(RuleWithLegalSource):
    """A sum of money, stated as an expression in tenge (`amount`), or by one of the shorthands `mci` and `tenge`."""

    amount: ExpressionText | None = None
    mci: Annotated[Decimal | None, MULTIPLIER_VALIDATOR] = Field(None, gt=0)
    tenge: Annotated[Decimal | None, TENGE_AMOUNT_VALIDATOR] = Field(None, gt=0, decimal_places=2)

    def count_stated_amounts(self) -> int:
        return sum(value is not None for value in (self.amount, self.mci, self.tenge))


@published_as("What")
class BenefitDefinition(StatedAmount):
    """One benefit that can be granted: an amount of money, or a right that is valid for a time.

    - `tenge`, `mci`: the amount, in tenge or in monthly calculation indices (MCI).
    - `amount`: an expression in tenge, instead of those. It is evaluated for each payment.
    - `when`: the benefit can be proposed and granted only while this condition holds.
    - `until`: an expression for a date, instead of `times`. Payments run through that date's month.
    - `indexed`: each payment uses the figures of its own month, and not those of the decision's day.
    - `once_for`: a column, such as `animals.tag`. None of its values is paid for twice, whoever applies.
    - `valid`: how long a right is valid.
    - `renew`: how many days before a right expires the applicant can apply again.
    - `up_to`: the amount is a maximum, and the deciding official enters the amount of each payment.
    - `every`: how often the benefit is paid.
    - `times`: the number of payments. Without it, repeated payments last until the end of the budget year.
    - `family`: the benefit goes to the household, so no other member can get it again.
    - `within`: how soon the applicant must apply after the date in the form field `happened_on`, written as 15.11.2015.
      The deciding official is shown if the application came later.
    - `day`: the month and day, such as `05-09`, for which everyone on a list of recipients gets the benefit.
    """

    code: Code
    title: TrilingualName
    when: ExpressionText | None = None
    until: ExpressionText | None = None
    indexed: bool = False
    once_for: str | None = None
    valid: Term | None = None
    renew: Term | None = None
    up_to: bool = False
    every: Literal["month", "quarter", "half-year"] | None = None
    times: int | None = Field(None, ge=1, le=60)
    family: bool = False
    within: Term | None = None
    day: str | None = Field(None, pattern=MONTH_DAY_PATTERN)

    @model_validator(mode="after")
    def check_fields_are_consistent(self) -> Self:
        if self.count_stated_amounts() + (self.valid is not None) != 1:
            raise ValueError(
                translate_message(
                    "state the amount, in mci, in tenge or as a formula in amount; or, for a right, how long it is valid"
                )
            )
        if self.valid and (self.up_to or self.every or self.day):
            raise ValueError(translate_message("a right has no amount: leave out up_to, every and day"))
        if self.valid and not (self.valid.months or self.valid.days):
            raise ValueError(translate_message("state in months or days how long it is valid"))
        if self.renew and not (self.valid and self.renew.days):
            raise ValueError(translate_message("renew is for a right that is valid for a time, and counts in days"))
        if self.day and int(self.day[3:]) > monthrange(NON_LEAP_YEAR, int(self.day[:2]))[1]:
            raise ValueError(
                translate_message("{day} does not occur in every year; write month and day, as 05-09", day=self.day)
            )
        if (self.times or self.until is not None) and not self.every:
            raise ValueError(translate_message("also state how often: every month, quarter or half-year"))
        if self.times and self.until is not None:
            raise ValueError(translate_message("state either times or until"))
        if self.valid and (self.indexed or self.once_for is not None):
            raise ValueError(translate_message("a right has no payments: leave out indexed and once_for"))
        return self

    @property
    def has_schedule(self) -> bool:
        """Whether each payment is calculated by itself, so that the payments may differ."""
        return self.amount is not None or self.until is not None or self.indexed

    @property
    def ends_with_year(self) -> bool:
        return self.every is not None and self.times is None and self.until is None

    @property
    def max_amount(self) -> Decimal:
        """The number of MCI or tenge that a shorthand states. It is 1 for a right and for a formula."""
        return self.mci or self.tenge or Decimal(1)


class PaymentTimeLimit(RuleWithLegalSource):
    """The act's own time limit for paying a granted benefit. It runs from the decision."""

    term: Term


class Recovery(RuleWithLegalSource):
    """The rule that overpayments must be repaid.

    - `withheld`: the recipient's undisputed debts under this procedure are withheld from their next periodic payments.
    """

    withheld: bool = False


class Duty(RuleWithLegalSource):
    """Something that a recipient has to do without a report. `title` is a sentence that addresses the recipient.

    With `only_if`, it applies only if that `yes-no` field is answered with yes.
    """

    title: TrilingualName
    only_if: str | None = None


@published_as("Gives")
class BenefitRules(RegulationModel):
    """The benefits of a procedure and the rules for granting them.

    - `once_a_year`: if set, a person cannot receive the same benefit twice in a calendar year.
    - `budget`: if set, all grants must fit within the provider's yearly budget, which the head enters.
    - `in_kind`: if set, goods may be provided instead of money.
    - `stops`: the grounds for ending payments or a right early.
    - `recovery`: the paragraph which says that overpayments must be repaid. They must be repaid without it too.
    - `carry_out`: the time limit for the payment, in place of the general law's.
    - `duties`: what the decision and its notice tell the recipient to do.
    """

    what: tuple[BenefitDefinition, ...] = Field(min_length=1)
    once_a_year: RuleWithLegalSource | None = None
    budget: RuleWithLegalSource | None = None
    in_kind: RuleWithLegalSource | None = None
    stops: tuple[Stop, ...] = ()
    recovery: Recovery | None = None
    carry_out: PaymentTimeLimit | None = None
    duties: tuple[Duty, ...] = ()

    def find_benefit(self, code: str | None) -> BenefitDefinition | None:
        return next((benefit for benefit in self.what if benefit.code == code), None)

    def find_benefit_stop_reason_by_code(self, code: str) -> Stop | None:
        return next((stop for stop in self.stops if stop.code == code), None)

    def get_benefit(self, code: str) -> BenefitDefinition:
        """Return the benefit with this code, which must exist.

        Use this for a benefit that was proposed or granted under this same edition of the regulation.
        """
        benefit = self.find_benefit(code)
        assert benefit, f"{code} is not a benefit of this procedure"
        return benefit


def parse_life_event_date(text: str, zone: ZoneInfo) -> datetime | None:
    """Parse the date of the life event from the form field `happened_on`. Return None if it is not a valid date."""
    try:
        return datetime.strptime(text, "%d.%m.%Y").replace(tzinfo=zone)
    except ValueError:
        return None
