"""A background thread that sends spans to an OpenTelemetry collector (OTLP over HTTP).

A slow or unreachable collector loses spans but never delays the service.

The SDK's own processor is not used, because it starts a thread in every forked child. A child with two threads cannot
enter a user namespace, which the embedded PostgreSQL must do when root starts it.
"""

import logging
import ssl
import threading
from collections import deque
from typing import Any

import requests
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.trace import ReadableSpan, SpanProcessor
from opentelemetry.sdk.trace.export import SpanExportResult
from requests.adapters import HTTPAdapter

from shared.proxy import may_use_http_proxy
from shared.telemetry.log import log
from shared.tls import allow_self_made_certificate_authority

SEND_INTERVAL_SECONDS = 1.0
SEND_TIMEOUT_SECONDS = 2.0

MAX_BUFFERED_SPANS = 8192
SPANS_PER_BATCH = 512


class _SelectiveProxyHttpAdapter(HTTPAdapter):
    """A `requests` adapter that uses the proxy from the environment only for HTTPS requests to another machine."""

    def send(self, request: requests.PreparedRequest, *args: Any, **kwargs: Any) -> requests.Response:
        if not may_use_http_proxy(request.url or ""):
            kwargs["proxies"] = {}
        return super().send(request, *args, **kwargs)


class _PrivateCaHttpAdapter(_SelectiveProxyHttpAdapter):
    """Lets `requests` trust an OpenTelemetry collector whose TLS certificate comes from a private certificate
    authority.
    """

    def __init__(self) -> None:
        super().__init__()
        self._context = allow_self_made_certificate_authority(
            ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        )  # `requests` loads the authorities

    def build_connection_pool_key_attributes(self, *args: Any, **kwargs: Any) -> tuple[Any, Any]:
        host, pool_options = super().build_connection_pool_key_attributes(*args, **kwargs)
        return host, {**pool_options, "ssl_context": self._context}


class SpanSender(SpanProcessor):
    """Buffers the newest finished spans and sends them periodically. Spans that fail to send are dropped."""

    def __init__(self, address: str) -> None:
        logging.getLogger("opentelemetry.exporter").setLevel(logging.CRITICAL)  # it logs every single attempt
        session = requests.Session()
        session.mount("http://", _SelectiveProxyHttpAdapter())
        session.mount("https://", _PrivateCaHttpAdapter())
        self._exporter = OTLPSpanExporter(address, timeout=SEND_TIMEOUT_SECONDS, session=session)
        self._buffer = deque[ReadableSpan](maxlen=MAX_BUFFERED_SPANS)
        self._send_lock, self._stopped, self._was_reachable = threading.Lock(), threading.Event(), True
        self._thread = threading.Thread(target=self._send_periodically, name="spans", daemon=True)
        self._thread.start()

    def on_end(self, span: ReadableSpan) -> None:
        if span.context and span.context.trace_flags.sampled:
            self._buffer.append(span)

    def force_flush(self, timeout_millis: int = 0) -> bool:  # noqa: ARG002 - the SDK's signature
        """Send the buffered spans, stopping at the first failure. Return True if the latest batch arrived."""
        with self._send_lock:
            is_reachable = bool(self._buffer) or self._was_reachable
            while is_reachable and self._buffer:
                batch = [self._buffer.popleft() for _ in range(min(SPANS_PER_BATCH, len(self._buffer)))]
                is_reachable = self._exporter.export(batch) is SpanExportResult.SUCCESS
            if is_reachable != self._was_reachable:
                log("collector-reached" if is_reachable else "collector-away", level=logging.WARNING)
            self._was_reachable = is_reachable
        return is_reachable

    def shutdown(self) -> None:
        self._stopped.set()
        self._thread.join(2 * SEND_TIMEOUT_SECONDS)
        self._exporter.shutdown()  # type: ignore[no-untyped-call]

    def _send_periodically(self) -> None:
        while not self._stopped.wait(SEND_INTERVAL_SECONDS):
            self.force_flush()
        self.force_flush()
