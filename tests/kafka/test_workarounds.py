"""Each test runs FastStream or aiokafka without one workaround and expects the upstream defect.

A failure here after an upgrade is good news: delete that workaround from `shared/transport/workarounds`, and its test.
Each class is named after the workaround's module.
"""

import asyncio
import inspect
import time
from collections.abc import AsyncIterator
from contextlib import suppress
from typing import Any
from unittest.mock import AsyncMock

import pytest
import uvloop
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient
from aiokafka.conn import AIOKafkaConnection
from aiokafka.consumer.fetcher import PartitionRecords
from aiokafka.errors import KafkaConnectionError, KafkaError, KafkaTimeoutError
from aiokafka.producer.sender import Sender
from aiokafka.protocol.fetch import FetchRequest
from aiokafka.structs import BrokerMetadata
from faststream import ExceptionMiddleware
from faststream.kafka import KafkaBroker

from shared.transport.broker import create_broker
from shared.transport.cluster import CLUSTER_NOT_READY_ERRORS, _request_topic_creation, open_admin_client
from shared.transport.workarounds import producer_shutdown
from shared.transport.workarounds.closed_connections import unpatched_kafka_send
from shared.transport.workarounds.consumer_health import close_connections, fetch_task_has_ended
from shared.transport.workarounds.producer_shutdown import ensure_producer_shutdown
from shared.transport.workarounds.silent_connections import unpatched_kafka_connect
from shared.transport.workarounds.undecodable_records import unpatched_next_kafka_record
from tests.kafka.connection_probes import read_silence_settings, send_on_closed_connection
from tests.kafka.poison import send_undecodable
from tests.kafka.running import KafkaLink, wait_until

TOPIC = "ApplicationAdmitted"


@pytest.fixture
async def consumer(link: KafkaLink) -> AsyncIterator[AIOKafkaConsumer]:
    topic = link.cluster.prefix + TOPIC
    consumer = AIOKafkaConsumer(
        topic, **link.cluster.client_options, auto_offset_reset="earliest", fetch_max_wait_ms=20
    )
    await consumer.start()
    yield consumer
    await consumer.stop()
    await close_connections(consumer)


class TestBatchSubscriber:
    async def test_faststream_sleeps_after_an_empty_poll(self) -> None:
        subscriber = KafkaBroker().subscriber(TOPIC, batch=True, batch_timeout_ms=200)
        started = time.monotonic()
        await subscriber.get_msg(AsyncMock(getmany=AsyncMock(return_value={})))
        assert time.monotonic() - started > 0.15


class TestClosedConnections:
    def test_aiokafka_lets_uvloops_runtime_error_escape(self, kafka: str, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(AIOKafkaConnection, "send", unpatched_kafka_send)
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner, pytest.raises(RuntimeError, match="closed"):
            runner.run(send_on_closed_connection(kafka))


class TestClusterIdentity:
    async def test_describe_cluster_downloads_every_topic(
        self, link: KafkaLink, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        responses: list[Any] = []
        async with open_admin_client(link.cluster) as admin:
            send = admin._client.send

            async def recording_send(*args: Any, **options: Any) -> Any:
                responses.append(await send(*args, **options))
                return responses[-1]

            monkeypatch.setattr(admin._client, "send", recording_send)
            await admin.describe_cluster()
        assert responses[-1].topics

    def test_the_admin_client_has_no_callback_for_lost_connections(self) -> None:
        names = [*inspect.signature(AIOKafkaAdminClient).parameters, *dir(AIOKafkaAdminClient)]
        assert [name for name in names if name.startswith("on_") or "listener" in name or "callback" in name] == []


class TestConsumerHealth:
    async def test_a_failed_fetch_task_is_silent_and_breaks_stop(
        self, consumer: AIOKafkaConsumer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def has_ended() -> bool:
            return fetch_task_has_ended(consumer)

        with monkeypatch.context() as patch:
            patch.setattr(consumer._client, "send", AsyncMock(side_effect=RuntimeError))
            await wait_until(has_ended)
        assert await consumer.getmany(timeout_ms=100) == {}
        with pytest.raises(KafkaError):
            await consumer.stop()
        assert any(connection.connected() for connection in consumer._client._conns.values())

    @pytest.mark.exhaustive
    async def test_aiokafka_does_not_return_to_the_bootstrap_servers(
        self, consumer: AIOKafkaConsumer, closed_port: int
    ) -> None:
        await consumer._client.force_metadata_update()  # lets a refresh that is already running finish
        consumer._client.cluster._brokers = {9: BrokerMetadata(9, "127.0.0.1", closed_port, None)}
        assert [await consumer._client.force_metadata_update() for _ in range(3)] == [False] * 3


class TestFetchSessions:
    @pytest.mark.exhaustive
    async def test_aiokafka_opens_no_session(self, consumer: AIOKafkaConsumer, monkeypatch: pytest.MonkeyPatch) -> None:
        send = consumer._client.send
        session_ids: list[int] = []

        async def recording_send(node_id: int, request: Any, **options: Any) -> Any:
            response = await send(node_id, request, **options)
            if isinstance(request, FetchRequest):
                session_ids.append(response.session_id)
            return response

        async def fetched_three_times() -> bool:
            return len(session_ids) >= 3

        monkeypatch.setattr(consumer._client, "send", recording_send)
        await wait_until(fetched_three_times)
        assert set(session_ids) == {0}


class TestMissingController:
    @pytest.fixture
    async def admin(self) -> AIOKafkaAdminClient:
        """Return an unconnected admin client whose metadata never names a controller."""
        admin = AIOKafkaAdminClient()
        admin._client.force_metadata_update = AsyncMock()
        return admin

    async def test_aiokafka_raises_attribute_error(self, admin: AIOKafkaAdminClient) -> None:
        with pytest.raises(AttributeError, match="nodeId"):
            await admin.create_topics([])

    async def test_topic_creation_reports_an_error_that_is_retried(self, admin: AIOKafkaAdminClient) -> None:
        with pytest.raises(CLUSTER_NOT_READY_ERRORS):
            await _request_topic_creation(admin, [])


class TestPollErrors:
    async def test_a_failed_poll_reaches_no_middleware(self) -> None:
        errors: list[Exception] = []
        broker = KafkaBroker(middlewares=[ExceptionMiddleware({Exception: errors.append})], logger=None)
        subscriber = broker.subscriber(TOPIC, batch=True)
        subscriber.running = True
        with pytest.raises(RuntimeError):
            await subscriber._run_consume_loop(AsyncMock(getmany=AsyncMock(side_effect=RuntimeError)))
        assert errors == []


class TestProducerShutdown:
    @pytest.mark.parametrize("with_workaround", [False, True])
    async def test_a_producer_that_failed_to_start_is_closed_only_by_the_workaround(
        self, link: KafkaLink, monkeypatch: pytest.MonkeyPatch, with_workaround: bool
    ) -> None:
        senders: list[Sender] = []

        async def failing_start(sender: Sender) -> None:
            senders.append(sender)
            raise KafkaConnectionError

        monkeypatch.setattr(Sender, "start", failing_start)
        broker = create_broker(link.cluster, logger=None)
        if with_workaround:
            ensure_producer_shutdown(broker)
        with pytest.raises(KafkaConnectionError):
            await broker.connect()
        await broker.stop()
        is_closed = senders[0].client._sync_task is None
        await senders[0].client.close()
        assert is_closed == with_workaround

    @pytest.mark.exhaustive
    async def test_aiokafka_flushes_past_the_request_timeout(
        self, link: KafkaLink, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        producer = AIOKafkaProducer(**link.cluster.client_options, enable_idempotence=True)
        await producer.start()
        await producer.send_and_wait(link.cluster.prefix + TOPIC, b"{}")
        producer._message_accumulator._batch_ttl = 0.1  # the request timeout; set late, so that a slow start passes
        monkeypatch.setattr(producer.client, "send", AsyncMock(side_effect=KafkaConnectionError))
        delivery = await producer.send(link.cluster.prefix + TOPIC, b"{}")
        stopping = asyncio.create_task(producer.stop())
        done, _ = await asyncio.wait({stopping}, timeout=producer_shutdown.FLUSH_TIMEOUT_SECONDS)
        monkeypatch.undo()
        await stopping
        with suppress(KafkaTimeoutError, KafkaConnectionError):
            await delivery
        assert not done


class TestSilentConnections:
    async def test_aiokafka_leaves_a_silent_connection_to_tcp(self, kafka: str) -> None:
        assert await read_silence_settings(kafka, unpatched_kafka_connect) == (0, 0)


class TestUndecodableRecords:
    @pytest.mark.exhaustive
    async def test_aiokafka_raises_for_a_header_name_that_is_not_utf8(
        self, link: KafkaLink, consumer: AIOKafkaConsumer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(PartitionRecords, "__next__", unpatched_next_kafka_record)
        await send_undecodable(link.cluster, TOPIC, partition=0)
        with pytest.raises(UnicodeDecodeError):
            await consumer.getmany(timeout_ms=60_000)
