"""The pure rules of whom a grant covers, and for which periods. Each grant starts in January 2026."""

from dataclasses import replace
from datetime import UTC, date, datetime
from typing import Any
from uuid import uuid4

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.money.coverage import (
    CaseGrant,
    Coverage,
    CoveredPeriod,
    Slot,
    build_coverage,
    find_all_subjects,
    find_subjects_of_month,
    list_held_months,
    list_periods,
    list_running_months,
    select_months_to_leave_out,
)
from shared.contracts.calculation import CalculatedPayment, Calculation
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.common import CaseFact
from shared.contracts.intake import Relative
from shared.contracts.money import Standing
from shared.contracts.recalculations import BenefitRecalculated
from shared.procedure.benefits import BenefitRules
from shared.procedure.editions import PublishedEdition, load_all_editions
from tests.commission.lists import build_list_registration

MONTHS = JANUARY, FEBRUARY, MARCH = [date(2026, month, 1) for month in (1, 2, 3)]
NOW = datetime(2026, 1, 20, tzinfo=UTC)
MONTHLY: dict[str, Any] = {"every": "month", "payments": 3}
BENEFIT = {"title": dict.fromkeys(("kk", "ru", "en"), "-"), "assumed": True, "amount": "1"}
RULES = BenefitRules.model_validate(
    {
        "once_a_year": {"assumed": True},
        "what": [
            {"code": "personal", **BENEFIT},
            {"code": "family", "family": True, **BENEFIT},
            {"code": "cattle", "once_for": "animals.tag", **BENEFIT},
        ],
    }
)
LEFT_IN_MARCH = BenefitRecalculated(
    happened_at=NOW,
    since=MARCH,
    household=(),
    calculation=Calculation(received=JANUARY, decided=MARCH, outcome="grant"),
)


def build_edition() -> PublishedEdition:
    published = load_all_editions()["sozak-2015/hardship"]
    procedure = published.edition.procedure.model_copy(update={"gives": RULES})
    return replace(published, edition=published.edition.model_copy(update={"procedure": procedure}))


def build_grant(what: str, *facts: CaseFact, relative: str = "child", **terms: Any) -> CaseGrant:
    """Build a grant to a mother who lives with one relative."""
    published = build_edition()
    registered = build_list_registration(uuid4(), "sozak-social", published.digest)
    applicant = registered.applicant.model_copy(update={"mark": "mother"})
    household = (Relative(mark=relative, number=applicant.number, name=applicant.name),)
    registered = registered.model_copy(update={"applicant": applicant, "household": household})
    events = [CaseEvent(uuid4(), "commission", version, fact.name(), fact) for version, fact in enumerate(facts, 1)]
    case = Case("commission", str(uuid4()), events, registered, published)
    return CaseGrant(case, Giving(what=what, count="1", sum="1", total="1", first=JANUARY, **terms))


def calculate_for_animal(tag: str) -> Calculation:
    return Calculation(received=JANUARY, decided=JANUARY, outcome="grant", answers={"animals.1.tag": tag})


def build_cattle_grant(*facts: CaseFact, **terms: Any) -> CaseGrant:
    decision = ApplicationDetermined(happened_at=NOW, calculation=calculate_for_animal("kz1"))
    return build_grant("cattle", decision, *facts, **terms)


def build_standing(**fields: Any) -> Standing:
    return Standing(due=(), owed="0.00", **fields)


def build_slots(what: str, subject: str, *periods: CoveredPeriod) -> frozenset[Slot]:
    return frozenset(Slot(what, subject, period) for period in periods)


class TestPeriods:
    def test_stopped_month_is_held_only_while_its_money_is_kept(self) -> None:
        grant = build_grant("personal", **MONTHLY)
        standing = build_standing(since=FEBRUARY, kept=(FEBRUARY,))
        coverage = build_coverage([grant], standing, 2026)
        assert coverage.entitled == build_slots("personal", "mother", 2026, JANUARY)
        assert coverage.held == build_slots("personal", "mother", 2026, JANUARY, FEBRUARY)
        assert list_held_months(grant.gives, standing) == {JANUARY, FEBRUARY}

    def test_newest_grant_of_a_chain_counts(self) -> None:
        chain = [build_cattle_grant(**MONTHLY), build_grant("personal")]
        assert build_coverage(chain, build_standing(), 2026).held == build_slots("personal", "mother", 2026)

    def test_spared_sum_stays_entitled(self) -> None:
        standing = build_standing(since=JANUARY, kept=(JANUARY,))
        coverage = build_coverage([build_grant("personal")], standing, 2026, is_spared=True)
        assert coverage.entitled == build_slots("personal", "mother", 2026)

    def test_right_counts_as_a_payment_on_its_first_day(self) -> None:
        assert list_running_months(build_grant("personal", last=MARCH, payments=0).gives, None) == {JANUARY}

    def test_grant_without_payments_covers_no_period(self) -> None:
        assert list_periods(RULES.get_benefit("cattle"), build_cattle_grant().gives, [], 2026) == set()

    def test_one_time_sum_covers_its_value_for_ever(self) -> None:
        coverage = build_coverage([build_cattle_grant()], build_standing(), 2026)
        assert coverage.held == build_slots("cattle", "kz1", 2026, "ever")

    def test_revocation_frees_only_the_values_of_a_one_time_sum(self) -> None:
        revoked = build_standing(since=JANUARY, kept=(JANUARY,), is_revoked=True)
        assert build_coverage([build_cattle_grant()], revoked, 2026) == Coverage()
        assert build_coverage([build_grant("personal")], revoked, 2026).held == build_slots("personal", "mother", 2026)
        monthly = build_coverage([build_cattle_grant(**MONTHLY)], revoked, 2026)
        assert monthly.held == build_slots("cattle", "kz1", 2026, JANUARY)


class TestSubjects:
    def test_member_is_covered_until_a_recalculation_removes_them(self) -> None:
        coverage = build_coverage([build_grant("family", LEFT_IN_MARCH, **MONTHLY)], build_standing(), 2026)
        assert {slot.period for slot in coverage.held if slot.subject == "child"} == {2026, JANUARY, FEBRUARY}

    def test_replaced_value_stays_covered_only_by_recurring_payments(self) -> None:
        change = BenefitRecalculated(happened_at=NOW, since=MARCH, calculation=calculate_for_animal("kz2"))
        chain = [build_cattle_grant(change), build_cattle_grant(change, **MONTHLY)]
        assert set(find_all_subjects(chain[:1])) == {"kz2"}
        assert set(find_all_subjects(chain)) == {"kz1", "kz2"}

    def test_pending_answers_replace_the_stored_ones(self) -> None:
        grant = build_cattle_grant()._replace(pending_answers={"animals.2.tag": "KZ 2"})
        assert find_all_subjects([grant]) == {"kz2": "animals.2.tag"}

    def test_grant_without_a_calculation_covers_no_value(self) -> None:
        assert find_all_subjects([build_grant("cattle")]) == {}

    def test_grant_without_payments_still_names_its_people(self) -> None:
        assert find_all_subjects([build_grant("family", schedule=())]) == {"mother": "", "child": ""}

    def test_kept_payment_is_for_the_household_of_the_cancelled_decision(self) -> None:
        schedule = tuple(CalculatedPayment(month=month, sum="1", kept=month == FEBRUARY) for month in MONTHS)
        chain = [
            build_grant("family", relative="aunt", **MONTHLY),
            build_grant("family", LEFT_IN_MARCH, relative="father", **MONTHLY),
            build_grant("family", schedule=schedule, **MONTHLY),
        ]
        relatives = [find_subjects_of_month(chain, month).keys() - {"mother"} for month in MONTHS]
        assert relatives == [{"child"}, {"father"}, {"child"}]

    def test_kept_one_time_sum_is_for_the_values_of_the_cancelled_decision(self) -> None:
        successor = build_grant("cattle", schedule=(CalculatedPayment(month=JANUARY, sum="1", kept=True),))
        assert set(find_all_subjects([build_cattle_grant(), successor])) == {"kz1"}
        assert find_all_subjects([successor]) == {}


class TestOverlap:
    def test_year_is_barred_only_under_once_a_year(self) -> None:
        other = Coverage(held=build_slots("family", "child", 2026, JANUARY))
        assert other.select_barred(Coverage(), RULES) == other.held
        any_time = RULES.model_copy(update={"once_a_year": None})
        assert other.select_barred(Coverage(), any_time) == build_slots("family", "child", JANUARY)

    def test_grant_keeps_what_is_its_own(self) -> None:
        slots = build_slots("family", "child", JANUARY)
        assert Coverage(slots, slots).select_barred(Coverage(slots, slots), RULES) == set()

    def test_overpaid_month_cannot_be_regained_from_an_entitled_grant(self) -> None:
        slots = build_slots("family", "child", JANUARY)
        assert Coverage(slots, slots).select_barred(Coverage(held=slots), RULES) == slots

    def test_month_is_left_out_if_any_person_is_covered(self) -> None:
        barred = build_slots("family", "child", 2026, JANUARY) | build_slots("family", "aunt", FEBRUARY)
        assert select_months_to_leave_out(RULES.get_benefit("family"), ["mother", "child"], barred) == {JANUARY}

    def test_month_is_left_out_only_if_all_values_are_covered(self) -> None:
        barred = build_slots("cattle", "kz1", JANUARY, FEBRUARY) | build_slots("cattle", "kz2", JANUARY)
        assert select_months_to_leave_out(RULES.get_benefit("cattle"), ["kz1", "kz2"], barred) == {JANUARY}
