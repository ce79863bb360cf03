"""Response schema for executors' absences."""

from datetime import date
from uuid import UUID

from pydantic import BaseModel


class AbsenceShown(BaseModel):
    deputy: UUID
    since: date
    until: date
