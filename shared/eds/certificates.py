"""Certificates of the National Certification Centre's form: whose one is, what its key signed, and who issued it."""

import re
from base64 import b64decode
from codecs import BOM_UTF8
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import Any, NamedTuple

from asn1crypto import core, pem, x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.serialization import load_der_public_key

from shared.eds import gost

DER = b"\x30"
"""How its bytes begin; in base 64 that is an M."""
GOST = "1.2.398.3.10.1.1.2.2"
"""The kind of key, 34.10-2015 with 512 bits; also as the beginning of longer names."""
SPEAKS_FOR_ALL = ("1.2.398.3.3.4.1.2.1", "1.2.398.3.3.4.1.2.2")
"""The organisation's first head, and whoever has the right to sign for it."""
HASHES: dict[str, type[hashes.HashAlgorithm]] = {
    "sha256": hashes.SHA256,
    "sha384": hashes.SHA384,
    "sha512": hashes.SHA512,
}
UNREADABLE = (ValueError, TypeError, KeyError, IndexError, AttributeError, OverflowError, UnsupportedAlgorithm)
"""What reading raises where bytes aren't of the kind that is expected."""


class Holder(NamedTuple):
    """Whose a certificate is. `bin`: of the organisation for which it was given; `decides`: whether they sign for all of it."""

    name: str
    iin: str | None
    bin: str | None
    organisation: str | None
    decides: bool


@dataclass(frozen=True)
class Certificate:
    """`der`: its bytes. Whatever reads them may raise what is UNREADABLE."""

    der: bytes

    @classmethod
    def of_file(cls, content: bytes) -> list["Certificate"]:
        """All that it has. Raises ValueError."""
        try:
            found = [cls(der) for der in unpacked(content)]
            _ = [(one.holder, one.term) for one in found]
        except UNREADABLE:
            raise ValueError("this is no certificate") from None
        return found

    def __reduce__(self) -> tuple[type["Certificate"], tuple[bytes]]:
        """What was read of it stays in the process that read it."""
        return Certificate, (self.der,)

    @cached_property
    def said(self) -> Any:
        return x509.Certificate.load(self.der, strict=True)

    @property
    def term(self) -> tuple[datetime, datetime]:
        return self.said.not_valid_before, self.said.not_valid_after

    def in_term(self, at: datetime) -> bool:
        since, until = self.term
        return since <= at <= until

    @property
    def key(self) -> bytes:
        """The public one, as its kind writes it."""
        return bytes(self._info[1].contents[1:])

    @property
    def serial(self) -> int:
        return int(self.said.serial_number)

    @property
    def signs(self) -> bool:
        """Whether its key is for signatures that can't be denied later, and not for log-in alone."""
        usage = self.said.key_usage_value
        return usage is not None and "non_repudiation" in usage.native

    def has(self, extension: str) -> bool:
        return any(each["extn_id"].dotted == extension for each in self.said["tbs_certificate"]["extensions"])

    @property
    def answers(self) -> bool:
        """Whether it was given to answer whether others were revoked."""
        return "ocsp_signing" in self._purposes

    @cached_property
    def holder(self) -> Holder:
        subject = self.said.subject.native
        units = subject.get("organizational_unit_name", [])
        numbers = [subject.get("serial_number", ""), *([units] if isinstance(units, str) else units)]
        return Holder(
            name=subject.get("common_name") or subject.get("organization_name") or "",
            iin=_number("IIN", numbers),
            bin=_number("BIN", numbers),
            organisation=subject.get("organization_name"),
            decides=any(purpose in SPEAKS_FOR_ALL for purpose in self._purposes),
        )

    def signed(self, content: bytes, signature: bytes, digest: str) -> bool:
        """Whether its key signed this. `digest`: by which hash, where the key itself doesn't say it."""
        if self.is_gost:
            return gost.verify(core.OctetString.load(self.key).native, content, signature)
        key = load_der_public_key(self._info.dump())
        if not isinstance(key, rsa.RSAPublicKey):
            return False
        try:
            key.verify(signature, content, padding.PKCS1v15(), HASHES[digest]())
        except InvalidSignature:
            return False
        return True

    def issued(self, other: "Certificate") -> bool:
        """Whether its holder vouches for the other."""
        body, algorithm = other.said["tbs_certificate"], other.said["signature_algorithm"]
        named = self.said.subject == other.said.issuer
        return named and self.signed(body.dump(), other.said["signature_value"].native, hash_of(algorithm))

    @property
    def is_gost(self) -> bool:
        return bool(core.Sequence.load(self._info[0].dump())[0].dotted.startswith(GOST))

    @cached_property
    def _info(self) -> Any:
        """The key with its kind, not opened further: the library does that for the kinds alone that it knows."""
        return core.Sequence.load(self.said["tbs_certificate"]["subject_public_key_info"].dump())

    @property
    def _purposes(self) -> list[str]:
        usage = self.said.extended_key_usage_value
        return list(usage.native) if usage is not None else []


def unpacked(content: bytes) -> list[bytes]:
    """From DER, PEM or base 64 alone, also as Notepad saves them; never none. Raises ValueError."""
    if content.startswith(DER):
        return [content]
    text = content.removeprefix(BOM_UTF8)
    if pem.detect(text):
        return [bytes(der) for _, _, der in pem.unarmor(text, multiple=True)]
    return [b64decode(b"".join(text.split()), validate=True)]


def hash_of(algorithm: Any, otherwise: str = "") -> str:
    """The hash that the algorithm of a signature names."""
    try:
        return str(algorithm.hash_algo)
    except ValueError:
        return otherwise


def _number(kind: str, among: list[str]) -> str | None:
    return next((found[1] for text in among if (found := re.fullmatch(rf"{kind}(\d{{12}})", text, re.ASCII))), None)
