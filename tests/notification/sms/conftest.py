"""The stand-in for the SMS gateway."""

from collections.abc import AsyncIterator

import pytest

from tests.notification.sms.fake_kannel import FakeKannel


@pytest.fixture
async def gateway() -> AsyncIterator[FakeKannel]:
    async with FakeKannel().open() as server:
        yield server
