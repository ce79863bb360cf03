"""Composition root of the scoring service: builds its runtime (`ServiceNode`) and its FastAPI app."""

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from fastapi import FastAPI

from services.scoring import available_commands_api
from services.scoring.access import API_PREFIX
from services.scoring.aggregates import EVENT_NAMES
from services.scoring.board import api as board
from services.scoring.body import api as bodies
from services.scoring.body import handlers as body_handlers
from services.scoring.body.projections import STATE_BODIES_PROJECTION
from services.scoring.evaluation import api as evaluations
from services.scoring.evaluation import handlers as evaluation_handlers
from services.scoring.evaluation import scans_api
from services.scoring.evaluation import sheet_api as sheets
from services.scoring.evaluation.projections import EVALUATIONS_PROJECTION
from services.scoring.evaluation.reactions import when_a_sheet_is_mailed_then_record_its_delivery
from services.scoring.importing import api as imports
from services.scoring.organisation.projections import ORGANISATIONS_PROJECTION
from services.scoring.publish import publish
from services.scoring.reporting import api as organisations
from services.scoring.reporting import handlers as reporting_handlers
from shared.calendar.clock import Clock
from shared.contracts.scoring import SheetMailed
from shared.kernel.commands.unit_of_work import ServiceDefinition
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from shared.web.batched_reads import build_batched_reads_router
from shared.web.operations import build_operations_router
from shared.web.service_app import create_app

SERVICE = ServiceDefinition("scoring", EVENT_NAMES, publish)


def build(store: EventStore, vault: KeyVault, clock: Clock) -> ServiceNode:
    """Build the scoring service's runtime (`ServiceNode`), with its projections, on the given event store."""
    return ServiceNode(
        SERVICE,
        store,
        vault,
        clock,
        reactions={SheetMailed.name(): when_a_sheet_is_mailed_then_record_its_delivery},
        projections=(STATE_BODIES_PROJECTION, EVALUATIONS_PROJECTION, ORGANISATIONS_PROJECTION),
    )


def app(node: ServiceNode, public_key: Ed25519PublicKey, secret: bytes) -> FastAPI:
    """Build the scoring service's REST API."""
    api = create_app("Scoring", "1", API_PREFIX, public_key, secret)
    api.state.node, api.state.readiness = node, node.check_readiness
    api.include_router(build_batched_reads_router(API_PREFIX))
    for router in (
        bodies.router,
        body_handlers.router,
        available_commands_api.router,
        evaluations.router,
        evaluation_handlers.router,
        scans_api.router,
        organisations.router,
        reporting_handlers.router,
        imports.router,
        sheets.router,
        board.router,
        build_operations_router(API_PREFIX),
    ):
        api.include_router(router)
    return api
