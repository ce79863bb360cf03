"""Where the operator looks at spans: the variable TRACE_VIEWER, with {trace} in the place of a trace's id."""

import os
import re

from shared.environment import ConfigurationError

TRACE_VIEWER_PATTERN = re.compile(r"https?://[^\s{}]+\{trace\}[^\s{}]*")


def get_trace_viewer_url() -> str | None:
    """None where none is named. Raises Unset."""
    url = os.environ.get("TRACE_VIEWER", "").strip()
    if url and not TRACE_VIEWER_PATTERN.fullmatch(url):
        raise ConfigurationError("TRACE_VIEWER: write it as https://traces.example.kz/trace/{trace}")
    return url or None
