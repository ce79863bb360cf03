"""Request bodies of the commands in a case's conversation."""

from typing import Annotated

from pydantic import BeforeValidator, Field

from services.intake.cases.application.commands import ProcedureDefinedCode, ScanDigest, SubmittedDocumentInput
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT
from shared.texts.pasted import trim_invisible_characters_at_ends
from shared.web.commands import STORABLE_TEXT_PATTERN, Command

MAX_MESSAGE_CHARACTERS = 4000

MessageInputText = Annotated[
    str,
    Field(max_length=MAX_MESSAGE_CHARACTERS, pattern=STORABLE_TEXT_PATTERN, examples=["Шешім қашан болады?"]),
    BeforeValidator(trim_invisible_characters_at_ends),
    # A browser counts a line break as one character, and sends it as two.
    BeforeValidator(lambda text: text.replace("\r\n", "\n") if isinstance(text, str) else text),
]


class PostMessage(Command):
    """Send a message in a case, from the applicant to the office or from the office to the applicant."""

    text: MessageInputText = Field("", description="It may be empty if there are `scans`")
    scans: tuple[ScanDigest, ...] = Field(
        (),
        max_length=MAX_FILES_PER_DOCUMENT,
        description="Digests from `POST /applications/{application}/documents`. The files replace no document",
    )
    document: ProcedureDefinedCode | None = Field(
        None, description="Only for officials: the code of a document that the applicant should send again"
    )
    with_expert: bool | None = Field(
        None,
        description="True for an expert's question and for the applicant's answer to it. If omitted, an applicant's "
        "message that directly follows such a question is its answer",
    )


class ReplaceDocuments(Command):
    """Request to resubmit some or all of the documents that the office asked the applicant to send again."""

    documents: tuple[SubmittedDocumentInput, ...] = Field(min_length=1, max_length=100)


class AddNote(Command):
    """Leave a note for colleagues. The applicant never sees it."""

    text: MessageInputText = Field(min_length=1)
