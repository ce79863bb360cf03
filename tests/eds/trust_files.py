"""Build issuers, and the files that configure trust in them."""

from pathlib import Path

import yaml
from asn1crypto import pem

from reglament.demo.certificates import CERTIFICATE_AUTHORITY_KEY_USAGE, CertificateWithKey
from tests.eds.keys import get_test_key

VALID_CONFIG = {"signatures": "eds", "roots": ["root.cer"], "issuers": ["issuer.cer"], "ocsp": "http://127.0.0.1:1/"}


def write_trust_file(folder: Path, root: CertificateWithKey, issuer: CertificateWithKey, **overrides: object) -> Path:
    (folder / "root.cer").write_bytes(root.certificate.der)
    (folder / "issuer.cer").write_bytes(pem.armor("CERTIFICATE", issuer.certificate.der))
    path = folder / "eds.yaml"
    path.write_text(yaml.safe_dump({**VALID_CONFIG, **overrides}))
    return path


def make_issuer(root: CertificateWithKey) -> CertificateWithKey:
    subject = {"common_name": "ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ", "country_name": "KZ"}
    return root.issue_certificate(
        subject, get_test_key("gost", "issuer"), usage=CERTIFICATE_AUTHORITY_KEY_USAGE, purposes=()
    )
