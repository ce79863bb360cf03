"""Waiting for the read models that follow a service's domain events instead of its integration events."""

from shared.kernel.node import ServiceNode

HAS_UNREAD_DOMAIN_EVENTS_SQL = """select exists(select from cursors c join events e on (e.tx, e.position) > (c.tx, c.position)
  where c.name = any($1::text[]) and e.subject is null)"""


def list_read_models_of_integration_events(node: ServiceNode) -> list[str]:
    return [view.name for view in node.projections if not view.stream_kind]


async def are_read_models_of_aggregates_current(node: ServiceNode) -> bool:
    names = [view.name for view in node.projections if view.stream_kind]
    return not (names and await node.store.pool.fetchval(HAS_UNREAD_DOMAIN_EVENTS_SQL, names))
