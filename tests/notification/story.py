"""A test helper that writes a case's events into the notification store, as if received from the other services."""

from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

from services.notification.notice.commands import RecordApplicantNotification
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.loading import parse_case_event
from shared.contracts import commission, intake
from shared.contracts.case import ApplicationWithdrawn, WithdrawalDeclined
from shared.contracts.common import Because, CaseFact, PublicFact, StepDone
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer
from shared.eds.command_signer import CommandSignatureRecorder
from shared.eds.notary import SignatureVerifier
from shared.eds.trust import EMPTY_TRUST_CONFIG
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller
from shared.kernel.store.event_store import EventStore, NewEventRow
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.procedure.editions import PublishedEdition, load_all_editions
from shared.transport.inbox_insert import insert_events_from_other_services

PROCEDURE = "karaganda-2019/new-business-ideas"
PROVIDER = "karaganda-region"
SITTING = UUID(int=71)
BODY = UUID(int=72)
ASEL, BOLAT, DANA = (UUID(int=n) for n in (81, 82, 83))
DIGEST = "0" * 64
ON_PAPER = RecordApplicantNotification(channel="paper")
DOCUMENT_ISSUER = DocumentIssuer(
    CommandSignatureRecorder(SignatureVerifier(EMPTY_TRUST_CONFIG), b"secret of the tests")
)


def utc(month: int, day: int, hour: int, minute: int = 0, year: int = 2019) -> datetime:
    return datetime(year, month, day, hour, minute, tzinfo=UTC)


def official_caller(role: Role = Role.CHANCELLERY, provider: str = PROVIDER) -> Caller:
    grants = (AccountRoleGrant(role=role, provider=provider),)
    return Caller(account=UUID(int=91), grants=grants, language="kk", expires_at=utc(12, 31, 0))


class CaseStory:
    """Writes the events of one application. Default times are those of tests/histories/…/granted.json."""

    def __init__(self, store: EventStore, vault: KeyVault, application: UUID, account: UUID) -> None:
        self.log, self.vault = store, vault
        self.application, self.account, self.person = application, account, uuid4()
        self.published: PublishedEdition = load_all_editions()[PROCEDURE]
        self.versions: dict[str, int] = {}
        self.events: list[CaseEvent] = []
        self.hold_back_events = False

    @property
    def subject(self) -> str:
        return str(self.application)

    async def keys(self) -> KeyRing:
        return await self.vault.load_keys([self.person])

    async def publish_edition(self) -> None:
        event = intake.EditionPublished(happened_at=utc(8, 10, 3), procedure=PROCEDURE, edition=self.published.text)
        row = self._build_row("intake", self.published.digest, 1, event, KeyRing({}))
        await self.deliver(row)

    async def add_event(self, source: str, event: CaseFact) -> NewEventRow:
        """Add an event of the service `source`, and deliver it at once unless `hold_back_events` is set."""
        self.versions[source] = self.versions.get(source, 0) + 1
        row = self._build_row(source, self.subject, self.versions[source], event, await self.keys())
        self.events.append(CaseEvent(row.id, source, row.version, row.type, event))
        if not self.hold_back_events:
            await self.deliver(row)
        return row

    async def deliver(self, *rows: NewEventRow) -> None:
        async with self.log.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, rows)
        self.log.notify_commit()

    def _build_row(self, source: str, subject: str, version: int, event: PublicFact, keys: KeyRing) -> NewEventRow:
        data = event.model_dump_json(context=keys)
        stream = f"{source}:{subject}"
        return NewEventRow(uuid4(), stream, version, subject, event.name(), data, "{}", datetime.now(UTC), source)

    async def build_step_done(self, source: str, step: str, at: datetime, **more: Any) -> StepDone:
        """Build the `step` field of an event, as the service that performs the step would."""
        return (await self.load_case(source)).build_step_completion_data(step, at=at, **more)

    async def load_case(self, source: str) -> Case:
        own_events = [parse_case_event(row, None) for row in await self.log.read_stream(f"notification:{self.subject}")]
        registered = self.events[0].body
        assert isinstance(registered, intake.ApplicationRegistered)
        return Case(source, self.subject, [*self.events, *(f for f in own_events if f)], registered, self.published)

    def personal(self, text: str) -> Personal:
        return Personal(person=self.person, text=text)

    # -- the events of the case, in order

    async def register(self, shift: timedelta = timedelta(0)) -> NewEventRow:
        await self.vault.create_key(self.person)
        return await self.add_event("intake", self.build_registration(shift))

    def build_registration(self, shift: timedelta) -> intake.ApplicationRegistered:
        receipt, at = utc(11, 25, 4) + shift, utc(11, 25, 4, 10) + shift
        step = StepDone(
            step="register",
            action="register",
            paragraph="§5.1",
            outcome="done",
            role="chancellery",
            happened_at=at,
            since=receipt,
            due=receipt + timedelta(minutes=20),
            because=(Because(code="counted-from", params={"moment": "2019-11-25T04:00:00Z"}),),
        )
        applicant = intake.Applicant(
            kind="entrepreneur",
            account=self.account,
            person=self.person,
            number=self.personal("900101300017"),
            name=self.personal("Алия Сериккызы"),
            phone=self.personal("+77010000000"),
            email=self.personal("aliya@example.kz"),
            language="ru",
        )
        return intake.ApplicationRegistered(
            happened_at=at,
            step=step,
            moments={"receipt": receipt},
            number="KRG/2019/000001",
            edition=self.published.digest,
            procedure=PROCEDURE,
            provider=PROVIDER,
            channel="paper",
            applicant=applicant,
            project=intake.Project(title="Пекарня", kind_of_activity="10.71", amount="3000000.00"),
            documents=(),
            total_due=utc(1, 10, 12, 30, year=2020),
        )

    async def admit(self, at: datetime | None = None) -> NewEventRow:
        at = at or utc(11, 26, 9)
        step = await self.build_step_done("intake", "check", at, outcome="admitted")
        return await self.add_event("intake", intake.ApplicationAdmitted(happened_at=at, step=step))

    async def refuse(self) -> NewEventRow:
        at = utc(11, 26, 9)
        step = await self.build_step_done("intake", "check", at, outcome="refused")
        reasons, codes = self.personal("Бизнес-план пуст."), {"refusal": self.personal("7K3Q-DM0X-RT9AB")}
        event = intake.ApplicationRefused(
            happened_at=at, step=step, ground="incomplete-package", reasons=reasons, codes=codes
        )
        return await self.add_event("intake", event)

    async def schedule(self, at: datetime | None = None) -> NewEventRow:
        at = at or utc(11, 27, 4)
        step = await self.build_step_done("commission", "convene", at)
        event = commission.ApplicationScheduled(
            happened_at=at, step=step, sitting=SITTING, body=BODY, starts_at=utc(12, 5, 5), place="каб. 12"
        )
        return await self.add_event("commission", event)

    async def unschedule(self, at: datetime) -> NewEventRow:
        step = (await self.load_case("commission")).build_step_undo_data("convene", at)
        event = commission.ApplicationUnscheduled(happened_at=at, step=step, sitting=SITTING, why="cancelled")
        return await self.add_event("commission", event)

    async def hold_sitting(self, at: datetime | None = None) -> NewEventRow:
        at = at or utc(12, 5, 5)
        step = await self.build_step_done("commission", "sit", at)
        event = commission.SittingHeld(happened_at=at, step=step, sitting=SITTING, members=3, present=3, recused=0)
        return await self.add_event("commission", event)

    async def decide(self, outcome: str = "granted") -> NewEventRow:
        at = utc(12, 5, 5, 40)
        step = await self.build_step_done("commission", "decide", at, outcome=outcome)
        tally = commission.Tally(in_favour=3, against=0, abstained=0, recused=0)
        reasons = self.personal("Проект окупится за два года.")
        event = commission.ApplicationDecided(happened_at=at, step=step, sitting=SITTING, tally=tally, reasons=reasons)
        return await self.add_event("commission", event)

    async def draw_protocol(self, outcome: str = "granted") -> NewEventRow:
        at, signers = utc(12, 6, 4), tuple(str(m) for m in (ASEL, BOLAT, DANA))
        step = await self.build_step_done(
            "commission", "draw-protocol", at, outcome=outcome, parts={"sign-protocol": signers}
        )
        event = commission.ProtocolDrawn(
            happened_at=at, step=step, sitting=SITTING, number="7", digest=DIGEST, signers="all"
        )
        return await self.add_event("commission", event)

    async def sign_protocol(self, member: UUID, hour: int) -> NewEventRow:
        at = utc(12, 6, hour)
        step = await self.build_step_done("commission", "sign-protocol", at, outcome="signed", part=str(member))
        return await self.add_event(
            "commission", commission.ProtocolSigned(happened_at=at, step=step, sitting=SITTING, digest=DIGEST)
        )

    async def approve_protocol(self, outcome: str = "granted") -> NewEventRow:
        at = utc(12, 9, 4)
        step = await self.build_step_done("commission", "approve-protocol", at, outcome=outcome)
        reasons = self.personal("Проект окупится за два года.")
        event = commission.ProtocolApproved(
            happened_at=at, step=step, sitting=SITTING, number="7", digest=DIGEST, reasons=reasons
        )
        return await self.add_event("commission", event)

    async def draw_contract(self) -> NewEventRow:
        parties = "provider", "financial-agency", "applicant"
        return await self.add_event(
            "commission", commission.ContractDrawn(happened_at=utc(12, 9, 4), parties=parties, digest=DIGEST)
        )

    async def sign_contract(self, party: str, day: int) -> NewEventRow:
        at = utc(12, day, 4)
        step = await self.build_step_done("commission", "sign-contract", at, part=party)
        event = commission.ContractPartySigned(happened_at=at, step=step, digest=DIGEST)
        return await self.add_event("commission", event)

    async def play_sitting_and_approval(self, outcome: str = "granted") -> None:
        await self.play_sitting(outcome)
        await self.approve_protocol(outcome)

    async def play_sitting(self, outcome: str) -> None:
        await self.schedule()
        await self.hold_sitting()
        await self.decide(outcome)
        await self.draw_protocol(outcome)
        for hour, member in ((5, ASEL), (6, BOLAT), (9, DANA)):
            await self.sign_protocol(member, hour)

    async def correct_registration(self, field: str, now: str) -> NewEventRow:
        was, mended = self.personal("Алия Сериккызы"), self.personal(now)
        at = utc(11, 25, 5)
        event = intake.RegistrationCorrected(happened_at=at, field=field, was=was, now=mended, reason="Описка.")
        return await self.add_event("intake", event)

    async def request_withdrawal(self, at: datetime) -> NewEventRow:
        return await self.add_event("intake", intake.WithdrawalRequested(happened_at=at, asked_through="cabinet"))

    async def decline_withdrawal(self, request: NewEventRow, at: datetime) -> NewEventRow:
        asked = utc(12, 9, 5)
        event = WithdrawalDeclined(happened_at=at, request=request.id, asked_at=asked, shut_at=at, shut_by="decide")
        return await self.add_event("commission", event)

    async def close_case(self, at: datetime, reason: str) -> NewEventRow:
        event = commission.CaseClosed(happened_at=at, ends="closed", reason=self.personal(reason))
        return await self.add_event("commission", event)

    async def accept_withdrawal(self, request: NewEventRow, at: datetime) -> NewEventRow:
        event = ApplicationWithdrawn(happened_at=at, ends="withdrawn", request=request.id, asked_at=at)
        return await self.add_event("commission", event)
