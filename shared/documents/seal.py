"""The installation's seal: an Ed25519 signature on a PDF, by which forged or changed documents can be detected offline.

The seal is a final PDF revision with the public key and a signature over all preceding bytes. Verification requires
that revision to match byte for byte, so nothing can be appended and no later revision can change the pages.

See docs/decisions/0029-sign-issued-pdfs-with-the-installation-key.md.
"""

import re

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from shared.documents.revisions import (
    PDF_TRAILER_SEARCH_BYTES,
    UnrecognisedPdfTrailer,
    build_pdf_incremental_update,
    get_next_pdf_object_number,
)
from shared.identity.digests import compute_keyed_digest

PDF_SYSTEM_SIGNATURE_PATTERN = re.compile(
    rb"\n\d+ 0 obj\n<</Type/ReglamentSeal/Key<([0-9a-f]{64})>/Signature<([0-9a-f]{128})>>>\nendobj\n"
)


class PdfSystemSignatureMissing(Exception):
    """The PDF has no seal (the system's digital signature): Reglament did not issue it, or another program rewrote
    it.
    """


class PdfChangedAfterSigning(Exception):
    """The PDF was changed after it was issued."""


def choose_seal_secret(secret: bytes, *, is_copy: bool) -> bytes:
    """A copy for trials has its original's secret, but the original must not call the copy's documents genuine."""
    return secret + b"copy" if is_copy else secret


def derive_pdf_signing_public_key(secret: bytes) -> str:
    """Return the installation's public key in hexadecimal.

    Anyone can use it to recognise this installation's documents.
    """
    return _derive_private_key(secret).public_key().public_bytes_raw().hex()


def add_system_signature_to_pdf(pdf: bytes, secret: bytes) -> bytes:
    """Append this installation's seal (a digital signature) to a rendered PDF. The same PDF always gets the same
    seal.
    """
    return pdf + _build_pdf_update_with_signature(
        pdf, derive_pdf_signing_public_key(secret), _derive_private_key(secret).sign(pdf).hex()
    )


def verify_pdf_system_signature(file: bytes) -> str:
    """Verify the PDF's seal (a digital signature) and return the public key of the installation that issued the PDF.

    Raise PdfSystemSignatureMissing or PdfChangedAfterSigning.
    """
    match = next(iter(PDF_SYSTEM_SIGNATURE_PATTERN.finditer(file, max(len(file) - PDF_TRAILER_SEARCH_BYTES, 0))), None)
    if match is None:
        raise PdfSystemSignatureMissing if b"/ReglamentSeal" not in file else PdfChangedAfterSigning
    pdf, key, signature = file[: match.start()], match[1].decode(), match[2].decode()
    try:
        Ed25519PublicKey.from_public_bytes(bytes.fromhex(key)).verify(bytes.fromhex(signature), pdf)
    except InvalidSignature:
        raise PdfChangedAfterSigning from None
    if file != pdf + _build_pdf_update_with_signature(pdf, key, signature):
        raise PdfChangedAfterSigning
    return key


def _derive_private_key(secret: bytes) -> Ed25519PrivateKey:
    return Ed25519PrivateKey.from_private_bytes(bytes.fromhex(compute_keyed_digest(secret, "seal", "papers")))


def _build_pdf_update_with_signature(pdf: bytes, key: str, signature: str) -> bytes:
    """Build the incremental PDF update that holds the seal (a digital signature) in an unreferenced PDF object."""
    seal_object = f"<</Type/ReglamentSeal/Key<{key}>/Signature<{signature}>>>"
    try:
        return build_pdf_incremental_update(pdf, {get_next_pdf_object_number(pdf): seal_object.encode()})
    except UnrecognisedPdfTrailer:
        raise PdfChangedAfterSigning from None
