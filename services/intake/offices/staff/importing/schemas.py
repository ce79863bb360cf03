"""The response to importing a table of staff."""

from datetime import date
from typing import Literal

from pydantic import Field

from services.intake.offices.staff.schemas import OfficialListItem
from shared.web.table_uploads import TableAcceptedResponse


class ImportedOfficialResponse(OfficialListItem):
    """One person from an imported staff spreadsheet, with the name and all the roles that their account has now."""

    row: int = Field(description="The person's first row in the table")
    change: Literal["created", "updated", "unchanged"] = Field(description="`updated` means that a role was added")
    code: str | None = Field(description="A one-time code for setting a password, if this import issued one")
    code_until: date | None = Field(description="The day on which that code expires")
    has_password: bool
    name_differs: bool = Field(
        description="A citizen's account has a wholly different name, so it got no role or code, and `name` is null"
    )


class StaffImportResponse(TableAcceptedResponse):
    """The result of importing a staff spreadsheet: how many accounts were created, updated or unchanged, and each account."""

    created: int
    updated: int
    unchanged: int
    accounts: list[ImportedOfficialResponse] = Field(description="In the table's order")
