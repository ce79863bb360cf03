"""Tests of table validation in a subprocess: its results, its limits, and that it never outlives its parent."""

import asyncio
import logging
import os
import signal
import sys
from contextlib import suppress
from functools import partial
from pathlib import Path

import pytest

from shared.kernel.runtime import limited_subprocess
from shared.kernel.runtime.limited_subprocess import ResourceLimits, SubprocessFailed
from shared.tables.check import TableValidationResult, read_validated_rows
from shared.tables.check_process import TABLE_VALIDATION_RESOURCE_LIMITS, validate_table_in_subprocess
from tests.tables.files import write_csv
from tests.tables.parcels import CheckedParcels, Parcel, check_parcels, make_row

PARENT_SCRIPT = """
import asyncio, sys
from functools import partial
from pathlib import Path
from shared.tables.check_process import validate_table_in_subprocess
from tests.tables.parcels import check_parcels

asyncio.run(validate_table_in_subprocess(partial(check_parcels, Path(sys.argv[1]), Path(sys.argv[2]))))
"""
TIMEOUT_SECONDS = 30.0


def make_check(file: Path) -> partial[TableValidationResult]:
    return partial(check_parcels, file, file.with_suffix(".kept"))


def list_child_pids(parent_pid: int) -> list[int]:
    """Return the ids of a process's children that are still running."""
    pids = []
    for task in Path(f"/proc/{parent_pid}/task").iterdir():
        pids += [int(pid) for pid in (task / "children").read_text().split()]
    return [pid for pid in pids if is_running(pid)]


def is_running(pid: int) -> bool:
    with suppress(FileNotFoundError):
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    return False


def count_threads(pid: int) -> int:
    return len(list(Path(f"/proc/{pid}/task").iterdir()))


@pytest.fixture
def blocking_file(tmp_path: Path) -> Path:
    """A named pipe that blocks any process that opens it."""
    os.mkfifo(tmp_path / "parcels.csv")
    return tmp_path / "parcels.csv"


async def wait_for_new_child(parent_pid: int, existing_pids: list[int]) -> int:
    async with asyncio.timeout(TIMEOUT_SECONDS):
        while not (new := [pid for pid in list_child_pids(parent_pid) if pid not in existing_pids]):
            await asyncio.sleep(0.01)
        while count_threads(new[0]) == 1:  # It starts a thread once it has read its job.
            await asyncio.sleep(0.01)
    return new[0]


async def wait_until_exited(pid: int) -> bool:
    with suppress(TimeoutError):
        async with asyncio.timeout(TIMEOUT_SECONDS):
            while is_running(pid):
                await asyncio.sleep(0.01)
    return not is_running(pid)


class TestSubprocessResults:
    async def test_subprocess_returns_the_result_and_reports_progress(self, tmp_path: Path) -> None:
        reports: list[tuple[int, int]] = []

        async def on_progress(done: int, total: int) -> None:
            reports.append((done, total))

        file = write_csv(tmp_path / "parcels.csv", [make_row()] + [{"number": ""}] * 1200)
        checked = await validate_table_in_subprocess(make_check(file), on_progress)
        assert checked == CheckedParcels(file).checked
        assert [done for done, _ in reports] == [500, 1000, 1202]
        assert [parcel.number for parcel in read_validated_rows(tmp_path / "parcels.kept", Parcel)] == ["A-1"]

    async def test_subprocess_returns_every_problem_with_its_cell(self, tmp_path: Path) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row(sent="soon"), make_row(price="much")])
        checked = await validate_table_in_subprocess(make_check(file))
        assert checked == CheckedParcels(file).checked
        assert [(p.cell, p.code) for p in checked.problems] == [("C2", "no-day"), ("D3", "not-an-amount")]

    async def test_internal_error_in_the_subprocess_raises_and_is_logged(
        self, tmp_path: Path, caplog: pytest.LogCaptureFixture
    ) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row()])
        with caplog.at_level(logging.ERROR, logger="reglament"), pytest.raises(SubprocessFailed):
            await validate_table_in_subprocess(partial(check_parcels, file, tmp_path / "nowhere" / "kept"))
        assert "check-failed" in caplog.messages


class TestSubprocessLifetime:
    async def test_subprocess_ends_when_the_task_is_cancelled(self, blocking_file: Path) -> None:
        existing_pids = list_child_pids(os.getpid())
        parent = asyncio.create_task(validate_table_in_subprocess(make_check(blocking_file)))
        child_pid = await wait_for_new_child(os.getpid(), existing_pids)
        parent.cancel()
        with pytest.raises(asyncio.CancelledError):
            await parent
        assert not is_running(child_pid)

    async def test_subprocess_ends_when_its_parent_is_killed(self, blocking_file: Path, tmp_path: Path) -> None:
        command = sys.executable, "-c", PARENT_SCRIPT, str(blocking_file), str(tmp_path / "rows")
        parent = await asyncio.create_subprocess_exec(*command, cwd=limited_subprocess.PROJECT_ROOT)
        try:
            child_pid = await wait_for_new_child(parent.pid, [])
        finally:
            parent.kill()
            await parent.wait()
        assert await wait_until_exited(child_pid)


class TestSubprocessLimits:
    async def check_errors(self, file: Path, limits: ResourceLimits) -> list[tuple[str | None, str]]:
        checked = await validate_table_in_subprocess(make_check(file), limits=limits)
        return [(problem.cell, problem.code) for problem in checked.problems]

    async def test_table_exceeding_the_memory_limit_is_refused(self, tmp_path: Path) -> None:
        (tmp_path / "parcels.csv").write_text("number" + ',"a\n"' * 3_000_000)
        memory = TABLE_VALIDATION_RESOURCE_LIMITS._replace(memory_bytes=150_000_000)
        assert await self.check_errors(tmp_path / "parcels.csv", memory) == [(None, "too-large-to-check")]

    async def test_table_exceeding_the_time_limit_is_refused(self, tmp_path: Path) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row()] * 190_000)
        assert await self.check_errors(file, TABLE_VALIDATION_RESOURCE_LIMITS._replace(cpu_seconds=1)) == [
            (None, "too-large-to-check")
        ]

    async def test_abort_in_native_code_counts_as_exceeding_the_memory_limit(self, blocking_file: Path) -> None:
        existing_pids = list_child_pids(os.getpid())
        task = asyncio.create_task(self.check_errors(blocking_file, TABLE_VALIDATION_RESOURCE_LIMITS))
        os.kill(await wait_for_new_child(os.getpid(), existing_pids), signal.SIGABRT)
        assert await task == [(None, "too-large-to-check")]

    async def test_killed_subprocess_raises_check_failed(self, blocking_file: Path) -> None:
        existing_pids = list_child_pids(os.getpid())
        task = asyncio.create_task(self.check_errors(blocking_file, TABLE_VALIDATION_RESOURCE_LIMITS))
        os.kill(await wait_for_new_child(os.getpid(), existing_pids), signal.SIGKILL)
        with pytest.raises(SubprocessFailed):
            await task

    async def test_subprocess_that_dies_before_it_gets_its_job_raises_check_failed(
        self, blocking_file: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        start = asyncio.create_subprocess_exec

        async def start_and_kill(*command, **options):
            process = await start(*command, **options)
            process.kill()
            await process.wait()
            return process

        monkeypatch.setattr(asyncio, "create_subprocess_exec", start_and_kill)
        with pytest.raises(SubprocessFailed):
            await self.check_errors(blocking_file, TABLE_VALIDATION_RESOURCE_LIMITS)
