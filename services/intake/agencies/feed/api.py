"""REST routes of the agencies' feed."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from fastapi.responses import FileResponse

from services.intake.agencies.agency.access import CurrentAgency
from services.intake.agencies.feed.building import find_position_of_newest_feed_input_event
from services.intake.agencies.feed.cursors import decode_feed_cursor, encode_feed_cursor
from services.intake.agencies.feed.reading import read_feed_page
from services.intake.agencies.feed.schemas import AgencyEventPage
from services.intake.agencies.feed.subscription import get_agency_feed
from shared.contracts.agency_events_asyncapi import AGENCY_ASYNCAPI_FILE
from shared.identity.agencies import AGENCIES_API_PREFIX
from shared.kernel.store.event_store import START_POSITION
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.read_your_writes import MAX_WAIT_SECONDS

DEFAULT_PAGE_SIZE = 100
MAX_PAGE_SIZE = 1_000
YAML_MEDIA_TYPE = "application/yaml"

router = APIRouter(prefix=AGENCIES_API_PREFIX, tags=["agencies' feed"])


@router.get("/events", summary="Read the agency's events")
async def list_agency_events(
    request: Request,
    agency: CurrentAgency,
    after: Annotated[str, Query(description="The `next` of the previous page. Without it, the feed starts anew")] = "",
    limit: Annotated[
        int, Query(ge=1, le=MAX_PAGE_SIZE, description="A page may be a little longer")
    ] = DEFAULT_PAGE_SIZE,
) -> AgencyEventPage:
    """Return the next page of the agency's events. The events of one case come in causal order.

    An unknown cursor gets the status 410. In that case, read again from the start and skip the event ids that you
    already have.
    """
    node = get_service_node(request)
    start = await decode_feed_cursor(node.store, after) if after else START_POSITION
    page = await read_feed_page(node, agency, start, limit)
    has_more = page.is_full
    if not has_more and page.end < (newest := await find_position_of_newest_feed_input_event(node.store)):
        await get_agency_feed(node).checkpoint.wait_for(newest, MAX_WAIT_SECONDS)
        page = await read_feed_page(node, agency, start, limit)
        has_more = page.is_full or page.end < newest
    cursor = str(UUID(after.strip())) if after and page.end == start else await encode_feed_cursor(node.store, page.end)
    return AgencyEventPage(items=[placed.event for placed in page.events], next=cursor, more=has_more)


@router.get(
    "/asyncapi.yaml",
    summary="Get the AsyncAPI description of the agencies' events",
    dependencies=[Depends(allow_anyone)],
    response_class=FileResponse,
    responses={200: {"content": {YAML_MEDIA_TYPE: {}}}},
)
async def get_agency_asyncapi() -> FileResponse:
    return FileResponse(AGENCY_ASYNCAPI_FILE, media_type=YAML_MEDIA_TYPE)
