"""`reglament verify` finds each kind of damage done directly in the databases, and finds nothing in a healthy
system.
"""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import timedelta
from typing import Any

import asyncpg
import pytest

from deploy.postgres.provision import get_database_name
from reglament.client import stuck, trace
from reglament.client.verify import Verification
from reglament.demo.driver import ExampleCaseDriver
from shared.kernel.checks import delays, stream_gaps
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import find_checkpoint
from tests.faults.in_process import InProcessSystem
from tests.support.waiting import eventually

SELECT_NEWEST_EVENT_SQL = "select * from events where subject = $1 and origin is null order by version desc limit 1"
CASE_EVENTS = ("ApplicationRegistered", "ApplicationAdmitted")


async def run_verify(system: InProcessSystem, timeout_seconds: float = 1) -> dict[str, Any]:
    return await Verification(system.operator, lambda _: None, timeout_seconds).run()


async def list_differences(system: InProcessSystem) -> list[tuple[str, str, str, str]]:
    findings = (await run_verify(system))["differences"]
    return [(d["service"], d["check"], d["subject"], d["what"]) for d in findings]


@asynccontextmanager
async def connect_as_superuser(system: InProcessSystem, service: str) -> AsyncIterator[asyncpg.Connection]:
    """Connect to a service's database as the superuser, to make changes that the system itself cannot."""
    connection = await asyncpg.connect(system.system.postgres.build_database_dsn(get_database_name(service)))
    try:
        yield connection
    finally:
        await connection.close()


@pytest.fixture(scope="module")
async def case(embedded: InProcessSystem) -> ExampleCaseDriver:
    """Return an admitted case whose events have reached every service. A test repairs what it damages."""
    driver = await embedded.play_acts("register", "check")
    await eventually(lambda: has_handled_case(embedded, driver))
    await eventually(lambda: is_clean(embedded))
    return driver


async def is_clean(system: InProcessSystem) -> bool:
    return bool((await run_verify(system))["clean"])


class TestVerifyAlteredEvent:
    async def test_altered_event_is_found_by_hash_chain_and_copies(
        self, embedded: InProcessSystem, case: ExampleCaseDriver
    ) -> None:
        async with connect_as_superuser(embedded, "intake") as intake:
            (event,) = await intake.fetch(SELECT_NEWEST_EVENT_SQL, case.application)
            stream_version = f"{event['stream']}@{event['version']}"
            await intake.execute("update events set data = data || ' ' where id = $1", event["id"])
            findings = await list_differences(embedded)
            await intake.execute("update events set data = $2 where id = $1", event["id"], event["data"])
        assert findings == [
            ("intake", "stream", stream_version, "the event does not match its hash"),
            ("expertise", "copy", stream_version, "the copy differs from the original in intake"),
            ("commission", "copy", stream_version, "the copy differs from the original in intake"),
            ("notification", "copy", stream_version, "the copy differs from the original in intake"),
        ]
        assert await is_clean(embedded)


class TestVerifyDeletedEvent:
    async def test_service_that_lacks_a_copy_is_named(
        self, embedded: InProcessSystem, case: ExampleCaseDriver, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async with connect_as_superuser(embedded, "commission") as commission:
            stream = f"intake:{case.application}"
            await commission.execute("delete from events where stream = $1 and version = 1", stream)
            assert await list_differences(embedded) == [
                ("commission", "copy", f"{stream}@1", "the event has not arrived")
            ]
            monkeypatch.setattr(delays, "EVENT_PROCESSING_DELAY_THRESHOLD", timedelta(0))
            stream_gaps._last_search_by_store.clear()  # Only a first search sees a deleted row.
            report = await stuck.stuck(embedded.operator)
            await commission.execute("delete from cursors where name = 'copy:intake'")  # everything is sent again
        (gap,) = [entry for entry in report["waiting"] if entry["kind"] == "gap"]
        assert (gap["service"], gap["what"]) == ("commission", f"{stream}@1 has not arrived")
        assert gap["number"] == await fetch_application_number(embedded, case)
        await eventually(lambda: is_clean(embedded))

    @pytest.mark.exhaustive
    async def test_event_deleted_at_its_owner_is_found_through_copies(
        self, embedded: InProcessSystem, case: ExampleCaseDriver
    ) -> None:
        async with connect_as_superuser(embedded, "intake") as intake:
            (event,) = await intake.fetch(SELECT_NEWEST_EVENT_SQL, case.application)
            stream_version = f"{event['stream']}@{event['version']}"
            await intake.execute("delete from events where id = $1", event["id"])
            findings = [d for d in await list_differences(embedded) if d[1] == "copy"]
            await intake.execute(
                "insert into events overriding system value select * from jsonb_populate_record(null::events, $1::jsonb)",
                await serialize_row(event),
            )
        assert findings == [
            ("intake", "copy", stream_version, "the event is missing here, but expertise has it"),
            ("intake", "copy", stream_version, "the event is missing here, but commission has it"),
            ("intake", "copy", stream_version, "the event is missing here, but notification has it"),
        ]
        assert await is_clean(embedded)


class TestVerifyReadModels:
    async def test_altered_missing_and_surplus_rows_are_named(
        self, embedded: InProcessSystem, case: ExampleCaseDriver
    ) -> None:
        async with connect_as_superuser(embedded, "notification") as store:
            await store.execute("update views.cabinet set version = version + 1 where subject = $1", case.application)
            await store.execute("update views.queue set subject = 'zzz' where subject = $1", case.application)
        findings = await list_differences(embedded)
        for view in ("cabinet", "queue"):
            await embedded.operator.command(f"/api/notification/v1/views/{view}/rebuild")
        assert sorted(findings) == [
            ("notification", "view", row, "the read model does not match its events")
            for row in (f"cabinet/{case.application}", f"queue/{case.application}", "queue/zzz")
        ]
        assert await is_clean(embedded)


class TestVerifyMissingEffect:
    async def test_missing_reaction_effect_is_named(
        self, embedded: InProcessSystem, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def idle(work: UnitOfWork, row: EventRow) -> None:
            pass

        with monkeypatch.context() as asleep:
            for name in CASE_EVENTS:  # either reaction would send both notices
                asleep.setitem(embedded.system.nodes["notification"].reactions, name, idle)
            case = await embedded.play_acts("register", "check")
            await eventually(lambda: has_handled_case(embedded, case))
        message = "its reaction has not yet written notice.sent, ApplicantNotified"
        unwritten = {("notification", "effect", f"{name}: {message}") for name in CASE_EVENTS}

        async def is_named() -> bool:
            """Return True once the difference is reported. A subject with events still arriving is not checked."""
            findings = [(service, check, what) for service, check, _, what in await list_differences(embedded)]
            return len(findings) == 1 and findings[0] in unwritten

        await eventually(is_named)
        async with connect_as_superuser(embedded, "notification") as store:  # it reads everything again
            await store.execute("update cursors set tx = '0', position = 0 where name = 'notification-reactions'")
        await eventually(lambda: is_clean(embedded))
        assert (await trace.trace(embedded.operator, await fetch_application_number(embedded, case)))["facts"]


class TestVerifyDuplicateEffect:
    async def test_cause_of_duplicate_reaction_is_named(
        self, embedded: InProcessSystem, case: ExampleCaseDriver
    ) -> None:
        async with connect_as_superuser(embedded, "notification") as store:
            (notice,) = await store.fetch(
                "select id, tx, meta::jsonb ->> 'cause' as cause from events where type = 'ApplicantNotified'"
                " and subject = $1",
                case.application,
            )
            await store.execute("update events set tx = '3' where id = $1", notice["id"])
            findings = [d for d in await list_differences(embedded) if d[1] == "effect"]
            await store.execute("update events set tx = $2 where id = $1", notice["id"], notice["tx"])
        assert findings == [("notification", "effect", notice["cause"], "the event was reacted to 2 times")]


class TestStuckOpenTransaction:
    async def test_open_transaction_is_reported_with_its_process(
        self, embedded: InProcessSystem, case: ExampleCaseDriver
    ) -> None:
        async with connect_as_superuser(embedded, "commission") as holder, holder.transaction():
            await holder.execute("select pg_current_xact_id()")
            report = await stuck.stuck(embedded.operator)
            assert report["oldest_transaction"]["pid"] == holder.get_server_pid()
            assert report["oldest_transaction"]["state"] == "idle in transaction"
        assert report["waiting"] == []


class TestTraceCommand:
    async def test_trace_shows_the_causal_chain_of_events(
        self, embedded: InProcessSystem, case: ExampleCaseDriver
    ) -> None:
        report = await trace.trace(embedded.operator, await fetch_application_number(embedded, case))
        (registered,) = report["facts"]
        # The admission depends on the registration, and the notice reports the admission.
        (admitted,) = registered["facts"]
        (notified,) = admitted["facts"]
        assert [f["type"] for f in (registered, admitted, notified)] == [
            "ApplicationRegistered",
            "ApplicationAdmitted",
            "ApplicantNotified",
        ]
        assert [f["service"] for f in (registered, admitted, notified)] == ["intake", "intake", "notification"]
        # one batch may contain both, and the reaction sees the whole case
        assert notified["cause"] in (registered["id"], admitted["id"])


async def fetch_application_number(system: InProcessSystem, case: ExampleCaseDriver) -> str:
    events = await system.operator.get(f"/api/intake/v1/facts/{case.application}")
    return str(events[0]["data"]["number"])


async def has_handled_case(system: InProcessSystem, case: ExampleCaseDriver) -> bool:
    """Return True if notification has handled the registration and the admission, and has deferred neither."""
    store = system.system.nodes["notification"].store
    events = [
        row for row in await store.read_integration_events_for_subjects([case.application]) if row.type in CASE_EVENTS
    ]
    checkpoint = await find_checkpoint(store, "notification-reactions")
    held_count = await store.pool.fetchval("select count(*) from held where subject = $1", case.application)
    return (
        len(events) == 2
        and not held_count
        and checkpoint is not None
        and checkpoint >= max(row.global_position for row in events)
    )


async def serialize_row(row: asyncpg.Record) -> str:
    return json.dumps(dict(row), default=str)
