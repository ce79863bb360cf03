"""The exception handlers of every service. They turn each error into a problem+json response."""

import errno
import json
from contextlib import suppress

import asyncpg
from fastapi import FastAPI, Request, Response
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException

from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.kernel.postgres.pool import find_error_in_cause_chain
from shared.kernel.projections.rebuild import NOT_BUILT_REASON
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, EventDependencyMissing
from shared.refusal import (
    DatabaseUnavailable,
    DiskFull,
    InvalidInput,
    MalformedRequestBody,
    MethodNotAllowed,
    ProcedureStepNotOpenYet,
    Refused,
    UnknownRoute,
    UnsupportedMediaType,
)
from shared.telemetry.log import log_failure
from shared.texts.languages import choose_locale
from shared.web.access import find_authentication_error
from shared.web.fastapi_internals import find_request_body
from shared.web.field_errors import (
    list_field_errors_of_refused_request,
    list_fields_with_nul,
    translate_validation_errors,
)
from shared.web.problem import build_problem_response
from shared.web.refusal_log import log_denied_access
from shared.web.route_inspection import list_allowed_methods

# Values that PostgreSQL cannot store, such as NUL in a text. They are client errors.
UNSTORABLE_VALUE_ERRORS = (asyncpg.DataError,)
MISSING_SCHEMA_ERRORS = (asyncpg.UndefinedTableError, asyncpg.UndefinedColumnError)
INVALID_REQUEST_STATUSES = (400, 422)
"""HTTP statuses for an invalid request. A caller who is not logged in gets 401 instead of them."""


def add_exception_handlers(app: FastAPI) -> None:
    """Register handlers that return problem+json for refusals, invalid input and transient database errors."""
    app.add_exception_handler(Refused, _handle_refused_request)
    app.add_exception_handler(RequestValidationError, _handle_validation_error)
    app.add_exception_handler(HTTPException, _handle_http_exception)
    for transient_error in TRANSIENT_ERRORS:
        app.add_exception_handler(transient_error, _handle_transient_error)
    for missing_schema in MISSING_SCHEMA_ERRORS:
        app.add_exception_handler(missing_schema, _handle_unbuilt_read_model)
    app.add_exception_handler(EventDependencyMissing, _handle_missing_event_dependency)
    app.add_exception_handler(DryRunSucceeded, _handle_dry_run_success)
    for unstorable in UNSTORABLE_VALUE_ERRORS:
        app.add_exception_handler(unstorable, _handle_unstorable_value)


async def _handle_refused_request(request: Request, error: Exception) -> Response:
    assert isinstance(error, Refused)
    if isinstance(error, DatabaseUnavailable):
        error = _build_service_unavailable_error(request, error)
    await log_denied_access(request, error)
    if error.status in INVALID_REQUEST_STATUSES and (authentication_error := find_authentication_error(request)):
        return build_problem_response(request.scope, authentication_error)
    language = choose_locale(request.headers.get("accept-language"))
    return build_problem_response(
        request.scope, error, errors=list_field_errors_of_refused_request(error, language) or None
    )


async def _handle_validation_error(request: Request, error: Exception) -> Response:
    assert isinstance(error, RequestValidationError)
    if authentication_error := find_authentication_error(request):
        return build_problem_response(request.scope, authentication_error)
    if expected := _find_expected_media_type(request, error):
        return build_problem_response(request.scope, UnsupportedMediaType(expected=expected))
    language = choose_locale(request.headers.get("accept-language"))
    return build_problem_response(request.scope, InvalidInput(), errors=translate_validation_errors(error, language))


async def _handle_http_exception(request: Request, error: Exception) -> Response:
    assert isinstance(error, HTTPException)
    if error.status_code == 405:
        allowed = ", ".join(list_allowed_methods(request))
        return build_problem_response(request.scope, MethodNotAllowed(), headers={"Allow": allowed})
    refused = (
        UnknownRoute() if error.status_code == 404 else find_authentication_error(request) or MalformedRequestBody()
    )
    return build_problem_response(request.scope, refused, headers=error.headers)


def _find_expected_media_type(request: Request, error: RequestValidationError) -> str | None:
    """Return the media type that the route expects if the body was sent as another one, else None."""
    body = find_request_body(request.scope.get("route"))
    if body and body.is_form:
        content_type = request.headers.get("content-type", "multipart/form-data")
        return (
            None
            if content_type.startswith(("multipart/form-data", "application/x-www-form-urlencoded"))
            else "multipart/form-data"
        )
    return "application/json" if isinstance(error.body, bytes) else None


async def _handle_missing_event_dependency(request: Request, error: Exception) -> Response:
    assert isinstance(error, EventDependencyMissing)
    return build_problem_response(request.scope, ProcedureStepNotOpenYet())


async def _handle_dry_run_success(_: Request, __: Exception) -> Response:
    return Response(status_code=204)


async def _handle_transient_error(request: Request, error: Exception) -> Response:
    log_failure("store-unavailable", error)
    return build_problem_response(request.scope, _build_service_unavailable_error(request, error))


async def _handle_unbuilt_read_model(request: Request, error: Exception) -> Response:
    """Answer 503 until the worker has built this release's read models. Any other missing table or column is a bug."""
    node = getattr(request.app.state, "node", None)
    lacks_read_model_table = isinstance(error, asyncpg.UndefinedTableError) and "views." in str(error)
    if not (lacks_read_model_table or (node and NOT_BUILT_REASON in (await node.check_readiness()).values())):
        raise error
    log_failure("read-model-not-built", error)
    return build_problem_response(request.scope, DatabaseUnavailable())


def _build_service_unavailable_error(request: Request, error: Exception) -> DatabaseUnavailable:
    """Return the error for a database failure: "disk full" if a disk is full, and otherwise "database unavailable"."""
    node, os_error = getattr(request.app.state, "node", None), find_error_in_cause_chain(error, OSError)
    if (
        find_error_in_cause_chain(error, asyncpg.DiskFullError)
        or (os_error and os_error.errno in (errno.ENOSPC, errno.EDQUOT))
        or (node and node.find_full_disks())
    ):
        return DiskFull()
    return error if isinstance(error, DatabaseUnavailable) else DatabaseUnavailable()


async def _handle_unstorable_value(request: Request, _: Exception) -> Response:
    """Return a validation error response when PostgreSQL rejects a value from the request.

    The response lists the fields that contain NUL characters.
    """
    values: dict[str, object] = {"path": request.path_params, "query": request.query_params}
    body = find_request_body(request.scope.get("route"))
    if body and body.is_form:
        values["body"] = await request.form()
    elif body:
        with suppress(ValueError):  # The body may be empty, or a file.
            values["body"] = json.loads(request.state.body)
    errors = list_fields_with_nul(values, choose_locale(request.headers.get("accept-language")))
    return build_problem_response(request.scope, InvalidInput(), errors=errors or None)
