"""What a case's calculation means for a refusal. It rules grounds out, and never refuses anybody by itself."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime

from shared.case.answers import create_case_calculator, is_household_unknown
from shared.case.case import Case
from shared.case.disputes.refusal_grounds import get_applicable_refusal_ground_titles
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.people.imported_household import HouseholdUnknown
from shared.contracts.calculation import Calculation, Departure
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation import (
    CALCULATION_FAILURES,
    calculate_grant,
    check_grounds,
    describe_failed_calculation,
    find_excluded_grounds,
)
from shared.procedure.calculator import Calculator
from shared.refusal import Refused
from shared.texts.languages import Language


class GroundDoesNotApply(Refused):
    """The application cannot be refused on this `ground`, because the answers make its condition false."""

    status = 422
    field = "/ground"
    param_names = ("ground",)


class NothingToDepartFrom(Refused):
    """The decision gives reasons for a departure, although it follows the calculation."""

    status = 422
    field = "/departure"


async def load_calculator(
    work: UnitOfWork, case: Case, at: datetime, pending: Mapping[str, str] | None = None
) -> Calculator:
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    return create_case_calculator(case, case.calendar.to_local_date(at), entered, pending)


async def load_excluded_grounds(
    work: UnitOfWork, case: Case, at: datetime, pending: Mapping[str, str] | None = None
) -> set[str]:
    """While the family is unknown, a ground with a condition is also ruled out if that has no result."""
    if not any(ground.when for ground in case.procedure.refusal_grounds):
        return set()
    calculator = await load_calculator(work, case, at, pending)
    if not lacks_household_rows(case):
        return find_excluded_grounds(calculator)
    holds = check_grounds(calculator)
    return {ground.code for ground in case.procedure.refusal_grounds if ground.when and not holds.get(ground.code)}


def lacks_household_rows(case: Case) -> bool:
    return bool(case.procedure.form.household_rows) and is_household_unknown(case)


async def list_usable_ground_titles(work: UnitOfWork, case: Case, language: Language) -> dict[str, str]:
    excluded = await load_excluded_grounds(work, case, work.now)
    titles = get_applicable_refusal_ground_titles(case, language, work.now)
    return {code: title for code, title in titles.items() if code not in excluded}


async def require_ground_not_excluded(
    work: UnitOfWork, case: Case, code: str, at: datetime, pending: Mapping[str, str] | None = None
) -> None:
    if code in await load_excluded_grounds(work, case, at, pending):
        if code not in check_grounds(await load_calculator(work, case, at, pending)):
            raise HouseholdUnknown
        raise GroundDoesNotApply(ground=next(g.title for g in case.procedure.refusal_grounds if g.code == code))


async def accept_ground_or_departure(
    work: UnitOfWork, case: Case, ground: str, at: datetime, reasons: str | None
) -> Departure | None:
    """`reasons` are needed exactly if the ground is ruled out. Raises GroundDoesNotApply or NothingToDepartFrom."""
    if reasons is None:
        await require_ground_not_excluded(work, case, ground, at)
        return None
    if ground not in await load_excluded_grounds(work, case, at):
        raise NothingToDepartFrom
    return Departure(reasons=Personal(person=case.person, text=reasons))


async def calculate_for_refusal(
    work: UnitOfWork, case: Case, at: datetime, pending: Mapping[str, str] | None = None
) -> Calculation | None:
    """Return None if the procedure has no rules. A refusal does not wait for rules that have no result."""
    if not case.procedure.is_calculated:
        return None
    calculator = await load_calculator(work, case, at, pending)
    with suppress(*CALCULATION_FAILURES):
        return calculate_grant(calculator)
    return describe_failed_calculation(calculator, None, None)
