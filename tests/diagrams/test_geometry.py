"""Nothing in a diagram overlaps, no line runs through a box, and all text stays inside its box."""

from dataclasses import replace
from pathlib import Path

import pytest

from shared.diagrams.build import build_diagram
from shared.diagrams.layout import NARROW_LAYOUT_WIDTH_PX, WIDE_LAYOUT_WIDTH_PX, Rectangle, lay_out_diagram
from shared.diagrams.model import DIAGRAM_KINDS
from shared.diagrams.text import HEADING_STYLE, TITLE_STYLE, measure_text_width_px, wrap_text
from shared.texts.languages import Language
from tests.diagrams.geometry import Picture, count_crossings, describe_layout, find_faults
from tests.diagrams.samples import GRANT, build_all_diagrams, generate_edition, get_editions, mark_every_node

EXHAUSTIVE = pytest.mark.exhaustive
WIDTHS = (WIDE_LAYOUT_WIDTH_PX, NARROW_LAYOUT_WIDTH_PX)


@pytest.mark.parametrize("language", ["kk", pytest.param("ru", marks=EXHAUSTIVE), pytest.param("en", marks=EXHAUSTIVE)])
@pytest.mark.parametrize("is_marked", [False, pytest.param(True, marks=EXHAUSTIVE)])
@pytest.mark.parametrize("width", WIDTHS)
def test_bundled_diagrams_are_clean(language: Language, is_marked: bool, width: int) -> None:
    for name, diagram in build_all_diagrams(language).items():
        layout = lay_out_diagram(diagram, mark_every_node(diagram) if is_marked else None, width)
        picture = describe_layout(layout)
        assert (name, find_faults(picture), count_crossings(picture)) == (name, [], 0)
        assert layout.width == NARROW_LAYOUT_WIDTH_PX if width == NARROW_LAYOUT_WIDTH_PX else layout.width < 1100
        labels = [placed.label for placed in layout.edges if placed.label]
        assert not any(t.x < lane.bounds.x < t.x + t.width for t in labels for lane in layout.lanes), name
        for placed in layout.nodes:
            before = next((edge.source for edge in diagram.edges if edge.target == placed.node.code), None)
            actor = placed.node.lane or next(node.lane for node in diagram.nodes if node.code == before)
            lane = next((p.bounds for p in layout.lanes if p.lane.code == actor), None)
            assert not lane or lane.x < placed.bounds.x < placed.bounds.right < lane.right


@pytest.mark.parametrize("seed", [1, 2, *(pytest.param(seed, marks=EXHAUSTIVE) for seed in range(3, 60))])
def test_generated_diagrams_are_clean(seed: int, tmp_path: Path) -> None:
    edition = generate_edition(tmp_path, seed)
    for kind in DIAGRAM_KINDS:
        diagram = build_diagram(edition, kind, "ru")
        for width in WIDTHS:
            layout = lay_out_diagram(diagram, mark_every_node(diagram), width)
            assert (kind, width, find_faults(describe_layout(layout))) == (kind, width, [])


@pytest.mark.parametrize("width", WIDTHS)
def test_a_word_wider_than_any_box_is_cut_and_nothing_is_lost(width: int) -> None:
    diagram, word = build_diagram(get_editions()[GRANT], "directory", "kk"), "Ж" * 90
    nodes = tuple(replace(node, title=word) if node.title else node for node in diagram.nodes)
    lanes = tuple(replace(lane, title=word) for lane in diagram.lanes)
    layout = lay_out_diagram(replace(diagram, nodes=nodes, lanes=lanes), None, width)
    assert find_faults(describe_layout(layout)) == []
    assert all(word in "".join(line.text for line in placed.lines) for placed in layout.nodes)


def test_text_is_measured_with_the_widths_of_noto_sans() -> None:
    assert measure_text_width_px("Hi", TITLE_STYLE) == pytest.approx(13 * (0.741 + 0.258))
    assert measure_text_width_px("Hi", HEADING_STYLE) > measure_text_width_px("Hi", TITLE_STYLE)


def test_numbers_and_paragraph_signs_stay_with_their_words() -> None:
    text = "срок 10 дней по приложению 2, §5.1"
    assert wrap_text(text, TITLE_STYLE, measure_text_width_px("приложению 2, §5.1", TITLE_STYLE)) == [
        "срок 10 дней по",
        "приложению 2, §5.1",
    ]


def test_the_check_reports_each_kind_of_fault() -> None:
    shapes = {"a": Rectangle(0, 0, 20, 20), "b": Rectangle(0, 40, 20, 20), "c": Rectangle(0, 55, 20, 50)}
    picture = Picture(
        Rectangle(0, 0, 100, 100), shapes, [("long", "a", Rectangle(5, 5, 30, 10))], [("a", "c", [(10, 20), (10, 55)])]
    )
    assert find_faults(picture) == [
        "c leaves the page",
        "b overlaps c",
        "“long” leaves a",
        "the line from a to c crosses b",
    ]


def test_an_actions_number_stays_with_its_first_word() -> None:
    assert wrap_text("Шаг 3. Проверка", TITLE_STYLE, measure_text_width_px("3. Проверка", TITLE_STYLE)) == [
        "Шаг",
        "3. Проверка",
    ]
