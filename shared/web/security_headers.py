"""Headers that tell a browser to treat every response safely.

These are defaults. Portal pages (`services/portal/visit.py`) and the API docs (`api_docs.py`) set their own policy.
"""

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.address import is_public_address_https

DEFAULT_HEADERS = {
    b"x-content-type-options": b"nosniff",
    b"referrer-policy": b"same-origin",
    b"content-security-policy": b"default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none';"
    b" form-action 'none'; frame-ancestors 'none'",
}
"""The security headers for every response.

Their Content-Security-Policy blocks scripts and external resources. It allows the inline styles of printable sheets and
charts.
"""
PDF_HEADERS = {b"content-security-policy": b"frame-ancestors 'none'"}
"""A looser Content-Security-Policy for PDF responses. The default policy would block some browsers' PDF viewers."""
HTTPS_HEADERS = {b"strict-transport-security": b"max-age=31536000; includeSubDomains"}


class SecurityHeadersMiddleware:
    """Adds each security header that the response does not set itself.

    HSTS is added if the public address is https, or if a trusted proxy reports that the request came by HTTPS.
    """

    def __init__(self, app: ASGIApp) -> None:
        self.app = app
        self.is_always_https = is_public_address_https()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self.app(scope, receive, send)
        is_https = self.is_always_https or scope["scheme"] == "https"

        async def send_with_security_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                headers = message.get("headers", ())
                present = dict(headers)
                is_pdf = present.get(b"content-type") == b"application/pdf"
                defaults = DEFAULT_HEADERS | (PDF_HEADERS if is_pdf else {}) | (HTTPS_HEADERS if is_https else {})
                missing = [header for header in defaults.items() if header[0] not in present]
                message = {**message, "headers": [*headers, *missing]}
            await send(message)

        return await self.app(scope, receive, send_with_security_headers)
