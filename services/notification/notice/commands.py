"""The request body of the command that notifies the applicant."""

from pydantic import ConfigDict, Field

from services.notification.notice.domain import NoticeChannel
from shared.contracts.schema_names import published_as
from shared.web.commands import Command, PlausibleDatetime, Signature


@published_as("NoticeGiven")
class RecordApplicantNotification(Command):
    """Records how the applicant was notified. The text of the notice is derived from the case's events."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"channel": "paper"}]})

    channel: NoticeChannel = Field(description="`paper`: handed over or posted; `cabinet`: shown there only")
    at: PlausibleDatetime | None = Field(default=None, description="Legal time of the notice; default is now")
    signature: Signature | None = None
