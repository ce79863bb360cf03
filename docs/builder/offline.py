"""What the built manual needs to work from a disk, on a machine without a network."""

import json
import re
import shutil
from pathlib import Path

REMOTE_URL = r"""["']?((?:https?:)?//[^\s"')>]+)"""
REMOTE_RESOURCE_PATTERNS = {
    ".html": re.compile(rf"<(?!a\s)\w+\s[^>]*?\b(?:src|srcset|href|data|poster)={REMOTE_URL}"),
    ".css": re.compile(rf"(?:url\(|@import)\s*{REMOTE_URL}"),
}


def convert_search_index(site: Path) -> None:
    """Replace MkDocs' JSON index with a script, because a page that was opened from a disk may not fetch files."""
    entries = json.loads((site / "search" / "search_index.json").read_text())["docs"]
    titles = {entry["location"]: entry["title"] for entry in entries}
    sections = [
        {**entry, "page": titles[entry["location"].partition("#")[0]]} for entry in entries if "#" in entry["location"]
    ]
    (site / "sections.js").write_text(f"const SECTIONS = {json.dumps(sections, ensure_ascii=False)};\n")
    shutil.rmtree(site / "search")


def find_remote_resources(site: Path) -> list[str]:
    """Return what the pages and styles load from other hosts. A link that the reader must follow does not count."""
    return [
        f"{file.relative_to(site)} loads {url}"
        for suffix, pattern in REMOTE_RESOURCE_PATTERNS.items()
        for file in sorted(site.rglob(f"*{suffix}"))
        for url in pattern.findall(file.read_text())
    ]
