"""Dry-run a candidate command by sending it to its own route, inside the process."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from fastapi.routing import APIRoute, RouteContext, iter_route_contexts

from shared.identity.tokens import Caller
from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.kernel.store.access_log import share_reads
from shared.refusal import DatabaseUnavailable, Forbidden, Refused
from shared.texts.languages import Language
from shared.web.access import RoleGuard, get_optional_caller
from shared.web.available_commands.example import build_example_from_schema, encode_request_body
from shared.web.available_commands.form import JsonSchemaDict, build_command_form_schema, get_request_body_media_type
from shared.web.available_commands.offer import CandidateCommand
from shared.web.command_execution import get_service_node
from shared.web.command_router import get_declared_function
from shared.web.fastapi_internals import ASGI_SCOPE_KEYS_OF_ROUTING, iter_dependencies
from shared.web.idempotency import DRY_RUN_HEADER

HEADERS_COPIED_TO_DRY_RUN = (b"authorization", b"accept-language")
DryRunResult = DryRunSucceeded | Refused


class CommandWithDryRunResult(NamedTuple):
    offer: CandidateCommand
    route: RouteContext
    form: JsonSchemaDict
    result: DryRunResult


class _RouteWithRoleGuards(NamedTuple):
    route: RouteContext
    guards: list[RoleGuard]

    def allows_caller(self, caller: Caller) -> bool:
        try:
            for guard in self.guards:
                guard.check_caller(caller)
        except Forbidden:
            return False
        return True


async def dry_run_candidate_commands(
    request: Request, offers: Iterable[CandidateCommand], language: Language
) -> list[CommandWithDryRunResult]:
    """Dry-run the commands that might be offered to the caller, leaving out those that the caller's roles do not allow.

    They run one after another in one read scope, so that each finds what the earlier ones have loaded.
    """
    routes, caller = _index_routes_by_function(request.app), await get_optional_caller(request)
    admitted = [offer for offer in offers if caller is None or routes[offer.endpoint].allows_caller(caller)]
    candidates = [
        (offer, routes[offer.endpoint].route, build_command_form_schema(offer, language)) for offer in admitted
    ]
    run_keys = [offer.name if offer.shares_dry_run else index for index, offer in enumerate(admitted)]
    results: dict[str | int, DryRunResult] = {}
    async with share_reads(get_service_node(request).store.pool):
        for key, candidate in zip(run_keys, candidates, strict=True):
            if key not in results:
                results[key] = await _dry_run_command(request, *candidate)
    return [
        CommandWithDryRunResult(*candidate, results[key]) for key, candidate in zip(run_keys, candidates, strict=True)
    ]


def _index_routes_by_function(app: FastAPI) -> Mapping[Callable[..., Any], _RouteWithRoleGuards]:
    """Return the app's routes by their functions. The first call stores them in the app."""
    if not hasattr(app.state, "routes_by_endpoint"):
        app.state.routes_by_endpoint = {
            get_declared_function(r.original_route.endpoint): _RouteWithRoleGuards(
                r, [d for d in iter_dependencies(r) if isinstance(d, RoleGuard)]
            )
            for r in iter_route_contexts(app.routes)
            if isinstance(r.original_route, APIRoute)
        }
    routes: Mapping[Callable[..., Any], _RouteWithRoleGuards] = app.state.routes_by_endpoint
    return routes


async def _dry_run_command(
    request: Request, offer: CandidateCommand, route: Any, form: Mapping[str, Any]
) -> DryRunResult:
    """The request's exception handlers are left out, so that the command's error arrives here as an exception."""
    content, media_type = encode_request_body(
        {**build_example_from_schema(form), **offer.example}, form, get_request_body_media_type(offer)
    )
    path = route.path_format.format(**offer.path_params)
    headers = [(name, value) for name, value in request.scope["headers"] if name in HEADERS_COPIED_TO_DRY_RUN]
    scope = {
        **{key: value for key, value in request.scope.items() if key not in ASGI_SCOPE_KEYS_OF_ROUTING},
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
    except DatabaseUnavailable:  # This says nothing about the command, so it must not hide it.
        raise
    except (DryRunSucceeded, Refused) as result:
        return result
    except RequestValidationError as error:
        raise ValueError(f"the example of {offer.name} is not valid for its route: {error}") from error
    raise ValueError(f"{offer.name} does not support dry runs")


async def _discard_response(_: Any) -> None:
    """Ignore the ASGI response. A dry run always ends with an exception, which carries its result."""
