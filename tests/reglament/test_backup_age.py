"""Tests for the age limit on backups that may be restored."""

import json
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.backup_folder import BackupFolder
from reglament.storage.restore import require_recent_backup


def write_vault_backup(folder: Path, demonstration: bool) -> BackupFolder:
    """Write the metadata of a vault backup taken on 18 December 2026."""
    (folder / "vault").mkdir()
    (folder / "vault" / "installation.json").write_text(json.dumps({"demonstration": demonstration}))
    (folder / "vault" / "taken.json").write_text(json.dumps({"at": "2026-12-18T10:00:00+00:00"}))
    return BackupFolder(folder)


def test_demo_backup_never_expires(tmp_path: Path) -> None:
    require_recent_backup(write_vault_backup(tmp_path, demonstration=True), datetime(2030, 6, 1, tzinfo=UTC))


def test_real_backup_needs_a_confirmation_of_its_age_after_thirty_days(tmp_path: Path) -> None:
    backup_folder = write_vault_backup(tmp_path, demonstration=False)
    require_recent_backup(backup_folder, datetime(2027, 1, 17, 10, 0, tzinfo=UTC))
    with pytest.raises(BackupOrRestoreError, match=r"30 days old.*`--confirm-age 30`.*erasure made after 2026-12-18"):
        require_recent_backup(backup_folder, datetime(2027, 1, 17, 10, 1, tzinfo=UTC))
    confirmed = replace(backup_folder, confirmed_age_days=32)
    require_recent_backup(confirmed, datetime(2027, 1, 19, 23, 0, tzinfo=UTC))
    with pytest.raises(BackupOrRestoreError, match="33 days old"):
        require_recent_backup(confirmed, datetime(2027, 1, 20, 10, 0, tzinfo=UTC))
