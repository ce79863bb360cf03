"""Test helpers that deliver the intake events of a list of people to the commission, in any order."""

import json
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache
from typing import Any
from uuid import UUID, uuid4

from shared.contracts import intake
from shared.contracts.common import StepDone
from shared.contracts.people import ListedPerson, PeopleListed, PeopleProposed, PersonStruck, part_of
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.benefits import BenefitRules
from shared.procedure.editions import PublishedEdition, load_all_editions, to_published_edition
from tests.commission.office import HEAD, CommissionDriver

MEMORIAL_DAYS_PROCEDURE = "sozak-2015/memorial-days"
RECEIVED_AT = datetime(2016, 4, 11, 5, tzinfo=UTC)
CHECKED_AT = datetime(2016, 4, 15, 9, tzinfo=UTC)
APPROVED_AT = datetime(2016, 4, 20, 5, tzinfo=UTC)
VICTORY_DAY = datetime(2016, 5, 8, 18, tzinfo=UTC)


@cache
def load_memorial_days_edition() -> PublishedEdition:
    return load_all_editions()[MEMORIAL_DAYS_PROCEDURE]


def build_memorial_days_edition(**changed: Any) -> PublishedEdition:
    """Return the memorial-days edition, with these fields of its benefit rules changed."""
    edition = load_memorial_days_edition().edition
    gives = edition.procedure.gives
    assert gives
    other = BenefitRules.model_validate(gives.model_dump(exclude_unset=True) | changed)
    return to_published_edition(
        edition.model_copy(update={"procedure": edition.procedure.model_copy(update={"gives": other})})
    )


@dataclass
class PeopleList:
    """A list of people proposed to a provider. Within one provider, the same name means the same person."""

    office: CommissionDriver
    provider: str
    names: tuple[str, ...]
    application: UUID
    people: dict[str, UUID]

    @classmethod
    async def register(
        cls, office: CommissionDriver, provider: str, *names: str, edition: PublishedEdition | None = None
    ) -> PeopleList:
        """Register a list that grants five MCI (monthly calculation index) to each person for 9 May 2016."""
        published, application = edition or load_memorial_days_edition(), uuid4()
        intake_event = intake.EditionPublished(
            happened_at=RECEIVED_AT, procedure=MEMORIAL_DAYS_PROCEDURE, edition=published.text
        )
        if not await office.store.read_integration_events_for_subjects([published.digest]):
            await office.deliver_event("intake", published.digest, intake_event)
        people = {name: uuid4() for name in names}
        for person in (application, *people.values()):
            await office.vault.create_key(person)
        await office.deliver_event(
            "intake", str(application), build_list_registration(application, provider, published.digest)
        )
        return cls(office, provider, names, application, people)

    async def deliver_proposal(self) -> None:
        intake_event = PeopleProposed(happened_at=RECEIVED_AT, people=len(self.names), parts=1)
        await self.office.deliver_event("intake", str(self.application), intake_event)

    async def deliver_people(self) -> None:
        people = tuple(_build_listed_person(person, name, self.provider) for name, person in self.people.items())
        intake_event = PeopleListed(happened_at=RECEIVED_AT, application=self.application, part=1, people=people)
        await self.office.deliver_event("intake", part_of(self.application, 1), intake_event, *self.people.values())

    async def strike_person(self, name: str) -> None:
        intake_event = PersonStruck(happened_at=CHECKED_AT, person=self.people[name], ground="death")
        await self.office.deliver_event("intake", str(self.application), intake_event)

    async def admit(self, people: int) -> None:
        case = await self.office.load_case(self.application, "intake")
        step = case.build_step_completion_data("check", outcome="admitted", at=CHECKED_AT)
        intake_event = intake.ApplicationAdmitted(happened_at=CHECKED_AT, step=step, people=people)
        await self.office.deliver_event("intake", str(self.application), intake_event)

    async def approve(self) -> None:
        """Approve the list as the head of the akimat (local administration)."""
        self.office.clock.at = APPROVED_AT
        self.office.grants[HEAD] = (AccountRoleGrant(role=Role.HEAD, provider="akimat"),)
        await self.office.post_ok(HEAD, f"/determinations/{self.application}/grant")

    async def get_granted_names(self) -> set[str] | None:
        """Return the names of the people who were granted the benefit, or None if the list has not been granted yet."""
        await self.office.wait_until_processed()
        rows = await self.office.store.read_stream(f"commission:{part_of(self.application, 1)}")
        granted = json.loads(rows[0].data)["granted"] if rows else []
        return {name for name, person in self.people.items() if str(person) in granted} if rows else None


async def set_budget(office: CommissionDriver, provider: str, amount: str) -> None:
    office.clock.at = RECEIVED_AT
    office.grants[HEAD] = (AccountRoleGrant(role=Role.HEAD, provider=provider),)
    response = await office.put(HEAD, f"/budgets/{provider}/2016", amount=amount)
    assert response.is_success, response.text


async def get_remaining_budget(office: CommissionDriver, provider: str) -> str:
    office.grants[HEAD] = (AccountRoleGrant(role=Role.HEAD, provider=provider),)
    return str((await office.get_json(HEAD, f"/budgets/{provider}/2016"))["left"])


def _build_listed_person(person: UUID, name: str, provider: str) -> ListedPerson:
    number, personal_name = (Personal(person=person, text=text) for text in ("900101300017", name))
    return ListedPerson(person=person, mark=f"{provider}:{name}", number=number, name=personal_name)


def build_list_registration(application: UUID, provider: str, digest: str) -> intake.AnyRegistered:
    step = StepDone(
        step="register",
        action="register",
        paragraph="§12",
        outcome="done",
        role="chancellery",
        happened_at=RECEIVED_AT,
    )
    applicant = {name: Personal(person=application, text=name) for name in ("number", "name", "phone", "email")}
    return intake.AnyRegistered.model_validate(
        {
            "happened_at": RECEIVED_AT,
            "step": step,
            "moments": {"receipt": RECEIVED_AT, "day": VICTORY_DAY},
            "number": f"SZK/2016/{application.hex[:6]}",
            "edition": digest,
            "procedure": MEMORIAL_DAYS_PROCEDURE,
            "provider": provider,
            "channel": "paper",
            "applicant": {"kind": "legal-entity", "account": application, "person": application, "language": "ru"}
            | applicant,
            "project": {"title": "Victory Day"},
            "documents": [],
            "what": "war-equated",
        }
    )
