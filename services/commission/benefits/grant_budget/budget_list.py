"""Lists the providers that grant money, with their budgets for this year and the next."""

from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.schemas import build_budget_response
from services.commission.benefits.grant_budget.schemas import BudgetYearResponse, ProviderBudgetsResponse
from shared.case.loading import load_regulation_edition_contents
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import get_display_names
from shared.procedure.expiry import list_unexpired_editions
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
    short_title: TrilingualName
    zone: ZoneInfo
    years: tuple[int, int]
    is_required: bool
    first_year: int | None


async def load_granting_providers(work: UnitOfWork) -> dict[str, GrantingProvider]:
    """Return the providers that grant money, by provider code.

    Providers of expired acts are included, because the last cases under those acts may still await a decision.
    """
    all_editions = await load_regulation_edition_contents(work.store)
    unexpired = _group_granting_editions_by_provider(list_unexpired_editions(all_editions, work.now))
    return {
        code: _build_granting_provider(editions, unexpired.get(code, []), work.now)
        for code, editions in _group_granting_editions_by_provider(all_editions).items()
    }


def _group_granting_editions_by_provider(editions: list[RegulationEdition]) -> dict[str, list[RegulationEdition]]:
    editions_by_provider: dict[str, list[RegulationEdition]] = {}
    for edition in editions:
        if _requires_budget(edition) or edition.procedure.awards_sum:
            editions_by_provider.setdefault(edition.procedure.provider.code, []).append(edition)
    return editions_by_provider


def _requires_budget(edition: RegulationEdition) -> bool:
    return bool(edition.procedure.gives and edition.procedure.gives.budget)


def _build_granting_provider(
    editions: list[RegulationEdition], unexpired: list[RegulationEdition], now: datetime
) -> GrantingProvider:
    provider, zone = editions[-1].procedure.provider, ZoneInfo(editions[-1].act.zone)
    year = now.astimezone(zone).year
    return GrantingProvider(
        provider.code,
        provider.title,
        get_display_names(editions[-1]).provider,
        zone,
        (year, year + 1),
        is_required=any(map(_requires_budget, editions)),
        first_year=min((edition.act.in_force.since.year for edition in unexpired), default=None),
    )


async def build_provider_budgets_response(
    work: UnitOfWork, holder: GrantingProvider, language: Language, *, with_amounts: bool
) -> ProviderBudgetsResponse:
    years = []
    for year in holder.years:
        budget = await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(holder.code, year))
        amounts = build_budget_response(budget) if budget and with_amounts else None
        years.append(BudgetYearResponse(year=year, is_set=bool(budget and not budget.awaits_amount), amounts=amounts))
    return ProviderBudgetsResponse(
        provider=holder.code,
        title=getattr(holder.title, language),
        short_title=getattr(holder.short_title, language),
        is_required=holder.is_required,
        is_active=holder.first_year is not None,
        grants_this_year=holder.first_year is not None and holder.first_year <= holder.years[0],
        years=years,
    )
