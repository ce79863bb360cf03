"""The list "To hand over": the notices that reached nobody, their papers as one PDF, and one form for their delivery."""

import asyncio
from collections.abc import Mapping, Sequence
from uuid import UUID, uuid4

from starlette.responses import Response

from services.portal import session
from services.portal.api_client import MAX_ITEMS_PER_PAGE, ApiError, none_if_unavailable
from services.portal.api_types import NoticeDeliveryResponse, NoticeToHandOver, PageNoticeToHandOver
from services.portal.visit import FILE_RESPONSE_HEADERS, GET_AND_POST, PageRoute, PortalRequestContext
from shared.documents.packets import join_pdfs

NOTICES_PER_PAGE = 30
LIST_PATH = "/hand-overs"
HAND_OVER_FORM_INPUT = "notices"


async def hand_over_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        return await _record_hand_overs(visit, await visit.read_form())
    page = await _fetch_page(visit)
    return _render_form(visit, page["items"], {}, {}, next=page["next"])


async def _record_hand_overs(visit: PortalRequestContext, typed: Mapping[str, str]) -> Response:
    """Each row is a command of its own. The form comes back without the rows that were saved."""
    kept = {name: [text] for name, text in typed.items()}
    if visit.api.token is None:
        return await session.render_login(visit, 401, to=LIST_PATH, kept=kept)
    rows = _read_shown_rows(visit, typed)
    chosen = [row for row in rows if _is_filled_in(row, typed)]
    errors: dict[str, str] = {}
    for position, row in enumerate(chosen):
        try:
            await _record_hand_over(visit, row, typed)
        except ApiError as error:
            if error.status == 401:
                return await session.render_login(visit, 401, to=LIST_PATH, kept=kept)
            failed = chosen[position:] if error.would_repeat else [row]
            errors |= {one["id"]: _describe_failure(visit, error) for one in failed}
            if error.would_repeat:
                break
    if chosen and not errors:
        return visit.redirect_with_message(visit.translate("hand-over-saved").format(len(chosen)), LIST_PATH)
    left = [row for row in rows if row not in chosen or row["id"] in errors]
    return _render_form(visit, left, typed, errors, 422, saved=len(chosen) - len(errors), is_blank=not chosen)


def restore_hand_over_form(visit: PortalRequestContext, kept: Mapping[str, Sequence[object]]) -> Response:
    typed = {name: str(value) for name, values in kept.items() for value in values}
    return _render_form(visit, _read_shown_rows(visit, typed), typed, {})


def _read_shown_rows(visit: PortalRequestContext, typed: Mapping[str, str]) -> list[NoticeToHandOver]:
    rows: list[NoticeToHandOver] = visit.signer.verify(visit.account_id, typed.get(HAND_OVER_FORM_INPUT, ""))
    return rows


def _is_filled_in(row: NoticeToHandOver, typed: Mapping[str, str]) -> bool:
    way, day, note = (typed.get(f"{name}-{row['id']}", "").strip() for name in ("way", "on", "note"))
    return bool(way or note or typed.get("rest")) or day not in ("", typed.get("today"))


async def _record_hand_over(visit: PortalRequestContext, row: NoticeToHandOver, typed: Mapping[str, str]) -> None:
    """The command changes nothing if it is repeated, so the form needs no key of its own."""
    body = {name: typed.get(f"{name}-{row['id']}", "").strip() or None for name in ("way", "on", "note")}
    if not (body["way"] or body["note"]):  # A row with a note may say that it was not delivered.
        body["way"] = typed.get("rest")
    if not (body["way"] and body["on"]):
        raise ApiError(422, {"title": visit.translate("hand-over-incomplete")})
    path = f"/api/notification/v1/applications/{row['application']}/notices/{row['id']}/hand-over"
    await visit.api.send_command("POST", path, str(uuid4()), json=body)


def _describe_failure(visit: PortalRequestContext, error: ApiError) -> str:
    if error.status == 404:
        return visit.translate("hand-over-gone")
    problem = visit.describe_error(error)
    of_fields = [text for field in error.field_errors for text in (field["what"], field["how"])]
    texts: Sequence[str | None] = of_fields or [problem["title"], problem.get("detail"), problem.get("fix")]
    return " ".join(f"{text.rstrip('.')}." for text in texts if text)


def _render_form(
    visit: PortalRequestContext,
    rows: list[NoticeToHandOver],
    typed: Mapping[str, str],
    errors: Mapping[str, str],
    status: int = 200,
    **values: object,
) -> Response:
    sealed = visit.signer.sign(visit.account_id, rows)
    return visit.render_page(
        "cases/delivery/list.html",
        status,
        rows=rows,
        sealed=sealed,
        typed=typed,
        errors=errors,
        **values,
    )


async def _fetch_page(visit: PortalRequestContext, limit: int = NOTICES_PER_PAGE) -> PageNoticeToHandOver:
    cursor = visit.request.query_params.get("from")
    return await visit.api.read("/api/notification/v1/hand-overs", cursor=cursor, limit=limit, after=visit.after)


async def download_papers_of_page(visit: PortalRequestContext) -> Response:
    """Join the papers of the rows that the page showed. Each service serves only its own documents."""
    shown, page = visit.request.query_params.get("notices", "").split(","), await _fetch_page(visit, MAX_ITEMS_PER_PAGE)
    rows = [row for row in page["items"] if row["id"] in shown][:NOTICES_PER_PAGE]
    files, errors = [], {}
    for row in rows:
        try:
            files.append((await visit.api.send_request("GET", row["paper"])).content)
        except ApiError as error:
            if error.status == 401:
                raise
            errors[row["id"]] = visit.describe_error(error)["title"]
    if errors:  # If a paper were left out silently, the clerk might record it as sent.
        return visit.render_page("cases/delivery/not_printed.html", rows=rows, errors=errors)
    if not files:
        return visit.redirect(LIST_PATH)
    return Response(await asyncio.to_thread(join_pdfs, files), 200, FILE_RESPONSE_HEADERS, "application/pdf")


async def download_paper_of_notice(visit: PortalRequestContext) -> Response:
    application, notice = (visit.request.path_params[name] for name in ("application", "notice"))
    deliveries = await fetch_deliveries(visit, application, None)
    url = next((one["paper"] for one in deliveries if one["id"] == str(notice)), None)
    return await visit.proxy_file_download(url) if url else visit.redirect(f"/cases/{application}", part="papers")


async def fetch_deliveries(
    visit: PortalRequestContext, application: UUID, after: str | None
) -> list[NoticeDeliveryResponse]:
    if not (visit.handles_cases or "auditor" in visit.roles):
        return []
    read = visit.api.read(
        "/api/notification/v1/applications/{application}/deliveries", application=application, after=after
    )
    return await none_if_unavailable(read) or []


ROUTES: tuple[PageRoute, ...] = (
    (LIST_PATH, hand_over_page, GET_AND_POST),
    (f"{LIST_PATH}/paper", download_papers_of_page, ()),
    ("/cases/{application:uuid}/notices/{notice:uuid}/paper", download_paper_of_notice, ()),
)
