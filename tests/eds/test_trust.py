"""The operator's file: which authorities count, and what is said of one that can't."""

from base64 import encodebytes
from codecs import BOM_UTF8
from pathlib import Path

import pytest
import yaml
from asn1crypto import pem

from reglament.demo.authority import DemonstrationAuthority
from reglament.demo.certificates import OF_AUTHORITIES, Holder
from shared.eds.trust import NOBODY, read_trust, trusted
from shared.procedure.editions import InvalidRegulation
from tests.eds.keys import Centre, key
from tests.support.stores import FixedClock

SAID = {"signatures": "eds", "roots": ["root.cer"], "issuers": ["issuer.cer"], "ocsp": "http://127.0.0.1:1/"}


def written(folder: Path, root: Holder, issuer: Holder, **changed: object) -> Path:
    (folder / "root.cer").write_bytes(root.certificate.der)
    (folder / "issuer.cer").write_bytes(pem.armor("CERTIFICATE", issuer.certificate.der))
    path = folder / "eds.yaml"
    path.write_text(yaml.safe_dump({**SAID, **changed}))
    return path


def issuing(root: Holder) -> Holder:
    subject = {"common_name": "ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ", "country_name": "KZ"}
    return root.issue(subject, key("gost", "issuer"), usage=OF_AUTHORITIES, purposes=())


def told(path: Path) -> str:
    with pytest.raises(InvalidRegulation) as wrong:
        read_trust(path)
    return str(wrong.value)


def test_names_who_vouches_and_how_steps_are_signed(tmp_path: Path) -> None:
    root = Centre("gost").itself
    found = read_trust(written(tmp_path, root, issuing(root)))
    assert (found.signatures, [one.holder.name for one in found.issuers]) == ("eds", ["ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ"])


def test_takes_every_certificate_of_a_file_however_it_was_saved(tmp_path: Path) -> None:
    root = Centre("gost").itself
    both = [issuing(root).certificate, root.certificate]
    (tmp_path / "both.pem").write_bytes(BOM_UTF8 + b"".join(pem.armor("CERTIFICATE", one.der) for one in both))
    (tmp_path / "root.txt").write_bytes(encodebytes(root.certificate.der))
    assert [*read_trust(written(tmp_path, root, root, roots="root.txt", issuers=["both.pem"])).issuers] == both


def test_without_one_accounts_sign(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("REGLAMENT_EDS", raising=False)
    assert trusted() == NOBODY


def test_an_authority_for_which_no_root_vouches_is_refused(tmp_path: Path) -> None:
    path = written(tmp_path, Centre("gost").itself, issuing(Centre("gost", "another").itself))
    assert "none of the roots vouches for ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ" in told(path)


def test_a_persons_certificate_is_no_authoritys(tmp_path: Path) -> None:
    centre = Centre("gost")
    assert "БЕЙСЕНОВ АСҚАР is no authority" in told(written(tmp_path, centre.itself, centre.person()))


def test_a_demonstrations_authority_is_refused(tmp_path: Path) -> None:
    """Its emulator signs for whoever is asked for."""
    copied = DemonstrationAuthority(b"somebody's", FixedClock()).itself
    assert "belongs to a demonstration" in told(written(tmp_path, copied, copied))


@pytest.mark.parametrize(
    ("changed", "why"),
    [
        ({"roots": ["nowhere.cer"]}, "nowhere.cer: can't be read: No such file or directory"),
        ({"issuers": ["eds.yaml"]}, "eds.yaml: this is no certificate"),
        ({"signatures": "sometimes"}, "signatures"),
        ({"ocsp": "http://127.0.0.1:99999/"}, "this is no address"),
        ({"ocsp": "127.0.0.1/ocsp"}, "this is no address"),
    ],
)
def test_what_is_wrong_is_named(tmp_path: Path, changed: dict[str, object], why: str) -> None:
    root = Centre("gost").itself
    assert why in told(written(tmp_path, root, issuing(root), **changed))
