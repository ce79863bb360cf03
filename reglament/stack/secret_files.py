"""Secrets of a distributed installation. Each has its own file, so that a process gets only those it needs."""

import shutil
from collections.abc import Iterable
from datetime import timedelta
from pathlib import Path

from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from reglament.stack.compose import load_compose_services
from reglament.storage.home import InstallationHome
from reglament.storage.home_folder import write_owner_only_file
from reglament.storage.passwords import (
    DEMO_OPERATOR_TOKEN_FILE,
    SECRETS_FOLDER,
    write_missing_passwords,
    write_postgres_passwords,
    write_secret,
)
from reglament.storage.pending_restore import PENDING_RESTORE_FILE, is_restore_pending
from shared.contracts.topics import SERVICES
from shared.paths import is_present

OUTSIDE_PASSWORD_FILES = ("smtp-password", "sms-password")
"""The passwords of the mail server and the SMS gateway. Each file is empty until the operator fills it in."""

PLACEHOLDER_KEYSTORE_FILE = "agencies.pem"
"""An empty placeholder that Compose mounts as the broker's TLS keystore when KAFKA_AGENCIES_PEM is not set."""


def write_secrets(home: InstallationHome, agencies: Iterable[str] = ()) -> Path:
    """Create any missing secret files and return their folder. The keys of an existing embedded installation are kept.

    Only this user can enter the folder. The files are world-readable, because they are mounted one by one into
    containers that run under another user id.
    """
    folder = home.path / SECRETS_FOLDER
    write_postgres_passwords(home.path)
    write_missing_passwords(folder, ["postgres-admin", "grafana-admin"])
    write_kafka_passwords(folder, ("admin", *SERVICES, *agencies))
    for name in (*OUTSIDE_PASSWORD_FILES, PLACEHOLDER_KEYSTORE_FILE):
        if not is_present(folder / name):
            write_secret(folder / name, "")
    write_secret(folder / PENDING_RESTORE_FILE, "yes" if is_restore_pending(home.path) else "")
    write_secret(folder / "secret", home.secret.hex())
    write_secret(folder / "portal-secret", home.portal_form_signing_key)
    if not home.demonstration:
        write_secret(folder / DEMO_OPERATOR_TOKEN_FILE, "")
    elif not is_present(folder / DEMO_OPERATOR_TOKEN_FILE):
        write_secret(folder / DEMO_OPERATOR_TOKEN_FILE, home.issue_operator_token(timedelta(days=3650)))
    write_secret(folder / "signing-key.pem", (home.path / "signing-key.pem").read_text())
    write_secret(
        folder / "signing-key.pub",
        home.public_key.public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode(),
    )
    return folder


def write_kafka_passwords(folder: Path, users: Iterable[str]) -> None:
    """Generate a password for each of these Kafka users that has none."""
    write_missing_passwords(folder, [f"kafka-{user}" for user in users])


def export_process_secrets(source: Path, target: Path) -> None:
    """Give each long-running process a subfolder of `target` with only its own secrets, to be copied to its machine.

    Nothing else in `target` is changed, because it is the operator's folder. Raises OSError.
    """
    target.mkdir(mode=0o700, parents=True, exist_ok=True)
    for process in load_compose_services({}).values():
        if not process.is_one_time_job:
            (target / process.name).mkdir(mode=0o700, exist_ok=True)
            for name in process.secrets:
                write_owner_only_file(target / process.name / name, (source / name).read_text())


def copy_selected_secrets(source: Path, names: Iterable[str], folder: Path) -> None:
    """Replace `folder` with one that holds only the named secrets."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(mode=0o700, parents=True)
    for name in names:
        write_owner_only_file(folder / name, (source / name).read_text())
