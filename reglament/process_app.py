"""Routes that a process serves itself: health, readiness, metrics and OAuth's metadata, plus the demo API in a demo."""

from collections.abc import Callable

from fastapi import FastAPI

from reglament.oauth_metadata import OAUTH_METADATA_PATH, oauth_metadata_router
from reglament.service_apps import TokenSigningKeys, load_demo
from shared.calendar.clock import Clock
from shared.web.service_app import ReadinessCheck, create_app

DEMO_API_PREFIX = "/api/demonstration/v1"
NON_PORTAL_PATH_PREFIXES = ("/api", "/health", "/ready", "/metrics", OAUTH_METADATA_PATH)
"""Path prefixes that never go to the portal.

A request with one of them goes to the matching service's API or, if there is none, to the process's own routes, such as
/health.
"""


def build_health_and_demo_app(
    clock: Clock, keys: TokenSigningKeys, readiness: ReadinessCheck, get_operator_token: Callable[[], str] | None = None
) -> FastAPI:
    """Build the ASGI app for the routes outside the services' APIs: health, readiness, metrics, OAuth's metadata and the demo.

    Pass `get_operator_token` only in a process that can reach all APIs; the demo routes use it to create their data.
    """
    app = create_app("Reglament", "1.0.0", DEMO_API_PREFIX, keys.public_key, keys.secret)
    app.state.readiness = readiness
    app.include_router(oauth_metadata_router)
    if demo := load_demo(clock, keys.secret):
        demo.add_routes(app, DEMO_API_PREFIX, get_operator_token)
    return app
