"""The mark of a home folder that has a backup's keys, but not yet its databases.

A start at that time would create an empty installation, which would issue the backup's numbers again under the same key.
"""

from pathlib import Path

from reglament.storage.home_folder import InstallationHomeUnusable
from shared.paths import is_present

PENDING_RESTORE_FILE = "restore-pending"
"""Also the name of the secret that tells a container. That secret is empty unless a restore is pending."""
PENDING_RESTORE_MESSAGE = (
    "the home folder has only a backup's keys. Restore the databases with `reglament restore` and POSTGRES_HOST (under"
    " Docker, in the service maintenance), or delete the folder and restore in one step"
)


def is_restore_pending(home: Path) -> bool:
    return is_present(home / PENDING_RESTORE_FILE)


def require_no_pending_restore(home: Path) -> None:
    """Raises InstallationHomeUnusable."""
    if is_restore_pending(home):
        raise InstallationHomeUnusable(f"{home}: {PENDING_RESTORE_MESSAGE}")
