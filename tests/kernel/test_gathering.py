"""Commands that read at the same instant share a statement, and none of them can tell."""

import asyncio
from uuid import uuid4

import asyncpg
import pytest

from shared.kernel.gathering import Gathering
from shared.kernel.log import Answer, Asked, Batch
from tests.kernel.samples import noted, put, row


class Slow:
    """A store that answers when it is told to."""

    def __init__(self):
        self.statements, self.answering = [], asyncio.Event()
        self.gathering = Gathering(self.find)

    async def find(self, questions):
        self.statements.append(list(questions))
        await self.answering.wait()
        return list(questions)

    async def asked(self, *questions):
        asking = [asyncio.create_task(self.gathering.ask(question)) for question in questions]
        while not any(questions[-1] in statement for statement in self.statements):
            await asyncio.sleep(0)
        return asking


async def test_the_first_asks_at_once_and_those_of_the_same_instant_together():
    store = Slow()
    asking = await store.asked("a", "b", "c")
    store.answering.set()
    assert await asyncio.gather(*asking) == [["a"], ["b", "c"], ["b", "c"]]


async def test_after_a_crowd_the_first_waits_for_the_others():
    store = Slow()
    asking = await store.asked("b", "c", "d")
    store.answering.set()
    await asyncio.gather(*asking)
    assert await asyncio.gather(*map(store.gathering.ask, "ef")) == [["e", "f"], ["e", "f"]]


async def test_nobody_is_answered_by_a_statement_that_began_before_nor_waits_for_it():
    store = Slow()
    asking = [*await store.asked("a", "b"), *await store.asked("b", "c")]
    assert store.statements == [["a"], ["b"], ["b", "c"]]
    store.answering.set()
    await asyncio.gather(*asking)


async def test_who_gives_up_takes_nobodys_answer_away():
    store = Slow()
    first, leaving, staying = await store.asked("a", "b", "c")
    leaving.cancel()
    store.answering.set()
    assert await asyncio.gather(first, staying) == [["a"], ["b", "c"]]


async def together(log, *asked):
    """The facts' versions and the answer of each, when they come while another reads."""
    found = await asyncio.gather(*map(log.together, (Asked([], {}), *asked)), return_exceptions=True)
    return [
        one
        if isinstance(one, Exception)
        else ({name: [r.version for r in rows] for name, rows in one[0].items()}, one[1])
        for one in found[1:]
    ]


async def test_each_gets_the_facts_that_they_asked_for_from_their_own_version_on(log):
    await put(log, noted("abai", 1), noted("auezov", 1), *(row("loan:abai", version) for version in (1, 2, 3)))
    found = await together(log, Asked(["abai"], {"loan:abai": 3}), Asked(["abai", "nobody"], {"loan:abai": 2}))
    assert found == [({"abai": [1], "loan:abai": [3]}, None), ({"abai": [1], "nobody": [], "loan:abai": [2, 3]}, None)]


@pytest.mark.parametrize("others", [0, 1, 2, 3])
async def test_few_are_read_as_many_are(log, others):
    given, names = Answer("clerk", "first", "digest", 200, "{}"), [f"other {n}" for n in range(others)]
    await log.append(Batch((noted("abai", 2), noted("abai", 1), row("loan:abai", 1), row("loan:abai", 2)), (given,)))
    asked = Asked(["abai", "abai", *names], {"loan:abai": 2} | {f"loan:{name}": 1 for name in names}, given[:2])
    rows, answer = await log.together(asked)
    assert {name: [r.version for r in found] for name, found in rows.items() if found} == {
        "abai": [1, 2],
        "loan:abai": [2],
    }
    assert answer == given


async def test_nobody_gets_the_answer_to_their_key_in_anothers_scope(log):
    given = Answer("clerk", "first", "digest", 200, "{}")
    await log.append(Batch((), (given,)))
    keys = ("clerk", "second"), ("head", "first"), ("clerk", "first")
    assert [answer for _, answer in await together(log, *(Asked([], {}, key) for key in keys))] == [None, None, given]


@pytest.mark.parametrize("unaskable", ["a\x00b", "\ud800"], ids=["nul", "half a character"])
async def test_a_question_that_cant_be_asked_fails_alone(log, unaskable):
    await put(log, noted("abai", 1))
    refused, found = await together(log, Asked([unaskable], {}), Asked(["abai"], {}))
    assert isinstance(refused, asyncpg.DataError)
    assert found == ({"abai": [1]}, None)


async def test_each_gets_the_keys_of_their_own_persons_alone(vault):
    persons = [uuid4(), uuid4(), uuid4()]
    await vault.create_all(persons)
    found = await asyncio.gather(*(vault.keys([person]) for person in persons))
    assert [[*keys.persons] for keys in found] == [[person] for person in persons]
