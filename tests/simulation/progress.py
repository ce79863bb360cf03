"""Finds the command that takes a case, a complaint or a payment one step further."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from random import Random

from shared.procedure.kinds import get_service_responsible_for_step_kind
from tests.simulation.moves import Move
from tests.simulation.office import EXPERTS, Json
from tests.simulation.player import Player, needs_confirmation
from tests.simulation.world import KnownCase

FORWARD_COMMANDS = (
    "resume-case", "correct-package", "admit", "bring-documents", "propose-people", "copy-people", "send-materials",
    "conclude", "opine", "name-experts", "pass-on", "file-report", "inquire", "compute-income",
    "sign-contract", "record-signature", "complete-contract", "notify", "pay-list", "grant-service",
    "answer-objections", "announce-vote", "approve-protocol", "sign-protocol", "draw-protocol",
    "discuss", "propose-help", "close-vote", "vote", "score", "close-ranking", "add-item", "call-roll", "convene",
)  # fmt: skip
"""In the order of preference."""
LAST_RESORT_COMMANDS = (
    "replace-expert", "refuse-service", "intend-refusal", "refuse", "close-case", "refuse-instead", "grant-instead",
    "grant-departing",
)  # fmt: skip
ENTERED_ONCE = {
    "opine",
    "discuss",
    "propose-help",
    "vote",
    "score",
    "complete-contract",
    "propose-people",
    "copy-people",
    "answer-objections",
}
"""These stay on offer after they were done."""
OFFICIALS = ("official", "colleague", "substitute")
MEMBERS = ("official", "chair", "deputy", "member")
ACTORS_BY_STEP_KIND = {
    "determine": ("head",),
    "decide": MEMBERS,
    "sign-protocol": MEMBERS,
    "approve-protocol": ("chair", "deputy", "official"),
    "examine": ("institute", *EXPERTS),
    "sign-contract": ("applicant", "official", "institute", "colleague", "substitute"),
}
Step = tuple[Move, Json]


@dataclass
class Progress:
    """`entered` holds the commands of `ENTERED_ONCE` that were tried, and `turns` who was asked last in each step."""

    player: Player
    entered: set[tuple[str, str]] = field(default_factory=set)
    turns: Counter[tuple[str, str]] = field(default_factory=Counter)

    def build_move(self, actor: str, place: str, offers: list[Json], offer: Json) -> Move:
        item = self.player.name_item(offer)
        return Move(offer["name"], actor, place, item, self.player.list_alike(offers, offer["name"], item).index(offer))

    async def vary(self, move: Move, offer: Json, random: Random) -> Step:
        await self.player.load_choices(move, offer["form"])
        return replace(move, enter=self.player.build_variations(random).choose(offer["form"])), offer

    async def find_command(
        self, actor: str, place: str, names: tuple[str, ...], items: Sequence[str] = ()
    ) -> Step | None:
        """Return the first of these commands that the actor can run at this place, for one of the `items` if given."""
        offers = await self.player.world.fetch_offers(actor, place, lambda name: name in names)
        for offer in sorted((o for o in offers if o["name"] in names), key=lambda o: names.index(o["name"])):
            is_wanted = not items or offer["item"] in items
            if is_wanted and not offer["blocked"] and (actor, offer["href"]) not in self.entered:
                if offer["name"] in ENTERED_ONCE or needs_confirmation(offer):
                    self.entered.add((actor, offer["href"]))
                return self.build_move(actor, place, offers, offer), offer
        return None

    async def find_next_step(self, case: KnownCase, names: tuple[str, ...] = FORWARD_COMMANDS) -> Step | None:
        """If nothing is found, the next search tries the commands of `ENTERED_ONCE` again."""
        for opened in (await self.player.world.load(case, "intake")).progress.open_steps:
            kind = opened.step.kind
            service, actors = get_service_responsible_for_step_kind(kind), ACTORS_BY_STEP_KIND.get(kind, OFFICIALS)
            place = f"{'sitting' if actors is MEMBERS else service or 'notification'} {case.name}"
            for _ in actors:
                actor = actors[self.turns[case.name, kind] % len(actors)]
                step = await self.find_command(actor, place, names)
                self.turns[case.name, kind] += not step or kind in ("sign-protocol", "examine")
                if step:
                    return step
        self.entered.clear()
        return None

    async def find_confirmation(self) -> Step | None:
        for actor in (*OFFICIALS[1:], OFFICIALS[0]):
            if step := await self.find_command(actor, "request 1", ("confirm-request",)):
                return step
        return None

    async def find_payment(self) -> Step | None:
        if confirmation := await self.find_confirmation():
            return confirmation
        return await Progress(self.player).find_command("official", "payments", ("draw-pay-list",))
