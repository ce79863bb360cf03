"""The /metrics route for Prometheus. It needs no login, because it contains only counts.

It exists only at each process's own address, so the gateway exposes no metrics but its own.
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
