"""Encrypted backups, and the messages for backups and saved logins that cannot be used."""

import json
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner, Result

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament.cli import app
from reglament.storage import stores
from reglament.storage.backup import SECRET_FILES, create_backup, lock_backup_folder
from reglament.storage.backup_encryption import BackupOrRestoreError, create_key_file, read_secret_keys
from reglament.storage.home import InstallationHome
from reglament.storage.postgres_tools import PostgresTools
from reglament.storage.restore import restore_full_backup, restore_service
from shared.contracts.services import SERVICES
from tests.reglament.old_backups import unencrypted_backups_as_before_2_0  # noqa: F401
from tests.support.stores import run_postgres_without_fsync

AGE_HEADER = b"age-encryption.org/v1\n"
AGE_CHUNK_BYTES = 65_552
SCAN_SQL = "select md5(sealed) from documents"
INSERT_SCAN_SQL = (
    "insert into documents(person, digest, media_type, size, sealed) select gen_random_uuid(), 'd', 'image/png', 1,"
    " string_agg(sha256(n::text::bytea), '') from generate_series(1, 10000) n"
)
ENLARGE_DUMP_SQL = "create table filler as select sha256(n::text::bytea) from generate_series(1, 70000) n"
"""Makes the dump longer than the part in which a restore looks for its table of contents."""


def run_reglament(home: Path, *arguments: object) -> Result:
    return CliRunner().invoke(app, list(map(str, arguments)), env={"REGLAMENT_HOME": str(home)})


def list_files(folder: Path) -> list[Path]:
    return sorted(path for path in folder.rglob("*") if path.is_file())


def list_names(folder: Path) -> set[str]:
    """Leave out the numbers in the name of a day's documents, because encryption changes its size and digests."""
    return {re.sub(r"\.[0-9a-f-]+(?=\.)", "", str(file.relative_to(folder))) for file in list_files(folder)}


def copy_home(source: Path, target: Path) -> None:
    """Keep the files' owners, because root runs PostgreSQL as another user."""
    subprocess.run(["cp", "--archive", source, target], check=True)


async def read_scan_digest(home: Path) -> str:
    with EmbeddedPostgres(home) as postgres:
        async with open_session(postgres.build_database_dsn(get_database_name("intake"))) as connection:
            return str(await connection.fetchval(SCAN_SQL))


@pytest.fixture(scope="module")
async def kept(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with `home`, `key`, an unencrypted backup `plain`, and `backup`, which replaced a copy of that."""
    folder = tmp_path_factory.mktemp("kept")
    home = InstallationHome.open(folder / "home")
    with run_postgres_without_fsync(home.path) as postgres:
        await stores.prepare_databases(postgres, home.demonstration)
        async with open_session(postgres.build_database_dsn(get_database_name("intake"))) as connection:
            await connection.execute(INSERT_SCAN_SQL)
            await connection.execute(ENLARGE_DUMP_SQL)
        await create_backup(home.path, folder / "plain")
        shutil.copytree(folder / "plain", folder / "backup")
        public_keys = [create_key_file(folder / "spare-key"), create_key_file(folder / "key")]
        await create_backup(home.path, folder / "backup", encrypt_to=public_keys)
    return folder


def change_one_byte(content: bytes) -> bytes:
    return content[:-100] + bytes([content[-100] ^ 1]) + content[-99:]


def cut_after_whole_chunk(content: bytes) -> bytes:
    """Cut the file where a chunk ends, so that everything before the cut can be decrypted."""
    return content[: content.index(b"\n", content.index(b"\n--- ") + 1) + 1 + 16 + AGE_CHUNK_BYTES]


@pytest.mark.server
class TestEncryptedBackup:
    def test_no_file_is_left_unencrypted(self, kept: Path) -> None:
        files = list_files(kept / "backup")
        assert list_names(kept / "backup") == {f"{name}.age" for name in list_names(kept / "plain")}
        assert len(files) == len(list_files(kept / "plain"))
        assert all(file.read_bytes().startswith(AGE_HEADER) for file in files)

    async def test_restore_brings_back_data_and_secrets(self, kept: Path, tmp_path: Path) -> None:
        (tmp_path / "new").mkdir()
        (tmp_path / "link").symlink_to("new")  # A home may be a link to another disk.
        await restore_full_backup(tmp_path / "link", kept / "backup", kept / "key")
        assert await read_scan_digest(tmp_path / "new") == await read_scan_digest(kept / "home") != "None"
        for name in SECRET_FILES:
            assert (tmp_path / "new" / name).read_bytes() == (kept / "home" / name).read_bytes()

    def test_check_uses_a_server_of_its_own_and_leaves_nothing(
        self, kept: Path, tmp_path: Path, closed_port: int, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("POSTGRES_HOST", "127.0.0.1")
        monkeypatch.setenv("POSTGRES_PORT", str(closed_port))
        monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
        result = run_reglament(kept / "home", "restore", kept / "backup", "--check", "--key", kept / "key", "--json")
        assert result.exit_code == 0, result.stderr
        report = json.loads(result.stdout)
        assert (report["clean"], len(report["events"]), list_files(tmp_path)) == (True, 5, [])

    async def test_one_service_is_restored_with_the_spare_key(self, kept: Path) -> None:
        before = await read_scan_digest(kept / "home")
        assert await restore_service(kept / "home", kept / "backup", "intake", kept / "spare-key") == 0
        assert await read_scan_digest(kept / "home") == before

    @pytest.mark.parametrize("service", [(), ("--service", "intake")], ids=["all", "one service"])
    @pytest.mark.parametrize(
        ("key", "message"),
        [
            (None, "is encrypted; give its secret key with --key FILE"),
            ("other", "it was encrypted for another key"),
            ("empty", "holds no secret key"),
            ("lost", "No such file or directory"),
        ],
    )
    def test_wrong_or_missing_key_is_named(
        self, kept: Path, tmp_path: Path, service: tuple[str, ...], key: str | None, message: str
    ) -> None:
        create_key_file(tmp_path / "other")
        (tmp_path / "empty").touch()
        options = ("--key", tmp_path / key) if key else ()
        result = run_reglament(tmp_path / "new", "restore", kept / "backup", *options, *service)
        assert (result.exit_code, message in result.stderr, list(tmp_path.glob("new*"))) == (2, True, [])

    @pytest.mark.parametrize(
        "damage",
        [change_one_byte, cut_after_whole_chunk, lambda file: file[:-1], lambda file: file[:30], lambda f: f + b"x"],
    )
    def test_cut_or_changed_file_is_named(self, kept: Path, tmp_path: Path, damage: Callable[[bytes], bytes]) -> None:
        file = shutil.copytree(kept / "backup", tmp_path / "backup") / "services" / "intake.dump.age"
        assert file.stat().st_size > AGE_CHUNK_BYTES
        file.write_bytes(damage(file.read_bytes()))
        result = run_reglament(tmp_path / "new", "restore", tmp_path / "backup", "--key", kept / "key")
        assert f"{file} is cut off or was changed" in result.stderr
        assert (result.exit_code, list(tmp_path.glob("new*"))) == (2, [])

    async def test_encrypted_and_unencrypted_files_are_never_mixed(self, kept: Path, tmp_path: Path) -> None:
        with pytest.raises(BackupOrRestoreError, match="holds an encrypted backup"):
            await create_backup(kept / "home", kept / "backup")
        with pytest.raises(BackupOrRestoreError, match="holds an unencrypted backup"):
            await create_backup(kept / "home", kept / "plain", ("intake",), [create_key_file(tmp_path / "key")])

    def test_secret_key_is_not_taken_or_shown_as_a_public_key(self, kept: Path, tmp_path: Path) -> None:
        secret_key = (kept / "key").read_text().split()[-1]
        result = run_reglament(kept / "home", "backup", tmp_path, "--encrypt-to", secret_key)
        assert (result.exit_code, "needs a public key" in result.stderr, secret_key in result.output) == (
            2,
            True,
            False,
        )


@pytest.mark.server
@pytest.mark.parametrize("content", [b"", b"[]"])
@pytest.mark.parametrize("name", ["installation.json", "taken.json"])
def test_damaged_file_of_an_unencrypted_backup_is_named(kept: Path, tmp_path: Path, name: str, content: bytes) -> None:
    (shutil.copytree(kept / "plain", tmp_path / "backup") / "vault" / name).write_bytes(content)
    result = run_reglament(tmp_path / "new", "restore", tmp_path / "backup")
    assert (result.exit_code, name in result.stderr, list(tmp_path.glob("new*"))) == (2, True, [])


@pytest.mark.server
def test_cut_dump_of_an_unencrypted_backup_is_named(kept: Path, tmp_path: Path) -> None:
    dump = shutil.copytree(kept / "plain", tmp_path / "backup") / "services" / "intake.dump"
    dump.write_bytes(dump.read_bytes()[:-1000])
    result = run_reglament(tmp_path / "new", "restore", tmp_path / "backup")
    assert (result.exit_code, f"{dump} cannot be" in result.stderr, list(tmp_path.glob("new*"))) == (2, True, [])


@pytest.mark.server
@pytest.mark.parametrize("options", [(), ("--check",)], ids=["restore", "check"])
@pytest.mark.parametrize("name", ["secret", "signing-key.pem"])
def test_cut_secret_is_refused(kept: Path, tmp_path: Path, name: str, options: tuple[str, ...]) -> None:
    file = shutil.copytree(kept / "plain", tmp_path / "backup") / "vault" / name
    file.write_bytes(file.read_bytes()[:32])
    result = run_reglament(tmp_path / "new", "restore", tmp_path / "backup", *options)
    assert (result.exit_code, "is damaged" in result.stderr, list(tmp_path.glob("new*"))) == (2, True, [])


@pytest.mark.server
async def test_operators_folder_named_unfinished_is_kept(kept: Path, tmp_path: Path) -> None:
    notes = shutil.copytree(kept / "plain", tmp_path / "unfinished") / "vault" / "notes.txt"
    notes.touch()
    with pytest.raises(BackupOrRestoreError, match=f"would delete {notes}"):
        await create_backup(kept / "home", tmp_path)
    notes.unlink()  # The rest looks like the files of a killed backup.
    await create_backup(kept / "home", tmp_path, ("scoring",))
    assert not (tmp_path / "unfinished").exists()


async def test_restore_into_a_mount_point_is_refused_at_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Path, "is_mount", lambda _: True)
    with pytest.raises(BackupOrRestoreError, match="is a mount point"):
        await restore_full_backup(tmp_path, tmp_path / "backup")


def test_backup_folder_must_be_a_folder_that_no_other_backup_is_using(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    for folder, message in ((tmp_path / "file", "it is not a folder"), (tmp_path, "another backup into")):
        with (
            lock_backup_folder(tmp_path),
            pytest.raises(BackupOrRestoreError, match=message),
            lock_backup_folder(folder),
        ):
            pass


@pytest.mark.server
async def test_work_goes_on_during_the_dumps_and_stays_out_of_them(
    kept: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    run = PostgresTools.run

    def write_then_dump(tools: PostgresTools, program: str, database: str, *arguments: str, **pipes: Any) -> None:
        if database == get_database_name("intake") and program == "pg_dump":
            work = "begin; lock table events in row exclusive mode nowait; delete from documents; commit"
            run(tools, "psql", database, f"--command={work}")
        run(tools, program, database, *arguments, **pipes)

    copy_home(kept / "home", tmp_path / "home")
    monkeypatch.setattr(PostgresTools, "run", write_then_dump)
    await create_backup(tmp_path / "home", tmp_path / "backup", (*SERVICES, "intake"))  # --service may be repeated.
    assert await read_scan_digest(tmp_path / "home") == "None"
    await restore_service(tmp_path / "home", tmp_path / "backup", "intake")
    assert await read_scan_digest(tmp_path / "home") == await read_scan_digest(kept / "home")


def test_interrupted_backup_says_so(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async def interrupt(*_: object, **__: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr("reglament.foreground.stop_on_sigterm", lambda: None)
    monkeypatch.setattr("reglament.storage.backup.create_backup", interrupt)
    result = run_reglament(tmp_path, "backup", tmp_path / "backup")
    assert (result.exit_code, "was interrupted" in result.stderr) == (130, True)


def test_missing_backup_folder_is_named(tmp_path: Path) -> None:
    result = run_reglament(tmp_path / "new", "restore", tmp_path / "nowhere")
    assert (result.exit_code, f"there is no folder {tmp_path / 'nowhere'}" in result.stderr) == (2, True)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_key_file_saved_on_windows_is_read(tmp_path: Path, encoding: str) -> None:
    public_key = create_key_file(tmp_path / "key")
    (tmp_path / "copy").write_text((tmp_path / "key").read_text(), encoding, newline="\r\n")
    assert [str(key.to_public()) for key in read_secret_keys(tmp_path / "copy")] == [public_key]


def test_secret_key_given_instead_of_its_file_is_not_shown(tmp_path: Path) -> None:
    create_key_file(tmp_path / "key")
    with pytest.raises(BackupOrRestoreError, match=r"^--key needs the name of the file [a-z ,]+$"):
        read_secret_keys(Path((tmp_path / "key").read_text().split()[-1]))


def test_backup_key_is_private_and_never_overwritten(tmp_path: Path) -> None:
    created = json.loads(run_reglament(tmp_path, "backup-key", tmp_path / "key", "--json").stdout)
    assert run_reglament(tmp_path, "backup-key", tmp_path / "key").exit_code == 2
    assert (tmp_path / "key").read_text().startswith(f"# public key: {created['public_key']}\nAGE-SECRET-KEY-1")
    assert (tmp_path / "key").stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize("content", ["", "[]", '{"url": "http://127.0.0.1:1"}'])
def test_damaged_login_file_is_named_and_removed_by_logout(tmp_path: Path, content: str) -> None:
    (tmp_path / "login.json").write_text(content)
    result = run_reglament(tmp_path, "stuck")
    assert (result.exit_code, "login.json is damaged" in result.stderr) == (2, True)
    assert (run_reglament(tmp_path, "logout").exit_code, list_files(tmp_path)) == (0, [])
