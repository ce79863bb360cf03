"""The journal posts benefits, lists and contracts alike, and `reglament verify` reconciles it.

The district's applications are decided on 20 April 2016, so a monthly benefit has nine payments.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from decimal import Decimal
from io import BytesIO
from typing import Any
from uuid import UUID

import pytest
from openpyxl import load_workbook

from reglament.demo.environment import make_fictional_iban
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.stop import manual_stops
from services.commission.decisions.determination import handlers as determinations
from services.commission.payments.contract.money import load_contract_money, save_contract_money
from services.commission.payments.journal import fold
from services.commission.payments.journal.subscription import get_journal
from services.notification.cabinet.payments import list_benefit_payments
from shared.case.loading import load_case
from shared.contracts.intake import ApplicantErased, WithdrawalRequested
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.commission.competitions import open_competition
from tests.commission.contracts import OTHER_IBAN, win_grant
from tests.commission.district import IINS, District, wait_for_last_batch
from tests.commission.office import EXECUTOR, HEAD, OPERATOR, CommissionDriver
from tests.commission.revocations import revoke
from tests.commission.successors import BENEFITS, create_successor, replace_grant
from tests.commission.treasury import Treasury, name_pay_list
from tests.support.waiting import TEST_TIMEOUT_SECONDS

APRIL = "2016-04-01"
NAME = "Айгүл Серікқызы Омарова"
EACH_ON_LIST = 10_605


@pytest.fixture(autouse=True)
async def reconciled(shared_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[None]:
    """Whatever a test did, the journal agrees with the budgets and the orders."""
    monkeypatch.setattr("services.commission.payments.journal.subscription.PAUSE_BETWEEN_BATCHES_SECONDS", 0)
    yield
    assert await verify(shared_office) == []


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=BENEFITS, once_a_year=None)
    return district


@pytest.fixture
def treasury(district: District) -> Treasury:
    return Treasury(district.office, (f"{district.code}-first/help", "sozak-2015/memorial-days"))


async def verify(office: CommissionDriver, after: str = "") -> list[tuple[str, str]]:
    """With `after="0 "`, the check does not wait for the journal first."""
    found = []
    while True:
        problems, last = await get_journal(office.node).check(after, 100)
        found += [(problem.subject, problem.what) for problem in problems]
        if (after := last or "") == "":
            return found


async def catch_up(office: CommissionDriver) -> None:
    for _ in range(2):  # The journal writes an erased person's totals, and then reads them.
        assert await get_journal(office.node).wait_until_current(TEST_TIMEOUT_SECONDS)


async def read(office: CommissionDriver, path: str) -> Any:
    await catch_up(office)
    return await office.get_json(HEAD, path)


async def get_statement(district: District, year: int = 2016) -> Any:
    return await read(district.office, f"{district.payments_path}/statement?year={year}")


async def list_entries(district: District, figure: str, *fields: str, query: str = "") -> list[tuple[Any, ...]]:
    page = await read(district.office, f"{district.payments_path}/statement/entries?year=2016&figure={figure}{query}")
    assert sum(Decimal(entry["change"]) for entry in page["items"]) == Decimal(page["total"])
    return [tuple(entry[field] for field in fields) for entry in page["items"]]


def select_sums(line: dict[str, Any]) -> dict[str, Decimal]:
    """Return the figures that are not zero."""
    names = ("earmarked", "committed", "sent", "paid", "returned", "due", "owed", "repaid", "written_off")
    return {name: Decimal(line[name]) for name in names if line[name] != "0.00"}


async def get_total(district: District, year: int = 2016) -> dict[str, Decimal]:
    return select_sums((await get_statement(district, year))["total"])


async def send(district: District, key: UUID | str, command: str, **fields: Any) -> None:
    await district.office.post_ok(EXECUTOR, f"/entitlements/{key}/{command}", **fields)


async def pay_again(district: District, key: UUID | str) -> None:
    await district.office.put(EXECUTOR, f"/entitlements/{key}/account", iban=make_fictional_iban(IINS[0]))
    await district.issue_pay_list()


async def create_debt(district: District, **repayment: Any) -> UUID:
    """Pay 100 each for April to June, stop the benefit from May, and record a repayment."""
    grant = await district.create_grant(0, "monthly", count="100")
    district.set_date(6, 5)
    await district.issue_pay_list()
    district.set_date(7, 5)
    await send(district, grant, "stop", ground="moved-away", since="2016-05-10")
    await send(district, grant, "returns", **{"reference": "PP-1"} | repayment)
    return grant


class TestBenefits:
    async def test_return_is_shown_with_the_banks_day(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        await district.issue_pay_list()
        district.set_date(4, 28)
        await send(district, grant, "sent-back", month=APRIL, reason="AC04", on="2016-04-22", reference="PP-9")
        [payment] = (await district.office.get_json(HEAD, f"/entitlements/{grant}"))["payments"]
        assert payment["returns"] == [{"on": "2016-04-22", "reference": "PP-9"}]
        returned = list_benefit_payments(await district.office.load_case(grant))[-1]
        assert (returned["returned_on"], returned["reference"]) == ("2016-04-22", "PP-9")

    async def test_stop_and_repayment_are_posted_in_their_months(self, district: District) -> None:
        await create_debt(district, sum="150", on="2016-06-30", reference="PP-7")
        statement = await get_statement(district)
        assert {line["month"]: select_sums(line) for line in statement["months"]} == {
            APRIL: {"committed": 900, "due": 900},
            "2016-06-01": {"sent": 300, "due": -300, "owed": -150, "repaid": 150},
            "2016-07-01": {"committed": -600, "due": -600, "owed": 200},
        }
        assert await list_entries(district, "sent", "order_title") == [("№ 1 төлем тізімі",)]
        [line] = statement["benefits"]
        assert select_sums(line) == {"committed": 300, "sent": 300, "owed": 50, "repaid": 150}
        assert (line["benefit"], statement["budget"], statement["available"]) == ("monthly", "1000000.00", "999850.00")

    async def test_mistake_gets_a_reversing_entry_with_its_reason(self, district: District) -> None:
        grant = await create_debt(district, sum="150", reference="PP-7")
        await send(district, grant, "returns/undone", reason="Another person's money")
        assert await list_entries(district, "repaid", "sum", "payee", "reference", "reason") == [
            ("150.00", NAME, "PP-7", None),
            ("-150.00", NAME, None, "Another person's money"),
        ]

    async def test_return_names_its_payment_and_reverses_the_confirmation(
        self, district: District, treasury: Treasury
    ) -> None:
        grant = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        await treasury.report(name_pay_list(district), (1, "paid"))
        await treasury.report(name_pay_list(district), (1, "returned"), reference="TR-2")
        await pay_again(district, grant)
        await treasury.report(name_pay_list(district, 2), (1, "paid"))
        assert await get_total(district) == {"committed": 1000, "sent": 2000, "paid": 1000, "returned": 1000}
        assert await list_entries(district, "returned", "payment", "author", "reference") == [
            (1, "Қазынашылық", "TR-2")
        ]
        assert await list_entries(district, "paid", "payment", "sum") == [
            (1, "1000.00"),
            (1, "-1000.00"),
            (2, "1000.00"),
        ]

    async def test_successor_across_new_year_posts_only_its_increase(self, district: District) -> None:
        old = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        district.office.clock.at = datetime(2017, 1, 12, 5, tzinfo=UTC)
        await district.set_budget("500", 2017)
        await replace_grant(district, old, "once", count="1500")
        assert await list_entries(district, "committed", "sum") == [("1000.00",)]
        assert await get_total(district, 2017) == {"committed": 500, "due": 500}
        await send(district, old, "sent-back", month=APRIL, reason="-")
        assert await get_total(district) == {"committed": 1000, "sent": 1000, "returned": 1000, "due": 1000}
        assert await get_total(district, 2017) == {"committed": 500, "due": 500}

    async def test_corrected_decision_is_reversed_on_the_local_day(
        self, district: District, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """The correction is slow after its reversal, which is therefore stored closer to the first decision."""

        async def wait(*_: object) -> None:
            await asyncio.sleep(0.5)

        monkeypatch.setattr(determinations, "find_earlier_entitlement", wait)
        await district.publish_edition(False, what=BENEFITS, once_a_year=None, notifies=True)
        grant = await district.create_grant(0, "once", count="1000")
        district.office.clock.at = datetime(2016, 4, 20, 19, tzinfo=UTC)
        fields = {"what": "monthly", "count": "10", "correction": "-"}
        await district.office.post_ok(HEAD, f"/determinations/{grant}/corrections/grant", **fields)
        assert await list_entries(district, "committed", "day", "sum") == [
            ("2016-04-20", "1000.00"),
            ("2016-04-21", "-1000.00"),
            ("2016-04-21", "90.00"),
        ]

    async def test_procedure_without_a_budget_leaves_the_budget_alone(self, district: District) -> None:
        await district.publish_edition(False, what=BENEFITS, budget=None)
        await district.create_grant(0, "once", count="1000")
        statement = await get_statement(district)
        assert (statement["unbudgeted"], statement["available"]) == ("1000.00", "1000000.00")

    async def test_sum_that_an_earlier_release_claimed_for_a_move_is_listed_until_settled(
        self, district: District, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        grant = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        with monkeypatch.context() as earlier_release:
            earlier_release.setattr(manual_stops, "is_paid_sum_claimed_by", lambda *_, **__: True)
            earlier_release.setattr(Entitlement, "_make_stop_id", lambda _: None)
            await send(district, grant, "stop", ground="moved-away", since="2016-04-20")
        assert [one["finding"] for one in (await get_statement(district))["unsettled"]] == ["claimed-without-ground"]
        await send(district, grant, "resumption", ground="moved-away", reason="-")
        await send(district, grant, "stop", ground="moved-away", since="2016-04-20")
        assert (await get_statement(district))["unsettled"] == []

    async def test_chain_that_an_earlier_release_stopped_in_part_is_listed_until_settled(
        self, district: District
    ) -> None:
        old = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        new = await replace_grant(district, old, "once", count="1500")

        async def stop_only_the_old_benefit(work: UnitOfWork) -> str:
            case, day = await load_case(work, old), district.office.clock.at.date().replace(day=1)
            entitlement = await work.load_aggregate(Entitlement, Entitlement.create_id(old))
            entitlement.stop_benefit("moved-away", day, EXECUTOR, work.now, case.calendar.zone)
            work.save_aggregate(entitlement)
            return ""

        await district.office.node.execute_command(stop_only_the_old_benefit, SYSTEM_ACTOR)
        [finding] = (await get_statement(district))["unsettled"]
        assert (finding["finding"], finding["application"]) == ("stopped-in-part", str(new))
        assert await verify(district.office) == []
        await send(district, new, "stop", ground="moved-away", since=APRIL)
        assert (await get_statement(district))["unsettled"] == []

    async def test_payment_that_was_sent_twice_is_owed_and_listed(self, district: District) -> None:
        await catch_up(district.office)
        elsewhere = (await district.office.get_json(OPERATOR, "/checks/unsettled"))["count"]
        grant = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        await send(district, grant, "sent-back", month=APRIL, reason="-")
        await pay_again(district, grant)
        await send(district, grant, "sent-back/undone", payment=1, reason="-")
        statement = await get_statement(district)
        assert select_sums(statement["total"]) == {"committed": 2000, "sent": 2000, "owed": 1000}
        assert [found["finding"] for found in statement["unsettled"]] == ["sent-too-much"]
        assert await district.office.get_json(OPERATOR, "/checks/unsettled") == {"count": elsewhere + 1}

    async def test_successor_that_an_earlier_release_left_apart_is_listed(self, district: District) -> None:
        """It has another account than the benefit that is still paid, and then it is annulled."""
        office, old = district.office, await district.create_grant(0, "monthly", count="100")
        successor, now = await create_successor(district, old), office.clock.at

        async def change_account(work: UnitOfWork) -> str:
            await load_case(work, successor)
            payment = PaymentDetails(iban=Personal(person=old, text=OTHER_IBAN))
            changed = PaymentDetailsChanged(happened_at=now, payment=payment, by=EXECUTOR)
            return str(work.record_integration_event(str(successor), changed))

        await office.node.execute_command(change_account, SYSTEM_ACTOR)
        annulment = WithdrawalRequested(happened_at=now, asked_through="chancellery", mistake=True)
        await office.deliver_event("intake", str(successor), annulment, old)
        await office.wait_until_processed()
        findings = [found["finding"] for found in (await get_statement(district))["unsettled"]]
        assert findings == ["successor-annulled", "two-accounts"]


class TestLists:
    async def test_list_posts_batches_and_a_person_only_what_differs(
        self, district: District, treasury: Treasury
    ) -> None:
        """Of five people, one is a duplicate and one has died. The bank pays one and returns another."""
        await district.create_approved_list([4])
        await district.record_circumstance(3, "2016-04-01")
        listed = await district.propose_list([0, 1], [2, 3], [4])
        await district.office.post_ok(HEAD, f"/determinations/{listed}/grant")
        assert await verify(district.office) == []
        await wait_for_last_batch(district.office, listed, "PeopleGranted")
        await district.pay_approved_list(listed)
        assert await treasury.report(f"/orders/lists/{listed}", (1, "paid"), (2, "returned")) == []
        people = {"committed": 4, "sent": 3, "paid": 1, "returned": 1, "due": 2}
        assert await get_total(district) == {name: count * EACH_ON_LIST for name, count in people.items()}
        assert await list_entries(district, "sent", "payee") == [(None,)]
        assert await list_entries(district, "paid", "payee") == [(NAME,)]


class TestContracts:
    async def test_grant_goes_from_the_vote_to_its_repayment(self, office: CommissionDriver) -> None:
        grant = await win_grant(office)
        path = f"{grant.payments_path}/statement"
        await grant.sign()
        await grant.report("returned")
        await grant.set_account(OTHER_IBAN)
        assert await grant.record("payments", order=2) is None

        async def revoke(work: UnitOfWork) -> str:
            before = (money := await load_contract_money(work, grant.application)).balance
            money.contract.revoke(HEAD, work.now)
            await save_contract_money(work, money, before, "revoked")
            return ""

        await office.node.execute_command(revoke, SYSTEM_ACTOR)
        assert await grant.record("repayments", sum="100000", reference="PP-2") is None
        statement = await read(office, path)
        thousands = {"committed": 600, "sent": 1200, "paid": 600, "returned": 600, "owed": 500, "repaid": 100}
        assert select_sums(statement["total"]) == {name: amount * 1000 for name, amount in thousands.items()}
        assert (statement["available"], statement["unbudgeted"]) == ("500000.00", "0.00")
        orders = [entry["order_title"] for entry in (await read(office, f"{path}/entries?figure=sent"))["items"]]
        assert orders == ["Шарт бойынша № 1 тапсырма", "Шарт бойынша № 2 тапсырма"]
        for figure, sums in (("earmarked", ["600000.00", "-600000.00"]), ("committed", ["600000.00"])):
            assert [entry["sum"] for entry in (await read(office, f"{path}/entries?figure={figure}"))["items"]] == sums

    async def test_contract_without_a_budget_is_committed_when_it_comes_into_force(
        self, office: CommissionDriver
    ) -> None:
        competition = await open_competition(office)
        application, path = await competition.apply("600000.00"), f"/payments/{competition.provider}/statement"
        await competition.finish(await competition.rank({application: (15, 15, 15)}))
        assert (await read(office, path))["benefits"] == []
        await competition.sign_contract(application)
        statement = await read(office, path)
        assert select_sums(statement["total"]) == {"committed": 600_000, "sent": 600_000}
        assert (statement["budget"], statement["unbudgeted"]) == (None, "600000.00")

    @pytest.mark.parametrize("is_signed", [False, True])
    async def test_first_budget_counts_the_years_earlier_grants(
        self, office: CommissionDriver, is_signed: bool
    ) -> None:
        competition = await open_competition(office)
        application, path = await competition.apply("600000.00"), f"/payments/{competition.provider}/statement"
        await competition.finish(await competition.rank({application: (15, 15, 15)}))
        if is_signed:
            await competition.sign_contract(application)
        await catch_up(office)
        for year, amount, available in ((2027, "1", "1.00"), (2026, "500000", "-100000.00"), (2026, "600000", "0.00")):
            budget = f"/budgets/{competition.provider}/{year}"
            assert (await office.put(HEAD, budget, amount=amount)).is_success
            assert (await office.get_json(HEAD, budget))["available"] == available
        statement = await read(office, f"{path}?year=2026")
        assert select_sums(statement["total"]) == {"committed": 600_000, "sent" if is_signed else "due": 600_000}
        assert (statement["available"], statement["unbudgeted"]) == ("0.00", "0.00")


class TestErasure:
    async def erase(self, district: District, person: UUID, *, forget_entries: bool = False) -> None:
        """With `forget_entries`, the journal has no rows, as when the erasure preceded it."""
        office = district.office
        await catch_up(office)
        await office.vault.delete_key(person)
        if forget_entries:
            await get_journal(office.node).rebuild()
        await office.deliver_event("intake", str(person), ApplicantErased(happened_at=office.clock.at))

    async def test_entries_name_nobody_between_the_keys_deletion_and_its_event(
        self, district: District, treasury: Treasury
    ) -> None:
        grant = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        await catch_up(district.office)
        await district.office.vault.delete_key(grant)
        await treasury.report(name_pay_list(district), (1, "paid"))
        assert await list_entries(district, "sent", "sum", "day", "application") == [("1000.00", None, None)]
        await self.erase(district, grant)
        assert await get_total(district) == {"committed": 1000, "sent": 1000}

    async def test_person_erased_before_the_journal_leaves_the_budgets_net_sum(self, district: District) -> None:
        await self.erase(district, await create_debt(district, sum="200"), forget_entries=True)
        [line] = (await get_statement(district))["benefits"]
        assert (line["benefit"], select_sums(line)) == ("_unknown", {"committed": 100, "sent": 100})

    async def test_listed_person_erased_before_the_journal_stays_unpaid(self, district: District) -> None:
        await district.record_circumstance(1, "2016-04-01")
        listed = await district.create_approved_list([0, 1])
        await district.pay_approved_list(listed)
        await catch_up(district.office)
        query = "select payee from views.journal where application = $1 and payee is not null"
        await self.erase(district, await district.office.store.pool.fetchval(query, listed), forget_entries=True)
        assert await get_total(district) == {"committed": EACH_ON_LIST, "sent": EACH_ON_LIST}

    async def test_listed_persons_write_off_is_kept(self, district: District) -> None:
        listed = await district.create_approved_list([0])
        await district.pay_approved_list(listed)
        await district.record_circumstance(0, "2016-04-01")
        await catch_up(district.office)
        query = "select key, payee from views.journal where application = $1 and payee is not null"
        key, payee = await district.office.store.pool.fetchrow(query, listed)
        await send(district, key, "returns", sum="605", reference="PP-21")
        await send(district, key, "write-offs", reason="-")
        await self.erase(district, payee)
        settled = {"repaid": 605, "written_off": 10_000}
        assert await get_total(district) == {"committed": EACH_ON_LIST, "sent": EACH_ON_LIST, **settled}

    async def test_repayment_just_before_an_erasure_is_kept(self, district: District) -> None:
        office, grant = district.office, await create_debt(district, sum="150")
        await catch_up(office)
        async with pause_journal(office):
            await send(district, grant, "returns", sum="50", reference="PP-8")
            await office.vault.delete_key(grant)
        await self.erase(district, grant)
        assert await get_total(district) == {"committed": 300, "sent": 300, "repaid": 200}


@asynccontextmanager
async def pause_journal(office: CommissionDriver) -> AsyncIterator[None]:
    await cancel_and_wait(*(task for task in asyncio.all_tasks() if task.get_name() == "view:journal"))
    try:
        yield
    finally:
        office.node._tasks.append(asyncio.create_task(get_journal(office.node).run(), name="view:journal"))


class TestStatement:
    async def test_entries_are_paged_within_a_benefit_and_a_month(self, district: District) -> None:
        for person, count in enumerate(("1", "2", "3")):
            await district.create_grant(person, "once", count=count)
        await district.create_grant(3, "monthly", count="4")
        district.set_date(5, 5)
        await district.create_grant(4, "once", count="5")
        query = f"procedure={district.code}-first/help&benefit=once&month={APRIL}&limit=2"
        first = await read(district.office, path := f"{district.payments_path}/statement/entries?{query}")
        second = await read(district.office, f"{path}&cursor={first['next']}")
        assert [entry["sum"] for entry in first["items"] + second["items"]] == ["1.00", "2.00", "3.00"]
        assert (second["total"], second["next"]) == ("6.00", None)

    async def test_filter_by_benefit_needs_its_procedure(self, district: District) -> None:
        path = f"{district.payments_path}/statement/entries?benefit=once"
        assert await district.office.get_refused(HEAD, path) == "invalid-input"

    async def test_benefit_report_has_the_statements_sums(self, district: District) -> None:
        await create_debt(district, sum="150")
        await catch_up(district.office)
        path = f"/benefit-report?provider={district.code}"
        [line] = (await district.office.get_ok(HEAD, path)).json()["lines"]
        assert [line[name] for name in ("committed", "paid_out", "repaid")] == ["300.00", "300.00", "150.00"]
        earlier = (await district.office.get_ok(HEAD, f"{path}&to=2015-02-03")).json()
        assert (earlier["lines"], earlier["last_day"]) == ([], "2015-02-28")

    async def test_reading_names_is_logged(self, district: District) -> None:
        grant = await district.create_grant(0, "once", count="1")
        await list_entries(district, "due")
        routes = await district.office.store.pool.fetch("select route from openings where subject = $1", str(grant))
        assert [row["route"].rpartition("}/")[2] for row in routes] == ["statement/entries"]

    async def test_workbook_has_the_totals_and_keeps_a_reference_as_text(self, district: District) -> None:
        await create_debt(district, sum="150", reference="=1+1")
        await catch_up(district.office)
        content = (await district.office.get_ok(HEAD, f"{district.payments_path}/statement.xlsx")).content
        entries, benefits, months = load_workbook(BytesIO(content)).worksheets
        assert [cell.data_type for row in entries for cell in row if cell.value == "=1+1"] == ["s"]
        assert sorted(row[2] for row in [*entries.values][1:]) == [-600, 150, 200, 300, 900, 1_000_000]
        for sheet in (benefits, months):
            assert ("Барлығы", 0, 300, 300, 0, 0, 0, 50, 150, 0) in sheet.values

    async def test_statement_says_when_it_is_behind(self, district: District, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr("services.commission.payments.journal.api.MAX_WAIT_SECONDS", 0)
        async with pause_journal(district.office):
            await district.create_grant(0, "once", count="1")
            response = await district.office.get_ok(HEAD, f"{district.payments_path}/statement")
        assert (response.headers["Reglament-Behind"], response.json()["is_behind"]) == ("true", True)

    async def test_failing_case_blocks_no_other_and_can_be_retried(self, district: District) -> None:
        office, broken, post_chain = district.office, await district.create_application(0), fold._post_chain
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(fold, "_post_chain", lambda sources, one: post_chain(one != str(broken) and sources, one))
            await office.post_ok(HEAD, f"/determinations/{broken}/grant", what="once", count="1")
            await district.create_grant(1, "once", count="2")
            statement = await get_statement(district)
            assert (statement["total"]["due"], statement["is_behind"]) == ("2.00", True)
            assert [subject for subject, _ in await verify(office)] == [f"journal/{broken}"]
        await office.post_ok(OPERATOR, f"/parked/journal/{broken}/retry")
        statement = await get_statement(district)
        assert (statement["total"]["due"], statement["is_behind"]) == ("3.00", False)


class TestVerification:
    @pytest.mark.parametrize("kind", ["committed", "sent"])
    async def test_difference_of_one_tiyn_is_found(self, district: District, kind: str) -> None:
        office, grant = district.office, await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        await catch_up(office)
        change = "update views.journal set sum = sum + $3 where application = $1 and kind = $2"
        await office.store.pool.execute(change, grant, kind, Decimal("0.01"))
        found = await verify(office)
        await office.store.pool.execute(change, grant, kind, Decimal("-0.01"))
        year, order = f"{district.code}/2016", f"/api/commission/v1{name_pay_list(district)}"
        others = {
            "committed": [
                (str(grant), "the entries do not match the register's sum"),
                (year, "the entries do not match the budget's `reserved`"),
            ],
            "sent": [(order, "the entries do not match the payment order")],
        }
        assert set(found) == {
            (f"journal/{grant}", "the read model does not match its events"),
            (year, "the totals do not match the entries"),
            *others[kind],
        }

    async def find_register_differences(self, district: District, key: UUID, where: str) -> list[str]:
        """Return the cases that differ from the register while the selected entry is one tiyn higher."""
        await catch_up(office := district.office)
        change = f"""update views.journal set sum = sum + $2 where id = (select id from views.journal
          where application = $1 and {where} order by position limit 1)"""
        assert await office.store.pool.execute(change, key, Decimal("0.01")) == "UPDATE 1"
        found = await verify(office)
        await office.store.pool.execute(change, key, Decimal("-0.01"))
        return [subject for subject, what in found if "register" in what]

    async def test_list_is_compared_with_the_register_without_its_duplicates(self, district: District) -> None:
        await district.create_approved_list([2])
        listed = await district.propose_list([0, 1], [2], [3])
        await district.office.post_ok(HEAD, f"/determinations/{listed}/grant")
        await wait_for_last_batch(district.office, listed, "PeopleGranted")
        await district.pay_approved_list(listed)
        assert await self.find_register_differences(district, listed, "kind = 'committed'") == [str(listed)]

    async def test_stopped_benefit_is_compared_as_it_was_granted(self, district: District) -> None:
        grant = await create_debt(district, sum="150")
        assert await self.find_register_differences(district, grant, "kind = 'committed'") == [str(grant)]

    async def test_resumed_benefit_commits_the_registers_sum_again(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        await send(district, grant, "stop", ground="moved-away", since=APRIL)
        await send(district, grant, "resumption", ground="moved-away", reason="-")
        assert await self.find_register_differences(district, grant, "sum < 0") == [str(grant)]

    async def test_refunded_repayment_that_is_cancelled_raises_no_alarm(self, district: District) -> None:
        grant = await district.create_grant(0, "once", count="1000")
        await district.issue_pay_list()
        await send(district, grant, "returns", sum="50", reference="17", surplus_confirmed=True)
        await district.issue_pay_list()
        await send(district, grant, "returns/undone", reason="-")
        await catch_up(district.office)
        assert await verify(district.office) == []
        assert await self.find_register_differences(district, grant, "kind = 'committed'") == [str(grant)]

    async def test_revoked_benefit_has_nothing_due(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        await revoke(district.office, grant)
        assert await self.find_register_differences(district, grant, "sum < 0") == [str(grant)]

    async def test_unread_events_raise_no_alarm(self, district: District) -> None:
        office, grant = district.office, await district.create_grant(0, "monthly", count="100")
        await catch_up(office)
        async with pause_journal(office):
            await district.issue_pay_list()
            district.set_date(6, 5)
            await send(district, grant, "stop", ground="moved-away", since="2016-05-10")
            await district.create_grant(1, "once", count="1")
            assert await verify(office, after="0 ") == []

    async def test_rebuild_gives_the_same_entries(self, district: District) -> None:
        await create_debt(district, sum="150")
        await catch_up(office := district.office)
        query = "select * from views.journal where provider = $1 order by id"
        before = [*map(tuple, await office.store.pool.fetch(query, district.code))]
        assert (await office.post(OPERATOR, "/views/journal/rebuild")).is_success
        assert [*map(tuple, await office.store.pool.fetch(query, district.code))] == before
