"""Request bodies of the commands that record an executor's absence and return."""

from uuid import UUID

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.procedure.basics import Code
from shared.web.commands import Command, InputDate


@published_as("RecordAbsence")
class RecordExecutorAbsence(Command):
    provider: Code = Field(examples=["karaganda-region"])
    deputy: UUID = Field(description="Another executor of the same provider")
    since: InputDate = Field(description="First day away", examples=["2019-12-02"])
    until: InputDate = Field(description="First day back", examples=["2019-12-09"])


@published_as("RecordReturn")
class RecordExecutorReturn(Command):
    """Request to record that an absent executor (the official who handles cases) came back to work early."""

    provider: Code = Field(examples=["karaganda-region"])
    day: InputDate = Field(description="First day back", examples=["2019-12-05"])
