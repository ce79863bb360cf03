"""With fetch sessions, the broker reads exactly the partitions and offsets that the consumer requests, even after
errors.
"""

from dataclasses import dataclass, field
from types import SimpleNamespace
from typing import Any

import pytest
from aiokafka.errors import KafkaConnectionError
from aiokafka.protocol.fetch import FetchRequest, FetchRequest_v4, FetchRequest_v11
from aiokafka.protocol.metadata import MetadataRequest
from hypothesis import given
from hypothesis import strategies as st

from shared.transport.workarounds.fetch_sessions import enable_fetch_sessions

UNKNOWN_SESSION = 70
WRONG_EPOCH = 71
FetchOffsets = dict[tuple[str, int], int]
"""The offset from which each partition is read."""


@dataclass
class FakeSessionBroker:
    """A fake client whose broker keeps one fetch session, as Kafka does.

    `named` counts the partitions in the last request.
    """

    version: Any = FetchRequest_v11
    number: int = 0
    epoch: int = 0
    reads: FetchOffsets = field(default_factory=dict)
    named: int = 0

    async def send(self, node: int, request: Any, **_: object) -> Any:
        sent_request = request.build(self.version)
        offsets = {
            (topic, place[0]): place[-3 if self.version is FetchRequest_v11 else 1]
            for topic, [place] in sent_request.topics
        }
        self.named = len(offsets)
        if self.version is FetchRequest_v4:
            self.reads = offsets
            return SimpleNamespace()
        if sent_request.session_epoch == 0:
            self.number, self.epoch, self.reads = self.number + 1, 1, offsets
        elif sent_request.session_id != self.number:
            return SimpleNamespace(session_id=0, error_code=UNKNOWN_SESSION)
        elif sent_request.session_epoch != self.epoch:
            return SimpleNamespace(session_id=0, error_code=WRONG_EPOCH)
        else:
            self.epoch += 1
            forgotten = {(topic, number) for topic, [number] in sent_request.forgotten_topics_data}
            self.reads = {key: at for key, at in self.reads.items() if key not in forgotten} | offsets
        return SimpleNamespace(session_id=self.number, error_code=0)


def build_fetch_request(read: FetchOffsets) -> FetchRequest:
    return FetchRequest(500, 1, 1000, 0, [(topic, [(number, at, 100)]) for (topic, number), at in read.items()])


READS = st.dictionaries(st.tuples(st.sampled_from("ab"), st.integers(0, 2)), st.integers(0, 3), min_size=1)


class TestFetchSession:
    @given(st.lists(st.tuples(READS, st.booleans())))
    async def test_broker_reads_the_requested_offsets(self, fetches: list[tuple[FetchOffsets, bool]]) -> None:
        broker = FakeSessionBroker()
        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=broker.send))))
        for read, forgets in fetches:
            if forgets:
                broker.number += 1
            if (await client.send(1, build_fetch_request(read))).error_code:
                await client.send(1, build_fetch_request(read))
            assert broker.reads == read

    async def test_fetch_lists_only_changed_partitions(self) -> None:
        broker = FakeSessionBroker()
        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=broker.send))))
        named = []
        for read in ({("a", 0): 5, ("b", 0): 7}, {("a", 0): 5, ("b", 0): 7}, {("a", 0): 6, ("b", 0): 7}):
            await client.send(1, build_fetch_request(read))
            named.append(broker.named)
        assert named == [2, 0, 1]

    async def test_fetch_lists_all_partitions_for_broker_without_sessions(self) -> None:
        broker = FakeSessionBroker(FetchRequest_v4)
        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=broker.send))))
        for _ in range(2):
            await client.send(1, build_fetch_request({("a", 0): 5, ("b", 0): 7}))
            assert broker.named == 2

    async def test_lost_response_is_followed_by_a_full_fetch(self) -> None:
        broker, lost = FakeSessionBroker(), [False, True, False]

        async def send(*sent_request: Any, **options: Any) -> Any:
            response = await broker.send(*sent_request, **options)
            if lost.pop(0):
                raise KafkaConnectionError
            return response

        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=send))))
        await client.send(1, build_fetch_request({("a", 0): 5}))
        with pytest.raises(KafkaConnectionError):
            await client.send(1, build_fetch_request({("a", 0): 6}))
        await client.send(1, build_fetch_request({("a", 0): 6}))
        assert broker.named == 1


class TestOtherRequests:
    async def test_other_requests_are_sent_unchanged(self) -> None:
        async def send(node: int, request: Any, group: object = None) -> Any:
            return request, group

        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=send))))
        request = MetadataRequest([])
        assert await client.send(1, request) == (request, None)
