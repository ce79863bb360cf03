"""Renders a diagram as a printable A4 annex in PDF/A, with a heading, a legend and notes on contradictions."""

import json
import unicodedata
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime, time
from math import inf
from pathlib import Path

from pydantic import TypeAdapter

from shared.diagrams.layout import NARROW_LAYOUT_WIDTH_PX, Layout, lay_out_diagram
from shared.diagrams.legend import build_symbol_legend
from shared.diagrams.model import Diagram, translate
from shared.diagrams.shapes import add_element
from shared.diagrams.svg import build_diagram_alt_text, create_svg, draw_lanes, draw_nodes_and_edges, serialise_svg
from shared.documents.fonts import list_font_folders, replace_unprintable_characters
from shared.documents.typst_compiler import CompileError, CompileJob, compile_pdf

TEMPLATE_FILE = Path(__file__).parent / "annex.typ"
PORTRAIT_AREA_PX, LANDSCAPE_AREA_PX = (695, 880), (1024, 570)
"""The room for a picture below the heading, at 96 pixels per inch."""
LEGEND_HEIGHT_PX = 130
SHORT_EDGE_LENGTH_PX = 100
DEFAULT_PRINT_SCALE, MIN_PRINT_SCALE = 0.8, 0.67
"""At MIN_PRINT_SCALE, the smallest text has 6 points. A diagram that still does not fit continues on further pages."""
FALLBACK_PRINT_SCALES = (0.75, 0.71, MIN_PRINT_SCALE)
LETTERS_WITH_COMBINING_MARKS = frozenset(map(chr, (*range(0x1E00, 0x1F00), 0x0EB3)))
"""Rare accented Latin letters, such as ṣ, and a Lao vowel. The fonts draw many of them as a letter and a separate mark."""
DIAGRAM_TYPE_ADAPTER = TypeAdapter(Diagram)


def render_diagram_as_pdf_annex(diagram: Diagram, day: date) -> bytes:
    """Return the diagram as a printable PDF, dated `day` in its metadata. It blocks briefly, so call it in a thread."""
    diagram = DIAGRAM_TYPE_ADAPTER.validate_python(
        replace_unprintable_characters(DIAGRAM_TYPE_ADAPTER.dump_python(diagram))
    )
    layout = _choose_layout_for_printing(diagram)
    is_landscape = layout.width * MIN_PRINT_SCALE > PORTRAIT_AREA_PX[0]
    values = {
        **{name: getattr(diagram, name) for name in ("language", "title", "service", "official_name", "act", "total")},
        **{key: translate(key, diagram.language) for key in ("annex", "heading-legend", "heading-contradictions")},
        "landscape": is_landscape,
        "description": build_diagram_alt_text(diagram),
        "pictures": list(_split_diagram_into_pages(layout, *(LANDSCAPE_AREA_PX if is_landscape else PORTRAIT_AREA_PX))),
        "legend": [{"svg": entry.svg, "title": entry.title} for entry in build_symbol_legend(diagram)],
        "contradictions": [note.text for note in diagram.contradictions],
    }
    template, timestamp = TEMPLATE_FILE.read_text(encoding="utf-8"), datetime.combine(day, time(), UTC)
    pdf = compile_pdf(
        CompileJob(template, json.dumps(values), timestamp, str(TEMPLATE_FILE.parent), list_font_folders())
    )
    assert not isinstance(pdf, CompileError), pdf.diagnostic
    return pdf


def _choose_layout_for_printing(diagram: Diagram) -> Layout:
    """Return the layout that can be printed at the largest scale. Widening a long diagram makes it shorter.

    If the lanes are too many for any page, use one column instead.
    """
    width, height = PORTRAIT_AREA_PX
    layouts = [lay_out_diagram(diagram, width=int(width / DEFAULT_PRINT_SCALE))]
    if layouts[0].width * MIN_PRINT_SCALE > LANDSCAPE_AREA_PX[0]:
        return lay_out_diagram(diagram, width=NARROW_LAYOUT_WIDTH_PX)
    if layouts[0].height * DEFAULT_PRINT_SCALE > height - LEGEND_HEIGHT_PX:
        layouts += [lay_out_diagram(diagram, width=int(width / scale)) for scale in FALLBACK_PRINT_SCALES]
    for room in (height - LEGEND_HEIGHT_PX, height):
        scales = [min(width / layout.width, room / layout.height) for layout in layouts]
        if max(scales) >= MIN_PRINT_SCALE:
            return layouts[scales.index(max(scales))]
    return layouts[len(layouts) // 2]


def _split_diagram_into_pages(
    layout: Layout, page_width: float, page_height: float
) -> Iterator[dict[str, str | float]]:
    """Split a tall diagram into one picture per page.

    Cut between rows where the fewest arrows pass, and repeat the lanes' titles.
    """
    fits = layout.height * MIN_PRINT_SCALE <= page_height
    scale = 1 if fits else min(page_width / layout.width, DEFAULT_PRINT_SCALE)
    room = layout.height if fits else page_height / scale - layout.header_height
    spans = [(n.bounds.y, n.bounds.bottom) for n in layout.nodes]
    spans += [(line.y, line.bottom) for n in layout.nodes for line in n.lines]
    spans += [(edge.label.y, edge.label.bottom) for edge in layout.edges if edge.label]
    cuts = sorted({end + 4 for _, end in spans if not any(a <= end + 4 <= b for a, b in spans)})
    top = layout.header_height
    while top < layout.height:
        later = [cut for cut in cuts[:-1] if cut > top] or [layout.height]
        fitting = [cut for cut in (*later, layout.height) if cut <= top + room] or later[:1]
        bottom = min(
            fitting,
            key=lambda cut: (_calculate_page_break_cost(layout, cut), -cut) if cut > top + room / 2 else (inf, -cut),
        )
        height = layout.header_height + bottom - top
        yield {"svg": _draw_page_picture(layout, top, bottom), "width": layout.width * scale, "height": height * scale}
        top = bottom


def _calculate_page_break_cost(layout: Layout, y: float) -> float:
    """Return the penalty for a page break at this height of a diagram.

    Each arrow that the break cuts adds to the penalty, and a short arrow adds more.
    """
    heights = [[point[1] for point in placed.points] for placed in layout.edges]
    return sum(1 + SHORT_EDGE_LENGTH_PX / (max(ys) - min(ys)) for ys in heights if min(ys) < y < max(ys))


def _draw_page_picture(layout: Layout, top: float, bottom: float) -> str:
    height = bottom - top
    svg = create_svg(layout.width, layout.header_height + height)
    draw_lanes(svg, layout, layout.header_height + height)
    view = f"0 {top} {layout.width} {height}"
    window = add_element(svg, "svg", y=layout.header_height, width=layout.width, height=height, viewBox=view)
    nodes = tuple(node for node in layout.nodes if top <= node.bounds.y < bottom)
    edges = tuple(e if e.label and top <= e.label.y < bottom else replace(e, label=None) for e in layout.edges)
    draw_nodes_and_edges(window, replace(layout, nodes=nodes, edges=edges))
    return _drop_combining_marks(serialise_svg(svg))


def _drop_combining_marks(svg: str) -> str:
    """Remove accents and other combining marks from an SVG picture, because Typst cannot write them to PDF/A."""
    for sign in set(svg):
        if unicodedata.category(sign).startswith("M") or sign in LETTERS_WITH_COMBINING_MARKS:
            parts = unicodedata.normalize("NFKD", sign)
            svg = svg.replace(sign, "".join(part for part in parts if not unicodedata.category(part).startswith("M")))
    return svg
