"""Verify certificate revocation lists (CRLs, RFC 5280) and look a certificate up in them. This module does no I/O.

An authority publishes a large base list about once a day, and more often a small delta list with the changes since.
"""

import hashlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from itertools import islice
from typing import Any

from asn1crypto import algos, core, crl, x509

from shared.eds.certificates import Certificate, find_extension_value, get_hash_algorithm_name
from shared.eds.der import ASN1_PARSE_ERRORS, SEQUENCE_TAG, DerElement, decode_to_der, iterate_der_elements, load_asn1
from shared.eds.refusals import CertificateRevocationStatusUnknown, CertificateRevoked

MAX_CLOCK_DIFFERENCE = timedelta(minutes=10)
"""How far the authority's clock may be ahead of ours."""
MAX_FIELDS_IN_REVOCATION_LIST_BODY = 7
INTEGER_TAG = 0x02
EXTENSIONS_TAG = 0xA0
ASN1_TIME_TAGS = (0x17, 0x18)
SUPPORTED_X509_EXTENSIONS = ("crl_number", "delta_crl_indicator", "authority_key_identifier")


class InvalidRevocationList(Exception):
    """A file cannot be used as a revocation list. The message gives the reason, for the operator."""


@dataclass(frozen=True)
class RevocationList:
    """A revocation list whose signature was verified. Its entries stay unparsed in `der`.

    - `digest`: the SHA-256 of `der`.
    - `base_number`: for a delta list, the number of the base list that it continues. None for a base list.
    - `entries`: the position of the revoked certificates in `der`, if there are any.
    """

    der: bytes = field(repr=False)
    digest: str
    issuer: Certificate
    this_update: datetime
    next_update: datetime
    number: int | None
    base_number: int | None
    entries: DerElement | None

    def is_current_at(self, at: datetime) -> bool:
        return self.this_update - at <= MAX_CLOCK_DIFFERENCE and at <= self.next_update

    def is_older_than(self, other: RevocationList) -> bool:
        """Return whether this revocation list is older than another one of the same issuer and kind.

        It is older only if neither its date nor its sequence number is higher. One list that is wrongly dated in the
        future therefore cannot block the lists that follow it.
        """
        numbers, other_numbers = ((each.base_number or 0, each.number or 0) for each in (self, other))
        is_same = (self.this_update, numbers) == (other.this_update, other_numbers)
        return self.this_update <= other.this_update and numbers <= other_numbers and not is_same

    def is_compatible_with_delta_list(self, delta: RevocationList) -> bool:
        """Return whether the delta list covers all revocations since this base list, so the two can be combined."""
        numbers_fit = delta.base_number is not None and self.number is not None and delta.base_number <= self.number
        return numbers_fit and delta.issuer == self.issuer

    def find_revocation_reason(self, serial_number: int) -> str | None:
        """Return the reason with which the certificate is listed, or None if it is not listed.

        Most certificates are not listed, and a search for the bytes shows that without reading each entry.
        """
        wanted = core.Integer(serial_number).contents.lstrip(b"\0")
        if self.entries is None or wanted not in self.der:
            return None
        for entry in iterate_der_elements(self.der, self.entries):
            if wanted in (encoded := self.der[entry.start : entry.end]):
                parsed = load_asn1(crl.RevokedCertificate, encoded)
                if parsed["user_certificate"].contents.lstrip(b"\0") == wanted:
                    return str(find_extension_value(parsed["crl_entry_extensions"], "crl_reason") or "unspecified")
        return None


def verify_revocation_list(content: bytes, issuers: Iterable[Certificate]) -> RevocationList:
    """Parse a certificate revocation list in DER or PEM form, and verify that one of the issuers signed it.

    Raise InvalidRevocationList.
    """
    try:
        [der] = decode_to_der(content)
        [whole] = islice(iterate_der_elements(der), 2)
        body, algorithm, signature = islice(iterate_der_elements(der, whole), 4)
        fields = [*islice(iterate_der_elements(der, body), MAX_FIELDS_IN_REVOCATION_LIST_BODY + 1)]
        _, name, *remaining_fields = fields[1:] if fields[0].tag == INTEGER_TAG else fields
        issuer_name = _parse_der_element(x509.Name, der, name)
        signed = (
            der[body.start : body.end],
            _parse_der_element(core.OctetBitString, der, signature).native,
            get_hash_algorithm_name(_parse_der_element(algos.SignedDigestAlgorithm, der, algorithm)),
        )
        for issuer in issuers:
            if issuer.parsed_certificate.subject == issuer_name and issuer.verify_signature(*signed):
                return _parse_verified_revocation_list(der, issuer, remaining_fields)
    except ASN1_PARSE_ERRORS:
        raise InvalidRevocationList("it is not a revocation list") from None
    raise InvalidRevocationList("none of the `issuers` has signed it")


def require_not_on_revocation_lists(
    certificate: Certificate, issuer: Certificate, lists: Sequence[RevocationList], at: datetime
) -> None:
    """Check that the certificate is not revoked according to these revocation lists.

    `lists` holds a current base list, optionally followed by its delta list.

    Raise CertificateRevoked, or CertificateRevocationStatusUnknown if the lists cannot tell.
    """
    base, *deltas = lists
    may_omit_expired = base.this_update > certificate.validity_period[1]
    if base.issuer != issuer or base.base_number is not None or may_omit_expired:
        raise CertificateRevocationStatusUnknown
    if not all(each.is_current_at(at) for each in lists) or not all(map(base.is_compatible_with_delta_list, deltas)):
        raise CertificateRevocationStatusUnknown
    try:
        reason = base.find_revocation_reason(certificate.serial_number)
        for delta in (delta for delta in deltas if delta.this_update >= base.this_update):
            change = delta.find_revocation_reason(certificate.serial_number)
            if change != "remove_from_crl":
                reason = change or reason
            elif reason == "certificate_hold":  # only a suspension can be lifted
                reason = None
    except ASN1_PARSE_ERRORS as error:
        raise CertificateRevocationStatusUnknown from error
    if reason is not None:
        raise CertificateRevoked


def _parse_verified_revocation_list(der: bytes, issuer: Certificate, fields: Sequence[DerElement]) -> RevocationList:
    """Parse a revocation list whose signature was verified. `fields` are its DER fields after the issuer's name."""
    times = [
        _parse_der_element(x509.Time, der, each).native.astimezone(UTC) for each in fields if each.tag in ASN1_TIME_TAGS
    ]
    if len(times) == 1:
        raise InvalidRevocationList("it does not say when the next list is due")
    this_update, next_update = times
    if "crl_sign" not in (issuer.read_extension("key_usage") or {"crl_sign"}):
        raise InvalidRevocationList("its issuer's certificate does not allow signing revocation lists")
    entries = next((each for each in fields if each.tag == SEQUENCE_TAG), None)
    encoded = next((der[each.contents_start : each.end] for each in fields if each.tag == EXTENSIONS_TAG), None)
    extensions = load_asn1(crl.TBSCertListExtensions, encoded) if encoded else ()
    for extension in extensions:
        name = extension["extn_id"].native
        if name == "issuing_distribution_point" or (
            extension["critical"].native and name not in SUPPORTED_X509_EXTENSIONS
        ):
            raise InvalidRevocationList(f"it may cover only some certificates: it has the extension {name}")
    number, base_number = (find_extension_value(extensions, name) for name in ("crl_number", "delta_crl_indicator"))
    digest = hashlib.sha256(der).hexdigest()
    return RevocationList(der, digest, issuer, this_update, next_update, number, base_number, entries)


def _parse_der_element(kind: Any, der: bytes, element: DerElement) -> Any:
    return load_asn1(kind, der[element.start : element.end])
