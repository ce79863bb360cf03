"""Send the portal's reads straight to the services' processes. The gateway would cost a tenth of a page's CPU time."""

import logging
from collections.abc import Mapping
from time import monotonic

import httpcore
import httpx

from reglament.gateway.proxies import SERVICE_BY_API_NAME
from reglament.gateway.proxy_http import DEFAULT_TIMEOUTS_SECONDS
from reglament.gateway.upstreams import UpstreamUrls, load_upstream_tls_context
from services.portal.api_client import JSON_MEDIA_TYPE
from services.portal.http_client import PooledTransport
from shared.http_pool import HttpConnectionPool
from shared.telemetry.log import log

ERRORS_THAT_THE_GATEWAY_HANDLES = (httpcore.NetworkError, httpcore.ProtocolError, httpcore.ConnectTimeout)
RETRY_AFTER_SECONDS = 10.0
"""How long a process that failed is left to the gateway, so that not every read waits for it."""


class DirectReadTransport(PooledTransport):
    """Sends a GET request for JSON to one of the service's `upstreams`. All other requests go to the gateway.

    So does a read whose process cannot be reached, because the gateway tries the others.
    """

    def __init__(self, upstreams: Mapping[str, UpstreamUrls]) -> None:
        super().__init__()
        self._upstreams = {api: upstreams[name] for api, name in SERVICE_BY_API_NAME.items() if name in upstreams}
        self._direct = HttpConnectionPool(load_upstream_tls_context())
        self._avoided_until: dict[str, float] = {}

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        if (base := self._choose_upstream(request)) and monotonic() >= self._avoided_until.get(base, 0):
            try:
                return await self._read_directly(httpcore.URL(base), request)
            except ERRORS_THAT_THE_GATEWAY_HANDLES as error:
                self._avoided_until[base] = monotonic() + RETRY_AFTER_SECONDS
                log("direct-read-failed", level=logging.WARNING, upstream=base, error=type(error).__name__)
        return await super().handle_async_request(request)

    def _choose_upstream(self, request: httpx.Request) -> str | None:
        if request.method != "GET" or request.headers.get("accept") != JSON_MEDIA_TYPE:
            return None
        api, *_ = request.url.path.removeprefix("/api/").partition("/v1/")
        return next(self._upstreams[api].iter_urls_round_robin(), None) if api in self._upstreams else None

    async def _read_directly(self, base: httpcore.URL, request: httpx.Request) -> httpx.Response:
        url = httpcore.URL(scheme=base.scheme, host=base.host, port=base.port, target=request.url.raw_path)
        timeouts = {**request.extensions["timeout"], "connect": DEFAULT_TIMEOUTS_SECONDS["connect"]}
        try:
            answer = await self._direct.request(
                "GET", url, headers=request.headers.raw, extensions={"timeout": timeouts}
            )
        except (httpcore.ReadTimeout, httpcore.WriteTimeout) as error:
            raise httpx.ReadTimeout("the API did not answer in time", request=request) from error
        return httpx.Response(answer.status, headers=answer.headers, content=answer.content)

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        await self._direct.aclose()
        await super().aclose()
