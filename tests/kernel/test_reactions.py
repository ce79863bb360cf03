"""Each event triggers its reaction exactly once. An event that cannot be handled blocks only its own subject."""

import asyncio
import json
from collections import Counter
from contextlib import suppress

import asyncpg
import pytest

from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import INTEGRATION_EVENTS_FILTER, Conflict, EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.reactions import EventHandlerRunner, Reaction
from shared.kernel.subscriptions.subscription import (
    CheckpointMovedByAnotherWorker,
    EventDependencyMissing,
    HandlerResultWriter,
    get_or_create_checkpoint,
)
from shared.telemetry.log import JsonLinesFormatter
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.kernel.samples import (
    MARCH_2019,
    Loan,
    LoanOpened,
    append_rows,
    begin_loan_work,
    build_foreign_event,
    is_caught_up,
    open_loan,
    read_all_events,
    renew_loan,
    when_noted_then_open_loan,
)
from tests.support.waiting import eventually, run_in_background

REACTOR_NAME = "archive-reactions"


def build_reactor(
    store: EventStore, vault: KeyVault, reaction: Reaction = when_noted_then_open_loan
) -> EventHandlerRunner:
    async def open_work() -> UnitOfWork:
        return begin_loan_work(store, vault)

    return EventHandlerRunner(REACTOR_NAME, store, open_work, {"Noted": reaction})


async def run_reactor(store: EventStore, vault: KeyVault, reaction: Reaction = when_noted_then_open_loan) -> None:
    """Run the reactor until it has handled all stored events."""
    async with run_in_background(build_reactor(store, vault, reaction).run()):
        await eventually(lambda: is_caught_up(store, REACTOR_NAME))


async def count_loans(store: EventStore) -> Counter[str]:
    return Counter(r.stream.removeprefix("loan:") for r in await read_all_events(store) if r.type == "loan.opened")


async def list_held_summary(store: EventStore) -> list[tuple[str, tuple[str, ...], str | None]]:
    rows = sorted(
        await held_events.list_dead_letter_events(store, include_deferred=True), key=lambda h: h.global_position
    )
    return [(h.subject, h.awaits, h.error and h.error.split()[0]) for h in rows]


class TestReactions:
    async def test_each_event_is_reacted_to_once(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(store, *(build_foreign_event(f"s{n}", 1) for n in range(50)))
        await run_reactor(store, vault)
        assert await count_loans(store) == {f"s{n}-1": 1 for n in range(50)}

    async def test_redelivered_event_triggers_no_second_reaction(self, store: EventStore, vault: KeyVault) -> None:
        event = build_foreign_event("abai", 1)
        for _ in range(2):
            async with store.pool.acquire() as connection, connection.transaction():
                await insert_events_from_other_services(connection, [event])
            await run_reactor(store, vault)
        assert await count_loans(store) == {"abai-1": 1}

    async def test_two_workers_on_one_checkpoint_react_once(self, store: EventStore, vault: KeyVault) -> None:
        second = await EventStore(store.service, store.dsn).open()
        async with run_in_background(build_reactor(store, vault).run(), build_reactor(second, vault).run()):
            for n in range(40):
                await append_rows(store, build_foreign_event(f"s{n}", 1))
            await eventually(lambda: is_caught_up(store, REACTOR_NAME))
        await second.close()
        assert await count_loans(store) == {f"s{n}-1": 1 for n in range(40)}

    async def test_events_written_by_a_reaction_record_their_cause(self, store: EventStore, vault: KeyVault) -> None:
        event = build_foreign_event("abai", 1)
        await append_rows(store, event)
        await run_reactor(store, vault)
        caused_rows = [r for r in await read_all_events(store) if r.type == "loan.opened"]
        assert [json.loads(r.meta)["cause"] for r in caused_rows] == [str(event.id)]

    async def test_events_in_one_batch_can_change_the_same_aggregate(self, store: EventStore, vault: KeyVault) -> None:
        async def open_or_renew(work: UnitOfWork, event: EventRow) -> None:
            await (open_loan(work, "abai") if event.version == 1 else renew_loan(work, "abai"))

        await append_rows(store, *(build_foreign_event("s", version) for version in (1, 2, 3)))
        await run_reactor(store, vault, open_or_renew)
        assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).days == 28  # 14, and 7 twice


class TestReactionsWithConcurrentCommands:
    async def test_every_reaction_commits_once_despite_conflicts(self, store: EventStore, vault: KeyVault) -> None:
        """Four busy writers renew the loans that the reactions renew by one day each."""
        titles = [f"t{n}" for n in range(10)]
        for title in titles:
            work = begin_loan_work(store, vault)
            await open_loan(work, title)
            await work.commit()
        await append_rows(store, *(build_foreign_event(title, version) for title in titles for version in range(1, 6)))
        done = asyncio.Event()

        async def renew_by_one(work: UnitOfWork, event: EventRow) -> None:
            await renew_loan(work, str(event.subject), 1)

        async def disturb(first: int) -> None:
            turn = first
            while not done.is_set():
                work = begin_loan_work(store, vault)
                await renew_loan(work, titles[turn % 10], 1000)
                turn += 1
                with suppress(Conflict):
                    await work.commit()

        async def stop_when_caught_up() -> None:
            query = "select count(*) from events where type = 'loan.renewed' and data = '{\"days\":1}'"
            await eventually(lambda: has_count_at_least(store, query, 50))
            done.set()

        async with run_in_background(build_reactor(store, vault, renew_by_one).run()):
            await asyncio.gather(stop_when_caught_up(), *(disturb(n) for n in range(4)))
        days = [(await begin_loan_work(store, vault).load_aggregate(Loan, f"loan:{title}")).days for title in titles]
        assert [d % 1000 for d in days] == [19] * 10  # 14 at first, and five reactions of a day


class TestFailingReaction:
    async def test_failed_reaction_blocks_only_its_subject(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(
            store,
            build_foreign_event("bad", 1),
            build_foreign_event("good", 1),
            build_foreign_event("bad", 2),
            build_foreign_event("good", 2),
        )
        await run_reactor(store, vault, build_failing_reaction("bad-1"))
        assert await count_loans(store) == {"good-1": 1, "good-2": 1}
        assert await list_held_summary(store) == [("bad", (), "ZeroDivisionError"), ("bad", (), None)]

    async def test_later_events_queue_behind_a_dead_letter(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(store, build_foreign_event("bad", 1))
        await run_reactor(store, vault, build_failing_reaction("bad-1"))
        await append_rows(store, build_foreign_event("bad", 2), build_foreign_event("good", 1))
        await run_reactor(store, vault)
        assert await count_loans(store) == {"good-1": 1}
        assert await list_held_summary(store) == [("bad", (), "ZeroDivisionError"), ("bad", (), None)]

    async def test_retry_handles_held_events_in_order(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(
            store, build_foreign_event("bad", 1), build_foreign_event("bad", 2), build_foreign_event("bad", 3)
        )
        await run_reactor(store, vault, build_failing_reaction("bad-1"))
        order: list[int] = []

        async def note_order(work: UnitOfWork, event: EventRow) -> None:
            order.append(event.version)
            await when_noted_then_open_loan(work, event)

        await build_reactor(store, vault, note_order).retry_held_back_events("bad")
        assert order == [1, 2, 3]
        assert await count_loans(store) == {"bad-1": 1, "bad-2": 1, "bad-3": 1}
        assert await list_held_summary(store) == []

    async def test_a_retry_stops_at_the_next_failure(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(
            store, build_foreign_event("bad", 1), build_foreign_event("bad", 2), build_foreign_event("bad", 3)
        )
        await run_reactor(store, vault, build_failing_reaction("bad-1"))
        await build_reactor(store, vault, build_failing_reaction("bad-2")).retry_held_back_events("bad")
        assert await count_loans(store) == {"bad-1": 1}
        assert await list_held_summary(store) == [("bad", (), "ZeroDivisionError"), ("bad", (), None)]

    async def test_discarding_dead_letter_releases_queued_events(self, store: EventStore, vault: KeyVault) -> None:
        bad = build_foreign_event("bad", 1)
        await append_rows(store, bad, build_foreign_event("bad", 2))
        await run_reactor(store, vault, build_failing_reaction("bad-1"))
        await build_reactor(store, vault).retry_held_back_events("bad", discard_event_id=bad.id)
        assert await count_loans(store) == {"bad-2": 1}
        assert await list_held_summary(store) == []

    async def test_failed_reaction_writes_nothing(self, store: EventStore, vault: KeyVault) -> None:
        async def write_then_fail(work: UnitOfWork, event: EventRow) -> None:
            await when_noted_then_open_loan(work, event)
            if event.subject == "bad":
                raise ZeroDivisionError

        await append_rows(
            store, build_foreign_event("good", 1), build_foreign_event("bad", 1), build_foreign_event("other", 1)
        )
        await run_reactor(store, vault, write_then_fail)
        assert await count_loans(store) == {"good-1": 1, "other-1": 1}

    async def test_dead_letter_reason_and_log_line_omit_the_error_message(
        self, store: EventStore, vault: KeyVault, caplog: pytest.LogCaptureFixture
    ) -> None:
        async def fail_with_personal_data(work: UnitOfWork, event: EventRow) -> None:
            raise ValueError("Asan Usenov")

        await append_rows(store, build_foreign_event("bad", 1))
        await run_reactor(store, vault, fail_with_personal_data)
        [parked] = await held_events.list_dead_letter_events(store)
        assert parked.error is not None
        assert parked.error.startswith("ValueError at test_reactions.py:")
        assert "Asan" not in parked.error
        [line] = [JsonLinesFormatter().format(r) for r in caplog.records if r.message == "reaction-failed"]
        assert json.loads(line)["event"] == str(parked.event_id)
        assert "fail_with_personal_data" in line
        assert "Asan" not in line

    async def test_transient_error_is_retried_and_not_dead_lettered(self, store: EventStore, vault: KeyVault) -> None:
        attempts = 0

        async def fail_twice(work: UnitOfWork, event: EventRow) -> None:
            nonlocal attempts
            attempts += 1
            if attempts < 3:
                raise asyncpg.TooManyConnectionsError
            await when_noted_then_open_loan(work, event)

        await append_rows(store, build_foreign_event("abai", 1))
        await run_reactor(store, vault, fail_twice)
        assert await count_loans(store) == {"abai-1": 1}
        assert await list_held_summary(store) == []


class TestEventArrivesDuringRetry:
    async def test_new_event_is_not_queued_behind_a_released_dead_letter(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        """The subscription has seen the dead letter and is about to queue the new event behind it."""
        await append_rows(store, build_foreign_event("bad", 1))
        await run_reactor(store, vault, build_failing_reaction("bad-1"))
        await append_rows(store, build_foreign_event("bad", 2))
        node = build_reactor(store, vault)
        effect = await node.handle_events(
            await store.read_events_after_position(
                await get_or_create_checkpoint(store, REACTOR_NAME), INTEGRATION_EVENTS_FILTER
            )
        )
        assert effect is not None
        await node.retry_held_back_events("bad")
        with pytest.raises(CheckpointMovedByAnotherWorker):
            await commit_effect(store, effect)
        await run_reactor(store, vault)
        assert await count_loans(store) == {"bad-1": 1, "bad-2": 1}

    async def test_retry_notices_event_queued_while_it_runs(self, store: EventStore, vault: KeyVault) -> None:
        """The new event is queued while the retry is still running."""
        await append_rows(store, build_foreign_event("bad", 1))
        await run_reactor(store, vault, build_failing_reaction("bad-1"))
        await append_rows(store, build_foreign_event("bad", 2))

        async def react_concurrently(work: UnitOfWork, event: EventRow) -> None:
            if event.version == 1 and not await is_queued():
                await run_reactor(store, vault)
            await when_noted_then_open_loan(work, event)

        async def is_queued() -> bool:
            return len(await list_held_summary(store)) > 1

        node = build_reactor(store, vault, react_concurrently)
        with pytest.raises(CheckpointMovedByAnotherWorker):
            await node.retry_held_back_events("bad")
        assert await count_loans(store) == {}
        await node.retry_held_back_events("bad")
        assert await count_loans(store) == {"bad-1": 1, "bad-2": 1}


class TestDeferredEvent:
    async def test_deferred_event_resumes_on_new_event_of_its_subject(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(store, build_foreign_event("abai", 1))
        await run_reactor(store, vault, build_waiting_reaction("abai@2"))
        assert await count_loans(store) == {}
        await append_rows(store, build_foreign_event("abai", 2))
        await run_reactor(store, vault, build_waiting_reaction("abai@2"))
        assert await count_loans(store) == {"abai-1": 1, "abai-2": 1}
        assert await list_held_summary(store) == []

    async def test_deferred_event_resumes_when_awaited_subject_arrives(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        """In production, every case waits in this way for its edition."""
        await append_rows(
            store, build_foreign_event("abai", 1), build_foreign_event("auezov", 1), build_foreign_event("abai", 2)
        )
        await run_reactor(store, vault, build_waiting_reaction("edition@1"))
        assert await list_held_summary(store) == [
            ("abai", ("edition",), None),
            ("abai", (), None),
            ("auezov", ("edition",), None),
        ]
        await append_rows(store, build_foreign_event("edition", 1))
        await run_reactor(store, vault, build_waiting_reaction("edition@1"))
        assert await count_loans(store) == {"abai-1": 1, "auezov-1": 1, "abai-2": 1, "edition-1": 1}
        assert await list_held_summary(store) == []

    async def test_deferred_event_resumes_when_awaited_event_id_arrives(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        awaited = build_foreign_event("auezov", 1)

        async def wait_for_event(work: UnitOfWork, event: EventRow) -> None:
            if not await store.read_integration_events_for_subjects(["auezov"]):
                raise EventDependencyMissing(str(awaited.id))
            await when_noted_then_open_loan(work, event)

        await append_rows(store, build_foreign_event("abai", 1))
        await run_reactor(store, vault, wait_for_event)
        await append_rows(store, awaited)
        await run_reactor(store, vault, wait_for_event)
        assert await count_loans(store) == {"abai-1": 1, "auezov-1": 1}

    async def test_deferred_event_keeps_waiting_after_unrelated_event(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(store, build_foreign_event("abai", 1))
        await run_reactor(store, vault, build_waiting_reaction("edition@1"))
        await append_rows(store, build_foreign_event("abai", 2))
        await run_reactor(store, vault, build_waiting_reaction("edition@1"))
        assert await count_loans(store) == {}
        assert await list_held_summary(store) == [("abai", ("edition",), None), ("abai", (), None)]

    async def test_deferred_reaction_writes_nothing(self, store: EventStore, vault: KeyVault) -> None:
        async def decides_then_waits(work: UnitOfWork, event: EventRow) -> None:
            await when_noted_then_open_loan(work, event)
            if event.subject == "early":
                raise EventDependencyMissing("edition")

        await append_rows(store, build_foreign_event("early", 1), build_foreign_event("good", 1))
        await run_reactor(store, vault, decides_then_waits)
        assert await count_loans(store) == {"good-1": 1}

    async def test_deferred_reactions_changes_do_not_leak_into_the_next(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        work = begin_loan_work(store, vault)
        await open_loan(work, "abai")
        await work.commit()

        async def changes_then_waits(work: UnitOfWork, event: EventRow) -> None:
            loan = await work.load_aggregate(Loan, "loan:abai")
            await work.load_stream_version_before_append("abai")
            loan.renew(1)
            if event.subject == "early":
                raise EventDependencyMissing("edition")
            work.save_aggregate(loan)

        await append_rows(store, build_foreign_event("early", 1), build_foreign_event("good", 1))
        await run_reactor(store, vault, changes_then_waits)
        assert (
            await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")
        ).days == 15  # 14, and one day, once

    async def test_reaction_that_records_without_reading_is_dead_lettered(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        async def record_without_reading(work: UnitOfWork, event: EventRow) -> None:
            work.record_integration_event("abai", LoanOpened(happened_at=MARCH_2019, title="abai"))

        work = begin_loan_work(store, vault)
        await open_loan(work, "abai")
        await work.commit()
        await append_rows(store, build_foreign_event("early", 1))
        await run_reactor(store, vault, record_without_reading)
        assert await list_held_summary(store) == [("early", (), "ExistingEventsNotReadBeforeWrite")]

    async def test_failing_event_behind_a_deferred_one_is_dead_lettered(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        await append_rows(store, build_foreign_event("abai", 1))
        await run_reactor(store, vault, build_waiting_reaction("edition@1"))
        await append_rows(store, build_foreign_event("abai", 2), build_foreign_event("edition", 1))
        await run_reactor(store, vault, build_failing_reaction("abai-2"))
        assert await count_loans(store) == {"abai-1": 1, "edition-1": 1}
        assert await list_held_summary(store) == [("abai", (), "ZeroDivisionError")]


def build_failing_reaction(loan: str) -> Reaction:
    async def reaction(work: UnitOfWork, event: EventRow) -> None:
        if f"{event.subject}-{event.version}" == loan:
            raise ZeroDivisionError
        await when_noted_then_open_loan(work, event)

    return reaction


def build_waiting_reaction(awaited_version: str) -> Reaction:
    """Return a reaction that defers every event until the event at `subject@version` has arrived."""
    subject, version = awaited_version.split("@")

    async def reaction(work: UnitOfWork, event: EventRow) -> None:
        if int(version) not in [r.version for r in await work.store.read_integration_events_for_subjects([subject])]:
            raise EventDependencyMissing(subject)
        await when_noted_then_open_loan(work, event)

    return reaction


async def has_count_at_least(store: EventStore, query: str, count: int) -> bool:
    return bool(await store.pool.fetchval(query) >= count)


async def commit_effect(store: EventStore, effect: HandlerResultWriter) -> None:
    async with store.pool.acquire() as connection, connection.transaction():
        await effect(connection)
