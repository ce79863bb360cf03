"""Highlights on procedure diagrams what an uploaded legal act would change, for the operator to review before publishing."""

import asyncio
from collections.abc import Sequence

from services.portal.api_types import EditionPreview, StepChange
from services.portal.formatting import PageFormatter
from services.portal.regulations.diagrams.editions import DIAGRAMS_ADAPTER
from services.portal.regulations.diagrams.figure import render_diagram_html_with_inline_svg
from services.portal.visit import PortalRequestContext
from shared.diagrams.marks import Mark
from shared.diagrams.model import Diagram


async def render_procedure_previews(
    visit: PortalRequestContext, previews: Sequence[EditionPreview]
) -> list[dict[str, object]]:
    """Return the previews of an uploaded act's procedures, each with `figures`: a list of (diagram, HTML) pairs."""
    say, rendered = visit.build_formatter(), []
    for preview in previews:
        figures = []
        for diagram in DIAGRAMS_ADAPTER.validate_python(preview["diagrams"]):
            marks = highlight_changed_diagram_boxes(say, diagram, preview["changes"])
            figures.append((diagram, await asyncio.to_thread(render_diagram_html_with_inline_svg, diagram, marks)))
        rendered.append({**preview, "figures": figures})
    return rendered


def highlight_changed_diagram_boxes(
    say: PageFormatter, diagram: Diagram, changes: Sequence[StepChange]
) -> dict[str, Mark]:
    """Return the highlight for each diagram box that the uploaded act adds or changes, by box code.

    A box counts as added only if all of its steps are new. Otherwise it counts as changed, and its notes name the new
    steps.
    """
    marks = {}
    for box in diagram.nodes:
        own = [change for change in changes if change["diagram"] == diagram.kind and change["step"] in box.steps]
        added = [change for change in own if change["change"] == "added"]
        if own and len(added) == len(box.steps):
            marks[box.code] = Mark("added")
        elif own:
            notes = [say.translate("diagram-step-added", change["title"]) for change in added]
            notes += [note for change in own for note in change["notes"]]
            marks[box.code] = Mark("changed", tuple(dict.fromkeys(notes)))
    return marks
