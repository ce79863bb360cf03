"""The HTTP route through which commission or council members read their invitations and other letters about
sittings.
"""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.notification.convocation.projections import fetch_agenda_lines, list_letters_for_member
from services.notification.convocation.schemas import CommissionMemberLetterResponse, build_letter_response
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix="/api/notification/v1", tags=["letters"])


@router.get(
    "/letters",
    name="list_letters",
    summary="My letters about sittings, newest first",
    dependencies=[Depends(ReadYourWrites("letters"))],
)
async def list_my_letters_about_sittings(
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(Role.MEMBER, Role.CHAIR, Role.SECRETARY))],
    language: RequestLanguage,
    limit: PageSize = 50,
    cursor: Cursor = None,
) -> Page[CommissionMemberLetterResponse]:
    after = decode_cursor(cursor, tuple[datetime, UUID]) if cursor else None
    node = get_service_node(request)
    rows = await list_letters_for_member(node.store, caller.account, await node.read_clock(), after, limit + 1)
    page = rows[:limit]
    lines = await fetch_agenda_lines(node.store, page)
    items = [letter for row in page if (letter := build_letter_response(row, lines, language))]
    last = page[-1] if len(rows) > limit else None
    return Page(items=items, next=encode_cursor(last["goes_at"], last["id"]) if last else None)
