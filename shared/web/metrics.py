"""The /metrics route for Prometheus. It needs no login, and answers only direct requests from a private network.

Each process serves it at its own address. The gateway does not forward it, so the gateway shows only its own metrics.
"""

import asyncio
from ipaddress import ip_address
from urllib.parse import urlsplit

from fastapi import APIRouter, Depends, HTTPException, Request, Response
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest

from shared.address import get_public_base_url
from shared.telemetry.metrics import METRICS_REGISTRY
from shared.web.access import allow_anyone

PROXY_HEADERS = ("forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip")
LOOPBACK_HOST_NAMES = ("localhost", "127.0.0.1", "::1")

router = APIRouter(tags=["service"], dependencies=[Depends(allow_anyone)])


@router.get("/metrics", name="metrics", summary="Counts and durations for Prometheus")
async def get_metrics(request: Request) -> Response:
    if _came_through_public_address(request):
        raise HTTPException(404)
    text = await asyncio.to_thread(generate_latest, METRICS_REGISTRY)  # thousands of series take milliseconds
    return Response(text, media_type=CONTENT_TYPE_LATEST)


def _came_through_public_address(request: Request) -> bool:
    """Return True if the request passed a proxy, names the public host or comes from the internet."""
    if request.client is None or any(name in request.headers for name in PROXY_HEADERS):
        return True
    public_host = urlsplit(get_public_base_url() or "").hostname
    names_public_host = public_host not in LOOPBACK_HOST_NAMES and request.url.hostname == public_host
    return names_public_host or ip_address(request.client.host).is_global
