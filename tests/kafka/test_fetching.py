"""Whatever a consumer fetches and whatever goes wrong, a broker with sessions reads for it just what it asks for."""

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

UNKNOWN_SESSION, WRONG_EPOCH = 70, 71
Read = dict[tuple[str, int], int]
"""From where each partition is read."""


@dataclass
class Broker:
    """A client whose broker keeps one session as Kafka does. `named`: how many partitions it was last told of."""

    version: Any = FetchRequest_v11
    number: int = 0
    epoch: int = 0
    reads: Read = field(default_factory=dict)
    named: int = 0

    async def send(self, node: int, request: Any, **_: object) -> Any:
        told = request.build(self.version)
        places = {
            (topic, place[0]): place[-3 if self.version is FetchRequest_v11 else 1] for topic, [place] in told.topics
        }
        self.named = len(places)
        if self.version is FetchRequest_v4:
            self.reads = places
            return SimpleNamespace()
        if told.session_epoch == 0:
            self.number, self.epoch, self.reads = self.number + 1, 1, places
        elif told.session_id != self.number:
            return SimpleNamespace(session_id=0, error_code=UNKNOWN_SESSION)
        elif told.session_epoch != self.epoch:
            return SimpleNamespace(session_id=0, error_code=WRONG_EPOCH)
        else:
            self.epoch += 1
            forgotten = {(topic, number) for topic, [number] in told.forgotten_topics_data}
            self.reads = {key: at for key, at in self.reads.items() if key not in forgotten} | places
        return SimpleNamespace(session_id=self.number, error_code=0)


def fetch(read: Read) -> FetchRequest:
    return FetchRequest(500, 1, 1000, 0, [(topic, [(number, at, 100)]) for (topic, number), at in read.items()])


READS = st.dictionaries(st.tuples(st.sampled_from("ab"), st.integers(0, 2)), st.integers(0, 3), min_size=1)


class TestAFetch:
    @given(st.lists(st.tuples(READS, st.booleans())))
    async def test_has_the_broker_read_what_was_asked_for(self, fetches: list[tuple[Read, bool]]) -> None:
        broker = Broker()
        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=broker.send))))
        for read, forgets in fetches:
            if forgets:
                broker.number += 1
            if (await client.send(1, fetch(read))).error_code:
                await client.send(1, fetch(read))
            assert broker.reads == read

    async def test_names_only_what_is_news(self) -> None:
        broker = Broker()
        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=broker.send))))
        named = []
        for read in ({("a", 0): 5, ("b", 0): 7}, {("a", 0): 5, ("b", 0): 7}, {("a", 0): 6, ("b", 0): 7}):
            await client.send(1, fetch(read))
            named.append(broker.named)
        assert named == [2, 0, 1]

    async def test_names_everything_to_a_broker_without_sessions(self) -> None:
        broker = Broker(FetchRequest_v4)
        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=broker.send))))
        for _ in range(2):
            await client.send(1, fetch({("a", 0): 5, ("b", 0): 7}))
            assert broker.named == 2

    async def test_that_got_no_answer_is_followed_by_a_whole_one(self) -> None:
        broker, lost = Broker(), [False, True, False]

        async def send(*told: Any, **options: Any) -> Any:
            answer = await broker.send(*told, **options)
            if lost.pop(0):
                raise KafkaConnectionError
            return answer

        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=send))))
        await client.send(1, fetch({("a", 0): 5}))
        with pytest.raises(KafkaConnectionError):
            await client.send(1, fetch({("a", 0): 6}))
        await client.send(1, fetch({("a", 0): 6}))
        assert broker.named == 1


class TestOtherQuestions:
    async def test_go_as_they_are_beside_the_fetches(self) -> None:
        async def send(node: int, request: Any, group: object = None) -> Any:
            return request, group

        enable_fetch_sessions(SimpleNamespace(_client=(client := SimpleNamespace(send=send))))
        question = MetadataRequest([])
        assert await client.send(1, question) == (question, None)
