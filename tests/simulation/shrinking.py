"""Shrinks a history that breaks an invariant, by deleting moves and making the others plainer."""

from collections.abc import Callable
from dataclasses import dataclass, replace

from tests.simulation.history import History, replay
from tests.simulation.moves import Move
from tests.simulation.office import Office


@dataclass
class Shrinker:
    """`history` is the shortest so far that breaks the same invariant as the first."""

    office: Office
    history: History

    async def shrink(self) -> History:
        await self._try([_remove_faults(move) for move in self.history.moves])
        for chain in reversed(self.history.player.world.chains):
            await self._delete(lambda move, chain=chain: chain in (move.name, move.at.partition(" ")[2][:1]))
        for name in sorted({move.do for move in self.history.moves}):
            await self._delete(lambda move, name=name: move.do == name)
        index = len(self.history.moves)
        while (index := min(index, len(self.history.moves)) - 1) >= 0:
            before, move, after = self.history.moves[:index], self.history.moves[index], self.history.moves[index + 1 :]
            plain = replace(_remove_faults(move), enter=move.enter if move.name or not move.at else {})
            if not await self._try([*before, *after]):
                await self._try([*before, plain, *after])
        return self.history

    async def _delete(self, is_unwanted: Callable[[Move], bool]) -> None:
        await self._try([move for move in self.history.moves if not is_unwanted(move)])

    async def _try(self, moves: list[Move]) -> bool:
        if moves == self.history.moves:
            return False
        shorter = await replay(self.office, moves, self.history.stage)
        if (
            is_alike := shorter.violation is not None
            and shorter.violation.invariant == self.history.violation.invariant
        ):
            self.history = shorter
        return is_alike


def _remove_faults(move: Move) -> Move:
    return replace(move, hold=False, lag=0, crash="")
