"""Tests what today's code builds from the events in each release's backup."""

from collections.abc import AsyncIterator
from difflib import unified_diff
from pathlib import Path

import pytest
import pytest_asyncio

from tests.released.backups import FoldedBackup, fold_backup
from tests.released.read_models import (
    RECORD_COMMAND,
    BuiltReadModel,
    digest_read_models,
    find_forgotten_versions,
    load_read_models,
    save_read_models,
)
from tests.released.releases import RELEASES
from tests.released.statements import STATEMENTS_FILE_NAME, read_statements

RECORDED = {"archive loans": BuiltReadModel("first", 1, "old rows")}


@pytest_asyncio.fixture(scope="module", loop_scope="session", params=RELEASES, ids=lambda release: release.name)
async def backup(request: pytest.FixtureRequest) -> AsyncIterator[FoldedBackup]:
    async with fold_backup(request.param) as folded:
        yield folded


@pytest.mark.server
async def test_upgrade_changes_no_yearly_statement(backup: FoldedBackup) -> None:
    recorded = (backup.release / STATEMENTS_FILE_NAME).read_text().splitlines()
    changes = list(unified_diff(recorded, await read_statements(backup), "recorded", "today", n=0, lineterm=""))
    assert not changes, "\n".join(changes)


@pytest.mark.server
async def test_rows_change_only_with_the_fingerprint(backup: FoldedBackup) -> None:
    """A new fingerprint must be recorded too. Otherwise it would excuse every later change of the rows."""
    recorded = load_read_models(backup.release)
    built = await digest_read_models(backup)
    forgotten = find_forgotten_versions(recorded, built)
    assert not forgotten, "\n".join([*forgotten, f"Then run `{RECORD_COMMAND}`."])
    assert built == recorded, f"Run `{RECORD_COMMAND}`."


def test_other_rows_are_not_recorded_under_the_same_fingerprint(tmp_path: Path) -> None:
    save_read_models({tmp_path: RECORDED})
    with pytest.raises(SystemExit, match="archive loans builds other rows"):
        save_read_models({tmp_path: {"archive loans": BuiltReadModel("first", 1, "new rows")}})
    assert load_read_models(tmp_path) == RECORDED


def test_other_rows_are_recorded_under_a_new_fingerprint(tmp_path: Path) -> None:
    save_read_models({tmp_path: RECORDED})
    built = {"archive loans": BuiltReadModel("second", 1, "new rows")}
    save_read_models({tmp_path: built})
    assert load_read_models(tmp_path) == built
