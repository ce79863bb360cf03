"""Marks that a page puts on a diagram, such as a case's progress or the queue at each action."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal, get_args

from shared.diagrams.model import Node

MarkState = Literal["not-taken", "done", "refused", "stopped", "added", "changed", "current", "bottleneck", "overdue"]
NODE_MARK_STATES: tuple[MarkState, ...] = get_args(MarkState)
"""All states that a mark can have, from the least to the most important."""


@dataclass(frozen=True, slots=True)
class Mark:
    """The progress shown on a diagram's node: a state, and one or two short lines of text, such as a date."""

    state: MarkState | None = None
    notes: tuple[str, ...] = ()


Marks = Mapping[str, Mark]
"""The progress marks of a diagram, by step code or node code. End nodes have the codes `end_1`, `end_2` and so on."""


def select_most_important_progress_mark(node: Node, marks: Marks | None) -> Mark:
    """Return the progress mark to show on a diagram's node: the most important one among the marks of the node's steps.

    If several are equally important, return the last step's.
    """
    found = [marks[code] for code in reversed(node.steps or (node.code,)) if code in marks] if marks else []
    return max(found, key=lambda mark: NODE_MARK_STATES.index(mark.state) if mark.state else -1, default=Mark())
