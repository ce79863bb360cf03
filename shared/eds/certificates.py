"""X.509 certificates of Kazakhstan's National Certification Centre: read the holder, verify signatures, check the
issuer.
"""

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

DER_FIRST_BYTE = b"\x30"
"""The first byte of DER data. In base64 such data starts with "M"."""
GOST_KEY_OID = "1.2.398.3.10.1.1.2.2"
"""The OID of 512-bit GOST 34.10-2015 keys. It is also matched as the prefix of longer OIDs."""
ORGANISATION_SIGNER_OIDS = ("1.2.398.3.3.4.1.2.1", "1.2.398.3.3.4.1.2.2")
"""The key usage OIDs that allow a certificate's holder to sign for an organisation.

One marks the organisation's chief executive. The other marks a person authorised to sign.
"""
HASH_ALGORITHM_BY_NAME: dict[str, type[hashes.HashAlgorithm]] = {
    "sha256": hashes.SHA256,
    "sha384": hashes.SHA384,
    "sha512": hashes.SHA512,
}
ASN1_PARSE_ERRORS = (ValueError, TypeError, KeyError, IndexError, AttributeError, OverflowError, UnsupportedAlgorithm)
"""The exceptions that parsing malformed ASN.1 data can raise."""


class CertificateHolder(NamedTuple):
    """The person to whom a certificate was issued.

    `bin` identifies their organisation, if the certificate names one.
    """

    name: str
    iin: str | None
    bin: str | None
    organisation: str | None
    signs_for_organisation: bool


@dataclass(frozen=True)
class Certificate:
    """An X.509 certificate in DER form. It is parsed lazily, so any member may raise one of `ASN1_PARSE_ERRORS`."""

    der: bytes

    @classmethod
    def parse_certificate_file(cls, content: bytes) -> list["Certificate"]:
        """Return all certificates in a file's content. Raise ValueError if it is not a certificate file."""
        try:
            certificates = [cls(der) for der in decode_to_der(content)]
            _ = [(certificate.certificate_holder, certificate.validity_period) for certificate in certificates]
        except ASN1_PARSE_ERRORS:
            raise ValueError("this is not a certificate") from None
        return certificates

    def __reduce__(self) -> tuple[type["Certificate"], tuple[bytes]]:
        """Pickle only the DER bytes, not the cached parsed objects."""
        return Certificate, (self.der,)

    @cached_property
    def parsed_certificate(self) -> Any:
        return x509.Certificate.load(self.der, strict=True)

    @property
    def validity_period(self) -> tuple[datetime, datetime]:
        return self.parsed_certificate.not_valid_before, self.parsed_certificate.not_valid_after

    def is_valid_at(self, at: datetime) -> bool:
        since, until = self.validity_period
        return since <= at <= until

    @property
    def public_key_bytes(self) -> bytes:
        """The raw public key, in the encoding of its algorithm."""
        return bytes(self._public_key_info[1].contents[1:])

    @property
    def serial_number(self) -> int:
        return int(self.parsed_certificate.serial_number)

    @property
    def allows_signing(self) -> bool:
        """Whether the certificate may be used to sign documents (key usage `non_repudiation`), and not only to log
        in.
        """
        usage = self.parsed_certificate.key_usage_value
        return usage is not None and "non_repudiation" in usage.native

    def has_extension(self, extension: str) -> bool:
        return any(
            entry["extn_id"].dotted == extension for entry in self.parsed_certificate["tbs_certificate"]["extensions"]
        )

    @property
    def is_ocsp_responder(self) -> bool:
        """Whether the certificate may sign OCSP responses about the revocation of other certificates."""
        return "ocsp_signing" in self._extended_key_usages

    @cached_property
    def certificate_holder(self) -> CertificateHolder:
        subject = self.parsed_certificate.subject.native
        units = subject.get("organizational_unit_name", [])
        numbers = [subject.get("serial_number", ""), *([units] if isinstance(units, str) else units)]
        return CertificateHolder(
            name=subject.get("common_name") or subject.get("organization_name") or "",
            iin=_find_iin_or_bin("IIN", numbers),
            bin=_find_iin_or_bin("BIN", numbers),
            organisation=subject.get("organization_name"),
            signs_for_organisation=any(purpose in ORGANISATION_SIGNER_OIDS for purpose in self._extended_key_usages),
        )

    def verify_signature(self, content: bytes, signature: bytes, hash_name: str) -> bool:
        """Return whether this certificate's key signed the content.

        `hash_name` is used for RSA; a GOST key implies its hash.
        """
        if self.uses_gost_algorithm:
            return gost.verify_gost_signature(core.OctetString.load(self.public_key_bytes).native, content, signature)
        key = load_der_public_key(self._public_key_info.dump())
        if not isinstance(key, rsa.RSAPublicKey):
            return False
        try:
            key.verify(signature, content, padding.PKCS1v15(), HASH_ALGORITHM_BY_NAME[hash_name]())
        except InvalidSignature:
            return False
        return True

    def is_issuer_of(self, other: "Certificate") -> bool:
        """Return whether this certificate is named as the other's issuer and has signed it."""
        body, algorithm = other.parsed_certificate["tbs_certificate"], other.parsed_certificate["signature_algorithm"]
        names_match = self.parsed_certificate.subject == other.parsed_certificate.issuer
        return names_match and self.verify_signature(
            body.dump(), other.parsed_certificate["signature_value"].native, get_hash_algorithm_name(algorithm)
        )

    @property
    def uses_gost_algorithm(self) -> bool:
        return bool(core.Sequence.load(self._public_key_info[0].dump())[0].dotted.startswith(GOST_KEY_OID))

    @cached_property
    def _public_key_info(self) -> Any:
        """The key and its algorithm as a plain ASN.1 sequence, because asn1crypto parses only key types that it
        knows.
        """
        return core.Sequence.load(self.parsed_certificate["tbs_certificate"]["subject_public_key_info"].dump())

    @property
    def _extended_key_usages(self) -> list[str]:
        usage = self.parsed_certificate.extended_key_usage_value
        return list(usage.native) if usage is not None else []


def decode_to_der(content: bytes) -> list[bytes]:
    """Return the DER objects in DER, PEM or bare base64 content, with or without a byte order mark.

    The result is never empty. Raise ValueError if the content cannot be decoded.
    """
    if content.startswith(DER_FIRST_BYTE):
        return [content]
    text = content.removeprefix(BOM_UTF8)
    if pem.detect(text):
        return [bytes(der) for _, _, der in pem.unarmor(text, multiple=True)]
    return [b64decode(b"".join(text.split()), validate=True)]


def get_hash_algorithm_name(algorithm: Any, default: str = "") -> str:
    """Return the name of the hash in a signature algorithm, or `default` if it names none."""
    try:
        return str(algorithm.hash_algo)
    except ValueError:
        return default


def _find_iin_or_bin(kind: str, values: list[str]) -> str | None:
    return next((match[1] for text in values if (match := re.fullmatch(rf"{kind}(\d{{12}})", text, re.ASCII))), None)
