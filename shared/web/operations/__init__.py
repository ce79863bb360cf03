"""The routes that every service provides for operators and auditors."""

from functools import cache

from fastapi import APIRouter

from shared.web.operations.access_log import add_access_log_routes
from shared.web.operations.checks import add_consistency_check_routes
from shared.web.operations.dead_letters import add_dead_letter_routes
from shared.web.operations.events import add_event_routes
from shared.web.operations.read_models import add_read_model_routes
from shared.web.operations.security_log import add_security_log_route
from shared.web.operations.spans import add_span_routes


@cache
def build_operations_router(prefix: str) -> APIRouter:
    """Build the router for operators and auditors, under a service's URL prefix."""
    router = APIRouter(prefix=prefix, tags=["operations"])
    for add in (
        add_dead_letter_routes,
        add_consistency_check_routes,
        add_read_model_routes,
        add_event_routes,
        add_span_routes,
        add_access_log_routes,
        add_security_log_route,
    ):
        add(router)
    return router
