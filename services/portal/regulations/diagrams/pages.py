"""The pages with a service's diagrams and with a case's progress on them, and their downloads."""

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.cases.state import fetch_case_state
from services.portal.regulations.diagrams.editions import fetch_diagrams
from services.portal.regulations.diagrams.figure import render_published_diagram_html
from services.portal.regulations.diagrams.pictures import Picture, serve_picture
from services.portal.regulations.diagrams.progress import render_case_progress_diagram
from services.portal.visit import PageRoute, PortalRequestContext


async def service_diagrams_page(visit: PortalRequestContext) -> Response:
    params, figures = visit.request.path_params, []
    service = await visit.api.read(
        "/api/intake/v1/procedures/{act}/{procedure}", act=params["act"], procedure=params["procedure"]
    )
    procedure, edition = service["code"], service["edition"]
    for diagram in await fetch_diagrams(visit, procedure, edition):
        picture = Picture(
            procedure=procedure, edition=edition, kind=diagram.kind, language=visit.language, with_contradictions=True
        )
        figures.append((diagram, await render_published_diagram_html(visit, diagram, picture)))
    return visit.render_page("regulations/diagrams/service.html", service=service, figures=figures)


async def case_diagram_page(visit: PortalRequestContext) -> Response:
    state = await fetch_case_state(visit, visit.request.path_params["application"])
    if (figure := await render_case_progress_diagram(visit, state)) is None:
        raise ApiError(404, {})
    return visit.render_page("regulations/diagrams/case.html", state=state, figure=figure)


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
    ("/cases/{application:uuid}/diagram", case_diagram_page, ()),
    ("/services/{act}/{procedure}/diagrams", service_diagrams_page, ()),
    ("/services/{act}/{procedure}/diagrams/{diagram}.{format}", download_diagram, ()),
    ("/diagrams/{layout}.svg", serve_picture, ()),
)
