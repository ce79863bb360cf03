"""Make `KafkaBroker.stop()` always close its producer, within a few seconds.

Defects:

- FastStream 0.7.9 keeps a reference to the producer only after it has started. If the start fails or is cancelled, the
  producer's connections and background task stay open. The relay retries several times a second, so they would pile up.
- In aiokafka 0.15.0, `stop()` has no timeout. An idempotent producer flushes for as long as the broker is unreachable.
"""

import asyncio
from typing import Any

from aiokafka import AIOKafkaProducer
from aiokafka.errors import KafkaTimeoutError
from faststream.kafka import KafkaBroker
from faststream.kafka.publisher.producer import AioKafkaFastProducerImpl

FLUSH_TIMEOUT_SECONDS = 2.0


def ensure_producer_shutdown(broker: KafkaBroker) -> None:
    """Make `broker.stop()` close the producer in every case. Call this before the broker connects."""
    broker.config.broker_config.producer = _KafkaProducerWithCleanShutdown(parser=None, decoder=None)


class _KafkaProducerWithCleanShutdown(AioKafkaFastProducerImpl):
    _aiokafka_producer: AIOKafkaProducer | None = None

    async def connect(self, producer: AIOKafkaProducer, *args: Any, **kwargs: Any) -> None:
        self._aiokafka_producer = producer
        await super().connect(producer, *args, **kwargs)

    async def disconnect(self) -> None:
        if self._aiokafka_producer is not None:
            await _stop_with_timeout(self._aiokafka_producer)


async def _stop_with_timeout(producer: AIOKafkaProducer) -> None:
    """Stop the producer, and drop the records that it cannot flush in time. The relay sends those again."""
    stopping = asyncio.create_task(producer.stop())
    stopping.add_done_callback(lambda task: task.cancelled() or task.exception())  # marks a late error as retrieved
    done, _ = await asyncio.wait({stopping}, timeout=FLUSH_TIMEOUT_SECONDS)
    if not done:
        producer._message_accumulator.fail_all(KafkaTimeoutError())
        await asyncio.wait({stopping}, timeout=FLUSH_TIMEOUT_SECONDS)
