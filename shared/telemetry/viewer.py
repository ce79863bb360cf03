"""The URL template of the operator's trace viewer, from TRACE_VIEWER. `{trace}` stands for the trace id."""

import os
import re

from shared.environment import ConfigurationError

TRACE_VIEWER_PATTERN = re.compile(r"https?://[^\s{}]+\{trace\}[^\s{}]*")


def get_trace_viewer_url() -> str | None:
    """Return the URL template in TRACE_VIEWER, or None if it is not set. Raises ConfigurationError if it is invalid."""
    url = os.environ.get("TRACE_VIEWER", "").strip()
    if url and not TRACE_VIEWER_PATTERN.fullmatch(url):
        raise ConfigurationError("TRACE_VIEWER: write it as https://traces.example.kz/trace/{trace}")
    return url or None
