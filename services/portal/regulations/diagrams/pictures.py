"""Serves a diagram as a separate SVG image, because embedded SVG would be larger than the rest of the page.

The image's URL describes what to draw, so the case need not be read again. That description is encrypted, because it
reveals the case's progress.
"""

import asyncio
from dataclasses import replace

from pydantic import BaseModel, ValidationError
from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.regulations.diagrams.editions import fetch_diagrams
from services.portal.visit import PAGE_RESPONSE_HEADERS, PortalRequestContext
from shared.diagrams.marks import Mark
from shared.diagrams.model import Diagram, DiagramKind
from shared.diagrams.svg import render_svg
from shared.texts.languages import Language

LAYOUTS = ("wide", "narrow")
PICTURE_HEADERS = PAGE_RESPONSE_HEADERS | {"Cache-Control": "private, max-age=3600"}


class Picture(BaseModel):
    """The description of a diagram image: which published diagram to draw, and which of its boxes to highlight."""

    procedure: str
    edition: str
    kind: DiagramKind = "directory"
    language: Language
    marks: dict[str, Mark] = {}
    with_contradictions: bool = False

    def remove_contradiction_notes_unless_requested(self, diagram: Diagram) -> Diagram:
        """Return the diagram without its notes on contradictions in the legal act, unless `with_contradictions` is set."""
        return diagram if self.with_contradictions else diagram.without_contradictions()


def build_diagram_image_urls(visit: PortalRequestContext, picture: Picture) -> dict[str, str]:
    """Return the URL of a diagram's image for each layout (wide and narrow)."""
    encrypted = visit.cipher.encrypt(visit.account_id, picture.model_dump_json(exclude_defaults=True))
    return {layout: f"/diagrams/{layout}.svg?picture={encrypted}" for layout in LAYOUTS}


async def serve_picture(visit: PortalRequestContext) -> Response:
    """Return the SVG image that the encrypted `picture` query parameter describes. It works only for the user it was made for."""
    layout, encrypted = visit.request.path_params["layout"], visit.request.query_params.get("picture", "")
    try:
        picture = Picture.model_validate_json(visit.cipher.decrypt(visit.account_id, encrypted))
    except ValidationError:
        raise ApiError(404, {}) from None
    visit = replace(visit, language=picture.language, api=replace(visit.api, language=picture.language))
    diagrams = await fetch_diagrams(visit, picture.procedure, picture.edition)
    diagram = next((diagram for diagram in diagrams if diagram.kind == picture.kind), None)
    if diagram is None or layout not in LAYOUTS:
        raise ApiError(404, {})
    svg = await asyncio.to_thread(
        render_svg,
        picture.remove_contradiction_notes_unless_requested(diagram),
        picture.marks,
        narrow=layout == "narrow",
    )
    return Response(svg, headers=PICTURE_HEADERS, media_type="image/svg+xml")
