"""A unit of work reads, decides and then writes everything atomically at the versions that it read."""

import json
from contextlib import nullcontext
from uuid import UUID

import pytest

from shared.contracts.common import PublicFact
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, ExistingEventsNotReadBeforeWrite
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import Conflict, EventStore
from shared.kernel.store.prefetch import MAX_ENTRIES_PER_PREFETCH_HINT, PrefetchHint
from shared.kernel.store.size_limit import MAX_EVENT_BYTES
from shared.kernel.store.vault import KeyVault
from shared.refusal import NotFound, RequestBodyTooLarge
from tests.kernel.samples import (
    CLERK,
    Loan,
    LoanOpened,
    append_rows,
    begin_loan_work,
    build_loan_service,
    build_row,
    open_loan,
    read_all_events,
    renew_loan,
)
from tests.support.stores import MARCH_2019, FixedClock


async def commit_new_loan(store: EventStore, vault: KeyVault, title: str = "abai") -> None:
    work = begin_loan_work(store, vault, CLERK)
    await open_loan(work, title)
    await work.commit()


class TestUnitOfWorkCommit:
    async def test_domain_and_integration_event_share_a_transaction(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        private, public = sorted(await read_all_events(store), key=lambda r: r.subject is not None)
        assert (private.stream, private.version, private.type, private.subject) == ("loan:abai", 1, "loan.opened", None)
        assert (public.stream, public.version, public.type, public.subject) == ("archive:abai", 1, "LoanOpened", "abai")
        assert private.tx == public.tx

    async def test_actor_is_stored_with_each_event(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        for event in await read_all_events(store):
            meta = json.loads(event.meta)
            assert meta["account"] == str(UUID(int=7))
            assert (meta["role"], meta["provider"]) == ("chancellery", "karaganda")

    async def test_next_unit_of_work_loads_the_committed_state(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        work = begin_loan_work(store, vault)
        await renew_loan(work, "abai", 7)
        await work.commit()
        assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).days == 21  # 14 at first, and 7

    async def test_rehearsal_sees_saved_changes_and_leaves_none(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        work = begin_loan_work(store, vault)
        await renew_loan(work, "abai", 7)
        rehearsal = work.begin_rehearsal()
        await renew_loan(rehearsal, "abai", 2)
        assert (await rehearsal.load_aggregate(Loan, "loan:abai")).days == 14 + 7 + 2
        await renew_loan(work, "abai", 1)
        await work.commit()
        assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).days == 14 + 7 + 1

    async def test_second_commit_on_the_same_version_conflicts(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        first, second = begin_loan_work(store, vault), begin_loan_work(store, vault)
        await renew_loan(first, "abai")
        await renew_loan(second, "abai")
        await first.commit()
        with pytest.raises(Conflict):
            await second.commit()

    async def test_commit_between_two_reads_causes_a_conflict(self, store: EventStore, vault: KeyVault) -> None:
        """The decision may be based on the first read, so appending after the second would hide the missed event."""
        await commit_new_loan(store, vault)
        late, quick = begin_loan_work(store, vault), begin_loan_work(store, vault)
        await late.load_events("abai")
        await renew_loan(quick, "abai")
        await quick.commit()
        await late.load_events("abai")
        late.record_integration_event("abai", LoanOpened(happened_at=MARCH_2019, title="abai"))
        with pytest.raises(Conflict):
            await late.commit()

    async def test_consistency_token_names_the_last_integration_event(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        work = begin_loan_work(store, vault)
        await renew_loan(work, "abai")
        assert work.build_consistency_token() == "archive:abai@2"

    async def test_saving_unchanged_aggregate_writes_nothing(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        work = begin_loan_work(store, vault)
        work.save_aggregate(await work.load_aggregate(Loan, "loan:abai"))
        await work.commit()
        assert len(await read_all_events(store)) == 2
        assert work.build_consistency_token() == ""


class TestEmptyStream:
    async def test_aggregate_without_events_is_not_found(self, store: EventStore, vault: KeyVault) -> None:
        assert await begin_loan_work(store, vault).find_aggregate(Loan, "loan:abai") is None
        with pytest.raises(NotFound):
            await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")


class TestRecordIntegrationEvent:
    async def test_event_about_new_subject_needs_no_prior_read(self, store: EventStore, vault: KeyVault) -> None:
        work = begin_loan_work(store, vault)
        work.record_integration_event("abai", LoanOpened(happened_at=MARCH_2019, title="abai"))
        await work.commit()
        assert [r.version for r in await read_all_events(store)] == [1]

    async def test_event_about_unread_existing_subject_is_detected(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        work = begin_loan_work(store, vault)
        work.record_integration_event("abai", LoanOpened(happened_at=MARCH_2019, title="abai"))
        with pytest.raises(ExistingEventsNotReadBeforeWrite, match="archive:abai isn't new"):
            await work.require_events_loaded_before_write()

    async def test_oversized_event_is_refused(self, store: EventStore, vault: KeyVault) -> None:
        with pytest.raises(RequestBodyTooLarge):
            begin_loan_work(store, vault).record_integration_event(
                "abai", LoanOpened(happened_at=MARCH_2019, title="a" * MAX_EVENT_BYTES)
            )

    async def test_recorded_event_is_passed_to_the_loaded_subject(self, store: EventStore, vault: KeyVault) -> None:
        """This lets a second decision in the same unit of work see the first."""
        observed: list[tuple[int, str]] = []

        class Observer:
            def add_event(self, event_id: UUID, version: int, event: PublicFact) -> None:
                observed.append((version, event.name()))

        await append_rows(store, build_row("archive:abai", 1, "abai"))
        work = begin_loan_work(store, vault)
        await work.load_stream_version_before_append("abai")
        work.loaded_subjects["abai"] = Observer()
        work.record_integration_event("abai", LoanOpened(happened_at=MARCH_2019, title="abai"))
        assert observed == [(2, "LoanOpened")]


class TestPrefetch:
    async def test_prefetch_hint_reduces_reads_to_one_query(
        self, store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        await commit_new_loan(store, vault)
        query_counts, real_read = list[int](), store.read_events_for_command

        async def read_and_count(read_request):
            query_counts[-1] += 1
            return await real_read(read_request)

        monkeypatch.setattr(store, "read_events_for_command", read_and_count)
        for _ in range(3):
            query_counts.append(0)
            work = begin_loan_work(store, vault)
            await renew_loan(work, "abai")
            await work.commit()
        assert query_counts == [2, 1, 1]
        assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).days == 35

    async def test_command_that_needs_less_than_prefetched_writes_normally(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        await commit_new_loan(store, vault)
        both = begin_loan_work(store, vault)
        await renew_loan(both, "abai")
        await open_loan(both, "auezov")
        await both.commit()
        work = begin_loan_work(store, vault)
        await renew_loan(work, "abai")
        await work.commit()
        assert [r.version for r in await store.read_stream("archive:abai")] == [1, 2, 3]

    async def test_oversized_prefetch_hint_is_dropped(self, store: EventStore, vault: KeyVault) -> None:
        await commit_new_loan(store, vault)
        work = begin_loan_work(store, vault)
        await renew_loan(work, "abai")
        for n in range(MAX_ENTRIES_PER_PREFETCH_HINT):
            await work.load_stream_version_before_append(str(n))
        await work.commit()
        assert store.prefetch_hints.get_prefetch_hint("loan:abai") == PrefetchHint()


@pytest.mark.parametrize("is_overtaken", [True, False])
async def test_command_that_fails_on_a_part_of_a_subject_is_retried_only_if_that_part_is_outdated(
    store, vault, is_overtaken
):
    node, attempts = ServiceNode(build_loan_service(), store, vault, FixedClock()), []
    await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR)

    async def fail_at_first(work):
        await work.adopt_events({"abai": await store.read_stream("archive:abai")})
        attempts.append(work)
        if len(attempts) == 1 and is_overtaken:
            await node.execute_command(lambda other: renew_loan(other, "abai"), SYSTEM_ACTOR)
        assert len(attempts) > 1, "the part lacks an event"
        return ""

    with nullcontext() if is_overtaken else pytest.raises(AssertionError, match="the part lacks"):
        await node.execute_command(fail_at_first, SYSTEM_ACTOR)
