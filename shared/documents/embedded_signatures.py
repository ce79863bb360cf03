"""Verifies the certificate signatures embedded in a PDF document, offline and as of the day of signing."""

import hashlib
from base64 import b64encode
from datetime import datetime
from io import BytesIO
from typing import NamedTuple

from pypdf import PdfReader
from pypdf.errors import PyPdfError

from shared.eds.certificates import ASN1_PARSE_ERRORS
from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.refusals import SignatureDoesNotMatchText
from shared.eds.verification import VerifiedSignature

PDF_END_MARKER = b"%%EOF"


class EmbeddedSignatures(NamedTuple):
    """The digital signatures in a PDF, each with the time at which the certificate authority confirmed the certificate.

    `covers_pages` is true if the signed text contains the digest of the document's pages (without the appended list of
    signers). It is false for old documents, which were signed before the system stored PDFs.
    """

    signatures: list[tuple[VerifiedSignature, datetime]]
    covers_pages: bool


def verify_embedded_signatures(file: bytes) -> EmbeddedSignatures:
    """Extract and verify the signatures embedded in a PDF.

    Raise SignatureDoesNotMatchText if they cannot be read, or the verification's own error if one is invalid.
    """
    try:
        attachments = {name: contents[0] for name, contents in PdfReader(BytesIO(file)).attachments.items()}
        text = attachments.get("text.json", b"").decode()
        indexes = sorted(int(name.removesuffix(".p7s")) for name in attachments if name.endswith(".p7s"))
        proofs = [_read_signature_evidence(attachments, index) for index in indexes]
    except (PyPdfError, *ASN1_PARSE_ERRORS) as error:
        raise SignatureDoesNotMatchText from error
    pages = file.partition(PDF_END_MARKER)[0] + PDF_END_MARKER
    return EmbeddedSignatures(
        [proof.verify_at_signing_time(text) for proof in proofs], hashlib.sha256(pages).hexdigest() in text
    )


def _read_signature_evidence(attachments: dict[str, bytes], index: int) -> DigitalSignatureEvidence:
    signature, issuer, answer = (
        b64encode(attachments[f"{index}.{extension}"]).decode() for extension in ("p7s", "cer", "ocsp")
    )
    return DigitalSignatureEvidence(
        signature=signature, issuer=issuer, answer=answer, text=attachments.get(f"{index}.json", b"").decode() or None
    )
