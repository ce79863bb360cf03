"""The operator, who publishes the acts."""

import pytest

from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official


@pytest.fixture
async def visitors(installation: Installation, visitors: Visitors) -> Visitors:
    visitors.numbers["operator"] = (await hire_official(installation, ["operator"], [None])).number
    return visitors
