"""During a PostgreSQL outage, commands wait or get 503. Nothing is dead-lettered or lost."""

from pathlib import Path

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from tests.faults.fault_run import start_fault_run
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.variations import exhaustive_case

pytestmark = pytest.mark.server


@pytest.mark.parametrize("over_kafka", [False, exhaustive_case(True)], ids=["embedded", "over Kafka"])
async def test_system_recovers_from_postgres_outage_without_damage(
    over_kafka: bool, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    bootstrap = request.getfixturevalue("kafka") if over_kafka else None
    await copy_prepared_databases(tmp_path / "home")
    with EmbeddedPostgres(tmp_path / "home") as postgres:
        async with start_fault_run(postgres, bootstrap, tmp_path) as fault_run:

            async def kill_and_restart_postgres() -> None:
                postgres.kill()
                await fault_run.wait_until_unavailable()
                postgres.start()

            await fault_run.inject_while_cases_run(kill_and_restart_postgres)
            assert None not in fault_run.clients.retry_after_values
            assert await fault_run.find_damage() == []
