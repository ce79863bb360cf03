"""Integration events about the conversation between an applicant and the office, and about the scans in a case.

Intake publishes them whichever service is responsible for the case. They complete no step and move no deadline.
"""

from typing import Literal

from shared.contracts.common import CaseFact, Digest, PublicFact
from shared.contracts.intake import Document
from shared.contracts.personal import Personal

MessageSender = Literal["applicant", "office"]


class MessagePosted(CaseFact):
    """The applicant or an official wrote a message in the case.

    `document` is the code of a document that the office asks the applicant to send again. `with_expert` marks an
    expert's question, whose sender is `office`, and the applicant's answer to it. Intake stores the `scans`.
    """

    sender: MessageSender
    text: Personal
    document: str | None = None
    with_expert: bool = False
    scans: tuple[Digest, ...] = ()


class DocumentReplaced(CaseFact):
    """Documents that the office had asked for were sent again. Each replaces the earlier one with the same code."""

    documents: tuple[Document, ...]
    handed_in_through: Literal["cabinet", "chancellery"]


class DocumentRemoved(CaseFact):
    """An official removed a file that was attached to the case by mistake. It can no longer be downloaded."""

    digest: Digest
    reason: Personal


class FileUploaded(PublicFact):
    """Intake has stored a file that a command to another service may attach to a case.

    The event's subject is derived from the file's owner and digest, and names neither.
    """
