"""Routes that a process serves itself: health, readiness and metrics, plus the demo API in a demo."""

from collections.abc import Callable

from fastapi import APIRouter, Depends, FastAPI, WebSocket

from reglament.demo import ncalayer
from reglament.demo.api import build_demo_router
from reglament.demo.certificate_authority import DemoCertificateAuthority
from reglament.demo.demonstration import DemoSession
from reglament.demo.filling.runner import OfficeFiller
from reglament.demo.legal_clock import DemoClockTime
from reglament.service_apps import TokenSigningKeys
from shared.calendar.clock import Clock
from shared.identity.roles import Role
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.web.access import allow_anyone, allow_roles
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.service_app import ReadinessCheck, create_app

DEMO_API_PREFIX = "/api/demonstration/v1"
NON_PORTAL_PATH_PREFIXES = ("/api", "/health", "/ready", "/metrics")
"""Path prefixes that never go to the portal.

A request with one of them goes to the matching service's API or, if there is none, to the process's own routes, such as
/health.
"""


def build_health_and_demo_app(
    clock: Clock, keys: TokenSigningKeys, readiness: ReadinessCheck, get_operator_token: Callable[[], str] | None = None
) -> FastAPI:
    """Build the ASGI app for the routes that belong to no service: health, readiness, metrics and the demo API.

    Pass `get_operator_token` only in a process that can reach all APIs; the demo routes use it to create their data.
    """
    app = create_app("Reglament", "1.0.0", DEMO_API_PREFIX, keys.public_key, keys.secret)
    app.state.readiness = readiness
    if isinstance(clock, DemonstrationClock):
        filler = OfficeFiller(clock)
        app.include_router(_build_clock_router(clock, filler))
        app.include_router(_build_demo_signing_router(DemoCertificateAuthority(keys.secret, clock)))
        if get_operator_token:
            app.include_router(build_demo_router(DEMO_API_PREFIX, DemoSession(get_operator_token, filler)))
    return app


def _build_demo_signing_router(authority: DemoCertificateAuthority) -> APIRouter:
    router = APIRouter(prefix=DEMO_API_PREFIX, dependencies=[Depends(allow_anyone)])

    @router.websocket("/ncalayer")
    async def serve_ncalayer_websocket(socket: WebSocket) -> None:
        await ncalayer.serve_ncalayer_socket(socket, authority)

    return router


def _build_clock_router(clock: DemonstrationClock, filler: OfficeFiller) -> APIRouter:
    router = APIRouter(prefix=DEMO_API_PREFIX, tags=["clock"])
    operators = [Depends(allow_roles(Role.OPERATOR)), Depends(allow_without_idempotency_key)]

    @router.get("/clock", name="read", summary="Get the legal time", dependencies=[Depends(allow_anyone)])
    async def get_demo_clock_time() -> DemoClockTime:
        return DemoClockTime(now=await clock.now())

    @router.put("/clock", name="move", summary="Set the legal time, forwards or backwards", dependencies=operators)
    async def set_demo_clock_time(to: DemoClockTime) -> DemoClockTime:
        await filler.prepare_for_clock_change()
        await clock.set_time(to.now)
        return DemoClockTime(now=await clock.now())

    return router
