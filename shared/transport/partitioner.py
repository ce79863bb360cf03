"""Choose the Kafka partition for an event from its key (such as an application id), in the same way as other Kafka
clients.
"""

from functools import lru_cache
from typing import Any

from aiokafka.partitioner import DefaultPartitioner

_PARTITION_CACHE_SIZE = 20_000


@lru_cache(maxsize=_PARTITION_CACHE_SIZE)
def _compute_partition(key: bytes, partition_count: int) -> int:
    """Hash a Kafka record key to a partition index.

    The result is cached, because many events share a key, and in Python the hash takes as long as all other work on a
    record.
    """
    return int(DefaultPartitioner()(key, range(partition_count), ()))


class CachingPartitioner:
    """aiokafka's default partitioner, with a cache."""

    def __call__(self, key: bytes, partitions: list[Any], _available: list[Any]) -> Any:
        return partitions[_compute_partition(key, len(partitions))]
