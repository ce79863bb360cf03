"""The gateway's reverse proxies, one for each service, by path prefix."""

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
"""Connection limit for the portal. It is high because each open page with live updates holds a connection."""


def read_upstreams() -> dict[str, Upstreams]:
    """Return each service's URLs, from UPSTREAM_INTAKE and similar variables. The default is the container's name."""
    return {s: Upstreams(os.environ.get(f"UPSTREAM_{s.upper()}") or f"http://{s}-api:8000") for s in UPSTREAM_NAMES}


class Proxies:
    """The reverse proxies to all services. Use it as an async context manager, which closes them."""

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
        """Return the services that have no ready process."""
        return {service: "no-process-ready" for service, proxy in self._proxies.items() if not await proxy.is_ready()}

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        for proxy in self._proxies.values():
            await proxy.close()
