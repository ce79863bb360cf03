"""Report every failed poll, so that the receiver can return to its stored offsets.

Defect (FastStream 0.7.9): a failed poll reaches no middleware. FastStream logs a KafkaError and sleeps for five
seconds. After any other error it restarts the loop, and logs that error at most once an hour. A failed poll may already
have taken records from the consumer, and these would be skipped.
"""

from collections.abc import Awaitable, Callable

from aiokafka import AIOKafkaConsumer, ConsumerRecord, TopicPartition
from aiokafka.errors import ConsumerStoppedError


def patch_consumer_to_report_poll_errors(
    consumer: AIOKafkaConsumer, on_error: Callable[[Exception], Awaitable[None]]
) -> None:
    """Make the consumer's `getmany` pass each error to `on_error` and then poll again."""

    async def poll_and_report_errors(**options: int | None) -> dict[TopicPartition, list[ConsumerRecord]]:
        while True:
            try:
                records: dict[TopicPartition, list[ConsumerRecord]] = await type(consumer).getmany(consumer, **options)
            except ConsumerStoppedError:
                raise
            except Exception as error:
                await on_error(error)
            else:
                return records

    consumer.getmany = poll_and_report_errors
