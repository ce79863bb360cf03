"""The request body with which an agency looks up a person's benefits. The IIN is in the body, because URLs are logged."""

from pydantic import Field

from shared.web.commands import Command
from shared.web.person_fields import IinOrBin


class LookUpPerson(Command):
    """An agency's request for the benefits and grants that one person had in one year."""

    number: IinOrBin
    year: int = Field(ge=1991, le=2999, strict=True, description="The calendar year of the help", examples=[2026])
