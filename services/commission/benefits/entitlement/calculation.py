"""Checks a proposed benefit against the procedure: its amount, and the deadline for applying."""

from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.refusals import (
    BenefitAmountAboveMaximum,
    BenefitAmountFixedByLaw,
    BenefitAmountMissing,
    UnknownBenefit,
)
from shared.calendar.deadline import compute_applicant_deadline
from shared.case.case import Case
from shared.contracts.commission import Proposed
from shared.procedure.benefits import (
    LIFE_EVENT_DATE_FIELD,
    BenefitRules,
    parse_life_event_date,
)


def validate_benefit_proposal(gives: BenefitRules, what: str | None, count: Decimal | None) -> Proposed:
    """Check a proposed benefit and quantity against the procedure, and return the proposal.

    Raises UnknownBenefit, BenefitAmountMissing, BenefitAmountAboveMaximum or BenefitAmountFixedByLaw.
    """
    definition = gives.find_benefit(what)
    if definition is None:
        raise UnknownBenefit
    if definition.up_to and count is None:
        raise BenefitAmountMissing(most=definition.max_amount)
    if count is not None and count > definition.max_amount:
        raise BenefitAmountAboveMaximum(most=definition.max_amount, paragraph=definition.paragraph)
    if not definition.up_to and count not in (None, definition.max_amount):
        raise BenefitAmountFixedByLaw(count=definition.max_amount, paragraph=definition.paragraph)
    return Proposed(what=definition.code, count=f"{(definition.max_amount if count is None else count).normalize():f}")


def find_missed_application_deadline(case: Case, gives: BenefitRules, proposal: Proposed) -> date | None:
    """Return the deadline for applying if the applicant missed it, otherwise None.

    The deadline is counted from the life event that qualifies for the benefit. The whole last day counts, because an
    application can be filed online after hours. A late application is still registered, and the deciding official sees
    this date.
    """
    happened = case.corrected_fields.get(
        f"project.{LIFE_EVENT_DATE_FIELD}", case.registered.project.other.get(LIFE_EVENT_DATE_FIELD)
    )
    definition, event_day = gives.get_benefit(proposal.what), parse_life_event_date(happened or "", case.calendar.zone)
    if definition.within is None or event_day is None:
        return None
    last = case.calendar.to_local_date(compute_applicant_deadline(event_day, definition.within, case.calendar).at)
    return last if case.calendar.to_local_date(case.applied_at) > last else None
