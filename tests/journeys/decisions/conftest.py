"""This area's installation also has the acts of two invented districts."""

from collections.abc import Iterator
from pathlib import Path

import pytest

INVENTED_ACTS_DIR = Path(__file__).parents[2] / "reglament"


@pytest.fixture(scope="module", autouse=True)
def invented_acts() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("REGLAMENT_REGULATIONS", f"{INVENTED_ACTS_DIR / 'ertis-2025'}:{INVENTED_ACTS_DIR / 'mysal-2023'}")
        yield
