"""Errors of the commands in a case's conversation."""

from shared.refusal import Forbidden, Refused


class OnlyOfficeRequestsDocuments(Forbidden):
    """An applicant's message cannot ask for a document to be sent again. Only the office can ask for that."""

    field = "/document"


class DocumentNotRequested(Refused):
    """A document can be replaced only after the office has asked for it."""

    field = "/documents"


class TooManyUnansweredMessages(Refused):
    """The applicant cannot send another message until the office answers, having sent `messages` in a row."""

    param_names = ("messages",)
    is_temporary = True
