"""Under load many commands ask at the same instant, and a statement costs more than what it brings: they share one."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from typing import Generic, TypeVar

from asyncpg import DataError

Question = TypeVar("Question")
Found = TypeVar("Found")


class Gathering(Generic[Question, Found]):
    """`find` answers several questions by one statement; each who asked picks their own from what it found.

    Whoever is alone asks at once, unless several came the last time: those who committed together go on together. Nobody
    waits for a statement that began before they asked, so nothing is seen late."""

    def __init__(self, find: Callable[[Sequence[Question]], Awaitable[Found]]) -> None:
        self._find = find
        self._asking, self._crowded = 0, False
        self._questions: list[Question] = []
        self._next: asyncio.Task[Found] | None = None

    async def ask(self, question: Question) -> Found:
        self._asking += 1
        others = self._asking > 1 or self._crowded
        try:
            return await (self._with_others(question) if others else self._find([question]))
        finally:
            self._asking -= 1

    async def _with_others(self, question: Question) -> Found:
        self._questions.append(question)
        self._next = self._next or asyncio.create_task(self._all())
        try:
            return await asyncio.shield(self._next)
        except DataError:  # perhaps in somebody else's question
            return await self._find([question])

    async def _all(self) -> Found:
        questions, self._questions, self._next = self._questions, [], None
        self._crowded = len(questions) > 1
        return await self._find(questions)
