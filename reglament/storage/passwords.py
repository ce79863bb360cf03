"""The generated passwords of an installation. Each is a file in the home's folder `secrets`."""

import secrets
from collections.abc import Iterable
from pathlib import Path

from reglament.storage.home_folder import write_owner_only_file
from shared.contracts.services import SERVICES
from shared.environment import read_secret_file
from shared.paths import is_present

SECRETS_FOLDER = "secrets"
POSTGRES_SERVICE_ROLES = (*SERVICES, "demonstration")
DEMO_OPERATOR_TOKEN_FILE = "demonstration-operator"  # noqa: S105 - a file name
"""The token with which a demo creates its data. The file is empty in a real installation."""


def write_postgres_passwords(home: Path) -> dict[str, str]:
    """Generate a password for each service's database role that has none, and return all passwords by role."""
    folder = home / SECRETS_FOLDER
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    folder.chmod(0o700)
    write_missing_passwords(folder, [f"postgres-{role}" for role in POSTGRES_SERVICE_ROLES])
    return {role: read_secret_file(folder / f"postgres-{role}") for role in POSTGRES_SERVICE_ROLES}


def write_missing_passwords(folder: Path, names: Iterable[str]) -> None:
    for name in names:
        if not is_present(folder / name):
            write_secret(folder / name, secrets.token_urlsafe(24))


def write_secret(path: Path, text: str) -> None:
    """Write a secret file that is world-readable, so that containers can read it. Only its private folder protects it."""
    write_owner_only_file(path, text)
    path.chmod(0o644)
