"""The stored evidence of a signature: enough to verify it offline, years later, as of the day it was made."""

from base64 import b64decode, b64encode
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta

from pydantic import AwareDatetime, BaseModel, ConfigDict

from shared.contracts.canonical import canonical, digest_of
from shared.contracts.schema_names import published_as
from shared.eds.certificates import Certificate
from shared.eds.der import ASN1_PARSE_ERRORS
from shared.eds.ocsp import MAX_OCSP_RESPONSE_AGE, get_ocsp_response_time, require_certificate_not_revoked
from shared.eds.refusals import CertificateRevocationStatusUnknown, SignatureDoesNotMatchText
from shared.eds.revocation_lists import (
    InvalidRevocationList,
    RevocationList,
    require_not_on_revocation_lists,
    verify_revocation_list,
)
from shared.eds.verification import VerifiedSignature, extract_signer_certificate, verify_cms_signature

MAX_OCSP_WAIT = timedelta(days=1)
"""How long a received signature may wait for the certification authority's response. The value is an assumption."""
MAX_EMBEDDED_REVOCATION_LIST_BYTES = 50_000
"""A revocation list up to this size is copied into each signature's evidence. A larger one is stored once, separately."""


def build_combined_text_to_sign(texts: Sequence[str], dissent: str | None) -> str | None:
    """Return one text to sign that stands for several texts and an optional dissenting opinion (`dissent`).

    The result lists the digest of each, so one signature covers them all. Return None if there is only one text and no
    dissenting opinion, because that text is signed directly.
    """
    if len(texts) == 1 and not dissent:
        return None
    return canonical({"signs": sorted(map(digest_of, texts)), **({"dissent": digest_of(dissent)} if dissent else {})})


class RevocationListEvidence(BaseModel):
    """The revocation lists that showed a signer's certificate as not revoked.

    - `checked_at`: when they were consulted, by the installation's clock.
    - `digests`: the SHA-256 of the base list and, if one was used, of the delta list.
    - `contents`: the lists that are small enough to be included, as base64 DER, by digest.
    """

    model_config = ConfigDict(frozen=True)

    checked_at: AwareDatetime
    digests: list[str]
    contents: dict[str, str] = {}

    @classmethod
    def from_revocation_lists(cls, lists: Sequence[RevocationList], at: datetime) -> RevocationListEvidence:
        included = {
            each.digest: b64encode(each.der).decode()
            for each in lists
            if len(each.der) <= MAX_EMBEDDED_REVOCATION_LIST_BYTES
        }
        return cls(checked_at=at.astimezone(UTC), digests=[each.digest for each in lists], contents=included)

    def find_missing_revocation_list_digests(self, further_lists: Mapping[str, bytes]) -> list[str]:
        return [digest for digest in self.digests if digest not in self.contents and digest not in further_lists]

    def recheck_certificate_not_revoked(self, signed: VerifiedSignature, further_lists: Mapping[str, bytes]) -> None:
        """Check again that the recorded revocation lists do not contain the signer's certificate.

        Raise CertificateRevoked if one does, or CertificateRevocationStatusUnknown if a list is missing or invalid.
        """
        contents = {digest: b64decode(content) for digest, content in self.contents.items()} | dict(further_lists)
        try:
            lists = [verify_revocation_list(contents.get(digest, b""), [signed.issuer]) for digest in self.digests]
        except InvalidRevocationList as error:
            raise CertificateRevocationStatusUnknown from error
        if not lists or [each.digest for each in lists] != self.digests:
            raise CertificateRevocationStatusUnknown
        require_not_on_revocation_lists(signed.certificate, signed.issuer, lists, self.checked_at)


@published_as("Evidence")
class DigitalSignatureEvidence(BaseModel):
    """The data needed to verify a digital signature later, without network access.

    - `signature`: the signature, as base64 DER.
    - `issuer`: the certificate of the authority that issued the signer's certificate, as base64 DER.
    - `answer`: the authority's OCSP (revocation status) response, as base64 DER. It is empty if `crl` is set.
    - `text`: set only if the signature covers several texts. It is the signed list of their digests.
    - `crl`: set only if revocation lists confirmed the certificate, because OCSP did not answer.
    - `time_stamp_issuer`: the certificate of the authority that certified the time-stamping service, as base64 DER. It
      is set only if that is not `issuer`. The time stamp itself is part of the signature.
    """

    model_config = ConfigDict(frozen=True)

    signature: str
    issuer: str
    answer: str
    text: str | None = None
    crl: RevocationListEvidence | None = None
    time_stamp_issuer: str | None = None

    def as_files(self) -> Iterator[tuple[str, bytes]]:
        """Yield the signature and its supporting data as separate files, each with the extension that other programs
        expect.
        """
        yield "p7s", b64decode(self.signature)
        yield "cer", b64decode(self.issuer)
        if self.crl:
            yield "crl.json", self.crl.model_dump_json(exclude={"contents"}).encode()
            yield from ((f"{digest[:8]}.crl", b64decode(content)) for digest, content in self.crl.contents.items())
        else:
            yield "ocsp", b64decode(self.answer)
        if self.time_stamp_issuer:
            yield "tsa.cer", b64decode(self.time_stamp_issuer)
        if self.text:
            yield "json", self.text.encode()

    @property
    def certificates(self) -> tuple[Certificate, Certificate]:
        """The signer's certificate and the issuer's certificate."""
        return extract_signer_certificate(b64decode(self.signature)), Certificate(b64decode(self.issuer))

    def verify_at_signing_time(
        self, text: str, further_lists: Mapping[str, bytes] | None = None
    ) -> tuple[VerifiedSignature, datetime]:
        """Verify the signature of this text as of the day it was made. Return it with the time of the revocation check.

        `further_lists` holds revocation lists that the evidence names but does not include, by digest. Raise the
        refusals of `verify_cms_signature` and `require_certificate_not_revoked`.
        """
        signed, at = self.verify_without_revocation_check(text)
        if self.crl:
            self.crl.recheck_certificate_not_revoked(signed, further_lists or {})
        else:
            require_certificate_not_revoked(
                signed.certificate, signed.issuer, b64decode(self.answer), at, is_stored=True
            )
        return signed, at

    def verify_without_revocation_check(self, text: str) -> tuple[VerifiedSignature, datetime]:
        """Verify the signature of this text as of the day it was made, without checking whether its certificate was revoked."""
        signature, answer = b64decode(self.signature), b64decode(self.answer)
        issuers = [Certificate(b64decode(each)) for each in (self.issuer, self.time_stamp_issuer) if each is not None]
        if self.text and digest_of(text) not in self.text:
            raise SignatureDoesNotMatchText
        try:
            at = self.crl.checked_at if self.crl else get_ocsp_response_time(answer)
            since, until = extract_signer_certificate(signature).validity_period
            is_near_term = since - at <= MAX_OCSP_RESPONSE_AGE and at - until <= MAX_OCSP_WAIT
        except ASN1_PARSE_ERRORS as error:
            raise SignatureDoesNotMatchText from error
        signed_at = min(max(at, since), until) if is_near_term else at
        return verify_cms_signature((self.text or text).encode(), signature, issuers, signed_at), at
