"""What may be asked of acts: the commands, as they come over REST."""

from datetime import date
from decimal import Decimal
from typing import Annotated

from pydantic import AfterValidator, Field, ValidationInfo, field_validator

from services.intake.act.refusals import InForceBeforeAdopted, RegisteredBeforeAdopted, UnknownZone
from services.intake.act.units import units_in
from shared.calendar.calendar import UnknownZone as NoZone
from shared.calendar.calendar import zone_of
from shared.procedure.basics import Code, Names
from shared.web.commands import KEEPABLE, NO_THOUSANDS, Command, Day, Instant, Text


def _known(zone: str) -> str:
    """Raises UnknownZone."""
    try:
        zone_of(zone)
    except NoZone:
        raise UnknownZone from None
    return zone


class TakeOver(Command):
    """Write a region's own act from one that there is: what is asked is its own, all else is taken over."""

    code: Code = Field(description="Of the act", examples=["abai-2027"])
    name: Names = Field(description="Who provides the service")
    prefix: str = Field(pattern="^[A-Z]{2,6}$", description="Begins each application's number", examples=["ABA"])
    number: str = Field(min_length=1, max_length=40, pattern=KEEPABLE, description="The act's", examples=["12/3"])
    adopted: Day = Field(examples=["2027-01-10"])
    registered: Day = Field(examples=["2027-01-17"])
    registered_as: str = Field(min_length=1, max_length=40, pattern=KEEPABLE, examples=["7001"])
    since: Day = Field(description="First day in force", examples=["2027-02-01"])
    zone: Annotated[str, AfterValidator(_known)] = Field("Asia/Almaty", max_length=40)
    also: tuple[Code, ...] = Field(
        (), max_length=50, description="Other procedures of the same act, to be taken with it"
    )
    units: str | None = Field(
        None,
        max_length=10_000,
        description="Its own settlements, a line each, where the act has any; else their names are kept",
        examples=["Ақсуат / Аксуат / Aksuat"],
    )
    offices: dict[Code, Names] = Field({}, description="What its own are called, in place of the act's single offices")

    @field_validator("registered")
    @classmethod
    def after_adoption(cls, day: date, said: ValidationInfo) -> date:
        if day < said.data.get("adopted", day):
            raise RegisteredBeforeAdopted
        return day

    @field_validator("since")
    @classmethod
    def in_force_after_adoption(cls, day: date, said: ValidationInfo) -> date:
        if day < said.data.get("adopted", day):
            raise InForceBeforeAdopted
        return day

    @field_validator("units")
    @classmethod
    def can_be_read(cls, text: str | None) -> str | None:
        return text if text and units_in(text) else None

    @property
    def provider(self) -> str:
        """Its code: the act's without the year."""
        return self.code.rstrip("0123456789").rstrip("-") or self.code


class AnnounceCall(Command):
    """From when until when applications are taken."""

    opens: Instant = Field(examples=["2031-03-03T09:00:00+05:00"])
    closes: Instant = Field(examples=["2031-03-14T17:59:00+05:00"])
    instead: Code | None = Field(None, description="The code of the call that was announced wrongly, or is moved")


class SetFigure(Command):
    """How much it is from a day on, and what says so."""

    figure: Code = Field(examples=["mci"])
    tenge: Annotated[Decimal, Field(gt=0, max_digits=11, decimal_places=2, examples=["4325"]), NO_THOUSANDS]
    since: Day = Field(examples=["2026-01-01"])
    source: Annotated[Text, Field(max_length=300)] = Field(examples=["Law on the republican budget"])
