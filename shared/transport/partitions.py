"""In which partition of its topic a subject's facts lie: where Kafka's other clients would put them too."""

from functools import lru_cache
from typing import Any

from aiokafka.partitioner import DefaultPartitioner

_CACHE_SIZE = 20_000


@lru_cache(maxsize=_CACHE_SIZE)
def _compute_partition(key: bytes, partition_count: int) -> int:
    """Worked out in Python it takes as long as everything else about a record, and a subject has many facts."""
    return int(DefaultPartitioner()(key, range(partition_count), ()))


class CachingPartitioner:
    """aiokafka's own, which remembers."""

    def __call__(self, key: bytes, partitions: list[Any], _available: list[Any]) -> Any:
        return partitions[_compute_partition(key, len(partitions))]
