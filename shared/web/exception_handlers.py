"""Which error becomes which problem: the exception handlers of every service."""

import asyncpg
from fastapi import FastAPI, Request, Response
from fastapi.exceptions import RequestValidationError
from fastapi.params import Form
from starlette.exceptions import HTTPException

from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, DependencyMissing
from shared.refusal import (
    InvalidInput,
    Malformed,
    MethodNotAllowed,
    NotOpenYet,
    OtherMediaType,
    Refused,
    Unavailable,
    UnknownRoute,
)
from shared.telemetry.log import log_failure
from shared.texts.languages import choose_locale
from shared.web.access import find_authentication_error
from shared.web.field_errors import list_refused_fields, translate_validation_errors
from shared.web.problem import build_problem_response
from shared.web.route_inspection import list_allowed_methods

# What PostgreSQL can't keep as text, such as NUL: the caller's fault.
UNSTORABLE_VALUE_ERRORS = (asyncpg.DataError,)
INVALID_REQUEST_STATUSES = (400, 422)
"""Whoever hasn't said who they are hears that before anything about what they sent."""


def add_exception_handlers(app: FastAPI) -> None:
    """Every refusal, wrong input and trouble with the store is answered as problem+json."""
    app.add_exception_handler(Refused, _handle_refusal)
    app.add_exception_handler(RequestValidationError, _handle_validation_error)
    app.add_exception_handler(HTTPException, _handle_http_exception)
    for transient_error in TRANSIENT_ERRORS:
        app.add_exception_handler(transient_error, _handle_transient_error)
    app.add_exception_handler(DependencyMissing, _handle_missing_dependency)
    app.add_exception_handler(DryRunSucceeded, _handle_dry_run_success)
    for unstorable in UNSTORABLE_VALUE_ERRORS:
        app.add_exception_handler(unstorable, _handle_unstorable_value)


async def _handle_refusal(request: Request, error: Exception) -> Response:
    assert isinstance(error, Refused)
    if error.status in INVALID_REQUEST_STATUSES and (authentication_error := find_authentication_error(request)):
        return build_problem_response(request.scope, authentication_error)
    language = choose_locale(request.headers.get("accept-language"))
    return build_problem_response(request.scope, error, errors=list_refused_fields(error, language) or None)


async def _handle_validation_error(request: Request, error: Exception) -> Response:
    assert isinstance(error, RequestValidationError)
    if authentication_error := find_authentication_error(request):
        return build_problem_response(request.scope, authentication_error)
    if expected := _find_expected_media_type(request, error):
        return build_problem_response(request.scope, OtherMediaType(expected=expected))
    language = choose_locale(request.headers.get("accept-language"))
    return build_problem_response(request.scope, InvalidInput(), errors=translate_validation_errors(error, language))


async def _handle_http_exception(request: Request, error: Exception) -> Response:
    assert isinstance(error, HTTPException)
    if error.status_code == 405:
        allowed = ", ".join(list_allowed_methods(request))
        return build_problem_response(request.scope, MethodNotAllowed(), headers={"Allow": allowed})
    refused = UnknownRoute() if error.status_code == 404 else find_authentication_error(request) or Malformed()
    return build_problem_response(request.scope, refused, headers=error.headers)


def _find_expected_media_type(request: Request, error: RequestValidationError) -> str | None:
    """What the body should have come as, where that is what is wrong."""
    field = getattr(request.scope.get("route"), "body_field", None)
    if isinstance(getattr(field, "field_info", None), Form):
        content_type = request.headers.get("content-type", "multipart/form-data")
        return (
            None
            if content_type.startswith(("multipart/form-data", "application/x-www-form-urlencoded"))
            else "multipart/form-data"
        )
    return "application/json" if isinstance(error.body, bytes) else None


async def _handle_missing_dependency(request: Request, error: Exception) -> Response:
    assert isinstance(error, DependencyMissing)
    return build_problem_response(request.scope, NotOpenYet())


async def _handle_dry_run_success(_: Request, __: Exception) -> Response:
    return Response(status_code=204)


async def _handle_transient_error(request: Request, error: Exception) -> Response:
    log_failure("store-unavailable", error)
    return build_problem_response(request.scope, Unavailable())


async def _handle_unstorable_value(request: Request, _: Exception) -> Response:
    return build_problem_response(request.scope, InvalidInput())
