"""A document is backed up once, and every backup still restores by itself."""

import errno
import os
import shutil
import signal
import threading
from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import date, timedelta
from io import FileIO
from itertools import pairwise
from pathlib import Path
from typing import Any
from unittest.mock import Mock
from uuid import UUID

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament.cli import main
from reglament.storage.backup import create_backup
from reglament.storage.backup_encryption import BackupOrRestoreError, create_key_file
from reglament.storage.backup_folder import BackupFolder
from reglament.storage.backup_rotation import create_backup_and_delete_oldest
from reglament.storage.day_files import DayFile, list_day_files
from reglament.storage.document_backup import is_due_for_rereading
from reglament.storage.document_restore import find_all_intact_day_files, find_intact_day_files, load_day_files
from reglament.storage.home import InstallationHome
from reglament.storage.postgres_tools import PostgresTools
from shared import progress
from shared.kernel.store.documents import DELETE_ALL_DOCUMENTS_OF_PERSON_SQL
from tests.reglament.old_backups import unencrypted_backups_as_before_2_0  # noqa: F401
from tests.support.cli import run_forked, run_reglament
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.stores import run_postgres_without_fsync
from tests.support.variations import exhaustive_case

INTAKE = get_database_name("intake")
SCAN_BYTES = 1_000_000
UPLOAD_TIMES = ("2020-03-01 23:59:59.999999Z", "2020-03-02 00:00Z", "2020-03-02 12:00Z")
"""One scan is of the first day and two are of the second. Each belongs to the person whose id is its index."""
INSERT_SCAN_SQL = "insert into documents values($1, md5($2::bytea), 'image/png', 1, $2, $3::text::timestamptz)"
SELECT_SCANS_SQL = "select person, digest, media_type, size, at, md5(sealed) from documents order by person"


@dataclass
class Office:
    postgres: EmbeddedPostgres
    folder: Path

    async def query(self, sql: str, *arguments: object) -> list[Any]:
        async with open_session(self.postgres.build_database_dsn(INTAKE)) as connection:
            return await connection.fetch(sql, *arguments)

    async def upload(self, person: int, at: str) -> None:
        await self.query(INSERT_SCAN_SQL, UUID(int=person), os.urandom(SCAN_BYTES), at)

    async def back_up(self, name: str, *earlier: Path, keys: tuple[str, ...] = ()) -> Path:
        await create_backup(self.postgres.home, self.folder / name, ("intake",), keys, earlier)
        return self.folder / name

    async def rotate(self, day: int, keep: int) -> Path:
        """Take the next backup of a series, and name it after this day, so that another can follow in the same second."""
        dumps = await create_backup_and_delete_oldest(self.postgres.home, self.folder, keep)
        return dumps[0].parents[1].rename(self.folder / f"reglament-202004{day:02}T000000Z")

    async def require_restorable(self, folder: Path, key: Path | None = None) -> None:
        """Replace the stored documents with the backup's, and expect no difference."""
        backup = BackupFolder.open(folder, key)
        files = await find_intact_day_files(backup, "intake")
        expected = await self.query(SELECT_SCANS_SQL)
        await self.query("truncate documents")
        await load_day_files(backup, "intake", files, await PostgresTools.choose(self.postgres), INTAKE)
        assert await self.query(SELECT_SCANS_SQL) == expected != []


@pytest.fixture(scope="module")
async def own_postgres(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[EmbeddedPostgres]:
    home = InstallationHome.open(tmp_path_factory.mktemp("office") / "home", demonstration=True).path
    await copy_prepared_databases(home)
    with run_postgres_without_fsync(home) as postgres:
        async with open_session(postgres.build_database_dsn("postgres")) as admin:
            await admin.execute(f"alter database {INTAKE} set timezone = 'Asia/Almaty'")
        yield postgres


@pytest.fixture
async def office(own_postgres: EmbeddedPostgres, tmp_path: Path) -> Office:
    office = Office(own_postgres, tmp_path)
    await office.query("truncate documents")
    for person, at in enumerate(UPLOAD_TIMES):
        await office.upload(person, at)
    return office


class FileOnSmallDisk(FileIO):
    def write(self, data: bytes) -> int:
        if self.tell() > SCAN_BYTES:
            raise OSError(errno.ENOSPC, "No space left on device")
        return super().write(data)


def list_days(backup: Path) -> list[Path]:
    return [file.path for file in list_day_files(backup / "services", "intake")]


def count_links(backup: Path) -> list[int]:
    return [path.stat().st_nlink for path in list_days(backup)]


def read_files(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def change_one_bit(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[5000] ^= 1
    path.write_bytes(content)


def back_up_until_killed() -> None:
    """Run the command line, and kill it while it writes its first new day."""
    DayFile.finish = lambda *_, **__: os.kill(os.getpid(), signal.SIGKILL)
    main()


def run_killed_backup(office: Office, *arguments: str | Path) -> None:
    program = f"{__name__}:back_up_until_killed"
    result = run_forked(program, "backup", *arguments, REGLAMENT_HOME=office.postgres.home)
    assert result.returncode == -signal.SIGKILL, result.stderr


async def test_series_keeps_one_copy_of_a_day_through_a_kill_and_rotation(office: Office) -> None:
    first = await office.rotate(1, keep=1)
    assert (first / "services" / "intake.dump").stat().st_size < SCAN_BYTES
    inodes = [path.stat().st_ino for path in list_days(first)]
    await office.upload(3, "2020-03-03 09:00Z")
    run_killed_backup(office, office.folder, "--keep", "1")
    max(office.folder.iterdir()).rename(office.folder / "reglament-20200402T000000Z")
    assert count_links(first) == [2, 2]
    last = await office.rotate(3, keep=1)
    assert list(office.folder.iterdir()) == [last]
    assert [path.stat().st_ino for path in list_days(last)[:2]] == inodes
    await office.require_restorable(last)


@pytest.mark.exhaustive
async def test_killed_backup_leaves_the_one_that_it_was_to_replace(office: Office) -> None:
    backup = await office.back_up("only")
    before = read_files(backup / "services")
    await office.upload(3, UPLOAD_TIMES[-1])
    run_killed_backup(office, backup)
    assert read_files(backup / "services") == before
    await office.require_restorable(await office.back_up("only"))


@pytest.mark.parametrize("name", ["first", "second"], ids=["replacing", "series"])
async def test_erased_persons_scan_is_in_no_file_of_the_next_backup(office: Office, name: str) -> None:
    first = await office.back_up("first")
    untouched, touched = list_days(first)
    inode = untouched.stat().st_ino
    [(scan,)] = await office.query("select sealed from documents where person = $1", UUID(int=1))
    assert scan in touched.read_bytes()
    await office.query(DELETE_ALL_DOCUMENTS_OF_PERSON_SQL, UUID(int=1))
    second = await office.back_up(name, first)
    assert not any(scan in content for content in read_files(second).values())
    assert list_days(second)[0].stat().st_ino == inode
    await office.require_restorable(second)


async def test_files_are_shared_only_while_the_public_keys_are_the_same(office: Office) -> None:
    old, spare, new = (create_key_file(office.folder / name) for name in ("old", "spare", "new"))
    first = await office.back_up("first", keys=(old, spare))
    reordered = await office.back_up("reordered", first, keys=(spare, old))
    changed = await office.back_up("changed", reordered, keys=(spare, new))
    assert (count_links(reordered), count_links(changed)) == ([2, 2], [1, 1])
    await office.require_restorable(changed, office.folder / "new")


@pytest.mark.parametrize("key_name", ["key", exhaustive_case("")], ids=["encrypted", "plain"])
async def test_damaged_shared_file_is_repaired_in_every_backup(
    office: Office, key_name: str, capsys: pytest.CaptureFixture[str]
) -> None:
    key = office.folder / key_name if key_name else None
    keys = (create_key_file(key),) if key else ()
    first = await office.back_up("first", keys=keys)
    second = await office.back_up("second", first, keys=keys)
    change_one_bit(damaged := list_days(second)[0])
    with pytest.raises(BackupOrRestoreError, match=f"{damaged.name} is cut off or was changed"):
        await office.require_restorable(first, key)
    third = await office.back_up("third", second, first, keys=keys)
    assert f"{damaged} was damaged" in capsys.readouterr().err
    assert count_links(first) == count_links(third) == [3, 3]
    await office.require_restorable(first, key)


async def test_missing_file_is_named_until_the_next_backup_writes_it(office: Office) -> None:
    backup = await office.back_up("only")
    list_days(backup)[0].unlink()
    with pytest.raises(BackupOrRestoreError, match=r"intake\.2020-03-01\..* is missing"):
        await office.require_restorable(backup)
    assert len(await find_intact_day_files(BackupFolder(backup, skips_damaged_documents=True), "intake")) == 1
    await office.require_restorable(await office.back_up("only"))


async def test_dump_alone_is_not_taken_for_an_earlier_releases_backup(office: Office) -> None:
    backup = await office.back_up("only")
    (backup / "services" / "intake.documents").unlink()
    assert len(await find_intact_day_files(BackupFolder(backup, skips_damaged_documents=True), "intake")) == 2
    for path in list_days(backup):
        path.unlink()
    with pytest.raises(BackupOrRestoreError, match=r"missing: .*intake\.documents"):
        await office.require_restorable(backup)


@pytest.mark.exhaustive
async def test_operator_may_restore_without_a_damaged_day(office: Office) -> None:
    backup = await office.rotate(1, keep=1)
    home = office.folder / "new"
    change_one_bit(list_days(backup)[0])
    refused = run_reglament("restore", backup, REGLAMENT_HOME=home)
    assert (refused.returncode, "--skip-damaged-documents" in refused.stderr, home.exists()) == (2, True, False)
    result = run_reglament("restore", backup, "--skip-damaged-documents", REGLAMENT_HOME=home)
    assert (result.returncode, "intake.2020-03-01" in result.stderr) == (0, True)
    with EmbeddedPostgres(home) as restored:
        assert await Office(restored, home).query(SELECT_SCANS_SQL) == (await office.query(SELECT_SCANS_SQL))[1:]


async def test_files_are_copied_where_there_are_no_hard_links(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse_link(*_: object) -> None:
        raise OSError(errno.EPERM, "Operation not permitted")

    first = await office.back_up("first")
    monkeypatch.setattr(os, "link", refuse_link)
    second = await office.back_up("second", first)
    assert count_links(second) == [1, 1]
    assert {path.stat().st_mode & 0o777 for path in list_days(second)} == {0o600}
    shutil.rmtree(first)
    await office.require_restorable(second)


@pytest.mark.parametrize("is_encrypted", [True, exhaustive_case(False)])
async def test_full_disk_leaves_the_older_backup_as_it_was(
    office: Office, is_encrypted: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    open_file = Path.open

    def open_on_full_disk(path: Path, *arguments: Any, **options: Any) -> Any:
        return FileOnSmallDisk(path, "w") if path.name == "day.new" else open_file(path, *arguments, **options)

    keys = (create_key_file(office.folder / "key"),) if is_encrypted else ()
    before = read_files(await office.back_up("only", keys=keys))
    await office.upload(3, UPLOAD_TIMES[-1])
    monkeypatch.setattr(Path, "open", open_on_full_disk)
    with pytest.raises(BackupOrRestoreError, match="No space left on device"):
        await office.back_up("only", keys=keys)
    assert read_files(office.folder / "only") == before


async def test_backup_before_the_upgrade_has_the_earlier_releases_format(office: Office) -> None:
    await office.back_up("only")
    await office.query("alter index documents_by_time rename to not_migrated")
    try:
        backup = await office.back_up("only")
    finally:
        await office.query("alter index not_migrated rename to documents_by_time")
    [dump] = read_files(backup).values()
    assert len(dump) > len(UPLOAD_TIMES) * SCAN_BYTES
    assert await find_intact_day_files(BackupFolder(backup), "intake") == []


async def test_backup_names_every_file_of_documents_even_if_it_is_unchanged(office: Office) -> None:
    await office.back_up("backup")
    dump, *others = await create_backup(office.postgres.home, office.folder / "backup", ("intake",))
    assert (dump.name, len(others)) == ("intake.dump", 3)  # Two days, and their list.
    assert {dump, *others} == set(read_files(office.folder / "backup"))


async def test_backup_of_one_service_is_the_one_printed_file(office: Office) -> None:
    result = run_reglament("backup", office.folder, "--service", "intake", REGLAMENT_HOME=office.postgres.home)
    assert len(read_files(office.folder)[Path(result.stdout.strip())]) > len(UPLOAD_TIMES) * SCAN_BYTES


async def test_progress_counts_the_megabytes_of_documents(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(progress, "_display", display := Mock(lock=threading.RLock()))
    await office.require_restorable(await office.back_up("only"))
    tasks = [call.args[0] for call in display.add.call_args_list]
    assert [(task.title, task.done, task.total) for task in tasks if task.unit == "MB"] == [
        ("Saving the documents of intake", 3, 3),
        ("Checking the documents of intake", 3, 3),
        ("Restoring the documents of intake", 3, 3),
    ]


@pytest.mark.parametrize("days_between_backups", [1, 2, 7])
def test_large_archive_is_read_again_once_a_week(days_between_backups: int) -> None:
    start = date(2020, 6, 1)
    backups = [start + timedelta(days) for days in range(0, 15, days_between_backups)]
    for age in range(7):
        turns = [is_due_for_rereading(start - timedelta(age), 10**12, *dates) for dates in pairwise(backups)]
        assert sum(turns) == 2


async def test_restore_that_knows_no_day_files_fails(office: Office) -> None:
    backup = BackupFolder.open(await office.back_up("backup"), None)
    await office.query("create database earlier_release")
    with pytest.raises(BackupOrRestoreError, match="restore_with_reglament_1_2_or_later"):
        backup.restore_dump("services/intake.dump", await PostgresTools.choose(office.postgres), "earlier_release")


async def test_list_of_another_backup_is_refused(office: Office) -> None:
    key = office.folder / "key"
    keys = (create_key_file(key),)
    older = await office.back_up("older", keys=keys)
    await office.upload(3, "2020-03-03 12:00Z")
    newer = await office.back_up("newer", keys=keys)
    (older / "services/intake.documents.age").replace(newer / "services/intake.documents.age")
    with pytest.raises(BackupOrRestoreError, match="belongs to another dump"):
        await find_intact_day_files(BackupFolder.open(newer, key), "intake")
    assert len(await find_intact_day_files(BackupFolder.open(newer, key, skips_damaged_documents=True), "intake")) == 3


async def test_backup_that_lost_a_day_replaces_no_complete_one(
    office: Office, capsys: pytest.CaptureFixture[str]
) -> None:
    complete, damaged = [await office.rotate(day, keep=2) for day in (1, 2)]
    list_day_files(damaged / "services", "intake")[0].path.unlink()
    await office.rotate(3, keep=2)
    assert f"{damaged} has lost files" in capsys.readouterr().err
    await office.require_restorable(complete)
    (damaged / "services/commission.documents").unlink()
    with pytest.raises(BackupOrRestoreError, match=r"(?s)intake\.2020-03-01.*commission\.documents"):
        await find_all_intact_day_files(BackupFolder(damaged))


async def test_renamed_backup_is_repaired_too(office: Office) -> None:
    kept = (await office.rotate(1, keep=1)).rename(office.folder / "before-the-upgrade")
    change_one_bit(list_days(kept)[0])
    await office.rotate(2, keep=1)
    await office.require_restorable(kept)


async def test_backup_that_the_operator_has_decrypted_restores(office: Office) -> None:
    key = office.folder / "key"
    backup = BackupFolder.open(await office.back_up("only", keys=(create_key_file(key),)), key)
    for file in list(backup.path.rglob("*.age")):
        with file.with_suffix("").open("wb") as plain:
            backup.copy_content(file, plain)
        file.unlink()
    await office.require_restorable(backup.path)
    os.truncate(list_days(backup.path)[0], 5)
    with pytest.raises(BackupOrRestoreError, match="is cut off"):
        await office.require_restorable(backup.path)
