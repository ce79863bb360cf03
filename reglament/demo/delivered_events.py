"""The integration events of a case that is playing, with the services whose event stores hold each."""

import asyncio

from pydantic import AwareDatetime, BaseModel, Field

from reglament.client.client import Client

CASE_SERVICES = ("intake", "expertise", "commission", "notification")


class DeliveredEventResponse(BaseModel):
    type: str = Field(examples=["ApplicationRegistered"])
    title: str
    recorded_at: AwareDatetime
    source: str = Field(description="The service that published it")
    received_by: list[str] = Field(description="The other services that have stored it so far")


async def fetch_delivered_events(operator: Client, application: str) -> list[DeliveredEventResponse]:
    """Return the case's events, oldest first."""
    stored = await asyncio.gather(
        *(operator.get(f"/api/{service}/v1/facts/{application}") for service in CASE_SERVICES)
    )
    events: dict[str, DeliveredEventResponse] = {}
    for service, facts in zip(CASE_SERVICES, stored, strict=True):
        for fact in facts:
            source = fact["stream"].partition(":")[0]
            event = events.setdefault(fact["id"], DeliveredEventResponse(**fact, source=source, received_by=[]))
            if service != source:
                event.received_by.append(service)
    return sorted(events.values(), key=lambda event: event.recorded_at)
