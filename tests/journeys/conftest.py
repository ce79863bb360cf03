"""The transport and the installation of each area's journeys."""

import pytest

from tests.journeys.installation import Installation
from tests.journeys.paper_sittings import paper_sittings  # noqa: F401 - a fixture
from tests.support.area_installations import get_area_installation
from tests.support.in_process_jobs import in_process_jobs  # noqa: F401 - a fixture
from tests.support.typesetting import skip_typesetting  # noqa: F401 - a fixture


@pytest.fixture(scope="module", params=["embedded"])
def mode(request: pytest.FixtureRequest) -> str:
    """The transport between the services. The mark in `transports.py` adds Kafka."""
    return str(request.param)


@pytest.fixture(scope="module")
def bootstrap(mode: str, request: pytest.FixtureRequest) -> str | None:
    """Kafka's address, or None if events are copied directly between event stores."""
    return str(request.getfixturevalue("kafka")) if mode == "kafka" else None


@pytest.fixture(scope="module")
async def installation(
    mode: str, bootstrap: str | None, request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Installation:
    return await get_area_installation(request.node.parent, mode, bootstrap, tmp_path_factory)
