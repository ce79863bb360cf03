"""Operator routes that rebuild a read model and report how far that is."""

from fastapi import APIRouter, Request
from pydantic import BaseModel

from shared.contracts.schema_names import published_as
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import find_build_progress, rebuild_read_model
from shared.kernel.projections.sequential import find_newest_position
from shared.kernel.store.event_store import START_POSITION
from shared.kernel.subscriptions.subscription import find_checkpoint
from shared.refusal import NotFound
from shared.web.command_execution import get_service_node
from shared.web.operations.access import REQUIRE_IDEMPOTENCY_KEY, OperatorCaller

REBUILD_PATH = "/views/{view}/rebuild"


class UnknownReadModel(NotFound, code="unknown-view"):
    """The service has no read model of this name."""

    param_names = ("known",)


@published_as("Rebuilt")
class ReadModelRebuiltResponse(BaseModel):
    """The name of a rebuilt read model and its number of rows."""

    view: str
    rows: int


class RebuildProgressResponse(BaseModel):
    """How many of its records a running rebuild has read. Both numbers are 0 until that is known."""

    done: int
    total: int


def add_read_model_routes(router: APIRouter) -> None:
    router.post(REBUILD_PATH, summary="Rebuild a read model", dependencies=REQUIRE_IDEMPOTENCY_KEY)(_rebuild)
    router.get(REBUILD_PATH, summary="Progress of a read model's rebuild")(_get_rebuild_progress)


async def _rebuild(request: Request, view: str, _: OperatorCaller) -> ReadModelRebuiltResponse:
    node = get_service_node(request)
    if sequential := node.sequential_read_models.get(view):
        return ReadModelRebuiltResponse(view=view, rows=await sequential.rebuild())
    return ReadModelRebuiltResponse(view=view, rows=await rebuild_read_model(_get_projector(node, view)))


async def _get_rebuild_progress(request: Request, view: str, _: OperatorCaller) -> RebuildProgressResponse:
    node = get_service_node(request)
    if view in node.sequential_read_models:
        done = (await find_checkpoint(node.store, view) or START_POSITION).position
        total = (await find_newest_position(node.store)).position
    else:
        done, total = await find_build_progress(_get_projector(node, view))
    return RebuildProgressResponse(done=done, total=total)


def _get_projector(node: ServiceNode, view: str) -> Projector:
    projectors = {projector.projection.name: projector for projector in node.read_model_projectors}
    if view not in projectors:
        raise UnknownReadModel(known=sorted([*projectors, *node.sequential_read_models]))
    return projectors[view]
