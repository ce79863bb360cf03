"""The request body of the command that notifies the applicant."""

from pydantic import ConfigDict, Field

from services.notification.notice.domain import NoticeChannel
from shared.web.commands import Command, LegalDatetime, Signature


class NoticeGiven(Command):
    """Records how the applicant was notified. The text of the notice is derived from the case's events."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"channel": "paper"}]})

    channel: NoticeChannel = Field(description="`paper`: handed over or posted; `cabinet`: shown there only")
    at: LegalDatetime | None = Field(default=None, description="Legal time of the notice; default is now")
    signature: Signature | None = None
