"""Request bodies for recording and finding applications that were not accepted because documents were missing."""

from typing import Annotated

from pydantic import Field

from services.intake.cases.application.commands import NameConfirmation, ProcedureDefinedCode
from shared.pagination import Cursor
from shared.web.commands import Command, NonEmptyInputText
from shared.web.person_fields import IinOrBin, NameText
from shared.web.printed_text import PRINTABLE_TEXT_VALIDATOR


class TurnAwayPackage(Command):
    """Record that a clerk did not accept an application, because the listed documents were missing."""

    procedure: str = Field(max_length=130, examples=["karaganda-2019/new-business-ideas"])
    number: IinOrBin
    name: NameText
    missing: tuple[ProcedureDefinedCode, ...] = Field(min_length=1, max_length=100, examples=[["business-plan"]])
    note: Annotated[NonEmptyInputText, Field(max_length=2000), PRINTABLE_TEXT_VALIDATOR] | None = None
    same_person: NameConfirmation = None


class ListMissingDocuments(Command):
    """Ask for the written list of the required documents that a draft application lacks."""


class SearchIncompletePackages(Command):
    """Find a person's applications that were not accepted because documents were missing.

    The person's identification number (IIN or BIN) is sent in the body, because proxies and browsers store URLs.
    """

    number: IinOrBin
    cursor: Cursor = None
