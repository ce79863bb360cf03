"""Papers as PDF: a template of text, set in the house's look, from values that are never taken for markup.

PDF/A, so that it can be kept; the same paper is the same bytes on every machine.

Why: docs/decisions/0021-render-with-typst-and-leather.md
"""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time
from io import BytesIO
from pathlib import Path
from typing import Any

import segno
from typst import Compiler, TypstError

from shared.address import address
from shared.papers.letters import fonts, legible
from shared.papers.templates import HOUSE, Template, template_of
from shared.procedure.act import Edition
from shared.procedure.editions import FileFault, InvalidRegulation
from shared.texts.sentences import say

PACKAGE = re.compile(r"""["']@""")
"""typst would ask the internet for it, and has no switch against that."""
PLACE = re.compile(r"┌─ \S+\.typ:(\d+):(\d+)")


@dataclass(frozen=True, slots=True)
class Paper:
    """A paper of one case. `kind` names its template; `said`: the values that the template tells; `drawn`: the legal day;
    `specimen`: of a demonstration, which says so on each page; `code`: by which whoever holds it finds it; `signed_text`:
    what people sign, where that names this paper; `templates`: those that were published with the act, by their place there."""

    kind: str
    edition: Edition
    drawn: date
    said: dict[str, Any]
    specimen: bool = False
    code: str | None = None
    signed_text: str | None = None
    templates: Mapping[str, str] = field(default_factory=dict)

    @property
    def number(self) -> str | None:
        """Its own; of a protocol's annex that of the protocol."""
        number: str | None = self.said["number"]
        return number


def draw(paper: Paper, template: Template | None = None) -> bytes:
    """The PDF. Takes tens of milliseconds of CPU: not for the event loop. Raises InvalidRegulation, with file and line, where
    the template can't be set. `template`: the one that holds on that day, where none is given."""
    path, text = template or template_of(paper.edition, paper.kind, paper.drawn, paper.templates)
    if PACKAGE.search(text):
        what = say("a template may import only house.typ: remove the package")
        raise InvalidRegulation([FileFault(path, None, "", what)])
    try:
        made = _compiler(text, _given(paper)).compile(
            format="pdf", pdf_standards=["a-3a", "ua-1"], timestamp=datetime.combine(paper.drawn, time(), UTC)
        )
    except TypstError as error:
        raise InvalidRegulation([_fault(path, error)]) from None
    assert isinstance(made, bytes)
    return made


def _fault(path: Path, error: TypstError) -> FileFault:
    """typst says in English what it stumbled over."""
    place = PLACE.search(error.diagnostic)
    return FileFault(
        path, int(place[1]) if place else None, f"column {int(place[2]) + 1}" if place else "", error.message
    )


def _compiler(template: str, given: str) -> Compiler:
    """It reads the house's words and no other file, and has no network."""
    return Compiler(
        template.encode(), root=HOUSE, font_paths=fonts(), ignore_system_fonts=True, sys_inputs={"said": given}
    )


def _given(paper: Paper) -> str:
    provider, drawn = paper.edition.procedure.provider.title, paper.drawn
    common = {
        "provider": provider.by_language,
        "drawn": {"year": drawn.year, "month": drawn.month, "day": drawn.day},
        "specimen": paper.specimen,
        "signed": (),
        **_found_by(paper.code),
    }
    return json.dumps({**common, **legible(paper.said)}, ensure_ascii=False)


def _found_by(code: str | None) -> dict[str, str | None]:
    """Where the paper is found, also as a drawing for phones."""
    place = address()
    link = place and (f"{place}/papers/{code}" if code else f"{place}/papers")
    return {"address": place, "code": code, "link": link, "qr": _qr(link) if link and code else None}


def _qr(link: str) -> str:
    drawn = BytesIO()
    segno.make_qr(link, error="m").save(drawn, kind="svg", border=0, xmldecl=False, svgclass=None, lineclass=None)
    return drawn.getvalue().decode()
