"""Dry-run a candidate command by sending it to its own route, inside the process."""

from collections.abc import Mapping
from typing import Any

from fastapi import Request
from fastapi.exceptions import RequestValidationError

from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.refusal import Refused
from shared.web.available_commands.example import build_example_from_schema, encode_request_body
from shared.web.available_commands.form import get_request_body_media_type
from shared.web.available_commands.offer import CandidateCommand
from shared.web.idempotency import DRY_RUN_HEADER

FORWARDED_HEADERS = (b"authorization", b"accept-language")
ASGI_SCOPE_KEYS_TO_DROP = ("starlette.exception_handlers", "route", "endpoint")
"""ASGI scope entries that a dry-run request does not inherit from the real request.

The exception handlers are dropped so that a command's error reaches the calling code as an exception, not as a
response.
"""


async def dry_run_command(
    request: Request, offer: CandidateCommand, route: Any, form: Mapping[str, Any]
) -> DryRunSucceeded | Refused:
    content, media_type = encode_request_body(
        {**build_example_from_schema(form), **offer.example}, form, get_request_body_media_type(offer)
    )
    path = route.path_format.format(**offer.path_params)
    headers = [(name, value) for name, value in request.scope["headers"] if name in FORWARDED_HEADERS]
    scope = {
        **{key: value for key, value in request.scope.items() if key not in ASGI_SCOPE_KEYS_TO_DROP},
        "method": next(iter(route.methods)),
        "path": path,
        "raw_path": path.encode(),
        "query_string": b"",
        "path_params": {},
        "headers": [*headers, (b"content-type", media_type.encode()), (DRY_RUN_HEADER.lower().encode(), b"1")],
        "state": {"body": content},
    }

    async def receive() -> dict[str, Any]:
        return {"type": "http.request", "body": content, "more_body": False}

    try:
        await request.app.router(scope, receive, _discard_response)
    except (DryRunSucceeded, Refused) as result:
        return result
    except RequestValidationError as error:
        raise ValueError(f"the example of {offer.name} is not valid for its route: {error}") from error
    raise ValueError(f"{offer.name} does not support dry runs")


async def _discard_response(_: Any) -> None:
    """Ignore the ASGI response. A dry run always ends with an exception, which carries its result."""
