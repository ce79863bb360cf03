"""Compresses large HTML pages with gzip, such as the results table of a commission sitting."""

import gzip

from starlette.requests import Request
from starlette.responses import HTMLResponse

from services.portal.cookies import is_https_request

MAX_UNCOMPRESSED_PAGE_BYTES = 40_000
COMPRESSION_LEVEL = 3
"""The higher levels take twice as long, and save less than a tenth of a page's bytes."""


def compress_long_page(request: Request, page: HTMLResponse) -> HTMLResponse:
    if len(page.body) > MAX_UNCOMPRESSED_PAGE_BYTES and _may_compress(request):
        page.body = gzip.compress(page.body, compresslevel=COMPRESSION_LEVEL, mtime=0)
        page.headers.update({"Content-Encoding": "gzip", "Content-Length": str(len(page.body))})
    return page


def _may_compress(request: Request) -> bool:
    """Return True if the browser accepts gzip and the compressed length cannot leak the page's content.

    A page echoes its query string. Another site could make the browser load it with chosen queries, and guess its text
    from the compressed lengths (the BREACH attack). Over HTTPS, a page is therefore compressed only if the request
    comes from the portal itself or from the address bar.
    """
    is_own_navigation = request.headers.get("sec-fetch-site") in ("same-origin", "none")
    is_safe = is_own_navigation or not is_https_request(request.scope)
    return is_safe and "gzip" in request.headers.get("accept-encoding", "")
