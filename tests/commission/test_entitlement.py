"""What is given, to the tiyn: worked out, paid once a month, stopped, given back, within the budget; and rights for a time."""

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any
from uuid import UUID, uuid4

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pydantic import ValidationError

from services.commission.entitlement.budget import Budget
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.reckoning import giving, missed, proposed
from services.commission.entitlement.refusals import (
    AmountMissing,
    AmountPrinted,
    BudgetSpent,
    LessThanReserved,
    MoreThanAllowed,
    NothingDue,
    NothingToStop,
    ReturnedTooMuch,
    UnknownHelp,
)
from shared.case.case import Case
from shared.case.facts import Fact
from shared.case.giving import told
from shared.contracts.commission import Giving, Proposed
from shared.contracts.intake import RegistrationCorrected
from shared.contracts.personal import Personal
from shared.procedure.editions import load_all
from shared.procedure.gives import Gives, What
from tests.commission.lists import registration

WHO, AT = UUID(int=1), datetime(2016, 1, 20, 5, tzinfo=UTC)
WHY = Personal(person=WHO, text="Шот жабылған.")


def hardship() -> Gives:
    gives = load_all()["sozak-2015/hardship"].edition.procedure.gives
    assert gives
    return gives


def given_for(what: str, count: str | None, applied: date, decided: date) -> Giving:
    said = proposed(hardship(), what, Decimal(count) if count else None)
    return giving(hardship(), said, applied, decided)


class TestTheSum:
    def test_counts_by_the_index_of_the_year_in_which_it_is_decided(self) -> None:
        # 60 × 1 982 = 118 920; 60 × 2 121 = 127 260
        assert given_for("hardship", "60", date(2015, 12, 28), date(2015, 12, 31)).total == "118920.00"
        assert given_for("hardship", "60", date(2015, 12, 28), date(2016, 1, 12)).total == "127260.00"

    def test_of_each_month_is_exact_to_the_tiyn(self) -> None:
        # 21.9 × 2 121 = 46 449.90; from January to December
        monthly = given_for("hiv", None, date(2016, 1, 11), date(2016, 1, 20))
        assert (monthly.sum, monthly.payments, monthly.total) == ("46449.90", 12, "557398.80")

    def test_is_given_three_times_from_the_month_of_the_application(self) -> None:
        three = given_for("currency-fall", None, date(2015, 11, 23), date(2015, 12, 4))
        assert (three.first, three.payments, three.total) == (date(2015, 11, 1), 3, "5946.00")

    def test_is_for_whoever_decides_to_say_only_where_the_act_says_up_to(self) -> None:
        for what, count, refused in (
            ("hardship", None, AmountMissing),
            ("hardship", "300.01", MoreThanAllowed),
            ("sanatorium", "10", AmountPrinted),
            ("holiday", "1", UnknownHelp),
        ):
            with pytest.raises(refused):
                given_for(what, count, date(2015, 11, 23), date(2015, 12, 4))


class TestACitizenReads:
    def read(self, what: str, count: str | None) -> dict[str, str]:
        given = given_for(what, count, date(2015, 11, 23), date(2015, 12, 4))
        said = told(load_all()["sozak-2015/hardship"].edition.procedure, given)
        return {name: text["en"].replace("\N{NO-BREAK SPACE}", " ") for name, text in said.items()}

    def test_for_which_months_it_is(self) -> None:
        assert self.read("currency-fall", None)["months"] == "November 2015 – January 2016"

    @pytest.mark.parametrize(
        ("what", "count", "why"),
        [
            ("sanatorium", None, "the same for everybody"),
            ("hardship", "60", "allow up to 594 600 tenge"),  # 300 × 1 982
            ("hardship", "300", "the most that the rules allow"),
        ],
    )
    def test_why_it_is_not_more(self, what: str, count: str | None, why: str) -> None:
        assert self.read(what, count)["limit"].endswith(why)


def monthly() -> Entitlement:
    """21.9 MCI a month from January 2016 on."""
    return Entitlement(uuid4(), given_for("hiv", None, date(2016, 1, 11), date(2016, 1, 20)), AT)


class TestPayments:
    def test_are_due_for_each_month_that_has_begun_and_only_once(self) -> None:
        found = monthly()
        found.pay(date(2016, 3, 1), WHO, AT)
        assert found.paid == (date(2016, 1, 1), date(2016, 2, 1), date(2016, 3, 1))
        with pytest.raises(NothingDue):
            found.pay(date(2016, 3, 31), WHO, AT)

    def test_stop_from_the_month_in_which_the_ground_arose_and_what_was_overpaid_comes_back(self) -> None:
        """Paid to May; left on 17 April, known on 20 May: April and May were too much, 2 × 46 449.90."""
        found = monthly()
        found.pay(date(2016, 5, 20), WHO, AT)
        found.stop("moved-away", date(2016, 4, 17), WHO, AT, UTC)
        assert found.overpaid == Decimal("92899.80")
        assert found.due(date(2016, 6, 30)) == ()
        found.give_back(Decimal("50000.00"), WHO, AT)
        with pytest.raises(ReturnedTooMuch) as refused:
            found.give_back(Decimal("42899.81"), WHO, AT)
        assert refused.value.params == {"owed": "42899.80"}
        found.give_back(Decimal("42899.80"), WHO, AT)
        assert found.overpaid == 0

    def test_that_the_bank_sends_back_are_due_again(self) -> None:
        found = monthly()
        found.pay(date(2016, 2, 1), WHO, AT)
        found.send_back(date(2016, 1, 1), WHY, WHO, AT)
        assert found.due(date(2016, 2, 29)) == (date(2016, 1, 1),)

    def test_cannot_come_back_from_the_bank_and_from_the_recipient_too(self) -> None:
        """Paid for January and February, stopped from February: 46 449.90 were too much, of which 40 000 came back."""
        found = monthly()
        found.pay(date(2016, 2, 1), WHO, AT)
        found.stop("death", date(2016, 2, 1), WHO, AT, UTC)
        found.give_back(Decimal("40000.00"), WHO, AT)
        with pytest.raises(ReturnedTooMuch) as refused:
            found.send_back(date(2016, 2, 1), WHY, WHO, AT)
        assert refused.value.params == {"owed": "6449.90"}
        found.send_back(date(2016, 1, 1), WHY, WHO, AT)

    @given(st.lists(st.tuples(st.sampled_from(["pay", "stop", "back"]), st.integers(1, 12)), max_size=20))
    def test_never_pay_a_month_twice_nor_one_after_a_stop_that_was_known(self, said: list[tuple[str, int]]) -> None:
        found = monthly()
        for what, month in said:
            day, before = date(2016, month, 15), set(found.paid)
            if what == "pay" and found.due(day):
                found.pay(day, WHO, AT)
                assert not found.stopped or max({*found.paid} - before) < found.stopped
            elif what == "stop" and not (found.stopped and found.stopped <= day.replace(day=1)):
                found.stop("death", day, WHO, AT, UTC)
            elif what == "back" and found.paid:
                found.send_back(found.paid[0], WHY, WHO, AT)
            assert len(set(found.paid)) == len(found.paid)
            assert found.overpaid >= 0


def certificate(valid: dict[str, int], decided: date) -> Giving:
    """Of a kind that can be renewed in its last 30 days."""
    names = dict.fromkeys(("kk", "ru", "en"), "-")
    what = {"code": "certificate", "title": names, "assumed": True, "valid": valid, "renew": {"days": 30}}
    gives = Gives.model_validate({"what": [what]})
    return giving(gives, proposed(gives, "certificate", None), decided, decided)


class TestARightForATime:
    @pytest.mark.parametrize(
        ("valid", "decided", "last"),
        [
            ({"months": 36}, date(2024, 3, 26), date(2027, 3, 25)),
            ({"months": 1}, date(2024, 1, 31), date(2024, 2, 29)),
            ({"months": 1}, date(2024, 5, 1), date(2024, 5, 31)),
            ({"days": 90}, date(2024, 3, 1), date(2024, 5, 29)),  # 31 + 30 + 29
        ],
    )
    def test_ends_the_day_before_it_began_so_much_later(self, valid: dict[str, int], decided: date, last: date) -> None:
        assert certificate(valid, decided).last == last

    def test_can_be_applied_for_again_in_its_last_thirty_days(self) -> None:
        # 24 to 28 February are 5 of them, 1 to 25 March 25
        assert certificate({"months": 36}, date(2024, 3, 26)).renew == date(2027, 2, 24)

    def test_is_never_paid_and_stops_on_the_very_day(self) -> None:
        found = Entitlement(uuid4(), certificate({"months": 36}, date(2024, 3, 26)), AT)
        with pytest.raises(NothingDue):
            found.pay(date(2027, 3, 25), WHO, AT)
        with pytest.raises(NothingToStop):
            found.stop("closed", date(2027, 3, 26), WHO, AT, UTC)
        found.stop("closed", date(2025, 5, 20), WHO, AT, UTC)
        assert (found.stopped, found.overpaid) == (date(2025, 5, 20), Decimal(0))

    @pytest.mark.parametrize(
        ("said", "why"),
        [
            ({"valid": {"months": 1}, "mci": "1"}, "state the amount"),
            ({"valid": {"hours": 5}}, "in months or days"),
            ({"valid": {"months": 1}, "every": "month"}, "a right has no amount"),
            ({"mci": "1", "renew": {"days": 5}}, "renew is for a right"),
        ],
    )
    def test_is_not_mixed_with_money(self, said: dict[str, Any], why: str) -> None:
        names = dict.fromkeys(("kk", "ru", "en"), "-")
        with pytest.raises(ValidationError, match=why):
            What.model_validate({"code": "it", "title": names, "assumed": True, **said})


class TestWhoAppliedTooLate:
    @pytest.mark.parametrize(
        ("happened", "last"),
        [("01.03.2016", date(2016, 4, 1)), ("11.04.2016", None), ("31.02.2016", None)],  # there was no 31 February
    )
    def test_is_told_with_the_last_day_on_which_they_could(self, happened: str, last: date | None) -> None:
        """Received on 11 April 2016; within a month of the event."""
        published = load_all()["sozak-2015/hardship"]
        said = registration(uuid4(), "sozak-social", published.digest)
        project = said.project.model_copy(update={"other": {"happened_on": happened}})
        case = Case("commission", str(uuid4()), [], said.model_copy(update={"project": project}), published)
        assert missed(case, hardship(), Proposed(what="hardship", count="60")) == last

    def test_counts_from_the_day_as_it_was_corrected(self) -> None:
        """The clerk had typed March; it was 1 February."""
        published, person = load_all()["sozak-2015/hardship"], uuid4()
        said = registration(uuid4(), "sozak-social", published.digest)
        project = said.project.model_copy(update={"other": {"happened_on": "01.03.2016"}})
        was, now = (Personal(person=person, text=text) for text in ("01.03.2016", "01.02.2016"))
        put_right = RegistrationCorrected(
            happened_at=AT, field="project.happened_on", was=was, now=now, reason="a slip of the pen"
        )
        corrected = Fact(uuid4(), "intake", 2, put_right.name(), put_right)
        case = Case("commission", str(uuid4()), [corrected], said.model_copy(update={"project": project}), published)
        assert missed(case, hardship(), Proposed(what="hardship", count="60")) == date(2016, 3, 1)


class TestABudget:
    def test_gives_thirty_three_times_and_then_says_what_is_left(self) -> None:
        """4 000 000: 33 × 118 920 = 3 924 360, which leaves 75 640."""
        budget = Budget("sozak-social", 2015, "4000000.00", WHO, AT)
        for _ in range(33):
            budget.reserve(uuid4(), Decimal("118920.00"))
        with pytest.raises(BudgetSpent) as refused:
            budget.reserve(uuid4(), Decimal("118920.00"))
        assert refused.value.params == {"year": 2015, "left": "75640.00", "needed": "118920.00"}
        budget.reserve(uuid4(), Decimal("75640.00"))

    def test_is_never_set_below_what_was_granted_from_it(self) -> None:
        budget = Budget("sozak-social", 2015, "200000.00", WHO, AT)
        budget.reserve(uuid4(), Decimal("118920.00"))
        with pytest.raises(LessThanReserved):
            budget.change(Decimal("118919.99"), WHO, AT)
        budget.change(Decimal("118920.00"), WHO, AT)
        assert budget.left == 0
