"""Test drivers for an application and a sitting. Each method sets the legal clock and sends one HTTP command.

The dates are those of the example case "granted", from Monday 25 November to December 2019.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

from reglament.client.client import Client
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.journeys.installation import Installation, Json, format_karaganda_time
from tests.support.whole_system import PROCEDURE

RECEIVED_AT = "2019-11-25 10:00"
REGISTERED_AT = "2019-11-25 10:10"
CHECKED_AT = "2019-11-26 15:00"
CONVENED_AT = "2019-11-27 11:00"
SITTING_STARTS_AT = "2019-12-03 10:00"
HELD_AT = "2019-12-03 10:30"
DECIDED_AT = "2019-12-03 11:00"
DRAFTED_AT = "2019-12-05 10:00"
SIGNED_AT = "2019-12-05 14:30"
APPROVED_AT = "2019-12-06 10:00"
NOTIFIED_AT = "2019-12-06 16:00"
SIGNER_BY_PARTY = {"provider": "head", "financial-agency": "agency"}
PRESENT_MEMBERS = ("chair", "member-1", "member-2")
"""The members who attend by default. Three of five is a quorum."""
PAPER_DOCUMENTS = (
    {"code": "application-form", "sheets": 2},
    {"code": "identity", "sheets": 1},
    {"code": "business-plan", "sheets": 12},
    {"code": "no-tax-arrears", "sheets": 1},
)
POWER_OF_ATTORNEY_DOCUMENTS = [{"code": "power-of-attorney", "sheets": 1}]


def build_registration_request(number: str, **overrides: Any) -> Json:
    """Return a clerk's registration request for an entrepreneur with this number and a complete package on paper."""
    return {
        "procedure": PROCEDURE,
        "receipt": format_karaganda_time(RECEIVED_AT),
        "applicant": {
            "kind": "entrepreneur",
            "number": number,
            "name": "Алия Серікқызы",
            "phone": "+77015550123",
            "email": "aliya@example.kz",
            "language": "kk",
        },
        "project": {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000.00"},
        "consent": True,
        "same_person": True,
        "documents": list(PAPER_DOCUMENTS),
        **overrides,
    }


@dataclass
class ApplicationDriver:
    """Drives one application over HTTP. `account` is the applicant's account."""

    installation: Installation
    number: str
    id: str = ""
    account: str = ""
    sitting: SittingDriver | None = None

    # -- intake

    async def register(self, at: str = REGISTERED_AT, **overrides: Any) -> ApplicationDriver:
        await self.installation.set_clock(at)
        self.id = (
            await self.installation.send_ok(
                "clerk", f"{INTAKE}/applications", build_registration_request(self.number, **overrides)
            )
        )["id"]
        self.account = str((await self.installation.load_case("intake", self.id)).registered.applicant.account)
        return self

    async def get_details(self) -> Json:
        """Return the application as the intake service shows it to an official."""
        details: Json = await self.installation.get("executor", self.path)
        return details

    async def admit(self, at: str = CHECKED_AT) -> ApplicationDriver:
        await self.installation.set_clock(at)
        await self.installation.send_ok("executor", f"{self.path}/admission", {})
        return self

    async def refuse(self, at: str = CHECKED_AT) -> Json:
        await self.installation.set_clock(at)
        refusal = {"ground": "incomplete-package", "reasons": "Топтамада бизнес-жоспардың сметасы жоқ."}
        return await self.installation.send_ok("executor", f"{self.path}/refusal", refusal)

    async def withdraw(self) -> Json:
        return await self.installation.send_ok(self.applicant, f"{self.path}/withdrawal", {})

    # -- notification

    async def notify_applicant(self, at: str = NOTIFIED_AT) -> ApplicationDriver:
        await self.installation.set_clock(at)
        await self.installation.send_ok("clerk", self.notices_path, {"channel": "paper"})
        return self

    # -- contract

    async def get_contract(self) -> Json:
        details: Json = await self.installation.get("head", self.contract_path)
        return details

    async def sign_contract(self, party: str) -> Json:
        request = {"party": party, "digest": (await self.get_contract())["digest"]}
        return await self.installation.send_ok(
            SIGNER_BY_PARTY.get(party) or self.applicant, f"{self.contract_path}/signatures", request
        )

    # -- reading

    @property
    def applicant(self) -> Client:
        return self.installation.make_applicant_client(self.account)

    async def get_cabinet_state(self, after: str = "") -> Json:
        """Return the application's state in the applicant's cabinet, once all services have the same events."""
        await self.installation.wait_until_consistent(self.id)
        params = {"after": after} if after else {}
        details: Json = await self.installation.get(self.applicant, f"{CABINET}/applications/{self.id}", **params)
        return details

    async def get_open_steps(self) -> list[str]:
        return [step["step"] for step in (await self.get_cabinet_state())["open"]]

    async def get_event_standings(self, event: str) -> list[str]:
        """Return whether each event of this name still counts (its `standing` in the timeline), in order of legal
        time.
        """
        return [e["standing"] for e in (await self.get_cabinet_state())["timeline"] if e["event"] == event]

    # -- URL paths

    @property
    def path(self) -> str:
        return f"{INTAKE}/applications/{self.id}"

    @property
    def notices_path(self) -> str:
        return f"{NOTIFICATION}/applications/{self.id}/notices"

    @property
    def contract_path(self) -> str:
        return f"{COMMISSION}/contracts/{self.id}"

    @property
    def agenda_item_api_path(self) -> str:
        assert self.sitting
        return f"{self.sitting.path}/items/{self.id}"


@dataclass
class SittingDriver:
    """Drives a sitting over HTTP, as the body's secretary and members."""

    installation: Installation
    id: str
    applications: list[ApplicationDriver]
    present: tuple[str, ...] = PRESENT_MEMBERS
    digest: str = ""

    async def call_roll(self, present: Iterable[str] = PRESENT_MEMBERS, at: str = HELD_AT) -> SittingDriver:
        await self.installation.set_clock(at)
        self.present = tuple(present)
        request = {"present": [self.installation.get_account_id(m) for m in self.present]}
        await self.installation.send_ok("secretary", f"{self.path}/roll-call", request)
        return self

    async def discuss(self, filing: ApplicationDriver | None = None) -> SittingDriver:
        for each in [filing] if filing else self.applications:
            await self.installation.send_ok(
                "secretary", f"{each.agenda_item_api_path}/note", {"note": "Жоба таныстырылды."}
            )
        return self

    async def vote(self, votes: Mapping[str, str], filing: ApplicationDriver | None = None) -> SittingDriver:
        for each in [filing] if filing else self.applications:
            for member, choice in votes.items():
                await self.installation.send_ok(member, f"{each.agenda_item_api_path}/votes", {"choice": choice})
        return self

    async def decide(
        self, filing: ApplicationDriver | None = None, at: str | None = None, silent: Iterable[str] = ()
    ) -> None:
        """Close the vote on one item."""
        if at:
            await self.installation.set_clock(at)
        silent_accounts = [self.installation.get_account_id(m) for m in silent]
        request = {"reasons": "Шарттарға сәйкестігі талқыланды.", "silent": silent_accounts}
        await self.installation.send_ok(
            "secretary", f"{(filing or self.applications[0]).agenda_item_api_path}/decision", request
        )

    async def draft_protocol(self, at: str = DRAFTED_AT) -> Json:
        """Draft the protocol, record at once why the absent members do not sign, and return the protocol."""
        await self.installation.set_clock(at)
        await self.installation.send_ok("secretary", f"{self.path}/protocol", {})
        present_accounts = {self.installation.get_account_id(m) for m in self.present}
        for absent in {s["member"] for s in (await self.get_protocol())["signers"]} - present_accounts:
            request = {"member": absent, "reason": "Отырысқа қатысқан жоқ."}
            await self.installation.send_ok("secretary", f"{self.path}/protocol/refusals", request)
        protocol = await self.get_protocol()
        self.digest = protocol["digest"]
        return protocol

    async def sign(self, *members: str, **more: Any) -> None:
        request = {"digest": self.digest, **more}
        for member in members:
            await self.installation.send_ok(member, f"{self.path}/protocol/signatures", request)

    async def approve(self, at: str | None = APPROVED_AT, by: str = "chair") -> None:
        if at:
            await self.installation.set_clock(at)
        request = {"digest": self.digest}
        await self.installation.send_ok(by, f"{self.path}/protocol/approval", request)

    async def get_details(self) -> Json:
        details: Json = await self.installation.get("secretary", self.path)
        return details

    async def get_protocol(self) -> Json:
        details: Json = await self.installation.get("secretary", f"{self.path}/protocol")
        return details

    @property
    def path(self) -> str:
        return f"{COMMISSION}/sittings/{self.id}"


INTAKE = "/api/intake/v1"
COMMISSION = "/api/commission/v1"
NOTIFICATION = "/api/notification/v1"
CABINET = "/api/cabinet/v1"


# -- builders that advance a case to a given point


async def create_registered_application(installation: Installation, **overrides: Any) -> ApplicationDriver:
    return await ApplicationDriver(installation, installation.new_iin()).register(**overrides)


async def create_admitted_application(installation: Installation) -> ApplicationDriver:
    return await (await create_registered_application(installation)).admit()


async def convene_sitting(
    installation: Installation,
    *filings: ApplicationDriver,
    at: str = CONVENED_AT,
    starts: str = SITTING_STARTS_AT,
    body: str = "",
) -> SittingDriver:
    await installation.set_clock(at)
    agenda = {"body": body or installation.stage.body, "starts_at": format_karaganda_time(starts), "place": "3-кабинет"}
    done = await installation.send_ok(
        "executor", f"{COMMISSION}/sittings", {**agenda, "agenda": [f.id for f in filings]}
    )
    sitting = SittingDriver(installation, done["id"], list(filings))
    for filing in filings:
        filing.sitting = sitting
    return sitting


async def create_convened_sitting(installation: Installation, count: int = 1, body: str = "") -> SittingDriver:
    return await convene_sitting(
        installation, *[await create_admitted_application(installation) for _ in range(count)], body=body
    )


async def create_discussed_sitting(
    installation: Installation, present: Iterable[str] = PRESENT_MEMBERS, body: str = ""
) -> SittingDriver:
    sitting = await (await create_convened_sitting(installation, body=body)).call_roll(present)
    return await sitting.discuss()


async def create_decided_sitting(installation: Installation, choice: str = "for") -> SittingDriver:
    """Create a sitting that is decided by the chair's vote alone; the other members stay silent."""
    sitting = await create_discussed_sitting(installation)
    await sitting.vote({"chair": choice})
    await sitting.decide(at=DECIDED_AT, silent=PRESENT_MEMBERS[1:])
    return sitting


async def create_drafted_sitting(installation: Installation, choice: str = "for") -> SittingDriver:
    sitting = await create_decided_sitting(installation, choice)
    await sitting.draft_protocol()
    await installation.set_clock(SIGNED_AT)
    return sitting


async def create_approved_sitting(installation: Installation, choice: str = "for") -> SittingDriver:
    """Create a sitting whose protocol the two present members have signed and the chair has approved."""
    sitting = await create_drafted_sitting(installation, choice)
    await sitting.sign("member-1", "member-2")
    await sitting.approve()
    return sitting


async def take_granted_application(installation: Installation) -> ApplicationDriver:
    """Return a new application that is granted and notified, so that its contract is open."""
    filing = await (await create_approved_sitting(installation)).applications[0].notify_applicant()
    await installation.wait_until_consistent(filing.id)
    await installation.set_clock("2019-12-09 10:00")
    return filing


async def form_separate_body(installation: Installation, members: Iterable[str], *, chair: str = "chair") -> str:
    """Form another body of the same kind, for a test that changes its membership."""
    kind = installation.stage.published.edition.procedure.body.kind
    body = (
        await installation.send_ok(
            installation.operator, f"{COMMISSION}/bodies", {"kind": kind, "provider": installation.stage.provider_code}
        )
    )["id"]
    seats = {chair: "chair", "deputy": "deputy", "secretary": "secretary"}
    for handle in (*members, "secretary"):
        await appoint(installation, body, handle, seats.get(handle, "member"))
    return str(body)


async def appoint(
    installation: Installation, body: str, handle: str, seat: str = "member", since: str = "2019-01-01"
) -> None:
    request = {"account": installation.get_account_id(handle), "seat": seat, "since": since, "name": handle}
    await installation.send_ok(installation.operator, f"{COMMISSION}/bodies/{body}/appointments", request)


def build_scan_upload(name: str = "file") -> Json:
    """Return a unique PDF scan as a file field of a multipart form."""
    return {name: ("scan.pdf", make_sample_scan_pdf(uuid4().hex), "application/pdf")}
