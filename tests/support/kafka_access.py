"""Write the files that give an agency access to Kafka, and read and send records as one user."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any
from uuid import uuid4

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer

from shared.transport.cluster import KafkaCluster
from tests.kafka.poison import build_valid_record


async def send(cluster: KafkaCluster, topic: str, idempotent: bool = True) -> None:
    record = build_valid_record(subject=uuid4())
    producer = AIOKafkaProducer(**cluster.client_options, enable_idempotence=idempotent)
    try:
        await producer.start()
        await producer.send_and_wait(topic, record.value, key=record.key, headers=list(record.headers))
    finally:
        await producer.stop()


@asynccontextmanager
async def open_consumer(cluster: KafkaCluster, topic: str, group: str | None) -> AsyncIterator[AIOKafkaConsumer]:
    consumer = AIOKafkaConsumer(topic, **cluster.client_options, group_id=group, auto_offset_reset="earliest")
    try:
        await consumer.start()
        yield consumer
    finally:
        await consumer.stop()


async def read_first_record(cluster: KafkaCluster, topic: str, group: str | None = None) -> Any:
    async with open_consumer(cluster, topic, group) as consumer:
        return await consumer.getone()


def write_files(folder: Path, texts: dict[str, str]) -> None:
    for name, text in texts.items():
        (folder / name).write_text(text)
