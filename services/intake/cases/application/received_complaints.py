"""Complaints that arrived while intake lacked other services' events, and so could not tell what they contest.

Such a complaint keeps its time of receipt, and `disputes/complaint/registering.py` registers it later.
"""

from datetime import datetime
from uuid import UUID, uuid5

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.cases.application.domain import ApplicantRequestChannel
from shared.contracts.complaints import ComplaintSubject
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


class ComplaintRequest(BaseModel):
    """A complaint as it was handed in, before its subject is matched with a decision."""

    model_config = ConfigDict(frozen=True)

    about: ComplaintSubject | None
    reduction: UUID | None
    text: Personal | None
    scans: tuple[str, ...]
    handed_in_through: ApplicantRequestChannel
    received_at: datetime


class ReceivedComplaint(Aggregate):
    """`refusal` is the code of the error for which it could not be registered."""

    class ComplaintStored(Aggregate.Created):
        application: UUID
        ordinal: int
        request: ComplaintRequest

    class ComplaintSettled(Aggregate.Event):
        refusal: str | None

    @staticmethod
    def create_id(application: UUID, ordinal: int) -> str:
        return f"received-complaint:{application}:{ordinal}"

    @event(ComplaintStored)
    def __init__(self, application: UUID, ordinal: int, request: ComplaintRequest) -> None:
        self.complaint = uuid5(application, f"received-complaint-{ordinal}")
        self.request = request
        self.is_waiting = True
        self.refusal: str | None = None

    @event(ComplaintSettled)
    def settle(self, refusal: str | None) -> None:
        self.is_waiting = False
        self.refusal = refusal

    @property
    def is_registered(self) -> bool:
        return not self.is_waiting and self.refusal is None


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "received-complaint.stored": ReceivedComplaint.ComplaintStored,
    "received-complaint.settled": ReceivedComplaint.ComplaintSettled,
}


async def load_received_complaints(work: UnitOfWork, application: UUID) -> list[ReceivedComplaint]:
    """Return them oldest first. Most cases have none."""
    found: list[ReceivedComplaint] = []
    while one := await work.find_aggregate(ReceivedComplaint, ReceivedComplaint.create_id(application, len(found) + 1)):
        found.append(one)
    return found
