"""A district that pays: by lists, and month by month to applicants. People are known by their places among `NUMBERS`."""

from dataclasses import dataclass, field
from datetime import UTC, datetime
from io import BytesIO
from typing import Any
from uuid import UUID, uuid4

from openpyxl import load_workbook

from reglament.demo.people import numbered
from shared.contracts import intake
from shared.contracts.people import ListedPerson, PeopleListed, PeopleProposed, part_of
from shared.contracts.personal import Personal
from shared.identity.digests import mark_of
from shared.identity.roles import Grant, Role
from shared.procedure.act import Edition
from shared.procedure.editions import Published, publish
from tests.commission.lists import APPROVED, CODE, RECEIVED, ListOf, memorial_days, registration
from tests.commission.office import EXECUTOR, HEAD, SECRET, Office

NUMBERS = sorted({numbered(f"900101{place:05d}") for place in range(40_000, 40_400)})


def _edition(provider: str, of_lists: bool, **gives: Any) -> Published:
    """The procedure for memorial days, or one like it that gives an applicant 1 000 tenge a month, to the end of the year or
    for two years, or 5 000 once."""
    edition = memorial_days().edition.model_dump(mode="json", exclude_unset=True, by_alias=True)
    said = edition["procedure"]
    said["provider"]["code"] = provider
    if not of_lists:
        what = {"title": said["title"], "assumed": True}
        given = [
            {"code": "monthly", "tenge": "1000", "every": "month", **what},
            {"code": "long", "tenge": "1000", "every": "month", "times": 24, "family": True, **what},
            {"code": "once", "tenge": "5000", **what},
        ]
        said["gives"] |= {"what": given, "in_kind": {"assumed": True}, **gives}
        said |= {"people": None, "actions": said["actions"][:-1]}
        said["ends"][-1]["after"] = ["determine.granted"]
    return publish(Edition.model_validate(edition))


@dataclass
class District:
    """All is applied for on 11 April 2016 and granted on the 20th, from a budget of 1 000 000."""

    office: Office
    code: str = field(default_factory=lambda: f"district-{uuid4().hex[:8]}")
    act: str = "first"
    editions: dict[bool, str] = field(default_factory=dict)

    @property
    def at(self) -> str:
        return f"/payments/{self.code}"

    async def founded(self) -> "District":
        self.office.clock.at = APPROVED
        self.office.grants[EXECUTOR] = (Grant(role=Role.EXECUTOR, provider=self.code),)
        self.office.grants[HEAD] = tuple(Grant(role=Role.HEAD, provider=code) for code in (self.code, "akimat"))
        for of_lists in (True, False):
            await self.publish(of_lists)
        await self.budget("1000000.00")
        return self

    async def publish(self, of_lists: bool, **gives: Any) -> None:
        published = _edition(self.code, of_lists, **gives)
        said = intake.EditionPublished(happened_at=RECEIVED, procedure=CODE, edition=published.text)
        await self.office.tell("intake", published.digest, said)
        self.editions[of_lists] = published.digest

    async def budget(self, amount: str, year: int = 2016) -> None:
        assert (await self.office.put(HEAD, f"/budgets/{self.code}/{year}", amount=amount)).is_success

    def on(self, month: int, day: int) -> None:
        self.office.clock.at = datetime(2016, month, day, 5, tzinfo=UTC)

    async def granted(self, who: int, what: str = "monthly", **more: str) -> UUID:
        application = await self.applied(who)
        await self.office.do(HEAD, f"/determinations/{application}/grant", what=what, **more)
        return application

    async def applied(self, who: int, *household: int) -> UUID:
        application = uuid4()
        said = registration(application, self.code, self.editions[False])
        applicant = said.applicant.model_copy(update=_known(who, application))
        relatives = tuple(intake.Relative(**_known(other, application)) for other in household)
        own = {"applicant": applicant, "household": relatives, "procedure": f"{self.code}-{self.act}/help"}
        await self._admitted(application, said.model_copy(update=own), 0)
        return application

    async def proposed(self, *parts: list[int], **otherwise: Any) -> UUID:
        """For 9 May: 5 × 2 121 = 10 605 each."""
        application, people = uuid4(), sum(map(len, parts))
        said = registration(application, self.code, self.editions[True]).model_copy(update=otherwise)
        await self._admitted(application, said, people)
        await self.office.tell(
            "intake", str(application), PeopleProposed(happened_at=RECEIVED, people=people, parts=len(parts))
        )
        for place, part in enumerate(parts, 1):
            persons = {uuid4(): who for who in part}
            await self.office.vault.create_all(persons)
            listed = tuple(ListedPerson(person=person, **_known(who, person)) for person, who in persons.items())
            told = PeopleListed(happened_at=RECEIVED, application=application, part=place, people=listed)
            await self.office.tell("intake", part_of(application, place), told, *persons)
        return application

    async def approved(self, people: list[int], **otherwise: Any) -> UUID:
        application = await self.proposed(people, **otherwise)
        await self.office.do(HEAD, f"/determinations/{application}/grant")
        await self.office.settled()
        return application

    async def _admitted(self, application: UUID, said: intake.AnyRegistered, people: int) -> None:
        await self.office.vault.create(application)
        await self.office.tell("intake", str(application), said)
        await ListOf(self.office, self.code, (), application, {}).admitted(people)

    async def told(self, who: int, since: str, ground: str = "death") -> None:
        await self.office.do(EXECUTOR, f"{self.at}/circumstances", number=NUMBERS[who], ground=ground, since=since)

    async def lifted(self, who: int, why: str, ground: str = "death") -> str | None:
        """Why it is refused, if it is."""
        said: dict[str, Any] = {"number": NUMBERS[who], "ground": ground, "why": why, "reason": "-"}
        refused: str | None = (
            (await self.office.post(EXECUTOR, f"{self.at}/circumstances/lifted", **said)).json().get("code")
        )
        return refused

    async def pay_list(self, **said: Any) -> list[tuple[int, str]]:
        """A new one; empty where nothing is due."""
        await self.office.settled()
        answer = (await self.office.post(EXECUTOR, f"{self.at}/pay-lists", **said)).json()
        return [] if answer.get("code") == "nothing-due" else await self.sums(f"{self.at}/pay-lists/{answer['id']}")

    async def list_paid(self, application: UUID) -> list[tuple[int, str]]:
        await self.office.do(EXECUTOR, f"/lists/{application}/payment")
        return await self.sums(f"/lists/{application}/pay-list.xlsx")

    async def sums(self, path: str) -> list[tuple[int, str]]:
        """Who is paid how much by the bank's table there."""
        return sorted((NUMBERS.index(row[1]), f"{row[4]:.2f}") for row in await self.table(path))

    async def table(self, path: str) -> list[Any]:
        return list(load_workbook(BytesIO((await self.office.read(EXECUTOR, path)).content)).worksheets[0].values)[1:]

    async def money(self) -> tuple[str, str]:
        """What the budget holds, and what is to be given back."""
        await self.office.settled()
        found = await self.office.get(EXECUTOR, self.at)
        return found["budgets"]["2016"]["reserved"], found["owed"]


def _known(who: int, person: UUID) -> dict[str, Any]:
    number, name = (Personal(person=person, text=text) for text in (NUMBERS[who], "Айгүл Серікқызы Омарова"))
    return {"mark": mark_of(SECRET, NUMBERS[who]), "number": number, "name": name}
