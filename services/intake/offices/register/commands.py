"""Request models for listing and searching the register of cases. Search text is never sent in the URL."""

from typing import Literal

from pydantic import ConfigDict, Field

from services.intake.offices.register.filters import RegisterFilters
from services.intake.offices.search.commands import SearchText
from shared.pagination import Cursor, PageSize

RegisterSort = Literal["received", "due", "applicant"]


class SortedRegisterFilters(RegisterFilters):
    sort: RegisterSort = Field(
        "received", description="Newest first, earliest deadline first, or by name in the Kazakh alphabet"
    )


class RegisterPageParameters(SortedRegisterFilters):
    cursor: Cursor = None
    limit: PageSize = 50
    addresses: bool = Field(False, description="Add the address of each applicant who is named")


class SearchRegister(RegisterPageParameters):
    """A search in the register. It is sent in the request body, because it may name a person and URLs are logged."""

    model_config = ConfigDict(extra="forbid")

    sought: SearchText
