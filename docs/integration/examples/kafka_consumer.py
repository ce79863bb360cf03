"""Read an agency's feed from its Kafka topic, as a FastStream application. It prints each event once.

    pip install "faststream[kafka]"
    KAFKA_BOOTSTRAP=kafka.example.kz:9094 KAFKA_USER=treasury KAFKA_PASSWORD=... python kafka_consumer.py

Set KAFKA_CA to a file with the broker's certificate authority, if your system does not trust it.
"""

import asyncio
import json
import os
import sqlite3
import ssl
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from datetime import datetime
from decimal import Decimal
from typing import Annotated, Any

from faststream import AckPolicy, Context, ContextRepo, FastStream
from faststream.kafka import KafkaBroker, KafkaMessage
from faststream.security import SASLScram512
from pydantic import BaseModel

USER = os.environ["KAFKA_USER"]


class EventData(BaseModel):
    """The fields that this program needs. It ignores the others, so that new fields cannot break it."""

    number: str | None = None
    sum: Decimal | None = None


class CloudEvent(BaseModel):
    id: str
    type: str
    subject: str
    time: datetime
    data: EventData = EventData()


async def decode_cloud_event(message: KafkaMessage) -> Any:
    """Parse the record, because FastStream does not take `application/cloudevents+json` for JSON."""
    return json.loads(message.body)


@asynccontextmanager
async def open_database(context: ContextRepo) -> AsyncIterator[None]:
    with closing(sqlite3.connect("events.sqlite3")) as database:
        database.execute("CREATE TABLE IF NOT EXISTS handled_events (id TEXT PRIMARY KEY)")
        context.set_global("database", database)
        yield


tls = ssl.create_default_context(cafile=os.environ.get("KAFKA_CA"))
tls.verify_flags &= ~ssl.VERIFY_X509_STRICT  # It rejects most authorities that offices make.
broker = KafkaBroker(
    os.environ["KAFKA_BOOTSTRAP"].split(","),
    security=SASLScram512(USER, os.environ["KAFKA_PASSWORD"], ssl_context=tls),
)
app = FastStream(broker, lifespan=open_database)


@broker.subscriber(
    os.environ.get("KAFKA_TOPIC", f"agency.{USER}"),
    group_id=f"{USER}.example",  # Your groups must start with your user name and a dot.
    auto_offset_reset="earliest",
    ack_policy=AckPolicy.NACK_ON_ERROR,  # The offset is committed only after the handler has succeeded.
    decoder=decode_cloud_event,
)
async def handle_event(event: CloudEvent, database: Annotated[sqlite3.Connection, Context()]) -> None:
    """Handle a new event and drop a duplicate. Do your own work in the transaction that stores the id."""
    with database:
        if database.execute("INSERT OR IGNORE INTO handled_events VALUES (?)", [event.id]).rowcount:
            print(event.model_dump_json(), flush=True)


if __name__ == "__main__":
    asyncio.run(app.run())
