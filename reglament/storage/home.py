"""The home: the data folder that holds an installation's database, its secrets and its kind (demo or real)."""

import json
import secrets
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property
from pathlib import Path
from time import time

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from reglament.storage.home_folder import InstallationHomeUnusable, find_data_folder, write_owner_only_file
from reglament.storage.passwords import SECRETS_FOLDER
from shared.identity.digests import derive_portal_signing_key
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.identity.tokens import create_key_pair, issue_token, load_private_key
from shared.paths import is_present

SAMPLE_CASE_PLAYED_MARKER_FILE = "shown"
RUNNING_SERVER_INFO_FILE = "serving.json"
SECRET_LENGTH_BYTES = 32
OPERATOR_TOKEN_LIFETIME = timedelta(days=30)


class WrongInstallationKind(Exception):
    """A demo was requested with the folder, secrets or databases of a real installation, or the other way round."""


@dataclass(frozen=True)
class InstallationHome:
    """The data folder of an installation, readable only by its owner."""

    path: Path
    demonstration: bool

    @classmethod
    def open(cls, path: Path | None, demonstration: bool | None = None) -> InstallationHome:
        """Open the installation in `path` or in the default folder, creating it on first use.

        If `demonstration` is None, both a demo and a real installation are accepted. Raises WrongInstallationKind or
        InstallationHomeUnusable.
        """
        home_path = path.absolute() if path else find_data_folder()
        try:
            kind = _read_or_set_demo_flag(home_path, bool(demonstration))
            home = cls(home_path, kind)
            _ = home.secret, home.private_key
        except (OSError, ValueError) as error:
            raise InstallationHomeUnusable(f"{home_path} can't be used as a data folder: {error}") from error
        if demonstration not in (None, kind):
            kind_name, start_hint = (
                ("demonstration", "`run --demo`") if kind else ("real", "`run` without --demo, or DEMO=0,")
            )
            raise WrongInstallationKind(
                f"{home_path} holds a {kind_name} installation: {start_hint} starts it; or set another REGLAMENT_HOME"
            )
        return home

    def clear_demo_flag(self) -> None:
        """Delete the record of whether this installation is a demo, so that the next start can choose again.

        Use it only if the installation has never started.
        """
        (self.path / "installation.json").unlink()

    def declare_real(self) -> InstallationHome:
        """Correct a demo's home folder whose databases have proved to be real."""
        _write_demo_flag(self.path, demonstration=False)
        return InstallationHome(self.path, demonstration=False)

    @property
    def has_played_sample_case(self) -> bool:
        """True if this demo installation has already played the example case that it shows on its first start."""
        return is_present(self.path / SAMPLE_CASE_PLAYED_MARKER_FILE)

    def mark_sample_case_played(self) -> None:
        write_owner_only_file(self.path / SAMPLE_CASE_PLAYED_MARKER_FILE, "")

    @cached_property
    def secret(self) -> bytes:
        """The installation's secret key, used to compute keyed hashes and one-time codes.

        It is created on first use.
        """
        return bytes.fromhex(self._read_or_create_file("secret", lambda: secrets.token_hex(SECRET_LENGTH_BYTES)))

    @cached_property
    def private_key(self) -> Ed25519PrivateKey:
        return load_private_key(
            self._read_or_create_file("signing-key.pem", lambda: create_key_pair()[0].decode()).encode()
        )

    @cached_property
    def public_key(self) -> Ed25519PublicKey:
        return self.private_key.public_key()

    @property
    def portal_form_signing_key(self) -> str:
        """The key with which the portal signs its forms and its users' source addresses.

        It is the same in single-process and distributed mode.
        """
        return derive_portal_signing_key(self.secret)

    def issue_operator_token(self, lifetime: timedelta = OPERATOR_TOKEN_LIFETIME) -> str:
        """Issue an operator and auditor token for the local command line."""
        grants = (AccountRoleGrant(role=Role.OPERATOR), AccountRoleGrant(role=Role.AUDITOR))
        return issue_token(
            self.private_key, account=SERVER_TOKEN_ACCOUNT, grants=grants, language="en", lifetime=lifetime
        )

    def save_running_server_info(self, url: str) -> None:
        """Save the URL and an operator token in the file where the command line looks for them."""
        write_owner_only_file(
            self.path / RUNNING_SERVER_INFO_FILE, json.dumps({"url": url, "token": self.issue_operator_token()})
        )

    def delete_running_server_info(self) -> None:
        (self.path / RUNNING_SERVER_INFO_FILE).unlink(missing_ok=True)

    def read_running_server_info(self) -> tuple[str, str] | None:
        """Return the URL and operator token of the running installation, or None.

        The token is renewed at half its lifetime.
        """
        path = self.path / RUNNING_SERVER_INFO_FILE
        if not is_present(path):
            return None
        serving_info = json.loads(path.read_text())
        if time() - path.stat().st_mtime > OPERATOR_TOKEN_LIFETIME.total_seconds() / 2:
            self.save_running_server_info(serving_info["url"])
            serving_info = json.loads(path.read_text())
        return serving_info["url"], serving_info["token"]

    def _read_or_create_file(self, name: str, make: Callable[[], str]) -> str:
        path = self.path / name
        if not is_present(path):
            write_owner_only_file(path, make())
        return path.read_text()


def _read_or_set_demo_flag(folder: Path, demonstration: bool) -> bool:
    """Return True if the folder holds a demo. A new folder is created and marked with the requested kind."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    if not is_present(folder / "installation.json"):
        if _has_been_used(folder):
            raise ValueError(
                "installation.json is missing, so it is unknown whether this installation is real or a demo;"
                " copy the file from the last backup's folder vault"
            )
        _write_demo_flag(folder, demonstration=demonstration)
    return read_demo_flag(folder)


def _write_demo_flag(folder: Path, *, demonstration: bool) -> None:
    write_owner_only_file(folder / "installation.json", json.dumps({"demonstration": demonstration}))


def read_demo_flag(folder: Path) -> bool:
    return parse_demo_flag((folder / "installation.json").read_bytes())


def is_demo_home(folder: Path) -> bool:
    """A folder that is new or damaged counts as a real installation's."""
    try:
        return read_demo_flag(folder)
    except OSError, ValueError:
        return False


def _has_been_used(folder: Path) -> bool:
    return is_present(folder / "signing-key.pem") and any(
        is_present(folder / name) for name in ("postgres", SECRETS_FOLDER)
    )


def parse_demo_flag(installation_json: bytes) -> bool:
    """Return True if the content of `installation.json` describes a demo. Raises ValueError if it is damaged."""
    try:
        is_demo = json.loads(installation_json)["demonstration"]
    except ValueError, KeyError, TypeError:
        raise ValueError("installation.json is damaged") from None
    if is_demo not in (True, False):
        raise ValueError('installation.json is damaged: "demonstration" must be true or false, without quotes')
    return bool(is_demo)
