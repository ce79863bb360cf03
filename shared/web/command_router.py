"""Declare a command's route on its handler."""

from collections.abc import Awaitable, Callable, Collection, Sequence
from inspect import Parameter, Signature, isclass, signature
from typing import Annotated, Any, Concatenate, Literal

from fastapi import APIRouter, params
from pydantic import BaseModel
from starlette.routing import compile_path

from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, command_request_for_roles, command_request_without_dry_run
from shared.web.commands import ActorContext

CommandHandler = Callable[Concatenate[UnitOfWork, ActorContext, ...], Awaitable[str]]


class CommandRouter(APIRouter):
    def command[HandlerT: CommandHandler](
        self,
        path: str,
        summary: str,
        *,
        roles: Sequence[Role],
        dry_run: bool = True,
        method: Literal["POST", "PUT", "PATCH"] = "POST",
        status_code: int | None = None,
        name: str | None = None,
        description: str | None = None,
    ) -> Callable[[HandlerT], HandlerT]:
        """Add a route that runs the decorated handler through `CommandRequest.execute`. The handler stays unchanged.

        After the unit of work and the actor, the handler may take:

        - the path's parameters, where `{sitting}` is called `sitting` or `sitting_id`;
        - one model, which is the request's body;
        - a `DocumentIssuer`, the installation's `secret`, and FastAPI dependencies.

        `dry_run=False` also switches If-Match off. `name` keeps a released operation id. The handler's docstring is
        not published; `description` is.
        """
        _, _, path_names = compile_path(self.prefix + path)
        request = command_request_for_roles(*roles) if dry_run else command_request_without_dry_run(*roles)

        def add_route(handler: HandlerT) -> HandlerT:
            self.add_api_route(
                path,
                _build_endpoint(handler, path_names, request),
                methods=[method],
                name=name or handler.__name__,
                summary=summary,
                description=description,
                status_code=status_code,
            )
            return handler

        return add_route


def get_declared_function(endpoint: Callable[..., Any]) -> Callable[..., Any]:
    """Return the function on which a route was declared: a command's handler, or else the endpoint itself."""
    return getattr(endpoint, "handler", endpoint)


def _build_endpoint(handler: CommandHandler, path_names: Collection[str], request: Any) -> Callable[..., Any]:
    parameters = list(signature(handler).parameters.values())[2:]
    issuers = [parameter.name for parameter in parameters if parameter.annotation is DocumentIssuer]
    secrets = [parameter.name for parameter in parameters if parameter.name == "secret"]
    inputs = {
        parameter.name: _build_route_parameter(parameter, path_names)
        for parameter in parameters
        if parameter.name not in (*issuers, *secrets)
    }

    async def endpoint(by: CommandRequest, **values: Any) -> CommandAcceptedResponse:
        return await by.execute(
            handler,
            **{name: values[parameter.name] for name, parameter in inputs.items()},
            **dict.fromkeys(issuers, by.document_issuer),
            **dict.fromkeys(secrets, by.actor_context.secret),
        )

    by = Parameter("by", Parameter.KEYWORD_ONLY, annotation=Annotated[CommandRequest, request])
    route_signature = Signature([by, *inputs.values()], return_annotation=CommandAcceptedResponse)
    vars(endpoint).update(__signature__=route_signature, handler=handler)
    return endpoint


def _build_route_parameter(parameter: Parameter, path_names: Collection[str]) -> Parameter:
    """Refuse a parameter that FastAPI would read from the query string, which would let callers set it."""
    name, annotation = parameter.name.removesuffix("_id"), parameter.annotation
    is_body = isclass(annotation) and issubclass(annotation, BaseModel)
    is_dependency = any(isinstance(marker, params.Depends) for marker in getattr(annotation, "__metadata__", ()))
    if not (name in path_names or is_body or is_dependency):
        raise TypeError(f"The parameter `{parameter.name}` is not in the path, the body or a dependency")
    return Parameter(name, Parameter.KEYWORD_ONLY, annotation=annotation)
