"""Excludes applications from a competition and takes that back, and checks each decision against what was entered."""

from dataclasses import dataclass, field
from random import Random
from typing import Any

from shared.contracts.commission import ApplicationDecided, ApplicationScheduled
from tests.simulation.moves import Move
from tests.simulation.violations import require

DETOURS = (("exclude-application",), ("exclude-application", "reinstate-application"), ("reinstate-application",))
DETOUR_CHANCE_BY_COMMAND = {"call-roll": 0.2, "close-ranking": 0.4, "draw-protocol": 0.2}
"""A sitting is short, so the random moves would seldom meet it."""


def choose_exclusion_moves(random: Random, last_command: str, competitors: list[str]) -> list[Move]:
    if last_command not in DETOUR_CHANCE_BY_COMMAND or random.random() >= DETOUR_CHANCE_BY_COMMAND[last_command]:
        return []
    case = random.choice(competitors)
    return [Move(command, at=f"commission {case}", item=case) for command in random.choice(DETOURS)]


@dataclass
class Exclusions:
    ground_by_case: dict[str, str] = field(default_factory=dict)

    def note_command(self, command: str, case: str, body: dict[str, Any]) -> None:
        if command == "exclude-application":
            self.ground_by_case[case] = body["ground"]
        elif command == "reinstate-application":
            self.ground_by_case.pop(case, None)  # A repeated request is accepted, and changes nothing.

    def check_event(self, case: str, event: object) -> None:
        if isinstance(event, ApplicationScheduled):
            self.ground_by_case.pop(case, None)
        elif isinstance(event, ApplicationDecided) and case in self.ground_by_case:
            result = (event.step and event.step.outcome, event.ground, event.place, event.sum)
            is_right = result == ("refused", self.ground_by_case[case], None, None)
            require(is_right, "wrong-exclusion", f"the excluded {case} has {result}")
        elif isinstance(event, ApplicationDecided) and event.call:  # A case from before any call is voted on.
            require(event.place is not None, "wrong-exclusion", f"{case} competes, but has no place")
