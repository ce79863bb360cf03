"""What commands on reports bring."""

from decimal import Decimal
from typing import Annotated

from pydantic import Field

from services.expertise.report.domain import Finding
from shared.web.commands import REJECT_THOUSANDS_SEPARATORS, BackdatableCommand, Signature, Text


class FileReport(BackdatableCommand):
    """`findings` are read by whoever decides, and by the applicant."""

    step: str = Field(max_length=64, description="Which of the steps that ask for a report", examples=["inspection"])
    outcome: Finding
    findings: Text
    signature: Signature | None = None


class PassOn(BackdatableCommand):
    """The papers have gone to whoever is next."""

    step: str = Field(max_length=64, description="Which of the steps that pass papers on", examples=["send"])


class Inquire(BackdatableCommand):
    """Whether a paper is missing that another body has: `asked` says whom the official asked, and for what."""

    asked: Text | None = None


Money = Annotated[
    Decimal, Field(ge=0, max_digits=14, decimal_places=2, examples=["57000.00"]), REJECT_THOUSANDS_SEPARATORS
]


class ComputeIncome(BackdatableCommand):
    """`incomes`: what each member earned over all the months that count, the applicant first; the rest the program works out."""

    incomes: dict[str, Money] = Field(max_length=31, examples=[{"0": "171000.00", "1": "0"}])
    findings: Text
    signature: Signature | None = None


class CorrectReport(FileReport):
    """All of it anew; the applicant reads the `reason` too."""

    reason: Text


class CorrectIncome(ComputeIncome):
    """Every income anew; the applicant reads the `reason` too."""

    reason: Text
