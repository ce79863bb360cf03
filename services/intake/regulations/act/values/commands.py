"""Request bodies that change a procedure's amounts, income threshold, time limits, required documents and official details.

The field names are those of the regulation's YAML format. An omitted field keeps its value, and null removes the value.
"""

import re
from datetime import datetime
from decimal import Decimal
from fractions import Fraction
from functools import partial
from typing import Annotated, Literal, Self

from pydantic import (
    AfterValidator,
    BeforeValidator,
    Field,
    PlainSerializer,
    StringConstraints,
    TypeAdapter,
    ValidatorFunctionWrapHandler,
    WrapValidator,
    model_validator,
)

from services.intake.regulations.act.values.refusals import (
    AmbiguousMultiple,
    CallNeedsBothTimes,
    CallNeedsClosingHour,
    InvalidMultiple,
    InvalidParagraph,
    InvalidQuorum,
)
from shared.calendar.term import Term
from shared.identity.number import parse_bin
from shared.procedure.amounts import AMBIGUOUS_MULTIPLIER_PATTERN
from shared.procedure.basics import MONTH_DAY_PATTERN, PARAGRAPH_REFERENCE_PATTERN, Code
from shared.procedure.body import QUORUM_FRACTION_PATTERN
from shared.procedure.calls import Call, LocalDateTime
from shared.procedure.form_fields import RuleName
from shared.procedure.rules import MAX_RULES
from shared.texts.amounts import InvalidAmount, Unit, WrongUnit, build_field_error, fits_unit, read_quantity, with_unit
from shared.texts.paragraphs import parse_article_reference
from shared.texts.pasted import normalize_pasted_text
from shared.web.commands import PARSE_TENGE, STORABLE_TEXT_PATTERN, Command, PlausibleDate, build_count_validator
from shared.web.printed_text import PRINTABLE_TEXT_VALIDATOR

MAX_ENTRIES_PER_FIELD = 100
_PARAGRAPH_REFERENCE_PATTERN = re.compile(
    r"(?:(?:annex|прил\w*\.?) ?(?P<annex>\d+),? ?|(?P<qosymsha>\d+)-қосымша,? ?)?"
    r"(?:§|п\.?|пункт)? ?(?P<number>\d[\d.-]*?)\.?(?:-тармақ)?",
    re.IGNORECASE,
)


def format_plain_number(number: Decimal) -> str:
    """Format a number without an exponent or trailing zeros, so that equal numbers give the same text."""
    return f"{number.normalize():f}"


def _read_number(value: object, validate: ValidatorFunctionWrapHandler) -> Decimal:
    """Keep the unit with which the number was typed. `1,500` is ambiguous, but `1,875` is a usual multiple."""
    if not isinstance(value, str):
        return with_unit(validate(value), None)
    try:
        quantity = read_quantity(value)
    except InvalidAmount:
        raise InvalidMultiple from None
    if AMBIGUOUS_MULTIPLIER_PATTERN.fullmatch(str(quantity)):
        raise AmbiguousMultiple
    return with_unit(validate(quantity), quantity.unit)


def _require_unit(unit: Unit, number: Decimal) -> Decimal:
    if not fits_unit(number, unit):
        raise build_field_error(WrongUnit())
    return number


def _require_time_of_day(value: object) -> object:
    """Pydantic reads a day alone as its first moment, which would take the last day from the applicants."""
    if isinstance(value, str) and ":" not in value:
        raise CallNeedsClosingHour
    return value


def _parse_paragraph_reference(text: str) -> str:
    """Convert a typed paragraph reference, such as `9.6` or «приложение 1, §7», to the form `§9.6` or `annex 1 §7`."""
    if article := parse_article_reference(normalize_pasted_text(text)):
        return article
    if match := _PARAGRAPH_REFERENCE_PATTERN.fullmatch(normalize_pasted_text(text)):
        annex = match["annex"] or match["qosymsha"]
        paragraph = f"{f'annex {annex} ' if annex else ''}§{match['number']}"
        if re.fullmatch(PARAGRAPH_REFERENCE_PATTERN, paragraph, re.ASCII) and not re.search(r"\d{4}", paragraph):
            return paragraph
    raise InvalidParagraph


def _require_plausible_local_time(time: datetime) -> datetime:
    TypeAdapter(PlausibleDate).validate_python(time.date())
    return Call.check_is_local_time(time)


_PLAIN_NUMBER_SERIALIZER = PlainSerializer(format_plain_number, return_type=str)
CalculationIndexMultiple = Annotated[
    Decimal,
    Field(gt=0, lt=10**7, decimal_places=3, examples=["20"]),
    WrapValidator(_read_number),
    AfterValidator(partial(_require_unit, "mci")),
    _PLAIN_NUMBER_SERIALIZER,
]
Tenge = Annotated[
    Decimal, Field(gt=0, lt=10**12, decimal_places=2, examples=["150000"]), PARSE_TENGE, _PLAIN_NUMBER_SERIALIZER
]
_PrintedText = Annotated[str, StringConstraints(strip_whitespace=True, min_length=1, pattern=STORABLE_TEXT_PATTERN)]
TitleText = Annotated[_PrintedText, Field(max_length=1000), PRINTABLE_TEXT_VALIDATOR]
OrganisationDetailText = Annotated[_PrintedText, Field(max_length=200), PRINTABLE_TEXT_VALIDATOR]
EligibilityText = Annotated[_PrintedText, Field(max_length=4000)]
CallTime = Annotated[LocalDateTime, AfterValidator(_require_plausible_local_time)]
TimeLimitKey = Annotated[str, StringConstraints(max_length=200)]


class ValueTitle(Command):
    """The name of a benefit, a document or an organisation, in Kazakh, Russian and English."""

    kk: TitleText
    ru: TitleText
    en: TitleText


class SourcedValue(Command):
    """A setting of a procedure, with the paragraph of the legal act that defines it."""

    paragraph: Annotated[str, Field(max_length=60), AfterValidator(_parse_paragraph_reference)] | None = Field(
        None, description="The paragraph that sets the value. Null marks the value as assumed", examples=["§9.6"]
    )


class AmountValue(SourcedValue):
    """An amount, either in tenge or in monthly calculation indices (`mci`), a unit whose value the state sets every year.

    Setting one of the two fields removes the other.
    """

    mci: CalculationIndexMultiple | None = None
    tenge: Tenge | None = None


class BenefitValue(AmountValue):
    """A benefit that a procedure grants. The fields are those of `gives.what` in the regulation's YAML format.

    A new benefit needs an amount and at least one of the two titles.
    """

    title: ValueTitle | None = Field(
        None,
        description="For cases and documents, so it must not name a diagnosis. Null, or none for a new benefit, gives a"
        " neutral title such as `Category of §9.3`. The former title then becomes the public one, if there is none",
    )
    public_title: ValueTitle | None = Field(
        None, description="For the service's public page only. It is kept in `words.yaml`. Null shows `title` there too"
    )
    valid: Term | None = None
    up_to: bool = False
    every: Literal["month", "quarter", "half-year"] | None = None
    times: Annotated[int, Field(ge=1, le=60), build_count_validator("items")] | None = None
    family: bool = False
    within: Term | None = None
    day: str | None = Field(None, pattern=MONTH_DAY_PATTERN, max_length=5)


class RuleValue(SourcedValue):
    """A rule of the calculation whose value is a plain number."""

    value: Annotated[
        Decimal,
        Field(ge=0, lt=10**12, decimal_places=6, examples=["1.5"]),
        WrapValidator(_read_number),
        _PLAIN_NUMBER_SERIALIZER,
    ]


class ServiceTitleValue(Command):
    """The service's title. A new one also replaces its short names in `words.yaml`."""

    name: ValueTitle


class CriterionValue(Command):
    """A criterion for which experts or a commission's members give from 0 to `most` points. A new one needs both fields."""

    title: ValueTitle | None = None
    most: Annotated[int, Field(ge=1, le=100), build_count_validator("points")] | None = None


class PassMarkValue(SourcedValue):
    """The lowest mean of the members' points with which an application can win."""

    value: Annotated[
        Decimal,
        Field(ge=0, lt=10**4, decimal_places=1, examples=["12.5"]),
        WrapValidator(_read_number),
        AfterValidator(partial(_require_unit, "points")),
        _PLAIN_NUMBER_SERIALIZER,
    ]


class QuorumValue(SourcedValue):
    """The share of a body's members who must be present."""

    comparison: Literal["at_least", "more_than"]
    share: str = Field(max_length=40, description="`more_than` needs one with a finite decimal form", examples=["2/3"])

    @property
    def fraction(self) -> Fraction:
        text = normalize_pasted_text(self.share).replace(" ", "")
        if QUORUM_FRACTION_PATTERN.fullmatch(text):
            return Fraction(text)
        try:
            share = read_quantity(self.share)
        except InvalidAmount:
            raise InvalidQuorum from None
        if share.unit == "percent" and share > 0:
            return Fraction(share) / 100
        if share.unit or not 0 <= share < 1:  # A whole number may count the members.
            raise InvalidQuorum
        return Fraction(share)

    @model_validator(mode="after")
    def check_share_is_possible(self) -> Self:
        if self.comparison == "at_least":
            is_possible = 0 < self.fraction <= 1
        else:
            is_possible = self.fraction < 1 and 10**40 % self.fraction.denominator == 0
        if not is_possible:
            raise InvalidQuorum
        return self


class FirstCallValue(Command):
    """A call for applications. The times are local to the act's zone, and `tenge` is the money that the winners share."""

    opens: CallTime
    closes: Annotated[CallTime, BeforeValidator(_require_time_of_day)]
    tenge: Tenge | None = None

    @model_validator(mode="before")
    @classmethod
    def require_both_times(cls, given: object) -> object:
        if isinstance(given, dict) and not given.keys() >= {"opens", "closes"}:
            raise CallNeedsBothTimes
        return given


class IncomeThresholdValue(SourcedValue):
    """The highest income per person, as a percentage of the subsistence minimum, averaged over `months`."""

    percent: Annotated[int, Field(ge=1, le=1000), build_count_validator("percent")] | None = None
    months: Annotated[int, Field(ge=1, le=12), build_count_validator("months")] | None = None


class TimeLimitValue(SourcedValue):
    """A time limit of a procedure, with the paragraph of the legal act that defines it."""

    term: Term


class DocumentValue(SourcedValue):
    """A document that applicants submit with an application. A newly added document needs a title."""

    title: ValueTitle | None = None
    required: bool = True


class RefusalGroundValue(SourcedValue):
    """A ground for refusing an application. A newly added ground needs a title."""

    title: ValueTitle | None = None


class OwnMonthValue(SourcedValue):
    """Says whether a periodic benefit is still due for the month in which a ground for stopping it arose."""

    due: bool = Field(description="If true, payments stop from the next month")


class ChannelsValue(Command):
    """How applications are filed."""

    online: bool = Field(description="Whether applicants may file from home. If not, they file at the counter")


class EligibilityTranslations(Command):
    """A text of one or more paragraphs, in Kazakh, Russian and English."""

    kk: EligibilityText
    ru: EligibilityText
    en: EligibilityText


class EligibilityValue(Command):
    """Who qualifies, as the service's public page says it."""

    text: EligibilityTranslations


class SettlementsValue(Command):
    """The act's settlements, which all of its procedures share."""

    names: str = Field(
        max_length=50_000,
        pattern=STORABLE_TEXT_PATTERN,
        description="One per line. A settlement keeps its code, and so its officials, if one of its names stays",
        examples=["Ақсуат / Аксуат / Aksuat"],
    )


class RequisitesValue(Command):
    """The official details of an organisation that signs documents, or of the higher body that hears complaints."""

    name: ValueTitle | None = None
    bin: Annotated[str, Field(max_length=40), AfterValidator(parse_bin)] | None = None
    address: OrganisationDetailText | None = None
    account: OrganisationDetailText | None = Field(None, description="The bank and the account number")
    signatory: OrganisationDetailText | None = None
    to: ValueTitle | None = Field(None, description="The higher body's name. `complaints` has only this and `address`")


class ProcedureValues(Command):
    """The settings of a procedure that differ between regions, such as benefit amounts, time limits and required documents.

    An omitted field keeps its current value.
    """

    title: ServiceTitleValue | None = None
    gives: dict[Code, BenefitValue | None] = Field(
        {},
        max_length=MAX_ENTRIES_PER_FIELD,
        description="Benefits by code. Null removes one, and a new code adds one",
        examples=[{"low-income": {"mci": "20"}}],
    )
    asks: AmountValue | None = Field(None, description="The most that an applicant may request. Null removes it")
    means: IncomeThresholdValue | None = None
    rules: dict[RuleName, RuleValue] = Field(
        {}, max_length=MAX_RULES, description="The rules whose value is a plain number, by code"
    )
    expertise: dict[Code, CriterionValue | None] = Field(
        {},
        max_length=MAX_ENTRIES_PER_FIELD,
        description="The experts' criteria. Null removes one, and a new code adds one",
    )
    scores: dict[Code, CriterionValue | None] = Field(
        {}, max_length=MAX_ENTRIES_PER_FIELD, description="The commission's criteria, like `expertise`"
    )
    pass_mark: PassMarkValue | None = None
    quorum: QuorumValue | None = None
    first_call: FirstCallValue | None = Field(None, description="Only in a takeover. Later, use the route `calls`")
    terms: dict[TimeLimitKey, TimeLimitValue] = Field(
        {},
        max_length=MAX_ENTRIES_PER_FIELD,
        description="Time limits by action, or by `action:step.outcome` for one outcome",
    )
    total: TimeLimitValue | None = Field(None, description="The time limit of the whole service. Null removes it")
    documents: dict[Code, DocumentValue | None] = Field(
        {}, max_length=MAX_ENTRIES_PER_FIELD, description="Documents by code. Null removes one, and a new code adds one"
    )
    refusal_grounds: dict[Code, RefusalGroundValue | None] = Field(
        {}, max_length=MAX_ENTRIES_PER_FIELD, description="Grounds by code. Null removes one, and a new code adds one"
    )
    stops: dict[Code, OwnMonthValue] = Field(
        {}, max_length=MAX_ENTRIES_PER_FIELD, description="The `own_month` of each ground for a stop, by its code"
    )
    channels: ChannelsValue | None = None
    eligibility: EligibilityValue | None = Field(None, description="It is kept in `words.yaml`. Null removes it")
    units: SettlementsValue | None = Field(None, description="A takeover ignores it, and uses its own `units`")
    requisites: dict[Code, RequisitesValue] = Field(
        {}, max_length=10, description="By party, such as `provider` or `complaints`"
    )
    compared: bool = Field(False, description="Everything else that was copied agrees with the region's own act")


class AmendProcedureValues(Command):
    """Publish a new edition of a procedure with changed amounts, time limits, required documents or official details."""

    values: ProcedureValues
    since: PlausibleDate | None = Field(
        None, description="It applies to applications received from this day. By default it replaces the latest edition"
    )


class CheckProcedureValues(Command):
    """Preview a procedure with changed amounts, time limits or other settings, without publishing anything."""

    values: ProcedureValues = ProcedureValues()
    takeover: bool = Field(False, description="Show it as another region's copy, without the original's requisites")
    since: PlausibleDate | None = Field(
        None, description="If this day is in the future, amounts are converted to tenge at its rates"
    )
