"""Diagrams as Chromium draws them: the measured boxes, labels and lines, and the BPMN files in bpmn-js."""

import base64
import hashlib
import shutil
import subprocess
import tarfile
from itertools import product
from pathlib import Path

import fontpkg
import pytest
from playwright.async_api import Browser, Page

from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.build import build_diagram
from shared.diagrams.layout import Rectangle
from shared.diagrams.model import DiagramKind
from shared.diagrams.svg import render_svg
from shared.diagrams.text import FONT_FAMILY
from shared.texts.languages import LANGUAGES
from tests.diagrams.geometry import Picture, find_faults
from tests.diagrams.samples import build_all_diagrams, get_editions, mark_every_node

pytestmark = pytest.mark.asyncio(loop_scope="session")

BPMN_JS = "bpmn-js@18.31.1"
BPMN_JS_SHA256 = "060ce3966426bcc8705140ec75626ffb51038d17f54b5dcd1a2f28d36bf797d6"
FULLEST_PROCEDURE_BY_KIND: dict[DiagramKind, str] = {
    "directory": "sozak-2015/hardship",
    "interaction": "karaganda-2019/infrastructure",
}
MEASURE_SCRIPT = """markup => {
  document.body.innerHTML = markup.replaceAll(/ textLength="[^"]*"/g, "");  // Let the browser find each line's length.
  const all = selector => [...document.querySelectorAll(selector)];
  const bounds = element => { const b = element.getBBox(); return [b.x, b.y, b.width, b.height] };
  const view = document.querySelector("svg").viewBox.baseVal;
  const box = text => text.parentNode.dataset.node && text.parentNode.firstChild.tagName != "circle";
  return {
    page: [0, 0, view.width, view.height],
    shapes: all("[data-node]").map(g => [g.dataset.node, bounds(g.firstChild)]),
    labels: all("text").map(t => [t.textContent, box(t) ? t.parentNode.dataset.node : null, bounds(t)]),
    lines: all("[data-from]").map(g => [g.dataset.from, g.dataset.to, [...g.firstChild.points].map(p => [p.x, p.y])]),
  };
}"""
FONT_SCRIPT = """async data => {
  const font = new FontFace("Noto Sans", `url(data:font/ttf;base64,${data})`, {weight: "100 900"});
  document.fonts.add(await font.load());
}"""
IMPORT_SCRIPT = """async xml => {
  const viewer = new BpmnJS({container: document.body.appendChild(document.createElement("div"))});
  const {warnings} = await viewer.importXML(xml);
  const drawn = viewer.get("elementRegistry").filter(e => e.type != "label" && /^(node|flow)_/.test(e.id)).length;
  viewer.destroy();
  return [warnings.map(warning => warning.message), drawn];
}"""


async def measure_picture(page: Page, svg: str) -> Picture:
    found = await page.evaluate(MEASURE_SCRIPT, svg)
    return Picture(
        Rectangle(*found["page"]),
        {code: Rectangle(*bounds) for code, bounds in found["shapes"]},
        [(text, owner, Rectangle(*bounds)) for text, owner, bounds in found["labels"]],
        found["lines"],
    )


async def test_measured_boxes_labels_and_lines_keep_clear_of_each_other(browser: Browser, exhaustive: bool) -> None:
    diagrams = [build_diagram(get_editions()[code], kind, "kk") for kind, code in FULLEST_PROCEDURE_BY_KIND.items()]
    if exhaustive:
        diagrams = [diagram for language in LANGUAGES for diagram in build_all_diagrams(language).values()]
    async with await browser.new_page() as page:
        await page.evaluate(FONT_SCRIPT, base64.b64encode(fontpkg.path(FONT_FAMILY).read_bytes()).decode())
        for diagram, narrow, is_marked in product(diagrams, (False, True), (True, False) if exhaustive else (True,)):
            marks = mark_every_node(diagram) if is_marked else None
            picture = await measure_picture(page, render_svg(diagram, marks, narrow=narrow))
            assert (len(picture.shapes), len(picture.lines)) == (len(diagram.nodes), len(diagram.edges))
            assert find_faults(picture) == [], (diagram.act, diagram.service, diagram.kind, narrow, is_marked)


def download_bpmn_viewer(folder: Path) -> str:
    """Return the script of bpmn-js. Its licence demands a watermark, so it is not kept in the repository."""
    if (npm := shutil.which("npm")) is None:
        pytest.skip("npm is needed to download bpmn-js")
    subprocess.run([npm, "pack", BPMN_JS, "--silent", "--no-update-notifier"], cwd=folder, check=True, timeout=300)
    (archive,) = folder.glob("*.tgz")
    assert hashlib.sha256(archive.read_bytes()).hexdigest() == BPMN_JS_SHA256
    with tarfile.open(archive) as package:
        script = package.extractfile("package/dist/bpmn-viewer.production.min.js")
        assert script
        return script.read().decode()


@pytest.mark.exhaustive
async def test_bpmn_js_opens_every_file_without_a_warning(browser: Browser, tmp_path: Path) -> None:
    async with await browser.new_page() as page:
        await page.add_script_tag(content=download_bpmn_viewer(tmp_path))
        for language in LANGUAGES:
            for name, diagram in build_all_diagrams(language).items():
                warnings, drawn = await page.evaluate(IMPORT_SCRIPT, render_bpmn(diagram))
                assert (name, warnings, drawn) == (name, [], len(diagram.nodes) + len(diagram.edges))
        broken = render_bpmn(diagram).replace('sourceRef="node_', 'sourceRef="none_', 1)
        assert (await page.evaluate(IMPORT_SCRIPT, broken))[0]
