"""Crashing repeatedly at each failpoint of the kernel and the transport leaves the same result as no crash."""

import asyncio
from collections import Counter
from uuid import uuid4

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.runtime import failpoints
from shared.transport.cluster import KafkaCluster, create_topics
from tests.faults.crashing import (
    CASE_COUNT,
    build_case_id,
    crash_if_armed,
    find_failpoints,
    start_crashable_system,
)
from tests.faults.recording import CIPHER
from tests.kafka.running import KafkaLink, keep_only_sample_topics

CRASH_COUNT, EXHAUSTIVE_CRASH_COUNT = 1, 20


@pytest.mark.parametrize("over_kafka", [False, True], ids=["of the kernel", "of the transport"])
@pytest.mark.usefixtures("quick_kafka_polling")
async def test_crash_at_any_failpoint_changes_nothing(
    over_kafka: bool,
    exhaustive: bool,
    postgres: EmbeddedPostgres,
    request: pytest.FixtureRequest,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(failpoints, "trigger_test_failpoint", crash_if_armed)
    keep_only_sample_topics(monkeypatch)
    bootstrap = request.getfixturevalue("kafka") if over_kafka else None
    failpoint_names = find_failpoints("transport" if over_kafka else "kernel")
    assert len(failpoint_names) >= 5
    count = EXHAUSTIVE_CRASH_COUNT if exhaustive else CRASH_COUNT
    problems = await asyncio.gather(*(crash_repeatedly(point, count, postgres, bootstrap) for point in failpoint_names))
    assert dict(zip(failpoint_names, problems, strict=True)) == {point: [] for point in failpoint_names}


def build_expected_event_counts(crash_count: int) -> dict[str, int]:
    """Return the events that every service has in the end: two for each crash, and one note from the reaction for each."""
    cases = [build_case_id(command % CASE_COUNT) for command in range(2 * crash_count)]
    return dict(Counter([*cases, *(f"note-{case}" for case in cases)]))


async def crash_repeatedly(point: str, count: int, postgres: EmbeddedPostgres, bootstrap: str | None) -> list[str]:
    """Crash a separate system `count` times at this failpoint, and return the problems found afterwards."""
    expected = build_expected_event_counts(count)
    system = await start_crashable_system(postgres, await create_link(bootstrap) if bootstrap else None)
    for crash in range(count):
        await system.crash_at(point, first=2 * crash)
    await system.wait_until_idle()
    problems = await system.find_damage()
    event_counts = {
        "intake": await system.count_events("intake"),
        "commission": await system.count_events("commission"),
    }
    problems += [
        f"{service_name} knows {events}" for service_name, events in event_counts.items() if events != expected
    ]
    problems += (
        [f"the view shows {projected}"] if (projected := await system.read_projected_counts()) != expected else []
    )
    await system.close()
    return problems


async def create_link(bootstrap: str) -> KafkaLink:
    link = KafkaLink(KafkaCluster(bootstrap, prefix=f"{uuid4().hex[:8]}."), CIPHER)
    await create_topics(link.cluster)
    return link
