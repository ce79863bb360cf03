"""The installation's public URL, from the ADDRESS environment variable. Documents and e-mails print it."""

import os
import re

from shared.environment import ConfigurationError

PUBLIC_URL_PATTERN = re.compile(r"https?://[^/?#\s]+")


def get_public_base_url() -> str | None:
    """Return the public URL without a trailing slash, or None if it is not set.

    Raises ConfigurationError if it is invalid.
    """
    url = os.environ.get("ADDRESS", "").strip().rstrip("/")
    if url and not PUBLIC_URL_PATTERN.fullmatch(url):
        raise ConfigurationError("ADDRESS: write it as https://grants.example.kz, without anything behind the name")
    return url or None


def is_public_address_https() -> bool:
    """Return True if browsers reach the installation by HTTPS."""
    return (get_public_base_url() or "").startswith("https:")
