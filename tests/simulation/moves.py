"""A history is a list of moves. It names cases, people and days instead of ids, so it still plays if a move is deleted."""

from dataclasses import asdict, dataclass, field
from typing import Any

import yaml

MAX_LINE_LENGTH = 1000
DECIDING_COMMANDS = (
    "grant-service", "grant-departing", "grant-instead",
    "intend-refusal", "intend-refusal-departing", "refuse-service", "refuse-departing", "refuse-instead",
    "recalculate-benefit", "recalculate-list", "undo-reduction", "keep-benefit", "keep-refusal", "apply-corrected-figures",
)  # fmt: skip


@dataclass(frozen=True)
class Move:
    """A command, or one of the other things that can happen: `wait`, `edition`, `calendar`, `bank`, `repeat`,
    `figure`, `mci`, `take-over`, `spend`, `mail` or `cabinet`.

    - `do`: the command's name in `GET …/commands`.
    - `by`: by default the head decides, and the official does all other work.
    - `at`: the place that offers it, such as `intake A` or `payments`. See `World.find_place`.
    - `item` and `nth`: which of several offers with this name is meant.
    - `enter`: the inputs that differ from the plain ones, by their dotted path in the form.
    - `name`: the name of the case that the command registers.
    - `hold`: leave what waits for a second official in the queue. Otherwise it is confirmed at once.
    - `lag`: a seed. Only some events are delivered afterwards, in an order that the seed chooses.
    - `crash`: the failpoint at which the next arrival crashes.
    - `undo`: undo the command at once, and check that this restores all balances and deadlines.
    """

    do: str
    by: str = ""
    at: str = ""
    item: str = ""
    nth: int = 0
    enter: dict[str, Any] = field(default_factory=dict)
    name: str = ""
    hold: bool = False
    lag: int = 0
    crash: str = ""
    undo: bool = False

    def __post_init__(self) -> None:
        is_decision = self.do in DECIDING_COMMANDS and not self.at.startswith("intake")
        object.__setattr__(self, "by", self.by or ("head" if is_decision else "official"))


def _describe_move(move: Move) -> dict[str, Any]:
    plain = asdict(Move(move.do, at=move.at)) | {"do": "", "at": ""}
    return {name: value for name, value in asdict(move).items() if value != plain[name]}


def format_history(moves: list[Move]) -> str:
    """Return YAML with one line per move."""
    fields = map(_describe_move, moves)
    return "".join(
        f"- {yaml.safe_dump(move, default_flow_style=True, sort_keys=False, width=MAX_LINE_LENGTH)}" for move in fields
    )


def parse_history(text: str) -> list[Move]:
    return [Move(**fields) for fields in yaml.safe_load(text)]
