"""Gives every node, edge and line of text its place in pixels. All formats are written from this geometry.

The wide layout has a column per lane. The narrow one fits a phone: it has one box per row, and each names its lane.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from math import ceil

from shared.diagrams.content import (
    Paragraph,
    TextLine,
    list_paragraphs,
    measure_height,
    measure_least_width,
    move_lines,
    set_paragraphs,
)
from shared.diagrams.grid import Cell, place_in_lanes, place_in_one_column
from shared.diagrams.marks import Mark, Marks, select_mark
from shared.diagrams.model import BOX_KINDS, QUESTION_KINDS, START_KINDS, Diagram, Edge, Lane, Node, translate
from shared.diagrams.routing import GridPoint, Router, route_edges
from shared.diagrams.text import STRONG, measure_text

Point = tuple[float, float]
NARROW_WIDTH_PX = 300
NARROW_LINE_COLUMN_PX = 44
WIDE_TARGET_WIDTH_PX = 800
MIN_COLUMN_PX, MAX_COLUMN_PX = 124, 220
PADDING_PX = 7
QUESTION_TIP_PX = 10
"""How far the pointed sides of a question stand out."""
SYMBOL_PX = 28
COLUMN_GAP_PX, ROW_GAP_PX, TRACK_GAP_PX, ANSWER_GAP_PX = 20, 22, 10, 40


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
class Axis:
    """Turns the columns or the rows of the grid into pixels. Gap `i` lies before column or row `i`."""

    gaps: Sequence[float]
    sizes: Sequence[float]
    middles: Sequence[float]
    used_lines: Collection[int]
    tracks: int
    origin: float = 0

    @property
    def length(self) -> float:
        return self.origin + sum(self.gaps) + sum(self.sizes)

    def get_start(self, index: int) -> float:
        return self.origin + sum(self.gaps[: index + 1]) + sum(self.sizes[:index])

    def locate_line(self, line: int) -> float:
        """Return a grid line's position. The tracks in use share their gap evenly."""
        index, track = divmod(line, self.tracks + 1)
        if track == self.tracks:
            return self.get_start(index) + self.middles[index]
        used = [other for other in range(line - track, line - track + self.tracks) if other in self.used_lines]
        return self.get_start(index) - self.gaps[index] / 2 + (used.index(line) - (len(used) - 1) / 2) * TRACK_GAP_PX


def lay_out_diagram(diagram: Diagram, marks: Marks | None = None, *, narrow: bool = False) -> Layout:
    cells = place_in_one_column(diagram) if narrow else place_in_lanes(diagram)
    router = route_edges(cells, diagram.edges)
    corners = {edge: _list_corners(route) for edge, route in router.routes.items()}
    mark = {node.code: select_mark(node, marks) for node in diagram.nodes}
    texts = {n.code: list(list_paragraphs(diagram, n, mark[n.code], names_lane=narrow)) for n in diagram.nodes}
    columns = _size_narrow_columns(router, corners) if narrow else _size_lanes(diagram, texts, router, corners)
    lanes = [] if narrow else _title_lanes(diagram, columns)
    header = max((measure_height(lane.lines) + 2 * PADDING_PX for lane in lanes), default=0)
    level = [_shape_node(n, mark[n.code], texts[n.code], cells[n.code], columns) for n in diagram.nodes]
    rows = _size_rows(level, router, corners, header)
    nodes = {n.node.code: _move_down(n, rows.locate_line(router.get_line(cells[n.node.code].row))) for n in level}
    edges = [
        _place_edge(diagram, edge, [(columns.locate_line(x), rows.locate_line(y)) for x, y in corners[edge]], nodes)
        for edge in diagram.edges
    ]
    lanes = [
        PlacedLane(
            lane.lane,
            replace(lane.bounds, height=rows.length),
            move_lines(lane.lines, 0, (header - measure_height(lane.lines)) / 2),
        )
        for lane in lanes
    ]
    return Layout(columns.length, rows.length, header, tuple(lanes), tuple(nodes.values()), tuple(edges))


def _list_corners(route: Sequence[GridPoint]) -> list[GridPoint]:
    bends = [b for a, b, c in zip(route, route[1:], route[2:], strict=False) if a[0] != c[0] and a[1] != c[1]]
    return [route[0], *bends, route[-1]]


def _size_gaps(
    router: Router, corners: dict[Edge, list[GridPoint]], axis: int, gaps: list[float]
) -> tuple[list[float], set[int]]:
    """Widen the gaps of one axis (0 for x, 1 for y) for the tracks in use and for answers. Also return the used lines."""
    used = {point[axis] for points in corners.values() for point in points}
    step = router.tracks + 1
    tracks = [sum(line in used for line in range(i * step, i * step + router.tracks)) for i in range(len(gaps))]
    gaps = [max(gap, 3 * TRACK_GAP_PX - 2) if count else gap for gap, count in zip(gaps, tracks, strict=True)]
    for edge, (start, bend, *_) in corners.items():
        if edge.answer and start[axis] != bend[axis]:
            index = start[axis] // step + (bend[axis] > start[axis])
            room = ANSWER_GAP_PX - (TRACK_GAP_PX if axis else 0)
            gaps[index] = max(gaps[index], 2 * room - TRACK_GAP_PX if tracks[index] else room)
    return [gap + max(count - 1, 0) * TRACK_GAP_PX for gap, count in zip(gaps, tracks, strict=True)], used


def _size_narrow_columns(router: Router, corners: dict[Edge, list[GridPoint]]) -> Axis:
    gaps, used = _size_gaps(router, corners, 0, [2, 0, 0, 2])
    rest = max(NARROW_WIDTH_PX - sum(gaps) - 2 * NARROW_LINE_COLUMN_PX, MIN_COLUMN_PX - NARROW_LINE_COLUMN_PX)
    sizes = [NARROW_LINE_COLUMN_PX, NARROW_LINE_COLUMN_PX, rest]
    return Axis(gaps, sizes, [size / 2 for size in sizes], used, router.tracks)


def _size_lanes(
    diagram: Diagram, texts: dict[str, list[Paragraph]], router: Router, corners: dict[Edge, list[GridPoint]]
) -> Axis:
    """Share the page's width among the lanes, and widen a lane whose longest word needs it."""
    count = len(diagram.lanes)
    gaps, used = _size_gaps(router, corners, 0, [COLUMN_GAP_PX / 2, *[COLUMN_GAP_PX] * (count - 1), COLUMN_GAP_PX / 2])
    share = max((WIDE_TARGET_WIDTH_PX - sum(gaps)) / count, MIN_COLUMN_PX)
    needs = [max(share, measure_least_width([Paragraph(lane.title, STRONG)])) for lane in diagram.lanes]
    for node in diagram.nodes:
        column = router.cells[node.code].column
        needs[column] = max(needs[column], measure_least_width(texts[node.code]) + 2 * _get_padding(node))
    sizes = [min(2 * ceil(need / 2), MAX_COLUMN_PX) for need in needs]
    return Axis(gaps, sizes, [size / 2 for size in sizes], used, router.tracks)


def _size_rows(nodes: Sequence[PlacedNode], router: Router, corners: dict[Edge, list[GridPoint]], top: float) -> Axis:
    count = max(cell.row for cell in router.cells.values()) + 1
    above, below = [0.0] * count, [0.0] * count
    for placed in nodes:
        row = router.cells[placed.node.code].row
        above[row] = max(above[row], -placed.bounds.y, *(-line.y for line in placed.lines))
        below[row] = max(below[row], placed.bounds.bottom, *(line.bottom for line in placed.lines))
    gaps, used = _size_gaps(router, corners, 1, [TRACK_GAP_PX, *[ROW_GAP_PX] * (count - 1), TRACK_GAP_PX])
    sizes = [a + b for a, b in zip(above, below, strict=True)]
    return Axis(gaps, sizes, above, used, router.tracks, top)


def _title_lanes(diagram: Diagram, columns: Axis) -> list[PlacedLane]:
    """Return the lanes without their height. A border lies near the next lane's boxes, off the tracks of its gap."""
    borders = [0, *(columns.get_start(i) - COLUMN_GAP_PX / 2 + 2 for i in range(1, len(diagram.lanes))), columns.length]
    lanes = []
    for lane, left, right in zip(diagram.lanes, borders, borders[1:], strict=False):
        lines = set_paragraphs([Paragraph(lane.title, STRONG)], right - left - 2 * PADDING_PX, is_centred=True)
        lanes.append(PlacedLane(lane, Rectangle(left, 0, right - left, 0), move_lines(lines, left + PADDING_PX, 0)))
    return lanes


def _get_padding(node: Node) -> int:
    return (PADDING_PX + QUESTION_TIP_PX // 2 * (node.kind in QUESTION_KINDS)) if node.kind in BOX_KINDS else 0


def _shape_node(node: Node, mark: Mark, text: Sequence[Paragraph], cell: Cell, columns: Axis) -> PlacedNode:
    """Size a node and set its text, with the middle of its row at y = 0."""
    left = columns.get_start(cell.column)
    width = columns.get_start(cell.last_column) + columns.sizes[cell.last_column] - left
    if node.kind in BOX_KINDS:
        padding = _get_padding(node)
        lines = set_paragraphs(text, width - 2 * padding, is_centred=node.kind in QUESTION_KINDS)
        height = 2 * ceil(measure_height(lines) / 2) + 2 * PADDING_PX
        bounds = Rectangle(left, -height / 2, width, height)
        return PlacedNode(node, mark, cell.column, bounds, move_lines(lines, left + padding, bounds.y + PADDING_PX))
    bounds = Rectangle(left + columns.middles[cell.column] - SYMBOL_PX / 2, -SYMBOL_PX / 2, SYMBOL_PX, SYMBOL_PX)
    if cell.last_column > cell.column:
        x = bounds.right + PADDING_PX
        lines = set_paragraphs(text, left + width - x)
        y = -measure_height(lines) / 2
    else:
        x, lines = left, set_paragraphs(text, width, is_centred=True)
        y = bounds.y - measure_height(lines) - 3 if node.kind in START_KINDS else bounds.bottom + 3
    return PlacedNode(node, mark, cell.column, bounds, move_lines(lines, x, y))


def _move_down(placed: PlacedNode, y: float) -> PlacedNode:
    return replace(placed, bounds=replace(placed.bounds, y=placed.bounds.y + y), lines=move_lines(placed.lines, 0, y))


def _place_edge(diagram: Diagram, edge: Edge, points: list[Point], nodes: dict[str, PlacedNode]) -> PlacedEdge:
    """Cut the route at the borders of its nodes, and put the answer next to where it leaves the question."""
    start = _find_border_point(nodes[edge.source].bounds, points[0], points[1])
    end = _find_border_point(nodes[edge.target].bounds, points[-1], points[-2])
    label = None
    if edge.answer:
        text = translate(edge.answer, diagram.language)
        (x, y), width = start, measure_text(text, STRONG)
        if points[1][0] == x:
            label = TextLine(text, STRONG, x + 6, y + 2, width)
        else:
            label = TextLine(text, STRONG, x + 3 if points[1][0] > x else x - 3 - width, y - 20, width)
    return PlacedEdge(edge, (start, *points[1:-1], end), label)


def _find_border_point(bounds: Rectangle, inside: Point, outside: Point) -> Point:
    if inside[0] == outside[0]:
        return inside[0], bounds.bottom if outside[1] > inside[1] else bounds.y
    return bounds.right if outside[0] > inside[0] else bounds.x, inside[1]
