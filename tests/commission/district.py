"""A test district that pays benefits, both by lists and monthly to applicants. A person is an index into `IINS`."""

from dataclasses import dataclass, field
from datetime import UTC, datetime
from io import BytesIO
from typing import Any
from uuid import UUID, uuid4

from openpyxl import load_workbook

from reglament.demo.environment import make_fictional_iban
from reglament.demo.people import make_valid_iin_or_bin
from shared.contracts import intake
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.people import ListedPerson, PeopleListed, PeopleProposed, part_of
from shared.contracts.personal import Personal
from shared.identity.digests import compute_person_pseudonym
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import PublishedEdition, to_published_edition
from tests.commission.lists import (
    APPROVED_AT,
    MEMORIAL_DAYS_PROCEDURE,
    RECEIVED_AT,
    PeopleList,
    build_list_registration,
    load_memorial_days_edition,
)
from tests.commission.office import EXECUTOR, HEAD, SECRET, CommissionDriver
from tests.support.waiting import eventually

IINS = sorted({make_valid_iin_or_bin(f"900101{place:05d}") for place in range(40_000, 40_400)})


def _build_edition(provider: str, for_lists: bool, notifies: bool, **gives: Any) -> PublishedEdition:
    """Build the memorial-days edition or, without `for_lists`, a variant for individual applicants.

    The variant grants 1,000 tenge a month (until the end of the year, or for two years), or 5,000 tenge once. With
    `notifies`, a clerk must tell the applicant, and until then the decision can be corrected.
    """
    edition = load_memorial_days_edition().edition.model_dump(mode="json", exclude_unset=True, by_alias=True)
    definition = edition["procedure"]
    definition["provider"]["code"] = provider
    definition["form"] |= {"fields": gives.pop("fields")} if "fields" in gives else {}
    definition |= {"refusal_grounds": gives.pop("grounds")} if "grounds" in gives else {}
    for step in (step for action in definition["actions"] for step in action["steps"] if step["kind"] == "determine"):
        step["role"] = gives.pop("decider", step["role"])
    definition["gives"] |= gives
    if not for_lists:
        what = {"title": definition["title"], "assumed": True}
        given = [
            {"code": "monthly", "tenge": "1000", "every": "month", **what},
            {"code": "long", "tenge": "1000", "every": "month", "times": 24, "family": True, **what},
            {"code": "once", "tenge": "5000", **what},
        ]
        definition["gives"] |= {"what": given, "in_kind": {"assumed": True}, **gives}
        definition |= {"people": None, "actions": definition["actions"][:-1]}
        definition["ends"][-1]["after"] = ["determine.granted"]
    if notifies:
        definition["actions"][-1]["steps"][-1] = {"kind": "notify", "role": "chancellery", "after": ["determine"]}
        definition["ends"][-2]["after"], definition["ends"][-1]["after"] = ["notify.refused"], ["notify.granted"]
    return to_published_edition(RegulationEdition.model_validate(edition))


@dataclass
class District:
    """A provider that pays benefits.

    Applications arrive on 11 April 2016 and are granted on the 20th; the budget is 1,000,000.
    """

    office: CommissionDriver
    code: str = field(default_factory=lambda: f"district-{uuid4().hex[:8]}")
    act: str = "first"
    editions: dict[bool, str] = field(default_factory=dict)
    unbanked: set[int] = field(default_factory=set)
    """The people who give no account, in an application or on a list."""
    applicant_kind: str | None = None
    """With `citizen`, an applicant's sums are encrypted and can be erased."""

    @property
    def payments_path(self) -> str:
        return f"/payments/{self.code}"

    async def set_up(self) -> District:
        self.office.clock.at = APPROVED_AT
        self.office.grants[EXECUTOR] = (AccountRoleGrant(role=Role.EXECUTOR, provider=self.code),)
        self.office.grants[HEAD] = tuple(
            AccountRoleGrant(role=Role.HEAD, provider=code) for code in (self.code, "akimat")
        )
        await self.publish_edition(for_lists=False)
        await self.set_budget("1000000.00")
        return self

    async def publish_edition(self, for_lists: bool, *, notifies: bool = False, **gives: Any) -> None:
        published = _build_edition(self.code, for_lists, notifies, **gives)
        published_event = intake.EditionPublished(
            happened_at=RECEIVED_AT, procedure=MEMORIAL_DAYS_PROCEDURE, edition=published.text
        )
        await self.office.deliver_event("intake", published.digest, published_event)
        self.editions[for_lists] = published.digest

    async def set_budget(self, amount: str, year: int = 2016) -> None:
        assert (await self.office.put(HEAD, f"/budgets/{self.code}/{year}", amount=amount)).is_success

    def set_date(self, month: int, day: int) -> None:
        self.office.clock.at = datetime(2016, month, day, 5, tzinfo=UTC)

    async def create_grant(self, person_index: int, what: str = "monthly", **more: str) -> UUID:
        application = await self.create_application(person_index)
        await self.office.post_ok(HEAD, f"/determinations/{application}/grant", what=what, **more)
        return application

    async def create_application(
        self,
        person_index: int,
        *household: int,
        received_at: datetime = RECEIVED_AT,
        answers: dict[str, str] | None = None,
    ) -> UUID:
        application = uuid4()
        registered = build_list_registration(application, self.code, self.editions[False])
        applicant = registered.applicant.model_copy(update=_build_person_fields(person_index, application))
        applicant = applicant.model_copy(update={"kind": self.applicant_kind or applicant.kind})
        relatives = tuple(intake.Relative(**_build_person_fields(other, application)) for other in household)
        own = {"applicant": applicant, "household": relatives, "procedure": f"{self.code}-{self.act}/help"}
        own["moments"] = registered.moments | {"receipt": received_at}
        own["project"] = registered.project.model_copy(update={"other": answers or {}})
        await self._register_and_admit(application, registered.model_copy(update=own), 0)
        if account := self._get_account(person_index, application):
            given = ApplicantDetailsGiven(happened_at=RECEIVED_AT, payment=PaymentDetails(iban=account))
            await self.office.deliver_event("intake", str(application), given, application)
        return application

    async def propose_list(self, *parts: list[int], **overrides: Any) -> UUID:
        """Register and admit a list for 9 May, which grants 5 × 2 121 = 10 605 tenge to each person."""
        if True not in self.editions:
            await self.publish_edition(for_lists=True)
        application, people = uuid4(), sum(map(len, parts))
        registered = build_list_registration(application, self.code, self.editions[True]).model_copy(update=overrides)
        await self._register_and_admit(application, registered, people)
        await self.office.deliver_event(
            "intake", str(application), PeopleProposed(happened_at=RECEIVED_AT, people=people, parts=len(parts))
        )
        for place, part in enumerate(parts, 1):
            persons = {uuid4(): person_index for person_index in part}
            await self.office.vault.create_keys(persons)
            listed = tuple(
                ListedPerson(
                    person=person,
                    account=self._get_account(person_index, person),
                    **_build_person_fields(person_index, person),
                )
                for person, person_index in persons.items()
            )
            listed_event = PeopleListed(happened_at=RECEIVED_AT, application=application, part=place, people=listed)
            await self.office.deliver_event("intake", part_of(application, place), listed_event, *persons)
        return application

    async def create_approved_list(self, people: list[int], **overrides: Any) -> UUID:
        application = await self.propose_list(people, **overrides)
        await self.office.post_ok(HEAD, f"/determinations/{application}/grant")
        await self.office.wait_until_processed()
        return application

    def _get_account(self, person_index: int, person: UUID) -> Personal | None:
        iban = make_fictional_iban(IINS[person_index])
        return None if person_index in self.unbanked else Personal(person=person, text=iban)

    async def _register_and_admit(self, application: UUID, registered: intake.AnyRegistered, people: int) -> None:
        await self.office.vault.create_key(application)
        await self.office.deliver_event("intake", str(application), registered)
        await PeopleList(self.office, self.code, (), application, {}).admit(people)

    async def record_circumstance(self, person_index: int, since: str, ground: str = "death") -> None:
        await self.office.post_ok(
            EXECUTOR, f"{self.payments_path}/circumstances", number=IINS[person_index], ground=ground, since=since
        )

    async def lift_circumstance(self, person_index: int, why: str, ground: str = "death") -> str | None:
        """Lift a circumstance and return the error code, or None if the command is accepted."""
        fields: dict[str, Any] = {"number": IINS[person_index], "ground": ground, "why": why, "reason": "-"}
        refused: str | None = (
            (await self.office.post(EXECUTOR, f"{self.payments_path}/circumstances/lifted", **fields))
            .json()
            .get("code")
        )
        return refused

    async def issue_pay_list(self, **fields: Any) -> list[tuple[int, str]]:
        """Issue a new pay list and return its (person, sum) rows, which are empty if nothing is due."""
        await self.office.wait_until_processed()
        response = (await self.office.post(EXECUTOR, f"{self.payments_path}/pay-lists", **fields)).json()
        return (
            []
            if response.get("code")
            in ("nothing-due", "nobody-can-be-paid", "confirmation-outdated", "confirmation-already-closed")
            else await self.read_paid_sums(f"{self.payments_path}/pay-lists/{response['id']}")
        )

    async def pay_approved_list(self, application: UUID, **fields: str) -> list[tuple[int, str]]:
        await self.office.post_ok(EXECUTOR, f"/lists/{application}/payment", **fields)
        return await self.read_paid_sums(f"/lists/{application}/pay-list.xlsx")

    async def read_paid_sums(self, path: str) -> list[tuple[int, str]]:
        """Return the (person, sum) rows of the bank table at this path."""
        return sorted((IINS.index(row[1]), f"{row[4]:.2f}") for row in await self.read_table_rows(path))

    async def read_table_rows(self, path: str) -> list[Any]:
        """Return the rows for the bank, and then those of the sheet for cash."""
        bank, _, *cash = load_workbook(BytesIO((await self.office.get_ok(EXECUTOR, path)).content)).worksheets
        return [row for sheet in (bank, *cash) for row in list(sheet.values)[1:] if row[0]]

    async def get_reserved_and_owed(self) -> tuple[str, str]:
        """Return the amount reserved in the 2016 budget and the amount that recipients owe."""
        await self.office.wait_until_processed()
        payments = await self.office.get_json(EXECUTOR, self.payments_path)
        return payments["budgets"]["2016"]["reserved"], payments["owed"]


def _build_person_fields(person_index: int, person: UUID) -> dict[str, Any]:
    number, name = (Personal(person=person, text=text) for text in (IINS[person_index], "Айгүл Серікқызы Омарова"))
    return {"mark": compute_person_pseudonym(SECRET, IINS[person_index]), "number": number, "name": name}


async def wait_for_last_batch(office: CommissionDriver, listed: UUID, event_name: str) -> None:
    """Wait until the chain of reactions has reached the third batch."""

    async def is_reached() -> bool:
        return any(row.type == event_name for row in await office.store.read_stream(f"commission:{listed}:3"))

    await eventually(is_reached)
    await office.wait_until_processed()
