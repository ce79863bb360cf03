"""What the demo's routes take from a request."""

from typing import Annotated

from fastapi import Depends, Request

from shared.address import build_listener_url
from shared.texts.languages import Language, choose_locale


def _get_request_language(request: Request) -> Language:
    return choose_locale(request.headers.get("accept-language"))


def _get_server_url(request: Request) -> str:
    """Return the base URL at which this request arrived. All service APIs are reachable there."""
    return build_listener_url(*request.scope["server"])


RequestLanguage = Annotated[Language, Depends(_get_request_language)]
ServerUrl = Annotated[str, Depends(_get_server_url)]
