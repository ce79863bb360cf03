"""Plays a history from a seed or from its moves, and shrinks one that breaks an invariant."""

from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, field, replace

from tests.simulation.bank import Bank
from tests.simulation.invariants import audit
from tests.simulation.moves import Move
from tests.simulation.office import Office
from tests.simulation.player import Player
from tests.simulation.scheduler import Choice, Scheduler
from tests.simulation.violations import Violation
from tests.simulation.world import World

COMMANDS_PER_HISTORY = 40
MOVES_PER_AUDIT = 6


@dataclass
class History:
    """`moves` are those that happened, and the one that broke an invariant."""

    player: Player
    moves: list[Move] = field(default_factory=list)
    violation: Violation | None = None

    async def play(self, choices: AsyncIterator[Choice]) -> "History":
        try:
            async for move, offer in choices:
                self.moves.append(move)
                if not await self.player.play(move, offer):
                    self.moves.pop()
                elif self._is_audit_due(move) and self.player.world.office.system.is_settled:
                    await audit(self.player)
            await audit(self.player)
        except Violation as violation:
            self.violation = violation
        return self

    def _is_audit_due(self, move: Move) -> bool:
        return move.at.startswith(("benefit", "payments", "request")) or len(self.moves) % MOVES_PER_AUDIT == 0


async def _begin_history(office: Office) -> History:
    await office.restore_state()
    world = World(office)
    return History(Player(world, Bank(world)))


async def play_seed(office: Office, seed: int, commands: int = COMMANDS_PER_HISTORY) -> History:
    history = await _begin_history(office)
    return await history.play(Scheduler(history.player, seed, commands).choose_moves())


async def replay(office: Office, moves: list[Move]) -> History:
    """A move that is not offered or is refused is left out of the result."""

    async def choose() -> AsyncIterator[Choice]:
        for move in moves:
            yield move, None

    return await (await _begin_history(office)).play(choose())


async def shrink(office: Office, history: History) -> History:
    """Return a history with fewer and plainer moves that breaks the same invariant."""

    async def try_moves(moves: list[Move]) -> bool:
        nonlocal history
        shorter = await replay(office, moves)
        if is_alike := shorter.violation is not None and shorter.violation.invariant == invariant:
            history = shorter
        return is_alike

    invariant = history.violation.invariant
    await try_moves([replace(move, lag=0, crash="") for move in history.moves])
    for name in sorted({move.do for move in history.moves}):
        await try_moves([move for move in history.moves if move.do != name])
    for size in (4, 1):
        end = len(history.moves)
        while end > 0:
            await try_moves([*history.moves[: max(end - size, 0)], *history.moves[end:]])
            end = min(end - size, len(history.moves))
    for index in range(len(history.moves)):
        for plainer in _list_plainer_moves(history.moves[index]) if index < len(history.moves) else ():
            if await try_moves([*history.moves[:index], plainer, *history.moves[index + 1 :]]):
                break
    return history


def _list_plainer_moves(move: Move) -> Iterator[Move]:
    if move.at and move.enter and move.do != "register":
        yield replace(move, enter={}, lag=0, crash="")
    if move.lag or move.crash:
        yield replace(move, lag=0, crash="")
