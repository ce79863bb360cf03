"""Pays one benefit month after month, with a random event between some of its pay lists."""

from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass
from random import Random

from tests.simulation.model.law import add_months
from tests.simulation.moves import Move
from tests.simulation.office import Json
from tests.simulation.player import needs_confirmation
from tests.simulation.progress import Progress

MONTHS = 4
REPORTS = ("paid", "paid", "paid", "paid", "returned", None)
COLLEAGUE_CHANCE = 0.1
DISTURBANCE_CHANCE = 0.35


@dataclass
class PayRunStory:
    """`disturb` chooses a move in the paid case. Random moves alone would seldom pay a benefit in three months."""

    progress: Progress
    random: Random
    disturb: Callable[[], Awaitable[tuple[Move, Json | None] | None]]

    async def choose_moves(self) -> AsyncIterator[Move]:
        player = self.progress.player
        for _ in range(MONTHS):
            count = len(player.bank.transfers)
            yield Move("draw-pay-list", at="payments", hold=self.random.random() < COLLEAGUE_CHANCE)
            if needs_confirmation(player.sent[-1].offer) and (step := await self.progress.find_confirmation()):
                yield step[0]
            if len(player.bank.transfers) > count and (outcome := self.random.choice(REPORTS)):
                yield Move("bank", nth=len(player.bank.returnable) - 1, enter={"outcome": outcome})
            if self.random.random() < DISTURBANCE_CHANCE and (choice := await self.disturb()):
                yield choice[0]
            today = player.world.today
            yield Move("wait", enter={"days": (add_months(today.replace(day=2), 1) - today).days})
