"""Tells a page's script that the answer for which it waits has come.

The script (`static/waiting.js`) sets a cookie when the user follows a link or sends a form. If the answer is a file, the
page stays open, and only the deleted cookie shows that the wait is over.
"""

from starlette.responses import Response

from services.portal.visit import PortalRequestContext

WAITING_COOKIE = "waiting"


def end_wait(visit: PortalRequestContext, response: Response) -> None:
    """Delete the cookie, unless the browser has another request to make, or a script made this one in the background."""
    is_navigation = "text/html" in visit.request.headers.get("accept", "") or "content-disposition" in response.headers
    if WAITING_COOKIE in visit.request.cookies and is_navigation and "location" not in response.headers:
        visit.cookies[WAITING_COOKIE] = None
