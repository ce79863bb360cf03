"""The gateway's reverse proxies, one for each service, by path prefix."""

import asyncio
import os
import ssl
from collections.abc import Mapping
from typing import Self

from starlette.types import ASGIApp

from reglament.gateway.portal_proxy import PortalProxy
from reglament.gateway.proxy_http import ServiceProxy
from reglament.gateway.upstream_names import PORTAL_UPSTREAM_NAME, UPSTREAM_NAMES
from reglament.gateway.upstreams import UnprotectedUpstream, UpstreamUrls
from shared.contracts.topics import SERVICES
from shared.environment import ConfigurationError
from shared.kernel.runtime.disk_space import DISK_FULL_REASON

SERVICE_BY_API_NAME = {**{service: service for service in SERVICES}, "cabinet": "notification", "agencies": "intake"}

MAX_PORTAL_CONNECTIONS = 8192
"""Connection limit for the portal. It is high because each open page with live updates holds a connection."""


def read_upstream_urls(*, is_demo: bool = False) -> dict[str, UpstreamUrls]:
    """Return each service's URLs, from UPSTREAM_INTAKE and similar variables. The default is the container's name.

    Raises ConfigurationError.
    """
    return {
        name: _read_upstreams(f"UPSTREAM_{name.upper()}", f"http://{name}-api:8000", is_demo=is_demo)
        for name in UPSTREAM_NAMES
    }


def read_portal_upstream_urls(*, is_demo: bool = False) -> dict[str, UpstreamUrls]:
    """Return the URLs of the services that the portal may read without the gateway. Raises ConfigurationError."""
    variables = {service: f"PORTAL_UPSTREAM_{service.upper()}" for service in SERVICES}
    return {
        service: _read_upstreams(variable, is_demo=is_demo)
        for service, variable in variables.items()
        if os.environ.get(variable)
    }


def _read_upstreams(variable: str, default: str = "", *, is_demo: bool) -> UpstreamUrls:
    try:
        upstreams = UpstreamUrls(os.environ.get(variable) or default, is_demo=is_demo)
    except UnprotectedUpstream:
        raise ConfigurationError(
            f"{variable}: write https:// for a process on another machine, and give that process LISTEN_PEM"
        ) from None
    except OSError, UnicodeError:
        raise ConfigurationError(f"{variable}: after `file:`, name a readable text file in UTF-8") from None
    except ValueError:
        raise ConfigurationError(
            f"{variable}: write http://host:port or https://host:port, with commas between several URLs"
        ) from None
    uses_tls = any(url.startswith("https:") for url in upstreams.iter_urls_round_robin())
    if uses_tls and (authorities := os.environ.get("SSL_CERT_FILE")):
        try:  # OpenSSL itself ignores a file that it cannot read, and every request would then fail.
            ssl.create_default_context(cafile=authorities)
        except OSError:
            raise ConfigurationError(f"SSL_CERT_FILE: {authorities} is missing or holds no PEM certificate") from None
    return upstreams


class ServiceProxies:
    """The reverse proxies to all services. Use it as an async context manager, which closes them."""

    def __init__(self, upstreams_by_service: Mapping[str, UpstreamUrls]) -> None:
        self._proxies = {
            service: PortalProxy(service_upstreams, MAX_PORTAL_CONNECTIONS)
            if service == PORTAL_UPSTREAM_NAME
            else ServiceProxy(service_upstreams)
            for service, service_upstreams in upstreams_by_service.items()
        }

    @property
    def api_proxies_by_prefix(self) -> dict[str, ASGIApp]:
        proxies = self._proxies
        return {
            f"/api/{name}/v1": proxies[service] for name, service in SERVICE_BY_API_NAME.items() if service in proxies
        }

    @property
    def portal_proxy(self) -> ASGIApp:
        return self._proxies[PORTAL_UPSTREAM_NAME]

    async def find_unready_services(self) -> dict[str, str]:
        """Return the services that have no process ready for requests, each with a reason code.

        If such a service reports a full disk, that gets an entry of its own.
        """
        reports = await asyncio.gather(*(proxy.find_failing_readiness_checks() for proxy in self._proxies.values()))
        problems: dict[str, str] = {}
        for service, failing in zip(self._proxies, reports, strict=True):
            if failing is not None:
                problems[service] = "no-process-ready"
                problems |= {f"{service}.{check}": why for check, why in failing.items() if why == DISK_FULL_REASON}
        return problems

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        for proxy in self._proxies.values():
            await proxy.close()
