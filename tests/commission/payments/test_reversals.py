"""A return names its payment, a repayment has a day and a reference, and a mistake in either can be undone.

The district's applications arrive on 11 April 2016 and are first decided on the 20th.
"""

from typing import Any
from uuid import UUID

import pytest

from reglament.demo.environment import make_fictional_iban
from services.commission.benefits.entitlement import four_eyes
from services.commission.payments.payment.domain import IssuedPayList, PayListLine
from services.notification.cabinet.payments import list_benefit_payments
from services.notification.received.schemas import build_benefit_response_for_applicant
from shared.case.events import CaseEvent
from shared.case.money.payment_status import calculate_payment_status, describe_debt, get_granted_benefit
from shared.contracts.commission import GrantStopped
from shared.contracts.money import BenefitEvent, RepaymentCancelled, ShareChanged
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import IINS, District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import BENEFITS, get_entitlement, load_current_case, replace_grant
from tests.commission.treasury import PAID_BY_TREASURY, Treasury, name_pay_list

APRIL = "2016-04-01"


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office).set_up()
    await district.publish_edition(False, what=BENEFITS, once_a_year=None)
    return district


@pytest.fixture
def treasury(district: District) -> Treasury:
    return Treasury(district.office, (f"{district.code}-first/help",))


@pytest.fixture
async def paid(district: District) -> UUID:
    """A one-time sum of 1,000 that was sent on the first pay list."""
    application = await district.create_grant(0, "once", count="1000")
    await district.issue_pay_list()
    return application


async def send(district: District, application: UUID | str, command: str, **fields: Any) -> str | None:
    """Send a command on an entitlement, and return the error code if it is refused."""
    response = await district.office.post(EXECUTOR, f"/entitlements/{application}/{command}", **fields)
    return None if response.is_success else str(response.json()["code"])


async def record_return(district: District, application: UUID, **fields: Any) -> str | None:
    return await send(district, application, "sent-back", month=APRIL, reason="-", **fields)


async def undo_return(district: District, application: UUID | str, payment: int = 1) -> str | None:
    return await send(district, application, "sent-back/undone", payment=payment, reason="-")


async def pay_again(district: District, application: UUID | str) -> list[tuple[int, str]]:
    await district.office.put(EXECUTOR, f"/entitlements/{application}/account", iban=make_fictional_iban(IINS[0]))
    return await district.issue_pay_list()


async def get_offers(district: District, application: UUID) -> dict[str, Any]:
    offers = await district.office.get_json(EXECUTOR, f"/entitlements/{application}/commands")
    return {offer["name"]: offer for offer in offers}


async def list_tasks(district: District) -> list[str]:
    overview = await district.office.get_json(EXECUTOR, district.payments_path)
    return [task["entitlement"] for task in overview["contradicted"]]


async def read_cabinet(district: District, application: UUID) -> tuple[str, str, str]:
    """Return what the cabinet shows as overpaid, repaid and owed, which must be what officials see."""
    case, shown = await load_current_case(district, application), await get_entitlement(district, application)
    gives = get_granted_benefit(case)
    assert gives
    received = build_benefit_response_for_applicant(case, gives, "en")
    debt = received.overpaid, received.returned, received.owed
    assert (*debt, received.held) == (shown["overpaid"], shown["returned"], shown["owed"], shown["held"])
    return debt


async def confirm_requests(district: District) -> None:
    for path in await get_waiting_paths(district):
        await district.office.get_json(HEAD, path)
        await district.office.post_ok(HEAD, f"{path}/approval", reference="17")


class TestReturnNamesItsPayment:
    async def test_return_that_could_mean_two_payments_is_refused(self, district: District, paid: UUID) -> None:
        await record_return(district, paid)
        await pay_again(district, paid)
        assert await record_return(district, paid) == "returned-payment-unclear"
        assert await record_return(district, paid, payment=1) == "return-already-recorded"
        form = (await get_offers(district, paid))["record-sent-back"]["form"]
        [choice] = form["properties"]["payment"]["oneOf"]  # both were sent on one day
        assert await record_return(district, paid, payment=choice["const"]) is None

    async def test_repeated_return_does_not_name_the_payment_that_replaced_it(
        self, district: District, paid: UUID
    ) -> None:
        """The bank sends the money two days after its record and returns it at once. It is sent again on that day."""
        district.set_date(4, 22)
        assert await record_return(district, paid, sent_on="2016-04-22") is None
        await pay_again(district, paid)
        assert await record_return(district, paid, sent_on="2016-04-22") == "returned-payment-unclear"
        form = (await get_offers(district, paid))["record-sent-back"]["form"]
        [choice] = form["properties"]["payment"]["oneOf"]
        assert await record_return(district, paid, payment=choice["const"]) is None

    async def test_return_with_impossible_days_is_refused(self, district: District, paid: UUID) -> None:
        await record_return(district, paid)
        district.set_date(4, 22)
        await pay_again(district, paid)
        district.set_date(4, 29)
        for fields, code in (
            ({"sent_on": "2017-04-20"}, "sending-date-too-late"),
            ({"sent_on": "2016-04-22", "on": "2016-04-20"}, "sending-date-too-late"),
            ({"sent_on": "2016-04-20", "payment": 2}, "sending-date-of-other-payment"),
            ({"payment": 2, "on": "2016-04-21"}, "bank-date-before-payment"),
            ({"payment": 3}, "unknown-payment-of-month"),
            ({"payment": 2, "sent_on": "2016-04-23", "on": "2016-04-23"}, None),
        ):
            assert await record_return(district, paid, **fields) == code

    async def test_repeated_return_keeps_its_code_but_names_the_cause(self, district: District, paid: UUID) -> None:
        await record_return(district, paid)
        path = f"/entitlements/{paid}/sent-back"
        repeated, unpaid = [
            (await district.office.post(EXECUTOR, path, month=month, reason="-")).json()
            for month in (APRIL, "2016-05-01")
        ]
        assert repeated["code"] == unpaid["code"] == "never-paid"
        assert repeated["title"] != unpaid["title"]

    async def test_invisible_reason_undoes_no_return(self, district: District, paid: UUID) -> None:
        await record_return(district, paid)
        assert await send(district, paid, "sent-back/undone", payment=1, reason="\u200b") is not None

    async def test_old_return_cannot_be_repeated_in_the_successor(self, district: District) -> None:
        old = await district.create_grant(0, "monthly", count="100")
        await district.issue_pay_list()
        await record_return(district, old, sent_on="2016-04-20")
        new = await replace_grant(district, old, "monthly", count="200")
        await pay_again(district, new)
        assert await record_return(district, new) == "returned-payment-unclear"
        assert await record_return(district, new, sent_on="2016-04-20") == "returned-payment-unclear"
        assert "payment" in (await get_offers(district, new))["record-sent-back"]["form"]["properties"]

    async def test_line_of_an_earlier_release_finds_its_payment(
        self, district: District, treasury: Treasury, paid: UUID, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        def issue_without_ordinals(
            provider: str, number: int, lines: tuple[PayListLine, ...], **_: bool
        ) -> IssuedPayList:
            lines = tuple(line.model_copy(update={"payment": None}) for line in lines)
            return IssuedPayList(provider, number, lines, can_be_taken=False)

        issue_without_ordinals.create_id = IssuedPayList.create_id  # type: ignore[attr-defined]
        monkeypatch.setattr("services.commission.payments.payment.pay_list_draft.IssuedPayList", issue_without_ordinals)
        await record_return(district, paid)
        await pay_again(district, paid)
        assert await treasury.read(name_pay_list(district, 2))
        assert await district.read_paid_sums(f"{district.payments_path}/pay-lists/2")
        assert await treasury.report(name_pay_list(district, 2), (1, "returned")) == []
        payments = (await get_entitlement(district, paid))["payments"]
        assert [(payment["number"], payment["returned"]) for payment in payments] == [(1, [APRIL]), (2, [APRIL])]


class TestMistakenReturn:
    async def test_undoing_restores_the_payment_and_the_account(self, district: District, treasury: Treasury) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        await district.issue_pay_list()
        await treasury.report(name_pay_list(district), (1, "paid"))
        before = await get_entitlement(district, grant), list_benefit_payments(await load_current_case(district, grant))
        await record_return(district, grant)
        await hold_requests(district)
        assert await undo_return(district, grant) is None
        assert (await get_entitlement(district, grant))["held"] == "returned"
        await confirm_requests(district)
        await hold_requests(district, on=False)
        after = await get_entitlement(district, grant), list_benefit_payments(await load_current_case(district, grant))
        assert (after, await read_cabinet(district, grant)) == (before, ("0.00",) * 3)
        assert await undo_return(district, grant) == "no-return-to-cancel"
        district.set_date(5, 5)
        assert await district.issue_pay_list() == [(0, "100.00")]

    async def test_second_payment_is_owed(self, district: District, treasury: Treasury, paid: UUID) -> None:
        await record_return(district, paid)
        await pay_again(district, paid)
        await district.set_budget("1999.99")
        assert (await get_offers(district, paid))["undo-sent-back"]["blocked"]
        assert await undo_return(district, paid) == "budget-spent"
        await district.set_budget("2000.00")
        assert await undo_return(district, paid) is None
        assert await district.get_reserved_and_owed() == ("2000.00", "1000.00")
        lines = [line for number in (1, 2) for line in await treasury.read(name_pay_list(district, number))]
        assert [line.get("stopped") for line in lines] == [None, True]
        assert await send(district, paid, "returns", sum="1000", reference="PP-21") is None
        assert await district.get_reserved_and_owed() == ("1000.00", "0.00")
        assert await read_cabinet(district, paid) == ("1000.00", "1000.00", "0.00")

    async def test_stopped_month_that_another_grant_has_paid_is_owed(self, district: District) -> None:
        """The second grant pays 100 a month from April to December."""
        stopped = await district.create_grant(0, "monthly", count="100")
        await district.issue_pay_list()
        await send(district, stopped, "stop", ground="moved-away", since="2016-04-15")
        await record_return(district, stopped)
        assert await pay_again(district, await district.create_grant(0, "monthly", count="100")) == [(0, "100.00")]
        assert await undo_return(district, stopped) is None
        assert await district.get_reserved_and_owed() == ("1000.00", "100.00")
        assert await send(district, stopped, "resumption", ground="moved-away", reason="-") == "months-given-anew"

    async def test_undoing_unblocks_the_successor(self, district: District, paid: UUID) -> None:
        await replace_grant(district, paid, "once", count="1500")
        await record_return(district, paid)
        await undo_return(district, paid)
        assert await district.issue_pay_list() == [(0, "500.00")]

    async def test_sum_paid_before_a_death_is_not_owed_afterwards(self, district: District, paid: UUID) -> None:
        district.set_date(5, 5)
        await district.record_circumstance(0, "2016-04-25")
        await record_return(district, paid)
        await undo_return(district, paid)
        assert await district.get_reserved_and_owed() == ("1000.00", "0.00")

    async def test_return_of_a_listed_person_can_be_undone(self, district: District) -> None:
        listed = await district.create_approved_list([0])
        await district.pay_approved_list(listed)
        share = await district.office.post_ok(EXECUTOR, f"/lists/{listed}/sent-back", number=IINS[0], reason="-")
        assert await undo_return(district, share, payment=0) is None
        assert (await district.issue_pay_list(), await district.get_reserved_and_owed()) == ([], ("10605.00", "0.00"))
        work = await district.office.node.begin_unit_of_work()
        rows = [row for row in await work.load_events(f"{listed}:1") if row.type == ShareChanged.name()]
        movements = [work.parse_event(ShareChanged, row).movement for row in rows]
        assert [(moved.kind, moved.sum) for moved in movements if moved] == [("return-cancelled", "10605.00")]


class TestTreasuryContradictsReturn:
    async def test_nothing_is_sent_until_the_return_is_undone(
        self, district: District, treasury: Treasury, paid: UUID
    ) -> None:
        await record_return(district, paid)
        assert await treasury.report(name_pay_list(district), (1, "paid")) == []
        assert await list_tasks(district) == [str(paid)]
        await district.office.put(EXECUTOR, f"/entitlements/{paid}/cash")
        await district.office.wait_until_processed()
        for path in (f"{district.payments_path}/pay-lists", f"/entitlements/{paid}/payments"):
            assert await district.office.post_refused(EXECUTOR, path) == "payment-awaits-check-of-return"
        await undo_return(district, paid)
        [payment] = list_benefit_payments(await load_current_case(district, paid))
        assert (payment["paid_on"], await list_tasks(district)) == ("2016-04-20", [])

    async def test_confirmed_return_is_sent_again(self, district: District, treasury: Treasury, paid: UUID) -> None:
        await record_return(district, paid)
        assert (
            await send(district, paid, "sent-back/confirmation", payment=1, reference="7") == "return-not-contradicted"
        )
        await treasury.report(name_pay_list(district), (1, "paid"))
        assert "confirm-sent-back" in await get_offers(district, paid)
        await hold_requests(district)
        assert await send(district, paid, "sent-back/confirmation", payment=1, reference="7") is None
        assert await list_tasks(district) == [str(paid)]
        await confirm_requests(district)
        await hold_requests(district, on=False)
        assert (await list_tasks(district), await pay_again(district, paid)) == ([], [(0, "1000.00")])

    async def test_treasurys_own_return_stands_until_an_executor_undoes_it(
        self, district: District, treasury: Treasury, paid: UUID
    ) -> None:
        order = name_pay_list(district)
        assert await treasury.report(order, (1, "returned")) == []
        assert await treasury.report(order, (1, "paid")) == [("payment-already-returned", "/lines/0/outcome")]
        await undo_return(district, paid)
        assert await treasury.report(order, (1, "paid")) == []
        assert await list_tasks(district) == []

    async def test_queued_return_is_outdated_by_a_later_report_on_its_payment(
        self, district: District, treasury: Treasury
    ) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        await district.issue_pay_list()
        district.set_date(5, 5)
        await district.issue_pay_list()
        await hold_requests(district)
        await record_return(district, grant)
        await treasury.report(name_pay_list(district, 1), (1, "paid"))
        [path] = await get_waiting_paths(district)
        assert await district.office.post_refused(HEAD, f"{path}/approval", reference="17") == "confirmation-outdated"
        await record_return(district, grant)
        await treasury.report(name_pay_list(district, 2), (1, "paid"))
        await confirm_requests(district)
        assert (await get_entitlement(district, grant))["held"] == "returned"

    async def test_treasury_can_insist_on_an_overruled_report(
        self, district: District, treasury: Treasury, paid: UUID
    ) -> None:
        order = name_pay_list(district)
        await treasury.report(order, (1, "paid"))
        await record_return(district, paid)
        for reference, tasks in (("TR-1", []), ("TR-2", [str(paid)])):
            await treasury.report(order, (1, "paid"), reference=reference)
            assert await list_tasks(district) == tasks
        await treasury.report(order, (1, "returned"))
        await undo_return(district, paid)
        for reference, returned in (("TR-1", []), ("TR-2", [APRIL])):
            assert await treasury.report(order, (1, "returned"), reference=reference) == []
            assert (await get_entitlement(district, paid))["payments"][0]["returned"] == returned
        review = await district.office.get_json(HEAD, f"{district.payments_path}/review")
        assert [finding["entitlement"] for finding in review["undone_returns"]] == [str(paid)]


async def test_banks_tables_mark_the_rows_that_must_no_longer_be_paid(district: District) -> None:
    grants = [await district.create_grant(person, "once", count="1000") for person in range(3)]
    await district.issue_pay_list()
    listed = await district.create_approved_list([0, 1, 2])
    await district.pay_approved_list(listed)
    await district.record_circumstance(0, "2016-04-15")
    await record_return(district, grants[1])
    await district.office.post_ok(EXECUTOR, f"/lists/{listed}/sent-back", number=IINS[1], reason="-")
    for path in (f"{district.payments_path}/pay-lists/1", f"/lists/{listed}/pay-list.xlsx"):
        assert {IINS.index(row[1]): row[8] for row in await district.read_table_rows(path)} == {
            0: "ТӨЛЕМЕҢІЗ: төлем тоқтатылған не азайтылған",
            1: "ТӨЛЕМЕҢІЗ: қайтарылғаны жазылған",
            2: None,
        }
        assert [IINS.index(row[1]) for row in await district.read_table_rows(path) if row[4]] == [2]


async def test_banks_tables_mark_the_transfers_that_a_treasury_has_read(district: District) -> None:
    await district.create_grant(0, "once", count="1000")
    first = Treasury(district.office, (f"{district.code}-first/help",))
    district.act = "second"
    await district.create_grant(1, "once", count="1000")
    await district.issue_pay_list()
    district.unbanked.add(1)
    listed = await district.create_approved_list([0, 1])
    await district.pay_approved_list(listed, unbanked="cash")
    of_list = Treasury(district.office, ((await district.office.load_case(listed)).registered.procedure,))
    for treasury, order, table in (
        (first, name_pay_list(district), f"{district.payments_path}/pay-lists/1"),
        (of_list, f"/orders/lists/{listed}", f"/lists/{listed}/pay-list.xlsx"),
    ):
        assert len(await district.read_paid_sums(table)) == 2
        assert await treasury.read(order) == await treasury.read(order) != []
        rows = {IINS.index(row[1]): row for row in await district.read_table_rows(table)}
        assert (rows[0][4], rows[0][8]) == (None, PAID_BY_TREASURY)
        assert rows[1][4], "another procedure's line and cash are still the accountant's"


class TestRepayments:
    @pytest.fixture
    async def owing(self, district: District, paid: UUID) -> UUID:
        await district.record_circumstance(0, "2016-04-15")
        return paid

    async def test_equal_instalments_both_count_while_they_wait(self, district: District, owing: UUID) -> None:
        await hold_requests(district)
        with pytest.MonkeyPatch.context() as patch:  # An earlier release took a repayment without a reference.
            pin = four_eyes._pin_command

            async def pin_without_reference(*args: Any) -> Any:
                return (await pin(*args)).model_copy(update={"reference": None})

            patch.setattr(four_eyes, "_pin_command", pin_without_reference)
            assert await send(district, owing, "returns", sum="200", reference="A") is None
        district.set_date(4, 27)
        assert await send(district, owing, "returns", sum="200", reference="A") is None
        unnamed = await district.office.post(EXECUTOR, f"/entitlements/{owing}/returns", sum="200")
        assert [error["pointer"] for error in unnamed.json()["errors"]] == ["/reference"]
        assert await send(district, owing, "returns", sum="200", reference="B") is None
        district.set_date(4, 29)
        await confirm_requests(district)
        repayments = (await get_entitlement(district, owing))["repayments"]
        assert [(r["on"], r["reference"]) for r in repayments] == [
            ("2016-04-20", None),
            ("2016-04-27", "A"),
            ("2016-04-27", "B"),
        ]

    async def test_repayment_is_recorded_once_and_never_ahead(self, district: District, owing: UUID) -> None:
        paper = {"sum": "200", "on": "2016-04-20", "reference": "A"}
        assert await send(district, owing, "returns", **paper | {"on": "2016-04-21"}) == "bank-date-in-future"
        assert [await send(district, owing, "returns", **paper) for _ in range(2)] == [
            None,
            "repayment-already-recorded",
        ]
        assert (
            await send(district, owing, "returns", **paper | {"reference": "A\u200b"}) == "repayment-already-recorded"
        )

    async def test_impossible_repayment_is_refused(self, district: District, owing: UUID) -> None:
        assert (
            await send(district, owing, "returns", sum="1", reference="PP-22", on="2016-04-19")
            == "bank-date-before-payment"
        )
        assert (await get_offers(district, owing))["record-return"]["form"]["properties"]["reference"]["send_blank"]
        response = await district.office.post(EXECUTOR, f"/entitlements/{owing}/returns", sum="-1", reference="\u200b")
        assert [error["pointer"] for error in response.json()["errors"]] == ["/sum", "/reference"]
        assert not any(words in response.text for words in ("smallest", "Наименьшее", "Ең кіші"))

    async def test_cancelled_repayment_is_no_new_stop(self, district: District, owing: UUID) -> None:
        for amount in ("200", "300"):
            await send(district, owing, "returns", sum=amount, reference="PP-23")
        assert "repayment" in (await get_offers(district, owing))["take-return-back"]["form"]["required"]
        assert await send(district, owing, "returns/undone", reason="-", repayment=1) is None
        assert await send(district, owing, "returns/undone", reason="-", repayment=1) == "unknown-repayment"
        names = [event.name for event in (await load_current_case(district, owing)).events.values()]
        assert (names.count("GrantStopped"), names.count("RepaymentCancelled")) == (1, 1)
        assert await read_cabinet(district, owing) == ("1000.00", "300.00", "700.00")

    async def test_stopped_line_is_cleared_by_its_return(
        self, district: District, treasury: Treasury, owing: UUID
    ) -> None:
        [line] = await treasury.read(name_pay_list(district))
        assert line["stopped"]
        await treasury.report(name_pay_list(district), (1, "returned"))
        assert await district.get_reserved_and_owed() == ("0.00", "0.00")


async def assert_earlier_release_gives_same_standing(district: District, application: UUID) -> None:
    """Replay the case's events as an earlier release wrote them: without a standing, and a cancellation as a stop."""
    case, events = await load_current_case(district, application), []
    for event in case.events.values():
        body, stop = event.body, case.get_latest_event(GrantStopped)
        if isinstance(body, RepaymentCancelled) and body.standing and stop:
            body = stop.model_copy(update={"owed": body.standing.owed})
        if isinstance(body, BenefitEvent):
            body = body.model_copy(update={"standing": None})
        events.append(CaseEvent(event.id, event.source, event.version, body.name(), body))
    gives = get_granted_benefit(case)
    assert gives
    replayed = calculate_payment_status(case.copy_with_events(events), gives)
    published = calculate_payment_status(case, gives)
    assert replayed == published.model_copy(update={"overpaid": None, "kept": None})  # They are null by contract.
    assert describe_debt(replayed) == describe_debt(published)


class TestStanding:
    async def test_spared_payment_is_neither_overpaid_nor_repaid(self, district: District, paid: UUID) -> None:
        new = await replace_grant(district, paid, "once", count="1500")
        await district.issue_pay_list()
        district.set_date(5, 20)
        await record_return(district, paid)
        await district.record_circumstance(0, "2016-05-02")
        assert await read_cabinet(district, new) == ("0.00", "0.00", "0.00")
        for application in (paid, new):
            await assert_earlier_release_gives_same_standing(district, application)

    async def test_events_of_an_earlier_release_give_the_same_standing(self, district: District) -> None:
        grant = await district.create_grant(0, "monthly", count="100")
        district.set_date(6, 5)
        await district.issue_pay_list()
        for command, fields in (
            ("sent-back", {"month": APRIL, "reason": "-"}),
            ("stop", {"ground": "moved-away", "since": "2016-05-10"}),
            ("returns", {"sum": "150", "reference": "PP-1"}),
            ("returns/undone", {"reason": "-"}),
            ("resumption", {"ground": "moved-away", "reason": "-"}),
        ):
            assert await send(district, grant, command, **fields) is None
            await assert_earlier_release_gives_same_standing(district, grant)
