"""Fixtures that run intake on a fresh event store per test, with all procedures published and a shared key vault."""

from collections.abc import AsyncIterator
from datetime import UTC, date, datetime
from typing import Any

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.demo.certificate_authority import DemoCertificateAuthority
from services.intake.identity.account.strong_login import requirement
from services.intake.main import app, build
from shared.case.delivery import guard
from shared.eds.notary import SignatureVerifier
from shared.identity.roles import Role
from shared.kernel.node import ServiceNode
from shared.kernel.store.vault import KeyVault
from shared.procedure.editions import PublishedEdition, load_all_editions
from shared.procedure.general_law import find_delivery_rule
from tests.intake.cases.sample_requests import HARDSHIP_PROCEDURE
from tests.intake.intake_client import MONDAY, SECRET, SIGNING_KEY, IntakeClient, applicant_body, package_body
from tests.intake.online_applicant import OnlineApplicant
from tests.intake.published_editions import publish_or_copy_editions
from tests.support.apis import build_with_borrowed_routes
from tests.support.in_process_jobs import in_process_jobs  # noqa: F401 - a fixture
from tests.support.stores import FAR_FUTURE, FixedClock, open_empty_vault, set_watermarks
from tests.support.typesetting import skip_typesetting  # noqa: F401 - a fixture
from tests.support.warm_stores import WarmStores


@pytest.fixture(scope="session")
def procedures() -> dict[str, PublishedEdition]:
    return load_all_editions()


@pytest.fixture(scope="session")
async def intake_vault(postgres: EmbeddedPostgres) -> AsyncIterator[KeyVault]:
    vault = await open_empty_vault(postgres)
    yield vault
    await vault.pool.close()


@pytest.fixture
async def node(
    warm_stores: WarmStores, intake_vault: KeyVault, procedures: dict[str, PublishedEdition]
) -> AsyncIterator[ServiceNode]:
    async with warm_stores.lend("intake") as store:
        node = build(store, intake_vault, FixedClock(MONDAY))
        await publish_or_copy_editions(node, procedures.values())
        await set_watermarks(store, FAR_FUTURE)
        await node.start()
        yield node
        await node.stop()


@pytest.fixture
async def counter(node: ServiceNode) -> AsyncIterator[IntakeClient]:
    """A REST client for the intake service."""
    async with IntakeClient.connect(build_with_borrowed_routes(app, node, SIGNING_KEY, SECRET), node) as counter:
        yield counter


@pytest.fixture
def password_only_logins(monkeypatch: pytest.MonkeyPatch) -> None:
    """Spares officials the second factor, as a demo does, for tests of passwords and sessions."""
    monkeypatch.setattr(requirement, "ROLES_EXEMPT_FROM_STRONG_LOGIN", tuple(Role))


@pytest.fixture
def time_runs_from_delivery(monkeypatch: pytest.MonkeyPatch) -> None:
    """Applies today's law on delivery to the sample cases of 2019."""
    monkeypatch.setattr(guard, "find_delivery_rule", lambda _: find_delivery_rule(date(2026, 1, 1)))


@pytest.fixture
def visitor(counter: IntakeClient) -> OnlineApplicant:
    """An online applicant, with a demonstration certification authority that the service trusts."""
    authority = DemoCertificateAuthority(SECRET, counter.node.clock)
    counter.app.state.notary = SignatureVerifier(authority.trust_configuration)
    return OnlineApplicant(counter, authority)


@pytest.fixture
def hardship_body(counter: IntakeClient, procedures: dict[str, PublishedEdition]) -> dict[str, Any]:
    """A request body for social assistance, with the clock set to a day on which the act was in force."""
    counter.node.clock = FixedClock(datetime(2015, 11, 23, 4, 30, tzinfo=UTC))
    required_documents = procedures[HARDSHIP_PROCEDURE].edition.procedure.documents
    return package_body(
        procedure=HARDSHIP_PROCEDURE,
        receipt="2015-11-23T10:10:00+06:00",
        unit="taukent",
        applicant=applicant_body(kind="citizen"),
        project={"title": "Үйдегі өрттің зардабы"},
        documents=[{"code": document.code, "sheets": 1, "compared": True} for document in required_documents],
    )
