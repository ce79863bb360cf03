"""Checks a proposed benefit against the procedure: its amount, the deadline for applying, and the vote on it."""

from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.refusals import (
    BenefitAmountAboveMaximum,
    BenefitAmountFixedByLaw,
    BenefitAmountMissing,
    UnknownBenefit,
)
from shared.calendar.deadline import compute_applicant_deadline
from shared.case.award import find_day_of_vote
from shared.case.case import Case
from shared.case.money.benefit_calculation import calculate_benefit
from shared.case.money.benefit_texts import get_benefit_amount_unit
from shared.case.money.figures import (
    build_subject_id_for_reference_amounts,
    collect_reference_amounts,
    collect_reference_amounts_known_at_vote,
)
from shared.contracts.commission import Giving, Proposed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.amounts import UnitDoesNotFit
from shared.procedure.benefits import (
    LIFE_EVENT_DATE_FIELD,
    MONTHLY_CALCULATION_INDEX_CODE,
    BenefitDefinition,
    BenefitRules,
    parse_life_event_date,
)
from shared.procedure.figures import OperatorEnteredReferenceAmounts, ReferenceAmountNotSet, find_reference_amount
from shared.texts.amounts import fits_unit
from shared.texts.texts import load_display_names


def validate_benefit_proposal(gives: BenefitRules, what: str | None, count: Decimal | None) -> Proposed:
    """Check a proposed benefit and quantity against the procedure, and return the proposal.

    Raises UnknownBenefit, UnitDoesNotFit, BenefitAmountMissing, BenefitAmountAboveMaximum or BenefitAmountFixedByLaw.
    """
    definition = gives.find_benefit(what)
    if definition is None:
        raise UnknownBenefit
    require_unit_of_benefit(definition, count)
    if definition.amount is not None:
        return _validate_proposal_of_formula(definition, count)
    if definition.up_to and count is None:
        raise BenefitAmountMissing(most=definition.max_amount)
    if count is not None and count > definition.max_amount:
        raise BenefitAmountAboveMaximum(most=definition.max_amount, paragraph=definition.paragraph)
    if not definition.up_to and count not in (None, definition.max_amount):
        raise BenefitAmountFixedByLaw(count=definition.max_amount, paragraph=definition.paragraph)
    return Proposed(what=definition.code, count=f"{(definition.max_amount if count is None else count).normalize():f}")


def require_unit_of_benefit(definition: BenefitDefinition, count: Decimal | None) -> None:
    if not fits_unit(count, get_benefit_amount_unit(definition)):
        raise UnitDoesNotFit


def _validate_proposal_of_formula(definition: BenefitDefinition, count: Decimal | None) -> Proposed:
    """The ceiling of `up_to` depends on the answers, so it is checked when the payments are calculated."""
    calculated = load_display_names("giving")["calculated-amount"]
    if definition.up_to and count is None:
        raise BenefitAmountMissing(most=calculated)
    if not definition.up_to and count not in (None, definition.max_amount):
        raise BenefitAmountFixedByLaw(count=load_display_names("giving")["by-formula"], paragraph=definition.paragraph)
    return Proposed(what=definition.code, count=f"{(count or definition.max_amount).normalize():f}")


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


async def calculate_benefit_as_voted(work: UnitOfWork, case: Case, benefit: Giving) -> Giving | None:
    """Return the case's benefit with the sums that its commission voted for.

    A vote stores the payments of a recurring benefit. If it has none, recalculate `benefit` at the MCI of the sitting's
    day, and drop its months after the vote's year. Return None if no commission fixed a sum, or that MCI is unknown.
    """
    if (vote := case.standing_vote) and vote.calculated:
        return vote.calculated
    gives, day = case.procedure.gives, find_day_of_vote(case)
    if gives is None or day is None or case.procedure.people or benefit.schedule or not benefit.payments:
        return None
    if case.registered.held and benefit.figure is None:  # No index can have changed it, and it may be the old sum.
        return None
    entered = await _load_amounts_known_at_vote(work, case, day) if benefit.figure else None
    try:
        voted = calculate_benefit(gives, benefit, benefit.first, day, entered=entered)
    except ReferenceAmountNotSet:
        return None
    payments = min(voted.payments, benefit.payments)
    sums = {"sum": voted.sum, "payments": payments, "total": f"{Decimal(voted.sum) * payments:.2f}"}
    return benefit.model_copy(update={"figure": voted.figure, "source": voted.source, **sums})


async def _load_amounts_known_at_vote(work: UnitOfWork, case: Case, day: date) -> OperatorEnteredReferenceAmounts:
    """Return the reference amounts as they stood when the vote was recorded, or today's if the MCI was missing then."""
    rows = await work.load_events(build_subject_id_for_reference_amounts(case.edition.act.code))
    if not rows:
        return {}
    known = collect_reference_amounts_known_at_vote(rows, await work.load_events(case.subject))
    return (
        known if find_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, known) else collect_reference_amounts(rows)
    )
