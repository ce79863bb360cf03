"""Lets a test take the unencrypted backups of a real installation that earlier releases took, which must still restore."""

from collections.abc import Iterator
from unittest.mock import patch

import pytest


@pytest.fixture(scope="module", autouse=True)
def unencrypted_backups_as_before_2_0() -> Iterator[None]:
    with patch("reglament.storage.backup._require_demo"):
        yield
