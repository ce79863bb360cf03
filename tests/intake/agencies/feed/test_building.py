"""Building, rebuilding, checking and retrying the stored feed."""

import pickle
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

import pytest

from services.intake.agencies.feed import building, projections
from services.intake.agencies.feed.subscription import AgencyFeed
from shared.contracts.money import ShareChanged
from shared.kernel.subscriptions.subscription import find_checkpoint
from tests.intake.agencies.feed.reading import KARAGANDA, SOZAK, FeedInstallation, list_names, read_to_the_end
from tests.intake.agencies.feed.recorded import GRANT, HARDSHIP, LIST
from tests.support.agencies import AGENCIES_API
from tests.support.variations import exhaustive_case
from tests.support.waiting import run_in_background

INTAKE = "/api/intake/v1"
READER: dict[str, Any] = {"procedures": [KARAGANDA, SOZAK]}


async def receive_interleaved_cases(intake: FeedInstallation) -> None:
    cases = intake.recorded.cases.values()
    await intake.receive(rows[index] for index in range(max(map(len, cases))) for rows in cases if index < len(rows))


async def test_feed_is_not_built_without_an_agency(intake: FeedInstallation) -> None:
    await intake.receive(intake.recorded.cases[GRANT])
    async with run_in_background(intake.feed.run()):
        assert (await intake.counter.operator.command(f"{INTAKE}/views/feed/rebuild"))["rows"] == 0
        assert "feed" not in str(await intake.counter.operator.get(f"{INTAKE}/checks/late"))
        assert await find_checkpoint(intake.store, projections.FEED_NAME) is None
        assert len((await read_to_the_end(await intake.add_reader("cases")))[0]) == 2


async def test_rebuild_keeps_events_and_cursors(intake: FeedInstallation, monkeypatch: pytest.MonkeyPatch) -> None:
    await receive_interleaved_cases(intake)
    agency = await intake.add_reader("cases", "terms", "money", **READER)
    async with run_in_background(intake.feed.run()):
        events, end = await read_to_the_end(agency)
        page = await agency.get(f"{AGENCIES_API}/events", limit=20)

    await projections.FEED_TABLES.recreate(intake.store)
    with monkeypatch.context() as patched:
        patched.setattr("services.intake.agencies.feed.api.MAX_WAIT_SECONDS", 0)
        early = await agency.get(f"{AGENCIES_API}/events", after=page["next"])
    assert early == {"items": [], "next": page["next"], "more": True}

    monkeypatch.setattr("services.intake.agencies.feed.subscription.BATCH_SIZE", 40)
    second_worker = AgencyFeed(intake.counter.node)
    async with run_in_background(intake.feed.run(), second_worker.run()):
        assert await read_to_the_end(agency, page["next"]) == (events[len(page["items"]) :], end)
        assert await agency.get(f"{AGENCIES_API}/events", limit=20) == page


class PicklingThreadPool(ThreadPoolExecutor):
    """Passes arguments and results as a process pool does, without the seconds that its workers need to start."""

    def submit(self, function: Callable[..., Any], /, *arguments: Any, **_: Any) -> Future[Any]:
        def copy(value: Any) -> Any:
            return pickle.loads(pickle.dumps(value))

        return super().submit(lambda: copy(function(*copy(arguments))))


@pytest.mark.parametrize("workers", ["threads", exhaustive_case("processes")])
async def test_workers_build_the_same_feed(
    intake: FeedInstallation, monkeypatch: pytest.MonkeyPatch, workers: str
) -> None:
    if workers == "threads":
        monkeypatch.setattr(building, "start_worker_process_pool", PicklingThreadPool)
    await receive_interleaved_cases(intake)
    agency = await intake.add_reader("cases", "terms", "money", **READER)
    async with run_in_background(intake.feed.run()):
        expected = await read_to_the_end(agency)
        monkeypatch.setattr(building, "MIN_SUBJECTS_FOR_WORKER_PROCESSES", 0)
        monkeypatch.delattr(building, "compute_feed_rows_in_this_process")
        assert (await intake.counter.operator.command(f"{INTAKE}/views/feed/rebuild"))["rows"] > len(expected[0])
        assert await read_to_the_end(agency) == expected


async def test_verify_finds_a_changed_row(intake: FeedInstallation) -> None:
    await intake.receive(intake.recorded.cases[GRANT])
    agency = await intake.add_reader("cases")
    async with run_in_background(intake.feed.run()):
        [registered, _], _ = await read_to_the_end(agency)
    assert (await intake.counter.operator.get(f"{INTAKE}/checks/views"))["differences"] == []
    await intake.store.pool.execute("update views.feed set encrypted_sum = null, key_owner = null")
    [difference] = (await intake.counter.operator.get(f"{INTAKE}/checks/views"))["differences"]
    assert f"feed/{registered['subject']}" in difference.values()


async def test_verify_passes_after_the_erasure_of_a_listed_person_who_was_stopped(intake: FeedInstallation) -> None:
    rows = intake.recorded.cases[LIST]
    batch = f"{rows[0].subject}:1"
    *earlier, stored = intake.recorded.rows_by_subject[batch]
    stop, rows = ShareChanged.model_validate_json(stored.data), rows + earlier
    intake.recorded.append(rows, "commission", stop, batch)  # now encrypted, as this release writes it
    await intake.receive(rows)
    agency = await intake.add_reader("benefits", procedures=["sozak-2015/memorial-days"])
    async with run_in_background(intake.feed.run()):
        assert list_names((await read_to_the_end(agency))[0]) == ["case.ended", "grant.stopped"]
    await intake.counter.node.vault.delete_key(stop.person)
    assert await intake.feed.check("", 100) == ([], None)


@pytest.mark.parametrize("repair", ["retry", "rebuild"])
async def test_failing_case_stops_no_other_and_comes_after_its_repair(
    intake: FeedInstallation, monkeypatch: pytest.MonkeyPatch, repair: str
) -> None:
    broken, sound = intake.recorded.cases[GRANT], intake.recorded.cases[HARDSHIP]
    await intake.receive([*broken, *sound])
    agency, operator = await intake.add_reader("cases", **READER), intake.counter.operator
    async with run_in_background(intake.feed.run()):
        with monkeypatch.context() as patched:
            patched.setattr("services.intake.agencies.feed.case_entries.find_payment_order_of_case", None)
            events, cursor = await read_to_the_end(agency)
        assert [event["data"]["number"] for event in events] == [HARDSHIP, HARDSHIP]
        [parked] = await operator.get(f"{INTAKE}/parked")
        assert (parked["reader"], parked["number"]) == ("feed", GRANT)

        await operator.command(
            f"{INTAKE}/parked/feed/{parked['subject']}/retry" if repair == "retry" else f"{INTAKE}/views/feed/rebuild"
        )
        repaired, _ = await read_to_the_end(agency, cursor)
        assert list_names(repaired) == ["case.registered", "case.ended"]
        assert (await read_to_the_end(agency))[0] == events + repaired
        assert await operator.get(f"{INTAKE}/parked") == []
        assert await intake.feed.check("", 100) == ([], None)


async def test_retry_ends_a_dead_letter_whose_last_event_still_waits(
    intake: FeedInstallation, monkeypatch: pytest.MonkeyPatch
) -> None:
    rows = intake.recorded.cases[GRANT]
    signed = next(row for row in rows if row.type == "ContractSigned")
    await intake.receive([rows[0], signed])
    agency, operator = await intake.add_reader("cases"), intake.counter.operator
    async with run_in_background(intake.feed.run()):
        with monkeypatch.context() as patched:
            patched.setattr("services.intake.agencies.feed.fold.order_events_causally", None)
            _, cursor = await read_to_the_end(agency)
        await operator.command(f"{INTAKE}/parked/feed/{signed.subject}/retry")
        assert await operator.get(f"{INTAKE}/parked") == []
        await intake.receive(row for row in rows[1:] if row != signed)
        assert list_names((await read_to_the_end(agency, cursor))[0]) == ["case.registered", "case.ended"]
