"""Writes a diagram as an SVG file that stands alone: with its heading, its legend and the notes on contradictions."""

from collections.abc import Sequence
from xml.etree.ElementTree import Element

from shared.diagrams import colours, shapes
from shared.diagrams.content import Paragraph, measure_text_block_height, shift_text_lines, wrap_paragraphs
from shared.diagrams.layout import Rectangle, lay_out_diagram
from shared.diagrams.legend import (
    LEGEND_SYMBOL_HEIGHT_PX,
    LEGEND_SYMBOL_WIDTH_PX,
    build_symbol_legend,
    draw_legend_symbol,
)
from shared.diagrams.model import Diagram, translate
from shared.diagrams.svg import create_titled_svg, draw_lanes, draw_nodes_and_edges, serialise_svg
from shared.diagrams.text import HEADING_STYLE, MUTED_TEXT_STYLE, PLAIN_TEXT_STYLE, TextStyle

MARGIN_PX = 16
SECTION_GAP_PX = 12
MIN_TEXT_WIDTH_PX = 520
LEGEND_COLUMN_WIDTH_PX = 260


def render_svg_with_heading_and_legend(diagram: Diagram) -> str:
    layout = lay_out_diagram(diagram)
    width = max(layout.width, MIN_TEXT_WIDTH_PX)
    page = Element("g", transform=shapes.format_svg_translate(MARGIN_PX, MARGIN_PX))
    heading = [
        Paragraph(diagram.title, TextStyle(16, is_bold=True)),
        Paragraph(diagram.service, TextStyle(15)),
        Paragraph(diagram.act, MUTED_TEXT_STYLE),
        Paragraph(diagram.total, PLAIN_TEXT_STYLE),
    ]
    y = _draw_text_paragraphs(page, heading, width, 0)
    picture = shapes.add_svg_group(page, (width - layout.width) / 2, y)
    draw_lanes(picture, layout, layout.height)
    draw_nodes_and_edges(picture, layout)
    y = _draw_legend(page, diagram, width, y + layout.height + SECTION_GAP_PX)
    if diagram.contradictions:
        notes = [Paragraph(f"{note.number}. {note.text}", PLAIN_TEXT_STYLE) for note in diagram.contradictions]
        title = Paragraph(translate("heading-contradictions", diagram.language), HEADING_STYLE)
        y = _draw_text_paragraphs(page, [title, *notes], width, y)
    paper = Rectangle(0, 0, width + 2 * MARGIN_PX, y - SECTION_GAP_PX + 2 * MARGIN_PX)
    svg = create_titled_svg(diagram, paper.width, paper.height)
    shapes.draw_rectangle(svg, paper, fill=colours.BACKGROUND_COLOUR)
    svg.append(page)
    return serialise_svg(svg).replace("><g ", ">\n<g ") + "\n"


def _draw_text_paragraphs(page: Element, paragraphs: Sequence[Paragraph], width: float, y: float) -> float:
    """Draw paragraphs of text on a diagram's sheet, and return the y coordinate at which the next section starts."""
    lines = wrap_paragraphs(paragraphs, width)
    shapes.draw_text(page, shift_text_lines(lines, 0, y))
    return y + measure_text_block_height(lines) + SECTION_GAP_PX


def _draw_legend(page: Element, diagram: Diagram, width: float, y: float) -> float:
    y = _draw_text_paragraphs(page, [Paragraph(translate("heading-legend", diagram.language), HEADING_STYLE)], width, y)
    entries, columns = build_symbol_legend(diagram), int(width // LEGEND_COLUMN_WIDTH_PX)
    indent, row_height = LEGEND_SYMBOL_WIDTH_PX + 8, LEGEND_SYMBOL_HEIGHT_PX + 6
    for number, entry in enumerate(entries):
        row, column = divmod(number, columns)
        group = shapes.add_svg_group(page, column * width / columns, y - 6 + row * row_height)
        draw_legend_symbol(group, entry.code)
        lines = wrap_paragraphs([Paragraph(entry.title, PLAIN_TEXT_STYLE)], width / columns - indent)
        shapes.draw_text(
            group, shift_text_lines(lines, indent, (LEGEND_SYMBOL_HEIGHT_PX - measure_text_block_height(lines)) / 2)
        )
    return y + ((len(entries) - 1) // columns + 1) * row_height
