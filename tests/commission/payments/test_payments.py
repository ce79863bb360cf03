"""A district pays monthly and by lists, and learns that people died or left.

April to December is nine months: 9,000 tenge.
"""

from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from functools import partial
from random import Random
from typing import Any
from uuid import UUID, uuid4

import httpx
import pytest

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.claim import YearlyBenefitClaim
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.confirmations import list_values
from tests.commission.district import IINS, District, wait_for_last_batch
from tests.commission.lists import RECEIVED_AT
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.races import run_with_concurrent_commit

IBAN = "KZ86125KZT5004100100"


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    return await District(shared_office).set_up()


class TestPayList:
    async def test_pay_list_has_all_due_payments_and_the_next_repeats_none(self, district: District) -> None:
        await district.create_grant(0)
        await district.create_grant(1, "once")
        district.set_date(5, 5)
        assert await district.issue_pay_list() == [(0, "2000.00"), (1, "5000.00")]
        assert await district.issue_pay_list() == []
        district.set_date(6, 1)
        assert await district.issue_pay_list() == [(0, "1000.00")]

    async def test_full_pay_list_leaves_the_rest_to_the_next(self, district: District) -> None:
        for person_index in range(3):
            await district.create_grant(person_index)
        first, second = await district.issue_pay_list(most=2), await district.issue_pay_list(most=2)
        assert (len(first), sorted(person_index for person_index, _ in first + second)) == (2, [0, 1, 2])

    async def test_pay_list_leaves_out_benefits_in_kind(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        coal = await district.create_grant(0, "once", in_kind="Екі тонна көмір")
        assert await district.issue_pay_list() == []
        offered = await shared_office.get_json(EXECUTOR, f"/entitlements/{coal}/commands")
        assert [command["name"] for command in offered] == ["hand-over", "stop-payments"]

    async def test_share_sent_back_is_paid_again_to_the_corrected_account(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        listed = await district.create_approved_list([0, 1])
        back, request = f"/lists/{listed}/sent-back", {"number": IINS[1], "reason": "Шот жабылған"}
        district.set_date(5, 5)
        assert await shared_office.post_refused(EXECUTOR, back, **request) == "not-paid-by-list"
        await district.pay_approved_list(listed)
        account = f"/entitlements/{await shared_office.post_ok(EXECUTOR, back, **request)}/account"
        assert await shared_office.post_refused(EXECUTOR, back, **request) == "not-paid-by-list"
        assert (await shared_office.put(EXECUTOR, account, iban=IBAN[:-1] + "1")).json()["code"] == "no-bank-account"
        await shared_office.put(EXECUTOR, account, iban="kz86 125K ZT50 0410 0100")
        assert await district.issue_pay_list() == [(1, "10605.00")]
        assert [row[3] for row in await district.read_table_rows(f"{district.payments_path}/pay-lists/1")] == [IBAN]
        assert await district.get_reserved_and_owed() == ("21210.00", "0.00")

    async def test_payees_without_a_bank_account_are_shown_before_paying(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        district.unbanked = {0, 1}
        await shared_office.put(EXECUTOR, f"/entitlements/{await district.create_grant(0)}/account", iban=IBAN)
        await district.create_grant(1)
        await shared_office.wait_until_processed()
        [lacks] = (await shared_office.get_json(EXECUTOR, f"{district.payments_path}/entitlements?part=unbanked"))[
            "items"
        ]
        draw, *_ = await shared_office.get_json(EXECUTOR, f"{district.payments_path}/commands")
        assert (lacks["iin"], list_values(draw)) == (IINS[1], ["1", "1", "0", "1000.00"])
        assert await district.issue_pay_list() == [(0, "1000.00")]

    async def test_officials_of_other_providers_have_no_access_to_payments(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        path, own = district.payments_path, await district.create_grant(0)
        await district.issue_pay_list()
        shared_office.grants[EXECUTOR] = (AccountRoleGrant(role=Role.EXECUTOR, provider="elsewhere"),)
        error_codes = [
            await shared_office.get_refused(EXECUTOR, p)
            for p in (path, f"{path}/entitlements", f"{path}/pay-lists/1", f"/entitlements/{own}")
        ]
        error_codes += [await shared_office.get_refused(EXECUTOR, f"/entitlements/{own}/commands")]
        error_codes += [
            await shared_office.post_refused(EXECUTOR, f"{path}/pay-lists"),
            str(await district.lift_circumstance(0, "mistaken")),
        ]
        assert set(error_codes) == {"not-your-provider"}
        assert await shared_office.get_json(EXECUTOR, "/payments") == []


class TestCircumstance:
    async def test_one_circumstance_stops_all_of_a_persons_benefits(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        """The person left on 25 April, learned on 20 May.

        April, May and the list's 10 605 were overpaid; seven months are freed.
        """
        own, listed = await district.create_grant(0), await district.create_approved_list([0, 1])
        district.set_date(5, 5)
        await district.issue_pay_list()
        await district.pay_approved_list(listed)
        assert await district.get_reserved_and_owed() == ("30210.00", "0.00")
        district.set_date(5, 20)
        await district.record_circumstance(0, "2016-04-25", "moved-away")
        assert await district.get_reserved_and_owed() == ("23210.00", "12605.00")
        await shared_office.post_ok(EXECUTOR, f"/entitlements/{own}/returns", sum="1500.01", reference="PP-21")
        assert await district.get_reserved_and_owed() == ("21709.99", "11104.99")
        district.set_date(6, 1)
        assert await district.issue_pay_list() == []
        assert await district.lift_circumstance(0, "mistaken", "moved-away") is None
        assert await district.issue_pay_list() == [(0, "2500.01")]

    async def test_circumstance_withholds_a_share_before_or_after_the_lists_approval(self, district: District) -> None:
        await district.record_circumstance(0, "2015-02-01")
        listed = await district.create_approved_list([0, 1, 2])
        district.set_date(5, 5)
        await district.record_circumstance(1, "2016-05-02")
        assert await district.pay_approved_list(listed) == [(2, "10605.00")]
        assert await district.get_reserved_and_owed() == ("10605.00", "0.00")

    async def test_circumstance_spares_a_paid_sum_unless_the_bank_sends_it_back(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        listed = await district.create_approved_list([0])
        district.set_date(5, 5)
        await district.pay_approved_list(listed)
        district.set_date(5, 20)
        await district.record_circumstance(0, "2016-05-06")
        assert await district.get_reserved_and_owed() == ("10605.00", "0.00")
        await shared_office.post_ok(EXECUTOR, f"/lists/{listed}/sent-back", number=IINS[0], reason="-")
        assert (await district.issue_pay_list(), await district.get_reserved_and_owed()) == ([], ("0.00", "0.00"))

    async def test_circumstance_stops_later_grants_unless_applied_for_afterwards(self, district: District) -> None:
        await district.record_circumstance(0, "2016-04-12")
        await district.record_circumstance(1, "2014-06-01", "moved-away")
        for person_index in (0, 1):
            await district.create_grant(person_index)
        assert await district.issue_pay_list() == [(1, "1000.00")]
        assert await district.get_reserved_and_owed() == ("9000.00", "0.00")

    async def test_permanent_circumstance_also_stops_later_applications(self, district: District) -> None:
        await district.record_circumstance(0, "2016-03-01")
        for person_index in (0, 1):
            await district.create_grant(person_index)
        await district.record_circumstance(1, "2016-03-01")
        assert (await district.issue_pay_list(), await district.get_reserved_and_owed()) == ([], ("0.00", "0.00"))

    async def test_circumstance_is_shown_to_the_deciding_official(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        await district.record_circumstance(0, "2014-06-01", "moved-away")
        grant, *_ = await shared_office.get_json(HEAD, f"/applications/{await district.create_application(0)}/commands")
        assert grant["says"][0]["value"].endswith("(01.06.2014)")

    async def test_death_entered_on_one_entitlement_applies_to_all_of_them(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        path, _ = f"/entitlements/{await district.create_grant(0)}", await district.create_grant(0, "once")
        await shared_office.post_ok(EXECUTOR, f"{path}/stop", ground="death", since="2016-04-15")
        assert (
            await district.issue_pay_list(),
            await district.pay_approved_list(await district.create_approved_list([0])),
        ) == ([], [])
        await shared_office.post_ok(EXECUTOR, f"{path}/resumption", ground="death", reason="-")
        district.set_date(5, 5)
        assert await district.issue_pay_list() == [(0, "10605.00"), (0, "2000.00"), (0, "5000.00")]
        assert await district.lift_circumstance(0, "mistaken") == "not-stopped"

    async def test_lifting_a_mistaken_circumstance_restores_all_payments(self, district: District) -> None:
        await district.create_grant(0)
        listed = await district.create_approved_list([0])
        await district.record_circumstance(0, "2016-04-15")
        district.set_date(5, 5)
        assert await district.pay_approved_list(listed) == []
        await district.set_budget("19604.99")
        assert await district.lift_circumstance(0, "mistaken") == "budget-spent"
        await district.set_budget("19605.00")
        assert await district.lift_circumstance(0, "mistaken") is None
        assert await district.issue_pay_list() == [(0, "10605.00"), (0, "2000.00")]
        assert await district.lift_circumstance(0, "mistaken") == "not-stopped"

    async def test_lifting_a_mistaken_circumstance_keeps_a_later_one(self, district: District) -> None:
        await district.create_grant(0)
        district.set_date(8, 1)
        await district.record_circumstance(0, "2016-04-15")
        await district.record_circumstance(0, "2016-06-15", "moved-away")
        await district.lift_circumstance(0, "mistaken")
        assert await district.issue_pay_list() == [(0, "2000.00")]

    async def test_circumstance_and_manual_stop_survive_each_others_cancellation(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        """Both people died in June, not in April. The budget covers only their April and May."""
        first, second = [f"/entitlements/{await district.create_grant(person_index)}" for person_index in (0, 1)]
        district.set_date(8, 1)
        await shared_office.post_ok(EXECUTOR, f"{first}/stop", ground="death", since="2016-04-15")
        await district.record_circumstance(0, "2016-06-15")
        await shared_office.post_ok(EXECUTOR, f"{second}/stop", ground="death", since="2016-06-15")
        await district.record_circumstance(1, "2016-04-15")
        await district.set_budget("4000.00")
        await shared_office.post_ok(EXECUTOR, f"{first}/resumption", ground="death", reason="-")
        assert await district.lift_circumstance(1, "mistaken") is None
        assert await district.issue_pay_list() == [(0, "2000.00"), (1, "2000.00")]

    async def test_circumstance_stops_unpaid_one_time_sums_of_earlier_months(self, district: District) -> None:
        await district.create_grant(0, "once")
        listed = await district.create_approved_list([0])
        district.set_date(6, 5)
        await district.record_circumstance(0, "2016-06-02")
        assert (await district.issue_pay_list(), await district.pay_approved_list(listed)) == ([], [])

    @pytest.mark.parametrize("is_return_first", [False, True])
    async def test_circumstance_stops_a_sum_that_is_sent_back_concurrently(
        self, shared_office: CommissionDriver, district: District, is_return_first: bool
    ) -> None:
        path = f"/entitlements/{await district.create_grant(0, 'once')}/sent-back"
        await district.issue_pay_list()
        district.set_date(4, 28)
        send_back = partial(shared_office.post_ok, EXECUTOR, path, month="2016-04-01", reason="-")
        report_death = partial(district.record_circumstance, 0, "2016-04-25")
        first, second = (send_back, report_death) if is_return_first else (report_death, send_back)
        await run_with_concurrent_commit(second(), first)
        assert await district.get_reserved_and_owed() == ("0.00", "0.00")
        assert await district.issue_pay_list() == []

    async def test_ended_circumstance_allows_new_grants_but_resumes_nothing(self, district: District) -> None:
        await district.create_grant(0)
        await district.record_circumstance(0, "2016-04-15", "moved-away")
        await district.lift_circumstance(0, "no-longer-so", "moved-away")
        assert await district.pay_approved_list(await district.create_approved_list([0])) == [(0, "10605.00")]
        assert await district.issue_pay_list() == []


class TestNoMonthIsGrantedTwice:
    async def test_coming_year_without_a_budget_is_overdrawn(self, district: District) -> None:
        """24 months of 1,000 tenge from April 2016 are nine in 2016, twelve in 2017 and three in 2018."""
        await district.create_grant(0, "long")
        budgets = [await district.office.get_json(HEAD, f"/budgets/{district.code}/{y}") for y in (2016, 2017, 2018)]
        assert [budget["left"] for budget in budgets] == ["991000.00", "-12000.00", "-3000.00"]

    async def test_second_grant_starts_after_the_running_one(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        """The first grant covers April 2016 to March 2018; the second starts in April 2018."""
        await district.create_grant(0, "long")
        await district.set_budget("24000.00", 2018)
        shared_office.clock.at = datetime(2018, 1, 9, 5, tzinfo=UTC)
        await district.create_grant(0, "long")
        assert await district.issue_pay_list() == [(0, "22000.00")]

    async def test_covered_months_are_refused_even_without_a_once_a_year_rule(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        await district.publish_edition(False, once_a_year=None)
        await district.create_grant(0)
        again = f"/determinations/{await district.create_application(0)}/grant"
        assert await shared_office.post_refused(HEAD, again, what="monthly") == "given-already"

    async def test_concurrent_grants_to_one_household_do_not_overlap(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        await district.publish_edition(False, once_a_year=None, budget=None)
        first, second = [
            f"/determinations/{await district.create_application(*person_index)}/grant"
            for person_index in ((0, 1), (1,))
        ]
        await run_with_concurrent_commit(
            shared_office.post_ok(HEAD, second, what="long"), lambda: shared_office.post_ok(HEAD, first, what="long")
        )
        assert await district.issue_pay_list() == [(0, "1000.00")]

    async def test_grant_to_a_relative_respects_a_claim_stored_by_an_old_release(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        """April 2016 to January 2017 are ten months; the second grant begins in April 2018."""
        first = await district.create_application(0, 1)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(BenefitRecipient, "include_in_household", lambda *_: None)
            await shared_office.post_ok(HEAD, f"/determinations/{first}/grant", what="long")
        registered, work = (
            (await shared_office.load_case(first)).registered,
            await shared_office.node.begin_unit_of_work(),
        )
        mark = registered.household[0].mark
        work.save_aggregate(YearlyBenefitClaim(registered.procedure, "long", 2016, mark, first, registered.number))
        await work.commit()
        await district.set_budget("24000.00", 2017)
        shared_office.clock.at = datetime(2017, 1, 9, 5, tzinfo=UTC)
        await district.create_grant(1, "long")
        assert await district.issue_pay_list() == [(0, "10000.00")]

    async def test_resuming_during_a_concurrent_new_grant_pays_no_month_twice(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        await district.publish_edition(False, once_a_year=None, budget=None)
        path = f"/entitlements/{await district.create_grant(0, 'long')}"
        await shared_office.post_ok(EXECUTOR, f"{path}/stop", ground="moved-away", since="2016-04-15")
        again = shared_office.post_ok(
            HEAD, f"/determinations/{await district.create_application(0)}/grant", what="long"
        )
        await run_with_concurrent_commit(
            again, lambda: shared_office.post_ok(EXECUTOR, f"{path}/resumption", ground="moved-away", reason="-")
        )
        assert await district.issue_pay_list() == [(0, "1000.00")]

    async def test_resuming_after_a_new_grant_of_the_same_months_is_refused(
        self, shared_office: CommissionDriver, district: District
    ) -> None:
        await district.publish_edition(False, once_a_year=None)
        path = f"/entitlements/{await district.create_grant(0)}"
        await shared_office.post_ok(EXECUTOR, f"{path}/stop", ground="moved-away", since="2016-04-15")
        await district.create_grant(0)
        assert (
            await shared_office.post_refused(EXECUTOR, f"{path}/resumption", ground="moved-away", reason="-")
            == "months-given-anew"
        )


async def test_successor_act_does_not_grant_the_same_benefit_in_the_same_year(
    shared_office: CommissionDriver, district: District
) -> None:
    await district.create_grant(0, "once")
    await district.create_approved_list([0])
    district.act = "second"
    again = f"/determinations/{await district.create_application(0)}/grant"
    assert await shared_office.post_refused(HEAD, again, what="once") == "given-already"
    assert await district.pay_approved_list(
        await district.create_approved_list([0, 1], procedure="second/memorial-days")
    ) == [(1, "10605.00")]


async def test_benefit_in_kind_is_refused_if_the_act_does_not_allow_it(
    shared_office: CommissionDriver, district: District
) -> None:
    path = f"/determinations/{await district.propose_list([0])}/grant"
    assert await shared_office.post_refused(HEAD, path, in_kind="Екі тонна көмір") == "not-in-kind"


@pytest.mark.parametrize("amount", ["500.000", "4 000,000"])
async def test_thousands_separator_is_not_mistaken_for_a_decimal_point(
    shared_office: CommissionDriver, district: District, amount: str
) -> None:
    [error] = (await shared_office.put(HEAD, f"/budgets/{district.code}/2016", amount=amount)).json()["errors"]
    assert (error["pointer"], "500000" in str(error)) == ("/amount", True)


async def test_json_number_with_three_decimals_is_refused(shared_office: CommissionDriver, district: District) -> None:
    path = f"{COMMISSION_API_PREFIX}/budgets/{district.code}/2016"
    headers = shared_office._headers(HEAD) | {"Idempotency-Key": str(uuid4()), "Content-Type": "application/json"}
    [error] = (await shared_office.client.put(path, content='{"amount": 4000.000}', headers=headers)).json()["errors"]
    assert (error["pointer"], "500000" in str(error)) == ("/amount", True)


class TestRegistryTable:
    async def upload_table(
        self, district: District, *rows: str, key: str = "", ground: str = "death", **fields: str
    ) -> httpx.Response:
        table = "\n".join(["ФИО;ИИН;Дата смерти", *rows]).encode("cp1251")
        headers = district.office._headers(EXECUTOR) | {"Idempotency-Key": key or str(uuid4())}
        path = f"{COMMISSION_API_PREFIX}{district.payments_path}/circumstances/tables"
        return await district.office.client.post(
            path, data={"ground": ground, **fields}, files={"table": table}, headers=headers
        )

    async def test_registry_table_stops_everybody_in_it_and_can_be_sent_again(self, district: District) -> None:
        listed = await district.create_approved_list([0, 1, 150])
        for _ in range(2):
            assert (
                await self.upload_table(district, *(f"Омаров;{number};17.04.2016" for number in IINS[1:151]))
            ).is_success
        assert await district.pay_approved_list(listed) == [(0, "10605.00")]
        assert await district.get_reserved_and_owed() == ("10605.00", "0.00")

    async def test_row_with_another_name_stops_nobody_until_it_is_confirmed(self, district: District) -> None:
        await district.create_approved_list([0, 1])
        await district.create_grant(2)
        await district.propose_list([3])
        await district.create_application(4)
        rows = [f"Образцов Петр;{number};17.04.2016" for number in IINS[1:6]] + [f"ОМАРОВА А.;{IINS[0]};17.04.2016"]
        errors = (await self.upload_table(district, *rows, same_people=IINS[2])).json()["errors"]
        assert [(e["pointer"], e["code"]) for e in errors] == [(f"/file/A{row}", "name-differs") for row in (2, 4, 5)]
        key, confirmed = str(uuid4()), ", ".join(IINS[1:5])
        for _ in range(2):
            answer = (await self.upload_table(district, *rows, key=key, same_people=confirmed)).json()
            assert (answer["rows"], answer["stopped"]) == (6, 3)
            assert answer["people"] == [{"number": IINS[n], "name": "Айгүл Серікқызы Омарова"} for n in (1, 2, 0)]
        assert (await self.upload_table(district, *rows, same_people=confirmed)).json()["stopped"] == 0

    async def get_name_warning(self, district: District, official: UUID, application: UUID) -> str:
        commands = await district.office.get_json(official, f"/applications/{application}/commands")
        return " ".join(line["value"] for c in commands for line in c["says"] if "Омарова (" in line["value"])

    async def test_later_list_warns_of_a_registrys_other_name_and_pays_only_after_lifting(
        self, district: District
    ) -> None:
        names = ("Образцов Петр", "Omarova A.", "", "Ким Дина", "Ли Анна")
        rows = [f"{name};{number};17.04.2016" for name, number in zip(names, IINS, strict=False)]
        assert (await self.upload_table(district, *rows, same_people=IINS[3])).is_success
        listed = await district.propose_list([1, 2, 3], [0], [4, 5])
        warning = await self.get_name_warning(district, HEAD, listed)
        assert [number for number in IINS[:6] if number in warning] == [IINS[0], IINS[4]]
        await district.office.post_ok(HEAD, f"/determinations/{listed}/grant")
        await wait_for_last_batch(district.office, listed, "PeopleGranted")
        assert await district.lift_circumstance(0, "mistaken") is None
        warning = await self.get_name_warning(district, EXECUTOR, listed)
        assert [number for number in IINS[:6] if number in warning] == [IINS[4]]
        assert await district.get_reserved_and_owed() == ("21210.00", "0.00")

    async def test_later_application_warns_of_a_registrys_other_name(self, district: District) -> None:
        await self.upload_table(district, f"Образцов Петр;{IINS[0]};01.04.2016", f"Омарова;{IINS[1]};01.04.2016")
        assert IINS[0] in await self.get_name_warning(district, HEAD, await district.create_application(0))
        assert await self.get_name_warning(district, HEAD, await district.create_application(1)) == ""

    async def test_registry_table_under_a_used_idempotency_key_changes_nothing(self, district: District) -> None:
        listed, key = await district.create_approved_list([0, 150]), str(uuid4())
        rows = [f"Омаров;{number};17.04.2016" for number in IINS[:300]]
        await self.upload_table(district, *rows[:150], key=key)
        assert await district.lift_circumstance(0, "mistaken") is None
        assert (await self.upload_table(district, *rows[:150], key=key)).is_success
        assert (await self.upload_table(district, *rows[150:], key=key)).json()["code"] == "key-reused"
        assert (await district.pay_approved_list(listed), await district.get_reserved_and_owed()) == (
            [(150, "10605.00")],
            ("21210.00", "0.00"),
        )

    async def test_registry_table_with_invalid_cells_lists_them_and_stops_nothing(self, district: District) -> None:
        await district.create_grant(0)
        rows = (
            f"А;{IINS[0]};17.04.2016",
            "Б;900101300018;17.04.2016",
            f"В;{IINS[1]};21.04.2016",
            f"Г;{IINS[2]};",
        )
        error = [(e["pointer"], e["code"]) for e in (await self.upload_table(district, *rows)).json()["errors"]]
        assert error == [("/file/B3", "wrong-check-digit"), ("/file/C4", "not-arisen-yet"), ("/file/C5", "empty-cell")]
        assert await district.issue_pay_list() == [(0, "1000.00")]

    async def test_table_of_deaths_is_refused_for_the_ground_moved_away(self, district: District) -> None:
        [error] = (await self.upload_table(district, f"А;{IINS[0]};17.04.2016", ground="moved-away")).json()["errors"]
        assert error["code"] == "of-another-ground"

    async def test_registry_table_accepts_dates_from_accounting_programs(self, district: District) -> None:
        assert (
            await self.upload_table(district, f"А;{IINS[0]};17.04.2016 0:00", f"Б;{IINS[1]};17.04.2016 г.")
        ).is_success

    @pytest.mark.exhaustive
    @pytest.mark.real_subprocess
    async def test_registry_table_is_checked_in_a_subprocess(self, district: District) -> None:
        assert (await self.upload_table(district, f"А;{IINS[0]};17.04.2016")).is_success

    async def test_date_of_birth_in_the_date_of_death_column_is_refused(self, district: District) -> None:
        [error] = (await self.upload_table(district, f"А;{IINS[0]};01.01.1990")).json()["errors"]
        assert (error["pointer"], error["code"]) == ("/file/C2", "too-long-ago")


async def test_stop_on_a_future_ground_is_refused(shared_office: CommissionDriver, district: District) -> None:
    path = f"/entitlements/{await district.create_grant(0, 'once')}"
    assert (
        await shared_office.post_refused(EXECUTOR, f"{path}/stop", ground="death", since="2016-04-21")
        == "not-arisen-yet"
    )
    assert await district.issue_pay_list() == [(0, "5000.00")]


async def test_stop_with_a_mistyped_year_is_refused(shared_office: CommissionDriver, district: District) -> None:
    path = f"/entitlements/{await district.create_grant(0)}"
    assert (
        await shared_office.post_refused(EXECUTOR, f"{path}/stop", ground="death", since="2006-04-15")
        == "before-applying"
    )


async def test_ground_from_before_the_application_can_be_entered_by_hand(
    shared_office: CommissionDriver, district: District
) -> None:
    await shared_office.post_ok(
        EXECUTOR, f"/entitlements/{await district.create_grant(0)}/stop", ground="moved-away", since="2016-02-20"
    )
    assert await district.issue_pay_list() == []


async def test_list_is_approved_only_for_the_total_that_was_shown(
    shared_office: CommissionDriver, district: District
) -> None:
    """The total for two people is 2 × 10 605 = 21 210."""
    listed = await district.propose_list([0, 1])
    grant, *_ = await shared_office.get_json(HEAD, f"/applications/{listed}/commands")
    assert grant["form"]["properties"]["total"] == {"const": "21210.00"}
    assert await shared_office.post_refused(HEAD, f"/determinations/{listed}/grant", total="21209.99") == "sum-changed"
    await shared_office.post_ok(HEAD, f"/determinations/{listed}/grant", total="21210.00")


async def test_approver_of_a_list_sees_its_totals(shared_office: CommissionDriver, district: District) -> None:
    path = f"{COMMISSION_API_PREFIX}/applications/{await district.propose_list([0, 1])}/commands"
    headers = shared_office._headers(HEAD) | {"Accept-Language": "en"}
    grant, *_ = (await shared_office.client.get(path, headers=headers)).json()
    assert [line["title"] for line in grant["says"]] == [
        "Benefit",
        "For the day",
        "People on the list",
        "To the recipient",
        "Total, tenge",
        "Remaining budget for the year, tenge",
    ]


async def test_pay_command_shows_the_number_of_payees_and_the_total(
    shared_office: CommissionDriver, district: District
) -> None:
    listed = await district.create_approved_list([0, 1, 2])
    await district.record_circumstance(1, "2016-04-15")
    [pay] = await shared_office.get_json(EXECUTOR, f"/applications/{listed}/commands")
    assert list_values(pay) == ["2", "21210.00"]


async def test_blank_or_dash_is_refused_as_a_bank_account(shared_office: CommissionDriver, district: District) -> None:
    path = f"/entitlements/{await district.create_grant(0)}/account"
    codes = [(await shared_office.put(EXECUTOR, path, iban=iban)).json().get("code") for iban in (IBAN, " ", "-")]
    assert codes == [None, "no-bank-account", "no-bank-account"]


@pytest.mark.parametrize(("by_list", "sum_"), [(False, "1000.00"), (True, "10605.00")])
class TestConcurrentStopAndPayment:
    async def prepare_payment(self, district: District, by_list: bool) -> Callable[[], Awaitable[Any]]:
        case = await (district.create_approved_list([0]) if by_list else district.create_grant(0))
        return lambda: district.pay_approved_list(case) if by_list else district.issue_pay_list()

    async def test_nothing_is_paid_if_the_stop_commits_first(
        self, district: District, by_list: bool, sum_: str
    ) -> None:
        pay = await self.prepare_payment(district, by_list)
        paid, _ = await run_with_concurrent_commit(pay(), lambda: district.record_circumstance(0, "2016-04-15"))
        assert (paid, await district.get_reserved_and_owed()) == ([], ("0.00", "0.00"))

    async def test_sum_is_owed_if_the_payment_commits_first(self, district: District, by_list: bool, sum_: str) -> None:
        pay = await self.prepare_payment(district, by_list)
        _, paid = await run_with_concurrent_commit(district.record_circumstance(0, "2016-04-15"), pay)
        assert (paid, await district.get_reserved_and_owed()) == ([(0, sum_)], (sum_, sum_))


async def test_two_concurrent_executors_issue_only_one_pay_list(district: District) -> None:
    await district.create_grant(0)
    assert await run_with_concurrent_commit(district.issue_pay_list(), district.issue_pay_list) == (
        [],
        [(0, "1000.00")],
    )


async def test_two_grants_at_once_never_exceed_the_budget(shared_office: CommissionDriver, district: District) -> None:
    await district.set_budget("17999.99")
    slow = shared_office.post_refused(
        HEAD, f"/determinations/{await district.create_application(0)}/grant", what="monthly"
    )
    assert (await run_with_concurrent_commit(slow, lambda: district.create_grant(1)))[0] == "budget-spent"


async def test_grant_in_the_new_year_repeats_no_month_of_last_years_grant(
    shared_office: CommissionDriver, district: District
) -> None:
    """Both were applied for in 2016: the first has April to December, the second January."""
    await district.create_grant(0)
    await district.set_budget("12000.00", 2017)
    shared_office.clock.at = datetime(2017, 1, 9, 5, tzinfo=UTC)
    await district.create_grant(0)
    assert await district.issue_pay_list() == [(0, "1000.00"), (0, "9000.00")]


async def test_grant_command_is_shown_as_blocked_when_the_budget_is_empty(
    shared_office: CommissionDriver, district: District
) -> None:
    await district.set_budget("0.00")
    offered = await shared_office.get_json(HEAD, f"/applications/{await district.propose_list([0])}/commands")
    assert [command["name"] for command in offered if command["blocked"]] == ["grant-service"]


async def test_blocked_grant_command_names_the_year_that_has_no_budget(
    shared_office: CommissionDriver, district: District
) -> None:
    title = {"kk": "Көмек", "ru": "Помощь", "en": "Help"}
    await district.publish_edition(False, what=[{"code": "once", "tenge": "5000", "title": title, "assumed": True}])
    application = await district.create_application(0)
    shared_office.clock.at = shared_office.clock.at.replace(year=2019)
    offered = await shared_office.get_json(HEAD, f"/applications/{application}/commands")
    [blocked] = [command["blocked"] for command in offered if command["name"] == "grant-service"]
    assert "2019" in blocked["detail"]


async def test_new_year_list_uses_the_new_years_index_and_budget(
    shared_office: CommissionDriver, district: District
) -> None:
    """3 × 2 269 = 6 807; by the index of the year in which it is paid it would be 6 363."""
    offered = await shared_office.get_json(HEAD, f"{district.payments_path}/commands")
    assert [(command["name"], command["item"]) for command in offered] == [
        ("set-budget", "2016"),
        ("set-budget", "2017"),
    ]
    await district.set_budget("6807.00", 2017)
    moments = {"receipt": RECEIVED_AT, "day": datetime(2016, 12, 31, 18, tzinfo=UTC)}
    assert await district.pay_approved_list(
        await district.create_approved_list([0], what="new-year", moments=moments)
    ) == [(0, "6807.00")]
    assert await district.get_reserved_and_owed() == ("0.00", "0.00")


async def test_command_with_a_very_long_url_succeeds(shared_office: CommissionDriver, district: District) -> None:
    blanks = "".join(Random(1).choices(["%20", "%09", "%0B", "%0C", "%0D"], k=12_000))
    assert (await shared_office.put(HEAD, f"/budgets/{district.code}/{blanks}2017", amount="7.00")).is_success
