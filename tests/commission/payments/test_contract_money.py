"""A contract's money has the same safeguards as a benefit's."""

from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

import pytest

from services.notification.cabinet.messages import build_applicant_messages
from services.notification.cabinet.payments import describe_grant_payment
from shared.case.disputes.complaints import is_benefit_resumption_awaited, list_complaints
from shared.case.money.payment_orders import find_contract_task
from shared.contracts.counter_scope import CounterScope
from shared.identity.roles import AccountRoleGrant
from tests.commission.calculated import require_journal_to_agree
from tests.commission.competitions import JURY
from tests.commission.contracts import OTHER_IBAN, Grant, win_grant
from tests.commission.district import District
from tests.commission.office import ASEL, CLERK, EXECUTOR, FARIDA, HEAD, CommissionDriver
from tests.commission.revocations import quash_revocation, revoke
from tests.commission.treasury import IBAN

SUM, ZERO = "600000.00", "0.00"


@pytest.fixture
async def grant(office: CommissionDriver) -> Grant:
    return await win_grant(office)


@pytest.fixture
async def signed(grant: Grant) -> Grant:
    await grant.sign()
    return grant


async def list_messages(grant: Grant) -> list[str]:
    return [m["template"] for m in build_applicant_messages(await grant.office.load_case(grant.application))]


class TestAccount:
    async def test_clerks_account_waits_for_a_second_official(self, office: CommissionDriver) -> None:
        grant = await win_grant(office, "paper")
        await grant.hold_requests()
        digest, requisites = await office.get_contract_digest(grant.application), {"applicant": {"account": OTHER_IBAN}}
        assert (await office.put(CLERK, f"{grant.path}/requisites", requisites=requisites)).is_success
        assert await office.get_contract_digest(grant.application) == digest
        assert [one["unconfirmed"] for one in await office.get_json(HEAD, "/payments")] == [1]

        assert (await grant.confirm())[-2:] == [IBAN, OTHER_IBAN]
        assert await office.get_contract_digest(grant.application) != digest
        await grant.sign()
        assert await grant.read_order() == (OTHER_IBAN, True)
        [finding] = (await office.get_json(HEAD, f"{grant.payments_path}/review"))["changed_accounts"]
        assert [(c["was"], c["now"], bool(c["confirmed_by"])) for c in finding["changes"]] == [(IBAN, OTHER_IBAN, True)]
        assert "account-changed" in await list_messages(grant)

    async def test_account_from_a_counters_password_waits_for_somebody_who_is_no_clerk(self, grant: Grant) -> None:
        office, provider = grant.office, grant.competition.provider
        await grant.hold_requests()
        office.counter_scopes[grant.application] = CounterScope(offices=(provider,), key=uuid4())
        office.grants[CLERK] = tuple(AccountRoleGrant(role=r, provider=provider) for r in ("chancellery", "executor"))
        requisites = {"applicant": {"account": OTHER_IBAN}}
        (await office.put(grant.application, f"{grant.path}/requisites", requisites=requisites)).raise_for_status()

        [request] = (await office.get_json(HEAD, f"{grant.payments_path}/confirmations"))["waiting"]
        assert await office.post_refused(CLERK, f"/confirmations/{request['id']}/approval") == "second-official-needed"
        assert (await grant.confirm())[-2:] == [IBAN, OTHER_IBAN]
        await grant.sign()
        assert await grant.read_order() == (OTHER_IBAN, True)

    async def test_clerk_is_told_that_the_missing_account_waits(self, office: CommissionDriver) -> None:
        grant = await win_grant(office, "paper", has_account=False)
        await grant.hold_requests()
        await office.put(CLERK, f"{grant.path}/requisites", requisites={"applicant": {"account": IBAN}})
        commands = {c["name"]: c for c in await office.get_json(CLERK, f"/applications/{grant.application}/commands")}
        entering, signing = commands["complete-contract"], commands["record-signature"]
        assert [line["format"] for line in entering["says"]] == ["pending"]
        assert entering["step"] is None
        assert "растауды күтіп тұр" in signing["blocked"]["title"]

    async def test_corrected_account_is_paid(self, grant: Grant) -> None:
        await grant.give_account(OTHER_IBAN, is_correction=True)
        await grant.sign()
        assert await grant.read_order() == (OTHER_IBAN, True)

    async def test_successor_is_paid_to_the_account_that_the_requisites_replaced(self, grant: Grant) -> None:
        office, competition = grant.office, grant.competition
        await office.put(
            grant.application, f"{grant.path}/requisites", requisites={"applicant": {"account": OTHER_IBAN}}
        )
        successor = Grant(competition, await competition.satisfy_complaint(grant.application))
        await successor.give_account(IBAN)
        await competition.finish(await competition.rank({successor.application: (15, 15, 15)}))
        await successor.sign()
        assert await successor.read_order() == (OTHER_IBAN, True)

    async def test_open_order_keeps_its_account_until_it_is_reported_as_not_paid(self, signed: Grant) -> None:
        await signed.give_account(OTHER_IBAN, is_correction=True)
        assert (await signed.read_order(), await signed.list_tasks()) == ((IBAN, False), ["withheld"])
        assert (await signed.treasury.send("GET", signed.name_order(2))).status_code == 404
        await signed.report("returned")
        assert (await signed.read_order(2), await signed.list_tasks()) == ((OTHER_IBAN, True), [])

    @pytest.mark.parametrize("cause", ["account", "revocation"])
    async def test_withheld_order_stays_a_task_when_its_cause_has_gone(self, signed: Grant, cause: str) -> None:
        if cause == "account":
            await signed.set_account(OTHER_IBAN)
            await signed.set_account(IBAN)
        else:
            await revoke(signed.office, signed.application)
            await quash_revocation(signed.office, signed.application)
        assert (await signed.read_order(), await signed.list_tasks()) == ((IBAN, False), ["withheld"])
        await signed.record("returns", order=1, reason="not sent")
        await signed.set_account(IBAN)
        assert (await signed.read_order(2), await signed.list_tasks()) == ((IBAN, True), [])

    async def test_order_is_listed_until_it_has_an_outcome(self, signed: Grant) -> None:
        async def list_ordered_sums() -> list[str]:
            await signed.office.wait_until_processed()
            found = await signed.office.get_json(EXECUTOR, f"{signed.payments_path}/contracts?ordered=true")
            return [one["sent"] for one in found["items"]]

        assert await list_ordered_sums() == [SUM]
        assert [
            one["ordered_contracts"] for one in await signed.office.get_json(EXECUTOR, "/payments?ordered=true")
        ] == [1]
        await signed.report("returned")
        assert await list_ordered_sums() == []
        await signed.set_account(IBAN)
        assert await list_ordered_sums() == [SUM]
        await signed.report("paid", 2)
        assert await list_ordered_sums() == []

    async def test_returned_grant_is_a_task_until_its_account_is_entered_again(self, signed: Grant) -> None:
        await signed.report("returned")
        assert await signed.list_tasks() == ["due"]
        assert find_contract_task(await signed.office.load_case(signed.application)) == "due"
        assert "set-contract-account" in await signed.list_commands()
        await signed.set_account(IBAN)
        await signed.set_account(IBAN)
        assert [await signed.read_order(number) for number in (1, 2)] == [(IBAN, False), (IBAN, True)]
        assert await signed.get_money("sent", "due", "task") == (SUM, ZERO, None)
        [finding] = (await signed.office.get_json(HEAD, f"{signed.payments_path}/review"))["repeated_payments"]
        assert [payment["sum"] for payment in finding["payments"]] == [SUM, SUM]


class TestRepayments:
    @pytest.fixture
    async def owing(self, signed: Grant) -> Grant:
        signed.office.clock.at += timedelta(days=2)
        await signed.record("payments", order=1)
        await revoke(signed.office, signed.application)
        return signed

    async def test_repayment_cannot_precede_the_payment(self, owing: Grant) -> None:
        yesterday = str(owing.office.clock.at.date() - timedelta(days=1))
        assert await owing.record("repayments", sum="100", on=yesterday) == "contract-entry-date-impossible"

    async def test_only_an_equal_sum_repeats_a_repayment(self, owing: Grant) -> None:
        codes = [await owing.record("repayments", sum=amount) for amount in ("100", "200", "100")]
        assert codes == [None, None, "contract-entry-repeated"]

    async def test_equal_repayment_replaces_the_waiting_one(self, owing: Grant) -> None:
        await owing.hold_requests()
        for amount in ("100", "200", "100"):
            assert await owing.record("repayments", sum=amount) is None
        assert len((await owing.office.get_json(HEAD, f"{owing.payments_path}/confirmations"))["waiting"]) == 2


class TestEntries:
    async def test_payment_that_both_an_official_and_the_treasury_state_counts_once(self, signed: Grant) -> None:
        assert await signed.record("payments", order=1, on="2026-01-01") == "contract-entry-date-impossible"
        assert await signed.record("payments", order=1) is None
        assert await signed.read_order() == (IBAN, False)
        assert await signed.record("payments", order=1, reference="PP-2") == "contract-entry-repeated"
        await signed.report("paid")
        assert await signed.get_money("paid", "task") == (SUM, None)
        assert (await signed.office.get_event_names(signed.application)).count("PaymentConfirmed") == 1
        assert await signed.list_commands() == {
            "record-contract-surplus",
            "record-contract-return",
            "record-voluntary-contract-return",
            "reverse-contract-entry",
        }

    async def test_reversed_payment_is_a_task(self, signed: Grant) -> None:
        await signed.record("payments", order=1)
        assert await signed.record("reversals", entry=1, reason="another case") is None
        assert await signed.record("reversals", entry=1, reason="another case") == "unknown-contract-entry"
        assert (await signed.read_order(), await signed.list_tasks()) == ((IBAN, False), ["withheld"])
        assert describe_grant_payment(await signed.office.load_case(signed.application)) is None

    async def test_old_return_does_not_return_the_new_order(self, signed: Grant) -> None:
        await signed.record("returns", order=1, reason="closed")
        await signed.set_account(OTHER_IBAN)
        await signed.report("paid", 2)
        assert await signed.record("returns", order=1, reason="closed") == "contract-entry-repeated"
        assert await signed.record("payments", order=1) == "contract-order-replaced"
        assert await signed.get_money("paid", "due") == (SUM, ZERO)

    async def test_true_payment_after_a_mistaken_return_withholds_the_new_order(self, signed: Grant) -> None:
        await signed.record("returns", order=1, reason="another case")
        await signed.set_account(IBAN)
        await signed.report("paid")
        assert (await signed.read_order(2), await signed.list_tasks()) == ((IBAN, False), ["conflict"])
        await signed.record("reversals", entry=1, reason="another case")
        await signed.report("paid", 2)
        assert await signed.get_money("paid", "owed", "task") == ("1200000.00", SUM, "owed")
        statement = await signed.office.get_json(HEAD, f"{signed.payments_path}/statement")
        assert (await signed.get_reserved(), statement["unbudgeted"]) == ("1200000.00", ZERO)
        assert await signed.record("repayments", sum="600000.01") == "contract-repayment-exceeds-debt"
        assert await signed.record("repayments", sum=SUM) is None
        assert (await signed.list_tasks(), await signed.get_reserved()) == ([], SUM)

    async def test_surplus_needs_a_document_that_no_other_day_has(self, signed: Grant) -> None:
        await signed.report("paid")
        surplus = {"sum": "100", "surplus_confirmed": True}
        assert await signed.record("repayments", reference="-", **surplus) == "surplus-needs-reference"
        assert await signed.record("repayments", **surplus) is None
        signed.office.clock.at += timedelta(days=1)
        assert await signed.record("repayments", **surplus) == "contract-entry-repeated"

    async def test_surplus_of_a_repayment_is_paid_back(self, signed: Grant) -> None:
        await signed.report("paid")
        await revoke(signed.office, signed.application)
        await signed.hold_requests()
        assert await signed.record("repayments", sum="600100", surplus_confirmed=True) is None
        assert "100.00" in await signed.confirm()
        assert await signed.get_money("owed", "due", "task") == (ZERO, "100.00", "due")
        assert await signed.record("repayments", sum="600100", reference="pp 1") == "contract-entry-repeated"
        messages = build_applicant_messages(await signed.office.load_case(signed.application))
        assert [one["params"]["surplus"] for one in messages if one["template"] == "money-returned"] == ["100"]
        await signed.set_account(IBAN)
        await signed.confirm()
        await signed.office.wait_until_processed()
        assert (await signed.office.get_json(HEAD, signed.payments_path))["ordered_contracts"] == 1
        await signed.report("paid", 2)
        assert await signed.get_money("paid", "repaid", "due", "task") == ("600100.00", "600100.00", ZERO, None)
        assert await signed.get_reserved() == ZERO
        review = await signed.office.get_json(HEAD, f"{signed.payments_path}/review")
        assert review["repeated_payments"] == []
        [finding] = review["surpluses"]
        assert [(one["sum"], one["surplus"]) for one in finding["repayments"]] == [("600100.00", "100.00")]

    @pytest.mark.parametrize("by_official", [True, False])
    async def test_review_lists_a_return_that_an_official_overruled(self, signed: Grant, by_official: bool) -> None:
        await signed.report("returned")
        await (signed.record("payments", order=1) if by_official else signed.report("paid"))
        review = await signed.office.get_json(HEAD, f"{signed.payments_path}/review")
        assert len(review["undone_returns"]) == by_official

    async def test_treasurys_return_of_a_payment_by_hand_sends_nothing_until_an_official_agrees(
        self, signed: Grant
    ) -> None:
        await signed.record("payments", order=1)
        await signed.report("returned")
        assert await signed.get_money("paid", "due", "task") == (SUM, ZERO, "conflict")
        await signed.record("returns", order=1, reason="closed")
        assert await signed.get_money("paid", "due", "task") == (ZERO, SUM, "due")

    async def test_entries_wait_for_a_second_official(self, signed: Grant) -> None:
        await signed.hold_requests()
        for what, fields, before, after in (
            ("payments", {"order": 1}, ZERO, SUM),
            ("returns", {"order": 1, "reason": "closed"}, SUM, ZERO),
            ("reversals", {"entry": 2, "reason": "mistake"}, ZERO, SUM),
        ):
            assert await signed.record(what, **fields) is None
            assert await signed.get_money("paid") == (before,)
            assert "PP-1" in await signed.confirm()
            assert await signed.get_money("paid") == (after,)

    async def test_queued_return_does_not_overrule_a_later_report(self, signed: Grant) -> None:
        office = signed.office
        await signed.hold_requests()
        await signed.record("returns", order=1, reason="closed")
        await signed.report("paid")
        [request] = (await office.get_json(HEAD, f"{signed.payments_path}/confirmations"))["waiting"]
        assert await office.post_refused(HEAD, f"/confirmations/{request['id']}/approval") == "confirmation-outdated"
        await signed.record("returns", order=1, reason="closed")
        await signed.confirm()
        assert await signed.get_money("paid", "due") == (ZERO, SUM)

    async def test_decider_records_no_payment(self, signed: Grant) -> None:
        office = signed.office
        office.grants[ASEL] += office.grants[EXECUTOR]
        body = {"order": 1, "on": "2026-03-16", "reference": "PP-1"}
        assert await office.post_refused(ASEL, f"{signed.path}/payments", **body) == "decider-may-not-pay"
        assert (await office.put(ASEL, f"{signed.path}/account", iban=OTHER_IBAN)).json()[
            "code"
        ] == "decider-may-not-pay"


class TestDebt:
    @pytest.fixture
    async def owing(self, signed: Grant) -> Grant:
        """The grant was paid and revoked, and 100,000 of it was repaid."""
        await signed.report("paid")
        await revoke(signed.office, signed.application)
        await signed.record("repayments", sum="100000")
        return signed

    async def get_posted(self, grant: Grant, *figures: str) -> list[str]:
        await require_journal_to_agree(District(grant.office, grant.competition.provider))
        statement = await grant.office.get_json(HEAD, f"{grant.payments_path}/statement")
        return [statement["total"][figure] for figure in figures]

    async def test_write_off_only_lowers_the_debt(self, owing: Grant) -> None:
        assert await owing.record("write-offs", sum="500000.01", reason="-") == "write-off-exceeds-debt"
        assert await owing.record("write-offs", sum="200000", reason="ruling 7") is None
        assert await self.get_posted(owing, "owed", "written_off") == ["300000.00", "200000.00"]
        assert await owing.get_reserved() == "500000.00"
        assert "debt-written-off" in await list_messages(owing)
        shown = describe_grant_payment(await owing.office.load_case(owing.application)) or {}
        assert (shown["owed"], shown["written_off"]) == ("300000.00", "200000.00")

        await quash_revocation(owing.office, owing.application)
        assert await self.get_posted(owing, "due", "written_off") == ["100000.00", ZERO]
        await revoke(owing.office, owing.application)
        assert await self.get_posted(owing, "owed", "written_off") == ["500000.00", ZERO]

    async def test_decider_writes_nothing_off(self, owing: Grant) -> None:
        office = owing.office
        office.grants[ASEL] += office.grants[EXECUTOR]
        assert await office.post_refused(ASEL, f"{owing.path}/write-offs", reason="-") == "decider-may-not-pay"
        assert await owing.record("write-offs", reason="-") is None

    async def test_confirmed_write_off_of_the_whole_debt_can_be_reversed(self, owing: Grant) -> None:
        await owing.hold_requests()
        await owing.record("write-offs", reason="ruling 7")
        assert "ruling 7" in await owing.confirm()
        assert await owing.record("write-offs", reason="-") == "no-debt-to-write-off"
        await owing.record("reversals", entry=2, reason="another case")
        await owing.confirm()
        assert await self.get_posted(owing, "owed", "written_off") == ["500000.00", ZERO]

    @pytest.mark.parametrize("by_official", [True, False])
    async def test_return_refunds_only_the_repayment(self, owing: Grant, by_official: bool) -> None:
        await owing.record("write-offs", reason="-")
        await (owing.record("returns", order=1, reason="closed") if by_official else owing.report("returned"))
        assert await self.get_posted(owing, "due", "owed", "written_off") == ["100000.00", ZERO, ZERO]
        await owing.set_account(OTHER_IBAN)
        assert await owing.read_order(2) == (OTHER_IBAN, True)
        await owing.report("paid", 2)
        assert await self.get_posted(owing, "paid", "due", "owed") == ["100000.00", ZERO, ZERO]
        assert (await owing.list_tasks(), await owing.get_reserved()) == ([], ZERO)
        await owing.report("returned", 2)
        shown = describe_grant_payment(await owing.office.load_case(owing.application))
        assert (shown["outcome"], shown["sum"]) == ("returned", "100000.00")


async def test_contracts_are_restored_one_by_one(signed: Grant) -> None:
    """The contracts are for 600,000 and 300,000. The executor's task lasts until both are restored."""
    office, competition = signed.office, signed.competition
    successor = Grant(
        competition, await competition.cancel_decision(signed.application, after_complaint=True, amount="900000.00")
    )
    await competition.finish(await competition.rank({successor.application: (15, 15, 15)}))
    await successor.sign()
    await revoke(office, successor.application)
    for one in (signed, successor):
        await one.report("returned")
    await signed.set_budget("700000")
    await signed.hold_requests()
    await quash_revocation(office, successor.application)
    waiting = (await office.get_json(HEAD, f"{signed.payments_path}/confirmations"))["waiting"]
    assert (len(waiting), await signed.get_reserved()) == (2, ZERO)

    await signed.set_budget("900000")
    for one, is_awaited in ((successor, True), (signed, False)):
        [request] = [request for request in waiting if request["application"] == str(one.application)]
        await office.post_ok(EXECUTOR, f"/confirmations/{request['id']}/approval")
        await office.wait_until_processed()
        case = await office.load_case(successor.application)
        won = [complaint for complaint in list_complaints(case) if complaint.about == "revocation"]
        assert is_benefit_resumption_awaited(case, *won) == is_awaited


async def test_payment_of_money_that_was_granted_again_overdraws_the_budgets(signed: Grant) -> None:
    """Two grants of 600,000 exceed the year's 1,000,000 and the call's 700,000."""
    office, competition = signed.office, signed.competition
    await competition.publish(tenge="700000")
    await revoke(office, signed.application)
    await signed.record("returns", order=1, reason="not sent")
    other = await competition.apply("600000.00")
    await competition.finish(await competition.rank({other: (15, 15, 15)}))
    await signed.report("paid")
    budget, call = await office.get_json(HEAD, f"/budgets/{competition.provider}/2026"), await competition.get_call()
    assert (budget["reserved"], budget["left"], call["reserved"]) == ("1200000.00", "-200000.00", "1200000.00")

    await signed.set_budget("1100000")
    await competition.finish(await competition.rank({await competition.satisfy_complaint(other): (15, 15, 15)}))
    assert await signed.record("repayments", sum="50000") is None
    assert (await signed.get_reserved(), (await competition.get_call())["reserved"]) == ("1150000.00", "1150000.00")


async def test_overdrawn_call_shows_what_blocks_its_protocol(signed: Grant) -> None:
    """A second payment of 600,000 and a new winner's 300,000 bring the call of 1,300,000 to 1,500,000."""
    office, competition = signed.office, signed.competition
    await competition.publish(tenge="1300000")
    other = await competition.apply("300000.00")
    sitting = await competition.rank({other: (15, 15, 15)})
    digest = await office.draft_protocol(sitting)
    await office.post_ok(JURY[1], f"/sittings/{sitting}/protocol/signatures", digest=digest)
    await signed.report("returned")
    await signed.set_account(IBAN)
    await signed.report("paid")

    async def list_blockers(account: UUID) -> dict[str, str | None]:
        offers = await office.get_json(account, f"/sittings/{sitting}/commands")
        return {offer["name"]: offer["blocked"] and offer["blocked"]["detail"] for offer in offers}

    cause = "".join(str((await list_blockers(JURY[2]))["sign-protocol"]).split())
    assert ("1300000" in cause, "1500000" in cause) == (True, True)
    assert (await list_blockers(FARIDA))["close-ranking"] is None
    assert (await competition.close(sitting)).is_success
    assert await competition.get_results(other) == [("15.00", 2, "money-ran-out")]
    await competition.finish(sitting)


async def test_sum_kept_for_a_successor_is_paid_by_the_old_year(grant: Grant) -> None:
    competition = grant.competition
    successor = await competition.satisfy_complaint(grant.application)
    grant.office.clock.at = datetime(2027, 1, 12, 5, tzinfo=UTC)
    await grant.set_budget("1000", 2027)
    await competition.finish(await competition.rank({successor: (15, 15, 15)}))
    assert (await grant.get_reserved(2026), await grant.get_reserved(2027)) == (SUM, ZERO)
    await grant.office.post_ok(successor, f"/contracts/{successor}/decline")
    assert await grant.get_reserved(2026) == ZERO
