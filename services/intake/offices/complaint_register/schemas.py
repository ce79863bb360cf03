"""Response schemas of the register of complaints."""

from datetime import datetime
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.offices.complaint_register.commands import ComplaintRegisterState
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.contracts.complaints import ComplaintSubject
from shared.identity.tokens import Caller
from shared.kernel.store.event_store import EventRow
from shared.pagination import Page
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language


class ComplaintRegisterRow(BaseModel):
    """One complaint. `applicant` is null for an operator and after an erasure."""

    id: UUID
    number: str
    about: ComplaintSubject
    application: UUID
    application_number: str
    applicant: str | None
    procedure: str
    procedure_title: str
    received_at: AwareDatetime
    filed_late: bool = Field(description="The complaint came after the time to complain")
    state: ComplaintRegisterState
    is_passed_on: bool
    ended_at: AwareDatetime | None
    due: AwareDatetime | None = Field(description="The deadline to pass it on or, after that, to answer it")
    overdue: bool = Field(description="The complaint is open, and `due` has passed")
    late: bool = Field(description="Any deadline of the complaint was missed")


class ComplaintRegisterPage(Page[ComplaintRegisterRow]):
    """A page of the register of complaints."""

    total: int = Field(description="The exact number of matching complaints on all pages")


class OverdueComplaints(BaseModel):
    count: int = Field(description="The complaints that match `overdue=true`")


def build_complaint_register_row(
    row: EventRow, edition: RegulationEdition, reader: Caller, now: datetime, language: Language
) -> ComplaintRegisterRow:
    zone = edition.provider_calendar.zone
    is_readable = can_read_case_part(reader, CasePart.SUMMARY, CaseAccessScope(row["provider"], row["offices"]))
    return ComplaintRegisterRow(
        **{name: row[name] for name in ("id", "procedure", "filed_late", "state", "is_passed_on")},
        **{name: row[name] and row[name].astimezone(zone) for name in ("received_at", "ended_at", "due")},
        number=row["complaint_number"],
        about=row["complaint_about"],
        application=row["subject"],
        application_number=row["number"],
        applicant=row["applicant"] if is_readable else None,
        procedure_title=getattr(get_display_names(edition).short, language),
        overdue=row["due"] is not None and row["due"] < now,
        late=row["late_after"] is not None and row["late_after"] < now,
    )
