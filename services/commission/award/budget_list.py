"""Lists the providers that grant money, with their budgets for this year and the next."""

from dataclasses import dataclass
from zoneinfo import ZoneInfo

from services.commission.award.schemas import BudgetYearResponse, ProviderBudgetsResponse
from services.commission.entitlement.budget import YearlyBudget
from services.commission.entitlement.schemas import build_budget_response
from shared.case.loading import load_regulation_edition_contents
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.basics import TrilingualName
from shared.texts.languages import Language


@dataclass(frozen=True)
class GrantingProvider:
    """A provider that grants money and so can have a yearly budget.

    `is_required` is true if the provider's benefits cannot be granted without a budget. For sums that a commission
    grants, a budget is optional. `first_year` is the year in which the earliest of its unexpired acts takes effect, or
    None if all have expired.
    """

    code: str
    title: TrilingualName
    zone: ZoneInfo
    years: tuple[int, int]
    is_required: bool
    first_year: int | None


async def load_granting_providers(work: UnitOfWork) -> dict[str, GrantingProvider]:
    """Return the providers that grant money, by provider code.

    Providers of expired acts are included, because the last cases under those acts may still await a decision.
    """
    holders: dict[str, GrantingProvider] = {}
    for edition in await load_regulation_edition_contents(work.store):
        procedure, zone = edition.procedure, ZoneInfo(edition.act.zone)
        is_required = bool(procedure.gives and procedure.gives.budget)
        if is_required or procedure.awards_sum:
            earlier, year = holders.get(procedure.provider.code), work.now.astimezone(zone).year
            first_years = [] if edition.act.has_expired(work.now) else [edition.act.in_force.since.year]
            if earlier and earlier.first_year:
                first_years.append(earlier.first_year)
            holders[procedure.provider.code] = GrantingProvider(
                procedure.provider.code,
                procedure.provider.title,
                zone,
                (year, year + 1),
                is_required=is_required or bool(earlier and earlier.is_required),
                first_year=min(first_years, default=None),
            )
    return holders


async def build_provider_budgets_response(
    work: UnitOfWork, holder: GrantingProvider, language: Language, *, with_amounts: bool
) -> ProviderBudgetsResponse:
    years = []
    for year in holder.years:
        budget = await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(holder.code, year))
        amounts = build_budget_response(budget) if budget and with_amounts else None
        years.append(BudgetYearResponse(year=year, is_set=budget is not None, amounts=amounts))
    return ProviderBudgetsResponse(
        provider=holder.code,
        title=getattr(holder.title, language),
        is_required=holder.is_required,
        is_active=holder.first_year is not None,
        grants_this_year=holder.first_year is not None and holder.first_year <= holder.years[0],
        years=years,
    )
