"""Says who is covered by a grant, and for which periods. A grant holds a period while money for it is due or kept."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Literal, NamedTuple

from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.payment_status import list_covered_months, list_payment_months
from shared.case.money.recalculations import (
    find_calculation_of_month,
    find_household_of_month,
    list_calculations_in_force,
)
from shared.contracts.commission import Giving
from shared.contracts.intake import Relative
from shared.contracts.money import Standing
from shared.procedure.answers import list_column_answers
from shared.procedure.benefits import BenefitDefinition, BenefitRules

CoveredPeriod = date | int | Literal["ever"]
"""A month, a year, or all time."""


class Slot(NamedTuple):
    """What only one grant may give. `subject` is a person's pseudonym, or a value of the benefit's `once_for`."""

    benefit: str
    subject: str
    period: CoveredPeriod


@dataclass(frozen=True)
class Coverage:
    """The slots that a grant is `entitled` to. It has `held` these, and those whose overpayment was not given back."""

    entitled: frozenset[Slot] = frozenset()
    held: frozenset[Slot] = frozenset()

    def select_barred(self, own: Coverage, rules: BenefitRules) -> set[Slot]:
        """Return what another grant cannot gain under its `rules`.

        That grant keeps what is its `own`. Both hold a slot if, for example, the repayment that freed it is cancelled.
        """
        barred = (self.entitled - own.entitled) | (self.held - own.held)
        return {slot for slot in barred if rules.once_a_year or not isinstance(slot.period, int)}


class CaseGrant(NamedTuple):
    """`pending_answers` are those of a decision that is not stored yet."""

    case: Case
    gives: Giving
    pending_answers: Mapping[str, str] | None = None


def build_coverage(chain: Sequence[CaseGrant], standing: Standing, year: int, *, is_spared: bool = False) -> Coverage:
    """Return the coverage of the newest grant of a chain. A one-time sum `is_spared` if any of it is not claimed back."""
    case, gives, _ = chain[-1]
    definition = get_benefit_definition(case.procedure, gives)
    if definition.once_for and standing.is_revoked and not gives.every:  # The values may have been somebody else's.
        return Coverage()

    def list_slots(months: Iterable[date]) -> frozenset[Slot]:
        return frozenset(
            Slot(gives.what, subject, period)
            for month in months
            for period in list_periods(definition, gives, [month], year)
            for subject in find_subjects_of_month(chain, month)
        )

    running = list_slots(list_running_months(gives, standing.since))
    held = running | list_slots(standing.kept or ())
    return Coverage(held if is_spared else running, held)


def list_running_months(gives: Giving, stopped_since: date | None) -> set[date]:
    """Return the months of the payments that are not stopped. A right counts as one payment on its first day."""
    months = [gives.first] if gives.last else list_payment_months(gives)
    return {month for month in months if month < (stopped_since or date.max)}


def list_held_months(gives: Giving, standing: Standing) -> set[date]:
    return list_running_months(gives, standing.since).union(standing.kept or ())


def list_periods(
    definition: BenefitDefinition, gives: Giving, months: Collection[date], year: int | None
) -> set[CoveredPeriod]:
    """Return what the payments of these months cover. Any of them covers the `year` that the grant counts for."""
    periods: set[CoveredPeriod] = {*list_covered_months(gives, months)}
    if months and year:
        periods.add(year)
    if months and definition.once_for and not gives.every:
        periods.add("ever")
    return periods


def find_origin_of_payment(chain: Sequence[CaseGrant], month: date) -> tuple[CaseGrant, date]:
    """Return the grant that calculated a month's payment, and the month whose answers it used."""
    gives = chain[-1].gives
    month = month if gives.every else date.max
    made = [payment for payment in gives.schedule or () if payment.month <= month]
    if made and made[-1].kept and len(chain) > 1:
        return find_origin_of_payment(chain[:-1], month)
    return chain[-1], month


def find_subjects_of_month(chain: Sequence[CaseGrant], month: date) -> dict[str, str]:
    """Return whom a month's payment is for. One that a successor has kept is for those of the cancelled decision."""
    (case, gives, answers), month = find_origin_of_payment(chain, month)
    definition = get_benefit_definition(case.procedure, gives)
    if definition.once_for and not answers and list_calculations_in_force(case):
        answers = find_calculation_of_month(case, month).answers
    return find_subjects(case, definition, answers or {}, find_household_of_month(case, month))


def find_all_subjects(chain: Sequence[CaseGrant]) -> dict[str, str]:
    """Return whom any payment of the newest grant is for, even a stopped one."""
    gives = chain[-1].gives
    months = sorted(list_running_months(gives, None)) or [gives.first]
    return {subject: path for month in months for subject, path in find_subjects_of_month(chain, month).items()}


def find_subjects(
    case: Case, definition: BenefitDefinition, answers: Mapping[str, str], household: Iterable[Relative]
) -> dict[str, str]:
    """Return the values of `once_for`, each with the path of its answer, or else the people, who have no path."""
    if definition.once_for:
        return {value: path for path, value in list_column_answers(definition.once_for, answers).items()}
    return dict.fromkeys(list_beneficiaries(case, definition, household), "")


def list_beneficiaries(case: Case, definition: BenefitDefinition, household: Iterable[Relative]) -> list[str]:
    """Return the pseudonyms of the applicant and, for a family benefit, of the household's members."""
    relatives = household if definition.family else ()
    return [mark for mark in (case.registered.applicant.mark, *(relative.mark for relative in relatives)) if mark]


def select_months_to_leave_out(
    definition: BenefitDefinition, subjects: Collection[str], barred: Collection[Slot]
) -> set[date]:
    """Return the months in which any of the people, or all of the values, are covered.

    Leaving out a month in which only some values are paid for would lose the others, so such a grant is refused.
    """
    quantifier = all if definition.once_for else any
    months = {slot.period for slot in barred if isinstance(slot.period, date)}
    return {month for month in months if quantifier(Slot(definition.code, one, month) in barred for one in subjects)}
