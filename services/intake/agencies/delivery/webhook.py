"""Deliver events as webhooks: one CloudEvent per POST, signed as Standard Webhooks defines."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from http import HTTPStatus
from socket import gaierror
from ssl import SSLCertVerificationError, SSLError

from standardwebhooks import Webhook

from services.intake.agencies.agency.credentials import derive_webhook_secret
from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.handlers import pause_hook
from services.intake.agencies.delivery.http_client import (
    ClientCertificateRequired,
    ConnectionClosed,
    InvalidResponse,
    KeepAliveHttpClient,
)
from services.intake.agencies.delivery.retry_schedule import parse_retry_after
from services.intake.agencies.delivery.sender import DeliveryFailed
from shared.contracts.agency_events import CLOUD_EVENT_MEDIA_TYPE, AgencyEvent
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.refusal import Refused

WEBHOOK_TIMEOUT_SECONDS = 15.0
FAILURE_REASON_BY_ERROR_CLASS: dict[type[Exception], str] = {
    TimeoutError: "timeout",
    SSLCertVerificationError: "untrusted-certificate",
    SSLError: "tls-failed",
    gaierror: "unknown-host",
    UnicodeError: "unknown-host",
    OSError: "unreachable",
    ClientCertificateRequired: "client-certificate-required",
    ConnectionClosed: "connection-closed",
    InvalidResponse: "invalid-response",
}
"""The failure reason that the operator sees for each kind of webhook error. The first matching class is used."""


@dataclass
class WebhookTransport:
    node: ServiceNode
    secret: bytes
    name: str = "hook"
    max_batch_size: int = 1
    max_retry_delay_seconds: float = math.inf

    def find_address(self, agency: Agency) -> str | None:
        return agency.settings.hook

    def is_paused(self, agency: Agency) -> bool:
        return agency.is_hook_paused

    def create_sender(self, address: str) -> WebhookSender:
        return WebhookSender(self.node, self.secret, address)


class WebhookSender:
    def __init__(self, node: ServiceNode, secret: bytes, address: str) -> None:
        self._node, self._secret, self._address = node, secret, address
        self._client = KeepAliveHttpClient(address)
        self._signers_by_generation: dict[int, Webhook] = {}

    async def connect(self) -> bool:
        """Do nothing, because the only way to test a webhook receiver is to post an event to it."""
        return False

    async def send(self, agency: Agency, events: Sequence[AgencyEvent]) -> None:
        for event in events:
            body = event.model_dump_json().encode()
            headers = self._build_headers(agency, str(event.id), body)
            try:
                status, retry_after = await self._client.post(headers, body, WEBHOOK_TIMEOUT_SECONDS)
            except tuple(FAILURE_REASON_BY_ERROR_CLASS) as error:
                reasons = (reason for cls, reason in FAILURE_REASON_BY_ERROR_CLASS.items() if isinstance(error, cls))
                raise DeliveryFailed(next(reasons)) from None
            if status >= HTTPStatus.MULTIPLE_CHOICES:
                is_paused = status == HTTPStatus.GONE and await self._pause_hook(agency)
                delay = parse_retry_after(retry_after, datetime.now(UTC))
                raise DeliveryFailed(f"http-{status}", is_paused=is_paused, requested_delay_seconds=delay)

    async def close(self) -> None:
        self._client.close()

    def _build_headers(self, agency: Agency, event_id: str, body: bytes) -> dict[str, str]:
        """Return a webhook's HTTP headers, with one signature for each of the agency's valid secrets.

        The timestamp is system time, even in a demo with a simulated clock.
        """
        now = datetime.now(UTC)
        signers = (
            self._get_webhook_signer(agency.name, generation)
            for generation in agency.list_valid_secret_generations(now)
        )
        return {
            "user-agent": "Reglament",
            "content-type": CLOUD_EVENT_MEDIA_TYPE,
            "webhook-id": event_id,
            "webhook-timestamp": str(int(now.timestamp())),
            "webhook-signature": " ".join(signer.sign(event_id, now, body) for signer in signers),
        }

    def _get_webhook_signer(self, name: str, generation: int) -> Webhook:
        if generation not in self._signers_by_generation:
            self._signers_by_generation[generation] = Webhook(derive_webhook_secret(self._secret, name, generation))
        return self._signers_by_generation[generation]

    async def _pause_hook(self, agency: Agency) -> bool:
        """Pause the agency's webhook after a 410 Gone response, and return True.

        Return False if the service is refusing commands. The delivery is then retried as after any other failure.
        """
        try:
            await self._node.execute_command(partial(pause_hook, name=agency.name, address=self._address), SYSTEM_ACTOR)
        except Refused:
            return False
        return True
