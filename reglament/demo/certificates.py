"""Keys and certificates for fictional users, in the format of Kazakhstan's National Certification Centre."""

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cached_property
from typing import Any, Protocol

from asn1crypto import cms, core, keys, ocsp, x509

from shared.eds import gost
from shared.eds.certificates import GOST_KEY_OID, Certificate
from shared.eds.streebog import compute_streebog_hash
from shared.identity.digests import compute_keyed_digest

DEFAULT_CERTIFICATE_VALIDITY = datetime(2010, 1, 1, tzinfo=UTC), datetime(2049, 12, 31, tzinfo=UTC)
"""Default validity period of a demo certificate.

It covers every year to which the demo's simulated clock can be set.
"""
SIGNER_KEY_USAGE = {"digital_signature", "non_repudiation"}
CERTIFICATE_AUTHORITY_KEY_USAGE = {"key_cert_sign", "crl_sign"}


class SigningKey(Protocol):
    """A private key that can create digital signatures.

    - `public_key_info`: the matching public key.
    - `hashing`: the identifier of the digest algorithm.
    - `signing`: the identifier of the signature algorithm.
    """

    hashing: str
    signing: str

    @property
    def public_key_info(self) -> keys.PublicKeyInfo: ...

    def digest(self, content: bytes) -> bytes: ...

    def sign(self, content: bytes) -> bytes: ...


@dataclass(frozen=True)
class GostKey:
    """GOST key derived from a secret and a name, so that every process of an installation gets the same key."""

    secret: bytes
    name: str
    hashing = "1.2.398.3.10.1.3.3"
    signing = "1.2.398.3.10.1.1.2.3.2"

    @cached_property
    def public_key_info(self) -> keys.PublicKeyInfo:
        x, y, _ = gost.multiply_and_add_curve_points(self._derive_secret_integer(), gost.CURVE_BASE_POINT).affine_point
        key = core.OctetString(b"".join(part.to_bytes(gost.CURVE_INTEGER_SIZE_BYTES, "little") for part in (x, y)))
        kind = _build_asn1_sequence(core.ObjectIdentifier(GOST_KEY_OID))
        return keys.PublicKeyInfo.load(_build_asn1_sequence(kind, core.OctetBitString(key.dump())).dump())

    def digest(self, content: bytes) -> bytes:
        return compute_streebog_hash(content)

    def sign(self, content: bytes) -> bytes:
        nonce = self._derive_secret_integer(hashlib.sha256(content).hexdigest())
        r = gost.multiply_and_add_curve_points(nonce, gost.CURVE_BASE_POINT).affine_point.x % gost.CURVE_GROUP_ORDER
        s = (r * self._derive_secret_integer() + nonce * gost.digest_to_curve_scalar(content)) % gost.CURVE_GROUP_ORDER
        return b"".join(part.to_bytes(gost.CURVE_INTEGER_SIZE_BYTES, "little") for part in (r, s))

    def _derive_secret_integer(self, label: str = "") -> int:
        """Derive a number from the secret, the key's name and a label. It cannot be guessed without the secret."""
        return (
            int("".join(compute_keyed_digest(self.secret, "eds", self.name, label, half) for half in "12"), 16)
            % gost.CURVE_GROUP_ORDER
        )


@dataclass(frozen=True)
class CertificateWithKey:
    """A certificate together with its private key."""

    certificate: Certificate
    key: SigningKey

    def issue_certificate(
        self,
        subject: Mapping[str, str],
        key: SigningKey,
        term: tuple[datetime, datetime] = DEFAULT_CERTIFICATE_VALIDITY,
        usage: Iterable[str] = SIGNER_KEY_USAGE,
        purposes: Iterable[str] = ("email_protection",),
    ) -> "CertificateWithKey":
        issuer_name = self.certificate.parsed_certificate.subject
        return CertificateWithKey(
            _build_certificate(subject, key, issuer_name, self.key, term, usage, purposes, ()), key
        )

    def sign(self, content: bytes, at: datetime) -> bytes:
        """Return a detached CMS signature, as the national signing app NCALayer does.

        The signed attributes include the digest and the time.
        """
        signed_attributes = cms.CMSAttributes(
            [
                {"type": "content_type", "values": ["data"]},
                {"type": "signing_time", "values": [cms.Time({"utc_time": core.UTCTime(at)})]},
                {"type": "message_digest", "values": [self.key.digest(content)]},
            ]
        )
        certificate = self.certificate.parsed_certificate
        signer = {
            "version": "v1",
            "sid": cms.SignerIdentifier(
                {"issuer_and_serial_number": {"issuer": certificate.issuer, "serial_number": certificate.serial_number}}
            ),
            "digest_algorithm": {"algorithm": self.key.hashing},
            "signed_attrs": signed_attributes,
            "signature_algorithm": {"algorithm": self.key.signing},
            "signature": self.key.sign(signed_attributes.dump()),
        }
        signed = {
            "version": "v1",
            "digest_algorithms": [{"algorithm": self.key.hashing}],
            "encap_content_info": {"content_type": "data"},
            "certificates": [certificate],
            "signer_infos": [signer],
        }
        content_info = cms.ContentInfo({"content_type": "signed_data", "content": cms.SignedData(signed)})
        return bytes(content_info.dump())

    def build_ocsp_response(self, request: bytes, at: datetime, status: Mapping[str, Any]) -> bytes:
        """Return a signed OCSP response that gives the requested certificate this status."""
        [single_request] = ocsp.OCSPRequest.load(request)["tbs_request"]["request_list"]
        data = ocsp.ResponseData(
            {
                "responder_id": ocsp.ResponderId("by_name", self.certificate.parsed_certificate.subject),
                "produced_at": at,
                "responses": [
                    {"cert_id": single_request["req_cert"], "cert_status": ocsp.CertStatus(status), "this_update": at}
                ],
            }
        )
        basic = {
            "tbs_response_data": data,
            "signature_algorithm": {"algorithm": self.key.signing},
            "signature": self.key.sign(data.dump()),
            "certs": [self.certificate.parsed_certificate],
        }
        response_bytes = {"response_type": "basic_ocsp_response", "response": ocsp.BasicOCSPResponse(basic)}
        return bytes(ocsp.OCSPResponse({"response_status": "successful", "response_bytes": response_bytes}).dump())


def create_root_certificate_authority(name: str, key: SigningKey, *marker_extensions: str) -> CertificateWithKey:
    """Create a self-signed certificate authority.

    `marker_extensions` are the OIDs of certificate extensions to add without a value.
    """
    subject = {"country_name": "KZ", "common_name": name}
    issuer_name = x509.Name.build(subject)
    return CertificateWithKey(
        _build_certificate(
            subject,
            key,
            issuer_name,
            key,
            DEFAULT_CERTIFICATE_VALIDITY,
            CERTIFICATE_AUTHORITY_KEY_USAGE,
            (),
            marker_extensions,
        ),
        key,
    )


def _build_certificate(
    subject: Mapping[str, str],
    key: SigningKey,
    issuer: x509.Name,
    issuer_key: SigningKey,
    validity: tuple[datetime, datetime],
    usage: Iterable[str],
    purposes: Iterable[str],
    marker_extensions: Iterable[str],
) -> Certificate:
    since, until = (x509.Time({"utc_time": at}) for at in validity)
    serial = int(hashlib.sha256(repr((subject, validity, key.public_key_info.dump())).encode()).hexdigest()[:30], 16)
    extensions = _build_certificate_extensions(usage, purposes, marker_extensions)
    body = x509.TbsCertificate(
        {
            "version": "v3",
            "serial_number": serial,
            "signature": {"algorithm": issuer_key.signing},
            "issuer": issuer,
            "validity": {"not_before": since, "not_after": until},
            "subject": x509.Name.build(dict(subject)),
            "subject_public_key_info": key.public_key_info,
            "extensions": extensions,
        }
    )
    signed = {
        "tbs_certificate": body,
        "signature_algorithm": {"algorithm": issuer_key.signing},
        "signature_value": issuer_key.sign(body.dump()),
    }
    return Certificate(x509.Certificate(signed).dump())


def _build_certificate_extensions(
    usage: Iterable[str], purposes: Iterable[str], marker_extensions: Iterable[str]
) -> list[dict[str, Any]]:
    return [
        {
            "extn_id": "basic_constraints",
            "critical": True,
            "extn_value": {"ca": usage is CERTIFICATE_AUTHORITY_KEY_USAGE},
        },
        {"extn_id": "key_usage", "critical": True, "extn_value": set(usage)},
        *({"extn_id": "extended_key_usage", "extn_value": [*purposes]} for _ in [purposes] if purposes),
        *(
            {"extn_id": mark, "critical": True, "extn_value": core.ParsableOctetString(b"\x05\0")}
            for mark in marker_extensions
        ),
    ]


def _build_asn1_sequence(*parts: Any) -> core.Sequence:
    class Asn1Sequence(core.Sequence):  # type: ignore[misc]
        _fields = [(str(index), core.Any) for index, _ in enumerate(parts)]  # noqa: RUF012

    return Asn1Sequence({str(index): part for index, part in enumerate(parts)})
