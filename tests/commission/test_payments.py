"""A district pays month by month and by lists, and hears that people died or left. April to December are nine months: 9 000."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from random import Random
from typing import Any
from uuid import uuid4

import httpx
import pytest

from services.commission.access import PREFIX
from services.commission.entitlement.recipient import Recipient
from shared.identity.roles import Grant, Role
from shared.kernel.work import UnitOfWork
from tests.commission.district import NUMBERS, District
from tests.commission.lists import RECEIVED
from tests.commission.office import EXECUTOR, HEAD, Office

IBAN = "KZ86125KZT5004100100"


@pytest.fixture
async def district(house: Office) -> District:
    house.grants.clear()
    return await District(house).founded()


class TestAPayList:
    async def test_has_all_that_is_due_and_the_next_one_none_of_it(self, district: District) -> None:
        await district.granted(0)
        await district.granted(1, "once")
        district.on(5, 5)
        assert await district.pay_list() == [(0, "2000.00"), (1, "5000.00")]
        assert await district.pay_list() == []
        district.on(6, 1)
        assert await district.pay_list() == [(0, "1000.00")]

    async def test_that_is_full_leaves_the_others_to_the_next(self, district: District) -> None:
        for who in range(3):
            await district.granted(who)
        first, second = await district.pay_list(most=2), await district.pay_list(most=2)
        assert (len(first), sorted(who for who, _ in first + second)) == (2, [0, 1, 2])

    async def test_has_no_money_for_whoever_gets_goods(self, house: Office, district: District) -> None:
        coal = await district.granted(0, "once", in_kind="Екі тонна көмір")
        assert await district.pay_list() == []
        offered = await house.get(EXECUTOR, f"/entitlements/{coal}/commands")
        assert [one["name"] for one in offered] == ["hand-over", "stop-payments"]

    async def test_pays_anew_what_came_back_of_a_list_into_the_right_account(
        self, house: Office, district: District
    ) -> None:
        listed = await district.approved([0, 1])
        back, said = f"/lists/{listed}/sent-back", {"number": NUMBERS[1], "reason": "Шот жабылған"}
        district.on(5, 5)
        assert await house.refused(EXECUTOR, back, **said) == "not-paid-by-list"
        await district.list_paid(listed)
        account = f"/entitlements/{await house.do(EXECUTOR, back, **said)}/account"
        assert await house.refused(EXECUTOR, back, **said) == "not-paid-by-list"
        assert (await house.put(EXECUTOR, account, iban=IBAN[:-1] + "1")).json()["code"] == "no-bank-account"
        await house.put(EXECUTOR, account, iban="kz86 125K ZT50 0410 0100")
        assert await district.pay_list() == [(1, "10605.00")]
        assert [row[3] for row in await district.table(f"{district.at}/pay-lists/1")] == [IBAN]
        assert await district.money() == ("21210.00", "0.00")

    async def test_says_before_who_has_no_account(self, house: Office, district: District) -> None:
        await house.put(EXECUTOR, f"/entitlements/{await district.granted(0)}/account", iban=IBAN)
        await district.granted(1)
        await house.settled()
        [lacks] = (await house.get(EXECUTOR, f"{district.at}/entitlements?part=unbanked"))["items"]
        draw, *_ = await house.get(EXECUTOR, f"{district.at}/commands")
        assert (lacks["iin"], [line["value"] for line in draw["says"]]) == (NUMBERS[1], ["2", "1", "2000.00"])

    async def test_is_nothing_to_officials_elsewhere(self, house: Office, district: District) -> None:
        at, own = district.at, await district.granted(0)
        await district.pay_list()
        house.grants[EXECUTOR] = (Grant(role=Role.EXECUTOR, provider="elsewhere"),)
        said = [
            await house.unseen(EXECUTOR, p)
            for p in (at, f"{at}/entitlements", f"{at}/pay-lists/1", f"/entitlements/{own}")
        ]
        said += [await house.unseen(EXECUTOR, f"/entitlements/{own}/commands")]
        said += [await house.refused(EXECUTOR, f"{at}/pay-lists"), str(await district.lifted(0, "mistaken"))]
        assert set(said) == {"not-your-provider"}
        assert await house.get(EXECUTOR, "/payments") == []


class TestACircumstance:
    async def test_told_once_stops_all_that_the_person_has(self, house: Office, district: District) -> None:
        """Left on 25 April, known on 20 May: April, May and the list's 10 605 were too much; seven months are free again."""
        own, listed = await district.granted(0), await district.approved([0, 1])
        district.on(5, 5)
        await district.pay_list()
        await district.list_paid(listed)
        assert await district.money() == ("30210.00", "0.00")
        district.on(5, 20)
        await district.told(0, "2016-04-25", "moved-away")
        assert await district.money() == ("23210.00", "12605.00")
        await house.do(EXECUTOR, f"/entitlements/{own}/returns", sum="1500.01")
        assert await district.money() == ("21709.99", "11104.99")
        district.on(6, 1)
        assert await district.pay_list() == []
        assert await district.lifted(0, "mistaken", "moved-away") == "given-back-already"

    async def test_strikes_from_a_list_before_its_approval_and_after(self, district: District) -> None:
        await district.told(0, "2015-02-01")
        listed = await district.approved([0, 1, 2])
        district.on(5, 5)
        await district.told(1, "2016-05-02")
        assert await district.list_paid(listed) == [(2, "10605.00")]
        assert await district.money() == ("10605.00", "0.00")

    async def test_leaves_a_sum_that_was_paid_by_then_unless_it_comes_back(
        self, house: Office, district: District
    ) -> None:
        listed = await district.approved([0])
        district.on(5, 5)
        await district.list_paid(listed)
        district.on(5, 20)
        await district.told(0, "2016-05-06")
        assert await district.money() == ("10605.00", "0.00")
        await house.do(EXECUTOR, f"/lists/{listed}/sent-back", number=NUMBERS[0], reason="-")
        assert (await district.pay_list(), await district.money()) == ([], ("0.00", "0.00"))

    async def test_stops_what_is_granted_later_unless_it_was_applied_for_later(self, district: District) -> None:
        await district.told(0, "2016-04-12")
        await district.told(1, "2014-06-01", "moved-away")
        for who in (0, 1):
            await district.granted(who)
        assert await district.pay_list() == [(1, "1000.00")]
        assert await district.money() == ("9000.00", "0.00")

    async def test_that_is_for_good_stops_what_was_applied_for_later_too(self, district: District) -> None:
        await district.told(0, "2016-03-01")
        for who in (0, 1):
            await district.granted(who)
        await district.told(1, "2016-03-01")
        assert (await district.pay_list(), await district.money()) == ([], ("0.00", "0.00"))

    async def test_is_read_by_whoever_decides(self, house: Office, district: District) -> None:
        await district.told(0, "2014-06-01", "moved-away")
        grant, *_ = await house.get(HEAD, f"/applications/{await district.applied(0)}/commands")
        assert grant["says"][0]["value"].endswith("(01.06.2014)")

    async def test_makes_a_single_sum_owed_that_was_paid_after_it_in_a_later_month(self, district: District) -> None:
        await district.granted(0, "once")
        district.on(5, 5)
        await district.pay_list()
        await district.told(0, "2016-05-02")
        assert await district.money() == ("5000.00", "5000.00")

    async def test_is_what_a_death_entered_on_one_grant_becomes(self, house: Office, district: District) -> None:
        at, _ = f"/entitlements/{await district.granted(0)}", await district.granted(0, "once")
        await house.do(EXECUTOR, f"{at}/stop", ground="death", since="2016-04-15")
        assert (await district.pay_list(), await district.list_paid(await district.approved([0]))) == ([], [])
        await house.do(EXECUTOR, f"{at}/resumption", ground="death", reason="-")
        district.on(5, 5)
        assert await district.pay_list() == [(0, "10605.00"), (0, "2000.00"), (0, "5000.00")]
        assert await district.lifted(0, "mistaken") == "not-stopped"

    async def test_that_was_a_mistake_costs_nobody_anything(self, district: District) -> None:
        await district.granted(0)
        listed = await district.approved([0])
        await district.told(0, "2016-04-15")
        district.on(5, 5)
        assert await district.list_paid(listed) == []
        await district.budget("19604.99")
        assert await district.lifted(0, "mistaken") == "budget-spent"
        await district.budget("19605.00")
        assert await district.lifted(0, "mistaken") is None
        assert await district.pay_list() == [(0, "10605.00"), (0, "2000.00")]
        assert await district.lifted(0, "mistaken") == "not-stopped"

    async def test_that_was_a_mistake_leaves_a_later_ground_standing(self, district: District) -> None:
        await district.granted(0)
        district.on(8, 1)
        await district.told(0, "2016-04-15")
        await district.told(0, "2016-06-15", "moved-away")
        await district.lifted(0, "mistaken")
        assert await district.pay_list() == [(0, "2000.00")]

    async def test_and_a_stop_by_hand_each_outlast_the_others_mistake(self, house: Office, district: District) -> None:
        """Both died in June, not in April; the budget has no more than their April and May."""
        first, second = [f"/entitlements/{await district.granted(who)}" for who in (0, 1)]
        district.on(8, 1)
        await house.do(EXECUTOR, f"{first}/stop", ground="death", since="2016-04-15")
        await district.told(0, "2016-06-15")
        await house.do(EXECUTOR, f"{second}/stop", ground="death", since="2016-06-15")
        await district.told(1, "2016-04-15")
        await district.budget("4000.00")
        await house.do(EXECUTOR, f"{first}/resumption", ground="death", reason="-")
        assert await district.lifted(1, "mistaken") is None
        assert await district.pay_list() == [(0, "2000.00"), (1, "2000.00")]

    async def test_stops_single_sums_of_earlier_months_that_are_not_paid_yet(self, district: District) -> None:
        await district.granted(0, "once")
        listed = await district.approved([0])
        district.on(6, 5)
        await district.told(0, "2016-06-02")
        assert (await district.pay_list(), await district.list_paid(listed)) == ([], [])

    async def test_stops_a_sum_that_comes_back_at_the_same_moment(self, house: Office, district: District) -> None:
        at = f"/entitlements/{await district.granted(0, 'once')}/sent-back"
        await district.pay_list()
        district.on(4, 28)
        await overtaken(house.do(EXECUTOR, at, month="2016-04-01", reason="-"), lambda: district.told(0, "2016-04-25"))
        assert await district.pay_list() == []

    async def test_that_is_over_strikes_no_more_and_brings_nothing_back(self, district: District) -> None:
        await district.granted(0)
        await district.told(0, "2016-04-15", "moved-away")
        await district.lifted(0, "no-longer-so", "moved-away")
        assert await district.list_paid(await district.approved([0])) == [(0, "10605.00")]
        assert await district.pay_list() == []


class TestNoMonthIsGivenTwice:
    async def test_to_who_applies_again_while_it_runs(self, house: Office, district: District) -> None:
        """The first is for April 2016 to March 2018, the second from April 2018."""
        await district.granted(0, "long")
        await district.budget("24000.00", 2018)
        house.clock.at = datetime(2018, 1, 9, 5, tzinfo=UTC)
        await district.granted(0, "long")
        assert await district.pay_list() == [(0, "22000.00")]

    async def test_where_the_act_does_not_say_once_a_year(self, house: Office, district: District) -> None:
        await district.publish(False, once_a_year=None)
        await district.granted(0)
        again = f"/determinations/{await district.applied(0)}/grant"
        assert await house.refused(HEAD, again, what="monthly") == "given-already"

    async def test_to_two_of_a_household_at_once(self, house: Office, district: District) -> None:
        await district.publish(False, once_a_year=None, budget=None)
        first, second = [f"/determinations/{await district.applied(*who)}/grant" for who in ((0, 1), (1,))]
        await overtaken(house.do(HEAD, second, what="long"), lambda: house.do(HEAD, first, what="long"))
        assert await district.pay_list() == [(0, "1000.00")]

    async def test_to_a_relative_of_whom_an_earlier_release_kept_the_claim_alone(
        self, house: Office, district: District
    ) -> None:
        """April 2016 to January 2017 are ten months; the second grant begins in April 2018."""
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(Recipient, "include", lambda *_: None)
            await house.do(HEAD, f"/determinations/{await district.applied(0, 1)}/grant", what="long")
        await district.budget("24000.00", 2017)
        house.clock.at = datetime(2017, 1, 9, 5, tzinfo=UTC)
        await district.granted(1, "long")
        assert await district.pay_list() == [(0, "10000.00")]

    async def test_by_taking_back_a_stop_during_a_new_grant(self, house: Office, district: District) -> None:
        await district.publish(False, once_a_year=None, budget=None)
        at = f"/entitlements/{await district.granted(0, 'long')}"
        await house.do(EXECUTOR, f"{at}/stop", ground="moved-away", since="2016-04-15")
        again = house.do(HEAD, f"/determinations/{await district.applied(0)}/grant", what="long")
        await overtaken(again, lambda: house.do(EXECUTOR, f"{at}/resumption", ground="moved-away", reason="-"))
        assert await district.pay_list() == [(0, "1000.00")]

    async def test_by_taking_back_a_stop_after_a_new_grant(self, house: Office, district: District) -> None:
        await district.publish(False, once_a_year=None)
        at = f"/entitlements/{await district.granted(0)}"
        await house.do(EXECUTOR, f"{at}/stop", ground="moved-away", since="2016-04-15")
        await district.granted(0)
        assert await house.refused(EXECUTOR, f"{at}/resumption", ground="moved-away", reason="-") == "months-given-anew"


async def test_the_act_that_follows_gives_nothing_again_in_the_same_year(house: Office, district: District) -> None:
    await district.granted(0, "once")
    await district.approved([0])
    district.act = "second"
    again = f"/determinations/{await district.applied(0)}/grant"
    assert await house.refused(HEAD, again, what="once") == "given-already"
    assert await district.list_paid(await district.approved([0, 1], procedure="second/memorial-days")) == [
        (1, "10605.00")
    ]


async def test_no_goods_stand_for_money_where_the_act_knows_none(house: Office, district: District) -> None:
    at = f"/determinations/{await district.proposed([0])}/grant"
    assert await house.refused(HEAD, at, in_kind="Екі тонна көмір") == "not-in-kind"


@pytest.mark.parametrize("amount", ["500.000", "500,000", "4.000.000"])
async def test_a_mark_between_thousands_is_not_taken_for_that_of_tiyn(
    house: Office, district: District, amount: str
) -> None:
    [wrong] = (await house.put(HEAD, f"/budgets/{district.code}/2016", amount=amount)).json()["errors"]
    assert (wrong["pointer"], "500000" in str(wrong)) == ("/amount", True)


class TestARegistrysTable:
    async def sent(self, district: District, *rows: str, key: str = "", ground: str = "death") -> httpx.Response:
        table = "\n".join(["ФИО;ИИН;Дата смерти", *rows]).encode("cp1251")
        headers = district.office._headers(EXECUTOR) | {"Idempotency-Key": key or str(uuid4())}
        at = f"{PREFIX}{district.at}/circumstances/tables"
        return await district.office.client.post(at, data={"ground": ground}, files={"table": table}, headers=headers)

    async def test_strikes_all_whom_it_names_and_sent_again_nobody_twice(self, district: District) -> None:
        listed = await district.approved([0, 1, 150])
        for _ in range(2):
            assert (await self.sent(district, *(f"Омаров;{number};17.04.2016" for number in NUMBERS[1:151]))).is_success
        assert await district.list_paid(listed) == [(0, "10605.00")]
        assert await district.money() == ("10605.00", "0.00")

    async def test_does_nothing_under_a_key_that_came_before(self, district: District) -> None:
        listed, key = await district.approved([0, 150]), str(uuid4())
        rows = [f"Омаров;{number};17.04.2016" for number in NUMBERS[:300]]
        await self.sent(district, *rows[:150], key=key)
        assert await district.lifted(0, "mistaken") is None
        assert (await self.sent(district, *rows[:150], key=key)).is_success
        assert (await self.sent(district, *rows[150:], key=key)).json()["code"] == "key-reused"
        assert (await district.list_paid(listed), await district.money()) == ([(150, "10605.00")], ("21210.00", "0.00"))

    async def test_with_wrong_cells_names_them_and_stops_nothing(self, district: District) -> None:
        await district.granted(0)
        rows = (
            f"А;{NUMBERS[0]};17.04.2016",
            "Б;900101300018;17.04.2016",
            f"В;{NUMBERS[1]};21.04.2016",
            f"Г;{NUMBERS[2]};",
        )
        wrong = [(e["pointer"], e["code"]) for e in (await self.sent(district, *rows)).json()["errors"]]
        assert wrong == [("/file/B3", "wrong-check-digit"), ("/file/C4", "not-arisen-yet"), ("/file/C5", "empty-cell")]
        assert await district.pay_list() == [(0, "1000.00")]

    async def test_of_deaths_is_not_taken_for_one_of_those_who_left(self, district: District) -> None:
        [wrong] = (await self.sent(district, f"А;{NUMBERS[0]};17.04.2016", ground="moved-away")).json()["errors"]
        assert wrong["code"] == "of-another-ground"

    async def test_has_its_days_as_accounting_programs_write_them(self, district: District) -> None:
        assert (
            await self.sent(district, f"А;{NUMBERS[0]};17.04.2016 0:00", f"Б;{NUMBERS[1]};17.04.2016 г.")
        ).is_success

    async def test_with_a_day_of_birth_for_the_day_of_death_is_refused(self, district: District) -> None:
        [wrong] = (await self.sent(district, f"А;{NUMBERS[0]};01.01.1990")).json()["errors"]
        assert (wrong["pointer"], wrong["code"]) == ("/file/C2", "too-long-ago")


async def test_a_ground_of_tomorrow_stops_nothing_today(house: Office, district: District) -> None:
    at = f"/entitlements/{await district.granted(0, 'once')}"
    assert await house.refused(EXECUTOR, f"{at}/stop", ground="death", since="2016-04-21") == "not-arisen-yet"
    assert await district.pay_list() == [(0, "5000.00")]


async def test_a_slip_in_the_year_of_a_stop_is_refused(house: Office, district: District) -> None:
    at = f"/entitlements/{await district.granted(0)}"
    assert await house.refused(EXECUTOR, f"{at}/stop", ground="death", since="2006-04-15") == "before-applying"


async def test_a_ground_that_arose_before_applying_is_entered_by_hand(house: Office, district: District) -> None:
    await house.do(EXECUTOR, f"/entitlements/{await district.granted(0)}/stop", ground="moved-away", since="2016-02-20")
    assert await district.pay_list() == []


async def test_a_return_that_was_mistyped_is_taken_back(house: Office, district: District) -> None:
    at = f"/entitlements/{await district.granted(0, 'once')}"
    await district.pay_list()
    await house.do(EXECUTOR, f"{at}/stop", ground="unreliable-data", since="2016-04-15")
    for sum_ in ("1000.00", "4000.00"):
        await house.do(EXECUTOR, f"{at}/returns", sum=sum_)
    await house.do(EXECUTOR, f"{at}/returns/undone", reason="-")
    assert await district.money() == ("4000.00", "4000.00")


async def test_a_list_is_approved_for_the_sum_that_was_read_and_no_other(house: Office, district: District) -> None:
    """2 × 10 605 = 21 210."""
    listed = await district.proposed([0, 1])
    grant, *_ = await house.get(HEAD, f"/applications/{listed}/commands")
    assert grant["form"]["properties"]["total"] == {"const": "21210.00"}
    assert await house.refused(HEAD, f"/determinations/{listed}/grant", total="21209.99") == "sum-changed"
    await house.do(HEAD, f"/determinations/{listed}/grant", total="21210.00")


async def test_whoever_pays_a_list_reads_before_to_how_many_and_how_much(house: Office, district: District) -> None:
    listed = await district.approved([0, 1, 2])
    await district.told(1, "2016-04-15")
    [pay] = await house.get(EXECUTOR, f"/applications/{listed}/commands")
    assert [line["value"] for line in pay["says"]] == ["2", "21210.00"]


async def test_a_blank_or_a_dash_wipes_out_no_account(house: Office, district: District) -> None:
    at = f"/entitlements/{await district.granted(0)}/account"
    codes = [(await house.put(EXECUTOR, at, iban=iban)).json().get("code") for iban in (IBAN, " ", "-")]
    assert codes == [None, "no-bank-account", "no-bank-account"]


async def overtaken(slow: Awaitable[Any], quick: Callable[[], Awaitable[Any]]) -> tuple[Any, Any]:
    """The quick command comes and commits when the slow one has decided, and not yet written."""
    commit, came = UnitOfWork.commit, []
    with pytest.MonkeyPatch.context() as patch:

        async def late(work: UnitOfWork, *answer: Any) -> None:
            patch.undo()
            came.append(await asyncio.ensure_future(quick()))
            await commit(work, *answer)

        patch.setattr(UnitOfWork, "commit", late)
        return await slow, came[0]


@pytest.mark.parametrize(("by_list", "sum_"), [(False, "1000.00"), (True, "10605.00")])
class TestAStopAndAPaymentAtOnce:
    async def paying(self, district: District, by_list: bool) -> Callable[[], Awaitable[Any]]:
        case = await (district.approved([0]) if by_list else district.granted(0))
        return lambda: district.list_paid(case) if by_list else district.pay_list()

    async def test_pay_nothing_where_the_stop_is_first(self, district: District, by_list: bool, sum_: str) -> None:
        pay = await self.paying(district, by_list)
        paid, _ = await overtaken(pay(), lambda: district.told(0, "2016-04-15"))
        assert (paid, await district.money()) == ([], ("0.00", "0.00"))

    async def test_leave_it_owed_where_the_payment_is(self, district: District, by_list: bool, sum_: str) -> None:
        pay = await self.paying(district, by_list)
        _, paid = await overtaken(district.told(0, "2016-04-15"), pay)
        assert (paid, await district.money()) == ([(0, sum_)], (sum_, sum_))


async def test_two_executors_at_once_draw_one_pay_list(district: District) -> None:
    await district.granted(0)
    assert await overtaken(district.pay_list(), district.pay_list) == ([], [(0, "1000.00")])


async def test_two_grants_at_once_never_exceed_the_budget(house: Office, district: District) -> None:
    await district.budget("17999.99")
    slow = house.refused(HEAD, f"/determinations/{await district.applied(0)}/grant", what="monthly")
    assert (await overtaken(slow, lambda: district.granted(1)))[0] == "budget-spent"


async def test_a_grant_of_the_new_year_has_no_month_of_last_years(house: Office, district: District) -> None:
    """Both were applied for in 2016: the first has April to December, the second January."""
    await district.granted(0)
    await district.budget("12000.00", 2017)
    house.clock.at = datetime(2017, 1, 9, 5, tzinfo=UTC)
    await district.granted(0)
    assert await district.pay_list() == [(0, "1000.00"), (0, "9000.00")]


async def test_a_head_without_money_is_told_so_and_not_left_with_refusing(house: Office, district: District) -> None:
    await district.budget("0.00")
    offered = await house.get(HEAD, f"/applications/{await district.proposed([0])}/commands")
    assert [one["name"] for one in offered if one["blocked"]] == ["grant-service"]


async def test_a_list_for_new_year_counts_by_the_new_years_index_and_budget(house: Office, district: District) -> None:
    """3 × 2 269 = 6 807; by the index of the year in which it is paid it would be 6 363."""
    offered = await house.get(HEAD, f"{district.at}/commands")
    assert [(one["name"], one["item"]) for one in offered] == [("set-budget", "2016"), ("set-budget", "2017")]
    await district.budget("6807.00", 2017)
    moments = {"receipt": RECEIVED, "day": datetime(2016, 12, 31, 18, tzinfo=UTC)}
    assert await district.list_paid(await district.approved([0], what="new-year", moments=moments)) == [(0, "6807.00")]
    assert await district.money() == ("0.00", "0.00")


async def test_a_command_is_answered_however_long_its_address(house: Office, district: District) -> None:
    blanks = "".join(Random(1).choices(["%20", "%09", "%0B", "%0C", "%0D"], k=12_000))
    assert (await house.put(HEAD, f"/budgets/{district.code}/{blanks}2017", amount="7.00")).is_success
