"""Tests that benefits from beneficiary lists are shown, whatever the order in which the events arrive."""

from collections.abc import AsyncIterator
from datetime import UTC, date, datetime
from uuid import UUID, uuid4

import httpx
import pytest

from services.notification.main import create_applicant_account_api_app
from services.notification.received.projections import fetch_benefits_of_person
from services.notification.received.schemas import build_benefit_response_for_applicant
from shared.case.money.payment_status import get_granted_benefit
from shared.contracts.commission import Giving, PaymentMade
from shared.contracts.common import PublicFact
from shared.contracts.money import Standing
from shared.contracts.people import ListedPerson, PeopleGranted, PeopleListed, part_of
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.store.event_store import NewEventRow
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.notification.case_of_today import CaseOfToday
from tests.notification.harness import SECRET, SIGNING_KEY, NotificationHarness, make_token
from tests.support.apis import build_with_borrowed_routes
from tests.support.law_today import local_time

EVENT_TIME = datetime(2016, 4, 20, 5, tzinfo=UTC)
BENEFIT = Giving(what="war-equated", count="5", sum="10605.00", first=date(2016, 5, 1), people=1, total="10605.00")


class BeneficiaryListPart:
    """One part of a beneficiary list, with a single person."""

    def __init__(self, harness: NotificationHarness) -> None:
        self.harness, self.application, self.person = harness, uuid4(), uuid4()

    async def publish_list(self) -> None:
        number, name = (Personal(person=self.person, text=text) for text in ("900101300017", "Айгүл"))
        person = ListedPerson(person=self.person, mark="aigul", number=number, name=name)
        people_listed = PeopleListed(happened_at=EVENT_TIME, application=self.application, part=1, people=(person,))
        await self._deliver("intake", people_listed)

    async def publish_grant(self) -> None:
        grant_fields = {
            "number": "SZK/2016/000004",
            "day": date(2016, 5, 9),
            "gives": BENEFIT,
            "granted": (self.person,),
        }
        list_fields = {"application": self.application, "part": 1, "doubled": {}, "so_far": 1}
        await self._deliver(
            "commission", PeopleGranted.model_validate({"happened_at": EVENT_TIME, **grant_fields, **list_fields})
        )

    async def _deliver(self, source: str, event: PublicFact) -> None:
        subject = part_of(self.application, 1)
        data = event.model_dump_json(context=await self.harness.vault.load_keys([self.person]))
        row = NewEventRow(
            uuid4(), f"{source}:{subject}", 1, subject, event.name(), data, "{}", datetime.now(UTC), source
        )
        async with self.harness.store.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, [row])
        self.harness.store.notify_commit()
        await self.harness.wait_until_idle()


@pytest.fixture
async def list_part(harness: NotificationHarness) -> BeneficiaryListPart:
    new_part = BeneficiaryListPart(harness)
    await harness.vault.create_key(new_part.person)
    return new_part


async def test_benefit_appears_when_the_list_arrives_after_its_approval(
    harness: NotificationHarness, list_part: BeneficiaryListPart
) -> None:
    await list_part.publish_grant()
    assert await fetch_benefits_of_person(harness.store, list_part.person) == []
    await list_part.publish_list()
    [row] = await fetch_benefits_of_person(harness.store, list_part.person)
    assert row["day"] == date(2016, 5, 9)


@pytest.fixture
async def cabinet_client(harness: NotificationHarness) -> AsyncIterator[httpx.AsyncClient]:
    app = build_with_borrowed_routes(create_applicant_account_api_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test/api/cabinet/v1") as client:
        yield client


async def get_received(cabinet: httpx.AsyncClient, person: UUID) -> httpx.Response:
    return await cabinet.get("/received", headers={"Authorization": f"Bearer {make_token(person, Role.APPLICANT)}"})


async def test_benefit_is_omitted_until_its_registration_arrives(
    cabinet_client: httpx.AsyncClient, list_part: BeneficiaryListPart
) -> None:
    await list_part.publish_list()
    await list_part.publish_grant()
    response = await get_received(cabinet_client, list_part.person)
    assert (response.status_code, response.json()) == (200, [])


@pytest.mark.parametrize(("due_month", "arrears"), [(3, "4325.00"), (4, None)])
def test_refund_with_a_paid_month_is_not_its_next_payment(due_month: int, arrears: str | None) -> None:
    monthly = {"what": "taught-at-home", "count": "1", "sum": "4325.00", "total": "8650.00", "every": "month"}
    story = CaseOfToday().bring_to_decision().grant(payments=2, **monthly)
    standing = Standing(due=(date(2026, due_month, 1),), sums=("4325.00",), owed="0.00")
    paid_at = local_time("2026-03-11 10:00")
    story.add(PaymentMade(happened_at=paid_at, months=(date(2026, 3, 1),), sum="4325.00", standing=standing))
    gives = get_granted_benefit(story.case)
    assert gives
    assert build_benefit_response_for_applicant(story.case, gives, "en").arrears == arrears
