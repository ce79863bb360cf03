"""What is given by a determination: who has it already, what the budget still has, and what it comes to."""

from datetime import date, datetime
from decimal import Decimal

from services.commission.entitlement.budget import Budget
from services.commission.entitlement.changing import changing, heed
from services.commission.entitlement.claim import Claim
from services.commission.entitlement.commands import SetBudget
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.earlier import Earlier, claims_of, counted_from, given_before, note_with_all
from services.commission.entitlement.reckoning import giving
from services.commission.entitlement.refusals import GivenAlready, NoBudget
from services.commission.entitlement.renewal import Right
from shared.calendar.due import DAY
from shared.case.case import Case
from shared.case.figures import entered_for
from shared.contracts.commission import Giving, Proposed
from shared.identity.roles import Role
from shared.kernel.work import UnitOfWork
from shared.procedure.gives import Gives
from shared.web.commands import Acting


async def set_budget(work: UnitOfWork, acting: Acting, provider: str, year: int, command: SetBudget) -> str:
    acting.caller.must(Role.HEAD, provider=provider)
    acting.writes(work, Role.HEAD, provider=provider)
    stream = Budget.create_id(provider, year)
    if budget := await work.find(Budget, stream):
        budget.change(command.amount, acting.account, work.now)
    else:
        budget = Budget(provider, year, f"{command.amount:.2f}", acting.account, work.now)
    work.save(budget)
    return stream


async def give(
    work: UnitOfWork, case: Case, gives: Gives, said: Proposed, at: datetime, renewed: Right | None
) -> Giving:
    """In one commit with the determination, so that two at once can't both win. `at`: when it is decided, which may have been
    on paper last year. Raises GivenAlready, NoBudget, BudgetSpent, MissingFigure."""
    day, what = case.calendar.day_of(at), gives.known(said.what)
    before, entered = await given_before(work, case, what), await entered_for(work, case.edition.act.code)
    given = giving(gives, said, counted_from(case, before), renewed.last + DAY if renewed else day, entered=entered)
    given = given.model_copy(update={"renews": renewed and renewed.number})
    _must_be_new(gives, given, before, day.year)
    if gives.once_a_year:
        await _claim(work, case, gives, given, day.year)
    await reserve(work, case, gives, given, day.year)
    if entitlement := await work.find(Entitlement, Entitlement.create_id(case.application)):
        entitlement.give_anew(given, budget_of(case, day.year))
        if stopped := Decimal(given.total) - entitlement.cost:
            await free(work, case, gives, stopped, day.year)
    else:
        entitlement = Entitlement(case.application, given, at, budget_of(case, day.year))
    work.save(entitlement)
    if applicant := await note_with_all(work, case, what):
        await heed(work, case, entitlement, applicant.circumstances)
    return given


async def take_back(work: UnitOfWork, case: Case, gives: Gives, at: datetime) -> None:
    """All that `give` did for the determination of that instant."""
    entitlement = await work.load(Entitlement, Entitlement.create_id(case.application))
    async with changing(work, entitlement):
        entitlement.annul()
    if gives.once_a_year:
        for stream in claims_of(case, gives.known(entitlement.gives.what), case.calendar.day_of(at).year).values():
            claim = await work.load(Claim, stream)
            claim.release()
            work.save(claim)


def budget_of(case: Case, year: int) -> str | None:
    """Its stream, where the text keeps within one."""
    gives = case.procedure.gives
    return Budget.create_id(case.registered.provider, year) if gives and gives.budget else None


async def reserve(work: UnitOfWork, case: Case, gives: Gives, given: Giving, year: int) -> None:
    """In the provider's budget of the year, where the text keeps within one. Raises NoBudget, BudgetSpent."""
    if gives.budget is None:
        return
    budget = await work.find(Budget, Budget.create_id(case.registered.provider, year))
    if budget is None:
        raise NoBudget(year=year, paragraph=gives.budget.paragraph)
    budget.reserve(case.application, Decimal(given.total))
    work.save(budget)


async def free(work: UnitOfWork, case: Case, gives: Gives, sum_: Decimal, year: int) -> None:
    """What was reserved so and isn't given."""
    if gives.budget is None:
        return
    budget = await work.load(Budget, Budget.create_id(case.registered.provider, year))
    budget.free(case.application, sum_)
    work.save(budget)


def _must_be_new(gives: Gives, given: Giving, before: list[Earlier], year: int) -> None:
    """Raises GivenAlready: this year, under whichever act, or for all the months that it would be for."""
    what = gives.known(given.what)
    if gives.once_a_year and (same := next((one for one in before if one.year == year), None)):
        raise GivenAlready(number=same.number, what=what.title, paragraph=gives.once_a_year.paragraph)
    if what.every and not given.payments:
        raise GivenAlready(
            number=max(before, key=lambda one: max(one.covers, default=date.min)).number, what=what.title
        )


async def _claim(work: UnitOfWork, case: Case, gives: Gives, given: Giving, year: int) -> None:
    what, registered = gives.known(given.what), case.registered
    named = claims_of(case, what, year)
    assert gives.once_a_year
    await work.expect((), named.values())
    for mark, stream in named.items():
        if (claim := await work.find(Claim, stream)) is None:
            claim = Claim(registered.procedure, what.code, year, mark, case.application, registered.number)
        elif claim.held:
            raise GivenAlready(number=claim.number, what=what.title, paragraph=gives.once_a_year.paragraph)
        else:
            claim.take(case.application, registered.number)
        work.save(claim)
