"""Verifies the certificate signatures embedded in a PDF document, offline and as of the day of signing."""

import hashlib
from base64 import b64encode
from collections.abc import Iterable, Iterator
from datetime import datetime
from io import BytesIO
from typing import NamedTuple

from pypdf import PdfReader
from pypdf.errors import PyPdfError

from shared.eds.der import ASN1_PARSE_ERRORS
from shared.eds.evidence import DigitalSignatureEvidence, RevocationListEvidence
from shared.eds.refusals import SignatureDoesNotMatchText
from shared.eds.verification import VerifiedSignature

PDF_END_MARKER = b"%%EOF"


class EmbeddedSignatures(NamedTuple):
    """The digital signatures in a PDF, each with the time at which its certificate was confirmed as not revoked.

    `covers_pages` is true if the signed text contains the digest of the document's pages (without the appended list of
    signers). It is false for old documents, which were signed before the system stored PDFs.

    `unconfirmed` holds the signatures whose revocation check could not be repeated, each with the time of that check and
    the digests of the revocation lists that are missing for it.
    """

    signatures: list[tuple[VerifiedSignature, datetime]]
    covers_pages: bool
    unconfirmed: list[tuple[VerifiedSignature, datetime, list[str]]]


def verify_embedded_signatures(file: bytes, revocation_lists: Iterable[bytes] = ()) -> EmbeddedSignatures:
    """Extract and verify the signatures embedded in a PDF.

    `revocation_lists` supplies, as DER, the revocation lists that the PDF refers to but that were too large to embed.
    Raise SignatureDoesNotMatchText if the signatures cannot be read, or the verification's own error if one is invalid.
    """
    try:
        attachments = {name: contents[0] for name, contents in PdfReader(BytesIO(file)).attachments.items()}
        text = attachments.get("text.json", b"").decode()
        indexes = sorted(int(name.removesuffix(".p7s")) for name in attachments if name.endswith(".p7s"))
        proofs = [_read_signature_evidence(attachments, index) for index in indexes]
    except (PyPdfError, *ASN1_PARSE_ERRORS) as error:
        raise SignatureDoesNotMatchText from error
    found = EmbeddedSignatures([], any(digest in text for digest in _iter_revision_digests(file)), [])
    embedded_lists = (content for name, content in attachments.items() if name.endswith(".crl"))
    lists = {hashlib.sha256(content).hexdigest(): content for content in (*embedded_lists, *revocation_lists)}
    for proof in proofs:
        if proof.crl and (missing := proof.crl.find_missing_revocation_list_digests(lists)):
            found.unconfirmed.append((*proof.verify_without_revocation_check(text), missing))
        else:
            found.signatures.append(proof.verify_at_signing_time(text, lists))
    return found


def _iter_revision_digests(file: bytes) -> Iterator[str]:
    """The signed file is the first revision, or a later one if an annex was joined to it."""
    digest = hashlib.sha256()
    for part in file.split(PDF_END_MARKER)[:-1]:
        digest.update(part + PDF_END_MARKER)
        yield digest.hexdigest()


def _read_signature_evidence(attachments: dict[str, bytes], index: int) -> DigitalSignatureEvidence:
    signature, issuer, answer, time_stamp_issuer = (
        b64encode(attachments.get(f"{index}.{extension}", b"")).decode()
        for extension in ("p7s", "cer", "ocsp", "tsa.cer")
    )
    crl = attachments.get(f"{index}.crl.json")
    return DigitalSignatureEvidence(
        signature=signature,
        issuer=issuer,
        answer=answer,
        text=attachments.get(f"{index}.json", b"").decode() or None,
        crl=RevocationListEvidence.model_validate_json(crl, strict=True).model_copy(update={"contents": {}})
        if crl
        else None,
        time_stamp_issuer=time_stamp_issuer or None,
    )
