"""Migrations run forward only, exactly once and unchanged, even when several processes start together."""

import asyncio
from pathlib import Path

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_owner_role
from shared.kernel.migrate import AppliedMigrationWasEdited, migrate
from tests.support.stores import ScratchDatabase, create_scratch_database

KERNEL_MIGRATIONS = [
    "kernel/0001_log.sql",
    "kernel/0002_missing.sql",
    "kernel/0003_held_by_what_it_awaits.sql",
    "kernel/0004_openings_by_subject.sql",
    "kernel/0005_security_log.sql",
    "kernel/0006_listed_people.sql",
    "kernel/0007_roles_in_openings.sql",
    "kernel/0008_unconfirmed_certificates.sql",
    "kernel/0009_agencies_in_openings.sql",
    "kernel/0010_spans.sql",
    "kernel/0011_documents_by_time.sql",
    "kernel/0012_prepared_read_models.sql",
    "kernel/0013_snapshots.sql",
    "kernel/0014_resources_in_openings.sql",
]


@pytest.fixture
async def scratch_database(postgres: EmbeddedPostgres) -> ScratchDatabase:
    return await create_scratch_database(postgres)


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    folder = tmp_path / "archive" / "migrations"
    folder.mkdir(parents=True)
    (folder / "0001_shelf.sql").write_text("create table shelf(n int); grant select on shelf to :service;")
    return folder


async def fetch_value(dsn: str, query: str) -> object:
    connection = await asyncpg.connect(dsn)
    try:
        return await connection.fetchval(query)
    finally:
        await connection.close()


class TestMigrateEmptyDatabase:
    async def test_kernel_migrations_run_before_service_migrations(
        self, scratch_database: ScratchDatabase, folder: Path
    ) -> None:
        assert await migrate(scratch_database.owner_dsn, scratch_database.name, folder) == [
            *KERNEL_MIGRATIONS,
            "archive/0001_shelf.sql",
        ]

    async def test_concurrent_starts_migrate_only_once(self, scratch_database: ScratchDatabase, folder: Path) -> None:
        applied = await asyncio.gather(
            *(migrate(scratch_database.owner_dsn, scratch_database.name, folder) for _ in range(3))
        )
        assert sorted(map(len, applied)) == [0, 0, len(KERNEL_MIGRATIONS) + 1]

    async def test_service_role_gets_only_the_rights_that_migrations_grant(
        self, scratch_database: ScratchDatabase, folder: Path
    ) -> None:
        await migrate(scratch_database.owner_dsn, scratch_database.name, folder)
        assert await fetch_value(scratch_database.dsn, "select count(*) from shelf") == 0
        with pytest.raises(asyncpg.InsufficientPrivilegeError):
            await fetch_value(scratch_database.dsn, "insert into shelf values(1)")


class TestMigrateAgain:
    async def test_second_migration_run_applies_nothing(self, scratch_database: ScratchDatabase, folder: Path) -> None:
        await migrate(scratch_database.owner_dsn, scratch_database.name, folder)
        assert await migrate(scratch_database.owner_dsn, scratch_database.name, folder) == []

    async def test_only_new_migrations_are_applied(self, scratch_database: ScratchDatabase, folder: Path) -> None:
        await migrate(scratch_database.owner_dsn, scratch_database.name, folder)
        (folder / "0002_book.sql").write_text("create table book(n int)")
        assert await migrate(scratch_database.owner_dsn, scratch_database.name, folder) == ["archive/0002_book.sql"]

    async def test_edited_migration_is_rejected(self, scratch_database: ScratchDatabase, folder: Path) -> None:
        await migrate(scratch_database.owner_dsn, scratch_database.name, folder)
        (folder / "0001_shelf.sql").write_text("create table shelf(n bigint)")
        with pytest.raises(AppliedMigrationWasEdited, match=r"archive/0001_shelf\.sql"):
            await migrate(scratch_database.owner_dsn, scratch_database.name, folder)


class TestLongRunningMigration:
    async def test_migration_is_not_subject_to_transaction_timeout(
        self, scratch_database: ScratchDatabase, folder: Path
    ) -> None:
        admin = await asyncpg.connect(scratch_database.postgres.build_database_dsn("postgres"))
        await admin.execute(f"alter role {get_owner_role(scratch_database.name)} set transaction_timeout = '500ms'")
        await admin.close()
        (folder / "0002_slow.sql").write_text("select pg_sleep(0.6)")
        assert "archive/0002_slow.sql" in await migrate(scratch_database.owner_dsn, scratch_database.name, folder)

    async def test_migration_can_create_index_concurrently(
        self, scratch_database: ScratchDatabase, folder: Path
    ) -> None:
        (folder / "0002_index.sql").write_text(
            "-- statement by statement\n"
            "drop index concurrently if exists by_n;\ncreate index concurrently by_n on shelf(n);\n"
        )
        await asyncio.gather(*(migrate(scratch_database.owner_dsn, scratch_database.name, folder) for _ in range(2)))
        assert await fetch_value(
            scratch_database.owner_dsn, "select indisvalid from pg_index where indexrelid = 'by_n'::regclass"
        )


class TestFailingMigration:
    async def test_failed_migration_rolls_back_and_runs_once_fixed(
        self, scratch_database: ScratchDatabase, folder: Path
    ) -> None:
        broken = folder / "0002_book.sql"
        broken.write_text("create table book(n int); select nonsense;")
        with pytest.raises(asyncpg.UndefinedColumnError):
            await migrate(scratch_database.owner_dsn, scratch_database.name, folder)
        assert await fetch_value(scratch_database.owner_dsn, "select to_regclass('book')") is None
        broken.write_text("create table book(n int)")
        assert await migrate(scratch_database.owner_dsn, scratch_database.name, folder) == ["archive/0002_book.sql"]

    async def test_cast_to_type_named_service_is_not_replaced_with_role(
        self, scratch_database: ScratchDatabase, folder: Path
    ) -> None:
        (folder / "0002_kind.sql").write_text("create domain service as text; create table k as select 'a'::service s")
        await migrate(scratch_database.owner_dsn, scratch_database.name, folder)
        assert await fetch_value(scratch_database.owner_dsn, "select s from k") == "a"
