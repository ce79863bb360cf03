"""An installation whose links between services can be cut and restored while it runs."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import partial
from typing import Any
from unittest.mock import patch

from starlette.types import ASGIApp

from reglament.embedded.system import EmbeddedSystem
from reglament.service_apps import build_service_apps
from shared.calendar.clock import Clock
from shared.eds.notary import SignatureVerifier
from shared.kernel.node import ServiceNode
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.support.apis import borrow_routes, skip_declaring_routes

SENDER_LOOP_PREFIXES = ("copy:", "relay")


@dataclass
class ServiceLinks:
    """A switch for the delivery of events between services.

    Events that wait while it is cut are sent when it is restored.
    """

    _open: asyncio.Event = field(default_factory=asyncio.Event)
    _shut: asyncio.Event = field(default_factory=asyncio.Event)

    def __post_init__(self) -> None:
        self._open.set()

    @asynccontextmanager
    async def cut(self) -> AsyncIterator[None]:
        self._open.clear()
        self._shut.set()
        try:
            yield
        finally:
            self._shut.clear()
            self._open.set()

    async def run_while_connected(self, loop: Callable[[], Awaitable[None]]) -> None:
        """Run the loop while the links are connected, and stop it while they are cut."""
        while True:
            await self._open.wait()
            sending, shut = asyncio.ensure_future(loop()), asyncio.create_task(self._shut.wait())
            try:
                await asyncio.wait({sending, shut}, return_when=asyncio.FIRST_COMPLETED)
                if sending.done():
                    await sending
            finally:
                await cancel_and_wait(sending, shut)


class PartitionableSystem(EmbeddedSystem):
    """The embedded installation, with a `links` switch around each loop that sends events between services."""

    links: ServiceLinks
    notary: SignatureVerifier

    async def _connect_services(self) -> None:
        self.links = ServiceLinks()
        await super()._connect_services()
        for node in self.nodes.values():
            for name in [n for n in node.loops if n.startswith(SENDER_LOOP_PREFIXES)]:
                node.loops[name] = partial(self.links.run_while_connected, node.loops[name])

    def _build_gateway(self, clock: Clock, notary: SignatureVerifier) -> ASGIApp:
        self.notary = notary
        with patch("reglament.embedded.system.build_service_apps", build_apps_with_borrowed_routes):
            return super()._build_gateway(clock, notary)


def build_apps_with_borrowed_routes(node: ServiceNode, *arguments: Any) -> dict[str, ASGIApp]:
    with skip_declaring_routes(after_first=node.service.name):
        return {prefix: borrow_routes(api) for prefix, api in build_service_apps(node, *arguments).items()}
