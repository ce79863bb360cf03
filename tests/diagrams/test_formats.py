"""The SVG, BPMN and PDF files, and the command that writes them."""

import errno
import os
import shutil
from collections import Counter
from dataclasses import replace
from datetime import date
from io import BytesIO
from pathlib import Path
from xml.etree.ElementTree import fromstring

import pytest
from pypdf import PdfReader
from typer.testing import CliRunner, Result

from reglament.cli import app
from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.build import build_diagram
from shared.diagrams.formats import render_diagram_file
from shared.diagrams.layout import lay_out_diagram
from shared.diagrams.marks import NODE_MARK_STATES
from shared.diagrams.model import DIAGRAM_KINDS, Diagram, DiagramKind, Edge, Lane, Node
from shared.diagrams.pdf import render_diagram_as_pdf_annex
from shared.diagrams.shapes import ICONS
from shared.diagrams.sheet import render_svg_with_heading_and_legend
from shared.diagrams.svg import render_svg
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from shared.texts.languages import LANGUAGES, Language
from tests.architecture.sources import ROOT
from tests.diagrams.samples import GRANT, build_all_diagrams, get_editions, mark_every_node
from tests.support.variations import variations

MARKUP = '<b>&amp;"]]> #panic() $x$ \x00\ufffe🚀'
DAY = date(2019, 7, 25)


def draw(*arguments: str | Path) -> Result:
    return CliRunner().invoke(app, ["draw", *map(str, arguments)])


def build_diagram_with_markup() -> Diagram:
    diagram = build_diagram(get_editions()[GRANT], "directory", "kk")
    return replace(
        diagram,
        service=MARKUP,
        official_name=MARKUP,
        act=MARKUP,
        lanes=tuple(replace(lane, title=MARKUP) for lane in diagram.lanes),
        nodes=tuple(replace(node, title=MARKUP) for node in diagram.nodes),
        contradictions=tuple(replace(note, text=MARKUP) for note in diagram.contradictions),
    )


def read_pages(pdf: bytes) -> list[str]:
    return [" ".join(page.extract_text().split()) for page in PdfReader(BytesIO(pdf)).pages]


def test_svg_can_be_inlined_twice_under_a_strict_content_security_policy() -> None:
    diagram = build_diagram(get_editions()[GRANT], "directory", "ru")
    svg = fromstring(render_svg(diagram, mark_every_node(diagram), narrow=True))
    assert {element.tag.partition("}")[2] for element in svg.iter()} == {
        *("svg", "title", "desc", "g", "text", "rect", "circle", "polygon", "polyline", "path")
    }
    assert not {"id", "style", "class", "href"} & {name for element in svg.iter() for name in element.attrib}
    assert min(float(text.attrib["font-size"]) for text in svg.findall(".//{*}text")) >= 12


def test_every_state_has_its_own_icon_and_word() -> None:
    diagram = build_diagram(get_editions()[GRANT], "directory", "en")
    svg = fromstring(render_svg(diagram, mark_every_node(diagram)))
    groups = {group.attrib["data-state"]: group for group in svg.findall("{*}g[@data-state]")}
    assert len({groups[state].findall("{*}text[@font-weight]")[-1].text for state in NODE_MARK_STATES}) == len(
        NODE_MARK_STATES
    )
    assert len({ICONS[state][2] for state in NODE_MARK_STATES}) == len(NODE_MARK_STATES)


def test_an_operators_text_stays_text() -> None:
    diagram, shown = build_diagram_with_markup(), '<b>&amp;"]]> #panic() $x$ 🚀'
    for svg in (render_svg(diagram, narrow=True), render_svg_with_heading_and_legend(diagram)):
        assert shown in [text.text for text in fromstring(svg).findall(".//{*}text")]
    assert {lane.get("name") for lane in fromstring(render_bpmn(diagram)).findall(".//{*}lane")} == {shown}
    assert (
        '<b>&amp;"]]> #panic() $x$ [U+FFFE][U+1F680 ROCKET]' in read_pages(render_diagram_as_pdf_annex(diagram, DAY))[0]
    )


def test_letters_of_two_glyphs_are_printed_without_their_marks() -> None:
    diagram = build_diagram(get_editions()["sozak-2015/memorial-days"], "directory", "ru")
    lanes = tuple(replace(lane, title="Догово\N{COMBINING ACUTE ACCENT}ры ṣй") for lane in diagram.lanes)
    assert "Договоры sй" in read_pages(render_diagram_as_pdf_annex(replace(diagram, lanes=lanes), DAY))[0]


@pytest.mark.parametrize("kind", DIAGRAM_KINDS)
def test_bpmn_has_the_geometry_of_the_svg(kind: DiagramKind) -> None:
    diagram = build_diagram(get_editions()["atyrau-2019/grants"], kind, "ru")
    layout, bpmn = lay_out_diagram(diagram), fromstring(render_bpmn(diagram))
    for placed in layout.nodes:
        (bounds,) = bpmn.findall(f".//*[@bpmnElement='node_{placed.node.code}']/{{*}}Bounds")
        assert {name: float(value) for name, value in bounds.items()} == {
            name: getattr(placed.bounds, name) for name in ("x", "y", "width", "height")
        }
    lines = [
        tuple((float(p.attrib["x"]), float(p.attrib["y"])) for p in e.findall("{*}waypoint"))
        for e in bpmn.findall(".//{*}BPMNEdge")
    ]
    assert lines == [placed.points for placed in layout.edges]


def test_only_messages_cross_the_border_of_a_pool() -> None:
    bpmn = fromstring(render_bpmn(build_diagram(get_editions()["atyrau-2019/grants"], "interaction", "ru")))
    pools = {element.get("id"): process.get("id") for process in bpmn.findall("{*}process") for element in process}
    for tag, crosses in (("messageFlow", True), ("sequenceFlow", False)):
        flows = bpmn.findall(f".//{{*}}{tag}")
        assert {pools[flow.get("sourceRef")] != pools[flow.get("targetRef")] for flow in flows} == {crosses}


def test_only_one_of_several_sequence_flows_has_a_condition() -> None:
    for name, diagram in build_all_diagrams("en").items():
        bpmn = fromstring(render_bpmn(diagram))
        flows = bpmn.findall(".//{*}sequenceFlow")
        exits = Counter(flow.get("sourceRef") for flow in flows)
        for flow in flows:
            expected = flow.get("name") if exits[flow.get("sourceRef")] > 1 else None
            assert flow.findtext("{*}conditionExpression") == expected, name
        assert sum("name" in flow.attrib for flow in flows) == sum(
            bool(edge.answer) and not edge.is_message for edge in diagram.edges
        )


@pytest.mark.parametrize(("tag", "end"), [("incoming", "targetRef"), ("outgoing", "sourceRef")])
def test_bpmn_nodes_list_their_sequence_flows(tag: str, end: str) -> None:
    bpmn = fromstring(render_bpmn(build_diagram(get_editions()["atyrau-2019/grants"], "interaction", "ru")))
    listed = {(node.get("id"), flow.text) for node in bpmn.iter() for flow in node.findall(f"{{*}}{tag}")}
    assert listed == {(flow.get(end), flow.get("id")) for flow in bpmn.findall(".//{*}sequenceFlow")}


@pytest.mark.parametrize("lanes", variations([1, 8, 14], always=[8, 14]))
def test_a_large_diagram_continues_on_further_pages_and_loses_nothing(lanes: int) -> None:
    nodes = tuple(Node(f"n{i}", "action", f"l{i // 5 % lanes}", f"Step {i} of all", (f"n{i}",)) for i in range(70))
    diagram = replace(
        build_diagram(get_editions()[GRANT], "directory", "en"),
        lanes=tuple(Lane(f"l{i}", f"Office {i}") for i in range(lanes)),
        nodes=nodes,
        edges=tuple(Edge(f"n{i}", f"n{i + 1}") for i in range(69)),
    )
    pages = read_pages(render_diagram_as_pdf_annex(diagram, DAY))
    assert len(pages) > 2
    assert [" ".join(pages).count(node.title) for node in nodes] == [1] * len(nodes)


@pytest.mark.parametrize("language", variations(LANGUAGES, always=["kk"]))
def test_every_bundled_annex_fits_on_two_pages_of_a4(language: Language) -> None:
    for name, diagram in build_all_diagrams(language).items():
        pages = PdfReader(BytesIO(render_diagram_as_pdf_annex(diagram, DAY))).pages
        assert len(pages) <= 2, name
        assert {(round(page.mediabox.width), round(page.mediabox.height)) for page in pages} == {(595, 842)}, name


class TestCommand:
    @pytest.fixture(autouse=True)
    def _use_empty_home(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("REGLAMENT_HOME", str(tmp_path / "home"))

    def test_the_readmes_picture_is_current(self) -> None:
        """To update it, run `reglament draw karaganda-2019/new-business-ideas -o docs/regulations/diagram.svg`."""
        assert "(docs/regulations/diagram.svg)" in (ROOT / "README.md").read_text()
        assert draw(GRANT).stdout_bytes == (ROOT / "docs" / "regulations" / "diagram.svg").read_bytes()

    def test_the_pdf_is_an_annex_with_heading_picture_and_legend(self, tmp_path: Path) -> None:
        result = draw("sozak-2015/memorial-days", "--lang", "kk", "-o", tmp_path / "annex.pdf")
        assert (result.exit_code, result.stdout) == (0, "")
        (page,) = read_pages((tmp_path / "annex.pdf").read_bytes())
        for text in ("Қосымша", "№ 241", "бизнес-процестерінің анықтамалығы", "Шешім оң ба?", "Шартты белгілер"):
            assert text in page

    def test_an_operators_own_file_is_drawn(self, tmp_path: Path) -> None:
        file = shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "sozak-2015", tmp_path / "act") / "memorial-days.yaml"
        file.write_text(file.read_text().replace("Checking the list", "Reading the names"))
        assert 'name="2. Reading the names' in draw(file, "--format", "bpmn").stdout

    def test_a_file_is_drawn_with_the_display_names_of_its_own_folder(self, tmp_path: Path) -> None:
        folder = shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "sozak-2015", tmp_path / "act")
        (folder / "words" / "words.yaml").write_text("participants: {executor: {kk: Maman, ru: Maman, en: Caseworker}}")
        assert 'name="Caseworker"' in draw(folder / "memorial-days.yaml", "--format", "bpmn").stdout

    @pytest.mark.parametrize(("key", "known"), [("actor", "chancellery"), ("office", "akimat")])
    def test_a_misspelt_actor_or_office_is_named_with_its_line(self, tmp_path: Path, key: str, known: str) -> None:
        file = shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "sozak-2015", tmp_path / "act") / "memorial-days.yaml"
        before, _, after = file.read_text().partition(f"{key}: {known}")
        file.write_text(f"{before}{key}: clerk{after}")
        result = draw(file)
        assert (result.exit_code, result.stdout) == (2, "")
        assert f"memorial-days.yaml:{len(before.splitlines())}:" in result.stderr
        assert "clerk" in result.stderr

    def test_a_full_disk_leaves_the_earlier_file_whole(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        def write_half(path: Path, content: bytes) -> None:
            path.write_text("half")
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

        (tmp_path / "a.svg").write_text("earlier")
        monkeypatch.setattr(Path, "write_bytes", write_half)
        assert "No space left on device" in draw(GRANT, "-o", tmp_path / "a.svg").stderr
        assert {file.name: file.read_text() for file in tmp_path.iterdir()} == {"a.svg": "earlier"}

    def test_a_replaced_file_keeps_its_permissions_and_links(self, tmp_path: Path) -> None:
        file, link = tmp_path / "a.svg", tmp_path / "link.svg"
        file.touch(mode=0o600)
        link.symlink_to(file)
        draw(GRANT, "-o", link)
        assert (file.read_bytes(), file.stat().st_mode & 0o777) == (draw(GRANT, "-o", "-").stdout_bytes, 0o600)

    @pytest.mark.parametrize(
        ("arguments", "message"),
        [
            (["sozak-2015/hardship", "--kind", "interaction"], "sozak-2015/hardship has no portal steps"),
            (["sozak-2015/nothing"], "no procedure sozak-2015/nothing"),
            (["my-act/grant"], "give the path of its YAML file, or publish its act first"),
            (["my-act/grant.yaml"], "my-act/grant.yaml: there is no such file"),
            ([f"{'a' * 300}.yaml"], "a.yaml: "),
            ([GRANT, "--format", "svg", "-o", "."], ".: cannot write the file: Is a directory"),
            ([GRANT, "--lang", "de"], "there is no language de"),
            ([GRANT, "-o", "no-such-folder/a.svg"], "no-such-folder/a.svg: cannot write the file"),
            ([GRANT, "-o", "a.png"], "a.png: cannot tell the format"),
        ],
    )
    def test_bad_input_is_explained(self, arguments: list[str], message: str) -> None:
        result = draw(*arguments)
        assert (result.exit_code, result.stdout) == (2, "")
        assert message in result.stderr


def test_annex_can_leave_out_the_contradictions() -> None:
    edition = get_editions()[GRANT]
    note = " ".join(build_diagram(edition, "directory", "en").contradictions[0].text.split()[:4])
    printed = [
        " ".join(read_pages(render_diagram_file(edition, "directory", "pdf", "en", flag))) for flag in (True, False)
    ]
    assert [note in " ".join(text.split()) for text in printed] == [True, False]
