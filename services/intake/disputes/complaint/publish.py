"""Translate a complaint's domain events into integration events."""

from collections.abc import Iterator

from services.intake.disputes.complaint.domain import Complaint
from shared.contracts.common import PublicFact
from shared.contracts.complaints import (
    ComplaintDecided,
    ComplaintDecisionRetracted,
    ComplaintExtended,
    ComplaintPassedOn,
    ComplaintRegistered,
)
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def complaint_event_to_integration_events(
    event: DomainEvent, complaint: Complaint, _: UnitOfWork
) -> Iterator[tuple[str, PublicFact]]:
    return ((str(complaint.application), published) for published in _translate(event, complaint))


def _translate(event: DomainEvent, aggregate: Complaint) -> Iterator[PublicFact]:
    complaint = aggregate.complaint
    match event:
        case Complaint.ComplaintFiled(filing=filing, deadlines=deadlines, at=at):
            late = filing.complain_by is not None and filing.received_at > filing.complain_by
            yield ComplaintRegistered(
                happened_at=at, complaint=complaint, late=late, covers_chain=True, **dict(filing), **dict(deadlines)
            )
        case Complaint.SentToHigherBody(to=to, at=at):
            yield ComplaintPassedOn(happened_at=at, complaint=complaint, to=to)
        case Complaint.AnswerTimeExtended(reason=reason, answer_by=answer_by, because=because, at=at):
            yield ComplaintExtended(
                happened_at=at, complaint=complaint, reason=reason, answer_by=answer_by, answer_because=because
            )
        case Complaint.DecisionRecorded(decision=decision, at=at):
            yield ComplaintDecided(happened_at=at, complaint=complaint, about=aggregate.about, **dict(decision))
        case Complaint.DecisionRetracted(ordinal=ordinal, reason=reason, at=at):
            yield ComplaintDecisionRetracted(happened_at=at, complaint=complaint, ordinal=ordinal, reason=reason)
