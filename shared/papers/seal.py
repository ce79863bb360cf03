"""The installation's seal on a paper: what was issued can be told from what somebody changed or made, without a network.

The seal is one more revision at the end of the file, made of the key and a signature over all that stands before. It must be
there to the byte as we would write it, so nothing can be added, and what an added revision would draw anew can't be.

Why: docs/decisions/0029-sign-issued-pdfs-with-the-installation-key.md
"""

import re

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from shared.identity.digests import keyed_digest
from shared.papers.revisions import LONGEST, NotOurs, next_number, revision

SEAL = re.compile(rb"\n\d+ 0 obj\n<</Type/ReglamentSeal/Key<([0-9a-f]{64})>/Signature<([0-9a-f]{128})>>>\nendobj\n")


class NoSeal(Exception):
    """The file carries none: no installation issued it, or a program wrote it anew."""


class Changed(Exception):
    """The file isn't as it was issued."""


def public_key(secret: bytes) -> str:
    """By which anybody tells this installation's papers, in hexadecimal digits."""
    return _key(secret).public_key().public_bytes_raw().hex()


def sealed(pdf: bytes, secret: bytes) -> bytes:
    """`pdf`: as it was drawn; the same one gets the same seal."""
    return pdf + _seal(pdf, public_key(secret), _key(secret).sign(pdf).hex())


def issuer_of(file: bytes) -> str:
    """The public key of the installation that issued this very file. Raises NoSeal, Changed."""
    found = next(iter(SEAL.finditer(file, max(len(file) - LONGEST, 0))), None)
    if found is None:
        raise NoSeal if b"/ReglamentSeal" not in file else Changed
    pdf, key, signature = file[: found.start()], found[1].decode(), found[2].decode()
    try:
        Ed25519PublicKey.from_public_bytes(bytes.fromhex(key)).verify(bytes.fromhex(signature), pdf)
    except InvalidSignature:
        raise Changed from None
    if file != pdf + _seal(pdf, key, signature):
        raise Changed
    return key


def _key(secret: bytes) -> Ed25519PrivateKey:
    return Ed25519PrivateKey.from_private_bytes(bytes.fromhex(keyed_digest(secret, "seal", "papers")))


def _seal(pdf: bytes, key: str, signature: str) -> bytes:
    """A revision that adds an object to which nothing refers."""
    said = f"<</Type/ReglamentSeal/Key<{key}>/Signature<{signature}>>>"
    try:
        return revision(pdf, {next_number(pdf): said.encode()})
    except NotOurs:
        raise Changed from None
