"""These tests look up the bundled procedures at every step."""

from tests.support.bundled_acts import cached_bundled_acts  # noqa: F401 - a fixture
