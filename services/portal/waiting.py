"""Stops the page's loading spinner by deleting a cookie when the response is ready.

The script `static/waiting.js` sets a cookie when the user follows a link or submits a form. If the response is a file
download, the page stays open, so the script notices the end of the wait only because the portal deletes that cookie.
"""

from starlette.responses import Response

from services.portal.visit import PortalRequestContext

WAITING_INDICATOR_COOKIE = "waiting"


def stop_waiting_indicator(visit: PortalRequestContext, response: Response) -> None:
    """Delete the `waiting` cookie to stop the waiting indicator, unless this is a redirect or a script's background request."""
    is_navigation = "text/html" in visit.request.headers.get("accept", "") or "content-disposition" in response.headers
    if WAITING_INDICATOR_COOKIE in visit.request.cookies and is_navigation and "location" not in response.headers:
        visit.cookies[WAITING_INDICATOR_COOKIE] = None
