"""The paragraphs of text that a node shows, and their wrapping into lines."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from shared.diagrams.marks import Mark
from shared.diagrams.model import BOX_NODE_KINDS, Diagram, Node, format_number_list, translate
from shared.diagrams.text import (
    BOLD_TEXT_STYLE,
    MUTED_TEXT_STYLE,
    PLAIN_TEXT_STYLE,
    TITLE_STYLE,
    TextStyle,
    measure_longest_word_width_px,
    measure_text_width_px,
    wrap_text,
)

ICON_INDENT_PX = 16
PARAGRAPH_GAP_PX = 2
BADGE_GAP_PX = 6


@dataclass(frozen=True, slots=True)
class Paragraph:
    """A piece of text in a diagram's node, with an optional icon.

    With `is_badge`, it is placed at the right end of the previous line if there is room.
    """

    text: str
    style: TextStyle
    icon: str | None = None
    is_badge: bool = False

    @property
    def indent(self) -> int:
        return ICON_INDENT_PX if self.icon else 0


@dataclass(frozen=True, slots=True)
class TextLine:
    """One line of text in a diagram. `x` and `y` are its top left corner, and its icon is drawn to the left of that."""

    text: str
    style: TextStyle
    x: float
    y: float
    width: float
    icon: str | None = None

    @property
    def bottom(self) -> float:
        return self.y + self.style.line_height


def iter_node_paragraphs(diagram: Diagram, node: Node, mark: Mark, *, shows_lane_title: bool) -> Iterator[Paragraph]:
    if shows_lane_title and node.steps:
        yield Paragraph(diagram.get_lane_title(node), replace(BOLD_TEXT_STYLE, is_muted=True))
    if node.number:
        yield Paragraph(node.number, BOLD_TEXT_STYLE)
    if node.title:
        yield Paragraph(node.title, TITLE_STYLE if node.kind in BOX_NODE_KINDS and node.steps else PLAIN_TEXT_STYLE)
    yield from (Paragraph(detail, MUTED_TEXT_STYLE) for detail in node.details)
    yield from (Paragraph(limit, PLAIN_TEXT_STYLE, "time-limit") for limit in node.time_limits)
    if node.source:
        yield Paragraph(node.source, MUTED_TEXT_STYLE)
    if node.contradictions:
        yield Paragraph(format_number_list(node.contradictions), BOLD_TEXT_STYLE, "contradiction", is_badge=True)
    if mark.state:
        yield Paragraph(translate(f"state-{mark.state}", diagram.language), BOLD_TEXT_STYLE, mark.state)
    yield from (Paragraph(note, PLAIN_TEXT_STYLE) for note in mark.notes)


def measure_min_text_width(paragraphs: Sequence[Paragraph]) -> float:
    """Return the width that the paragraphs need if no word is to be cut."""
    return max((p.indent + measure_longest_word_width_px(p.text, p.style) for p in paragraphs), default=0)


def wrap_paragraphs(paragraphs: Sequence[Paragraph], width: float, *, is_centred: bool = False) -> list[TextLine]:
    """Wrap the paragraphs into a block of this width whose top left corner is the origin."""
    lines: list[TextLine] = []
    y = 0
    for paragraph in paragraphs:
        if paragraph.is_badge and lines and not is_centred:
            last, length = lines[-1], measure_text_width_px(paragraph.text, paragraph.style)
            if last.x + last.width + BADGE_GAP_PX + paragraph.indent + length <= width:
                lines.append(TextLine(paragraph.text, paragraph.style, width - length, last.y, length, paragraph.icon))
                continue
        for number, text in enumerate(wrap_text(paragraph.text, paragraph.style, width - paragraph.indent)):
            length = measure_text_width_px(text, paragraph.style)
            x = (width + paragraph.indent - length) / 2 if is_centred else paragraph.indent
            lines.append(TextLine(text, paragraph.style, x, y, length, None if number else paragraph.icon))
            y += paragraph.style.line_height
        y += PARAGRAPH_GAP_PX
    return lines


def measure_text_block_height(lines: Sequence[TextLine]) -> float:
    return lines[-1].bottom - lines[0].y if lines else 0


def shift_text_lines(lines: Sequence[TextLine], x: float, y: float) -> tuple[TextLine, ...]:
    return tuple(TextLine(line.text, line.style, line.x + x, line.y + y, line.width, line.icon) for line in lines)
