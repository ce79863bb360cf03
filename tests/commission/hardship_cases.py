"""A citizen's application of 2 March 2026 for hardship assistance, at a provider of its own. The MCI is 4,325 tenge."""

from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid4

from reglament.demo.environment import make_fictional_iban
from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.loading import load_case
from shared.contracts.hearing import ApplicantObjected, HearingWaived
from shared.contracts.notification import ApplicantNotified
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.digests import compute_person_pseudonym
from shared.procedure.editions import PublishedEdition
from tests.commission.district import IINS
from tests.commission.office import EXECUTOR, FARIDA, HEAD, MEMBERS, OPERATOR, SECRET, CommissionDriver
from tests.commission.providers import Provider
from tests.commission.successors import deliver_successor
from tests.notification.cabinet_state import render_cabinet_state
from tests.support.law_today import local_time

Json = dict[str, Any]


@dataclass
class HardshipCase:
    """The provider's budget is a million tenge. All times are local."""

    office: CommissionDriver
    id: UUID
    published: PublishedEdition

    @classmethod
    async def register(cls, office: CommissionDriver, published: PublishedEdition) -> HardshipCase:
        """Give the edition a provider that no other test of the file uses."""
        provider = Provider(office, published)
        provider.set_clock("2026-03-02 10:10")
        provider.move_officials_here()
        application = await provider.register(mark=compute_person_pseudonym(SECRET, IINS[0]))
        (await office.put(HEAD, f"/budgets/{provider.code}/2026", amount="1000000")).raise_for_status()
        payment = PaymentDetails(iban=Personal(person=application, text=make_fictional_iban(IINS[0])))
        details = ApplicantDetailsGiven(happened_at=office.clock.at, payment=payment)
        await office.deliver_event("intake", str(application), details)
        return cls(office, application, published)

    @property
    def provider(self) -> str:
        return self.published.edition.procedure.provider.code

    @property
    def decision(self) -> str:
        return f"/determinations/{self.id}"

    @property
    def entitlement(self) -> str:
        return f"/entitlements/{self.id}"

    async def load(self) -> Case:
        return await load_case(await self.office.node.begin_unit_of_work(), self.id)

    def move_clock(self, moment: str) -> None:
        self.office.clock.at = local_time(moment)

    async def form_body(self) -> None:
        self.office.body = await self.office.post_ok(
            OPERATOR, "/bodies", kind="special-commission", provider=self.provider
        )
        for account, seat in zip((*MEMBERS[:3], FARIDA), ("chair", "member", "member", "secretary"), strict=True):
            await self.office.appoint(account, seat)

    async def begin_sitting(self, at: str = "2026-03-04 10:00") -> str:
        office = self.office
        await office.wait_until_processed()  # A sitting's commands take the case's benefits from a read model.
        agenda = {"starts_at": local_time(at), "place": "3", "agenda": [self.id]}
        sitting = await office.post_ok(EXECUTOR, "/sittings", body=office.body, **agenda)
        self.move_clock(at)
        await office.post_ok(FARIDA, f"/sittings/{sitting}/roll-call", present=MEMBERS[:3])
        return sitting

    async def conclude(self, sitting: str, **result: str) -> None:
        """Enter the sitting's result and the protocol's signatures from paper."""
        office = self.office
        await office.post_ok(FARIDA, f"/sittings/{sitting}/results", items=[{"application": self.id, **result}])
        await office.post_ok(FARIDA, f"/sittings/{sitting}/protocol")
        protocol = await office.get_json(FARIDA, f"/sittings/{sitting}/protocol")
        form: Json = {"digest": protocol["digest"], "members": [signer["member"] for signer in protocol["signers"]]}
        path = f"/sittings/{sitting}/protocol/paper-signatures"
        (await office.upload(FARIDA, path, make_sample_scan_pdf(sitting), **form)).raise_for_status()

    async def grant_and_notify(self, at: str = "2026-03-11 10:00", **benefit: str) -> None:
        self.move_clock(at)
        await self.office.post_ok(HEAD, f"{self.decision}/grant", **benefit)
        await self.receive_notice_of_grant()

    async def receive_notice_of_grant(self) -> None:
        case, at = await self.load(), self.office.clock.at
        notifier = Case("notification", case.subject, list(case.events.values()), case.registered, case.published)
        step = notifier.build_step_completion_data("notify", outcome="granted", at=at)
        notice = ApplicantNotified(
            happened_at=at, step=step, notice=uuid4(), template="determine-granted", channel="cabinet"
        )
        await self.office.deliver_event("notification", case.subject, notice, case.person)

    async def receive_successor(self, at: str) -> HardshipCase:
        """Deliver the registration of the case that replaces this one after a complaint."""
        self.move_clock(at)
        return HardshipCase(self.office, await deliver_successor(self.office, await self.load()), self.published)

    async def receive_objection(self) -> None:
        await self.receive_reply(ApplicantObjected, text=Personal(person=self.id, text="Мен осында тұрамын."))

    async def receive_reply(self, event_class: type[ApplicantObjected | HearingWaived], **fields: Any) -> None:
        hearing = find_latest_hearing(await self.load())
        assert hearing
        reply = event_class(
            happened_at=self.office.clock.at,
            announcement=hearing.announcement.id,
            handed_in_through="cabinet",
            **fields,
        )
        await self.office.deliver_event("intake", str(self.id), reply)

    async def list_commands(self, official: UUID) -> dict[str, Json]:
        commands = await self.office.get_json(official, f"/applications/{self.id}/commands")
        return {command["name"]: command for command in commands}

    async def read_cabinet(self) -> Json:
        return await render_cabinet_state(self.office.node, self.id)
