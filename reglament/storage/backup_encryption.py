"""Encrypt and decrypt the files of a backup in the age format (https://age-encryption.org/v1).

A backup is encrypted with public keys, so the server that makes it never holds the key that opens it. Files are
streamed, and their content is never written to disk unencrypted.
"""

import codecs
import os
import shutil
from collections.abc import Sequence
from contextlib import suppress
from io import BytesIO
from pathlib import Path
from typing import IO

import pyrage
from pyrage.x25519 import Identity, Recipient

from shared.paths import is_present

ENCRYPTED_SUFFIX = ".age"
SECRET_KEY_PREFIX = "AGE-SECRET-KEY-1"  # noqa: S105 - the same in every key
MAX_KEY_FILE_BYTES = 100_000


class BackupOrRestoreError(Exception):
    """A backup or restore cannot proceed. The message says how to fix the problem."""


def create_key_file(path: Path) -> str:
    """Write a new secret key to a file that only this user can read, and return its public key.

    The file has the format of `age-keygen`. Raises BackupOrRestoreError if it exists.
    """
    identity = Identity.generate()
    try:
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        raise BackupOrRestoreError(f"{path} exists, and backups may need it; choose another name") from None
    with os.fdopen(descriptor, "w") as file:
        file.write(f"# public key: {identity.to_public()}\n{identity}\n")
    return str(identity.to_public())


def parse_public_keys(texts: Sequence[str]) -> list[Recipient]:
    """Parse public keys. The error does not repeat the text, because it may be a secret key given by mistake."""
    try:
        return [Recipient.from_str(text.strip()) for text in texts]
    except pyrage.RecipientError, UnicodeError:
        raise BackupOrRestoreError(
            "--encrypt-to needs a public key, which starts with age1, whole and without typing errors;"
            " `reglament backup-key` prints one"
        ) from None


def read_secret_keys(path: Path) -> list[Identity]:
    """Return the secret keys in a key file. Raises BackupOrRestoreError if it has none, or OSError."""
    if str(path).upper().startswith(SECRET_KEY_PREFIX) and not is_present(path):
        raise BackupOrRestoreError("--key needs the name of the file that holds the secret key, not the key itself")
    with path.open("rb") as file:
        content = file.read(MAX_KEY_FILE_BYTES)
    is_utf_16 = content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))  # Windows PowerShell writes it.
    lines = [line.strip() for line in content.decode("utf-16" if is_utf_16 else "utf-8-sig", "replace").splitlines()]
    try:
        keys = [Identity.from_str(line) for line in lines if line and not line.startswith("#")]
    except pyrage.IdentityError:
        keys = []
    if not keys:
        raise BackupOrRestoreError(f"{path} holds no secret key; give the file that `reglament backup-key` wrote")
    return keys


def add_encrypted_suffix(path: Path) -> Path:
    return path.with_name(path.name + ENCRYPTED_SUFFIX)


def write_backup_file(source: IO[bytes], path: Path, public_keys: Sequence[Recipient]) -> None:
    """Write a stream into a file that only this user can read, encrypted if there are keys.

    Raises BackupOrRestoreError, as on a full disk.
    """
    path.touch(mode=0o600)
    try:
        with path.open("wb") as target:
            if public_keys:
                pyrage.encrypt_io(source, target, list(public_keys))
            else:
                shutil.copyfileobj(source, target)
    except (pyrage.EncryptError, OSError) as error:
        raise BackupOrRestoreError(f"{path} cannot be written: {error}") from None


def decrypt_start(start: bytes, secret_keys: Sequence[Identity]) -> bytes:
    """Decrypt as much as possible of the first bytes of a file that is known to be intact."""
    content = BytesIO()
    with suppress(pyrage.DecryptError, OSError):
        pyrage.decrypt_io(BytesIO(start), content, list(secret_keys))
    return content.getvalue()


def decrypt_file(path: Path, target: IO[bytes], secret_keys: Sequence[Identity]) -> None:
    """Decrypt a file into a stream. Raises BackupOrRestoreError if the key is wrong or the file is damaged."""
    with path.open("rb") as source:
        try:
            pyrage.decrypt_io(source, target, list(secret_keys))
        except (pyrage.DecryptError, OSError) as error:
            if "No matching keys" in str(error):
                raise BackupOrRestoreError(f"the key does not open {path}; it was encrypted for another key") from None
            raise BackupOrRestoreError(f"{path} is cut off or was changed; use another copy of the backup") from None
