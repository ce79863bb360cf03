"""The front door's ways to the services, by the beginning of the path."""

import os
from collections.abc import Mapping
from typing import Self

from starlette.types import ASGIApp

from reglament.gateway.portal_proxy import PortalProxy
from reglament.gateway.proxy_http import ServiceProxy
from reglament.gateway.upstreams import PORTAL, UPSTREAM_NAMES, Upstreams
from shared.contracts.topics import SERVICES

SERVICE_BY_API_NAME = {**{service: service for service in SERVICES}, "cabinet": "notification"}

MAX_PORTAL_CONNECTIONS = 8192
"""Connections to the portal: each open page that is told of changes holds one."""


def read_upstreams() -> dict[str, Upstreams]:
    """Where each service answers: UPSTREAM_INTAKE and so on; by default the container's name."""
    return {s: Upstreams(os.environ.get(f"UPSTREAM_{s.upper()}") or f"http://{s}-api:8000") for s in UPSTREAM_NAMES}


class Proxies:
    """Of all services, open while within."""

    def __init__(self, upstreams_by_service: Mapping[str, Upstreams]) -> None:
        self._proxies = {
            service: PortalProxy(service_upstreams, MAX_PORTAL_CONNECTIONS)
            if service == PORTAL
            else ServiceProxy(service_upstreams)
            for service, service_upstreams in upstreams_by_service.items()
        }

    @property
    def apps(self) -> dict[str, ASGIApp]:
        proxies = self._proxies
        return {
            f"/api/{name}/v1": proxies[service] for name, service in SERVICE_BY_API_NAME.items() if service in proxies
        }

    @property
    def pages(self) -> ASGIApp:
        return self._proxies[PORTAL]

    async def readiness(self) -> dict[str, str]:
        """Those of which no process can do its work."""
        return {service: "no-process-ready" for service, proxy in self._proxies.items() if not await proxy.is_ready()}

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        for proxy in self._proxies.values():
            await proxy.close()
