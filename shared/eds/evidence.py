"""What is kept of a signature: enough to judge it as of its day, years later and offline."""

from base64 import b64decode
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta

from pydantic import BaseModel, ConfigDict

from shared.contracts.canonical import canonical, digest_of
from shared.eds.certificates import PARSE_ERRORS, Certificate
from shared.eds.refusals import SignatureBroken
from shared.eds.verification import (
    MAX_OCSP_RESPONSE_AGE,
    VerifiedSignature,
    extract_signer_certificate,
    ocsp_produced_at,
    require_not_revoked,
    verify_cms_signature,
)

MAX_OCSP_WAIT = timedelta(days=1)
"""So long a signature that came may wait for the authority's answer; assumed."""


def build_cover_text(texts: Sequence[str], dissent: str | None) -> str | None:
    """What one signature is of that stands for several texts, or for a dissent as well: it names each by its digest."""
    if len(texts) == 1 and not dissent:
        return None
    return canonical({"signs": sorted(map(digest_of, texts)), **({"dissent": digest_of(dissent)} if dissent else {})})


class Evidence(BaseModel):
    """The signature itself, who issued its certificate, and what the authority answered; DER in base 64. `text`: what is signed,
    where that is `covering`."""

    model_config = ConfigDict(frozen=True)

    signature: str
    issuer: str
    answer: str
    text: str | None = None

    def as_files(self) -> Iterator[tuple[str, bytes]]:
        """By the endings under which other programs know them."""
        yield "p7s", b64decode(self.signature)
        yield "cer", b64decode(self.issuer)
        yield "ocsp", b64decode(self.answer)
        if self.text:
            yield "json", self.text.encode()

    @property
    def certificates(self) -> tuple[Certificate, Certificate]:
        """The signer's, and that of who issued it."""
        return extract_signer_certificate(b64decode(self.signature)), Certificate(b64decode(self.issuer))

    def verify_as_of_signing(self, text: str) -> tuple[VerifiedSignature, datetime]:
        """Who signed this text, and when, however long ago. Raises what `read` and `must_stand` refuse with."""
        signature, issuer, answer = (b64decode(part) for part in (self.signature, self.issuer, self.answer))
        if self.text and digest_of(text) not in self.text:
            raise SignatureBroken
        try:
            at, (since, until) = ocsp_produced_at(answer), extract_signer_certificate(signature).validity_period
        except PARSE_ERRORS as error:
            raise SignatureBroken from error
        signed_at = min(max(at, since), until) if since - MAX_OCSP_RESPONSE_AGE <= at <= until + MAX_OCSP_WAIT else at
        signed = verify_cms_signature((self.text or text).encode(), signature, [Certificate(issuer)], signed_at)
        require_not_revoked(signed.certificate, signed.issuer, answer, at)
        return signed, at
