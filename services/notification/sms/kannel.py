"""Hands one SMS to Kannel's `sendsms`. It uses the POST form, so that no URL holds a password, a number or a text."""

import asyncio
import ssl
from datetime import timedelta
from functools import cache
from http import HTTPStatus

import httpx

from services.notification.settings import SmsSettings
from services.notification.sms.rules import SmsFailureReason
from shared.telemetry.http_client import TracedHttpClient
from shared.tls import allow_self_made_certificate_authority

CONNECT_TIMEOUT_SECONDS = 5.0
REQUEST_TIMEOUT_SECONDS = 30.0
UCS2_CODING = "2"
"""Any other coding turns Kazakh letters into question marks, and the SMS is still reported as delivered."""
FINAL_REPORTS_MASK = "19"
"""Asks for the reports 1 (delivered), 2 (undeliverable) and 16 (rejected)."""


class SmsSendFailed(Exception):
    """The gateway did not confirm an SMS. `detail` is an HTTP status or an error's type, for the operator."""

    def __init__(self, reason: SmsFailureReason, detail: str) -> None:
        super().__init__(reason)
        self.reason = reason
        self.detail = detail

    @property
    def can_retry(self) -> bool:
        """True only if the gateway certainly did not take the SMS."""
        return self.reason in ("gateway-away", "gateway-refused")


async def send_sms(settings: SmsSettings, phone: str, text: str, report_url: str, validity: timedelta) -> None:
    """Raise SmsSendFailed unless the gateway accepts the SMS."""
    headers = {
        "X-Kannel-From": settings.sender,
        "X-Kannel-To": phone,
        "X-Kannel-Coding": UCS2_CODING,
        "X-Kannel-Validity": str(validity // timedelta(minutes=1)),
        "X-Kannel-DLR-Mask": FINAL_REPORTS_MASK,
        "X-Kannel-DLR-URL": report_url,
    }
    response = await _post(settings, headers, text)
    if response.status_code != HTTPStatus.ACCEPTED:
        # Any other status, such as a proxy's 504, may come after Kannel has taken the SMS.
        is_refused = response.is_client_error or response.status_code == HTTPStatus.SERVICE_UNAVAILABLE
        raise SmsSendFailed("gateway-refused" if is_refused else "no-outcome", str(response.status_code))


async def find_gateway_problem(settings: SmsSettings) -> str | None:
    """Try the login with a request that has no recipient, and return what the operator must correct."""
    try:
        response = await _post(settings, {}, "")
    except SmsSendFailed as failure:
        return f"it does not answer ({failure.detail}); check SMS_URL and that Kannel's smsbox runs"
    if response.status_code == HTTPStatus.FORBIDDEN:
        return "it refuses the login; SMS_USER and the password must be those of Kannel's sendsms-user"
    if response.status_code != HTTPStatus.BAD_REQUEST:
        return f"it answers {response.status_code}, unlike Kannel; SMS_URL usually ends in /cgi-bin/sendsms"
    return None


async def _post(settings: SmsSettings, headers: dict[str, str], text: str) -> httpx.Response:
    common_headers = {
        "Content-Type": "text/plain; charset=UTF-8",
        "X-Kannel-Username": settings.user,
        "X-Kannel-Password": settings.password,
    }
    timeout = httpx.Timeout(None, connect=CONNECT_TIMEOUT_SECONDS)
    try:
        async with (
            TracedHttpClient(timeout=timeout, verify=_create_tls_context(), trust_env=False) as http,
            asyncio.timeout(REQUEST_TIMEOUT_SECONDS),
        ):
            return await http.post(settings.url, headers=common_headers | headers, content=text)
    except (httpx.ConnectError, httpx.ConnectTimeout) as error:
        raise SmsSendFailed("gateway-away", type(error).__name__) from None
    except (httpx.HTTPError, TimeoutError) as error:
        raise SmsSendFailed("no-outcome", type(error).__name__) from None


@cache
def _create_tls_context() -> ssl.SSLContext:
    return allow_self_made_certificate_authority(ssl.create_default_context())
