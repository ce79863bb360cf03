"""Request bodies of the commands that copy a legal act, announce a call for applications or set a reference amount such
as the MCI.
"""

from datetime import date
from decimal import Decimal
from typing import Annotated, Self

from pydantic import AfterValidator, BeforeValidator, Field, ValidationInfo, field_validator, model_validator

from services.intake.regulations.act.refusals import (
    ActEffectiveDateBeforeAdoption,
    ActRegistrationDateBeforeAdoption,
    ActRegistrationIncomplete,
    UnknownTimeZone,
)
from services.intake.regulations.act.units import parse_towns_and_villages
from services.intake.regulations.act.values.commands import ProcedureValues
from shared.calendar.calendar import UnknownTimeZone as NoZone
from shared.calendar.calendar import get_time_zone
from shared.contracts.schema_names import published_as
from shared.procedure.basics import Code, NonEmptyText, TrilingualName
from shared.web.commands import (
    PARSE_TENGE,
    STORABLE_TEXT_PATTERN,
    Command,
    NonEmptyInputText,
    PlausibleDate,
    PlausibleDatetime,
)


def _validate_time_zone(zone: str) -> str:
    """Return the time zone name, or raise UnknownTimeZone if there is no such zone."""
    try:
        get_time_zone(zone)
    except NoZone:
        raise UnknownTimeZone from None
    return zone


class OfficeName(Command):
    """An office's name in Kazakh and Russian, and optionally in English."""

    kk: NonEmptyText
    ru: NonEmptyText
    en: NonEmptyText | None = Field(None, description="Defaults to the Russian name")

    @property
    def text_by_language(self) -> dict[str, str]:
        return {"kk": self.kk, "ru": self.ru, "en": self.en or self.ru}


OfficeNameInput = Annotated[
    OfficeName,
    BeforeValidator(
        lambda name: name.model_dump() if isinstance(name, TrilingualName) else name,
        json_schema_input_type=OfficeName | TrilingualName,
    ),
]
"""Generated clients send the released schema `Names`, so it stays an alternative."""


@published_as("TakeOver")
class CopyLegalActForRegion(Command):
    """Request to create a region's own legal act as a copy of an existing act.

    The fields of this request replace the original's values. Everything else is copied.
    """

    code: Code = Field(description="Code of the new act", examples=["abai-2027"])
    name: OfficeNameInput = Field(description="Name of the service provider")
    prefix: str = Field(pattern="^[A-Z]{2,6}$", description="Prefix of application numbers", examples=["ABA"])
    number: str = Field(
        min_length=1, max_length=40, pattern=STORABLE_TEXT_PATTERN, description="Act number", examples=["12/3"]
    )
    adopted: PlausibleDate = Field(examples=["2027-01-10"])
    registered: PlausibleDate | None = Field(
        None, description="Unless the act needs no registration", examples=["2027-01-17"]
    )
    registered_as: str | None = Field(
        None, min_length=1, max_length=40, pattern=STORABLE_TEXT_PATTERN, examples=["7001"]
    )
    since: PlausibleDate = Field(description="First day in force", examples=["2027-02-01"])
    zone: Annotated[str, AfterValidator(_validate_time_zone)] = Field("Asia/Almaty", max_length=40)
    also: tuple[Code, ...] = Field((), max_length=50, description="Other procedures of the same act, to copy as well")
    units: str | None = Field(
        None,
        max_length=10_000,
        description="The region's settlements, one per line, if the act has any; omit to keep the names",
        examples=["Ақсуат / Аксуат / Aksuat"],
    )
    only_own_units: bool = Field(
        False,
        description="Never keep the original's settlements. `units` is then required if a copied procedure uses any",
    )
    offices: dict[Code, OfficeNameInput] = Field({}, description="New names for the act's region-wide offices")
    values: ProcedureValues | None = Field(
        None, description="The region's own amounts, time limits, addresses and bank details"
    )
    also_values: dict[Code, ProcedureValues] = Field(
        {}, max_length=50, description="Like `values`, for each procedure in `also`, by its code"
    )

    @field_validator("registered")
    @classmethod
    def validate_registration_date(cls, day: date | None, info: ValidationInfo) -> date | None:
        if day and day < info.data.get("adopted", day):
            raise ActRegistrationDateBeforeAdoption
        return day

    @field_validator("since")
    @classmethod
    def validate_effective_date(cls, day: date, info: ValidationInfo) -> date:
        if day < info.data.get("adopted", day):
            raise ActEffectiveDateBeforeAdoption
        return day

    @field_validator("units")
    @classmethod
    def validate_settlement_list(cls, text: str | None) -> str | None:
        return text if text and parse_towns_and_villages(text) else None

    @model_validator(mode="after")
    def require_whole_registration(self) -> Self:
        if (self.registered is None) != (self.registered_as is None):
            raise ActRegistrationIncomplete().attach_to_field("/registered_as" if self.registered else "/registered")
        return self

    @property
    def provider_code(self) -> str:
        """The code of the service provider (government office), which is the legal act's code without the year."""
        return self.code.rstrip("0123456789").rstrip("-") or self.code


@published_as("AnnounceCall")
class AnnounceCallForApplications(Command):
    """Announce the period in which applications are accepted."""

    opens: PlausibleDatetime = Field(examples=["2031-03-03T09:00:00+05:00"])
    closes: PlausibleDatetime = Field(examples=["2031-03-14T17:59:00+05:00"])
    instead: Code | None = Field(None, description="Code of an earlier call to correct or move")
    tenge: (
        Annotated[Decimal, Field(gt=0, max_digits=17, decimal_places=2, examples=["3000000"]), PARSE_TENGE] | None
    ) = Field(None, description="The money that the winners share. If it is left out, a moved call keeps its money")
    code: Code | None = Field(
        None,
        description="The call's code, by default its opening day. A new code makes the call that replaces `instead` a "
        "separate one, with its own ranking and money",
    )


@published_as("SetFigure")
class SetStatutoryReferenceAmount(Command):
    """Request to set a statutory reference amount, such as the MCI, from a given day.

    It also names the legal source of the amount.
    """

    figure: Code = Field(examples=["mci"])
    tenge: Annotated[Decimal, Field(gt=0, max_digits=11, decimal_places=2, examples=["4325"]), PARSE_TENGE]
    since: PlausibleDate = Field(examples=["2026-01-01"])
    source: Annotated[NonEmptyInputText, Field(max_length=300)] = Field(examples=["Law on the republican budget"])
    change_confirmed: bool | None = Field(
        None, description="A person has confirmed a large change from the previous value"
    )
