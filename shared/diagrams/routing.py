"""Routes each edge of a diagram along a grid, with right angles, avoiding the nodes and the other edges.

Lines run through the middles of rows and columns, and along tracks in the gaps between them. With `tracks` tracks per
gap, the middle of column `c` is grid line `c * (tracks + 1) + tracks`, and likewise for rows.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from heapq import heappop, heappush
from itertools import pairwise, product

from shared.diagrams.grid import Cell
from shared.diagrams.model import Edge

GridPoint = tuple[int, int]
DOWN, RIGHT, LEFT, UP = DIRECTIONS = ((0, 1), (1, 0), (-1, 0), (0, -1))
EDGE_BEND_COST = 3.0
EDGE_CROSSING_COST = 6.0
EDGE_AT_NODE_SIDE_COST = 0.5
ROUTE_THROUGH_GAP_COST = 0.4
"""The extra cost of each step that a route takes in the gap between two rows or columns, because that widens the gap."""
EDGE_OVERLAP_COST = 1000.0
"""The cost of running along another edge, which happens only if there is no other way."""
MAX_PARALLEL_TRACKS_PER_GAP = 5


@dataclass
class EdgeRouter:
    """Finds a route on the diagram's grid for each edge (arrow), one edge after another.

    A route starts and ends at a grid point inside its nodes.
    """

    cells: Mapping[str, Cell]
    edges: Sequence[Edge]
    tracks: int
    routes: dict[Edge, list[GridPoint]] = field(default_factory=dict)
    has_conflict: bool = False
    _edges_by_point: dict[GridPoint, list[Edge]] = field(default_factory=dict)
    _edges_by_segment: dict[tuple[GridPoint, GridPoint], list[Edge]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._blocked = {
            (x, self.get_grid_line_through_cell(cell.row))
            for cell in self.cells.values()
            for x in range(
                self.get_grid_line_through_cell(cell.column), self.get_grid_line_through_cell(cell.last_column) + 1
            )
        }
        self._width = max(x for x, _ in self._blocked) + self.tracks + 1
        self._height = max(y for _, y in self._blocked) + self.tracks + 1

    def get_grid_line_through_cell(self, index: int) -> int:
        return index * (self.tracks + 1) + self.tracks

    def get_grid_point_of_node(self, code: str) -> GridPoint:
        return self.get_grid_line_through_cell(self.cells[code].column), self.get_grid_line_through_cell(
            self.cells[code].row
        )

    def add_route(self, edge: Edge) -> None:
        cost, route = self._find_cheapest_route(edge)
        self.has_conflict |= cost >= EDGE_OVERLAP_COST
        self.routes[edge] = route
        for point in route[1:-1]:
            self._edges_by_point.setdefault(point, []).append(edge)
        for segment in pairwise(route):
            self._edges_by_segment.setdefault(segment, []).append(edge)

    def _list_edge_attachment_points(
        self, code: str, vertical: GridPoint
    ) -> Iterator[tuple[GridPoint, GridPoint, float]]:
        """Yield each place where an edge can meet the node, with its outward direction and its cost."""
        cell = self.cells[code]
        y = self.get_grid_line_through_cell(cell.row)
        for number, column in enumerate(cell.ports):
            yield (self.get_grid_line_through_cell(column), y), vertical, number * 0.1
        yield (self.get_grid_line_through_cell(cell.column), y), LEFT, EDGE_AT_NODE_SIDE_COST
        if cell.column == cell.last_column:
            yield (self.get_grid_line_through_cell(cell.last_column), y), RIGHT, EDGE_AT_NODE_SIDE_COST

    def _has_outgoing_edge_on_side(self, code: str, side: int) -> bool:
        """Return whether the node has an edge to a column on this side (-1 for left, 1 for right).

        Incoming edges should avoid that side.
        """
        column = self.cells[code].column
        return any(edge.source == code and (self.cells[edge.target].column - column) * side > 0 for edge in self.edges)

    def _find_cheapest_route(self, edge: Edge) -> tuple[float, list[GridPoint]]:
        """Find the cheapest route for a diagram's edge (arrow) through the grid, using A* search."""
        ports = self._list_edge_attachment_points(edge.target, UP)
        goals = {
            (point, (-x, -y)): cost + EDGE_BEND_COST * self._has_outgoing_edge_on_side(edge.target, x)
            for point, (x, y), cost in ports
        }
        goal_y = self.get_grid_line_through_cell(self.cells[edge.target].row)
        queue: list[tuple[float, float, list[GridPoint], GridPoint]] = []
        seen: set[tuple[GridPoint, GridPoint]] = set()

        def queue_next_route_step(cost: float, route: list[GridPoint], direction: GridPoint, is_bend: bool) -> None:
            point = (route[-1][0] + direction[0], route[-1][1] + direction[1])
            is_free = point not in self._blocked and 0 <= point[0] < self._width and 0 <= point[1] < self._height
            if (point, direction) not in seen and (is_free or (point, direction) in goals):
                cost += self._calculate_route_segment_cost(edge, route[-1], point, is_bend) + goals.get(
                    (point, direction), 0
                )
                heappush(queue, (cost + abs(goal_y - point[1]) / (self.tracks + 1), cost, [*route, point], direction))

        for point, direction, cost in self._list_edge_attachment_points(edge.source, DOWN):
            queue_next_route_step(cost, [point], direction, False)
        while True:
            _, cost, route, direction = heappop(queue)
            if (route[-1], direction) in goals:
                return cost, route
            if (route[-1], direction) not in seen:
                seen.add((route[-1], direction))
                for turn in DIRECTIONS:
                    if turn != (-direction[0], -direction[1]):
                        queue_next_route_step(cost, route, turn, turn != direction)

    def _calculate_route_segment_cost(self, edge: Edge, start: GridPoint, end: GridPoint, is_bend: bool) -> float:
        line = start[0] if start[0] == end[0] else start[1]
        cost = (1 + ROUTE_THROUGH_GAP_COST * (line % (self.tracks + 1) != self.tracks)) / (
            self.tracks + 1
        ) + EDGE_BEND_COST * is_bend
        alongside = self._edges_by_segment.get((start, end), [])
        is_first_step = start in self._blocked
        if (end, start) in self._edges_by_segment or not _can_edges_overlap(edge, alongside, is_first_step):
            return cost + EDGE_OVERLAP_COST
        if not _can_edges_overlap(edge, self._edges_by_point.get(start, []), False):
            return cost + (EDGE_OVERLAP_COST if is_bend else EDGE_CROSSING_COST)
        return cost


def _can_edges_overlap(edge: Edge, others: Sequence[Edge], is_first_step: bool) -> bool:
    """Return whether an edge may be drawn on top of these edges: only if all share a source and label, or a target.

    Edges with the same target may not overlap in their first step, so that each "yes" or "no" label has its own line.
    """
    if any(other.is_message != edge.is_message for other in others):
        return False
    if all(other.source == edge.source and other.answer == edge.answer for other in others):
        return True
    return not is_first_step and all(other.target == edge.target for other in others)


@lru_cache(maxsize=128)
def route_edges(cell_by_node: tuple[tuple[str, Cell], ...], edges: tuple[Edge, ...]) -> EdgeRouter:
    """Route a diagram's edges, shortest first, with the fewest parallel tracks per gap that keep all edges apart.

    The routes do not depend on the language, width or marks, so the result is cached. Do not modify it.
    """
    cells = dict(cell_by_node)

    def measure_distance(edge: Edge) -> tuple[int, int]:
        source, target = cells[edge.source], cells[edge.target]
        return abs(target.row - source.row), abs(target.column - source.column)

    shortest_first = sorted(edges, key=measure_distance)
    answers_first = sorted(shortest_first, key=lambda edge: not edge.answer)  # Each needs a side of its question.
    for tracks, order in product(range(1, MAX_PARALLEL_TRACKS_PER_GAP + 1), (shortest_first, answers_first)):
        router = EdgeRouter(cells, edges, tracks)
        for edge in order:
            router.add_route(edge)
        if not router.has_conflict:
            break
    return router
