"""Response schema for executors' absences."""

from datetime import date
from uuid import UUID

from pydantic import BaseModel

from shared.contracts.schema_names import published_as


@published_as("AbsenceShown")
class ExecutorAbsenceResponse(BaseModel):
    deputy: UUID
    since: date
    until: date
