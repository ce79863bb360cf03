"""Request bodies of the commands on a contract's money."""

from typing import Annotated

from pydantic import Field

from services.commission.benefits.entitlement.commands import REJECT_BOOLEAN, IsSurplusConfirmed, IsVoluntary, RepaidSum
from shared.web.commands import Command, NonEmptyInputLine, PlausibleDate
from shared.web.printed_text import VisibleText

OrderNumber = Annotated[
    int, Field(ge=1, le=10_000, description="The number of the contract's payment order"), REJECT_BOOLEAN
]


class BankDocument(Command):
    on: PlausibleDate = Field(description="The day on which the money moved")
    reference: NonEmptyInputLine = Field(description="The number of the bank's document", examples=["PP-17"])


class RecordContractPayment(BankDocument):
    """Records that one of the contract's payment orders was paid."""

    order: OrderNumber


class RecordContractReturn(BankDocument):
    """Records that the money of one payment order came back, or was never sent."""

    order: OrderNumber
    reason: VisibleText


class RecordContractRepayment(BankDocument):
    """Records that the payee repaid all or part of what they owe, or returned a part of the grant voluntarily."""

    sum: RepaidSum
    voluntary: IsVoluntary = False
    surplus_confirmed: IsSurplusConfirmed = False


class WriteOffContractDebt(Command):
    """Gives up the claim to all or part of what the payee owes."""

    sum: RepaidSum | None = Field(None, description="Defaults to all that is owed under this contract")
    reason: VisibleText


class ReverseContractEntry(Command):
    """Reverses a payment, a return, a repayment or a write-off that an official recorded by mistake."""

    entry: Annotated[int, Field(ge=1, le=10_000, description="The entry's number"), REJECT_BOOLEAN]
    reason: VisibleText


class RestoreContract(Command):
    """Restores a revoked grant after a satisfied complaint, if that could not be done automatically."""
