"""The size limit of each form. It is checked before the form is read."""

from typing import NamedTuple

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.session import render_login
from services.portal.visit import PortalRequestContext


class FormSizeLimit(NamedTuple):
    """A form's maximum size in bytes, and the translation key of the error for exceeding it.

    With `requires_login`, a user who is not logged in may send at most `MAX_TEXT_ONLY_FORM_BYTES`.
    """

    max_bytes: int
    error: str = "not-read"
    requires_login: bool = False
    max_input_bytes: int = 2**20


MAX_TEXT_ONLY_FORM_BYTES = 250_000
"""The maximum size in bytes of a form that holds text but no files.

A form up to this size is read even after the user's session has ended, so that no input is lost.
"""
MAX_FORM_FIELDS = 10_000
"""The most inputs of any form. It is enough for 200 agenda items with 40 votes or 30 criteria each."""
MAX_CARRIED_FILE_BYTES = 8_000_000
"""A preview carries an act's archive or an office's table on in a text input, in Base64."""
DEFAULT_FORM_SIZE_LIMIT = FormSizeLimit(24_000)
"""The size limit of most forms. It allows a few short fields and an electronic signature with its certificates."""
FORM_SIZE_LIMIT_BY_PATH_SUFFIX = {
    "/{command}": FormSizeLimit(100_000_000, "too-large", requires_login=True),
    "/acts": FormSizeLimit(100_000_000, "too-large", requires_login=True, max_input_bytes=MAX_CARRIED_FILE_BYTES),
    # The form holds two files, one of them in Base64.
    "/imports/{provider}": FormSizeLimit(
        13_000_000, "import-too-large", requires_login=True, max_input_bytes=MAX_CARRIED_FILE_BYTES
    ),
    "/offices/{office:path}": FormSizeLimit(MAX_TEXT_ONLY_FORM_BYTES),
    **dict.fromkeys(("/cases", "/cases/complaints", "/examinations"), FormSizeLimit(MAX_TEXT_ONLY_FORM_BYTES)),
    "/hand-overs": FormSizeLimit(MAX_TEXT_ONLY_FORM_BYTES),
    "/estimate": FormSizeLimit(MAX_TEXT_ONLY_FORM_BYTES),
    "/contract-text": FormSizeLimit(20_000_000, "standard-terms-too-large", requires_login=True),
    "/new-agency": FormSizeLimit(MAX_TEXT_ONLY_FORM_BYTES),
    "/agencies/{name}/change": FormSizeLimit(MAX_TEXT_ONLY_FORM_BYTES),
    "/take-over-act": FormSizeLimit(MAX_TEXT_ONLY_FORM_BYTES),
    "/values": FormSizeLimit(4 * MAX_TEXT_ONLY_FORM_BYTES, requires_login=True),
    "/login/resume": FormSizeLimit(4 * MAX_TEXT_ONLY_FORM_BYTES),  # URL encoding triples a Cyrillic text.
    "/sittings/{sitting:uuid}/results": FormSizeLimit(5_000_000, requires_login=True),
    "/sittings/{sitting:uuid}/points": FormSizeLimit(4 * MAX_TEXT_ONLY_FORM_BYTES, requires_login=True),
    "/papers": FormSizeLimit(1_000_000, "too-large-to-check"),
}
"""The size limits of forms that may exceed the default, by the end of the route's path.

The API also limits the size of each uploaded file.
"""


def get_form_size_limit(route_path: str) -> FormSizeLimit:
    """Return the size limit of the form that is sent to the route with this path template."""
    limits = (limit for ending, limit in FORM_SIZE_LIMIT_BY_PATH_SUFFIX.items() if route_path.endswith(ending))
    return next(limits, DEFAULT_FORM_SIZE_LIMIT)


async def refuse_oversized_form(visit: PortalRequestContext, limit: FormSizeLimit) -> Response | None:
    """Return the page that refuses the form because of its size, or None if the form may be read.

    A chunked body has no declared length, so it is refused. Browsers always declare the length of a form.
    """
    headers = visit.request.headers
    length = int(headers.get("content-length", 0))
    if "transfer-encoding" in headers or length > limit.max_bytes:
        problem = visit.build_portal_error(limit.error, limit.max_bytes // 1_000_000)
        return visit.render_page("problem.html", 413, problem=problem)
    if limit.requires_login and length > MAX_TEXT_ONLY_FORM_BYTES and not await _is_logged_in(visit):
        return await render_login(visit, 401, to=visit.request.url.path.rpartition("/")[0] or "/")
    return None


async def _is_logged_in(visit: PortalRequestContext) -> bool:
    """Ask the API whether the user's token is valid, because the portal cannot verify it."""
    try:
        await visit.api.read("/api/intake/v1/accounts/me")
    except ApiError as problem:
        if problem.status != 401:
            raise
        return False
    return True
