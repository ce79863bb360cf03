"""The signatures by certificate that a paper encloses, each judged as of its day and without a network."""

import hashlib
from base64 import b64encode
from datetime import datetime
from io import BytesIO
from typing import NamedTuple

from pypdf import PdfReader
from pypdf.errors import PyPdfError

from shared.eds.certificates import PARSE_ERRORS
from shared.eds.evidence import Evidence
from shared.eds.refusals import SignatureBroken
from shared.eds.verification import VerifiedSignature

PDF_END_MARKER = b"%%EOF"


class EmbeddedSignatures(NamedTuple):
    """Who signed, and when the authority vouched for them. `names_pages`: whether what they signed names the pages before the
    sheet; texts from before papers were kept don't."""

    signatures: list[tuple[VerifiedSignature, datetime]]
    covers_pages: bool


def verify_embedded_signatures(file: bytes) -> EmbeddedSignatures:
    """Raises what `Evidence.as_of_its_day` refuses with."""
    try:
        attachments = {name: contents[0] for name, contents in PdfReader(BytesIO(file)).attachments.items()}
        text = attachments.get("text.json", b"").decode()
        indexes = sorted(int(name.removesuffix(".p7s")) for name in attachments if name.endswith(".p7s"))
        proofs = [_read_evidence(attachments, index) for index in indexes]
    except (PyPdfError, *PARSE_ERRORS) as error:
        raise SignatureBroken from error
    pages = file.partition(PDF_END_MARKER)[0] + PDF_END_MARKER
    return EmbeddedSignatures(
        [proof.verify_as_of_signing(text) for proof in proofs], hashlib.sha256(pages).hexdigest() in text
    )


def _read_evidence(attachments: dict[str, bytes], index: int) -> Evidence:
    signature, issuer, answer = (
        b64encode(attachments[f"{index}.{extension}"]).decode() for extension in ("p7s", "cer", "ocsp")
    )
    return Evidence(
        signature=signature, issuer=issuer, answer=answer, text=attachments.get(f"{index}.json", b"").decode() or None
    )
