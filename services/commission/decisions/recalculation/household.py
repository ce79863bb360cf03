"""Accepts the household that a recalculation is for, so that nobody is paid for in two families."""

from collections.abc import Iterable, Mapping
from datetime import date

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import find_earlier_grants
from services.commission.benefits.entitlement.grant_coverage import get_year_of_grant
from services.commission.decisions.recalculation.commands import RecalculateBenefit
from services.commission.decisions.recalculation.refusals import (
    HouseholdDiffersFromRows,
    MemberAlreadyPaidFor,
    OfficialListsOwnIin,
)
from shared.case.answers import move_household_answers
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.coverage import list_periods, list_running_months
from shared.case.money.payment_status import list_payment_months
from shared.case.money.recalculations import (
    find_household_of_month,
    list_months_lost_to_late_start,
    list_period_starts,
    list_recalculations,
)
from shared.contracts.commission import Giving
from shared.contracts.intake import Relative
from shared.contracts.personal import Personal
from shared.identity.digests import compute_person_pseudonym
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.refusal import raise_combined_request_errors
from shared.web.commands import ActorContext
from shared.web.household import check_household


def accept_household(
    acting: ActorContext, case: Case, command: RecalculateBenefit, since: date
) -> tuple[Relative, ...]:
    """Return the listed members, or else those of that month. Raises OfficialListsOwnIin or an error of `check_household`."""
    if command.household is None:
        return find_household_of_month(case, since)
    applicant = case.registered.applicant.number.text or ""
    raise_combined_request_errors(check_household(command.household, applicant, case.procedure))
    for index, member in enumerate(command.household):
        if acting.identity.has_iin(member.number):
            raise OfficialListsOwnIin().attach_to_field(f"/household/{index}/number")
    return tuple(
        Relative(
            number=Personal(person=case.person, text=member.number),
            name=Personal(person=case.person, text=member.name),
            mark=compute_person_pseudonym(acting.secret, member.number),
        )
        for member in command.household
    )


def carry_answers_over(answers: dict[str, str], old: tuple[Relative, ...], new: tuple[Relative, ...]) -> dict[str, str]:
    """Return the answers with each member's row at the member's new place. The number of rows stays."""
    if old == new or HOUSEHOLD_ROWS_CODE not in answers:
        return answers
    moved = move_household_answers(answers, [member.mark for member in old], [member.mark for member in new])
    return moved | {HOUSEHOLD_ROWS_CODE: answers[HOUSEHOLD_ROWS_CODE]}


def require_person_in_each_row(answers: Mapping[str, str], household: tuple[Relative, ...]) -> None:
    """Raise HouseholdDiffersFromRows unless the answers have one row for the applicant and one for each member."""
    if (rows := answers.get(HOUSEHOLD_ROWS_CODE)) and int(rows) != len(household) + 1:
        raise HouseholdDiffersFromRows(rows=int(rows), members=len(household))


async def find_covered_members(
    work: UnitOfWork, case: Case, gives: Giving, household: tuple[Relative, ...], months: Iterable[date]
) -> dict[date, list[Relative]]:
    """Return the members whom another grant covers in each of these months."""
    definition = get_benefit_definition(case.procedure, gives)
    is_for_members = definition.family and not definition.once_for
    grants = await find_earlier_grants(work, case, definition, household=household) if is_for_members else []
    covered = {}
    for month in months:
        needed = list_periods(definition, gives, [month], get_year_of_grant(case))
        covered[month] = [
            member for member in household if any(grant.list_barred_periods(member.mark) & needed for grant in grants)
        ]
    return covered


async def is_split_needed_to_add_member(work: UnitOfWork, case: Case, gives: Giving, since: date) -> bool:
    """Return whether another grant covers a former member in `since`, but not in an earlier month of its period.

    A recalculation runs to the end of its period, so the member can return only once `since` starts a new one.
    """
    start = max(one for one in list_period_starts(case) if one <= since)
    earlier = [month for month in list_payment_months(gives) if start <= month < since]
    households = [case.household, *(change.household or () for change in list_recalculations(case))]
    former = {member.mark: member for household in households for member in household}
    for member in find_household_of_month(case, since):
        del former[member.mark]
    covered = await find_covered_members(work, case, gives, tuple(former.values()), [*earlier, since])
    return any(member not in covered[month] for member in covered[since] for month in earlier)


async def require_members_not_paid_for(
    work: UnitOfWork, case: Case, entitlement: Entitlement, gives: Giving, since: date, household: tuple[Relative, ...]
) -> None:
    """Raise MemberAlreadyPaidFor if another grant covers a member in the period of `gives` that begins with `since`.

    A new member must not cost the family a month that it had. A member who is why `since` has no payment is named too.
    """
    definition = get_benefit_definition(case.procedure, gives)
    if definition.once_for or not definition.family:
        return
    until = min((start for start in list_period_starts(case) if start > since), default=date.max)
    running = list_running_months(gives, entitlement.benefit_stopped_since)
    if since not in list_payment_months(entitlement.gives):
        running |= {since}.intersection(list_months_lost_to_late_start(case, gives))
    listed = {member.mark for member in find_household_of_month(case, since)}
    grants = await find_earlier_grants(work, case, definition, household=household)
    for index, member in enumerate(household):
        months = running if member.mark in listed else running.union(entitlement.months, list_payment_months(gives))
        needed = list_periods(
            definition, gives, [one for one in months if since <= one < until], get_year_of_grant(case)
        )
        for grant in grants:
            if grant.list_barred_periods(member.mark) & needed:
                raise MemberAlreadyPaidFor(number=grant.number).attach_to_field(f"/household/{index}/number")
