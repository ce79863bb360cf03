"""Plays a history from a seed or from its moves."""

from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from pathlib import Path

from tests.simulation.bank import Bank
from tests.simulation.ending import Ending
from tests.simulation.evaluation import EVALUATION_PLACE, check_board_agrees
from tests.simulation.facts import Reporter
from tests.simulation.inspection import inspect_installation
from tests.simulation.invariants import audit, check_offers
from tests.simulation.moves import Move, format_history, parse_history
from tests.simulation.office import Office
from tests.simulation.player import Player
from tests.simulation.restoring import check_restored_copy
from tests.simulation.scheduler import Choice, Scheduler
from tests.simulation.undoing import play_and_undo
from tests.simulation.violations import Violation
from tests.simulation.world import World

HISTORIES = Path(__file__).with_name("histories")
COMMANDS_PER_HISTORY = 40
MOVES_PER_AUDIT = 10
SEEDS_PER_INSPECTION = 8
SEEDS_PER_RESTORE = 50
MONEY_PLACES = ("benefit", "payments", "request")
MONEY_MOVES = ("recalculate-benefit", "undo-reduction", "figure", "mci", "demand-repayment", "withdraw-demand")


@dataclass
class History:
    """`moves` are those that happened, and the one that broke an invariant. The moves of the ending are not among them.

    `stage` is how far the checks got: `moves`, `ending`, `inspection` or `restore`.
    """

    player: Player
    moves: list[Move] = field(default_factory=list)
    violation: Violation | None = None
    stage: str = "moves"

    async def play(self, choices: AsyncIterator[Choice], last_stage: str) -> History:
        system = self.player.world.office.system
        system.typesets_documents = last_stage in ("inspection", "restore")
        try:
            await self._make_moves(choices)
            if last_stage != "moves":
                self.stage = "ending"
                await Ending(self.player).finish()
            if last_stage in ("inspection", "restore"):
                self.stage = "inspection"
                await inspect_installation(self.player.world)
            if last_stage == "restore":
                self.stage = "restore"
                await check_restored_copy(self.player.world)
        except Violation as violation:
            self.violation = violation
        finally:
            system.typesets_documents = True
        return self

    async def _make_moves(self, choices: AsyncIterator[Choice]) -> None:
        async for move, offer in choices:
            self.moves.append(move)
            if not await (play_and_undo(self.player, move, offer) if move.undo else self.player.play(move, offer)):
                self.moves.pop()
            elif move.at == EVALUATION_PLACE:
                if self.player.world.office.system.is_settled:
                    await check_board_agrees(self.player.world)
            elif move.at.startswith(MONEY_PLACES) or move.do in MONEY_MOVES or len(self.moves) % MOVES_PER_AUDIT == 0:
                await self._audit_if_settled()
        await audit(self.player)
        await check_offers(self.player)

    async def _audit_if_settled(self) -> None:
        if self.player.world.office.system.is_settled:
            await audit(self.player)


async def _begin_history(office: Office) -> History:
    await office.restore_state()
    world = World(office)
    return History(Player(world, Bank(world), Reporter(world)))


async def play_seed(office: Office, seed: int, commands: int = COMMANDS_PER_HISTORY) -> History:
    history = await _begin_history(office)
    last_stage = "ending" if seed % SEEDS_PER_INSPECTION else "inspection"
    if seed % SEEDS_PER_RESTORE == 0:
        last_stage = "restore"
    return await history.play(Scheduler(history.player, seed, commands).choose_moves(), last_stage)


async def replay(office: Office, moves: list[Move], last_stage: str = "inspection") -> History:
    """A move that is not offered or is refused is left out of the result."""

    async def choose() -> AsyncIterator[Choice]:
        for move in moves:
            yield move, None

    return await (await _begin_history(office)).play(choose(), last_stage)


def load_history(name: str) -> list[Move]:
    return parse_history((HISTORIES / f"{name}.yaml").read_text())


def assert_invariants_held(history: History) -> None:
    assert history.violation is None, f"{history.violation}\n{format_history(history.moves)}"
