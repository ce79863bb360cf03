"""Create a service's FastAPI app with the middleware, error handling and probes that all services share."""

from collections.abc import Awaitable, Callable
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from fastapi import APIRouter, Depends, FastAPI, Request, Response
from pydantic import BaseModel, Field

from shared.address import get_public_base_url
from shared.contracts.schema_names import published_as
from shared.eds.notary import SignatureVerifier
from shared.eds.trust import EMPTY_TRUST_CONFIG
from shared.identity.digests import derive_portal_signing_key
from shared.identity.source_address import SourceAddressMiddleware
from shared.web.access import allow_anyone
from shared.web.api_docs import build_api_docs_router
from shared.web.body_limit import BodyLimitMiddleware
from shared.web.exception_handlers import add_exception_handlers
from shared.web.fastapi_internals import replace_route_search
from shared.web.legal_time import OfficialClockHeaderMiddleware
from shared.web.live_socket import WebSocketTimingSettings
from shared.web.load_shedding import LoadSheddingMiddleware
from shared.web.metrics import router as metrics
from shared.web.openapi import customize_openapi
from shared.web.refusal_log import DeniedAccessLogQuota
from shared.web.request_context import RequestContextMiddleware
from shared.web.response_defaults import ResponseDefaultsMiddleware
from shared.web.route_index import RouteIndex

ReadinessCheck = Callable[[], Awaitable[dict[str, str]]]


@published_as("Health")
class LivenessResponse(BaseModel):
    """The liveness response, which shows that the process is running."""

    status: str = Field(examples=["alive"])


@published_as("Ready")
class ReadinessResponse(BaseModel):
    """The readiness response. `failing` maps each failed check to an error code."""

    ready: bool
    failing: dict[str, str] = Field(examples=[{}])


def create_app(title: str, version: str, prefix: str, public_key: Ed25519PublicKey, secret: bytes) -> FastAPI:
    """Create an app with OpenAPI docs under `prefix`, problem+json errors, /health and /ready.

    Include routers afterwards, each with the full prefix, so that logs show complete route templates. The service
    sets `app.state.readiness` to an async function that returns its failing checks; by default there are none.
    """
    get_public_base_url()  # fail at startup on an invalid ADDRESS, not when the first document is rendered
    app = FastAPI(
        title=title,
        version=version,
        openapi_url=None,  # FastAPI's own routes would not state who may use them.
        redirect_slashes=False,
        telemetry={"tracing": False, "metrics": False, "logs": False},  # ours leave out the URLs
    )
    app.state.public_key = public_key
    app.state.secret, app.state.notary = secret, SignatureVerifier(EMPTY_TRUST_CONFIG)
    app.state.readiness, app.state.sockets = _always_ready, WebSocketTimingSettings()
    app.state.refusal_quota = DeniedAccessLogQuota()
    replace_route_search(app, RouteIndex(app.router))
    customize_openapi(app)
    add_exception_handlers(app)
    app.add_middleware(BodyLimitMiddleware, api=app)
    app.add_middleware(ResponseDefaultsMiddleware)
    app.add_middleware(OfficialClockHeaderMiddleware)
    app.add_middleware(SourceAddressMiddleware, key=derive_portal_signing_key(secret).encode())
    app.add_middleware(RequestContextMiddleware)
    app.add_middleware(LoadSheddingMiddleware)
    app.include_router(_build_health_check_router(prefix))
    app.include_router(_build_health_check_router(""), include_in_schema=False)
    app.include_router(metrics, include_in_schema=False)
    app.include_router(build_api_docs_router(title, prefix))
    return app


def create_health_and_metrics_app() -> FastAPI:
    """Create an app with only /health, /ready and /metrics, for a process that has no API of its own."""
    app = FastAPI(openapi_url=None)
    app.state.readiness = _always_ready
    app.include_router(_build_health_check_router(""))
    app.include_router(metrics)
    return app


def _build_health_check_router(prefix: str) -> APIRouter:
    router = APIRouter(prefix=prefix, tags=["service"], dependencies=[Depends(allow_anyone)])
    not_ready: dict[int | str, dict[str, Any]] = {503: {"model": ReadinessResponse, "description": "Not ready"}}
    router.get("/health", summary="Is the process alive?")(_health)
    router.get("/ready", summary="Is the service ready?", responses=not_ready)(_ready)
    return router


async def _health() -> LivenessResponse:
    return LivenessResponse(status="alive")


async def _ready(request: Request, response: Response) -> ReadinessResponse:
    readiness: ReadinessCheck = request.app.state.readiness
    failing = await readiness()
    if failing:
        response.status_code = 503
        response.headers["Retry-After"] = "1"
    return ReadinessResponse(ready=not failing, failing=failing)


async def _always_ready() -> dict[str, str]:
    return {}
