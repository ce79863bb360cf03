"""The table of a call's grants, from their contracts to their reports and debts."""

from collections.abc import Sequence

from starlette.responses import Response

from services.portal.api_client import ApiError, encode_path_segment
from services.portal.api_types import CallGrant
from services.portal.visit import PageRoute, PortalRequestContext

ROWS_PER_PAGE = 50
CALL_PATH = "/calls/{act}/{procedure}/{call}"


async def grants_page(visit: PortalRequestContext) -> Response:
    """Show the call that the query names, or else the latest one that has closed."""
    query = visit.request.query_params
    listed = await visit.api.read("/api/commission/v1/calls", contracts="true")
    calls = {f"{call['procedure']}/{call['call']}": call for call in listed}
    if not calls:
        return visit.render_page("payments/grants.html", call=None)
    closed = (key for key, call in calls.items() if call["closes"] < (visit.api.now or ""))
    key = query.get("call") or next(closed, next(iter(calls)))
    if key not in calls:
        raise ApiError(404, {})
    act, procedure, code = key.split("/")
    found = await visit.api.read(
        "/api/commission/v1/calls/{act}/{procedure}/{call}/grants",
        act=act,
        procedure=procedure,
        call=code,
        stage=query.get("stage"),
        cursor=query.get("from"),
        limit=ROWS_PER_PAGE,
        after=query.get("after") or visit.after,
    )
    batches = _list_batches(visit, calls[key]["provider"], found["items"])
    return visit.render_page(
        "payments/grants.html", call=calls[key], key=key, calls=calls, found=found, batches=batches
    )


def _list_batches(visit: PortalRequestContext, provider: str, rows: Sequence[CallGrant]) -> dict[str, list[str]]:
    """Return the cases for each bulk action that the user's roles may have. Its table checks each case."""
    unconfirmed = [row for row in rows if row["is_awaiting_confirmation"]]
    at_counter = [row for row in rows if row["is_on_paper"] and "applicant" in row["unsigned_by"]]
    without_account = [row for row in at_counter if not row["has_payment_details"] and row not in unconfirmed]
    candidates = (
        ("complete-contract", ("chancellery",), without_account),
        ("sign-contract", ("head",), [row for row in rows if "provider" in row["unsigned_by"]]),
        ("record-signature", ("chancellery",), at_counter),
        (
            "record-contract-payment",
            ("executor",),
            [r for r in rows if r["stage"] == "to-pay" and r not in unconfirmed],
        ),
        ("confirm-request", ("executor", "head"), unconfirmed),
    )
    return {
        name: [row["application"] for row in chosen]
        for name, roles, chosen in candidates
        if chosen and any(visit.holds_role(role, provider) for role in roles)
    }


async def download_workbook(visit: PortalRequestContext) -> Response:
    segments = {name: encode_path_segment(value) for name, value in visit.request.path_params.items()}
    workbook = visit.request.url.path.rpartition("/")[2].removesuffix(".xlsx")
    return await visit.proxy_file_download(
        f"/api/commission/v1{CALL_PATH.format_map(segments)}/{workbook}", visit.request.method
    )


ROUTES: tuple[PageRoute, ...] = (
    ("/grants", grants_page, ()),
    (f"{CALL_PATH}/workbook.xlsx", download_workbook, ()),
    (f"{CALL_PATH}/orders-to-pay.xlsx", download_workbook, ("POST",)),
)
