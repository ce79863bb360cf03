"""Integration events that take a case's signed result to the applicant by e-mail.

Only the notification service sends e-mail, and only the service that issued a document has its file. So notification
orders a copy, and the issuer answers with the encrypted files.
"""

from typing import Literal
from uuid import UUID

from shared.contracts.common import CaseFact, PublicFact
from shared.contracts.personal import Personal

ResultIssuer = Literal["intake", "commission", "notification"]


class ResultByEmailChosen(CaseFact):
    """The applicant asked for the signed result by e-mail, or took that request back."""

    wanted: bool


class ResultCopyOrdered(CaseFact):
    """The service `issuer` is asked to publish an ended case's result documents, to be e-mailed to the applicant.

    `choice` is the id of the applicant's request. `files` is the subject under which the files are published.
    """

    choice: UUID
    issuer: ResultIssuer
    files: UUID


class ResultFileCopied(PublicFact):
    """One chunk of a case's result documents, sent to the notification service to be e-mailed.

    The event's `subject` is `ResultCopyOrdered.files`, so loading a case never reads the chunks.

    - `document`: the kind of document. Its parts are joined in the order of their events.
    - `content`: the part's bytes in base64. It is null if the result is too large to be e-mailed.
    - `parts`: the number of events in the whole copy.
    """

    document: str
    content: Personal | None
    parts: int
