"""Derive and check an agency's OAuth client secret and its webhook signing secret.

Both are derived from the installation's secret, so no database or backup holds them.
"""

import hmac
from base64 import b64encode
from datetime import UTC, datetime

from services.intake.agencies.agency.domain import Agency
from shared.identity.digests import compute_keyed_digest

WEBHOOK_SECRET_PREFIX = "whsec_"  # noqa: S105 - not a secret


def derive_client_secret(secret: bytes, name: str, generation: int) -> str:
    """Return the secret with which the agency gets access tokens."""
    return compute_keyed_digest(secret, "agency-client-secret", name, str(generation))


def derive_webhook_secret(secret: bytes, name: str, generation: int) -> str:
    """Return the secret that signs the agency's webhooks, in the format of Standard Webhooks."""
    digest = compute_keyed_digest(secret, "agency-hook-secret", name, str(generation))
    return WEBHOOK_SECRET_PREFIX + b64encode(bytes.fromhex(digest)).decode()


def is_valid_client_secret(secret: bytes, agency: Agency, presented: str) -> bool:
    """Return whether `presented` is the agency's current client secret, or its previous one while that is still valid.

    The comparison takes constant time.
    """
    return any(
        hmac.compare_digest(presented.encode(), derive_client_secret(secret, agency.name, generation).encode())
        for generation in agency.list_valid_secret_generations(datetime.now(UTC))
    )
