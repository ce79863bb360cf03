"""Benefits, exact to the tiyn: calculation, monthly payments, stops, repayments, budgets and time-limited rights."""

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any
from uuid import UUID, uuid4

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pydantic import ValidationError

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.calculation import (
    find_missed_application_deadline,
    validate_benefit_proposal,
)
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import add
from services.commission.benefits.entitlement.refusals import (
    BenefitAmountAboveMaximum,
    BenefitAmountFixedByLaw,
    BenefitAmountMissing,
    BudgetBelowReservedAmount,
    InsufficientBudget,
    NoPaymentDue,
    PaymentCameBackFromAccount,
    UnknownBenefit,
)
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.money.benefit_calculation import calculate_benefit
from shared.case.money.benefit_texts import describe_benefit
from shared.contracts.commission import Giving, Proposed
from shared.contracts.intake import RegistrationCorrected
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal
from shared.procedure.benefits import BenefitDefinition, BenefitRules
from shared.procedure.editions import load_all_editions
from tests.commission.lists import build_list_registration

OFFICIAL = UUID(int=1)
NOW = datetime(2016, 1, 20, 5, tzinfo=UTC)
REASON = Personal(person=OFFICIAL, text="Шот жабылған.")
CASH_CHOSEN = PaymentDetailsChange(payment=PaymentDetails(cash=True), by=OFFICIAL, happened_at=NOW)


def load_hardship_benefits() -> BenefitRules:
    gives = load_all_editions()["sozak-2015/hardship"].edition.procedure.gives
    assert gives
    return gives


def calculate_hardship_benefit(what: str, count: str | None, applied: date, decided: date) -> Giving:
    proposal = validate_benefit_proposal(load_hardship_benefits(), what, Decimal(count) if count else None)
    return calculate_benefit(load_hardship_benefits(), proposal, applied, decided)


class TestBenefitSum:
    def test_sum_uses_the_index_of_the_decision_year(self) -> None:
        # 60 × 1 982 = 118 920; 60 × 2 121 = 127 260
        assert calculate_hardship_benefit("hardship", "60", date(2015, 12, 28), date(2015, 12, 31)).total == "118920.00"
        assert calculate_hardship_benefit("hardship", "60", date(2015, 12, 28), date(2016, 1, 12)).total == "127260.00"

    def test_monthly_sum_is_exact_to_the_tiyn(self) -> None:
        # 21.9 × 2 121 = 46 449.90; from January to December
        monthly = calculate_hardship_benefit("hiv", None, date(2016, 1, 11), date(2016, 1, 20))
        assert (monthly.sum, monthly.payments, monthly.total) == ("46449.90", 12, "557398.80")

    def test_three_payments_start_in_the_month_of_the_application(self) -> None:
        three = calculate_hardship_benefit("currency-fall", None, date(2015, 11, 23), date(2015, 12, 4))
        assert (three.first, three.payments, three.total) == (date(2015, 11, 1), 3, "5946.00")

    def test_official_chooses_the_amount_only_if_the_act_sets_a_maximum(self) -> None:
        for what, count, refused in (
            ("hardship", None, BenefitAmountMissing),
            ("hardship", "300.01", BenefitAmountAboveMaximum),
            ("sanatorium", "10", BenefitAmountFixedByLaw),
            ("holiday", "1", UnknownBenefit),
        ):
            with pytest.raises(refused):
                calculate_hardship_benefit(what, count, date(2015, 11, 23), date(2015, 12, 4))


class TestBenefitDescription:
    def describe_in_english(self, what: str, count: str | None) -> dict[str, str]:
        given = calculate_hardship_benefit(what, count, date(2015, 11, 23), date(2015, 12, 4))
        texts = describe_benefit(load_all_editions()["sozak-2015/hardship"].edition.procedure, given)
        return {name: text["en"].replace("\N{NO-BREAK SPACE}", " ") for name, text in texts.items()}

    def test_description_names_the_paid_months(self) -> None:
        assert self.describe_in_english("currency-fall", None)["months"] == "November 2015 – January 2016"

    @pytest.mark.parametrize(
        ("what", "count", "why"),
        [
            ("sanatorium", None, "the same for everybody"),
            ("hardship", "60", "allow up to 594 600 tenge"),  # 300 × 1 982
            ("hardship", "300", "the most that the rules allow"),
        ],
    )
    def test_description_explains_why_the_sum_is_not_higher(self, what: str, count: str | None, why: str) -> None:
        assert self.describe_in_english(what, count)["limit"].endswith(why)


def build_monthly_entitlement() -> Entitlement:
    """Build an entitlement of 21.9 MCI (monthly calculation index) a month from January 2016."""
    return Entitlement(uuid4(), calculate_hardship_benefit("hiv", None, date(2016, 1, 11), date(2016, 1, 20)), NOW)


def pay(entitlement: Entitlement, until: date) -> None:
    gaps, refund = entitlement.balance.select_payable(until, {})
    entitlement.record_payment(add(gaps, refund), refund, OFFICIAL, NOW)


class TestPayments:
    def test_each_started_month_is_paid_exactly_once(self) -> None:
        entitlement = build_monthly_entitlement()
        pay(entitlement, date(2016, 3, 1))
        assert entitlement.paid_months == (date(2016, 1, 1), date(2016, 2, 1), date(2016, 3, 1))
        with pytest.raises(NoPaymentDue):
            pay(entitlement, date(2016, 3, 31))

    def test_payments_stop_from_the_grounds_month_and_overpayment_is_repaid(self) -> None:
        """Paid until May. The recipient left on 17 April, which was learned on 20 May, so 2 × 46 449.90 was
        overpaid.
        """
        entitlement = build_monthly_entitlement()
        pay(entitlement, date(2016, 5, 20))
        entitlement.stop_benefit("moved-away", date(2016, 4, 17), OFFICIAL, NOW, UTC)
        assert entitlement.overpaid_amount == Decimal("92899.80")
        assert entitlement.get_months_due_for_payment(date(2016, 6, 30)) == ()
        entitlement.record_repayment(Decimal("50000.00"), OFFICIAL, NOW)
        assert entitlement.overpaid_amount == Decimal("42899.80")
        entitlement.record_repayment(Decimal("42899.80"), OFFICIAL, NOW)
        assert entitlement.overpaid_amount == 0

    def test_payment_sent_back_by_the_bank_is_due_again(self) -> None:
        entitlement = build_monthly_entitlement()
        pay(entitlement, date(2016, 2, 1))
        entitlement.record_payment_returned_by_bank(date(2016, 1, 1), REASON, OFFICIAL, NOW)
        assert entitlement.get_months_due_for_payment(date(2016, 2, 29)) == (date(2016, 1, 1),)
        with pytest.raises(PaymentCameBackFromAccount):
            pay(entitlement, date(2016, 2, 1))

    def test_returned_payment_does_not_block_details_that_were_set_after_it_was_sent(self) -> None:
        entitlement = build_monthly_entitlement()
        pay(entitlement, date(2016, 1, 1))
        entitlement.set_payment_details(CASH_CHOSEN)
        entitlement.record_payment_returned_by_bank(date(2016, 1, 1), REASON, OFFICIAL, NOW)
        pay(entitlement, date(2016, 1, 1))
        assert [payment.to for payment in entitlement.sent_payments] == [None, CASH_CHOSEN.payment]

    def test_repayment_is_refunded_if_the_bank_also_sends_the_payment_back(self) -> None:
        """January and February were paid and February was stopped. Of the overpaid 46 449.90, 40 000 was repaid."""
        entitlement = build_monthly_entitlement()
        pay(entitlement, date(2016, 2, 1))
        entitlement.stop_benefit("death", date(2016, 2, 1), OFFICIAL, NOW, UTC)
        entitlement.record_repayment(Decimal("40000.00"), OFFICIAL, NOW)
        entitlement.record_payment_returned_by_bank(date(2016, 2, 1), REASON, OFFICIAL, NOW)
        assert (entitlement.overpaid_amount, entitlement.due_sum_by_month) == (0, {date(2016, 2, 1): 40000})
        entitlement.set_payment_details(CASH_CHOSEN)
        pay(entitlement, date(2016, 2, 1))
        assert (entitlement.overpaid_amount, entitlement.due_sum_by_month) == (0, {})
        assert not entitlement.is_payment_claimed_back(2)
        entitlement.undo_repayment(REASON, OFFICIAL, NOW)
        assert entitlement.overpaid_amount == 40000
        assert entitlement.is_payment_claimed_back(2)

    @given(st.lists(st.tuples(st.sampled_from(["pay", "stop", "back"]), st.integers(1, 12)), max_size=20))
    def test_no_month_is_paid_twice_or_after_a_known_stop(self, operations: list[tuple[str, int]]) -> None:
        entitlement = build_monthly_entitlement()
        for operation, month in operations:
            day, before = date(2016, month, 15), set(entitlement.paid_months)
            if operation == "pay" and entitlement.get_months_due_for_payment(day):
                pay(entitlement, day)
                assert (
                    not entitlement.benefit_stopped_since
                    or max({*entitlement.paid_months} - before) < entitlement.benefit_stopped_since
                )
            elif operation == "stop" and not (
                entitlement.benefit_stopped_since and entitlement.benefit_stopped_since <= day.replace(day=1)
            ):
                entitlement.stop_benefit("death", day, OFFICIAL, NOW, UTC)
            elif operation == "back" and entitlement.paid_months:
                entitlement.record_payment_returned_by_bank(entitlement.paid_months[0], REASON, OFFICIAL, NOW)
                entitlement.set_payment_details(CASH_CHOSEN)
            assert len(set(entitlement.paid_months)) == len(entitlement.paid_months)
            assert entitlement.overpaid_amount >= 0


def build_certificate_benefit(valid: dict[str, int], decided: date) -> Giving:
    """Build a right (a certificate) that can be renewed in its last 30 days."""
    names = dict.fromkeys(("kk", "ru", "en"), "-")
    what = {"code": "certificate", "title": names, "assumed": True, "valid": valid, "renew": {"days": 30}}
    gives = BenefitRules.model_validate({"what": [what]})
    return calculate_benefit(gives, validate_benefit_proposal(gives, "certificate", None), decided, decided)


class TestTimeLimitedRight:
    @pytest.mark.parametrize(
        ("valid", "decided", "last"),
        [
            ({"months": 36}, date(2024, 3, 26), date(2027, 3, 25)),
            ({"months": 1}, date(2024, 1, 31), date(2024, 2, 29)),
            ({"months": 1}, date(2024, 5, 1), date(2024, 5, 31)),
            ({"days": 90}, date(2024, 3, 1), date(2024, 5, 29)),  # 31 + 30 + 29
        ],
    )
    def test_right_ends_the_day_before_its_period_has_elapsed(
        self, valid: dict[str, int], decided: date, last: date
    ) -> None:
        assert build_certificate_benefit(valid, decided).last == last

    def test_right_can_be_renewed_in_its_last_thirty_days(self) -> None:
        # 24 to 28 February are 5 of them, 1 to 25 March 25
        assert build_certificate_benefit({"months": 36}, date(2024, 3, 26)).renew == date(2027, 2, 24)

    def test_right_is_never_paid_and_stops_on_the_exact_day(self) -> None:
        entitlement = Entitlement(uuid4(), build_certificate_benefit({"months": 36}, date(2024, 3, 26)), NOW)
        with pytest.raises(NoPaymentDue):
            pay(entitlement, date(2027, 3, 25))
        entitlement.stop_benefit("closed", date(2025, 5, 20), OFFICIAL, NOW, UTC)
        assert (entitlement.benefit_stopped_since, entitlement.overpaid_amount) == (date(2025, 5, 20), Decimal(0))

    @pytest.mark.parametrize(
        ("fields", "why"),
        [
            ({"valid": {"months": 1}, "mci": "1"}, "state the amount"),
            ({"valid": {"hours": 5}}, "in months or days"),
            ({"valid": {"months": 1}, "every": "month"}, "a right has no amount"),
            ({"mci": "1", "renew": {"days": 5}}, "renew is for a right"),
        ],
    )
    def test_benefit_definition_cannot_mix_a_right_with_money(self, fields: dict[str, Any], why: str) -> None:
        names = dict.fromkeys(("kk", "ru", "en"), "-")
        with pytest.raises(ValidationError, match=why):
            BenefitDefinition.model_validate({"code": "it", "title": names, "assumed": True, **fields})


class TestLateApplication:
    @pytest.mark.parametrize(
        ("happened", "last"),
        [("01.03.2016", date(2016, 4, 1)), ("11.04.2016", None), ("31.02.2016", None)],  # there was no 31 February
    )
    def test_late_application_reports_the_missed_deadline(self, happened: str, last: date | None) -> None:
        """The application was received on 11 April 2016 and had to be filed within a month of the event."""
        published = load_all_editions()["sozak-2015/hardship"]
        registered = build_list_registration(uuid4(), "sozak-social", published.digest)
        project = registered.project.model_copy(update={"other": {"happened_on": happened}})
        case = Case("commission", str(uuid4()), [], registered.model_copy(update={"project": project}), published)
        assert (
            find_missed_application_deadline(case, load_hardship_benefits(), Proposed(what="hardship", count="60"))
            == last
        )

    def test_application_deadline_counts_from_the_corrected_event_date(self) -> None:
        """The clerk had typed March; it was 1 February."""
        published, person = load_all_editions()["sozak-2015/hardship"], uuid4()
        registered = build_list_registration(uuid4(), "sozak-social", published.digest)
        project = registered.project.model_copy(update={"other": {"happened_on": "01.03.2016"}})
        was, now = (Personal(person=person, text=text) for text in ("01.03.2016", "01.02.2016"))
        correction = RegistrationCorrected(
            happened_at=NOW, field="project.happened_on", was=was, now=now, reason="a slip of the pen"
        )
        corrected = CaseEvent(uuid4(), "intake", 2, correction.name(), correction)
        case = Case(
            "commission", str(uuid4()), [corrected], registered.model_copy(update={"project": project}), published
        )
        assert find_missed_application_deadline(
            case, load_hardship_benefits(), Proposed(what="hardship", count="60")
        ) == date(2016, 3, 1)


class TestBudget:
    def test_exhausted_budget_refuses_and_reports_the_remainder(self) -> None:
        """4 000 000: 33 × 118 920 = 3 924 360, which leaves 75 640."""
        budget = YearlyBudget("sozak-social", 2015, "4000000.00", OFFICIAL, NOW)
        for _ in range(33):
            budget.reserve_money(uuid4(), Decimal("118920.00"))
        with pytest.raises(InsufficientBudget) as refused:
            budget.reserve_money(uuid4(), Decimal("118920.00"))
        assert refused.value.params == {"year": 2015, "left": "75640.00", "needed": "118920.00"}
        budget.reserve_money(uuid4(), Decimal("75640.00"))

    def test_budget_cannot_be_set_below_the_reserved_amount(self) -> None:
        budget = YearlyBudget("sozak-social", 2015, "200000.00", OFFICIAL, NOW)
        budget.reserve_money(uuid4(), Decimal("118920.00"))
        with pytest.raises(BudgetBelowReservedAmount):
            budget.change_budget_amount(Decimal("118919.99"), OFFICIAL, NOW)
        budget.change_budget_amount(Decimal("118920.00"), OFFICIAL, NOW)
        assert budget.remaining_amount == 0
