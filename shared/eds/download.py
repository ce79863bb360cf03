"""HTTP requests to a certification authority."""

import asyncio
from functools import cache
from http import HTTPStatus
from ssl import SSLContext
from typing import NamedTuple

import httpx

from shared.eds.refusals import CertificateRevocationStatusUnknown
from shared.telemetry.http_client import TracedHttpClient
from shared.tls import allow_self_made_certificate_authority

OCSP_TIMEOUT_SECONDS = 10.0
MAX_OCSP_RESPONSE_BYTES = 100_000
REVOCATION_LIST_DOWNLOAD_TIMEOUT_SECONDS = 600.0
MAX_REVOCATION_LIST_BYTES = 200_000_000
CONDITIONAL_HEADER_BY_RESPONSE_HEADER = {"etag": "If-None-Match", "last-modified": "If-Modified-Since"}


class DownloadFailed(Exception):
    """A request to a certification authority failed.

    The message completes "the address ...", as in "does not respond".
    """


class Download(NamedTuple):
    """A downloaded response body, and the conditional request headers for downloading it again only if it has changed.

    `content` is None if it has not changed.
    """

    content: bytes | None
    conditions: dict[str, str]


async def post_ocsp_request(address: str, ocsp_request: bytes) -> bytes:
    """Send an OCSP request and return the response's body. Raise CertificateRevocationStatusUnknown if that fails."""
    headers = {"Content-Type": "application/ocsp-request"}
    try:
        download = await _send_request(address, headers, ocsp_request, OCSP_TIMEOUT_SECONDS, MAX_OCSP_RESPONSE_BYTES)
    except DownloadFailed as error:
        raise CertificateRevocationStatusUnknown from error
    return download.content or b""


async def download_revocation_list(address: str, conditions: dict[str, str]) -> Download:
    """Download a certificate revocation list, unless the server says that it is unchanged since the last download.

    Raise DownloadFailed.
    """
    return await _send_request(
        address, conditions, None, REVOCATION_LIST_DOWNLOAD_TIMEOUT_SECONDS, MAX_REVOCATION_LIST_BYTES
    )


async def _send_request(
    address: str, headers: dict[str, str], body: bytes | None, timeout_seconds: float, max_bytes: int
) -> Download:
    try:
        async with (
            asyncio.timeout(timeout_seconds),
            _create_http_client() as http,
            http.stream("POST" if body else "GET", address, content=body, headers=headers) as response,
        ):
            if response.status_code == HTTPStatus.NOT_MODIFIED:
                return Download(None, headers)
            if not response.is_success:
                raise DownloadFailed(f"responds with HTTP {response.status_code}")
            content = bytearray()
            async for chunk in response.aiter_bytes():
                content += chunk
                if len(content) > max_bytes:
                    raise DownloadFailed(f"sends more than {max_bytes} bytes")
    except (httpx.HTTPError, httpx.InvalidURL, TimeoutError) as error:
        raise DownloadFailed("does not respond") from error
    validators = {
        name: response.headers.get(header, "") for header, name in CONDITIONAL_HEADER_BY_RESPONSE_HEADER.items()
    }
    return Download(bytes(content), {name: value for name, value in validators.items() if value and value.isascii()})


def _create_http_client() -> httpx.AsyncClient:
    """Create a client that follows the proxy variables. Raise DownloadFailed if they cannot be used.

    Using the office's proxy is safe: the response is signed and the request contains no personal data.
    """
    try:
        return TracedHttpClient(verify=_get_shared_ssl_context(), timeout=OCSP_TIMEOUT_SECONDS, trust_env=True)
    except (ImportError, ValueError, httpx.InvalidURL) as error:
        raise DownloadFailed("cannot be reached, because a proxy variable is invalid or names a SOCKS proxy") from error


@cache
def _get_shared_ssl_context() -> SSLContext:
    """Return a shared SSL context, because creating one takes longer than the request itself."""
    return allow_self_made_certificate_authority(httpx.create_ssl_context())
