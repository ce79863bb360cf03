"""Puts each node into a cell of a grid. The flow runs from top to bottom."""

from dataclasses import dataclass

from shared.diagrams.model import BOX_NODE_KINDS, Diagram, Node
from shared.diagrams.order import find_main_path

TEXT_COLUMN_IN_NARROW_LAYOUT = 2
"""In the layout for phones, column 0 holds the main path, column 1 the side branches, and this column only text."""


@dataclass(frozen=True, slots=True)
class Cell:
    """A node's place in the diagram's grid: a row, and the columns from `column` to `last_column`.

    Edges can attach to the top and bottom in the columns `ports`, and to the left side. They can attach to the right
    side only if the cell is one column wide.
    """

    row: int
    column: int
    last_column: int
    ports: tuple[int, ...]


def place_nodes_in_one_column(diagram: Diagram) -> dict[str, Cell]:
    """Give each node of a narrow diagram its own row. Side branches are indented, so the main path can pass them."""
    main_line = find_main_path(diagram.nodes, diagram.edges)
    cells = {}
    for row, node in enumerate(diagram.nodes):
        column, is_box = int(node.code not in main_line), node.kind in BOX_NODE_KINDS
        ports = tuple(range(column, TEXT_COLUMN_IN_NARROW_LAYOUT)) if is_box else (column,)
        cells[node.code] = Cell(row, column, TEXT_COLUMN_IN_NARROW_LAYOUT, ports)
    return cells


def place_nodes_in_lanes(diagram: Diagram) -> dict[str, Cell]:
    """Assign each node of a diagram to a grid cell in the column of its swimlane.

    The node gets the highest row that an edge from the previous node can reach without obstacles.

    An end node stays in the lane that leads to it, so that a refusal never seems to be another actor's.
    """
    columns = {lane.code: column for column, lane in enumerate(diagram.lanes)}
    free_rows = [0] * len(columns)
    cells: dict[str, Cell] = {}
    for node in diagram.nodes:
        sources = [cells[edge.source] for edge in diagram.edges if edge.target == node.code and edge.source in cells]
        before = max(sources, key=lambda cell: cell.row, default=None)
        column = columns[node.lane] if node.lane else sources[0].column
        row = free_rows[column]
        if before:
            way = range(before.column + 1, column + 1) if column > before.column else range(column, before.column)
            row = max(row, before.row, *(free_rows[passed] for passed in way))
            if row == before.row and _must_edge_enter_node_from_above(diagram, node, column - before.column):
                row += 1
            for passed in (*way, before.column):
                free_rows[passed] = max(free_rows[passed], row, before.row + 1)
        free_rows[column] = row + 1
        cells[node.code] = Cell(row, column, column, (column,))
    return cells


def _must_edge_enter_node_from_above(diagram: Diagram, node: Node, direction: int) -> bool:
    """Return whether an arrow must enter the node from above, because an outgoing arrow needs the node's side."""
    lanes = [lane.code for lane in diagram.lanes]
    targets = {edge.target for edge in diagram.edges if edge.source == node.code}
    turns = {
        lanes.index(n.lane) - lanes.index(node.lane)
        for n in diagram.nodes
        if n.code in targets and n.lane and node.lane
    }
    return len(turns) > 1 and any(turn * direction < 0 for turn in turns)
