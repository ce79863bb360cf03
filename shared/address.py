"""Where people reach this installation from outside: the variable ADDRESS. Papers and letters name it."""

import os
import re

from shared.environment import ConfigurationError

ADDRESS_PATTERN = re.compile(r"https?://[^/?#\s]+")


def get_public_address() -> str | None:
    """Without a slash at its end; None where the operator has named none. Raises Unset."""
    url = os.environ.get("ADDRESS", "").strip().rstrip("/")
    if url and not ADDRESS_PATTERN.fullmatch(url):
        raise ConfigurationError("ADDRESS: write it as https://grants.example.kz, without anything behind the name")
    return url or None
