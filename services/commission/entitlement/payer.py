"""A provider that gives money, as its published procedures say."""

from dataclasses import dataclass, field
from datetime import date
from zoneinfo import ZoneInfo

from shared.case.read_case import editions
from shared.kernel.work import UnitOfWork
from shared.procedure.basics import Names
from shared.refusal import NotFound

PUBLISHED = "select subject from events where type = 'EditionPublished' order by at desc, subject"


@dataclass
class Payer:
    """`grounds`: on which any of its procedures stops, and which of them are `for_good`; `budgeted`: whether any
    keeps within a budget."""

    code: str
    title: Names
    zone: ZoneInfo
    today: date
    grounds: dict[str, Names] = field(default_factory=dict)
    for_good: set[str] = field(default_factory=set)
    budgeted: bool = False

    @property
    def years(self) -> tuple[int, ...]:
        """From whose budgets it gives now: a list for New Year is approved in December."""
        return (self.today.year, self.today.year + 1) if self.budgeted else ()


async def payers(work: UnitOfWork) -> dict[str, Payer]:
    """By code, in the words of the newest editions; those that are over count too, since what they gave lives on."""
    digests = [row["subject"] for row in await work.log.pool.fetch(PUBLISHED)]
    known, found = await editions(work.log, set(digests)), dict[str, Payer]()
    for edition in (known[digest].edition for digest in digests):
        gives, provider, zone = edition.procedure.gives, edition.procedure.provider, ZoneInfo(edition.act.zone)
        if gives and any(what.mci or what.tenge for what in gives.what):
            new = Payer(provider.code, provider.title, zone, work.now.astimezone(zone).date())
            payer = found.setdefault(provider.code, new)
            payer.grounds = {stop.code: stop.title for stop in gives.stops} | payer.grounds
            payer.for_good |= {stop.code for stop in gives.stops if stop.for_good}
            payer.budgeted |= gives.budget is not None
    return found


async def payer_of(work: UnitOfWork, provider: str) -> Payer:
    """Raises NotFound."""
    if (found := (await payers(work)).get(provider)) is None:
        raise NotFound
    return found
