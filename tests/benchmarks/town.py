"""An in-process installation for benchmarks (the "town"): all services, officials, a body and a settable clock."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from uuid import UUID

import httpx
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import ExampleCase
from reglament.examples.loading import load_example_case
from reglament.gateway.router import PrefixRouter
from reglament.service_apps import build_service_apps, import_service
from reglament.storage import stores
from reglament.storage.home import InstallationHome
from services.intake.main import publish_editions
from shared.contracts.topics import READERS, SERVICES
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from shared.procedure.editions import load_all_editions
from shared.transport.copying import copy_events_forever
from shared.transport.copying_watermarks import copy_watermarks_forever
from shared.transport.dead_letters import DeadLetterCipher

PROCEDURE = "karaganda-2019/new-business-ideas"
PROVIDER = "karaganda-region"


@dataclass
class ManualClock:
    """A legal clock that stands still until it is set. Reading it is as cheap as reading the system clock."""

    at: datetime

    async def now(self) -> datetime:
        return self.at


@dataclass(frozen=True)
class BenchmarkKeys:
    private_key: Ed25519PrivateKey = field(default_factory=Ed25519PrivateKey.generate)
    secret: bytes = b"a secret of the benchmarks"

    @property
    def public_key(self) -> Ed25519PublicKey:
        return self.private_key.public_key()

    def save_to(self, home: InstallationHome) -> None:
        """Write the keys into the data folder, where the installation's other processes read them."""
        pem = self.private_key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
        (home.path / "signing-key.pem").write_bytes(pem)
        (home.path / "secret").write_text(self.secret.hex())


@dataclass
class BenchmarkEnvironment(DemoEnvironment):
    """Demo environment that sets its clock directly instead of over HTTP."""

    hands: ManualClock = field(default_factory=lambda: ManualClock(datetime.now().astimezone()))

    async def move_demo_clock(self, to: datetime) -> None:
        self.hands.at = to


@dataclass
class InProcessSystem:
    """All services running in this process, with the demo users. `hands` is the legal clock."""

    postgres: EmbeddedPostgres
    hands: ManualClock
    keys: BenchmarkKeys
    nodes: dict[str, ServiceNode]
    vaults: dict[str, KeyVault]
    http: httpx.AsyncClient
    stage: BenchmarkEnvironment
    example_case: ExampleCase

    def get_store(self, service: str) -> EventStore:
        return self.nodes[service].store

    async def run_example_case(self) -> UUID:
        """Run one example case through the APIs, from registration to the signed contract, and return its id."""
        driver = ExampleCaseDriver(self.stage, self.example_case)
        await driver.play_all_actions()
        return UUID(driver.application)

    async def quiet(self) -> None:
        """Stop all background loops, so that only commands cause work."""
        for node in self.nodes.values():
            await node.stop()


@asynccontextmanager
async def town(postgres: EmbeddedPostgres) -> AsyncIterator[InProcessSystem]:
    """Start all services in this process without Kafka. The clock shows 25 November 2019, 09:00 in Karaganda."""
    published, example_case = load_example_case(PROCEDURE, "granted")
    keys, hands = BenchmarkKeys(), ManualClock(datetime.fromisoformat("2019-11-25T09:00:00+06:00"))
    await stores.prepare_databases(postgres, demonstration=False)
    vaults = {service: await stores.open_encryption_key_vault(postgres, service) for service in SERVICES}
    logs = {service: await stores.open_event_store(postgres, service) for service in SERVICES}
    nodes = {service: import_service(service).build(logs[service], vaults[service], hands) for service in SERVICES}
    _add_copy_loops(nodes, DeadLetterCipher(keys.secret))
    for node in nodes.values():
        await node.start()
    await publish_editions(nodes["intake"], load_all_editions().values())
    front = PrefixRouter(
        {path: app for node in nodes.values() for path, app in build_service_apps(node, keys).items()},
        _reject_unknown_path,
    )
    async with httpx.AsyncClient(base_url="http://town", transport=httpx.ASGITransport(front), timeout=60) as http:
        operator = Client(
            http, make_access_token(keys.private_key, UUID(int=1), Role.OPERATOR, Role.AUDITOR, provider=None)
        )
        stage = BenchmarkEnvironment(http, operator, published, hands=hands)
        await stage.prepare_demo_data(hands.at)
        yield InProcessSystem(postgres, hands, keys, nodes, vaults, http, stage, example_case)
    for node in nodes.values():
        await node.stop()
        await node.store.close()
    for vault in vaults.values():
        await vault.close()


def _add_copy_loops(nodes: dict[str, ServiceNode], seal: DeadLetterCipher) -> None:
    for source, reader in [(s, r) for s in SERVICES for r in READERS[s]]:
        logs = nodes[source].store, nodes[reader].store
        nodes[reader].loops[f"copy:{source}"] = partial(copy_events_forever, *logs, seal)
    stores = {service: node.store for service, node in nodes.items()}
    nodes["notification"].loops["watermarks"] = partial(copy_watermarks_forever, stores)


async def _reject_unknown_path(*_: object) -> None:
    raise RuntimeError("no such address")


def make_access_token(key: Ed25519PrivateKey, account: UUID, *roles: Role, provider: str | None = PROVIDER) -> str:
    grants = tuple(AccountRoleGrant(role=role, provider=provider) for role in roles)
    return issue_token(key, account=account, grants=grants, language="kk", lifetime=timedelta(hours=6))
