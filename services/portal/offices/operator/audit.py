"""Audit pages: the history of a case, and the access log of who opened whose data."""

import asyncio
from collections import Counter
from collections.abc import Mapping
from datetime import datetime
from typing import Final

from starlette.responses import Response

from services.portal.agencies.questions import fetch_questions_to_agencies
from services.portal.api_client import (
    ALL_SERVICES,
    MAX_ITEMS_PER_PAGE,
    fetch_all_pages,
    none_if_forbidden_or_not_found,
)
from services.portal.api_types import PersonalDataAccessResponse
from services.portal.visit import PortalRequestContext

ACCESS_LOG_BATCH_SIZE = 100
"""How many ids (of applications or accounts) go into one access log request, and how many rows are shown per page."""


async def audit_page(visit: PortalRequestContext) -> Response:
    """Show the auditor's start page, with a search for a case or a person, and the reviews of payments."""
    payers = await none_if_forbidden_or_not_found(visit.api.read("/api/commission/v1/payments", readable="true"))
    return visit.render_page("offices/operator/audit.html", payers=payers)


async def case_history_page(visit: PortalRequestContext) -> Response:
    """Show every event of a case with its actor, legal paragraph, deadline, and whether it is still in effect."""
    application = visit.request.path_params["application"]
    state, events = await asyncio.gather(
        visit.api.read("/api/notification/v1/applications/{application}", application=application),
        visit.api.read("/api/notification/v1/facts/{subject}", subject=application),
    )
    entries = {entry["fact"]: entry for entry in state["timeline"]}
    history_rows = [{**event, "step": entries.get(event["id"])} for event in events]
    sitting_ids = dict.fromkeys(event["data"]["sitting"] for event in events if event["type"] == "ApplicationDecided")
    sitting_reads = (
        visit.api.read("/api/commission/v1/sittings/{sitting}", sitting=sitting) for sitting in sitting_ids
    )
    has_questions = any(event["type"] == "QuestionAsked" for event in events)
    sittings, questions = await asyncio.gather(
        asyncio.gather(*(none_if_forbidden_or_not_found(read) for read in sitting_reads)),
        fetch_questions_to_agencies(visit, application, is_wanted=has_questions),
    )
    return visit.render_page(
        "offices/operator/history.html",
        state=state,
        done=history_rows,
        sittings=[*filter(None, sittings)],
        questions=questions,
    )


async def case_access_log_page(visit: PortalRequestContext) -> Response:
    """Show who opened this application or the applicant's account."""
    application = visit.request.path_params["application"]
    details = await visit.api.read("/api/intake/v1/applications/{application}", application=application)
    subjects = {str(application): "", details["applicant"]["account"]: ""}
    return await _render_access_log(visit, f"/cases/{application}", details["number"], subjects)


async def evaluation_access_log_page(visit: PortalRequestContext) -> Response:
    """Show who opened the files of the evaluation's objections."""
    evaluation = str(visit.request.path_params["evaluation"])
    return await _render_access_log(
        visit, f"/evaluations/{evaluation}", visit.translate("objections"), {evaluation: ""}
    )


async def person_access_log_page(visit: PortalRequestContext) -> Response:
    """Show who opened this person's account, their applications, or other cases and lists that name them."""
    account = visit.request.path_params["account"]
    details = await visit.api.read("/api/intake/v1/accounts/{account}", account=account)
    subjects = {
        str(account): "",
        details["pseudonym"]: "",
        **{filed["id"]: filed["number"] for filed in (*details["applications"], *details["named_in"])},
    }
    return await _render_access_log(visit, f"/people/{account}", details["name"], subjects)


async def _render_access_log(
    visit: PortalRequestContext, back: str, title: str | None, subjects: Mapping[str, str]
) -> Response:
    """Render the page that shows who opened the given applications, accounts or lists.

    By default, it lists those users. With `?by=ACCOUNT`, it lists that user's accesses by minute, newest first.

    `subjects` maps the id of each application, account or list to the number shown as its label, or to "" for no label.
    """
    subject_ids, query = list(subjects), visit.request.query_params
    api_calls = (
        _fetch_accesses(visit, service, subject_ids[offset : offset + ACCESS_LOG_BATCH_SIZE])
        for service in ALL_SERVICES
        for offset in range(0, len(subject_ids), ACCESS_LOG_BATCH_SIZE)
    )
    accesses = sorted(
        (o for batch in await asyncio.gather(*api_calls) for o in batch), key=lambda o: o["at"], reverse=True
    )
    by_account: dict[str, list[PersonalDataAccessResponse]] = {}
    for access in accesses:
        by_account.setdefault(access["account"], []).append(access)
    if not (account_accesses := by_account.get(query.get("by", ""))):
        return visit.render_page("offices/operator/openings.html", back=back, about=title, by=by_account)
    lines = list(
        Counter(
            (_truncate_to_minute(o["at"]), o["what"], subjects[o["subject"]], _get_legal_ground(o))
            for o in account_accesses
        ).items()
    )
    first = int(query["from"][:9]) if query.get("from", "").isdecimal() else 0
    next_offset = str(first + ACCESS_LOG_BATCH_SIZE) if lines[first + ACCESS_LOG_BATCH_SIZE :] else None
    return visit.render_page(
        "offices/operator/opened_by.html",
        about=title,
        who=account_accesses[0],
        lines=lines[first:][:ACCESS_LOG_BATCH_SIZE],
        next=next_offset,
    )


async def _fetch_accesses(
    visit: PortalRequestContext, service: str, subjects: list[str]
) -> list[PersonalDataAccessResponse]:
    route: Final = "/api/{service}/v1/openings"
    return await fetch_all_pages(
        lambda cursor: visit.api.read(route, service=service, limit=MAX_ITEMS_PER_PAGE, cursor=cursor, subject=subjects)
    )


def _get_legal_ground(access: PersonalDataAccessResponse) -> str | None:
    """Return the legal ground on which another agency read the data. An official's access has none."""
    return agency["ground"] if (agency := access.get("agency")) else None


def _truncate_to_minute(at: str) -> str:
    return datetime.fromisoformat(at).isoformat(timespec="minutes")
