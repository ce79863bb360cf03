"""CORS: which other websites may call the APIs from a browser. Configured by the ORIGINS variable."""

import os
import re
from collections.abc import Mapping

import httpx
from starlette.middleware.cors import CORSMiddleware
from starlette.types import ASGIApp

from shared.environment import ConfigurationError
from shared.web.openapi import RESPONSE_HEADERS

ORIGIN_PATTERN = re.compile(r"https?://[^\s/?#@%\[\]]+/?")
EXPOSED_HEADERS = (*RESPONSE_HEADERS, "Content-Disposition")
ALLOWED_METHODS = ("GET", "POST", "PUT", "PATCH", "DELETE")


def add_cors(apps: Mapping[str, ASGIApp]) -> dict[str, ASGIApp]:
    """Wrap the API apps so that the sites listed in ORIGINS can call them. Raises ConfigurationError if ORIGINS is invalid.

    Cookies are not allowed, because only the token identifies the caller.
    """
    allowed_origins = read_allowed_origins()
    return {path: _wrap_with_cors(allowed_origins, app) if allowed_origins else app for path, app in apps.items()}


def read_allowed_origins() -> list[str]:
    """Return the origins in ORIGINS, normalised as browsers send them. Raises ConfigurationError if one is invalid."""
    return [
        _normalise_origin(text) for part in os.environ.get("ORIGINS", "").split(",") if (text := part.strip().lower())
    ]


def _wrap_with_cors(allowed_origins: list[str], app: ASGIApp) -> ASGIApp:
    return CORSMiddleware(
        app,
        allow_origins=allowed_origins,
        allow_methods=ALLOWED_METHODS,
        allow_headers=("*",),
        expose_headers=EXPOSED_HEADERS,
    )


def _normalise_origin(text: str) -> str:
    try:
        url = httpx.URL(text if ORIGIN_PATTERN.fullmatch(text) else "")
    except httpx.InvalidURL:
        url = httpx.URL("")
    if not url.host:
        raise ConfigurationError(
            "ORIGINS: write https://egov.example.kz, without a path; separate several sites with commas"
        )
    return f"{url.scheme}://{url.netloc.decode()}"
