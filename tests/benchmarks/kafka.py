"""Run Kafka's own performance tools from the broker's jars, as baselines."""

import asyncio
import re
from collections.abc import Iterator
from contextlib import contextmanager

from aiokafka.admin import AIOKafkaAdminClient, NewTopic

from deploy.kafka.broker import LocalKafkaBroker
from deploy.kafka.jvm import build_java_command
from tests.benchmarks.postgres import temporary_folder

TOOLS_PACKAGE = "org.apache.kafka.tools"
RECORD_RATE_PATTERN = re.compile(r"([0-9.]+) records/sec")
LATENCY_PATTERN = re.compile(r"Avg latency: ([0-9.]+) ms.*?99th = ([0-9]+)", re.DOTALL)


@contextmanager
def temporary_broker() -> Iterator[LocalKafkaBroker]:
    with temporary_folder() as folder, LocalKafkaBroker(folder / "kafka") as started:
        yield started


async def create_topic(bootstrap: str, name: str, partitions: int = 3) -> None:
    admin = AIOKafkaAdminClient(bootstrap_servers=bootstrap)
    await admin.start()
    await admin.create_topics([NewTopic(name, partitions, 1)])
    await admin.close()


async def measure_producer_rate(bootstrap: str, name: str, records: int, size: int) -> float:
    """Return the records per second that one producer sends with acknowledgements."""
    output = await _run_tool(
        "ProducerPerformance",
        f"--topic {name} --num-records {records} --record-size {size} --throughput -1",
        f"--command-property bootstrap.servers={bootstrap} acks=all",
    )
    return float(RECORD_RATE_PATTERN.findall(output)[-1])


async def measure_consumer_rate(bootstrap: str, name: str, records: int) -> float:
    """Return the records per second that one consumer fetches."""
    output = await _run_tool(
        "ConsumerPerformance", f"--bootstrap-server {bootstrap} --topic {name} --num-records {records}"
    )
    return float(output.strip().splitlines()[-1].split(",")[-1])


async def measure_end_to_end_latency(bootstrap: str, name: str, records: int, size: int) -> tuple[float, float]:
    """Return the average and 99th percentile of the milliseconds from sending a record to receiving it."""
    output = await _run_tool(
        "EndToEndLatency",
        f"--bootstrap-server {bootstrap} --topic {name} --num-records {records} --producer-acks all --record-size {size}",
    )
    match = LATENCY_PATTERN.search(output)
    assert match, output
    return float(match[1]), float(match[2])


async def _run_tool(tool: str, *arguments: str) -> str:
    full = [word for argument in arguments for word in argument.split()]
    running = await asyncio.create_subprocess_exec(
        *build_java_command(f"{TOOLS_PACKAGE}.{tool}", *full), stdout=-1, stderr=-1
    )
    out, error = await running.communicate()
    if running.returncode:
        raise RuntimeError(f"{tool}: {out.decode()[-500:]}{error.decode()[-500:]}")
    return out.decode()
