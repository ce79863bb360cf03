"""The response to an imported table of people who died or moved away."""

from pydantic import BaseModel, Field

from shared.web.table_uploads import TableAcceptedResponse

MAX_STOPPED_PEOPLE_IN_RESPONSE = 1000


class StoppedPerson(BaseModel):
    """A person whose benefit was stopped by an uploaded table of people who died or moved away."""

    number: str
    name: str = Field(description="The recipient's name in the case, not the one in the table")


class RegistryImportResponse(TableAcceptedResponse):
    """The result of importing a table of people who died or moved away."""

    rows: int = Field(description="Number of people in the table, with or without a benefit")
    stopped: int = Field(description="Number of people who had a benefit stopped by this table")
    people: list[StoppedPerson] = Field(description=f"The first {MAX_STOPPED_PEOPLE_IN_RESPONSE} of those people")
