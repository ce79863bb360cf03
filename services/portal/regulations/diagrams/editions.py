"""Fetches the diagrams of a procedure's published edition."""

from pydantic import TypeAdapter

from services.portal.outages import none_if_refused_or_down
from services.portal.visit import PortalRequestContext
from shared.diagrams.model import Diagram

DIAGRAMS_ADAPTER = TypeAdapter(tuple[Diagram, ...])
MAX_CACHED_EDITIONS = 256


async def fetch_diagrams(visit: PortalRequestContext, procedure: str, edition: str) -> tuple[Diagram, ...]:
    """Return the diagrams of a procedure's published edition, starting with the diagram of its steps.

    Diagrams are public and never change, so they are cached. While intake is down, uncached ones are returned as an
    empty tuple, so that the page still opens.
    """
    cache: dict[tuple[str, str], tuple[Diagram, ...]] = visit.request.app.state.diagrams
    if (key := (edition, visit.language)) not in cache:
        act, _, name = procedure.partition("/")
        call = visit.api.read(
            "/api/intake/v1/procedures/{act}/{procedure}/diagrams", act=act, procedure=name, edition=edition
        )
        if (found := await none_if_refused_or_down(call)) is None:
            return ()
        if len(cache) >= MAX_CACHED_EDITIONS:
            del cache[next(iter(cache))]
        cache[key] = DIAGRAMS_ADAPTER.validate_python(found["diagrams"])
    return cache[key]
