"""Read the status of each agency's webhook and Kafka deliveries, which the package `services.intake.agencies.delivery` stores."""

from collections.abc import Sequence

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.schemas import AgencyDeliveryResponse, AgencyResponse
from shared.kernel.store.event_store import EventRow, EventStore

SELECT_DELIVERIES_SQL = "select * from agency_deliveries where name = any($1::text[])"


async def describe_agencies_with_delivery_status(store: EventStore, agencies: Sequence[Agency]) -> list[AgencyResponse]:
    """Build the API response for each agency, with the status of sending events to its webhook and Kafka topic."""
    names = [f"{transport}:{agency.name}" for agency in agencies for transport in _list_delivery_transports(agency)]
    rows = {row["name"]: row for row in await store.pool.fetch(SELECT_DELIVERIES_SQL, names)}
    return [
        AgencyResponse.from_agency(
            agency,
            [
                _describe_event_delivery_status(agency, t, rows.get(f"{t}:{agency.name}"))
                for t in _list_delivery_transports(agency)
            ],
        )
        for agency in agencies
    ]


def _list_delivery_transports(agency: Agency) -> list[str]:
    is_used = {"hook": agency.settings.hook, "kafka": agency.settings.kafka}
    return [transport for transport in is_used if is_used[transport] and not agency.is_ended]


def _describe_event_delivery_status(agency: Agency, transport: str, row: EventRow | None) -> AgencyDeliveryResponse:
    delivery = AgencyDeliveryResponse.model_validate({"transport": transport, **dict(row or {})})
    if row and (row["agency_version"] != agency.version or (transport == "hook" and agency.is_hook_paused)):
        delivery.retry_at = None
    return delivery
