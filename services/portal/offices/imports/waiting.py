"""The imports that wait for a second official, for the pages on which that official looks for work."""

import asyncio

from services.portal.api_types import ImportResponse
from services.portal.outages import none_if_refused_or_down
from services.portal.visit import PortalRequestContext


async def fetch_waiting_imports(visit: PortalRequestContext) -> list[tuple[str, ImportResponse]]:
    """Return each with its provider's code. An office in a settlement has a slash in its code, and imports nothing."""
    providers = [
        code
        for code in visit.provider_codes
        if "/" not in code and (visit.holds_role("head", code) or visit.holds_role("executor", code))
    ]
    reads = (
        visit.api.read("/api/intake/v1/providers/{provider}/imports", provider=code, waiting="true")
        for code in providers
    )
    found = await asyncio.gather(*map(none_if_refused_or_down, reads))
    return [(code, one) for code, imports in zip(providers, found, strict=True) for one in imports or ()]
