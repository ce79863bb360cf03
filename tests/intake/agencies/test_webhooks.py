"""Tests of the delivery loop, with intake in this process and receivers on the loopback."""

import asyncio
import logging
import random
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from datetime import datetime, timedelta
from typing import cast

import pytest
from prometheus_client import generate_latest
from standardwebhooks import Webhook

from services.intake.agencies.delivery import retry_schedule, supervisor
from services.intake.agencies.delivery.webhook import WebhookTransport
from shared.identity.roles import Role
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.kernel.store.event_store import EventStore
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from shared.telemetry.metrics import METRICS_REGISTRY
from shared.telemetry.recording import record_spans
from tests.intake.agencies.deliveries import read_feed, register_and_withdraw, wait_for_state
from tests.intake.agencies.operator_pages import open_browser
from tests.intake.intake_client import OTHER_IIN, SECRET, IntakeClient, applicant_body
from tests.support.agencies import add_agency
from tests.support.api_description import compile_schema, get_description
from tests.support.stores import FixedClock
from tests.support.waiting import eventually, run_in_background
from tests.support.webhooks import ReceivedHook, WebhookReceiver, build_response, hang, run_receiver
from tests.telemetry.collector import run_collector
from tests.telemetry.queries import list_agency_queries, parse_selectors, parse_series

pytestmark = pytest.mark.usefixtures("short_waits")

LOCK_HOLDER_SQL = (
    "from pg_locks where locktype = 'advisory' and objid = 7162020"
    " and database = (select oid from pg_database where datname = current_database())"
)


def run_worker(counter: IntakeClient) -> AbstractAsyncContextManager[None]:
    return run_in_background(
        supervisor.run_event_deliveries_to_agencies(counter.node, [WebhookTransport(counter.node, SECRET)])
    )


def assert_described_as_webhook(hook: ReceivedHook) -> None:
    document = get_description("agencies").document
    operation = document["webhooks"]["event"]["post"]
    assert {parameter["name"] for parameter in operation["parameters"]} <= hook.headers.keys()
    body = operation["requestBody"]["content"][hook.headers["content-type"]]["schema"]
    compile_schema(body | {"components": document["components"]}).validate(hook.event)


async def test_failed_events_come_again_in_order_and_410_pauses_until_resumed(counter: IntakeClient) -> None:
    async with run_receiver() as elsewhere, run_receiver() as receiver:
        receiver.answers += [204, 500, 200, 204, build_response(307, f"location: {elsewhere.url}"), 204, 410]
        async with run_worker(counter):
            agency = await add_agency(counter.operator, "cases", hook=receiver.url)
            for _ in range(3):
                await register_and_withdraw(counter)
            await wait_for_state(agency, "http-410")
        assert (await counter.operator.get(agency.management_path))["hook_paused_at"]
        cast("FixedClock", counter.node.clock).at += timedelta(days=30)
        async with run_worker(counter):
            await counter.register_application()
            events = await read_feed(agency)
            assert len(receiver.hooks) == 7
            await agency.resume()
            await receiver.wait_for_hooks(10)
            assert (await wait_for_state(agency, None))["failing_since"] is None
    assert [hook.event for hook in receiver.hooks] == [events[i] for i in (0, 1, 1, 2, 3, 3, 4, 4, 5, 6)]
    assert receiver.ids == [Webhook(agency.hook_secret).verify(h.body, h.headers)["id"] for h in receiver.hooks]
    assert elsewhere.connections == []
    for hook in receiver.hooks:
        assert_described_as_webhook(hook)


async def test_hanging_receivers_delay_nobody_and_changes_need_no_restart(counter: IntakeClient) -> None:
    """More receivers hang than the pool has connections."""
    count = counter.node.store.pool_size + 1
    async with run_receiver(*[hang] * count) as hanging, run_receiver() as working, run_receiver() as moved:
        stuck = [await add_agency(counter.operator, "cases", hook=hanging.url) for _ in range(count)]
        await add_agency(counter.operator, "cases", procedures=["sozak-2015/hardship"], hook=working.url)
        async with run_worker(counter):
            await counter.register_application()
            await hanging.wait_for_hooks(count)
            agency = await add_agency(counter.operator, "cases", hook=working.url)
            await working.wait_for_hooks(1)
            await stuck[0].change(hook=moved.url)
            await moved.wait_for_hooks(1)

            renewed = await agency.renew()
            await stuck[0].end()
            await eventually(lambda: is_disconnected(moved))
            await counter.register_application(applicant=applicant_body(number=OTHER_IIN))
            await working.wait_for_hooks(2)
            assert await counter.node.store.pool.fetchval(f"select count(*) {LOCK_HOLDER_SQL}") == 1
    assert [hook.event for hook in working.hooks] == await read_feed(agency)
    assert moved.ids == working.ids[:1]
    for secret in (agency.hook_secret, renewed.hook_secret):
        Webhook(secret).verify(working.hooks[1].body, working.hooks[1].headers)


async def is_disconnected(receiver: WebhookReceiver) -> bool:
    return all(connection.done() for connection in receiver.connections)


async def is_failure_in_metrics() -> bool:
    return b'reason="http-503"' in generate_latest(METRICS_REGISTRY)


async def test_failure_is_reported_and_its_wait_outlasts_a_restart_but_not_a_resumption(
    counter: IntakeClient, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    """Only the receiver's Retry-After makes the wait long."""
    monkeypatch.setattr(retry_schedule, "RETRY_DELAYS_SECONDS", (0.01, 3600))
    busy = build_response(503, "retry-after: 1800")
    caplog.set_level(logging.INFO, "reglament")
    async with run_receiver(busy) as receiver, run_receiver() as other, open_browser(counter, Role.OPERATOR) as browser:
        agency = await add_agency(counter.operator, "cases", hook=receiver.url)
        await counter.register_application()
        with run_collector() as collector, record_spans(collector.url):
            async with run_worker(counter):
                failure = await wait_for_state(agency, "http-503")
        wait = datetime.fromisoformat(failure["retry_at"]) - datetime.fromisoformat(failure["failing_since"])
        assert 1800 <= wait.total_seconds() <= 1980
        await add_agency(counter.operator, "cases", hook=other.url)
        async with run_worker(counter):
            await other.wait_for_hooks(1)
            await eventually(is_failure_in_metrics)
            assert (len(receiver.hooks), await wait_for_state(agency, "http-503")) == (1, failure)
            series = parse_series(generate_latest(METRICS_REGISTRY).decode())
            assert all(s.matches_any(series) for query in list_agency_queries() for s in parse_selectors(query))
            assert "Delivery fails" in (await browser.get("/agencies")).text
            assert "answers with the error 503" in (await browser.get(f"/agencies/{agency.name}")).text

            await browser.post(f"/agencies/{agency.name}/resume", data={"key": "1"})
            await wait_for_state(agency, None)
            assert not await is_failure_in_metrics()
    [span] = [span for span in collector.spans if span.name == "deliver hook"]
    assert (span.attributes["error.type"], span.attributes["reglament.agency"]) == ("http-503", agency.name)
    logged = str([getattr(record, "fields", "") for record in caplog.records])
    assert "http-503" in logged
    assert "hidden" not in logged + span.text


async def test_wider_rights_and_a_restore_start_again_but_narrower_rights_do_not(counter: IntakeClient) -> None:
    async with run_receiver() as receiver:
        agency = await add_agency(counter.operator, "cases", "money", hook=receiver.url)
        async with run_worker(counter):
            await counter.register_application()
            await wait_for_state(agency, None)
            await agency.change(rights=["cases"])
            await eventually(lambda: is_disconnected(receiver))  # a request that the change interrupts would come again
            await counter.register_application(applicant=applicant_body(number=OTHER_IIN))
            await receiver.wait_for_hooks(2)
            await agency.change(rights=["cases", "evaluations"])
            await receiver.wait_for_hooks(4)
        await counter.node.store.pool.execute("delete from cursors where name like 'hook:%'")  # as a restore does
        async with run_worker(counter):
            await receiver.wait_for_hooks(6)
    assert receiver.ids == [event["id"] for event in await read_feed(agency)] * 3


@asynccontextmanager
async def run_workers_that_restart(counter: IntakeClient, count: int) -> AsyncIterator[None]:
    async def restart_forever() -> None:
        while True:
            with pytest.raises(Exception):  # noqa: B017, PT011 - whichever error the lost connection causes
                await supervisor.run_event_deliveries_to_agencies(
                    counter.node, [WebhookTransport(counter.node, SECRET)]
                )

    workers = [asyncio.create_task(restart_forever()) for _ in range(count)]
    try:
        yield
    finally:
        await cancel_and_wait(*workers)


async def test_workers_that_lose_the_lock_at_random_lose_and_reorder_nothing(counter: IntakeClient) -> None:
    """Ending the lock's session is a crash to the database: the worker can save nothing more."""

    async def crash(_: asyncio.StreamWriter) -> None:
        """Never answers. The sender holds the lock, or is about to notice that it has lost it."""
        await counter.node.store.pool.execute(f"select pg_terminate_backend(pid) {LOCK_HOLDER_SQL}")

    answers = [204] * 10 + [crash] * 3 + [500] * 2
    random.Random(32).shuffle(answers)
    async with run_receiver(*answers) as receiver:
        agency = await add_agency(counter.operator, "cases", hook=receiver.url)
        for _ in range(6):
            await register_and_withdraw(counter)
        expected = [event["id"] for event in await read_feed(agency)]

        async def has_last_event() -> bool:
            return expected[-1] in receiver.ids[len(answers) :]

        async with run_workers_that_restart(counter, 2):
            await eventually(has_last_event)
    statuses = [*answers, *[204] * len(receiver.hooks)]
    confirmed = [event_id for event_id, status in zip(receiver.ids, statuses, strict=False) if status == 204]
    assert list(dict.fromkeys(confirmed)) == expected
    assert len(expected) == 12


async def test_change_of_an_agency_wakes_another_process(counter: IntakeClient) -> None:
    store = counter.node.store
    other = await EventStore(store.service, store.dsn).open()
    own_signal, signal = store.change_signals["agencies"], other.change_signals["agencies"]
    try:
        async with run_in_background(*map(send_and_receive_commit_notifications, (store, other))):
            await asyncio.gather(own_signal.wait(), signal.wait())  # set once each listens
            signal.clear()
            await add_agency(counter.operator, "cases")
            await signal.wait()
    finally:
        await other.close()
