"""Finds out whether a row states an application or a benefit that the same person already has."""

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from services.intake.cases.takeover.keys import normalise_old_number
from shared.case.annulment import is_annulled
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.coverage import CaseGrant, CoveredPeriod, find_subjects_of_month, list_held_months, list_periods
from shared.case.money.earlier_standing import complete_kept_months
from shared.case.money.granted_sum import has_ended_with_grant
from shared.case.money.payment_status import calculate_payment_status
from shared.case.money.recalculations import get_current_benefit
from shared.case.successors import find_grant_replaced_event, get_year_that_grant_counts_for
from shared.case.takeover import get_old_grant
from shared.contracts.commission import ApplicationDetermined, ContractSigned


class HeldContract(NamedTuple):
    """`number` is that of the old books, and may be empty."""

    number: str
    sum: Decimal
    year: int

    def may_repeat(self, earlier: HeldContract) -> bool:
        if self.number and earlier.number:
            return (self.number, self.sum) == (earlier.number, earlier.sum)
        return not self.number or (self.sum, self.year) == (earlier.sum, earlier.year)


class Claim(NamedTuple):
    """What one case holds."""

    procedure: str
    received_on: date | None
    benefit: str | None = None
    periods: frozenset[CoveredPeriod] = frozenset()
    contract: HeldContract | None = None

    def repeats(self, other: Claim) -> bool:
        if self.procedure != other.procedure:
            return False
        if self.benefit is None or other.benefit is None:
            return self.received_on is not None and self.received_on == other.received_on
        return self.benefit == other.benefit and bool(self.periods & other.periods)

    def may_repeat_contract(self, earlier: Claim) -> bool:
        if self.procedure != earlier.procedure or self.contract is None or earlier.contract is None:
            return False
        return self.contract.may_repeat(earlier.contract)

    def resembles(self, other: Claim) -> bool:
        """Two applications or contracts of one procedure may be the same one, with a corrected date."""
        return self.procedure == other.procedure and self.benefit is None and other.benefit is None


def find_claim(case: Case, marks: Collection[str] = (), predecessors: Sequence[Case] = ()) -> Claim | None:
    """Return None for a case that holds nothing any more.

    A recalculation can change the household. With `marks`, the claim has only the months that include one of these people.
    The `predecessors`, oldest first, say whom the sums are for that the case has kept from them.
    """
    if is_annulled(case) or find_grant_replaced_event(case):
        return None
    takeover, record, grant = case.registered.takeover, case.registered.old_record, get_old_grant(case)
    is_receipt_known = record is None or record.is_receipt_stated
    claim = Claim(case.procedure.code, case.calendar.to_local_date(case.applied_at) if is_receipt_known else None)
    decision = case.get_latest_event(ApplicationDetermined)
    if takeover and grant and grant.gives:  # Commission may not have recorded it yet.
        gives, decided_at = grant.gives, takeover.passed_at
    elif decision and (current := get_current_benefit(case)):
        gives, decided_at = current, decision.happened_at
    else:
        return claim._replace(contract=_find_contract(case))
    is_once_a_year = case.procedure.gives and case.procedure.gives.once_a_year
    year = get_year_that_grant_counts_for(case, decided_at, gives) if is_once_a_year else None
    standing = complete_kept_months(case, gives, calculate_payment_status(case, gives))
    months = list_held_months(gives, standing)
    if marks and gives.schedule is not None and case.registered.applicant.mark not in marks:
        earlier = [CaseGrant(one, granted) for one in predecessors if (granted := get_current_benefit(one))]
        chain = [*earlier, CaseGrant(case, gives)]
        months = {month for month in months if find_subjects_of_month(chain, month).keys() & marks}
    periods = list_periods(get_benefit_definition(case.procedure, gives), gives, months, year)
    return claim._replace(benefit=gives.what, periods=frozenset(periods))


def _find_contract(case: Case) -> HeldContract | None:
    """A contract that is granted but not signed yet counts too. Its year is that of the decision."""
    takeover, grant, vote = case.registered.takeover, get_old_grant(case), case.standing_vote
    is_granted = vote and vote.step and vote.step.outcome == "granted" and case.procedure.result == "contract"
    if takeover and grant:
        number, decided_at = normalise_old_number(grant.decision_number), takeover.passed_at
    elif vote and is_granted and (case.progress.ended is None or has_ended_with_grant(case)):
        number, decided_at = "", vote.happened_at
    elif signed := case.get_latest_event(ContractSigned):
        number, decided_at = "", signed.happened_at
    else:
        return None
    return HeldContract(number, Decimal(case.awarded or 0), case.calendar.to_local_date(decided_at).year)
