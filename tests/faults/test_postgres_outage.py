"""During a PostgreSQL outage, commands wait or get 503. Nothing is dead-lettered or lost."""

import asyncio
from pathlib import Path

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from tests.faults.fault_run import start_fault_run

pytestmark = pytest.mark.server

OUTAGE_SECONDS = 5


@pytest.mark.parametrize("over_kafka", [False, True], ids=["embedded", "over Kafka"])
@pytest.mark.exhaustive
async def test_system_recovers_from_postgres_outage_without_damage(
    over_kafka: bool, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    bootstrap = request.getfixturevalue("kafka") if over_kafka else None
    with EmbeddedPostgres(tmp_path / "home") as postgres:
        async with start_fault_run(postgres, bootstrap, tmp_path) as fault_run:

            async def kill_and_restart_postgres() -> None:
                postgres.kill()
                await asyncio.sleep(OUTAGE_SECONDS)
                postgres.start()

            await fault_run.inject_while_cases_run(kill_and_restart_postgres)
            assert fault_run.clients.retry_after_values
            assert None not in fault_run.clients.retry_after_values
            assert await fault_run.find_damage() == []
