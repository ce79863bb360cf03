"""Tests of the operator's trust file: which authorities are trusted, and the errors for an invalid file."""

import hashlib
from base64 import encodebytes
from codecs import BOM_UTF8
from dataclasses import replace
from pathlib import Path

import pytest
from asn1crypto import pem

from reglament.demo.certificate_authority import DemoCertificateAuthority
from shared.eds import trust
from shared.eds.trust import EMPTY_TRUST_CONFIG, load_trust_config, read_trust_config_file
from shared.procedure.editions import InvalidRegulation
from tests.eds.keys import FakeAuthority
from tests.eds.trust_files import make_issuer, write_trust_file
from tests.support.stores import FixedClock


def trust_file_error(path: Path) -> str:
    with pytest.raises(InvalidRegulation) as error:
        read_trust_config_file(path)
    return str(error.value)


def test_trust_file_gives_the_issuers_and_the_signature_policy(tmp_path: Path) -> None:
    root = FakeAuthority("gost").root
    config = read_trust_config_file(write_trust_file(tmp_path, root, make_issuer(root)))
    assert (config.signatures, [certificate.certificate_holder.name for certificate in config.issuers]) == (
        "eds",
        ["ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ"],
    )


def test_certificates_are_read_from_pem_bundles_and_bare_base64(tmp_path: Path) -> None:
    root = FakeAuthority("gost").root
    both = [make_issuer(root).certificate, root.certificate]
    (tmp_path / "both.pem").write_bytes(
        BOM_UTF8 + b"".join(pem.armor("CERTIFICATE", certificate.der) for certificate in both)
    )
    (tmp_path / "root.txt").write_bytes(encodebytes(root.certificate.der))
    assert [
        *read_trust_config_file(write_trust_file(tmp_path, root, root, roots="root.txt", issuers=["both.pem"])).issuers
    ] == both


def test_no_authority_is_trusted_without_a_trust_file(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("REGLAMENT_EDS", raising=False)
    assert load_trust_config() == EMPTY_TRUST_CONFIG


def test_issuer_not_certified_by_a_root_is_refused(tmp_path: Path) -> None:
    path = write_trust_file(tmp_path, FakeAuthority("gost").root, make_issuer(FakeAuthority("gost", "another").root))
    assert "none of the roots certifies ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ" in trust_file_error(path)


def test_personal_certificate_is_refused_as_an_issuer(tmp_path: Path) -> None:
    authority = FakeAuthority("gost")
    assert "БЕЙСЕНОВ АСҚАР is not a certification authority" in trust_file_error(
        write_trust_file(tmp_path, authority.root, authority.issue_person())
    )


def test_a_demonstrations_authority_is_refused(tmp_path: Path) -> None:
    """A demonstration's emulator signs in any person's name."""
    demo_root = DemoCertificateAuthority(b"somebody's", FixedClock()).root
    assert "belongs to a demonstration" in trust_file_error(write_trust_file(tmp_path, demo_root, demo_root))


@pytest.mark.parametrize(
    ("overrides", "expected"),
    [
        ({"roots": ["nowhere.cer"]}, "nowhere.cer: can't be read: No such file or directory"),
        ({"issuers": ["eds.yaml"]}, "eds.yaml: this is not a certificate"),
        ({"ocsp": None}, "give `ocsp`, `crls` or both"),
        ({"crls": [{"base": "ldap://127.0.0.1/"}]}, "this is not a URL"),
        ({"signatures": "sometimes"}, "signatures"),
        ({"ocsp": "http://127.0.0.1:99999/"}, "this is not a URL"),
        ({"ocsp": "127.0.0.1/ocsp"}, "this is not a URL"),
    ],
)
def test_invalid_trust_file_is_reported_with_the_cause(
    tmp_path: Path, overrides: dict[str, object], expected: str
) -> None:
    root = FakeAuthority("gost").root
    assert expected in trust_file_error(write_trust_file(tmp_path, root, make_issuer(root), **overrides))


def test_only_the_production_roots_count_as_production(monkeypatch: pytest.MonkeyPatch) -> None:
    known, other = FakeAuthority("gost").root.certificate, FakeAuthority("gost", "another").root.certificate
    monkeypatch.setattr(trust, "PRODUCTION_ROOT_CERTIFICATE_DIGESTS", {hashlib.sha256(known.der).hexdigest()})
    configs = [replace(EMPTY_TRUST_CONFIG, roots=roots) for roots in ((known,), (known, other), ())]
    assert [config.trusts_only_production_roots for config in configs] == [True, False, False]
