"""MkDocs hooks that add the generated reference and the pages from outside `docs`, and make the site work offline."""

import os
import re
from collections.abc import Callable, Iterator
from importlib import import_module
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from docs.builder.offline import convert_search_index, find_remote_resources

ROOT = Path(__file__).resolve().parents[2]
GUIDES = ROOT / "services" / "portal" / "help" / "guides"
URI_BY_INCLUDED_FILE = {
    ROOT / "CHANGELOG.md": "changelog.md",
    ROOT / "CONTRIBUTING.md": "development/contributing.md",
    ROOT / "tests" / "benchmarks" / "RESULTS.md": "development/benchmark-results.md",
    **{file: f"guides/{file.relative_to(GUIDES)}" for file in sorted(GUIDES.glob("*/*"))},
}
LINKED_PATH_PATTERN = re.compile(r"(?<=\]\()[\w./-]+(?=[#)])")
GENERATED_PART_PATTERN = re.compile(r"^> `make docs` generates .*", re.MULTILINE | re.DOTALL)
"""The note with which a page of `docs/reference` ends. The module of the same name in `reference` replaces it."""


def on_files(files: Files, config: MkDocsConfig) -> Files:
    for path, uri in URI_BY_INCLUDED_FILE.items():
        files.append(File.generated(config, uri, abs_src_path=str(path)))
    return files


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    source = Path(str(page.file.abs_src_path)).resolve()
    if source.is_relative_to(GUIDES):
        page.meta["language"] = source.parent.name
    markdown = LINKED_PATH_PATTERN.sub(lambda link: translate_link(link[0], source), markdown)
    return GENERATED_PART_PATTERN.sub(lambda _: render_reference(source.stem), markdown)


def on_post_build(config: MkDocsConfig) -> None:
    convert_search_index(Path(config.site_dir))
    if remote := find_remote_resources(Path(config.site_dir)):
        raise PluginError(f"The manual must load nothing from other hosts: {', '.join(remote)}")


def render_reference(name: str) -> str:
    render: Callable[[], Iterator[str]] = import_module(f"docs.builder.reference.{name}").render_blocks
    return "\n\n".join(render())


def translate_link(link: str, source: Path) -> str:
    """Turn a link between files of the repository into one between their places in the manual."""
    return os.path.relpath(_place_in_docs((source.parent / link).resolve()), _place_in_docs(source).parent)


def _place_in_docs(path: Path) -> Path:
    return ROOT / "docs" / URI_BY_INCLUDED_FILE[path] if path in URI_BY_INCLUDED_FILE else path
