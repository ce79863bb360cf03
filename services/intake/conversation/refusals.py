"""Errors of the commands in a case's conversation."""

from shared.refusal import Forbidden, Refused


class OnlyOfficeRequestsDocuments(Forbidden):
    """Only the office can ask for a document to be sent again, but an applicant's message tried to."""

    field = "/document"


class DocumentNotRequested(Refused):
    """A document can be replaced only after the office has asked for it."""

    field = "/documents"


class TooManyUnansweredMessages(Refused):
    """The applicant has written `messages` messages in a row, and must wait for an answer."""

    param_names = ("messages",)
    is_temporary = True
