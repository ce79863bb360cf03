"""What people are given by lists, in whatever order it comes to be known."""

from collections.abc import AsyncIterator
from datetime import UTC, date, datetime
from uuid import UUID, uuid4

import httpx
import pytest

from services.notification.main import cabinet_app
from services.notification.received.views import received
from shared.contracts.commission import Giving
from shared.contracts.common import PublicFact
from shared.contracts.people import ListedPerson, PeopleGranted, PeopleListed, part_of
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.log import NewRow
from shared.transport.entering import copy
from tests.notification.conftest import KEY, SECRET, House, token

AT = datetime(2016, 4, 20, 5, tzinfo=UTC)
GIVES = Giving(what="war-equated", count="5", sum="10605.00", first=date(2016, 5, 1), people=1, total="10605.00")


class PartOfAList:
    """One person on it."""

    def __init__(self, house: House) -> None:
        self.house, self.application, self.person = house, uuid4(), uuid4()

    async def listed(self) -> None:
        number, name = (Personal(person=self.person, text=text) for text in ("900101300017", "Айгүл"))
        person = ListedPerson(person=self.person, mark="aigul", number=number, name=name)
        said = PeopleListed(happened_at=AT, application=self.application, part=1, people=(person,))
        await self._come("intake", said)

    async def granted(self) -> None:
        said = {"number": "SZK/2016/000004", "day": date(2016, 5, 9), "gives": GIVES, "granted": (self.person,)}
        more = {"application": self.application, "part": 1, "doubled": {}, "so_far": 1}
        await self._come("commission", PeopleGranted.model_validate({"happened_at": AT, **said, **more}))

    async def _come(self, source: str, fact: PublicFact) -> None:
        subject = part_of(self.application, 1)
        data = fact.model_dump_json(context=await self.house.vault.keys([self.person]))
        row = NewRow(uuid4(), f"{source}:{subject}", 1, subject, fact.name(), data, "{}", datetime.now(UTC), source)
        async with self.house.log.pool.acquire() as connection, connection.transaction():
            await copy(connection, [row])
        self.house.log.ring()
        await self.house.settled()


@pytest.fixture
async def part(house: House) -> PartOfAList:
    made = PartOfAList(house)
    await house.vault.create(made.person)
    return made


async def test_is_known_although_the_list_came_after_its_approval(house: House, part: PartOfAList) -> None:
    await part.granted()
    assert await received(house.log, part.person) == []
    await part.listed()
    [row] = await received(house.log, part.person)
    assert row["day"] == date(2016, 5, 9)


@pytest.fixture
async def cabinet(house: House) -> AsyncIterator[httpx.AsyncClient]:
    app = cabinet_app(house.node, KEY.public_key(), SECRET)
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test/api/cabinet/v1") as client:
        yield client


async def seen(cabinet: httpx.AsyncClient, person: UUID) -> httpx.Response:
    return await cabinet.get("/received", headers={"Authorization": f"Bearer {token(person, Role.APPLICANT)}"})


async def test_is_told_without_the_lists_whose_registration_has_not_come(
    cabinet: httpx.AsyncClient, part: PartOfAList
) -> None:
    await part.listed()
    await part.granted()
    answer = await seen(cabinet, part.person)
    assert (answer.status_code, answer.json()) == (200, [])
