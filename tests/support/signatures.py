"""Sign a text under a test authority, and verify the signature."""

from reglament.demo.certificates import CertificateWithKey
from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.notary import SignatureVerifier
from shared.eds.trust import SignatureTrustConfig
from tests.eds.keys import NOW, OCSP_GOOD, FakeAuthority

TEXT = "Шарт № 1"


def make_trust_config(authority: FakeAuthority, status=OCSP_GOOD) -> SignatureTrustConfig:
    async def ask(ocsp_request: bytes) -> bytes:
        return authority.root.build_ocsp_response(ocsp_request, NOW, status)

    return SignatureTrustConfig("either", (authority.root.certificate,), ask)


async def verify_and_collect_evidence(trust: SignatureTrustConfig, signature: str) -> DigitalSignatureEvidence:
    notary = SignatureVerifier(trust)
    return await notary.collect_signature_evidence(await notary.verify_signature(TEXT, signature, NOW), NOW)


def sign_as_pem(person: CertificateWithKey) -> str:
    from asn1crypto import pem

    return pem.armor("CMS", person.sign(TEXT.encode(), NOW)).decode()
