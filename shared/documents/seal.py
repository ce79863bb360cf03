"""The installation's seal on a paper: what was issued can be told from what somebody changed or made, without a network.

The seal is one more revision at the end of the file, made of the key and a signature over all that stands before. It must be
there to the byte as we would write it, so nothing can be added, and what an added revision would draw anew can't be.

Why: docs/decisions/0029-sign-issued-pdfs-with-the-installation-key.md
"""

import re

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from shared.documents.revisions import TRAILER_SEARCH_BYTES, UnrecognisedTrailer, build_revision, next_object_number
from shared.identity.digests import keyed_digest

SEAL_PATTERN = re.compile(
    rb"\n\d+ 0 obj\n<</Type/ReglamentSeal/Key<([0-9a-f]{64})>/Signature<([0-9a-f]{128})>>>\nendobj\n"
)


class SealMissing(Exception):
    """The file carries none: no installation issued it, or a program wrote it anew."""


class SealBroken(Exception):
    """The file isn't as it was issued."""


def public_key(secret: bytes) -> str:
    """By which anybody tells this installation's papers, in hexadecimal digits."""
    return _derive_private_key(secret).public_key().public_bytes_raw().hex()


def add_seal(pdf: bytes, secret: bytes) -> bytes:
    """`pdf`: as it was drawn; the same one gets the same seal."""
    return pdf + _build_seal_revision(pdf, public_key(secret), _derive_private_key(secret).sign(pdf).hex())


def verify_seal(file: bytes) -> str:
    """The public key of the installation that issued this very file. Raises NoSeal, Changed."""
    match = next(iter(SEAL_PATTERN.finditer(file, max(len(file) - TRAILER_SEARCH_BYTES, 0))), None)
    if match is None:
        raise SealMissing if b"/ReglamentSeal" not in file else SealBroken
    pdf, key, signature = file[: match.start()], match[1].decode(), match[2].decode()
    try:
        Ed25519PublicKey.from_public_bytes(bytes.fromhex(key)).verify(bytes.fromhex(signature), pdf)
    except InvalidSignature:
        raise SealBroken from None
    if file != pdf + _build_seal_revision(pdf, key, signature):
        raise SealBroken
    return key


def _derive_private_key(secret: bytes) -> Ed25519PrivateKey:
    return Ed25519PrivateKey.from_private_bytes(bytes.fromhex(keyed_digest(secret, "seal", "papers")))


def _build_seal_revision(pdf: bytes, key: str, signature: str) -> bytes:
    """A revision that adds an object to which nothing refers."""
    seal_object = f"<</Type/ReglamentSeal/Key<{key}>/Signature<{signature}>>>"
    try:
        return build_revision(pdf, {next_object_number(pdf): seal_object.encode()})
    except UnrecognisedTrailer:
        raise SealBroken from None
