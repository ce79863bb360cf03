"""A rebalance may replace the consumer's partitions while their offsets load."""

from unittest.mock import AsyncMock, Mock

from aiokafka import TopicPartition

from shared.transport.offsets import ConsumerOffsets, KafkaStoredOffsetSeeker

LOST, GAINED = TopicPartition("cases", 0), TopicPartition("cases", 1)


async def test_consumer_seeks_only_in_the_partitions_that_it_has_now():
    consumer = Mock(**{"assignment.return_value": {LOST}})

    async def load_during_rebalance():
        if LOST in consumer.assignment():
            consumer.assignment.return_value = {GAINED}
        return {LOST: 3, GAINED: 7}

    offsets = ConsumerOffsets(None, "cluster")
    offsets.load_all_offsets = AsyncMock(side_effect=load_during_rebalance)
    async with KafkaStoredOffsetSeeker(offsets).check_batch_offsets(consumer) as is_valid:
        assert not is_valid
    consumer.seek.assert_called_once_with(GAINED, 7)
