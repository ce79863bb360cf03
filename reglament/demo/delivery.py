"""Repeats a decision that is refused because its notice has not been delivered."""

import asyncio
from collections.abc import Awaitable, Callable
from time import monotonic

from reglament.client.client import PATIENCE, PENDING_EVENTS_RETRY_SECONDS, Answered


async def retry_until_delivered[T](send: Callable[[], Awaitable[T]], hand_over: Callable[[], Awaitable[None]]) -> T:
    """The demo's days pass in a moment, so the record of a delivery may still be on its way to the deciding service."""
    deadline = monotonic() + PATIENCE
    while True:
        try:
            return await send()
        except Answered as refusal:
            if refusal.problem.get("code") != "notice-not-delivered-yet" or monotonic() > deadline:
                raise
        await hand_over()
        await asyncio.sleep(PENDING_EVENTS_RETRY_SECONDS)
