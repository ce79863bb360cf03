"""Deliver a placeholder for a record that aiokafka cannot decode, so that the inbox can dead-letter its offset.

Defect (aiokafka 0.15.0): a header name that is not UTF-8 makes `getmany()` raise UnicodeDecodeError. The consumer cannot
get past that record. The same call also discards the records that it had already taken from other partitions.
"""

from dataclasses import dataclass

from aiokafka import ConsumerRecord
from aiokafka.consumer.fetcher import PartitionRecords
from aiokafka.errors import KafkaError

unpatched_next_kafka_record = PartitionRecords.__next__


@dataclass
class UndecodableRecord(ConsumerRecord):  # type: ignore[misc]
    """The topic, partition and offset of a record that aiokafka cannot decode. Its content is not available."""


def replace_undecodable_records() -> None:
    """Make every aiokafka consumer in this process return an UndecodableRecord instead of raising."""
    PartitionRecords.__next__ = _next_record_or_placeholder


def _next_record_or_placeholder(records: PartitionRecords) -> ConsumerRecord:
    try:
        return unpatched_next_kafka_record(records)
    except StopIteration, KafkaError:  # a bad checksum or a missing codec may be temporary, so it is not skipped
        raise
    except Exception:
        # The error has ended the iterator. aiokafka fetches the rest again, starting at `next_fetch_offset`.
        offset = records.next_fetch_offset
        records.next_fetch_offset = offset + 1
        return UndecodableRecord(*records._tp, offset, 0, 0, None, None, None, -1, -1, ())
