"""The lists of sittings and of tasks come from a read model, and the commands on one item load one case."""

from collections.abc import Iterator
from typing import Any
from unittest.mock import patch

import pytest

from shared.kernel.commands.unit_of_work import UnitOfWork
from tests.commission.office import BOLAT, EXECUTOR, CommissionDriver

pytestmark = pytest.mark.usefixtures("own_body")


@pytest.fixture
def loaded() -> Iterator[list[str]]:
    """The subjects and streams that units of work ask for."""
    names, prefetch = list[str](), UnitOfWork.prefetch_events

    async def record(work: UnitOfWork, subjects: Any, streams: Any = ()) -> None:
        subjects, streams = list(subjects), list(streams)
        names.extend([*subjects, *streams])
        await prefetch(work, subjects, streams)

    with patch.object(UnitOfWork, "prefetch_events", record):
        yield names


async def list_states(office: CommissionDriver) -> list[str]:
    return [row["state"] for row in (await office.get_json(EXECUTOR, f"/sittings?body={office.body}"))["items"]]


async def test_list_loads_a_sitting_only_while_its_row_is_outdated(office: CommissionDriver, loaded: list[str]) -> None:
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    await office.wait_until_processed()
    scheduled = await office.store.pool.fetchrow("select * from views.sittings where body = $1", office.body)
    assert scheduled
    await office.begin_sitting(sitting)
    await office.decide_item(sitting, application)
    await office.wait_until_processed()
    loaded.clear()
    assert (await list_states(office), f"sitting:{sitting}" in loaded) == (["begun"], False)

    set_back = "update views.sittings set version = $2, summary = $3 where body = $1"
    await office.store.pool.execute(set_back, office.body, scheduled["version"], scheduled["summary"])
    assert await list_states(office) == ["begun"]
    await office.draft_protocol(sitting)  # This rewrites the row.


async def list_task_kinds(office: CommissionDriver, sitting: str) -> list[str]:
    await office.wait_until_processed()
    return [task["kind"] for task in (await office.get_json(BOLAT, "/waiting"))["items"] if task["sitting"] == sitting]


async def test_task_list_loads_a_sitting_only_while_it_is_under_way(
    office: CommissionDriver, loaded: list[str]
) -> None:
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)

    async def read_tasks() -> tuple[list[str], bool]:
        await office.wait_until_processed()
        loaded.clear()
        return await list_task_kinds(office, sitting), f"sitting:{sitting}" in loaded

    assert await read_tasks() == (["sit"], False)
    await office.begin_sitting(sitting)
    await office.discuss_item(sitting, application)
    assert await read_tasks() == (["decide"], True)
    await office.decide_item(sitting, application)
    await office.draft_protocol(sitting)
    assert await read_tasks() == (["sign-protocol"], False)


async def test_task_list_includes_a_sitting_that_has_no_row_yet(office: CommissionDriver) -> None:
    sitting = await office.convene_sitting(await office.create_admitted_application())
    await office.wait_until_processed()
    await office.store.pool.execute("delete from views.sittings where body = $1", office.body)
    assert await list_task_kinds(office, sitting) == ["sit"]
    await office.begin_sitting(sitting)  # This writes the row again.


async def test_taking_an_item_off_loads_no_other_case(office: CommissionDriver, loaded: list[str]) -> None:
    stays, off = [await office.create_admitted_application() for _ in range(2)]
    sitting = await office.convene_sitting(stays, off)
    await office.wait_until_processed()
    office.store.prefetch_hints = type(office.store.prefetch_hints)()
    loaded.clear()
    await office.post_ok(EXECUTOR, f"/sittings/{sitting}/items/{off}/removal")
    assert (str(off) in loaded, str(stays) in loaded) == (True, False)
