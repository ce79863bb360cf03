"""RSA and GOST test keys, and a test certification authority for each kind."""

import hashlib
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache, cached_property
from typing import Any

from asn1crypto import core, keys
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from reglament.demo.certificates import CertificateWithKey, GostKey, SigningKey, create_root_certificate_authority

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
IIN = "900101300017"
OTHERS_IIN = "850228399907"
BIN = "150340999908"
OCSP_GOOD = {"good": core.Null()}
OCSP_REVOKED = {"revoked": {"revocation_time": NOW - timedelta(hours=2)}}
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
