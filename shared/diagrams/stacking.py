"""Moves a diagram's nodes and edges as far up as they can go, so that one tall box does not stretch its whole row."""

from collections.abc import Iterable
from dataclasses import dataclass

from shared.diagrams.routing import GridPoint


@dataclass(frozen=True, slots=True)
class OccupiedGridSpan:
    """The space that a diagram's node or horizontal edge segment takes on the grid line `y`, from `left` to `right`.

    `above` and `below` are the pixels that it needs on each side of that line, including its distance from others.
    """

    y: int
    left: int
    right: int
    above: float
    below: float


def stack_nodes_and_edges_vertically(
    blocks: Iterable[OccupiedGridSpan], top: float
) -> tuple[dict[GridPoint, float], float]:
    """Stack a diagram's nodes and horizontal edge pieces from top to bottom without overlaps.

    Return the y in pixels of each grid point that a block covers, and the y of the bottom of the lowest block.

    Blocks that touch move together, and none passes another, so the diagram's edges keep their corners and crossings.
    """
    runs: list[list[OccupiedGridSpan]] = []
    for block in sorted(blocks, key=lambda block: (block.y, block.left)):
        if runs and runs[-1][0].y == block.y and block.left <= max(other.right for other in runs[-1]):
            runs[-1].append(block)
        else:
            runs.append([block])
    floors: dict[int, float] = {}
    heights: dict[GridPoint, float] = {}
    for run in runs:
        covered = [(x, block) for block in run for x in range(block.left, block.right + 1)]
        y = max(floors.get(x, top) + block.above for x, block in covered)
        for x, block in covered:
            heights[x, block.y] = y
            floors[x] = max(floors.get(x, top), y + block.below)
    return heights, max(floors.values())
