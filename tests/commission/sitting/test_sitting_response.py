"""The API response for a sitting: names, projects, amounts and the state of each item."""

from typing import Any
from uuid import UUID

from services.commission.body.domain import DecidingBody
from services.commission.sitting.schemas import build_sitting_response
from shared.contracts.commission import Proposed
from tests.commission import sittings
from tests.commission.office import ASEL, BOLAT, DANA, EXECUTOR, FARIDA, MEMBERS, CommissionDriver


async def get_sitting(office: CommissionDriver, sitting: str, language: str = "en") -> Any:
    await office.wait_until_processed()
    headers = office._headers(BOLAT) | {"Accept-Language": language}
    return (await office.client.get(f"/api/commission/v1/sittings/{sitting}", headers=headers)).json()


async def get_item_state(office: CommissionDriver, sitting: str, application: UUID) -> str:
    items = (await get_sitting(office, sitting))["items"]
    return next(str(i["state_name"]) for i in items if i["application"] == str(application))


def test_proposed_benefit_is_left_out_while_the_docket_is_rebuilt() -> None:
    sitting, body = (
        sittings.build_discussed_sitting(sittings.BAKERY),
        DecidingBody(sittings.BODY, "special-commission", "sozak-district"),
    )
    body.set_sitting_date(sitting.sitting, sittings.STARTS_AT.date())
    sitting.propose_benefit(sittings.BAKERY, Proposed(what="fire", count="60"))
    [item] = build_sitting_response(sitting, body, {}, "en", {}).items
    assert (item.title, item.proposed) == (None, None)


class TestSittingResponse:
    async def test_sitting_is_shown_in_the_readers_language(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        details = {language: await get_sitting(office, sitting, language) for language in ("kk", "ru", "en")}
        assert {lang: t["title"] for lang, t in details.items()} == {
            "kk": "Конкурстық комиссия",
            "ru": "Конкурсная комиссия",
            "en": "Competition commission",
        }
        assert [t["state_name"] for t in details.values()] == ["тағайындалды", "назначено", "scheduled"]

    async def test_start_time_is_shown_in_the_bodys_time_zone(self, office: CommissionDriver) -> None:
        request = {"body": office.body, "place": "room 3", "agenda": [await office.create_admitted_application()]}
        sitting = await office.post_ok(EXECUTOR, "/sittings", starts_at="2019-12-03T04:00:00Z", **request)
        assert (await get_sitting(office, sitting))["starts_at"] == "2019-12-03T10:00:00+06:00"

    async def test_sitting_shows_members_projects_and_amounts(self, office: CommissionDriver) -> None:
        details = await get_sitting(office, await office.convene_sitting(await office.create_admitted_application()))
        assert details["names"] == {str(account): "A. B." for account in (*MEMBERS, FARIDA)}
        [item] = details["items"]
        assert (item["number"], item["title"], item["amount"]) == ("KRG/2019/000001", "Bakery", "3000000.00")

    async def test_sitting_shows_the_state_of_each_item(self, office: CommissionDriver) -> None:
        first, second = await office.create_admitted_application(), await office.create_admitted_application()
        sitting = await office.convene_sitting(first, second)
        await office.begin_sitting(sitting)
        assert await get_item_state(office, sitting, first) == "not heard yet"
        await office.discuss_item(sitting, first)
        assert await get_item_state(office, sitting, first) == "the vote is open"
        for member in MEMBERS:
            await office.post_ok(member, f"/sittings/{sitting}/items/{first}/votes", choice="for")
        await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{first}/decision", reasons="feasible plan")
        assert [await get_item_state(office, sitting, item) for item in (first, second)] == ["granted", "not heard yet"]

    async def test_sitting_shows_voters_and_each_vote_as_it_is_cast(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting, present=(ASEL, BOLAT, DANA))
        await office.post_ok(DANA, f"/sittings/{sitting}/items/{application}/recusals/{DANA}", reason="a relative")
        await office.discuss_item(sitting, application)
        await office.post_ok(ASEL, f"/sittings/{sitting}/items/{application}/votes", choice="against")
        [item] = (await get_sitting(office, sitting))["items"]
        assert (item["voters"], item["votes"]) == ([str(ASEL), str(BOLAT)], {str(ASEL): "against"})
