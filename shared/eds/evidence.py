"""The stored evidence of a signature: enough to verify it offline, years later, as of the day it was made."""

from base64 import b64decode
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta

from pydantic import BaseModel, ConfigDict

from shared.contracts.canonical import canonical, digest_of
from shared.contracts.schema_names import published_as
from shared.eds.certificates import ASN1_PARSE_ERRORS, Certificate
from shared.eds.refusals import SignatureDoesNotMatchText
from shared.eds.verification import (
    MAX_OCSP_RESPONSE_AGE,
    VerifiedSignature,
    extract_signer_certificate,
    get_ocsp_response_time,
    require_certificate_not_revoked,
    verify_cms_signature,
)

MAX_OCSP_WAIT = timedelta(days=1)
"""How long a received signature may wait for the certification authority's response. The value is an assumption."""


def build_combined_text_to_sign(texts: Sequence[str], dissent: str | None) -> str | None:
    """Return one text to sign that stands for several texts and an optional dissenting opinion (`dissent`).

    The result lists the digest of each, so one signature covers them all. Return None if there is only one text and no
    dissenting opinion, because that text is signed directly.
    """
    if len(texts) == 1 and not dissent:
        return None
    return canonical({"signs": sorted(map(digest_of, texts)), **({"dissent": digest_of(dissent)} if dissent else {})})


@published_as("Evidence")
class DigitalSignatureEvidence(BaseModel):
    """The data needed to verify a digital signature later, without network access.

    - `signature`: the signature, as base64 DER.
    - `issuer`: the certificate of the authority that issued the signer's certificate, as base64 DER.
    - `answer`: the authority's OCSP (revocation status) response, as base64 DER.
    - `text`: set only if the signature covers several texts. It is the signed list of their digests.
    """

    model_config = ConfigDict(frozen=True)

    signature: str
    issuer: str
    answer: str
    text: str | None = None

    def as_files(self) -> Iterator[tuple[str, bytes]]:
        """Yield the signature and its supporting data as separate files, each with the extension that other programs
        expect.
        """
        yield "p7s", b64decode(self.signature)
        yield "cer", b64decode(self.issuer)
        yield "ocsp", b64decode(self.answer)
        if self.text:
            yield "json", self.text.encode()

    @property
    def certificates(self) -> tuple[Certificate, Certificate]:
        """The signer's certificate and the issuer's certificate."""
        return extract_signer_certificate(b64decode(self.signature)), Certificate(b64decode(self.issuer))

    def verify_at_signing_time(self, text: str) -> tuple[VerifiedSignature, datetime]:
        """Verify the signature of this text as of the day it was made. Return it with the time of the OCSP response.

        Raise the refusals of `verify_cms_signature` and `require_certificate_not_revoked`.
        """
        signature, issuer, answer = (b64decode(part) for part in (self.signature, self.issuer, self.answer))
        if self.text and digest_of(text) not in self.text:
            raise SignatureDoesNotMatchText
        try:
            at, (since, until) = get_ocsp_response_time(answer), extract_signer_certificate(signature).validity_period
        except ASN1_PARSE_ERRORS as error:
            raise SignatureDoesNotMatchText from error
        signed_at = min(max(at, since), until) if since - MAX_OCSP_RESPONSE_AGE <= at <= until + MAX_OCSP_WAIT else at
        signed = verify_cms_signature((self.text or text).encode(), signature, [Certificate(issuer)], signed_at)
        require_certificate_not_revoked(signed.certificate, signed.issuer, answer, at)
        return signed, at
