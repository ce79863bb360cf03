"""Switch on the provider policies that an example case needs, and switch them off afterwards so that other cases are
unaffected.
"""

from collections.abc import AsyncIterator, Collection, Iterable
from contextlib import asynccontextmanager

from reglament.client.client import Client


async def enable_provider_policies(operator: Client, provider: str, policies: Collection[str]) -> list[str]:
    """Switch the provider's policies on. Return the API paths of those that were off before."""
    if not policies:
        return []
    listed = await operator.get("/api/intake/v1/policies")
    already_on = {policy["name"] for policy in listed if policy["provider"] == provider and policy["on"]}
    paths = [f"/api/intake/v1/providers/{provider}/policies/{name}" for name in policies if name not in already_on]
    for path in paths:
        await operator.command(path, {"on": True}, method="PUT")
    return paths


async def disable_provider_policies(operator: Client, paths: Iterable[str]) -> None:
    for path in paths:
        await operator.command(path, {"on": False}, method="PUT")


@asynccontextmanager
async def enable_policies_temporarily(
    operator: Client, provider: str, policies: Collection[str]
) -> AsyncIterator[None]:
    """Switch the provider's policies on for the duration of the block, and restore their previous state afterwards."""
    switched_on = await enable_provider_policies(operator, provider, policies)
    try:
        yield
    finally:
        await disable_provider_policies(operator, switched_on)
