"""Response bodies about the delivery of notices."""

from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.notification.delivery.channels import ChannelOutcome
from services.notification.mail.domain import DeliveryChannel
from services.notification.tracking.notices import NoticeKind
from shared.case.delivery.record import NoticeWay

DeliveryState = Literal["delivered", "excused", "sending", "to-hand-over", "not-recorded"]


class TrackedNotice(BaseModel):
    """A message that starts a time limit or asks the applicant to act."""

    id: UUID = Field(description="The id of the message in the cabinet")
    kind: NoticeKind
    title: str
    sent_at: AwareDatetime
    outcomes: dict[DeliveryChannel, ChannelOutcome] = Field(description="An SMS is `accepted` until its report comes")


class NoticeDeliveryResponse(TrackedNotice):
    """A notice with the state of its delivery."""

    state: DeliveryState = Field(
        description="`excused`: an official recorded that the person refused it or was not found; `not-recorded`: no "
        "delivery is known, and none is awaited any more"
    )
    paper: str | None = Field(description="The API path of the PDF to hand over, if one is needed")
    way: NoticeWay | None
    delivered_at: AwareDatetime | None = Field(description="Of an official's record, only the day is known")
    due: AwareDatetime | None = Field(description="The applicant's deadline, while their reply is awaited")
    recorded_by: str | None = Field(description="The name of the official who recorded it")
    note: str | None
    is_decided_early: bool = Field(description="A standing decision was made before the time had run from the delivery")
    kept_because: str | None = Field(description="The head's reason to let that decision stand")
    sms_text: str | None = Field(description="Only in a demo, which sends no SMS")


class NoticeToHandOver(TrackedNotice):
    """A notice that has reached nobody, with the applicant's contacts."""

    paper: str = Field(description="The API path of the PDF to hand over")
    due: AwareDatetime | None = Field(description="The applicant's deadline if it is delivered today")
    application: UUID
    number: str
    applicant: str | None
    phone: str | None
    language: str
    address: str | None


class HandOverCount(BaseModel):
    count: int
