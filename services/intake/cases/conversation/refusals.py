"""Errors of the commands in a case's conversation."""

from shared.refusal import Forbidden, Refused


class OnlyOfficeRequestsDocuments(Forbidden):
    """An applicant's or an expert's message cannot ask for a document to be sent again. Only the office can ask for that."""

    field = "/document"


class MessageIsEmpty(Refused):
    """A message has neither a text nor a file."""

    status = 422
    field = "/text"


class DocumentNotRequested(Refused):
    """A document can be replaced only after the office has asked for it."""

    field = "/documents"


class NoConversationWithExpert(Refused):
    """An expert can ask only while the examination is under way, and the applicant can answer only after a question."""


class TooManyUnansweredMessages(Refused):
    """The applicant has reached the limit of unanswered messages (`messages`), and must wait for the office's reply."""

    param_names = ("messages",)
    is_temporary = True
