"""Response bodies that list a procedure's amounts, time limits and other regional settings."""

from datetime import date
from typing import Any

from pydantic import BaseModel, Field


class ValueLineResponse(BaseModel):
    """One setting of a procedure, such as a benefit or a time limit, described in plain words in the caller's language."""

    title: str = Field(examples=["Low-income family"])
    says: str = Field(examples=["20 MCI, per family"])
    hint: str | None = Field(
        None, description="When a time limit starts, what an income threshold is based on, or a benefit's public text"
    )
    tenge: str | None = Field(None, description="The amount in tenge, if it can be calculated", examples=["86500.00"])
    findings: list[str] = Field([], description="The linter's findings about this value; they do not block publishing")


class ProcedureValuesResponse(BaseModel):
    """The amounts, income threshold, time limits, required documents and official details of a procedure's latest edition."""

    procedure: str = Field(examples=["abai-2027/hardship"])
    title: str
    amendable: bool = Field(description="False for an act that is built in or loaded from a folder")
    version: int | None = Field(description="Send it as `If-Match`, so that an amendment cannot overwrite a newer one")
    since: date = Field(description="The first day of this edition")
    for_list: bool = Field(description="Whether the benefits go to a list of people on a fixed day")
    has_calls: bool = Field(False, description="Whether applications are accepted only during a call")
    awards_sum: bool = Field(False, description="Whether a body grants a requested sum, so that a call can have money")
    has_contract: bool = Field(False, description="Whether the commission service has a sample contract for it")
    mci: str | None = Field(description="The monthly calculation index in tenge, if it is known", examples=["4325.00"])
    values: dict[str, Any] = Field(
        description="A `ProcedureValues`, as the takeover and an amendment accept it. A part that the procedure could"
        " have but lacks is null, and one that it cannot have is left out"
    )
    lines: dict[str, ValueLineResponse] = Field(description="By the value's place in `values`, such as `gives/cattle`")
    uncompared: dict[str, str] = Field(description="Titles of the parts that were copied and not yet compared, by code")
