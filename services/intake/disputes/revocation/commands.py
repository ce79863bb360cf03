"""Request bodies of the commands that revoke a grant."""

from pydantic import Field

from shared.web.commands import Command, PlausibleDatetime, Signature
from shared.web.hearing_routes import ObjectionAnswers
from shared.web.printed_text import PrintedText


class AnnounceRevocation(Command):
    """Tell the applicant that the grant is going to be cancelled. `reasons` says which documents are false, and why."""

    reasons: PrintedText
    told_at: PlausibleDatetime | None = Field(
        None, description="When a letter reaches the applicant, if that is later than today"
    )


class DropRevocation(Command):
    """End the hearing and leave the grant in force."""


class RevokeGrant(Command):
    """Cancel the grant after the hearing. The applicant reads `reasons` and `answers`."""

    reasons: PrintedText
    answers: ObjectionAnswers = Field({})
    signature: Signature | None = None
