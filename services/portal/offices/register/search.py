"""The search that the registers of cases, complaints and examinations share.

A search travels in its tab's URL, so tabs are independent. It may name a person, so it is encrypted with a random key that only
the browser's session holds. Not even the portal can read it from a log or a browser's history.
"""

import secrets
from collections.abc import Awaitable, Mapping
from typing import Never, TypedDict

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import Problem
from services.portal.text_cipher import TextCipher
from services.portal.visit import PortalRequestContext
from shared.texts.pasted_numbers import find_unbroken_iins, keep_only_case_numbers

SEARCH_KEY_COOKIE = "sought"
MAX_SEARCH_TEXT_LENGTH = 200
PADDING_BLOCK_BYTES = 64
"""A search is padded to a multiple of this, so that its URL does not give away a name's length."""
RegisterFilters = Mapping[str, str | int | None]


class RefusedSearch(TypedDict):
    """An empty page, with the reason why the search text is invalid."""

    items: list[Never]
    next: None
    total: int
    problem: Problem


async def handle_search(visit: PortalRequestContext) -> Response:
    """Redirect to the list of results. Of a long pasted text, only the case numbers and IINs are kept, if it has any."""
    search_text = " ".join((await visit.read_form()).get("sought", "").split())
    if len(search_text) > MAX_SEARCH_TEXT_LENGTH:
        numbers = [keep_only_case_numbers(search_text), *find_unbroken_iins(search_text)]
        search_text = (", ".join(filter(None, numbers)) or search_text)[:MAX_SEARCH_TEXT_LENGTH]
    if not search_text:
        return visit.redirect(visit.request.url.path)
    key = visit.read_encrypted_cookie(SEARCH_KEY_COOKIE) or secrets.token_urlsafe()
    visit.set_encrypted_cookie(SEARCH_KEY_COOKIE, key)
    padded = search_text + " " * (-len(search_text.encode()) % PADDING_BLOCK_BYTES)
    return visit.redirect(visit.request.url.path, search=TextCipher(key.encode()).encrypt(visit.account_id, padded))


def read_search_text(visit: PortalRequestContext) -> str:
    """Return this tab's search, if it has one. Raise ApiError for another session's, instead of listing every case."""
    if not (encrypted := visit.request.query_params.get("search")):
        return ""
    if not visit.api.token:
        raise ApiError(401, {})
    key = visit.read_encrypted_cookie(SEARCH_KEY_COOKIE)
    if key and (search_text := TextCipher(key.encode()).decrypt(visit.account_id, encrypted).strip()):
        return search_text
    raise ApiError(410, visit.build_portal_error("search-ended"))


def build_search(search_text: str, filters: RegisterFilters) -> dict[str, object]:
    return {"sought": search_text, **{name: value for name, value in filters.items() if value}}


async def empty_page_if_refused[PageT](visit: PortalRequestContext, search: Awaitable[PageT]) -> PageT | RefusedSearch:
    try:
        return await search
    except ApiError as problem:
        if problem.status != 422:
            raise
        return {"items": [], "next": None, "total": 0, "problem": visit.describe_error(problem)}
