"""Decides which result documents an application gets, and builds the exact text that is signed for each.

A signed text must stay reproducible for ever, so a format that has been used is never changed.
"""

from collections.abc import Mapping
from typing import Literal
from uuid import UUID

from pydantic import ConfigDict, Field

from shared.contracts.canonical import canonical, digest_of
from shared.contracts.common import Digest
from shared.contracts.sensitive import SensitiveModel, SensitiveText

COVER_LETTER_DOCUMENT_CODE = "cover-letter"
REFUSAL_DOCUMENT_CODE = "refusal"


class ResultDocumentData(SensitiveModel):
    """The data about a commission's decision that goes into an application's result documents.

    - `papers`: the codes of the result documents.
    - `amount`: the sum in tenge.
    - `protocol_digest`: the digest of the sitting's protocol (minutes).
    - `edition`: the digest of the edition of the regulation.
    - `files`: the digest of each document's stored file.
    - `explains_complaint`: whether the refusal or the extract says how to complain. It is not signed.
    """

    model_config = ConfigDict(frozen=True)

    application: UUID
    number: str
    papers: tuple[str, ...]
    outcome: Literal["granted", "refused"]
    body: str
    protocol_number: str
    protocol_digest: Digest
    title: SensitiveText
    amount: SensitiveText
    edition: Digest
    form: int = 1
    files: dict[str, Digest] = Field(default_factory=dict)
    explains_complaint: bool = False


def select_result_document_codes_to_prepare(document_codes: tuple[str, ...], outcome: str) -> tuple[str, ...]:
    """Return the codes of the result documents to prepare.

    If the application was refused, a refusal letter with reasons replaces all documents except the cover letter.
    """
    if outcome == "granted":
        return document_codes
    return tuple(
        dict.fromkeys(code if code == COVER_LETTER_DOCUMENT_CODE else REFUSAL_DOCUMENT_CODE for code in document_codes)
    )


def build_result_texts_to_sign(terms: ResultDocumentData, reasons: str | None) -> dict[str, str]:
    """Return the text to be signed (canonical JSON) for each result document, by document code.

    The cover letter's text contains the digests of the other texts. In format version 2 and later, each text refers to
    the document's stored file. The reasons for the decision then appear only in that file, not in the signed text.
    """
    texts_by_document = {
        code: canonical(_build_signed_document_content(terms, code, reasons))
        for code in terms.papers
        if code != COVER_LETTER_DOCUMENT_CODE
    }
    if COVER_LETTER_DOCUMENT_CODE in terms.papers:
        texts_by_document[COVER_LETTER_DOCUMENT_CODE] = canonical(
            {
                **_build_signed_document_header(terms, COVER_LETTER_DOCUMENT_CODE),
                "encloses": hash_document_texts(texts_by_document),
            }
        )
    return texts_by_document


def hash_document_texts(texts_by_document: Mapping[str, str]) -> dict[str, str]:
    """Return the SHA-256 digest of each document's text."""
    return {code: digest_of(text) for code, text in texts_by_document.items()}


def _build_signed_document_content(terms: ResultDocumentData, code: str, reasons: str | None) -> dict[str, object]:
    decision = terms.model_dump(
        mode="json", exclude={"application", "number", "papers", "form", "files", "explains_complaint"}
    )
    return {
        **_build_signed_document_header(terms, code),
        **decision,
        **({"reasons": reasons} if terms.form == 1 else {}),
    }


def _build_signed_document_header(terms: ResultDocumentData, code: str) -> dict[str, object]:
    header: dict[str, object] = {"paper": code, "application": str(terms.application), "number": terms.number}
    return header if terms.form == 1 else {**header, "file": terms.files[code]}
