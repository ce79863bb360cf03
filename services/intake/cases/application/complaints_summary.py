"""Summarise a case's complaints for the API: how many were filed, and the applicant's deadlines for complaining."""

from datetime import date

from pydantic import BaseModel, Field

from services.intake.cases.application.old_notices import load_old_notices
from services.intake.cases.application.received_complaints import load_received_complaints
from shared.case.case import Case
from shared.case.disputes.complaints import list_complaints
from shared.case.disputes.grievances import list_contestable_decisions
from shared.contracts.complaints import ComplaintSubject
from shared.kernel.commands.unit_of_work import UnitOfWork


class ComplaintsSummaryResponse(BaseModel):
    registered: int = Field(description="The number of complaints. `GET …/complaints` lists them")
    unregistered: int = Field(description="The number of complaints that were received, but have no number")
    last_days: dict[ComplaintSubject, date] = Field(
        description="The last day to complain about the decision, a stop and the latest reduction, if known"
    )


async def load_complaints_summary(work: UnitOfWork, case: Case) -> ComplaintsSummaryResponse | None:
    """Return the case's number of complaints and the last days to complain, or None if it has neither."""
    acts = list_contestable_decisions(case, await load_old_notices(work, case))
    registered = len(list_complaints(case))
    last_days = {act.about: case.calendar.to_local_date(act.complain_by) for act in reversed(acts) if act.complain_by}
    unregistered = sum(not one.is_registered for one in await load_received_complaints(work, case.application))
    if not (registered or unregistered or last_days):
        return None
    return ComplaintsSummaryResponse(registered=registered, unregistered=unregistered, last_days=last_days)
