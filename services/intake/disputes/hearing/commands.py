"""Request bodies of the applicant's commands in a hearing."""

from uuid import UUID

from pydantic import Field

from services.intake.cases.application.commands import ScanDigest
from services.intake.cases.conversation.commands import MessageInputText
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT
from shared.web.commands import BackdatableCommand


class HearingReply(BackdatableCommand):
    """Base class of an applicant's replies to an announced refusal.

    A clerk who enters the reply must attach a scan of it and may set its time in `at`. An applicant's `at` is ignored.
    """

    scans: tuple[ScanDigest, ...] = Field(
        (), max_length=MAX_FILES_PER_DOCUMENT, description="Files uploaded to `/applications/{application}/documents`"
    )


class ObjectToRefusal(HearingReply):
    """Object to the announced refusal with a text, with scans, or with both."""

    text: MessageInputText | None = None


class WaiveHearing(HearingReply):
    """The applicant's request to skip the hearing, so that the office may decide without waiting for objections."""

    announcement: UUID | None = Field(
        None, description="The announcement that the applicant has read. The command fails if a later one exists"
    )
