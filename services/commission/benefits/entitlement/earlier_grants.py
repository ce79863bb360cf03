"""Compares a grant with the provider's other grants of the same benefit, including those under earlier acts."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.grant_coverage import (
    PendingDecision,
    find_linked_applications,
    get_year_of_grant,
    link_application_to_beneficiaries,
    load_coverage,
    load_coverage_in_force,
    load_grants,
    load_listed_recipient,
)
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyGrantedThisYear,
    MonthsAlreadyCoveredByLaterGrant,
    ValueAlreadyPaidFor,
)
from services.commission.benefits.entitlement.schedule import describe_answer_in_all_languages
from services.commission.benefits.entitlement.values import PaymentStop
from shared.case.answers import collect_case_answers
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.coverage import (
    Coverage,
    CoveredPeriod,
    Slot,
    find_all_subjects,
    find_subjects,
    find_subjects_of_month,
    list_periods,
    select_months_to_leave_out,
)
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.successors import get_ids_of_case_and_predecessors
from shared.contracts.intake import Relative
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import BenefitDefinition


class EarlierGrant(NamedTuple):
    """The slots that the application `number` has `barred`, and the months that are therefore left out."""

    number: str
    barred: set[Slot]
    covered_months: set[date]

    def list_barred_periods(self, subject: str | None) -> set[CoveredPeriod]:
        return {slot.period for slot in self.barred if slot.subject == subject}


async def find_earlier_grants(
    work: UnitOfWork,
    case: Case,
    definition: BenefitDefinition,
    answers: Mapping[str, str] | None = None,
    household: Iterable[Relative] | None = None,
) -> list[EarlierGrant]:
    """Return the other grants that cover these people or values. Both default to the application's."""
    if definition.once_for:
        answers = answers or await load_case_answers(work, case)
    subjects = find_subjects(case, definition, answers or {}, case.household if household is None else household)
    found = await _find_barred_slots(work, case, definition, subjects)
    months = select_months_to_leave_out(definition, subjects, {slot for _, barred in found for slot in barred})
    return [EarlierGrant(number, barred, months & {slot.period for slot in barred}) for number, barred in found]


async def load_case_answers(work: UnitOfWork, case: Case) -> dict[str, str]:
    return collect_case_answers(case, await load_entered_reference_amounts(work, case.edition.act.code))


def collect_covered_months(grants: Iterable[EarlierGrant]) -> set[date]:
    return {month for grant in grants for month in grant.covered_months}


async def find_kept_months_with_moved_members(
    work: UnitOfWork, case: Case, entitlement: Entitlement, grants: Iterable[EarlierGrant]
) -> set[date]:
    """Return the months whose kept sum is not for somebody whom the successor lists, and whom other `grants` cover.

    The successor's formula counts that person, so a new figure must not let it replace these sums.
    """
    gives = entitlement.gives
    if not (kept := [payment.month for payment in gives.schedule or () if payment.kept]):
        return set()
    definition = get_benefit_definition(case.procedure, gives)
    chain = await load_grants(work, case, entitlement)
    barred = {slot for grant in grants for slot in grant.barred}
    months = set()
    for month in kept:
        periods = list_periods(definition, gives, [month], get_year_of_grant(case))
        if {slot.subject for slot in barred if slot.period in periods}.difference(find_subjects_of_month(chain, month)):
            months.add(month)
    return months


async def require_no_overlapping_grant(
    work: UnitOfWork, case: Case, entitlement: Entitlement, before: Coverage, pending: PendingDecision | None = None
) -> None:
    """Check what a change has added to the coverage `before` it.

    Raises ValueAlreadyPaidFor, MonthsAlreadyCoveredByLaterGrant or BenefitAlreadyGrantedThisYear.
    """
    definition = get_benefit_definition(case.procedure, entitlement.gives)
    if not entitlement.stops and (number := await _find_later_list(work, case, entitlement)):
        raise BenefitAlreadyGrantedThisYear(number=number, what=definition.title)
    gained = (await load_coverage(work, case, entitlement, pending)).entitled - before.entitled
    for number, barred in await _find_barred_slots(work, case, definition, {slot.subject for slot in gained}, before):
        if not (doubled := barred & gained):
            continue
        if definition.once_for:
            values = {slot.subject for slot in doubled}
            paths = find_all_subjects(await load_grants(work, case, entitlement, pending))
            answer = describe_answer_in_all_languages(
                case.procedure, next(paths[one] for one in paths if one in values)
            )
            raise ValueAlreadyPaidFor(number=number, answer=answer, paragraph=definition.paragraph)
        if any(isinstance(slot.period, date) for slot in doubled):
            raise MonthsAlreadyCoveredByLaterGrant(number=number)
        raise BenefitAlreadyGrantedThisYear(number=number, what=definition.title)


async def claim_coverage(work: UnitOfWork, case: Case, entitlement: Entitlement, before: Coverage) -> None:
    """Call this after resuming, restoring or recalculating. Raises the errors of `require_no_overlapping_grant`."""
    await require_no_overlapping_grant(work, case, entitlement, before)
    await link_application_to_beneficiaries(work, case, entitlement)


def exclude_sum_awaiting_claim(coverage: Coverage, entitlement: Entitlement, stops: Iterable[PaymentStop]) -> Coverage:
    """If one of these stops spares a one-time sum only until the head claims it, the grant is not entitled to it."""
    awaits_claim = not entitlement.gives.every and any(entitlement.stop_entries[stop].spares_paid for stop in stops)
    return replace(coverage, entitled=frozenset()) if awaits_claim else coverage


async def is_stopped_sum_granted_again(work: UnitOfWork, chain: BenefitChain, *, counts_debts: bool) -> bool:
    """Return whether another application has taken the place of the chain's one-time benefit.

    With `counts_debts`, that includes one whose own sum is claimed back and not yet repaid.
    """
    if not chain.grants or chain.entitlements[-1].gives.every:
        return False
    case, entitlement = chain.grants[-1]
    if entitlement.share:
        return await _find_later_list(work, case, entitlement) is not None
    definition = get_benefit_definition(case.procedure, entitlement.gives)
    periods = list_periods(definition, entitlement.gives, [entitlement.gives.first], get_year_of_grant(case))
    subjects = find_all_subjects(await load_grants(work, case, entitlement))
    slots = frozenset(Slot(definition.code, subject, period) for subject in subjects for period in periods)
    own = await load_coverage_in_force(work, case)
    own = exclude_sum_awaiting_claim(own, entitlement, entitlement.stops) if counts_debts else replace(own, held=slots)
    found = await _find_barred_slots(work, case, definition, subjects, own)
    return any(barred & slots for _, barred in found)


async def _find_later_list(work: UnitOfWork, case: Case, entitlement: Entitlement) -> str | None:
    """Return the number of the list that was granted a listed person's share after this one had freed it."""
    if not (entitlement.share and case.procedure.gives and case.procedure.gives.once_a_year):
        return None
    recipient = await load_listed_recipient(work, case, entitlement.share)
    day = case.calendar.to_local_date(case.registered.moments["day"])
    latest = recipient.find_recipient_list_membership(case.procedure.code, day)
    return latest.number if latest and latest.application != case.application else None


async def _find_barred_slots(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, subjects: Collection[str], own: Coverage | None = None
) -> list[tuple[str, set[Slot]]]:
    """Return the number of each other application that bars these subjects from something, with those slots."""
    assert case.procedure.gives
    found = []
    for number, coverage in await _load_other_coverages(work, case, definition, subjects):
        own = own or await load_coverage_in_force(work, case)
        if barred := {slot for slot in coverage.select_barred(own, case.procedure.gives) if slot.subject in subjects}:
            found.append((number, barred))
    return found


async def _load_other_coverages(
    work: UnitOfWork, case: Case, definition: BenefitDefinition, subjects: Collection[str]
) -> list[tuple[str, Coverage]]:
    linked = await find_linked_applications(work, case, definition, subjects) - get_ids_of_case_and_predecessors(case)
    others = [await load_entitlement_with_case(work, key) for key in sorted(linked)]
    return [
        (other.registered.number, await load_coverage(work, other, entitlement))
        for other, entitlement in others
        if (other.procedure.code, entitlement.gives.what) == (case.procedure.code, definition.code)
    ]
