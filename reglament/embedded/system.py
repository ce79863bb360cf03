"""All services in one process, on one PostgreSQL server. Events are copied between stores directly or via Kafka."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial

from aiokafka.errors import KafkaError
from starlette.types import ASGIApp

from deploy.kafka.agencies import load_agency_entries
from deploy.kafka.feeds import create_feed_topics
from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.provision import PostgresCluster
from reglament.embedded.local_reads import InProcessGetRequestTransport
from reglament.gateway.cors import add_cors
from reglament.gateway.router import PrefixRouter
from reglament.process_app import NON_PORTAL_PATH_PREFIXES, build_health_and_demo_app
from reglament.service_apps import (
    build_portal_app,
    build_service_apps,
    build_service_node,
    build_signature_verifier,
)
from reglament.storage import stores
from reglament.storage.home import InstallationHome
from reglament.storage.restoration import require_unshared_topics
from services.intake.agencies.delivery.kafka import KafkaTransport
from services.intake.main import begin
from services.portal.http_client import create_http_client
from shared.calendar.clock import Clock, SystemClock
from shared.contracts.topics import READERS, SERVICES, topics_read_by
from shared.eds.notary import SignatureVerifier
from shared.kernel.node import ServiceNode
from shared.transport.cluster import KafkaCluster, create_topics
from shared.transport.copying import copy_events_forever
from shared.transport.copying_watermarks import copy_watermarks_forever
from shared.transport.dead_letters import DeadLetterCipher
from shared.transport.receiver import run_kafka_event_receiver
from shared.transport.relay import run_outbox_relay

CLOSE_TIMEOUT_SECONDS = 3.0
"""How long to wait for each database pool or HTTP client to close."""
EMBEDDED_POOL_SIZE = 4
"""The most connections of each service's event store. Each takes 7 to 10 MB in PostgreSQL.

All services share one core here, so more connections would not make them faster.
"""
POOL_SIZE_BY_SERVICE = {"expertise": 3}
"""Expertise needs fewer, because it has no report or import that holds a connection for long."""


@dataclass
class EmbeddedSystem:
    """The running single-process system. If `cluster` is None, events are copied between stores without Kafka."""

    home: InstallationHome
    postgres: PostgresCluster
    cluster: KafkaCluster | None = None
    nodes: dict[str, ServiceNode] = field(default_factory=dict)
    _close_callbacks: list[Callable[[], Awaitable[object]]] = field(default_factory=list)

    async def start(self) -> ASGIApp:
        """Prepare the databases, start all background loops, and return the app that serves the APIs and the portal."""
        await stores.prepare_databases(self.postgres, self.home.demonstration, is_real_home=not self.home.demonstration)
        clock = await self._open_clock()
        for service in SERVICES:
            self.nodes[service] = await self._build_service_node(service, clock)
        await self._connect_services()
        for node in self.nodes.values():
            await node.start()
        notary = build_signature_verifier(self.nodes["intake"], self.home.secret)
        await begin(self.nodes["intake"], self.home.secret, notary, KafkaTransport(self.cluster))
        return self._build_gateway(clock, notary)

    async def stop(self) -> None:
        for node in self.nodes.values():
            await node.stop()
        for close in self._close_callbacks:
            with suppress(TimeoutError):  # A pool does not close while one of its connections is still in use.
                async with asyncio.timeout(CLOSE_TIMEOUT_SECONDS):
                    await close()

    async def check_readiness(self) -> dict[str, str]:
        """Return the reason for each failing readiness check, keyed by `service.check`."""
        results = await asyncio.gather(*(node.check_readiness() for node in self.nodes.values()))
        states = dict(zip(self.nodes, results, strict=True))
        return {f"{name}.{check}": reason for name, failing in states.items() for check, reason in failing.items()}

    async def _open_clock(self) -> Clock:
        if not self.home.demonstration:
            return SystemClock()
        clock = await stores.open_demo_clock(self.postgres)
        self._close_callbacks.append(clock.pool.close)
        return clock

    async def _build_service_node(self, service: str, clock: Clock) -> ServiceNode:
        store, vault = (
            await stores.open_event_store(
                self.postgres, service, POOL_SIZE_BY_SERVICE.get(service, EMBEDDED_POOL_SIZE)
            ),
            await stores.open_encryption_key_vault(self.postgres, service),
        )
        self._close_callbacks += [store.close, vault.close]
        return build_service_node(service, store, vault, clock, self.home.secret)

    async def _connect_services(self) -> None:
        """Add the background loops that deliver events between services, either directly or through Kafka.

        This is the only difference between the `embedded` and `kafka` run modes.
        """
        seal = DeadLetterCipher(self.home.secret)
        if self.cluster is None:
            for source, reader in [(s, r) for s in SERVICES for r in READERS[s]]:
                event_stores = self.nodes[source].store, self.nodes[reader].store
                self.nodes[reader].loops[f"copy:{source}"] = partial(copy_events_forever, *event_stores, seal)
            all_stores = {service: node.store for service, node in self.nodes.items()}
            self.nodes["notification"].loops["watermarks"] = partial(copy_watermarks_forever, all_stores)
            return
        try:
            await create_topics(self.cluster)
            await create_feed_topics(self.cluster, [agency.name for agency in load_agency_entries() if agency.feed])
        except KafkaError as error:
            raise KafkaUnavailable(f"Kafka at {self.cluster.bootstrap} did not become ready: {error}") from None
        for service, node in self.nodes.items():
            await require_unshared_topics(node, self.cluster)
            node.loops["relay"] = partial(run_outbox_relay, node.store, self.cluster)
            if topics_read_by(service):
                node.loops["receiver"] = partial(run_kafka_event_receiver, node.store, self.cluster, seal)

    def _build_gateway(self, clock: Clock, notary: SignatureVerifier) -> ASGIApp:
        api_apps = {
            path: app
            for node in self.nodes.values()
            for path, app in build_service_apps(node, self.home, notary).items()
        }
        own_app = build_health_and_demo_app(clock, self.home, self.check_readiness, self.home.issue_operator_token)
        own = dict.fromkeys(NON_PORTAL_PATH_PREFIXES, own_app)
        http = create_http_client(transport=InProcessGetRequestTransport(PrefixRouter(api_apps, own_app)))
        self._close_callbacks.append(http.aclose)
        return PrefixRouter(add_cors({**api_apps, **own}), build_portal_app(http, self.home.portal_form_signing_key))
