"""A restored installation stays off the topics of its original."""

from datetime import UTC, datetime
from types import SimpleNamespace
from unittest.mock import AsyncMock
from uuid import uuid4

import pytest

from deploy.requirements import RequirementsNotMet
from reglament.storage.restoration import require_unshared_topics
from shared.transport.wire import KafkaRecord
from tests.kafka.running import INTAKE_SAMPLE_TOPICS


def restore_now(store):
    restoration = SimpleNamespace(read_time=AsyncMock(return_value=datetime.now(UTC)))
    return SimpleNamespace(
        store=store, service=SimpleNamespace(name=store.service), vault=SimpleNamespace(restoration=restoration)
    )


async def test_service_starts_only_on_topics_without_records_from_before_the_restore(commission, link):
    earlier = restore_now(commission)
    await require_unshared_topics(earlier, link.cluster)
    await link.send(KafkaRecord(next(iter(INTAKE_SAMPLE_TOPICS)), uuid4().bytes, b"{}", ()))
    await require_unshared_topics(earlier, link.cluster)  # Another service of this installation has started first.
    with pytest.raises(RequirementsNotMet, match="set a new KAFKA_PREFIX"):
        await require_unshared_topics(restore_now(commission), link.cluster)
