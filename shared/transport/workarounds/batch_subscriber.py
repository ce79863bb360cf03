"""Settings that keep FastStream's batch subscriber from delaying or skipping records. Both use documented options."""

from collections.abc import Awaitable, Callable
from dataclasses import replace

from aiokafka import ConsumerRecord
from faststream.message import StreamMessage

ConsumerRecordBatch = tuple[ConsumerRecord, ...]

ENDLESS_BATCH_TIMEOUT_MS = 10 * 365 * 24 * 60 * 60 * 1000
"""A `batch_timeout_ms` that never expires. A poll still returns as soon as one record arrives.

Defect (FastStream 0.7.8): after an empty poll, the subscriber sleeps for another `batch_timeout_ms` without polling. A
record that arrives during the sleep has to wait. A short timeout avoids the delay, but wastes CPU in an idle service.
"""


async def parse_kafka_batch_without_headers(
    records: ConsumerRecordBatch,
    default_parser: Callable[[ConsumerRecordBatch], Awaitable[StreamMessage[ConsumerRecordBatch]]],
) -> StreamMessage[ConsumerRecordBatch]:
    """Parse a batch without decoding its headers. The unchanged records are in the message's `raw_message`.

    Defect (FastStream 0.7.8): the default parser raises if one header value is null or not UTF-8. The handler then sees no
    record of the batch.
    """
    first_and_last = tuple(replace(record, headers=()) for record in (records[0], records[-1]))
    message = await default_parser(first_and_last)
    message.raw_message = records
    return message
