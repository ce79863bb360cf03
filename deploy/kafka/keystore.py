"""Load a Kafka broker's TLS key and certificates from one PEM file, with clearer error messages than Kafka would give."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import pairwise
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.ec import EllipticCurvePrivateKey
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, load_pem_private_key


@dataclass(frozen=True)
class Keystore:
    """A Kafka broker's private TLS key and its certificate chain, starting with the broker's own certificate."""

    key: RSAPrivateKey | EllipticCurvePrivateKey = field(repr=False)
    chain: list[x509.Certificate]

    @property
    def expires_at(self) -> datetime:
        return self.chain[0].not_valid_after_utc

    def encode_as_pem(self) -> bytes:
        key = self.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
        return key + b"".join(certificate.public_bytes(Encoding.PEM) for certificate in self.chain)

    def list_certificate_problems_for_hosts(self, hosts: Iterable[str]) -> list[str]:
        """Return the reasons for which a client that connects to these hosts would reject the certificate."""
        problems = [
            f"the certificate is not issued for {host}; add it as a subject alternative name"
            for host in sorted(hosts)
            if not self._list_subject_alternative_names() & {host, f"*.{host.partition('.')[2]}"}
        ]
        if self.expires_at < datetime.now(UTC):
            problems.append(f"the certificate expired on {self.expires_at:%Y-%m-%d}; replace it and restart")
        if (start := self.chain[0].not_valid_before_utc) > datetime.now(UTC):
            problems.append(f"the certificate is not valid before {start:%Y-%m-%d %H:%M} UTC")
        return problems

    def _list_subject_alternative_names(self) -> set[str]:
        try:
            names = self.chain[0].extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        except x509.ExtensionNotFound:
            return set()
        return {str(name.value).lower() for name in names}


def load_keystore(path: Path) -> Keystore:
    """Read a private key and its certificates from a PEM file.

    Raises ValueError. Its message has no subject ("has a broken chain"), so the caller puts the file name before it.
    """
    try:
        pem = path.read_bytes()
    except OSError as error:
        raise ValueError(f"can't be read ({error.strerror}); check its path and its permissions") from None
    if "-----BEGIN".encode("utf-16-le")[:-1] in pem:  # what `>` writes in Windows PowerShell
        raise ValueError("is in UTF-16; save it again as UTF-8")
    if pem.count(b"-----BEGIN ") != pem.count(b"-----END "):
        raise ValueError("has a key or a certificate that is cut off; copy each from its BEGIN line to its END line")
    key = _parse_private_key(pem)
    try:
        chain = x509.load_pem_x509_certificates(pem)
        certified_key = chain[0].public_key()
    except ValueError, UnsupportedAlgorithm:
        raise ValueError("has no readable certificate; append the certificate and its chain to the key") from None
    if certified_key != key.public_key():
        raise ValueError("has a key that does not belong to its first certificate; put the broker's own one first")
    if len(set(chain)) < len(chain) or any(issued.issuer != issuer.subject for issued, issuer in pairwise(chain)):
        raise ValueError("has a broken chain; list each certificate once, followed by that of its issuer")
    return Keystore(key, chain)


def _parse_private_key(pem: bytes) -> RSAPrivateKey | EllipticCurvePrivateKey:
    if (count := pem.count(b"PRIVATE KEY-----")) == 0:
        raise ValueError("has no private key in PEM format; join the key and the certificate chain in this file")
    if b"-----BEGIN PRIVATE KEY-----" not in pem:
        raise ValueError(
            "has a key that is encrypted or not in PKCS #8 format; convert it with `openssl pkcs8 -topk8 -nocrypt`"
        )
    if count > 2:  # A key has this text in its first and in its last line.
        raise ValueError("has several private keys; keep one")
    try:
        key = load_pem_private_key(pem, password=None)
    except ValueError:
        raise ValueError("has a damaged private key; copy the key again") from None
    except UnsupportedAlgorithm:  # such as GOST
        key = None
    if not isinstance(key, RSAPrivateKey | EllipticCurvePrivateKey):
        raise ValueError("has a kind of key that Kafka cannot read; use an RSA or ECDSA key")
    return key
