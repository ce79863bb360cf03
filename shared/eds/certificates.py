"""X.509 certificates of Kazakhstan's National Certification Centre: read the holder, verify signatures, check the
issuer.
"""

import hashlib
import re
import threading
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import cached_property
from typing import Any, NamedTuple

from asn1crypto import core, x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.serialization import load_der_public_key

from shared.eds import gost
from shared.eds.der import ASN1_PARSE_ERRORS, decode_to_der, get_original_der_bytes, load_asn1
from shared.eds.streebog import compute_streebog_hash

GOST_HASH_OID = "1.2.398.3.10.1.3.3"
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
    _parsed: threading.local = field(default_factory=threading.local, init=False, repr=False, compare=False)

    @classmethod
    def parse_certificate_file(cls, content: bytes) -> list[Certificate]:
        """Return all certificates in a file's content. Raise ValueError if it is not a certificate file."""
        try:
            certificates = [cls(der) for der in decode_to_der(content)]
            for each in certificates:  # a malformed field must fail here, and not in a caller
                _ = each.certificate_holder, each.is_valid_at(datetime.now(UTC))
                _ = each.is_certification_authority, each.extension_oids
        except ASN1_PARSE_ERRORS:
            raise ValueError("this is not a certificate") from None
        return certificates

    def __reduce__(self) -> tuple[type[Certificate], tuple[bytes]]:
        """Pickle only the DER bytes, not the cached parsed objects."""
        return Certificate, (self.der,)

    @property
    def parsed_certificate(self) -> Any:
        """Each thread has its own, because reading an asn1crypto value parses it further and is not thread-safe."""
        if not hasattr(self._parsed, "certificate"):
            self._parsed.certificate = load_asn1(x509.Certificate, self.der)
        return self._parsed.certificate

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
        return "non_repudiation" in (self.read_extension("key_usage") or ())

    @property
    def is_certification_authority(self) -> bool:
        return bool((self.read_extension("basic_constraints") or {}).get("ca"))

    def read_extension(self, name: str) -> Any:
        """Return the value of the extension with this asn1crypto name, or None if the certificate has none."""
        return find_extension_value(self.parsed_certificate["tbs_certificate"]["extensions"], name)

    @property
    def extension_oids(self) -> set[str]:
        return {entry["extn_id"].dotted for entry in self.parsed_certificate["tbs_certificate"]["extensions"]}

    @property
    def is_ocsp_responder(self) -> bool:
        """Whether the certificate may sign OCSP responses about the revocation of other certificates."""
        return "ocsp_signing" in self._extended_key_usages

    @property
    def is_time_stamping_service(self) -> bool:
        return "time_stamping" in self._extended_key_usages

    @cached_property
    def certificate_holder(self) -> CertificateHolder:
        numbers = [
            *self._read_subject_attribute_values("serial_number"),
            *self._read_subject_attribute_values("organizational_unit_name"),
        ]
        organisation = " ".join(self._read_subject_attribute_values("organization_name"))
        return CertificateHolder(
            name=" ".join(self._read_subject_attribute_values("common_name")) or organisation,
            iin=_find_iin_or_bin("IIN", numbers),
            bin=_find_iin_or_bin("BIN", numbers),
            organisation=organisation or None,
            signs_for_organisation=any(purpose in ORGANISATION_SIGNER_OIDS for purpose in self._extended_key_usages),
        )

    def choose_hash_algorithm(self, declared_name: str) -> str:
        """Return the hash algorithm to use for signatures made with this certificate's key.

        A GOST key implies its hash, whatever a signature declares.
        """
        return GOST_HASH_OID if self.uses_gost_algorithm else declared_name

    def verify_signature(self, content: bytes, signature: bytes, hash_name: str) -> bool:
        """Return whether this certificate's key signed the content.

        `hash_name` is used for RSA; a GOST key implies its hash.
        """
        if self.uses_gost_algorithm:
            return gost.verify_gost_signature(core.OctetString.load(self.public_key_bytes).native, content, signature)
        key = load_der_public_key(get_original_der_bytes(self._public_key_info))
        if not isinstance(key, rsa.RSAPublicKey) or hash_name not in HASH_ALGORITHM_BY_NAME:
            return False
        try:
            key.verify(signature, content, padding.PKCS1v15(), HASH_ALGORITHM_BY_NAME[hash_name]())
        except InvalidSignature:
            return False
        return True

    def is_issuer_of(self, other: Certificate) -> bool:
        """Return whether this certificate is named as the other's issuer and has signed it."""
        body, algorithm = other.parsed_certificate["tbs_certificate"], other.parsed_certificate["signature_algorithm"]
        names_match = self.parsed_certificate.subject == other.parsed_certificate.issuer
        return names_match and self.verify_signature(
            get_original_der_bytes(body),
            other.parsed_certificate["signature_value"].native,
            get_hash_algorithm_name(algorithm),
        )

    @property
    def uses_gost_algorithm(self) -> bool:
        return bool(
            core.Sequence.load(get_original_der_bytes(self._public_key_info[0]))[0].dotted.startswith(GOST_KEY_OID)
        )

    @property
    def _public_key_info(self) -> Any:
        """The key and its algorithm as a plain ASN.1 sequence, because asn1crypto parses only key types that it
        knows.
        """
        return core.Sequence.load(
            get_original_der_bytes(self.parsed_certificate["tbs_certificate"]["subject_public_key_info"])
        )

    @property
    def _extended_key_usages(self) -> list[str]:
        return list(self.read_extension("extended_key_usage") or ())

    def _read_subject_attribute_values(self, attribute: str) -> list[str]:
        """Return every value of one attribute of the holder's name. Other attributes are not parsed."""
        parts = (part for group in self.parsed_certificate.subject.chosen for part in group)
        return [str(part["value"].native) for part in parts if part["type"].native == attribute]


def find_extension_value(extensions: Any, name: str) -> Any:
    """Return the value of one extension, or None if it is absent.

    The others are not parsed, because real certificates have malformed ones, such as an empty `ocsp-nocheck`.
    """
    return next((entry["extn_value"].parsed.native for entry in extensions if entry["extn_id"].native == name), None)


def compute_digest(content: bytes, hash_name: str) -> bytes:
    """Return the content's digest by Streebog or SHA-2. Raise KeyError for any other hash."""
    if hash_name == GOST_HASH_OID:
        return compute_streebog_hash(content)
    return hashlib.new(HASH_ALGORITHM_BY_NAME[hash_name]().name, content).digest()


def get_hash_algorithm_name(algorithm: Any, default: str = "") -> str:
    """Return the name of the hash in a signature algorithm, or `default` if it names none."""
    try:
        return str(algorithm.hash_algo)
    except ValueError:
        return default


def _find_iin_or_bin(kind: str, values: list[str]) -> str | None:
    return next((match[1] for text in values if (match := re.fullmatch(rf"{kind}(\d{{12}})", text, re.ASCII))), None)
