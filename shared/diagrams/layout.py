"""Calculates the positions in pixels of a diagram's nodes, edges and text, for SVG, PDF and BPMN.

The wide layout has a column per lane. The narrow one fits a phone: it has one box per row, and each box names its lane.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from math import ceil, sqrt

from shared.diagrams.content import (
    Paragraph,
    TextLine,
    iter_node_paragraphs,
    measure_min_text_width,
    measure_text_block_height,
    shift_text_lines,
    wrap_paragraphs,
)
from shared.diagrams.grid import Cell, place_nodes_in_lanes, place_nodes_in_one_column
from shared.diagrams.marks import Mark, Marks, select_most_important_progress_mark
from shared.diagrams.model import (
    BOX_NODE_KINDS,
    QUESTION_NODE_KINDS,
    START_NODE_KINDS,
    Diagram,
    Edge,
    Lane,
    Node,
    translate,
)
from shared.diagrams.routing import EdgeRouter, GridPoint, route_edges
from shared.diagrams.stacking import OccupiedGridSpan, stack_nodes_and_edges_vertically
from shared.diagrams.text import BOLD_TEXT_STYLE, measure_text_width_px

Point = tuple[float, float]
CornerPointsByEdge = dict[Edge, list[GridPoint]]
NARROW_LAYOUT_WIDTH_PX = 300
NARROW_LAYOUT_SIDE_COLUMN_WIDTH_PX = 44
WIDE_LAYOUT_WIDTH_PX = 880
MIN_COLUMN_PX, MAX_COLUMN_PX = 108, 240
AVERAGE_TEXT_LINE_HEIGHT_PX = 22
"""The average height of a line of text in a box, with padding. It is used to find the width that makes a box square."""
NODE_PADDING_PX = 7
QUESTION_NODE_TIP_WIDTH_PX = 10
"""How far the pointed left and right sides of a question's hexagon stand out."""
SYMBOL_SIZE_PX = 28
LANE_MARGIN_PX = 9
COLUMN_GAP_PX, ROW_GAP_PX, PARALLEL_EDGE_GAP_PX, YES_NO_LABEL_GAP_PX = 24, 22, 10, 42


@dataclass(frozen=True, slots=True)
class Rectangle:
    x: float
    y: float
    width: float
    height: float

    @property
    def right(self) -> float:
        return self.x + self.width

    @property
    def bottom(self) -> float:
        return self.y + self.height


@dataclass(frozen=True, slots=True)
class PlacedNode:
    node: Node
    mark: Mark
    column: int
    bounds: Rectangle
    lines: tuple[TextLine, ...]


@dataclass(frozen=True, slots=True)
class PlacedEdge:
    edge: Edge
    points: tuple[Point, ...]
    label: TextLine | None


@dataclass(frozen=True, slots=True)
class PlacedLane:
    lane: Lane
    bounds: Rectangle
    lines: tuple[TextLine, ...]


@dataclass(frozen=True, slots=True)
class Layout:
    """The geometry of a diagram. The lanes' titles take the first `header_height` pixels."""

    width: float
    height: float
    header_height: float
    lanes: tuple[PlacedLane, ...]
    nodes: tuple[PlacedNode, ...]
    edges: tuple[PlacedEdge, ...]


@dataclass(frozen=True)
class GridColumnWidths:
    """The widths of the columns in a diagram's grid, and of the gaps between them. Gap `i` lies before column `i`."""

    gaps: Sequence[float]
    widths: Sequence[float]
    used_lines: Collection[int]
    tracks: int

    @property
    def total_width(self) -> float:
        return sum(self.gaps) + sum(self.widths)

    def get_column_left_edge(self, column: int) -> float:
        return sum(self.gaps[: column + 1]) + sum(self.widths[:column])

    def get_x_of_grid_line(self, line: int) -> float:
        """Return the x in pixels of a vertical grid line.

        The lines that edges use between two columns are centred in the gap.
        """
        column, track = divmod(line, self.tracks + 1)
        if track == self.tracks:
            return self.get_column_left_edge(column) + self.widths[column] / 2
        used = [other for other in range(line - track, line - track + self.tracks) if other in self.used_lines]
        return (
            self.get_column_left_edge(column)
            - self.gaps[column] / 2
            + (used.index(line) - (len(used) - 1) / 2) * PARALLEL_EDGE_GAP_PX
        )


def lay_out_diagram(diagram: Diagram, marks: Marks | None = None, width: int = WIDE_LAYOUT_WIDTH_PX) -> Layout:
    """Calculate the positions and sizes of a diagram's lanes, nodes and edges.

    A `width` of NARROW_LAYOUT_WIDTH_PX or less gives a single column. A diagram with many lanes may exceed `width`.
    """
    narrow = width <= NARROW_LAYOUT_WIDTH_PX
    cells = place_nodes_in_one_column(diagram) if narrow else place_nodes_in_lanes(diagram)
    router = route_edges(tuple(cells.items()), diagram.edges)
    corners = {edge: _list_route_corners(route) for edge, route in router.routes.items()}
    mark = {node.code: select_most_important_progress_mark(node, marks) for node in diagram.nodes}
    texts = {
        n.code: list(iter_node_paragraphs(diagram, n, mark[n.code], shows_lane_title=narrow)) for n in diagram.nodes
    }
    columns = (
        _size_columns_of_narrow_layout(router, corners)
        if narrow
        else _calculate_lane_widths(diagram, texts, router, corners, width)
    )
    lanes = [] if narrow else _place_lanes(diagram, columns, corners)
    header = max((measure_text_block_height(lane.lines) + 2 * NODE_PADDING_PX for lane in lanes), default=0)
    level = [_size_node_for_its_text(n, mark[n.code], texts[n.code], cells[n.code], columns) for n in diagram.nodes]
    ys, height = stack_nodes_and_edges_vertically(_iter_grid_spans_of_nodes_and_edges(level, router, corners), header)
    nodes = {
        placed.node.code: _move_node_down(placed, ys[router.get_grid_point_of_node(placed.node.code)])
        for placed in level
    }
    edges = [
        _place_edge(diagram, edge, [(columns.get_x_of_grid_line(x), ys[x, y]) for x, y in corners[edge]], nodes, lanes)
        for edge in diagram.edges
    ]
    lanes = [
        PlacedLane(
            p.lane,
            replace(p.bounds, height=height),
            shift_text_lines(p.lines, 0, (header - measure_text_block_height(p.lines)) / 2),
        )
        for p in lanes
    ]
    return Layout(columns.total_width, height, header, tuple(lanes), tuple(nodes.values()), tuple(edges))


def _list_route_corners(route: Sequence[GridPoint]) -> list[GridPoint]:
    bends = [b for a, b, c in zip(route, route[1:], route[2:], strict=False) if a[0] != c[0] and a[1] != c[1]]
    return [route[0], *bends, route[-1]]


def _widen_gaps_between_columns(
    router: EdgeRouter, corners: CornerPointsByEdge, gaps: list[float]
) -> tuple[list[float], set[int]]:
    """Widen the gaps between columns to fit the edges and their "yes" and "no" labels.

    Also return the x positions in the routing grid at which some edge has a corner.
    """
    used = {x for points in corners.values() for x, _ in points}
    step = router.tracks + 1
    tracks = [sum(line in used for line in range(i * step, i * step + router.tracks)) for i in range(len(gaps))]
    gaps = [max(gap, 3 * PARALLEL_EDGE_GAP_PX + 2) if count else gap for gap, count in zip(gaps, tracks, strict=True)]
    taken = {point for route in router.routes.values() for point in route}
    for edge, ((start, y), (bend, _), *_) in corners.items():
        if edge.answer and start != bend:
            index = start // step + (bend > start)
            is_passed = any((index * step + track, y - 1) in taken for track in range(router.tracks))
            gaps[index] = max(
                gaps[index], 2 * YES_NO_LABEL_GAP_PX - PARALLEL_EDGE_GAP_PX if is_passed else YES_NO_LABEL_GAP_PX
            )
    return [gap + max(count - 1, 0) * PARALLEL_EDGE_GAP_PX for gap, count in zip(gaps, tracks, strict=True)], used


def _size_columns_of_narrow_layout(router: EdgeRouter, corners: CornerPointsByEdge) -> GridColumnWidths:
    gaps, used = _widen_gaps_between_columns(router, corners, [2, 0, 0, 2])
    rest = max(
        NARROW_LAYOUT_WIDTH_PX - sum(gaps) - 2 * NARROW_LAYOUT_SIDE_COLUMN_WIDTH_PX,
        MIN_COLUMN_PX - NARROW_LAYOUT_SIDE_COLUMN_WIDTH_PX,
    )
    return GridColumnWidths(
        gaps, [NARROW_LAYOUT_SIDE_COLUMN_WIDTH_PX, NARROW_LAYOUT_SIDE_COLUMN_WIDTH_PX, rest], used, router.tracks
    )


def _calculate_lane_widths(
    diagram: Diagram, texts: dict[str, list[Paragraph]], router: EdgeRouter, corners: CornerPointsByEdge, width: int
) -> GridColumnWidths:
    """Return the widths of the lanes.

    Each fits its longest word and fullest box, and spare width goes to those with most text.
    """
    count = len(diagram.lanes)
    gaps, used = _widen_gaps_between_columns(
        router, corners, [LANE_MARGIN_PX, *[COLUMN_GAP_PX] * (count - 1), LANE_MARGIN_PX]
    )
    needs = [
        max(MIN_COLUMN_PX, measure_min_text_width([Paragraph(lane.title, BOLD_TEXT_STYLE)])) for lane in diagram.lanes
    ]
    lengths = [1.0] * count
    for node in diagram.nodes:
        column = router.cells[node.code].column
        needs[column] = max(needs[column], measure_min_text_width(texts[node.code]) + 2 * _get_node_padding(node))
        lengths[column] = max(lengths[column], sum(measure_text_width_px(p.text, p.style) for p in texts[node.code]))
    squares = [sqrt(length * AVERAGE_TEXT_LINE_HEIGHT_PX) for length in lengths]
    sizes = [min(2 * ceil(max(pair) / 2), MAX_COLUMN_PX) for pair in zip(needs, squares, strict=True)]
    for _ in range(int(width - sum(sizes) - sum(gaps)) // 2):
        if growing := [column for column in range(count) if sizes[column] < MAX_COLUMN_PX]:
            sizes[max(growing, key=lambda column: lengths[column] / sizes[column] ** 3)] += 2
    return GridColumnWidths(gaps, sizes, used, router.tracks)


def _iter_grid_spans_of_nodes_and_edges(
    nodes: Sequence[PlacedNode], router: EdgeRouter, corners: CornerPointsByEdge
) -> Iterator[OccupiedGridSpan]:
    """Yield the space that each node and each horizontal edge segment needs, for stacking them vertically."""
    answers_below = {edge.source for edge, (start, bend, *_) in corners.items() if edge.answer and start[0] == bend[0]}
    for placed in nodes:
        code = placed.node.code
        (left, y), right = (
            router.get_grid_point_of_node(code),
            router.get_grid_line_through_cell(router.cells[code].last_column),
        )
        above = -min([placed.bounds.y, *(line.y for line in placed.lines)])
        below = max([placed.bounds.bottom, *(line.bottom for line in placed.lines)])
        room_for_answer = PARALLEL_EDGE_GAP_PX if code in answers_below else 0
        yield OccupiedGridSpan(y, left, right, above + ROW_GAP_PX / 2, below + ROW_GAP_PX / 2 + room_for_answer)
    for edge, points in corners.items():
        for number, ((x1, y1), (x2, y2)) in enumerate(pairwise(points)):
            if y1 == y2:
                above = ROW_GAP_PX if edge.answer and not number else NODE_PADDING_PX
                yield OccupiedGridSpan(y1, min(x1, x2), max(x1, x2), above, NODE_PADDING_PX)


def _place_lanes(diagram: Diagram, columns: GridColumnWidths, corners: CornerPointsByEdge) -> list[PlacedLane]:
    """Return the diagram's swimlanes with their titles and horizontal positions. Their height is set later.

    A border lies at one side of the gap between two columns, so that it crosses no "yes" or "no" label.
    """
    answers_left = {a[0] // (columns.tracks + 1) for edge, (a, b, *_) in corners.items() if edge.answer and b[0] < a[0]}
    borders = [0.0]
    for i in range(1, len(diagram.lanes)):
        borders.append(
            columns.get_column_left_edge(i)
            - (columns.gaps[i] - LANE_MARGIN_PX if i in answers_left else LANE_MARGIN_PX)
        )
    borders.append(columns.total_width)
    lanes = []
    for lane, left, right in zip(diagram.lanes, borders, borders[1:], strict=False):
        lines = wrap_paragraphs(
            [Paragraph(lane.title, BOLD_TEXT_STYLE)], right - left - 2 * NODE_PADDING_PX, is_centred=True
        )
        lanes.append(
            PlacedLane(lane, Rectangle(left, 0, right - left, 0), shift_text_lines(lines, left + NODE_PADDING_PX, 0))
        )
    return lanes


def _get_node_padding(node: Node) -> int:
    return (
        (NODE_PADDING_PX + QUESTION_NODE_TIP_WIDTH_PX // 2 * (node.kind in QUESTION_NODE_KINDS))
        if node.kind in BOX_NODE_KINDS
        else 0
    )


def _size_node_for_its_text(
    node: Node, mark: Mark, text: Sequence[Paragraph], cell: Cell, columns: GridColumnWidths
) -> PlacedNode:
    """Calculate a node's size and wrap its text, with the middle of its row at y = 0."""
    left = columns.get_column_left_edge(cell.column)
    width = columns.get_column_left_edge(cell.last_column) + columns.widths[cell.last_column] - left
    if node.kind in BOX_NODE_KINDS:
        padding = _get_node_padding(node)
        lines = wrap_paragraphs(text, width - 2 * padding, is_centred=node.kind in QUESTION_NODE_KINDS)
        height = 2 * ceil(measure_text_block_height(lines) / 2) + 2 * NODE_PADDING_PX
        bounds = Rectangle(left, -height / 2, width, height)
        return PlacedNode(
            node, mark, cell.column, bounds, shift_text_lines(lines, left + padding, bounds.y + NODE_PADDING_PX)
        )
    bounds = Rectangle(
        left + columns.widths[cell.column] / 2 - SYMBOL_SIZE_PX / 2, -SYMBOL_SIZE_PX / 2, SYMBOL_SIZE_PX, SYMBOL_SIZE_PX
    )
    if cell.last_column > cell.column:
        x = bounds.right + NODE_PADDING_PX
        lines = wrap_paragraphs(text, left + width - x)
        y = -measure_text_block_height(lines) / 2
    else:
        x, lines = left, wrap_paragraphs(text, width, is_centred=True)
        y = bounds.y - measure_text_block_height(lines) - 3 if node.kind in START_NODE_KINDS else bounds.bottom + 3
    return PlacedNode(node, mark, cell.column, bounds, shift_text_lines(lines, x, y))


def _move_node_down(placed: PlacedNode, y: float) -> PlacedNode:
    return replace(
        placed, bounds=replace(placed.bounds, y=placed.bounds.y + y), lines=shift_text_lines(placed.lines, 0, y)
    )


def _place_edge(
    diagram: Diagram, edge: Edge, points: list[Point], nodes: dict[str, PlacedNode], lanes: Sequence[PlacedLane]
) -> PlacedEdge:
    """Shorten an edge's route to the borders of its two nodes, and put its "yes" or "no" label next to its start."""
    start = _find_point_on_node_border(nodes[edge.source].bounds, points[0], points[1])
    end = _find_point_on_node_border(nodes[edge.target].bounds, points[-1], points[-2])
    label = None
    if edge.answer:
        text = translate(edge.answer, diagram.language)
        (x, y), width = start, measure_text_width_px(text, BOLD_TEXT_STYLE)
        if points[1][0] == x:
            label = TextLine(text, BOLD_TEXT_STYLE, x + 6, y + 2, width)
        elif points[1][0] < x:
            label = TextLine(text, BOLD_TEXT_STYLE, x - 3 - width, y - 20, width)
        else:
            border = next((lane.bounds.x for lane in lanes if x < lane.bounds.x < x + width), x)
            label = TextLine(text, BOLD_TEXT_STYLE, border + 2, y - 20, width)
    return PlacedEdge(edge, (start, *points[1:-1], end), label)


def _find_point_on_node_border(bounds: Rectangle, inside: Point, outside: Point) -> Point:
    if inside[0] == outside[0]:
        return inside[0], bounds.bottom if outside[1] > inside[1] else bounds.y
    return bounds.right if outside[0] > inside[0] else bounds.x, inside[1]
