"""The diagrams on a service's public page, and their downloads."""

from collections.abc import Mapping
from typing import Any

from markupsafe import Markup
from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.regulations.diagrams.editions import fetch_diagrams
from services.portal.regulations.diagrams.figure import render_published_diagram_html
from services.portal.regulations.diagrams.pictures import Picture, serve_picture
from services.portal.visit import PageRoute, PortalRequestContext
from shared.diagrams.model import Diagram


async def render_public_service_diagrams(
    visit: PortalRequestContext, service: Mapping[str, Any]
) -> list[tuple[Diagram, Markup]]:
    procedure, edition, figures = service["code"], service["edition"], []
    for diagram in await fetch_diagrams(visit, procedure, edition):
        picture = Picture(
            procedure=procedure, edition=edition, kind=diagram.kind, language=visit.language, with_contradictions=True
        )
        figures.append((diagram, await render_published_diagram_html(visit, diagram, picture)))
    return figures


async def download_diagram(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    path = f"{INTAKE_API_PATH}/procedures/{params['act']}/{params['procedure']}/diagrams/{params['diagram']}"
    try:
        return await visit.proxy_file_download(path, params={"format": params["format"]}, is_saved=True)
    except ApiError as problem:
        if problem.status != 422:
            raise
        raise ApiError(404, {}) from None  # The address names an unknown diagram or format.


ROUTES: tuple[PageRoute, ...] = (
    ("/services/{act}/{procedure}/diagrams/{diagram}.{format}", download_diagram, ()),
    ("/diagrams/{layout}.svg", serve_picture, ()),
)
