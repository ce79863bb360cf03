"""Keys and certificates for fictional users, in the format of Kazakhstan's National Certification Centre."""

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cached_property
from typing import Any, Protocol

from asn1crypto import algos, cms, core, keys, ocsp, tsp, x509

from shared.eds import gost
from shared.eds.certificates import GOST_HASH_OID, GOST_KEY_OID, Certificate
from shared.eds.der import SEQUENCE_TAG, SET_TAG, encode_der, get_original_der_bytes
from shared.eds.streebog import compute_streebog_hash
from shared.identity.digests import compute_keyed_digest

DEFAULT_CERTIFICATE_VALIDITY = datetime(2010, 1, 1, tzinfo=UTC), datetime(2049, 12, 31, tzinfo=UTC)
"""Default validity period of a demo certificate.

It covers every year to which the demo's simulated clock can be set.
"""
SIGNER_KEY_USAGE = {"digital_signature", "non_repudiation"}
CERTIFICATE_AUTHORITY_KEY_USAGE = {"key_cert_sign", "crl_sign"}
CONTEXT_SPECIFIC_0_TAG = 0xA0
CONTEXT_SPECIFIC_1_TAG = 0xA1
OCTET_STRING_TAG = 0x04
TIME_STAMP_POLICY_OID = "1.2.398.3.3.2.6.4"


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
    hashing = GOST_HASH_OID
    signing = "1.2.398.3.10.1.1.2.3.2"

    @cached_property
    def public_key_info(self) -> keys.PublicKeyInfo:
        x, y, _ = gost.multiply_base_point(self._derive_secret_integer())
        key = core.OctetString(b"".join(part.to_bytes(gost.CURVE_INTEGER_SIZE_BYTES, "little") for part in (x, y)))
        kind = encode_der(SEQUENCE_TAG, core.ObjectIdentifier(GOST_KEY_OID).dump())
        return keys.PublicKeyInfo.load(encode_der(SEQUENCE_TAG, kind, core.OctetBitString(key.dump()).dump()))

    def digest(self, content: bytes) -> bytes:
        return compute_streebog_hash(content)

    def sign(self, content: bytes) -> bytes:
        nonce = self._derive_secret_integer(hashlib.sha256(content).hexdigest())
        r = gost.multiply_base_point(nonce).x % gost.CURVE_GROUP_ORDER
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
    """A certificate together with its private key.

    The methods assemble structures that contain a certificate from raw bytes, because asn1crypto would encode the
    certificate a second time.
    """

    certificate: Certificate
    key: SigningKey

    def issue_certificate(
        self,
        subject: Mapping[str, str],
        key: SigningKey,
        term: tuple[datetime, datetime] = DEFAULT_CERTIFICATE_VALIDITY,
        usage: Iterable[str] = SIGNER_KEY_USAGE,
        purposes: Iterable[str] = ("email_protection",),
    ) -> CertificateWithKey:
        issuer_name = self.certificate.parsed_certificate.subject
        return CertificateWithKey(
            _build_certificate(subject, key, issuer_name, self.key, term, usage, purposes, ()), key
        )

    def sign(self, content: bytes, at: datetime, time_stamping_service: CertificateWithKey | None = None) -> bytes:
        """Return a detached CMS signature, as the national signing app NCALayer does, with a time stamp if asked."""
        return self.build_signed_data(content, at, "data", time_stamping_service=time_stamping_service)

    def build_time_stamp(self, signature_value: bytes, at: datetime) -> bytes:
        """Return a time stamp token (RFC 3161) which says that the signature existed at this time."""
        imprint = {
            "hash_algorithm": {"algorithm": self.key.hashing},
            "hashed_message": self.key.digest(signature_value),
        }
        statement = {"version": "v1", "policy": TIME_STAMP_POLICY_OID, "serial_number": 1, "gen_time": at}
        content = tsp.TSTInfo({**statement, "message_imprint": imprint}).dump()
        return self.build_signed_data(content, at, "tst_info", attach=True)

    def build_signed_data(
        self,
        content: bytes,
        at: datetime,
        content_type: str,
        attach: bool = False,
        time_stamping_service: CertificateWithKey | None = None,
    ) -> bytes:
        """Return CMS signed data. The signed attributes include the digest and the time."""
        attributes = cms.CMSAttributes(
            [
                {"type": "content_type", "values": [content_type]},
                {"type": "signing_time", "values": [cms.Time({"utc_time": core.UTCTime(at)})]},
                {"type": "message_digest", "values": [self.key.digest(content)]},
            ]
        ).contents
        attached = encode_der(CONTEXT_SPECIFIC_0_TAG, encode_der(OCTET_STRING_TAG, content)) if attach else b""
        body = encode_der(
            SEQUENCE_TAG,
            cms.CMSVersion("v1" if content_type == "data" else "v3").dump(),
            cms.DigestAlgorithms([{"algorithm": self.key.hashing}]).dump(),
            encode_der(SEQUENCE_TAG, cms.ContentType(content_type).dump(), attached),
            encode_der(CONTEXT_SPECIFIC_0_TAG, self.certificate.der),
            encode_der(SET_TAG, self._build_signer_info(attributes, at, time_stamping_service)),
        )
        return encode_der(SEQUENCE_TAG, cms.ContentType("signed_data").dump(), encode_der(CONTEXT_SPECIFIC_0_TAG, body))

    def _build_signer_info(
        self, attributes: bytes, at: datetime, time_stamping_service: CertificateWithKey | None
    ) -> bytes:
        signature_value, unsigned_attributes = self.key.sign(encode_der(SET_TAG, attributes)), b""
        if time_stamping_service:
            kind = cms.CMSAttributeType("signature_time_stamp_token").dump()
            token = encode_der(SET_TAG, time_stamping_service.build_time_stamp(signature_value, at))
            unsigned_attributes = encode_der(CONTEXT_SPECIFIC_1_TAG, encode_der(SEQUENCE_TAG, kind, token))
        issuer_name = get_original_der_bytes(self.certificate.parsed_certificate.issuer)
        return encode_der(
            SEQUENCE_TAG,
            cms.CMSVersion("v1").dump(),
            encode_der(SEQUENCE_TAG, issuer_name, core.Integer(self.certificate.serial_number).dump()),
            algos.DigestAlgorithm({"algorithm": self.key.hashing}).dump(),
            encode_der(CONTEXT_SPECIFIC_0_TAG, attributes),
            algos.SignedDigestAlgorithm({"algorithm": self.key.signing}).dump(),
            encode_der(OCTET_STRING_TAG, signature_value),
            unsigned_attributes,
        )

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
        return self.sign_ocsp_response_data(data.dump())

    def sign_ocsp_response_data(self, data: bytes) -> bytes:
        """Sign the response data, and return a successful OCSP response that includes the responder's certificate."""
        certificates = encode_der(CONTEXT_SPECIFIC_0_TAG, encode_der(SEQUENCE_TAG, self.certificate.der))
        basic = encode_der(OCTET_STRING_TAG, append_signature(data, self.key, certificates))
        response = encode_der(SEQUENCE_TAG, ocsp.ResponseType("basic_ocsp_response").dump(), basic)
        return encode_der(
            SEQUENCE_TAG, ocsp.OCSPResponseStatus("successful").dump(), encode_der(CONTEXT_SPECIFIC_0_TAG, response)
        )


def append_signature(body: bytes, key: SigningKey, trailer: bytes = b"") -> bytes:
    """Return the body with its signature, in the form shared by certificates, revocation lists and OCSP responses."""
    algorithm = algos.SignedDigestAlgorithm({"algorithm": key.signing}).dump()
    return encode_der(SEQUENCE_TAG, body, algorithm, core.OctetBitString(key.sign(body)).dump(), trailer)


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
    serial = int(
        hashlib.sha256(repr((subject, validity, get_original_der_bytes(key.public_key_info))).encode()).hexdigest()[
            :30
        ],
        16,
    )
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
    return Certificate(append_signature(body.dump(), issuer_key))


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
