"""The interactive API documentation. The service serves Swagger UI itself, so the page needs no other host."""

import base64
from hashlib import sha256
from html import escape
from importlib.resources import files
from typing import Literal

from fastapi import APIRouter, Depends, Request
from fastapi.responses import FileResponse, HTMLResponse, JSONResponse

from shared.web.access import allow_anyone

SWAGGER_UI_INIT_SCRIPT = (
    'SwaggerUIBundle({url: "openapi.json", dom_id: "#docs", deepLinking: true, '
    "showExtensions: true, validatorUrl: null})"
)
API_DOCS_PAGE_HTML = (
    '<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
    '<title>{title} API</title><link rel="icon" href="data:,"><link rel="stylesheet" href="docs/swagger-ui.css"></head>'
    '<body><noscript><a href="openapi.json">The OpenAPI description</a></noscript><div id="docs"></div>'
    '<script src="docs/swagger-ui-bundle.js"></script><script>{script}</script></body></html>'
)
SWAGGER_UI_SCRIPT_DIGEST = base64.b64encode(sha256(SWAGGER_UI_INIT_SCRIPT.encode()).digest()).decode()
PAGE_HEADERS = {
    "Content-Security-Policy": f"default-src 'none'; script-src 'self' 'sha256-{SWAGGER_UI_SCRIPT_DIGEST}'; style-src 'self';"
    " img-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
}
SWAGGER_UI_FILE_HEADERS = {"Cache-Control": "public, max-age=86400"}


def build_api_docs_router(title: str, prefix: str) -> APIRouter:
    """Build the routes of the OpenAPI description, and of the page that shows it."""
    router = APIRouter(prefix=prefix, include_in_schema=False, dependencies=[Depends(allow_anyone)])

    @router.get("/openapi.json")
    async def describe_api(request: Request) -> JSONResponse:
        return JSONResponse(request.app.openapi())

    @router.get("/docs")
    async def show_api_docs() -> HTMLResponse:
        return HTMLResponse(
            API_DOCS_PAGE_HTML.format(title=escape(title), script=SWAGGER_UI_INIT_SCRIPT), headers=PAGE_HEADERS
        )

    @router.get("/docs/{name}")
    async def download_swagger_ui_file(name: Literal["swagger-ui-bundle.js", "swagger-ui.css"]) -> FileResponse:
        return FileResponse(str(files("fastapi_swagger.resources") / name), headers=SWAGGER_UI_FILE_HEADERS)

    return router
