"""RSA and GOST test keys, and a test certification authority for each kind."""

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from asn1crypto import algos, core, crl, keys, x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from reglament.demo.certificates import (
    CertificateWithKey,
    GostKey,
    SigningKey,
    append_signature,
    create_root_certificate_authority,
)
from shared.eds.der import SEQUENCE_TAG, encode_der, get_original_der_bytes
from shared.eds.revocation_list_sources import RevocationListSource, RevocationListSources

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
IIN = "900101300017"
OTHERS_IIN = "850228399907"
BIN = "150340999908"
OCSP_GOOD = {"good": core.Null()}
OCSP_UNKNOWN = {"unknown": core.Null()}
OCSP_REVOKED = {"revoked": {"revocation_time": NOW - timedelta(hours=2)}}
OCSP_NEVER_ISSUED = {
    "revoked": {"revocation_time": datetime(1970, 1, 1, tzinfo=UTC), "revocation_reason": "certificate_hold"}
}
HOUR = timedelta(hours=1)
_rsa_key_cache: dict[str, rsa.RSAPrivateKey] = {}


@dataclass(frozen=True)
class RsaKey:
    """An RSA test key. Keys are cached by name, because generating one takes longer than most tests."""

    name: str
    hashing: str = "sha256"
    signing: str = "sha256_rsa"
    private: rsa.RSAPrivateKey = field(init=False)

    def __post_init__(self) -> None:
        private_key = _rsa_key_cache.get(self.name) or rsa.generate_private_key(65537, 2048)
        object.__setattr__(self, "private", _rsa_key_cache.setdefault(self.name, private_key))

    @property
    def public_key_info(self) -> Any:
        form = serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo
        return keys.PublicKeyInfo.load(self.private.public_key().public_bytes(*form))

    def digest(self, content: bytes) -> bytes:
        return hashlib.sha256(content).digest()

    def sign(self, content: bytes) -> bytes:
        return self.private.sign(content, padding.PKCS1v15(), hashes.SHA256())


@cache
def get_test_key(kind: str, name: str) -> SigningKey:
    return RsaKey(name) if kind == "rsa" else GostKey(b"tests", name)


@dataclass(frozen=True)
class FakeAuthority:
    """A test certification authority that issues certificates to people."""

    kind: str
    name: str = "ҰКО"

    @cached_property
    def root(self) -> CertificateWithKey:
        return create_root_certificate_authority("ҰКО", get_test_key(self.kind, self.name))

    def issue_person(self, iin: str = IIN, organisation: str | None = None, **options: Any) -> CertificateWithKey:
        """Issue a person's certificate. `organisation` is the BIN of their organisation, if any."""
        subject = {"common_name": "БЕЙСЕНОВ АСҚАР", "serial_number": f"IIN{iin}", "country_name": "KZ"}
        if organisation:
            subject |= {"organization_name": "«Тұмар» ЖШС", "organizational_unit_name": f"BIN{organisation}"}
        return self.root.issue_certificate(subject, get_test_key(self.kind, iin), **options)

    def issue_service(self, purpose: str, **options: Any) -> CertificateWithKey:
        """Issue the certificate of an OCSP responder (`ocsp_signing`) or a time-stamping service (`time_stamping`)."""
        key = get_test_key(self.kind, "service")
        return self.root.issue_certificate({"common_name": purpose.upper()}, key, purposes=(purpose,), **options)


def build_revocation_list(
    issuer: CertificateWithKey,
    reasons_by_serial: Mapping[int, str | None] | None = None,
    term: Sequence[datetime] = (NOW - HOUR, NOW + HOUR),
    number: int = 14,
    base_number: int | None = None,
    extensions: Sequence[Mapping[str, Any]] = (),
    encoded_entries: bytes = b"",
) -> bytes:
    """Return a signed revocation list. It is a delta list if `base_number` is given."""
    for serial, reason in (reasons_by_serial or {}).items():
        entry = {"user_certificate": serial, "revocation_date": x509.Time({"utc_time": term[0]})}
        details = {"crl_entry_extensions": [{"extn_id": "crl_reason", "extn_value": reason}]} if reason else {}
        encoded_entries += crl.RevokedCertificate(entry | details).dump()
    delta = [{"extn_id": "delta_crl_indicator", "critical": True, "extn_value": base_number}] if base_number else []
    all_extensions = crl.TBSCertListExtensions([*delta, {"extn_id": "crl_number", "extn_value": number}, *extensions])
    body = encode_der(
        SEQUENCE_TAG,
        core.Integer(1).dump(),
        algos.SignedDigestAlgorithm({"algorithm": issuer.key.signing}).dump(),
        get_original_der_bytes(issuer.certificate.parsed_certificate.subject),
        *(core.UTCTime(at).dump() for at in term),
        encode_der(SEQUENCE_TAG, encoded_entries) if encoded_entries else b"",
        encode_der(0xA0, all_extensions.dump()),
    )
    return append_signature(body, issuer.key)


def build_list_entries(count: int) -> bytes:
    """Return entries for a revocation list, with serial numbers of 20 bytes like the real ones."""
    return b"".join(b"\x30\x25\x02\x14" + (2**158 + n).to_bytes(20) + b"\x17\x0d240711112455Z" for n in range(count))


def write_list_sources(folder: Path, issuer: CertificateWithKey, *lists: bytes) -> RevocationListSources:
    """Write a base list and, if given, a delta list into `0.crl` and `1.crl`, and return their sources."""
    for index, content in enumerate(lists):
        (folder / f"{index}.crl").write_bytes(content)
    return tuple(RevocationListSource(folder / f"{n}.crl", [issuer.certificate], n == 1) for n in range(len(lists)))
