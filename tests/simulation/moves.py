"""A history is a list of moves. It names cases, people and days instead of ids, so it still plays if a move is deleted."""

from dataclasses import asdict, dataclass, field
from typing import Any

import yaml

MAX_LINE_LENGTH = 1000


@dataclass(frozen=True)
class Move:
    """A command, or one of the other things that can happen: `wait`, `policy`, `edition`, `calendar`, `bank`, `repeat`,
    `figure`, `mci`, `take-over`, `spend`, `mail` or `cabinet`.

    - `do`: the command's name in `GET …/commands`.
    - `at`: the place that offers it, such as `intake A` or `payments`. See `World.find_place`.
    - `item` and `nth`: which of several offers with this name is meant.
    - `enter`: the inputs that differ from the plain ones, by their dotted path in the form.
    - `name`: the name of the case that the command registers.
    - `lag`: a seed. Only some events are delivered afterwards, in an order that the seed chooses.
    - `crash`: the failpoint at which the next arrival crashes.
    - `undo`: undo the command at once, and check that this restores all balances and deadlines.
    """

    do: str
    by: str = "official"
    at: str = ""
    item: str = ""
    nth: int = 0
    enter: dict[str, Any] = field(default_factory=dict)
    name: str = ""
    lag: int = 0
    crash: str = ""
    undo: bool = False


def format_history(moves: list[Move]) -> str:
    """Return YAML with one line per move."""
    plain = asdict(Move(""))
    fields = ({name: value for name, value in asdict(move).items() if value != plain[name]} for move in moves)
    return "".join(
        f"- {yaml.safe_dump(move, default_flow_style=True, sort_keys=False, width=MAX_LINE_LENGTH)}" for move in fields
    )


def parse_history(text: str) -> list[Move]:
    return [Move(**fields) for fields in yaml.safe_load(text)]
