"""The /metrics route for Prometheus. It needs no login, because it contains only counts.

Each process serves it at its own address. The gateway does not forward it, so the gateway shows only its own metrics.
"""

import asyncio

from fastapi import APIRouter, Depends, Response
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest

from shared.telemetry.metrics import METRICS_REGISTRY
from shared.web.access import allow_anyone

router = APIRouter(tags=["service"], dependencies=[Depends(allow_anyone)])


@router.get("/metrics", name="metrics", summary="Counts and durations for Prometheus")
async def get_metrics() -> Response:
    text = await asyncio.to_thread(generate_latest, METRICS_REGISTRY)  # thousands of series take milliseconds
    return Response(text, media_type=CONTENT_TYPE_LATEST)
