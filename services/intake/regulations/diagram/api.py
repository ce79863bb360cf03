"""Public REST routes for a procedure's diagrams: their content, and their files."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.regulations.diagram.schemas import ProcedureDiagramsResponse, list_diagram_responses
from services.intake.regulations.edition.api import DateQueryParameter
from services.intake.regulations.edition.editions import load_regulation_editions, select_current_edition
from shared.diagrams.build import list_diagram_kinds
from shared.diagrams.formats import MEDIA_TYPE_BY_FORMAT, DiagramFormat
from shared.diagrams.model import DiagramKind
from shared.procedure.editions import PublishedEdition
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.commands import FilterText
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

router = APIRouter(
    prefix=f"{INTAKE_API_PREFIX}/procedures/{{act}}/{{procedure}}/diagrams",
    tags=["procedures"],
    dependencies=[Depends(allow_anyone)],
)


async def load_requested_edition(
    request: Request,
    act: str,
    procedure: str,
    edition: Annotated[FilterText | None, Query(description="An edition's digest, such as that of a case")] = None,
    on: DateQueryParameter = None,
) -> PublishedEdition:
    """Return the procedure's edition with the digest `edition`, or else the edition that applies on the date `on`.

    Raise NotFound if the procedure or the digest is unknown.
    """
    node = get_service_node(request)
    editions = await load_regulation_editions(node.store, f"{act}/{procedure}")
    if matching := [published for published in editions if not edition or published.digest == edition]:
        return select_current_edition(matching, await node.read_clock(), on)[0]
    raise NotFound


RequestedEdition = Annotated[PublishedEdition, Depends(load_requested_edition)]


@router.get("", summary="Get the lanes, boxes and arrows of a procedure's diagrams")
async def get_procedure_diagrams(published: RequestedEdition, language: RequestLanguage) -> ProcedureDiagramsResponse:
    diagrams = list_diagram_responses(published.edition, language)
    return ProcedureDiagramsResponse(procedure=published.edition.code, edition=published.digest, diagrams=diagrams)


@router.get(
    "/{diagram}",
    summary="Download a diagram with its legend, as SVG, PDF or BPMN 2.0",
    response_class=Response,
    responses=describe_file_response(*MEDIA_TYPE_BY_FORMAT.values()),
)
async def download_procedure_diagram(
    request: Request,
    published: RequestedEdition,
    diagram: DiagramKind,
    language: RequestLanguage,
    file_format: Annotated[DiagramFormat, Query(alias="format")] = "svg",
    lang: Annotated[Language | None, Query(description="Replaces Accept-Language, which a link cannot set")] = None,
    contradictions: Annotated[bool, Query(description="Whether to mark and list the act's contradictions")] = True,
) -> Response:
    """Download one diagram of a procedure. The interaction diagram returns 404 if the procedure has no portal steps."""
    if diagram not in list_diagram_kinds(published.edition):
        raise NotFound
    language = lang or language
    content = await request.app.state.diagram_files.load(published, diagram, file_format, language, contradictions)
    name = f"{published.edition.code.replace('/', '_')}_{diagram}_{language}.{file_format}"
    headers = {
        "Content-Disposition": f'attachment; filename="{name}"',
        "Content-Language": language,
        "Vary": "Accept-Language",
    }
    return Response(content, media_type=MEDIA_TYPE_BY_FORMAT[file_format], headers=headers)
