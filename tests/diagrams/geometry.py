"""Finds what makes a picture hard to read. It takes the layout's own geometry, or what a browser measured."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations, pairwise, product

from shared.diagrams.layout import Layout, Point, Rectangle
from shared.diagrams.model import BOX_NODE_KINDS


@dataclass
class Picture:
    """`labels` hold a text, the shape that must contain it (or None), and its bounds. `lines` name their two shapes."""

    page: Rectangle
    shapes: dict[str, Rectangle]
    labels: list[tuple[str, str | None, Rectangle]]
    lines: list[tuple[str, str, list[Point]]]


def describe_layout(layout: Layout) -> Picture:
    texts = [(line, p.node.code if p.node.kind in BOX_NODE_KINDS else None) for p in layout.nodes for line in p.lines]
    texts += [(line, None) for lane in layout.lanes for line in lane.lines]
    texts += [(p.label, None) for p in layout.edges if p.label]
    return Picture(
        Rectangle(0, 0, layout.width, layout.height),
        {p.node.code: p.bounds for p in layout.nodes},
        [(t.text, owner, Rectangle(t.x, t.y, t.width, t.style.line_height)) for t, owner in texts],
        [(p.edge.source, p.edge.target, list(p.points)) for p in layout.edges],
    )


def overlap(a: Rectangle, b: Rectangle, slack: float = 0.5) -> bool:
    return a.x + slack < b.right and b.x + slack < a.right and a.y + slack < b.bottom and b.y + slack < a.bottom


def contains(outer: Rectangle, inner: Rectangle) -> bool:
    return outer.x <= inner.x and outer.y <= inner.y and inner.right <= outer.right and inner.bottom <= outer.bottom


def list_segments(points: list[Point]) -> list[Rectangle]:
    return [
        Rectangle(min(a[0], b[0]), min(a[1], b[1]), abs(a[0] - b[0]), abs(a[1] - b[1])) for a, b in pairwise(points)
    ]


def find_faults(picture: Picture) -> list[str]:
    return [*_find_misplaced_shapes_and_labels(picture), *_find_misplaced_lines(picture)]


def _find_misplaced_shapes_and_labels(picture: Picture) -> Iterator[str]:
    shapes = picture.shapes
    yield from (f"{code} leaves the page" for code in shapes if not contains(picture.page, shapes[code]))
    yield from (f"{a} overlaps {b}" for a, b in combinations(shapes, 2) if overlap(shapes[a], shapes[b], -8))
    for text, owner, bounds in picture.labels:
        if not contains(shapes[owner] if owner else picture.page, bounds):
            yield f"“{text}” leaves {owner or 'the page'}"
        yield from (f"“{text}” overlaps {code}" for code in shapes if code != owner and overlap(bounds, shapes[code]))
    for (first, _, a), (second, _, b) in combinations(picture.labels, 2):
        if overlap(a, b, 2):  # a browser's box of a line is taller than its letters
            yield f"“{first}” overlaps “{second}”"


def _find_misplaced_lines(picture: Picture) -> Iterator[str]:
    for source, target, points in picture.lines:
        name, segments = f"the line from {source} to {target}", list_segments(points)
        if not (
            overlap(segments[0], picture.shapes[source], -2) and overlap(segments[-1], picture.shapes[target], -10)
        ):
            yield f"{name} does not reach them"
        for segment in segments:
            if (segment.width and segment.height) or not contains(picture.page, segment):
                yield f"{name} slants or leaves the page"
            yield from (f"{name} crosses {code}" for code, shape in picture.shapes.items() if overlap(segment, shape))
            yield from (f"{name} crosses “{text}”" for text, _, bounds in picture.labels if overlap(segment, bounds))
    for (source, target, points), (other_source, other_target, others) in combinations(picture.lines, 2):
        if source != other_source and target != other_target:
            for a, b in product(list_segments(points), list_segments(others)):
                if bool(a.width) == bool(b.width) and overlap(a, b, -3):
                    yield f"the lines from {source} and {other_source} run together"


def count_crossings(picture: Picture) -> int:
    pairs = combinations([list_segments(points) for _, _, points in picture.lines], 2)
    return sum(
        overlap(a, b) for first, second in pairs for a, b in product(first, second) if bool(a.width) != bool(b.width)
    )
