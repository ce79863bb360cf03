"""Diagrams as Chromium draws them: the measured boxes, labels and lines, and the BPMN files in bpmn-js."""

import hashlib
import shutil
import subprocess
import tarfile
from pathlib import Path

import pytest
from playwright.async_api import Browser

from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.build import build_diagram
from shared.diagrams.layout import Rectangle
from shared.diagrams.svg import render_svg
from shared.texts.languages import LANGUAGES, Language
from tests.diagrams.geometry import Picture, find_faults
from tests.diagrams.samples import build_all_diagrams, get_editions, mark_every_node

pytestmark = pytest.mark.asyncio(loop_scope="session")

BPMN_JS = "bpmn-js@18.31.1"
BPMN_JS_SHA256 = "060ce3966426bcc8705140ec75626ffb51038d17f54b5dcd1a2f28d36bf797d6"
MEASURE_SCRIPT = """markup => {
  document.body.innerHTML = markup;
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
IMPORT_SCRIPT = """async xml => {
  const viewer = new BpmnJS({container: document.body.appendChild(document.createElement("div"))});
  const {warnings} = await viewer.importXML(xml);
  const drawn = viewer.get("elementRegistry").filter(e => e.type != "label" && /^(node|flow)_/.test(e.id)).length;
  viewer.destroy();
  return [warnings.map(warning => warning.message), drawn];
}"""


@pytest.mark.parametrize("language", LANGUAGES)
async def test_measured_boxes_labels_and_lines_keep_clear_of_each_other(
    browser: Browser, language: Language, exhaustive: bool
) -> None:
    hardest = build_diagram(get_editions()["sozak-2015/hardship"], "directory", language)
    async with await browser.new_page() as page:
        for name, diagram in (build_all_diagrams(language) if exhaustive else {"hardship": hardest}).items():
            for marks in (mark_every_node(diagram), None) if exhaustive else (mark_every_node(diagram),):
                for narrow in (False, True):
                    found = await page.evaluate(MEASURE_SCRIPT, render_svg(diagram, marks, narrow=narrow))
                    picture = Picture(
                        Rectangle(*found["page"]),
                        {code: Rectangle(*bounds) for code, bounds in found["shapes"]},
                        [(text, owner, Rectangle(*bounds)) for text, owner, bounds in found["labels"]],
                        found["lines"],
                    )
                    assert (len(picture.shapes), len(picture.lines)) == (len(diagram.nodes), len(diagram.edges))
                    assert (name, narrow, find_faults(picture)) == (name, narrow, [])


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
