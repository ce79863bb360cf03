"""Providers that pay money benefits or contracts, derived from their published procedures."""

from dataclasses import dataclass, field
from datetime import date
from zoneinfo import ZoneInfo

from shared.case.loading import load_regulation_editions
from shared.case.money.payment_details import pays_by_contract
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import get_display_names
from shared.refusal import NotFound

REGULATION_EDITION_DIGESTS_SQL = "select subject from events where type = 'EditionPublished' order by at desc, subject"


@dataclass
class PayingProvider:
    """A service provider (government office) that pays benefits or contracts.

    `stop_grounds` are the legal reasons for which any of its procedures stops payments. `has_budget` is true if any
    procedure is limited by a budget.
    """

    code: str
    title: TrilingualName
    short_title: TrilingualName
    zone: ZoneInfo
    today: date
    stop_grounds: dict[str, TrilingualName] = field(default_factory=dict)
    permanent_grounds: set[str] = field(default_factory=set)
    has_budget: bool = False
    pays_benefits: bool = False

    @property
    def budget_years(self) -> tuple[int, ...]:
        """The years whose budgets the service provider can use for grants today.

        Next year is included, because the list of recipients of a New Year benefit is approved in December.
        """
        return (self.today.year, self.today.year + 1) if self.has_budget else ()


async def load_payers(work: UnitOfWork) -> dict[str, PayingProvider]:
    """Return all service providers that pay money, by code, with titles from the newest editions of the regulations.

    Expired editions count too, because benefits granted under them continue.
    """
    digests = [row["subject"] for row in await work.store.pool.fetch(REGULATION_EDITION_DIGESTS_SQL)]
    editions_by_digest, payers_by_code = (
        await load_regulation_editions(work.store, set(digests)),
        dict[str, PayingProvider](),
    )
    editions = (editions_by_digest[digest].edition for digest in digests)
    for edition in sorted(editions, key=lambda one: one.procedure.gives is None):  # payers of benefits come first
        gives, provider, zone = edition.procedure.gives, edition.procedure.provider, ZoneInfo(edition.act.zone)
        short_title = get_display_names(edition).provider
        new = PayingProvider(provider.code, provider.title, short_title, zone, work.now.astimezone(zone).date())
        if pays_by_contract(edition.procedure):
            payers_by_code.setdefault(provider.code, new)
        if gives and any(what.count_stated_amounts() for what in gives.what):
            payer = payers_by_code.setdefault(provider.code, new)
            payer.pays_benefits = True
            payer.stop_grounds = {stop.code: stop.title for stop in gives.stops} | payer.stop_grounds
            payer.permanent_grounds |= {stop.code for stop in gives.stops if stop.for_good}
            payer.has_budget |= gives.budget is not None
    return payers_by_code


async def load_payer(work: UnitOfWork, provider: str) -> PayingProvider:
    """Return the paying provider with this code. Raises NotFound."""
    if (payer := (await load_payers(work)).get(provider)) is None:
        raise NotFound
    return payer
