"""Rotation deletes only this installation's old backups, and only after a new one is complete."""

import shutil
from pathlib import Path

import pytest

from reglament.embedded.backup_check import check_backup
from reglament.storage import backup_rotation
from reglament.storage.backup import SECRET_FILES, list_backup_files
from reglament.storage.backup_encryption import BackupOrRestoreError, add_encrypted_suffix
from reglament.storage.backup_folder import BackupFolder
from reglament.storage.backup_rotation import (
    BACKUP_OWNER_ID_FILE,
    create_backup_and_delete_oldest,
    delete_old_backups,
    find_newest_backup,
)
from reglament.storage.home import InstallationHome
from reglament.storage.restore import restore_secrets


def write_backup(folder: Path, day: int, owner: str | None = "ours") -> Path:
    backup = folder / f"reglament-202612{day:02}T213000Z"
    for file in list_backup_files(backup):
        file.parent.mkdir(parents=True, exist_ok=True)
        add_encrypted_suffix(file).write_text("content")
    if owner:
        (backup / BACKUP_OWNER_ID_FILE).write_text(owner)
    return backup


def test_oldest_backups_are_deleted(tmp_path: Path) -> None:
    backups = [write_backup(tmp_path, day) for day in (1, 2, 3, 4)]
    delete_old_backups(backups[-1], keep=2)
    assert sorted(tmp_path.iterdir()) == backups[2:]


def test_new_backup_stays_after_the_clock_was_set_back(tmp_path: Path) -> None:
    write_backup(tmp_path, 20)
    delete_old_backups(new := write_backup(tmp_path, 1), keep=1)
    assert list(tmp_path.iterdir()) == [new]


def test_incomplete_backup_does_not_displace_a_good_one(tmp_path: Path) -> None:
    good, damaged, killed, new = (write_backup(tmp_path, day) for day in (1, 2, 3, 4))
    (damaged / "services" / "intake.dump.age").write_text("")
    (killed / "unfinished").mkdir()
    (killed / "vault").rename(killed / "unfinished" / "vault")
    delete_old_backups(new, keep=2)
    assert sorted(tmp_path.iterdir()) == [good, damaged, new]


def test_backup_whose_vault_is_stored_elsewhere_stays_for_its_time(tmp_path: Path) -> None:
    backups = [write_backup(tmp_path / "series", day) for day in (1, 2, 3, 4)]
    for backup in backups[:-1]:
        (backup / "vault").rename(tmp_path / backup.name)
    delete_old_backups(backups[-1], keep=3)
    assert sorted((tmp_path / "series").iterdir()) == backups[1:]


def test_files_of_others_are_never_deleted(tmp_path: Path) -> None:
    series, elsewhere = tmp_path / "series", tmp_path / "elsewhere"
    old, linked = write_backup(series, 1), write_backup(elsewhere, 2)
    (series / linked.name).symlink_to(linked)
    (old / "vault").rename(elsewhere / "vault")
    (old / "vault").symlink_to(elsewhere / "vault")
    (note := old / "services" / "note.txt").write_text("mine")
    others = [write_backup(series, 3, "theirs"), write_backup(series, 4, None), elsewhere]
    others.append(write_backup(series, 5).rename(series / "before-the-upgrade"))
    files = [note, *(file for folder in others for file in folder.rglob("*"))]
    delete_old_backups(write_backup(series, 6), keep=1)
    assert [file for file in files if not file.exists()] == []
    assert list(note.parent.iterdir()) == [note]


async def test_failed_backup_deletes_nothing_and_leaves_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def write_files(home: Path, folder: Path, **_: object) -> list[Path]:
        owner = (folder / BACKUP_OWNER_ID_FILE).read_text()
        earlier.extend(write_backup(folder.parent, day, owner) for day in (1, 2))
        with pytest.raises(BackupOrRestoreError, match=r"another backup into .* is running"):
            await create_backup_and_delete_oldest(home, folder.parent, keep=1)
        raise BackupOrRestoreError("the disk is full")

    earlier: list[Path] = []
    monkeypatch.setattr(backup_rotation, "create_backup", write_files)
    with pytest.raises(BackupOrRestoreError, match="the disk is full"):
        await create_backup_and_delete_oldest(
            InstallationHome.open(tmp_path / "home").path, tmp_path / "series", keep=1
        )
    assert sorted((tmp_path / "series").iterdir()) == earlier


@pytest.mark.parametrize("clone", ["restored", "copied", "on another machine"])
async def test_clone_never_deletes_the_backups_of_its_original(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], clone: str
) -> None:
    async def write_files(home: Path, folder: Path, **_: object) -> list[Path]:
        (folder / "vault").mkdir()
        return [shutil.copy(home / name, folder / "vault") for name in SECRET_FILES]

    monkeypatch.setattr(backup_rotation, "create_backup", write_files)
    home, series = InstallationHome.open(tmp_path / "home").path, tmp_path / "series"
    await create_backup_and_delete_oldest(home, series, keep=1)
    original = next(series.iterdir()).rename(series / "reglament-20200101T213000Z")
    if clone == "on another machine":
        (machine_id := tmp_path / "machine-id").write_text("another")
        monkeypatch.setattr(backup_rotation, "MACHINE_ID_FILE", machine_id)
    elif clone == "restored":
        shutil.rmtree(home)
        restore_secrets(BackupFolder(original), home)
    else:
        home = shutil.copytree(home, tmp_path / "copy")
    await create_backup_and_delete_oldest(home, series, keep=1)
    assert (original / "vault" / "secret").exists()
    assert f"The newest is {original.name}" in capsys.readouterr().err


def test_restoring_a_series_names_its_newest_complete_backup(tmp_path: Path) -> None:
    _, newest, unfinished = (write_backup(tmp_path, day) for day in (1, 2, 3))
    (unfinished / "vault" / "taken.json.age").unlink()
    with pytest.raises(BackupOrRestoreError, match=f"name one, such as the newest: {newest}"):
        BackupFolder.open(tmp_path, None)


def test_single_backup_beside_a_series_is_not_restored_in_its_place(tmp_path: Path) -> None:
    folder = write_backup(tmp_path, 1, None)
    newest = write_backup(folder, 2)
    with pytest.raises(BackupOrRestoreError, match=f"the newest: {newest}. To restore the single backup"):
        BackupFolder.open(folder, None)


def test_newest_backup_is_not_chosen_among_several_installations(tmp_path: Path) -> None:
    write_backup(tmp_path, 1)
    write_backup(tmp_path, 2, "theirs")
    with pytest.raises(BackupOrRestoreError, match="several installations"):
        find_newest_backup(tmp_path)


async def test_check_names_the_damaged_backup_that_it_skips(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    good, damaged = (write_backup(tmp_path, day) for day in (1, 2))
    (damaged / "services" / "intake.dump.age").write_text("")
    with pytest.raises(BackupOrRestoreError, match=f"{good} is encrypted"):
        await check_backup(tmp_path)
    assert f"{damaged} was skipped" in capsys.readouterr().err
