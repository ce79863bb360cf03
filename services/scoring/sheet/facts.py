"""Models of the facts reported about the organisations that a state body manages.

Scores are never reported. A fact describes one organisation in one reporting period (a calendar year), with its source,
date and reporter. Two facts of an organisation contradict each other if they have the same `key` but different
`content`.
"""

from datetime import date
from decimal import Decimal
from typing import Annotated, Any, Literal, Self
from unicodedata import normalize

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    PlainSerializer,
    StringConstraints,
    TypeAdapter,
    WithJsonSchema,
    model_validator,
)
from pydantic_core import PydanticCustomError

from services.scoring.sheet.numbers import format_decimal_canonically, make_decimal_parser
from shared.contracts.schema_names import published_as
from shared.identity.number import TWELVE_DIGITS_PATTERN, Bin, parse_bin

OrganisationKind = Literal["state-institution", "state-enterprise", "joint-stock-company", "llp"]
"""Legal form: state institution or enterprise, or a state-controlled joint-stock company or partnership (LLP)."""
AuditedResourceLimitKind = Literal["areas", "cars", "telephones-furniture", "special-vehicles"]
"""A legal limit on resources, such as office space or cars, that the state financial control bodies audit.

The legal act that defines the limit depends on the organisation's kind.
"""

TENGE_PATTERN = r"^-?(0|[1-9][0-9]{0,17})(\.[0-9]{1,2})?$"
INDICATOR_VALUE_PATTERN = r"^-?(0|[1-9][0-9]{0,17})(\.[0-9]{1,6})?$"
ValidatedBusinessId = Annotated[
    Bin, AfterValidator(parse_bin), WithJsonSchema({"type": "string", "pattern": TWELVE_DIGITS_PATTERN})
]
"""A business identification number (BIN): twelve digits, of which the last is a check digit."""
Tenge = Annotated[
    Decimal,
    BeforeValidator(make_decimal_parser(TENGE_PATTERN)),
    PlainSerializer(format_decimal_canonically),
    WithJsonSchema({"type": "string", "pattern": TENGE_PATTERN}),
]
"""An exact amount in tenge, written as a decimal string and never as a floating-point number."""
NonNegativeTenge = Annotated[
    Decimal,
    BeforeValidator(make_decimal_parser(TENGE_PATTERN.replace("-?", ""))),
    PlainSerializer(format_decimal_canonically),
    WithJsonSchema({"type": "string", "pattern": TENGE_PATTERN.replace("-?", "")}),
]
"""An amount in tenge that is never negative."""
IndicatorValue = Annotated[
    Decimal,
    BeforeValidator(make_decimal_parser(INDICATOR_VALUE_PATTERN)),
    PlainSerializer(format_decimal_canonically),
    WithJsonSchema({"type": "string", "pattern": INDICATOR_VALUE_PATTERN}),
]
"""The value of a performance indicator in its own unit, written as a decimal string."""
ShortText = Annotated[
    str, StringConstraints(strip_whitespace=True, min_length=1, max_length=500, pattern=r"^[^\x00]*$")
]
Count = Annotated[int, Field(ge=0, le=1_000_000_000)]


def _sort_canonically(items: tuple[Any, ...]) -> tuple[Any, ...]:
    """Sort a list whose order has no meaning, so that equal lists serialise identically."""
    return tuple(sorted(items, key=lambda item: normalize("NFC", item.model_dump_json())))


def _require_field_schema(name: str, kind: str) -> dict[str, Any]:
    """Return a JSON Schema that requires one field of the given type."""
    return {"required": [name], "properties": {name: {"type": kind}}}


class StrictReportedDataModel(BaseModel):
    model_config = ConfigDict(strict=True, frozen=True, extra="forbid")


@published_as("Source")
class ReportedDataSource(StrictReportedDataModel):
    """The source of a fact: a document, register or audit, with its number or location."""

    kind: Literal["document", "register", "audit"]
    reference: ShortText


class ReportedFactBase(StrictReportedDataModel):
    """The fields that all facts reported about an organisation have, such as the date and the source.

    - `reporter`: who reported the fact. It is an account or a job title, never a person's name.
    - `assumed`: the reason for assuming a value, if real data is missing or contradictory.
    - `source`: where the value comes from. It is required unless `assumed` is set.
    """

    model_config = ConfigDict(
        json_schema_extra={
            "anyOf": [_require_field_schema("source", "object"), _require_field_schema("assumed", "string")]
        }
    )

    date: date
    reporter: ShortText
    source: ReportedDataSource | None = None
    assumed: ShortText | None = None

    @model_validator(mode="after")
    def check_source_or_assumption(self) -> Self:
        if self.source is None and self.assumed is None:
            raise PydanticCustomError("no_source", "name the source, or give the reason for which the fact is assumed")
        return self

    @property
    def key(self) -> str:
        """Identifier of what the fact is about, such as `solvency` or `net-result:2022`."""
        return str(self.model_dump(include={"fact"})["fact"])

    @property
    def content(self) -> str:
        """The fact's values as JSON, without source, date and reporter. Reports with equal content agree."""
        return normalize("NFC", self.model_dump_json(exclude=set(ReportedFactBase.model_fields)))


@published_as("NetResult")
class NetFinancialResult(ReportedFactBase):
    """The net financial result of a year in tenge, negative for a loss.

    Null is allowed only for the previous year, and means that the organisation did not exist then.
    """

    fact: Literal["net-result"]
    year: int = Field(ge=1991, le=9998)
    amount: Tenge | None

    @property
    def key(self) -> str:
        return f"{self.fact}:{self.year}"


class Payment(StrictReportedDataModel):
    """One payment into the state budget."""

    on: date
    amount: NonNegativeTenge


@published_as("Transfer")
class IncomeTransferToBudget(ReportedFactBase):
    """What an organisation had to pay to the state budget in the period, and what it paid.

    The amount due is a share of its net income, or the dividends on the state's stake.

    - `due`: the amount in tenge, or 0 if nothing was due.
    - `due_by`: the payment deadline, which must be within the period.
    - `payments`: the payments made, in any order.
    """

    fact: Literal["transfer"]
    due: NonNegativeTenge
    due_by: date | None
    payments: Annotated[tuple[Payment, ...], AfterValidator(_sort_canonically)] = Field(strict=False)

    @model_validator(mode="after")
    def check_deadline_given(self) -> Self:
        if self.due > 0 and self.due_by is None:
            raise PydanticCustomError("no_last_day", "give due_by, the day by which it was to be paid")
        return self


class Audit(StrictReportedDataModel):
    """One audit by a state financial control body: its date and how many violations of the audited limit (norm) it
    found.
    """

    on: date
    violations: Count


@published_as("Audits")
class ResourceLimitAudits(ReportedFactBase):
    """All audits of one resource limit (norm), such as cars, in the period.

    An empty list means that there was no audit.
    """

    fact: Literal["audits"]
    norm: AuditedResourceLimitKind
    audits: Annotated[tuple[Audit, ...], AfterValidator(_sort_canonically)] = Field(strict=False)

    @property
    def key(self) -> str:
        return f"{self.fact}:{self.norm}"


@published_as("Objects")
class AssetRecordKeepingBacklog(ReportedFactBase):
    """Numbers of assets that still needed an inventory, a technical passport or a revaluation at the end of the
    period.
    """

    fact: Literal["objects"]
    inventory: Count
    passporting: Count
    revaluation: Count


@published_as("Submission")
class PlanOrReportSubmission(StrictReportedDataModel):
    """A plan or report that must be submitted to the state property register.

    It holds the deadline and the submission date, which is null if it was never submitted.
    """

    due_by: date
    given_on: date | None


@published_as("Plans")
class DevelopmentPlanSubmissions(ReportedFactBase):
    """The approved or amended development plans that had to be submitted to the state property register in the period.

    An empty list means that none was due.
    """

    fact: Literal["plans"]
    submissions: Annotated[tuple[PlanOrReportSubmission, ...], AfterValidator(_sort_canonically)] = Field(strict=False)


@published_as("Reports")
class DevelopmentReportSubmissions(ReportedFactBase):
    """The reports on development plans that had to be submitted to the state property register in the period.

    They report how the plans were carried out. An empty list means that none was due.
    """

    fact: Literal["reports"]
    submissions: Annotated[tuple[PlanOrReportSubmission, ...], AfterValidator(_sort_canonically)] = Field(strict=False)


@published_as("PlanQuality")
class DevelopmentPlanQuality(ReportedFactBase):
    """Whether the key indicators of an organisation's development plan are measurable and linked to strategy.

    - `measurable`: the indicators can be measured.
    - `tied`: the indicators are linked to the state body's strategic or territorial plan.

    Both are false if the organisation has no approved development plan.
    """

    fact: Literal["plan-quality"]
    measurable: bool
    tied: bool


@published_as("Indicator")
class KeyPerformanceIndicator(StrictReportedDataModel):
    """One key indicator of the development plan, with its planned and reached values.

    `better` says whether more or less is better. It has no default, so that it is never guessed.
    """

    name: ShortText
    planned: IndicatorValue
    reached: IndicatorValue
    better: Literal["more", "less"]


@published_as("Indicators")
class KeyPerformanceIndicators(ReportedFactBase):
    """The key performance indicators of the organisation's development plan for the period.

    An empty list means that the plan has no indicators. They then cannot be reported as measurable or linked to
    strategy.
    """

    fact: Literal["indicators"]
    indicators: Annotated[tuple[KeyPerformanceIndicator, ...], AfterValidator(_sort_canonically)] = Field(strict=False)


@published_as("Solvency")
class OrganisationSolvency(ReportedFactBase):
    """Whether the organisation could meet its payments at the period's end."""

    fact: Literal["solvency"]
    solvent: bool


class StateControl(ReportedFactBase):
    """Whether the state holds the controlling stake in a joint-stock company or partnership (Rules §5).

    The answer is for the period's end or, if the company was closed or sold, for the day before that.
    """

    fact: Literal["state-control"]
    controlled: bool


class OrganisationDeparture(ReportedFactBase):
    """Whether the organisation was closed or sold during the period."""

    fact: Literal["departure"]
    closed_or_sold: bool


ReportedFact = Annotated[
    NetFinancialResult
    | IncomeTransferToBudget
    | ResourceLimitAudits
    | AssetRecordKeepingBacklog
    | DevelopmentPlanSubmissions
    | DevelopmentReportSubmissions
    | DevelopmentPlanQuality
    | KeyPerformanceIndicators
    | OrganisationSolvency
    | StateControl
    | OrganisationDeparture,
    Field(discriminator="fact"),
]
"""Any fact that can be reported about an organisation."""
REPORTED_FACT_ADAPTER: TypeAdapter[ReportedFact] = TypeAdapter(ReportedFact)


class OrganisationWithReportedData(StrictReportedDataModel):
    """A managed organisation with all its facts for one period.

    `name` is its official name and `region` a region code.
    """

    bin: ValidatedBusinessId
    name: ShortText
    kind: OrganisationKind
    region: ShortText
    facts: tuple[ReportedFact, ...] = Field(default=(), strict=False)


class StateBodyReportedData(StrictReportedDataModel):
    """The organisations of one state body in one reporting period, a calendar year."""

    period: int = Field(ge=1992, le=9998)
    organisations: tuple[OrganisationWithReportedData, ...] = Field(strict=False)
