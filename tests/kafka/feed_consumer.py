"""Run the documented FastStream consumer as an agency's developer would."""

import asyncio
import json
import sys
from pathlib import Path
from typing import Any

from shared.transport.cluster import KafkaCluster
from tests.support.waiting import TEST_TIMEOUT_SECONDS

EXAMPLE = Path(__file__).parents[2] / "docs" / "integration" / "examples" / "kafka_consumer.py"


async def run_example_consumer(agency: KafkaCluster, folder: Path, count: int) -> list[dict[str, Any]]:
    """Run the example in `folder` until it has printed `count` events, stop it and return the events."""
    variables = {
        "KAFKA_BOOTSTRAP": agency.bootstrap,
        "KAFKA_USER": str(agency.user),
        "KAFKA_PASSWORD": str(agency.password),
        "KAFKA_CA": str(agency.ca_file),
    }
    process = await asyncio.create_subprocess_exec(
        sys.executable, EXAMPLE, cwd=folder, env=variables, stdout=asyncio.subprocess.PIPE
    )
    assert process.stdout
    events: list[dict[str, Any]] = []
    try:
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while len(events) < count:
                line = await process.stdout.readline()
                assert line, "the example has exited"
                events += [json.loads(line)] if line.startswith(b"{") else []  # FastStream logs here too.
    finally:
        if process.returncode is None:
            process.terminate()
        await process.communicate()
    assert process.returncode == 0
    return events
