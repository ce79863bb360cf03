"""Checks that a command followed by its undoing changes no balance and no deadline."""

from dataclasses import replace

from tests.simulation.acts import PROVIDER
from tests.simulation.forms import list_choices
from tests.simulation.moves import Move
from tests.simulation.office import BUDGET_YEARS, COMMISSION, Json
from tests.simulation.player import Player, needs_confirmation
from tests.simulation.violations import require
from tests.simulation.world import World

UNDOING_COMMANDS = {
    "stop-payments": "take-stop-back",
    "tell-circumstance": "lift-circumstance",
    "record-sent-back": "undo-sent-back",
    "record-return": "take-return-back",
    "record-surplus": "take-return-back",
    "record-voluntary-return": "take-return-back",
    "write-off-debt": "undo-write-off",
}
SHARED_INPUTS = ("ground", "number")
BALANCE_FIELDS = ("due", "months", "next", "paid", "stopped", "owed", "returned")


async def play_and_undo(player: Player, move: Move, offer: Json | None) -> bool:
    """An undoing names no day, so it is checked only if the history has nothing else that it could mean."""
    if not player.world.office.system.is_settled:
        offer = None  # The pending events may withdraw it.
    await player.settle()
    is_first = not any(sent.move.do in (*UNDOING_COMMANDS, "send-registry") for sent in player.sent)
    undoing = Move(UNDOING_COMMANDS[move.do], move.by, move.at, hold=move.hold)
    returned = await _list_offered_payments(player, undoing)
    before = await read_balances(player.world)
    if not await player.play(replace(move, lag=0), offer):
        return False
    inputs = {name: value for name, value in move.enter.items() if name in SHARED_INPUTS}
    for payment in await _list_offered_payments(player, undoing) - returned:
        inputs["payment"] = payment
    undoing = replace(undoing, enter=inputs)
    is_exact = (is_first or move.do == "record-return") and not needs_confirmation(player.sent[-1].offer)
    if is_exact and await player.play(undoing) and not needs_confirmation(player.sent[-1].offer):
        after = await read_balances(player.world)
        changes = {name: (value, after[name]) for name, value in before.items() if value != after[name]}
        require(not changes, f"undoing {move.do}", f"it changed {changes}")
    return True


async def _list_offered_payments(player: Player, undoing: Move) -> set[str]:
    offer = await player.find_offer(undoing) if undoing.do == "undo-sent-back" else None
    return set(list_choices(offer["form"]["properties"]["payment"])) if offer else set()


async def read_balances(world: World) -> Json:
    office = world.office
    balances = {str(y): await office.find("official", f"{COMMISSION}/budgets/{PROVIDER}/{y}") for y in BUDGET_YEARS}
    for case in world.cases.values():
        benefit = await office.find("official", f"{COMMISSION}/entitlements/{case.id}") or {}
        balances |= {f"{case.name} {name}": benefit.get(name) for name in BALANCE_FIELDS}
        balances[f"{case.name} deadlines"] = [limit["due"] for limit in (await world.fetch_state(case))["deadlines"]]
    return balances
