"""A test driver for the commission service over HTTP and real PostgreSQL. Other services' events are written to its
store.
"""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import Any
from uuid import UUID, uuid4

import httpx
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from reglament.demo.environment import make_fictional_iban
from services.commission.payments.payment.confirmables import CONFIRMABLES
from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.money.payment_details import get_payment_details
from shared.contracts import intake
from shared.contracts.common import StepDone
from shared.contracts.hearing import HearingWaived
from shared.contracts.notification import ApplicantNotified
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import PublishedEdition, load_all_editions
from tests.support.service_driver import ServiceDriver

TOKEN_SIGNING_KEY = Ed25519PrivateKey.generate()
SECRET = b"secret of the tests"
PROCEDURE = "karaganda-2019/new-business-ideas"
PROVIDER = "karaganda-region"
PROVIDER_BIN = "100140000003"
IBAN = "KZ86125KZT5004100100"
PREFIX = "/api/commission/v1"

RECEIVED_AT = datetime(2019, 11, 25, 4, tzinfo=UTC)
STARTS_AT = datetime(2019, 12, 4, 4, tzinfo=UTC)

ASEL, BOLAT, CHINGIZ, DANA, ERLAN = MEMBERS = tuple(UUID(int=n) for n in range(1, 6))
FARIDA, EXECUTOR, HEAD, AGENCY, CLERK, OPERATOR = (UUID(int=n) for n in range(11, 17))
COLLEAGUE = UUID(int=99)
"""The second official, as whom the driver confirms requests."""
REQUESTS_SQL = """select (data::json ->> 'request')::uuid as id, data::json #>> '{proposal,provider}' as provider,
  data::json #>> '{proposal,kind}' as kind, meta::json ->> 'cause' as cause
from events where stream like 'confirmation:%' and type = 'confirmation.requested' order by position"""
KINDS_WITH_BANK_REFERENCE = {one.kind for one in CONFIRMABLES if one.needs_bank_reference}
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
class CommissionDriver(ServiceDriver):
    """Drives the running commission service as its users.

    A colleague confirms at once whatever waits for a second official, unless the test has called `hold_requests`.
    """

    prefix = PREFIX
    provider = PROVIDER
    roles = ROLES
    signing_key = TOKEN_SIGNING_KEY

    body: str = ""
    holding_providers: set[str] = field(default_factory=set)
    seen_requests: set[UUID] = field(default_factory=set)

    def reset(self) -> None:
        """Give everybody their usual role, and set the clock to a day after an application's receipt."""
        self.clock.at = RECEIVED_AT + timedelta(days=1, hours=1)
        self.grants.clear()

    async def post(self, sender: UUID, path: str, *, key: str = "", **body: Any) -> httpx.Response:
        return await self._confirm_command(await super().post(sender, path, key=key, **body))

    async def put(self, sender: UUID, path: str, **body: Any) -> httpx.Response:
        return await self._confirm_command(await super().put(sender, path, **body))

    async def wait_until_processed(self) -> None:
        """Also confirm what the reactions have queued. A request that meets an obstacle goes on waiting."""
        await super().wait_until_processed()
        while await self._confirm_new_requests(of_reactions=True):
            await super().wait_until_processed()

    async def hold_requests(self, provider: str, *, on: bool = True) -> None:
        """Leave the provider's requests to the test. Those that are made meanwhile still wait when this is undone."""
        if on:
            self.holding_providers.add(provider)
        else:
            rows = await self.store.pool.fetch(REQUESTS_SQL)
            self.seen_requests |= {row["id"] for row in rows if row["provider"] == provider}
            self.holding_providers.discard(provider)

    async def _confirm_command(self, response: httpx.Response) -> httpx.Response:
        """Return the command's response, or its confirmation's if that is refused or names a new pay list."""
        for kind, confirmation in await self._confirm_new_requests(of_reactions=False) if response.is_success else ():
            if kind == "pay-list" or not confirmation.is_success:
                return confirmation
        return response

    async def _confirm_new_requests(self, *, of_reactions: bool) -> list[tuple[str, httpx.Response]]:
        responses = []
        for row in await self.store.pool.fetch(REQUESTS_SQL):
            is_left = row["id"] in self.seen_requests or row["provider"] in self.holding_providers
            if is_left or (row["cause"] and not of_reactions):
                continue
            self.seen_requests.add(row["id"])
            self.grants[COLLEAGUE] = (AccountRoleGrant(role=Role.EXECUTOR, provider=row["provider"]),)
            reference = "PP-7" if row["kind"] in KINDS_WITH_BANK_REFERENCE else None
            response = await super().post(COLLEAGUE, f"/confirmations/{row['id']}/approval", reference=reference)
            responses.append((row["kind"], response))
        return responses

    async def upload(self, account: UUID, path: str, content: bytes, *more: bytes, **form: str) -> httpx.Response:
        headers = self._headers(account) | {"Idempotency-Key": str(uuid4())}
        files = [("scan", ("scan", content)), *(("more_scans", ("scan", file)) for file in more)]
        return await self.client.post(PREFIX + path, data=form, files=files, headers=headers)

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
        await self.form_body_of(PROVIDER, "competition-commission", "2019-11-01")

    async def form_body_of(self, provider: str, kind: str, since: str) -> None:
        self.body = await self.post_ok(OPERATOR, "/bodies", kind=kind, provider=provider)
        for account, seat in zip((*MEMBERS, FARIDA), ("chair", "deputy", *["member"] * 3, "secretary"), strict=True):
            await self.appoint(account, seat, since)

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

    async def notify_applicant(self, application: UUID, outcome: str) -> None:
        """Deliver the event that says the applicant was notified of the decision."""

        def build_notified_event(case: Case) -> ApplicantNotified:
            at = self.clock.at
            step = case.build_step_completion_data("notify", outcome=outcome, at=at)
            return ApplicantNotified(happened_at=at, step=step, notice=uuid4(), template=outcome, channel="cabinet")

        await self.deliver_case_event("notification", application, build_notified_event)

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

    async def waive_hearings(self, *applications: UUID) -> None:
        """Let each applicant whose refusal is announced waive the hearing, so that it can be made at once."""
        for application in applications:
            if (hearing := find_latest_hearing(await self.load_case(application))) and hearing.is_open:
                announcement = hearing.announcement.id
                waiver = HearingWaived(
                    happened_at=self.clock.at, announcement=announcement, handed_in_through="cabinet"
                )
                await self.deliver_event("intake", str(application), waiver)

    async def complete_contract(self, application: UUID) -> str:
        """Fill in the blanks of a contract that nobody has signed, and return its digest."""
        case = await self.load_case(application)
        if get_payment_details(case) is None:
            payment = PaymentDetails(iban=Personal(person=case.person, text=IBAN))
            given = ApplicantDetailsGiven(happened_at=self.clock.at, payment=payment)
            await self.deliver_event("intake", str(application), given, case.person)
        details = {"bin": PROVIDER_BIN, "address": "Әлиханов көшесі, 13", "account": make_fictional_iban(PROVIDER_BIN)}
        requisites = {"provider": details, "financial-agency": {**details, "name": "Даму қоры"}}
        response = await self.put(HEAD, f"/contracts/{application}/requisites", requisites=requisites)
        assert response.is_success, response.text
        return await self.get_contract_digest(application)

    async def get_contract_digest(self, application: UUID) -> str:
        return str((await self.get_json(HEAD, f"/contracts/{application}"))["digest"])


@cache
def load_test_edition() -> PublishedEdition:
    return load_all_editions()[PROCEDURE]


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
