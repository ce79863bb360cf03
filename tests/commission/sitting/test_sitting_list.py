"""The list of sittings comes from a read model, and the commands on one item load one case."""

from collections.abc import Iterator
from typing import Any
from unittest.mock import patch

import pytest

from shared.kernel.commands.unit_of_work import UnitOfWork
from tests.commission.office import EXECUTOR, CommissionDriver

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


async def test_taking_an_item_off_loads_no_other_case(office: CommissionDriver, loaded: list[str]) -> None:
    stays, off = [await office.create_admitted_application() for _ in range(2)]
    sitting = await office.convene_sitting(stays, off)
    await office.wait_until_processed()
    office.store.prefetch_hints = type(office.store.prefetch_hints)()
    loaded.clear()
    await office.post_ok(EXECUTOR, f"/sittings/{sitting}/items/{off}/removal")
    assert (str(off) in loaded, str(stays) in loaded) == (True, False)
