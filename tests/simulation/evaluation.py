"""Takes one state body's sheet through its stages, and checks that the board agrees with it."""

from collections.abc import AsyncIterator
from random import Random

from tests.simulation.moves import Move
from tests.simulation.office import SCORING, Json
from tests.simulation.progress import Progress
from tests.simulation.violations import require
from tests.simulation.world import World

EVALUATION_PLACE = "evaluation"
MOVES_PER_EVALUATION = 12
WAIT_CHANCE = 0.15
WEIGHT_BY_COMMAND = {
    **dict.fromkeys(("close-reporting", "compute-points", "send-sheet", "answer-objection", "approve-sheet"), 3.0),
    **dict.fromkeys(("record-sheet-delivery", "correct-sheet-delivery", "confirm-sheet-receipt"), 1.0),
    **dict.fromkeys(("object-to-sheet", "agree-to-sheet"), 0.7),
    "take-up-again": 0.2,
}
"""The facts are complete from the start, and no command changes them."""


async def choose_evaluation_moves(progress: Progress, random: Random) -> AsyncIterator[tuple[Move, Json | None]]:
    player = progress.player
    for _ in range(MOVES_PER_EVALUATION):
        if random.random() < WAIT_CHANCE:
            yield Move("wait", enter={"days": random.choice((1, 7, 20))}), None
        usable = []
        for actor in ("evaluator", "evaluated-body"):
            offers = await player.world.fetch_offers(actor, EVALUATION_PLACE, lambda name: name in WEIGHT_BY_COMMAND)
            known = (offer for offer in offers if offer["name"] in WEIGHT_BY_COMMAND and not offer["blocked"])
            usable += [(progress.build_move(actor, EVALUATION_PLACE, offers, offer), offer) for offer in known]
        require(bool(usable), "evaluation-is-stuck", "nobody is offered a command")
        [(move, offer)] = random.choices(usable, [WEIGHT_BY_COMMAND[move.do] for move, _ in usable])
        yield await progress.vary(move, offer, random)


async def check_board_agrees(world: World) -> None:
    office = world.office
    evaluation = await office.find("evaluator", f"{SCORING}/evaluations/{office.evaluation}")
    [body] = (await office.find("evaluator", f"{SCORING}/board"))["bodies"]
    [sheet] = body["sheets"].values()
    for name in ("stage", "version", "delivery"):
        require(sheet[name] == evaluation[name], "board", f"its {name} is {sheet[name]}, not {evaluation[name]}")
    is_delivered = sheet["delivery"] is not None
    require(is_delivered == bool(sheet["due"]), "board", "the deadline must come with the delivery")
    require(is_delivered or sheet["stage"] != "approved", "approved-without-delivery", "the body was never told")
    offers = await world.fetch_offers("evaluator", EVALUATION_PLACE, lambda name: name == "approve-sheet")
    can_approve = any(offer["name"] == "approve-sheet" and not offer["blocked"] for offer in offers)
    require(can_approve == (sheet["awaits"] == "approval"), "board", f"it awaits {sheet['awaits']}")
