"""What the drivers of single services share: requests over HTTP, and other services' events written to the store."""

import json
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any, ClassVar, cast
from uuid import UUID, uuid4

import httpx
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from deploy.postgres.embedded import EmbeddedPostgres
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.loading import build_case, load_regulation_editions_for_events
from shared.contracts import intake
from shared.contracts.common import CaseFact, PublicFact
from shared.contracts.counter_scope import CounterScope
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStore, NewEventRow
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from shared.procedure.editions import PublishedEdition, parse_edition
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.support.aggregate_read_models import (
    are_read_models_of_aggregates_current,
    list_read_models_of_integration_events,
)
from tests.support.stores import FixedClock, open_empty_vault
from tests.support.waiting import eventually
from tests.support.warm_stores import WarmStores

LAST_POSITION_SQL = "select tx, position from events where subject is not null order by tx desc, position desc limit 1"
APPLICANT_NAME = "Сейітова Күләш"


@asynccontextmanager
async def run_service(
    name: str, build: Callable[..., ServiceNode], postgres: EmbeddedPostgres, warm_stores: WarmStores
) -> AsyncIterator[ServiceNode]:
    """Stop the service even if a fixture fails. Its loops would keep the test run from ending."""
    async with AsyncExitStack() as stack:
        vault = await open_empty_vault(postgres)
        stack.push_async_callback(vault.pool.close)
        node = build(await stack.enter_async_context(warm_stores.lend(name)), vault, FixedClock())
        stack.push_async_callback(node.stop)
        await node.start()
        yield node


@dataclass
class ServiceDriver:
    """Drives one running service as its users. An applicant's account id equals the application id.

    An account has its `grants`, or else its role in `roles` at `provider`. Any other account is an applicant's.
    """

    prefix: ClassVar[str]
    provider: ClassVar[str]
    roles: ClassVar[Mapping[UUID, Role]]
    signing_key: ClassVar[Ed25519PrivateKey]

    store: EventStore
    vault: KeyVault
    node: ServiceNode
    client: httpx.AsyncClient
    versions: dict[tuple[str, str], int] = field(default_factory=dict)
    grants: dict[UUID, tuple[AccountRoleGrant, ...]] = field(default_factory=dict)
    counter_scopes: dict[UUID, CounterScope] = field(default_factory=dict)

    @property
    def clock(self) -> FixedClock:
        return cast("FixedClock", self.node.clock)

    # -- HTTP

    async def post(self, sender: UUID, path: str, *, key: str = "", **body: Any) -> httpx.Response:
        headers = self._headers(sender) | {"Idempotency-Key": key or str(uuid4())}
        return await self.client.post(self.prefix + path, json=_to_json_value(body), headers=headers)

    async def put(self, sender: UUID, path: str, **body: Any) -> httpx.Response:
        headers = self._headers(sender) | {"Idempotency-Key": str(uuid4())}
        return await self.client.put(self.prefix + path, json=_to_json_value(body), headers=headers)

    async def post_ok(self, sender: UUID, path: str, **body: Any) -> str:
        """Send a command that must be accepted, and return the id of its result."""
        response = await self.post(sender, path, **body)
        assert response.is_success, response.text
        return str(response.json()["id"])

    async def post_refused(self, sender: UUID, path: str, **body: Any) -> str:
        """Send a command that must be refused, and return the error code."""
        response = await self.post(sender, path, **body)
        assert response.is_client_error, response.text
        return str(response.json()["code"])

    async def get(self, account: UUID, path: str) -> httpx.Response:
        return await self.client.get(self.prefix + path, headers=self._headers(account))

    async def get_json(self, account: UUID, path: str) -> Any:
        return (await self.get_ok(account, path)).json()

    async def get_ok(self, account: UUID, path: str) -> httpx.Response:
        response = await self.get(account, path)
        assert response.is_success, response.text
        return response

    async def get_refused(self, account: UUID, path: str) -> str:
        """Send a GET request that must be refused, and return the error code."""
        response = await self.get(account, path)
        assert response.is_client_error, response.text
        return str(response.json()["code"])

    def _headers(self, account: UUID) -> dict[str, str]:
        role = self.roles.get(account, Role.APPLICANT)
        grant = AccountRoleGrant(role=role, provider=None if role in (Role.APPLICANT, Role.OPERATOR) else self.provider)
        grants, lifetime = self.grants.get(account, (grant,)), timedelta(minutes=10)
        scope = self.counter_scopes.get(account)
        token = issue_token(
            self.signing_key, account=account, grants=grants, language="en", lifetime=lifetime, counter_scope=scope
        )
        return {"Authorization": f"Bearer {token}"}

    # -- events from other services

    async def deliver_event(
        self, source: str, subject: str, event: PublicFact, *persons: UUID, author: UUID | None = None
    ) -> None:
        """Write another service's event into the store.

        `persons` are the people it is about, if they are not its subject.
        """
        if isinstance(event, intake.EditionPublished):  # intake creates the provider's key with its first edition
            provider = parse_edition(event.edition).edition.procedure.provider.code
            await self.vault.create_key(derive_provider_encryption_key_id(provider))
        if isinstance(event, intake.AnyRegistered):  # some tests invent a provider without an edition of its own
            await self.vault.create_key(derive_provider_encryption_key_id(event.provider))
        keys = await self.vault.load_keys(
            persons or [UUID(subject) if len(subject) == 36 else derive_provider_encryption_key_id(self.provider)]
        )
        version = self.versions[source, subject] = self.versions.get((source, subject), 0) + 1
        data, stream = event.model_dump_json(context=keys), f"{source}:{subject}"
        row = NewEventRow(
            uuid4(),
            stream,
            version,
            subject,
            event.name(),
            data,
            json.dumps({"class_version": event.version} | ({"account": str(author)} if author else {})),
            datetime.now(UTC),
            source,
        )
        async with self.store.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, [row])
        self.store.notify_commit()

    async def deliver_case_event(self, source: str, application: UUID, build_event: Callable[[Case], CaseFact]) -> None:
        await self.deliver_event(source, str(application), build_event(await self.load_case(application, source)))

    async def deliver_step(
        self,
        source: str,
        application: UUID,
        step: str,
        event_class: type[CaseFact],
        outcome: str = "done",
        **fields: Any,
    ) -> None:
        """Deliver the event with which another service completes a step now."""

        def build_event(case: Case) -> CaseFact:
            done = case.build_step_completion_data(step, outcome=outcome, at=self.clock.at)
            return event_class(happened_at=self.clock.at, step=done, **fields)

        await self.deliver_case_event(source, application, build_event)

    async def deliver_edition(self, published: PublishedEdition) -> None:
        """Deliver the edition, unless an earlier test has."""
        if ("intake", published.digest) not in self.versions:
            code = published.edition.code
            event = intake.EditionPublished(happened_at=self.clock.at, procedure=code, edition=published.text)
            await self.deliver_event("intake", published.digest, event)

    async def deliver_registration(self, published: PublishedEdition, **options: Any) -> UUID:
        """Deliver an application that is registered now. `options` are those of `build_counter_registration`."""
        application = uuid4()
        await self.deliver_edition(published)
        await self.vault.create_key(application)
        registered = build_counter_registration(published, application, self.clock.at, **options)
        await self.deliver_event("intake", str(application), registered)
        return application

    async def name_official(self, account: UUID, name: str) -> None:
        await self.vault.create_key(account)
        named = intake.OfficialNamed(happened_at=self.clock.at, called=Personal(person=account, text=name))
        await self.deliver_event("intake", str(account), named)

    async def ask_to_withdraw(self, application: UUID) -> None:
        asked = intake.WithdrawalRequested(happened_at=self.clock.at, asked_through="cabinet")
        await self.deliver_case_event("intake", application, lambda _: asked)

    # -- the event store

    async def load_case(self, application: UUID, service: str = "") -> Case:
        """Return the case as this service sees it, or else as `service` would."""
        service = service or self.node.service.name
        rows = await self.store.read_integration_events_for_subjects([str(application)])
        keys = await self.vault.load_keys([application])
        return build_case(
            service, str(application), rows, keys, await load_regulation_editions_for_events(self.store, rows)
        )

    async def get_event_names(self, application: UUID) -> list[str]:
        """Return the names of the service's integration events about the application, in order."""
        return [row.type for row in await self.store.read_stream(self._name_stream(application))]

    async def get_last_event_metadata(self, application: UUID) -> dict[str, Any]:
        """Return the metadata of the service's latest event about the application."""
        metadata: dict[str, Any] = json.loads((await self.store.read_stream(self._name_stream(application)))[-1].meta)
        return metadata

    async def wait_until_processed(self) -> None:
        """Wait until every subscription has reached the end of the event store, including rows that an older
        transaction hides.
        """
        readers = [*list_read_models_of_integration_events(self.node), self.node.event_handler_runner.name]

        async def is_caught_up() -> bool:
            end = await self.store.pool.fetchrow(LAST_POSITION_SQL)
            return end is None or all(
                [await get_or_create_checkpoint(self.store, name) >= end.global_position for name in readers]
            )

        await eventually(is_caught_up)
        await eventually(lambda: are_read_models_of_aggregates_current(self.node))

    def _name_stream(self, application: UUID) -> str:
        return f"{self.node.service.name}:{application}"


def get_refusal(response: httpx.Response) -> tuple[int, str]:
    """Return the status and the error code of a response that must be a refusal."""
    assert response.headers["content-type"] == "application/problem+json", response.text
    return response.status_code, response.json()["code"]


def _to_json_value(body: dict[str, Any]) -> Any:
    return json.loads(
        json.dumps(body, default=lambda value: value.isoformat() if isinstance(value, datetime) else str(value))
    )


def build_counter_registration(
    published: PublishedEdition, application: UUID, at: datetime, *, mark: str = "", relatives: int = 0, **changes: Any
) -> intake.AnyRegistered:
    """Build a registration on paper at the provider's counter. Applications with one `mark` are one person's."""
    procedure = published.edition.procedure
    texts = {"number": "900101300017", "name": APPLICANT_NAME, "phone": "+77005550142", "email": "a@example.kz"}
    personal = {name: Personal(person=application, text=text) for name, text in texts.items()}
    applicant = {"kind": procedure.applicants[0], "account": application, "person": application, "language": "ru"}
    fields = {
        "happened_at": at,
        "moments": {"receipt": at},
        "number": f"{procedure.provider.number_prefix}/{at.year}/{application.int % 1_000_000:06d}",
        "edition": published.digest,
        "procedure": published.edition.code,
        "provider": procedure.provider.code,
        "channel": "paper",
        "applicant": applicant | personal | {"mark": mark or uuid4().hex},
        "project": {"title": "Bakery"},
        "documents": [],
        "unit": next(iter(published.edition.act.units), None),
        "household": [
            {"number": personal["number"], "name": personal["name"], "mark": uuid4().hex} for _ in range(relatives)
        ],
        "periods_from_real_day": True,
    }
    draft = intake.AnyRegistered.model_validate(fields | changes)
    case = Case("intake", str(application), [CaseEvent(uuid4(), "intake", 0, "", draft)], draft, published)
    step = case.get_current_step("register")
    outcome = "provider" if "provider" in step.outcomes else "done"
    return draft.model_copy(update={"step": case.build_step_completion_data(step.code, outcome=outcome, at=at)})
