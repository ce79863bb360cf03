"""The rows of an import, after the table was read and its values were matched to codes."""

from decimal import Decimal
from typing import Annotated, Literal

from pydantic import BaseModel, ConfigDict, Field

from services.intake.cases.application.commands import AddressText, PhoneOrBlank, ProcedureDefinedCode
from shared.texts.languages import Language
from shared.web.commands import PARSE_TENGE, NonEmptyInputLine, PlausibleDate, ShortInputLine
from shared.web.household import HouseholdInput
from shared.web.person_fields import IinOrBin, NameText

RowKind = Literal["case", "benefit", "contract", "help", "spending"]
PositiveTenge = Annotated[Decimal, Field(gt=0, max_digits=14, decimal_places=2, examples=["17300.00"]), PARSE_TENGE]
TengeOrZero = Annotated[Decimal, Field(ge=0, max_digits=14, decimal_places=2, examples=["0.00"]), PARSE_TENGE]
AnyDayOfMonth = Annotated[PlausibleDate, Field(description="Any day of the month")]


class BaseRow(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")

    row: int = Field(ge=1, le=2_000_000, description="The row's number in its sheet")
    sheet: ShortInputLine = ""
    procedure: ShortInputLine = Field(examples=["example-2026/hardship"])


class PersonRow(BaseRow):
    """A row that becomes a case. Without `iban` or `cash`, money stays due until an account is entered."""

    number: IinOrBin
    name: NameText
    old_number: NonEmptyInputLine | None = Field(None, description="The case's number in the old books")
    phone: PhoneOrBlank | None = None
    address: AddressText | None = None
    unit: ProcedureDefinedCode | None = Field(None, description="The code of the settlement")
    language: Language = "kk"
    household: HouseholdInput = ()
    iban: Annotated[str, Field(max_length=64)] | None = None
    cash: bool = False
    title: NonEmptyInputLine | None = Field(None, description="What the application is about")


class RunningCaseRow(PersonRow):
    """An application that is not decided yet."""

    kind: Literal["case"] = "case"
    received_on: PlausibleDate
    step: ProcedureDefinedCode = Field(description="The step that is to be done next")
    reached_on: PlausibleDate | None = Field(None, description="Since when. Defaults to the time of the takeover")
    amount: PositiveTenge | None = Field(None, description="The requested sum, if the procedure asks for one")


class GrantRow(PersonRow):
    decided_on: PlausibleDate = Field(description="The day of the decision or, for a contract, of its signing")
    decision_number: NonEmptyInputLine | None = None
    received_on: PlausibleDate | None = None


class BenefitRow(GrantRow):
    """A granted benefit that may still have payments to make."""

    kind: Literal["benefit"] = "benefit"
    benefit: ProcedureDefinedCode
    sum: PositiveTenge = Field(description="Of each payment")
    first_month: AnyDayOfMonth | None = Field(None, description="Defaults to the month of receipt or of the decision")
    last_month: AnyDayOfMonth | None = Field(None, description="Defaults to what the act says")
    paid_through: AnyDayOfMonth | None = Field(description="The last month that was paid, or null if none was")


class GivenHelpRow(GrantRow):
    """A one-time benefit that was paid in full or in part."""

    kind: Literal["help"] = "help"
    benefit: ProcedureDefinedCode
    sum: PositiveTenge
    paid: PositiveTenge | None = Field(None, description="Defaults to the whole sum. The rest is due")
    paid_on: PlausibleDate | None = Field(None, description="Defaults to the day of the decision")


class SignedContractRow(GrantRow):
    """A contract that all parties have signed."""

    kind: Literal["contract"] = "contract"
    sum: PositiveTenge
    paid: TengeOrZero
    paid_on: PlausibleDate | None = Field(None, description="Defaults to the day of the signing")


class SpendingRow(BaseRow):
    """Money that was spent from a year's budget, and that no other row contains."""

    kind: Literal["spending"] = "spending"
    benefit: ProcedureDefinedCode | None = None
    spent_on: PlausibleDate
    sum: PositiveTenge
    reference: ShortInputLine = Field("", description="Tells apart rows with the same day and sum. It names no person")


CaseRow = RunningCaseRow | BenefitRow | GivenHelpRow | SignedContractRow
TakeoverRow = Annotated[CaseRow | SpendingRow, Field(discriminator="kind")]
