"""The folder that holds an installation: its database, its secrets, and what kind of installation it is."""

import json
import secrets
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property
from pathlib import Path
from time import time
from uuid import UUID

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from reglament.storage.home_folder import HomeUnusable, find_home_folder, write_privately
from shared.identity.digests import keyed_digest
from shared.identity.roles import Grant, Role
from shared.identity.tokens import create_key_pair, issue_token, load_private_key

CLI_OPERATOR_ACCOUNT = UUID(int=1)
"""The account under which the command line of this home acts; it has no password."""
SAMPLE_CASE_MARKER_FILE = "shown"
OPERATOR_TOKEN_LIFETIME = timedelta(days=30)


class WrongInstallationKind(Exception):
    """A demonstration was asked of a real installation, or the other way round."""


@dataclass(frozen=True)
class Home:
    """Everything that an embedded installation keeps, in one folder that only its user can read."""

    path: Path
    demonstration: bool

    @classmethod
    def open(cls, path: Path | None, demonstration: bool | None = None) -> "Home":
        """The installation in this folder (default: the one that `folder` names); made at the first time.

        `demonstration` None takes what is there. Raises WrongKind, Unusable.
        """
        home_path = path.absolute() if path else find_home_folder()
        try:
            kind = _read_or_set_demo_flag(home_path, bool(demonstration))
            home = cls(home_path, kind)
            _ = home.secret, home.private_key
        except (OSError, ValueError, KeyError) as error:
            raise HomeUnusable(f"{home_path} can't be used as an installation's home: {error}") from error
        if demonstration not in (None, kind):
            kind_name, start_hint = (
                ("demonstration", "`run --demo`") if kind else ("real", "`run` without --demo, or DEMO=0,")
            )
            raise WrongInstallationKind(
                f"{home_path} holds a {kind_name} installation: {start_hint} starts it; else name another REGLAMENT_HOME"
            )
        return home

    def forget_kind(self) -> None:
        """Nothing was started here yet: the next start may be of the other kind."""
        (self.path / "installation.json").unlink()

    @property
    def has_played_sample_case(self) -> bool:
        """Whether this demonstration has shown its first case to the end."""
        return (self.path / SAMPLE_CASE_MARKER_FILE).exists()

    def mark_sample_case_played(self) -> None:
        write_privately(self.path / SAMPLE_CASE_MARKER_FILE, "")

    @cached_property
    def secret(self) -> bytes:
        """What keyed digests and one-time codes are made with."""
        return bytes.fromhex(self._read_or_create("secret", lambda: secrets.token_hex(32)))

    @cached_property
    def private_key(self) -> Ed25519PrivateKey:
        return load_private_key(self._read_or_create("signing-key.pem", lambda: create_key_pair()[0].decode()).encode())

    @cached_property
    def public_key(self) -> Ed25519PublicKey:
        return self.private_key.public_key()

    @property
    def portal_secret(self) -> str:
        """What pages seal their forms with: the same in both ways to run, and nothing else can be opened with it."""
        return keyed_digest(self.secret, "portal")

    def operator_token(self, lifetime: timedelta = OPERATOR_TOKEN_LIFETIME) -> str:
        """A token for the command line of this machine's user."""
        grants = (Grant(role=Role.OPERATOR), Grant(role=Role.AUDITOR))
        return issue_token(
            self.private_key, account=CLI_OPERATOR_ACCOUNT, grants=grants, language="en", lifetime=lifetime
        )

    def record_serving(self, url: str) -> None:
        """Leave the address and the operator's token where the command line finds them."""
        write_privately(self.path / "serving.json", json.dumps({"url": url, "token": self.operator_token()}))

    def record_stopped(self) -> None:
        (self.path / "serving.json").unlink(missing_ok=True)

    def read_serving_info(self) -> tuple[str, str] | None:
        """The address and the operator's token of the running installation: a new one when half its time is over."""
        path = self.path / "serving.json"
        if not path.exists():
            return None
        serving_info = json.loads(path.read_text())
        if time() - path.stat().st_mtime > OPERATOR_TOKEN_LIFETIME.total_seconds() / 2:
            self.record_serving(serving_info["url"])
            return self.read_serving_info()
        return serving_info["url"], serving_info["token"]

    def _read_or_create(self, name: str, make: Callable[[], str]) -> str:
        path = self.path / name
        if not path.exists():
            write_privately(path, make())
        return path.read_text()


def _read_or_set_demo_flag(folder: Path, demonstration: bool) -> bool:
    """Whether the folder holds a demonstration; made of that kind at the first time."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    info_file = folder / "installation.json"
    if not info_file.exists():
        write_privately(info_file, json.dumps({"demonstration": demonstration}))
    return bool(json.loads(info_file.read_text())["demonstration"])
