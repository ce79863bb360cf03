"""The jobs that commission runs once at each start, in the background."""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial

from services.commission.benefits.entitlement.indexation import index_by_figures_in_files
from services.commission.chain_updates import update_revoked_chains
from shared.kernel.node import ServiceNode


def register_start_up_jobs(node: ServiceNode) -> None:
    node.loops["indexation"] = partial(_run_once, index_by_figures_in_files, node)
    node.loops["revocations"] = partial(_run_once, update_revoked_chains, node)


async def _run_once(job: Callable[[ServiceNode], Awaitable[None]], node: ServiceNode) -> None:
    """Run the job, and then wait until the node stops: the node restarts any loop that fails or returns."""
    await job(node)
    await asyncio.Event().wait()
