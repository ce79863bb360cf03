"""The ApplicantNotice aggregate: a formal notice that tells the applicant the outcome of a step."""

from datetime import datetime
from typing import Literal
from uuid import UUID, uuid5

from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate, DomainEvent

NoticeChannel = Literal["cabinet", "paper"]
NOTICE_ID_NAMESPACE = UUID("6f1f6f53-4d0a-5a58-9d55-3f0c41a6b0c5")


def derive_notice_id(application: UUID, step: str, rests_on: tuple[UUID, ...]) -> UUID:
    """Derive a notice's id from its procedure step and the events that it announces, so that it is never sent twice."""
    return uuid5(NOTICE_ID_NAMESPACE, "/".join([str(application), step, *sorted(map(str, rests_on))]))


class ApplicantNotice(Aggregate):
    """One notice to the applicant, sent in one step of one application."""

    class Sent(Aggregate.Created):
        notice: UUID
        application: UUID
        step: str
        outcome: str
        template: str
        channel: NoticeChannel
        at: datetime
        explains_complaint: bool = False
        awaits_hand_over: bool = False

    @staticmethod
    def create_id(notice: UUID) -> str:
        return f"notice:{notice}"

    @event(Sent)
    def __init__(
        self,
        notice: UUID,
        application: UUID,
        step: str,
        outcome: str,
        template: str,
        channel: NoticeChannel,
        at: datetime,
        explains_complaint: bool = False,
        awaits_hand_over: bool = False,
    ) -> None:
        self.notice, self.application, self.step = notice, application, step
        self.outcome, self.template, self.channel, self.at = outcome, template, channel, at
        self.explains_complaint = explains_complaint
        self.awaits_hand_over = awaits_hand_over


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {"notice.sent": ApplicantNotice.Sent}
