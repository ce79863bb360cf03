"""A test driver for the commission service over HTTP and real PostgreSQL. Other services' events are written to its
store.
"""

import json
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import Any, cast
from uuid import UUID, uuid4

import httpx
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from shared.case.case import Case
from shared.case.loading import build_case, load_regulation_editions_for_events
from shared.contracts import intake
from shared.contracts.common import CaseFact, PublicFact, StepDone
from shared.contracts.notification import ApplicantNotified
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStore, NewEventRow
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from shared.procedure.editions import PublishedEdition, load_all_editions, parse_edition
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.support.aggregate_read_models import (
    are_read_models_of_aggregates_current,
    list_read_models_of_integration_events,
)
from tests.support.stores import FixedClock
from tests.support.waiting import eventually

TOKEN_SIGNING_KEY = Ed25519PrivateKey.generate()
SECRET = b"secret of the tests"
PROCEDURE = "karaganda-2019/new-business-ideas"
PROVIDER = "karaganda-region"
PREFIX = "/api/commission/v1"
LAST_POSITION_SQL = "select tx, position from events where subject is not null order by tx desc, position desc limit 1"

RECEIVED_AT = datetime(2019, 11, 25, 4, tzinfo=UTC)
STARTS_AT = datetime(2019, 12, 4, 4, tzinfo=UTC)

ASEL, BOLAT, CHINGIZ, DANA, ERLAN = MEMBERS = tuple(UUID(int=n) for n in range(1, 6))
FARIDA, EXECUTOR, HEAD, AGENCY, CLERK, OPERATOR = (UUID(int=n) for n in range(11, 17))
ROLES = {
    **dict.fromkeys(MEMBERS, Role.MEMBER),
    ASEL: Role.CHAIR,
    FARIDA: Role.SECRETARY,
    EXECUTOR: Role.EXECUTOR,
    HEAD: Role.HEAD,
    AGENCY: Role.FINANCIAL_AGENCY,
    CLERK: Role.CHANCELLERY,
    OPERATOR: Role.OPERATOR,
}


@dataclass
class CommissionDriver:
    """Drives the running commission service as its users. An applicant's account id equals the application id."""

    store: EventStore
    vault: KeyVault
    node: ServiceNode
    client: httpx.AsyncClient
    versions: dict[tuple[str, str], int] = field(default_factory=dict)
    body: str = ""
    grants: dict[UUID, tuple[AccountRoleGrant, ...]] = field(default_factory=dict)

    @property
    def clock(self) -> FixedClock:
        return cast("FixedClock", self.node.clock)

    def reset(self) -> None:
        """Give everybody their usual role, and set the clock to a day after an application's receipt."""
        self.clock.at = RECEIVED_AT + timedelta(days=1, hours=1)
        self.grants.clear()

    # -- HTTP

    async def post(self, sender: UUID, path: str, *, key: str = "", **body: Any) -> httpx.Response:
        headers = self._headers(sender) | {"Idempotency-Key": key or str(uuid4())}
        return await self.client.post(PREFIX + path, json=_to_json_value(body), headers=headers)

    async def put(self, sender: UUID, path: str, **body: Any) -> httpx.Response:
        headers = self._headers(sender) | {"Idempotency-Key": str(uuid4())}
        return await self.client.put(PREFIX + path, json=_to_json_value(body), headers=headers)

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

    async def get_json(self, account: UUID, path: str) -> Any:
        return (await self.get_ok(account, path)).json()

    async def get_ok(self, account: UUID, path: str) -> httpx.Response:
        response = await self.client.get(PREFIX + path, headers=self._headers(account))
        assert response.is_success, response.text
        return response

    async def get_refused(self, account: UUID, path: str) -> str:
        """Send a GET request that must be refused, and return the error code."""
        response = await self.client.get(PREFIX + path, headers=self._headers(account))
        assert response.is_client_error, response.text
        return str(response.json()["code"])

    async def upload(self, account: UUID, path: str, content: bytes, *more: bytes, **form: str) -> httpx.Response:
        headers = self._headers(account) | {"Idempotency-Key": str(uuid4())}
        files = [("scan", ("scan", content)), *(("more_scans", ("scan", file)) for file in more)]
        return await self.client.post(PREFIX + path, data=form, files=files, headers=headers)

    def _headers(self, account: UUID) -> dict[str, str]:
        role = ROLES.get(account, Role.APPLICANT)
        grant = AccountRoleGrant(role=role, provider=None if role in (Role.APPLICANT, Role.OPERATOR) else PROVIDER)
        grants, lifetime = self.grants.get(account, (grant,)), timedelta(minutes=10)
        token = issue_token(TOKEN_SIGNING_KEY, account=account, grants=grants, language="en", lifetime=lifetime)
        return {"Authorization": f"Bearer {token}"}

    # -- events from other services

    async def prepare(self) -> None:
        """Publish the edition and create the members' encryption keys."""
        published = load_test_edition()
        edition = intake.EditionPublished(happened_at=RECEIVED_AT, procedure=PROCEDURE, edition=published.text)
        await self.deliver_event("intake", published.digest, edition)
        for account in (*MEMBERS, FARIDA, derive_provider_encryption_key_id(PROVIDER)):
            await self.vault.create_key(account)

    async def form_body(self) -> None:
        """Form a body with Asel as chair, Bolat as deputy and Farida as secretary."""
        self.body = await self.post_ok(OPERATOR, "/bodies", kind="competition-commission", provider=PROVIDER)
        for account, seat in zip((*MEMBERS, FARIDA), ("chair", "deputy", *["member"] * 3, "secretary"), strict=True):
            await self.appoint(account, seat)

    async def appoint(self, account: UUID, seat: str, since: str = "2019-11-01") -> None:
        await self.post_ok(
            OPERATOR, f"/bodies/{self.body}/appointments", account=account, seat=seat, since=since, name="A. B."
        )

    async def create_registered_application(self, channel: str = "paper") -> UUID:
        """Deliver intake's registration of a new application and return its id, which is also the applicant's
        account.
        """
        application = uuid4()
        await self.vault.create_key(application)
        await self.deliver_event("intake", str(application), build_registration(application, channel))
        return application

    async def create_admitted_application(self, channel: str = "paper") -> UUID:
        application = await self.create_registered_application(channel)
        await self.admit(application)
        return application

    async def admit(self, application: UUID) -> None:
        await self.deliver_case_event("intake", application, _build_admission)

    async def deliver_case_event(self, source: str, application: UUID, build_event: Callable[[Case], CaseFact]) -> None:
        await self.deliver_event(source, str(application), build_event(await self.load_case(application, source)))

    async def notify_applicant(self, application: UUID, outcome: str) -> None:
        """Deliver the event that says the applicant was notified of the decision."""

        def build_notified_event(case: Case) -> ApplicantNotified:
            at = self.clock.at
            step = case.build_step_completion_data("notify", outcome=outcome, at=at)
            return ApplicantNotified(happened_at=at, step=step, notice=uuid4(), template=outcome, channel="cabinet")

        await self.deliver_case_event("notification", application, build_notified_event)

    async def ask_to_withdraw(self, application: UUID) -> None:
        asked = intake.WithdrawalRequested(happened_at=self.clock.at, asked_through="cabinet")
        await self.deliver_case_event("intake", application, lambda _: asked)

    async def load_case(self, application: UUID, service: str = "commission") -> Case:
        rows = await self.store.read_integration_events_for_subjects([str(application)])
        keys = await self.vault.load_keys([application])
        return build_case(
            service, str(application), rows, keys, await load_regulation_editions_for_events(self.store, rows)
        )

    async def get_event_names(self, application: UUID) -> list[str]:
        """Return the names of the commission's integration events about the application, in order."""
        return [row.type for row in await self.store.read_stream(f"commission:{application}")]

    async def get_last_event_metadata(self, application: UUID) -> dict[str, Any]:
        """Return the metadata of the commission's latest event about the application."""
        metadata: dict[str, Any] = json.loads((await self.store.read_stream(f"commission:{application}"))[-1].meta)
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
            persons or [UUID(subject) if len(subject) == 36 else derive_provider_encryption_key_id(PROVIDER)]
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

    # -- the steps of a case

    async def convene_sitting(self, *applications: UUID) -> str:
        return await self.post_ok(
            EXECUTOR, "/sittings", body=self.body, starts_at=STARTS_AT, place="room 3", agenda=applications
        )

    async def begin_sitting(self, sitting: str, present: tuple[UUID, ...] = MEMBERS) -> None:
        self.clock.at = STARTS_AT + timedelta(minutes=5)
        await self.post_ok(FARIDA, f"/sittings/{sitting}/roll-call", present=present)

    async def discuss_item(self, sitting: str, application: UUID) -> None:
        await self.post_ok(FARIDA, f"/sittings/{sitting}/items/{application}/note", note="heard")

    async def decide_item(self, sitting: str, application: UUID, *choices: str) -> None:
        """Let the members vote. Without `choices`, the secretary records in one command that all are in favour."""
        await self.discuss_item(sitting, application)
        if not choices:
            row = {"application": application, "votes": "for", "reasons": "feasible plan"}
            await self.post_ok(FARIDA, f"/sittings/{sitting}/results", items=[row])
            return
        for member, choice in zip(MEMBERS, choices, strict=True):
            await self.post_ok(member, f"/sittings/{sitting}/items/{application}/votes", choice=choice)
        await self.post_ok(FARIDA, f"/sittings/{sitting}/items/{application}/decision", reasons="feasible plan")

    async def draft_protocol(self, sitting: str) -> str:
        """Draft the sitting's protocol and return its digest."""
        await self.post_ok(FARIDA, f"/sittings/{sitting}/protocol")
        return str((await self.get_json(FARIDA, f"/sittings/{sitting}/protocol"))["digest"])

    async def draft_and_sign_protocol(self, sitting: str) -> str:
        digest = await self.draft_protocol(sitting)
        for member in MEMBERS[1:]:
            await self.post_ok(member, f"/sittings/{sitting}/protocol/signatures", digest=digest)
        return digest

    async def sign_and_approve_protocol(self, sitting: str) -> None:
        digest = await self.draft_and_sign_protocol(sitting)
        await self.post_ok(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)

    async def grant_on_paper(self, application: UUID) -> None:
        """Take an admitted application through a sitting with the fewest commands, and notify its applicant."""
        sitting, self.clock.at = await self.convene_sitting(application), STARTS_AT + timedelta(minutes=5)
        row = {"application": application, "votes": "for", "reasons": "feasible plan"}
        await self.post_ok(FARIDA, f"/sittings/{sitting}/results", present=MEMBERS, items=[row])
        digest, path = await self.draft_protocol(sitting), f"/sittings/{sitting}/protocol"
        form: dict[str, Any] = {"digest": digest, "members": [str(member) for member in MEMBERS[1:]]}
        (
            await self.upload(FARIDA, f"{path}/paper-signatures", make_sample_scan_pdf(sitting), **form)
        ).raise_for_status()
        await self.post_ok(ASEL, f"{path}/approval", digest=digest)
        await self.notify_applicant(application, "granted")

    async def create_granted_application(self, channel: str = "portal") -> UUID:
        """Create an application that is granted, approved and notified, so that its contract can be signed."""
        application = await self.create_admitted_application(channel)
        await self.grant_on_paper(application)
        return application

    async def get_contract_digest(self, application: UUID) -> str:
        return str((await self.get_json(HEAD, f"/contracts/{application}"))["digest"])


@cache
def load_test_edition() -> PublishedEdition:
    return load_all_editions()[PROCEDURE]


def _to_json_value(body: dict[str, Any]) -> Any:
    return json.loads(
        json.dumps(body, default=lambda value: value.isoformat() if isinstance(value, datetime) else str(value))
    )


def build_registration(application: UUID, channel: str) -> intake.ApplicationRegistered:
    at = RECEIVED_AT + timedelta(minutes=10)
    step = StepDone(
        step="register",
        action="register",
        paragraph="§5.1",
        outcome="done",
        role="chancellery",
        happened_at=at,
        since=RECEIVED_AT,
        due=RECEIVED_AT + timedelta(minutes=20),
    )
    applicant = {name: Personal(person=application, text=name) for name in ("number", "name", "phone", "email")}
    return intake.ApplicationRegistered.model_validate(
        {
            "happened_at": at,
            "step": step,
            "moments": {"receipt": RECEIVED_AT},
            "number": "KRG/2019/000001",
            "edition": load_test_edition().digest,
            "procedure": PROCEDURE,
            "provider": PROVIDER,
            "channel": channel,
            "applicant": {"kind": "entrepreneur", "account": application, "person": application, "language": "ru"}
            | applicant,
            "project": {"title": "Bakery", "kind_of_activity": "Baking", "amount": "3000000.00"},
            "documents": [],
        }
    )


def _build_admission(case: Case) -> intake.ApplicationAdmitted:
    at = RECEIVED_AT + timedelta(days=1)
    return intake.ApplicationAdmitted(
        happened_at=at, step=case.build_step_completion_data("check", outcome="admitted", at=at)
    )
