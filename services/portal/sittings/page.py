"""The page of a commission sitting: a results form for the secretary, a voting form for members, and a record for others."""

import asyncio
from collections.abc import Mapping, Sequence
from typing import Final, TypedDict, final

from starlette.responses import Response

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.api_types import (
    AgendaItemResponse,
    AvailableCommandResponse,
    Problem,
    RefusedItemResponse,
    SittingResponse,
    SittingTableResponse,
)
from services.portal.cases.examination import add_details_to_conclusions
from services.portal.command import prepare_command_form
from services.portal.sittings.stale_table import describe_shown_table, merge_present_table
from services.portal.sittings.table_form import (
    SittingResultsInput,
    group_errors_by_application,
    summarize_form_errors,
)
from services.portal.visit import PortalRequestContext

SITTINGS_API_PATH = "/api/commission/v1/sittings"
SITTINGS_PER_PAGE = 30


@final
class SittingWithoutTable(TypedDict):
    sitting: SittingResponse


async def commission_sitting_page(visit: PortalRequestContext) -> Response:
    return await render_sitting(visit, str(visit.request.path_params["sitting"]))


async def sittings_page(visit: PortalRequestContext) -> Response:
    """List the sittings that the user may open, the latest first."""
    cursor = visit.request.query_params.get("from")
    page = await visit.api.read("/api/commission/v1/sittings", mine="true", cursor=cursor, limit=SITTINGS_PER_PAGE)
    return visit.render_page("sittings/list.html", sittings=page["items"], next=page["next"])


def _select_commands_for_page(
    commands: list[AvailableCommandResponse], current_item: AgendaItemResponse | None
) -> list[AvailableCommandResponse]:
    """Keep the commands for the whole sitting and for its current item. Closing a ranking has a page of its own."""
    application = current_item["application"] if current_item else None
    return [c for c in commands if c["name"] != "close-ranking" and c["item"] in (None, application)]


def _split_off_barred_commands(commands: list[AvailableCommandResponse]) -> dict[str, object]:
    barred = [c for c in commands if c["blocked"] and c["blocked"].get("barred")]
    return {"commands": [c for c in commands if c not in barred], "barred": barred}


async def render_sitting(
    visit: PortalRequestContext,
    sitting_id: str,
    typed: SittingResultsInput | None = None,
    problem: Problem | None = None,
    status: int = 200,
) -> Response:
    """Render a sitting's page. `typed` is the secretary's input in the results table, and `problem` says why it was rejected."""
    table, commands = await asyncio.gather(
        _fetch_sitting_with_voting_results(visit, sitting_id),
        visit.api.read("/api/commission/v1/sittings/{sitting}/commands", sitting=sitting_id),
    )
    sitting = table["sitting"]
    items = [item for item in sitting["items"] if not item["off"]]
    current_item = None if sitting["call"] else next((item for item in items if not item["count"]), None)
    commands = _select_commands_for_page(commands, current_item)
    vote = next((c for c in commands if c["name"] == "vote" and not c["blocked"]), None)
    has_begun = sitting["state"] == "begun" or any(c["name"] == "call-roll" and not c["blocked"] for c in commands)
    is_printed = "print" in visit.request.query_params
    is_editable = bool("rows" in table and current_item and has_begun and not is_printed)
    if typed and "rows" in table:
        typed, visit.form_changes = merge_present_table(visit, typed, table)
    typed, row_errors = typed or SittingResultsInput.for_new_form(sitting), group_errors_by_application(problem or {})
    values = {
        "sitting": sitting,
        "table": table,
        "sitting_url": f"/sittings/{sitting_id}",
        "items": items,
        "now": current_item,
        **await _fetch_item_details(visit, sitting_id, sitting, current_item),
        **_split_off_barred_commands([c for c in commands if c is not vote]),
        "vote": vote,
        "is_printed": is_printed,
        "is_editable": is_editable,
        "table_seal": visit.signer.sign(visit.account_id, describe_shown_table(sitting_id, sitting)),
    }
    errors = {"problem": problem, "row_errors": row_errors, "summary": summarize_form_errors(problem or {}, sitting)}
    form: Mapping[str, object] = await prepare_command_form(visit, vote) if vote else {}
    return visit.render_page("sittings/sitting.html", status, typed=typed, **values, **errors, **form)


async def _fetch_sitting_with_voting_results(
    visit: PortalRequestContext, sitting_id: str
) -> SittingTableResponse | SittingWithoutTable:
    """Fetch the sitting's results table if the user is its secretary. For other users, return only the `sitting` entry."""
    is_secretary = "secretary" in visit.roles
    table = (
        await none_if_forbidden_or_not_found(
            visit.api.read("/api/commission/v1/sittings/{sitting}/results", sitting=sitting_id)
        )
        if is_secretary
        else None
    )
    return table or {"sitting": await visit.api.read("/api/commission/v1/sittings/{sitting}", sitting=sitting_id)}


async def _fetch_item_details(
    visit: PortalRequestContext, sitting_id: str, sitting: SittingResponse, current_item: AgendaItemResponse | None
) -> dict[str, object]:
    conclusions, refused = await asyncio.gather(
        _fetch_expert_conclusions(visit, sitting_id, current_item),
        _fetch_refused_agenda_items(visit, sitting_id, sitting),
    )
    return {"conclusions": conclusions, "refused": {row["application"]: row for row in refused}}


async def _fetch_refused_agenda_items(
    visit: PortalRequestContext, sitting_id: str, sitting: SittingResponse
) -> list[RefusedItemResponse]:
    """Fetch the grounds for refusal and the hearings of the applications that the commission refused at this sitting."""
    is_any_refused = any(item["state"] == "refused" for item in sitting["items"])
    return (
        await visit.api.read("/api/commission/v1/sittings/{sitting}/refused-items", sitting=sitting_id)
        if is_any_refused
        else []
    )


async def _fetch_expert_conclusions(
    visit: PortalRequestContext, sitting_id: str, item: AgendaItemResponse | None
) -> Sequence[object]:
    """Fetch the experts' conclusions on an item of the agenda.

    Return an empty list when the page refreshes itself in the background. Otherwise every refresh would add an entry to
    the access log.
    """
    if item is None or visit.request.headers.get("sec-fetch-dest") == "empty":
        return []
    route: Final = "/api/commission/v1/sittings/{sitting}/items/{application}/conclusions"
    versions = await visit.api.read(route, sitting=sitting_id, application=item["application"])
    return await add_details_to_conclusions(visit, item["application"], versions)


async def download_protocol(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(
        f"{SITTINGS_API_PATH}/{visit.request.path_params['sitting']}/protocol/packet"
    )


async def download_signatures_scan(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    return await visit.proxy_file_download(f"{SITTINGS_API_PATH}/{params['sitting']}/protocol/scans/{params['digest']}")
