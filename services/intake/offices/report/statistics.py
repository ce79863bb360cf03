"""The public statistics: how each service's cases ended, by year.

The statistics need no login. To limit the load, each process counts all years in one query, at most once an hour.
"""

import asyncio
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import NamedTuple

from services.intake.offices.report.projections import query_yearly_decision_statistics
from services.intake.offices.report.schemas import PublicStatisticsResponse, ServiceStatistics
from shared.calendar.today import date_in_default_zone
from shared.case.loading import load_regulation_edition_contents
from shared.kernel.store.event_store import EventRow, EventStore
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language

STATISTICS_CACHE_LIFETIME = timedelta(hours=1)


class StatisticsSnapshot(NamedTuple):
    at: datetime
    rows: list[EventRow]
    edition_by_procedure: dict[str, RegulationEdition]


@dataclass
class StatisticsCache:
    """Caches the public statistics for an hour.

    The hour is measured on the clock used for legal deadlines, so moving a demonstration's clock refreshes the cache.
    """

    _counted: StatisticsSnapshot | None = None
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def load(self, store: EventStore, now: datetime) -> StatisticsSnapshot:
        async with self._lock:
            if self._counted is None or abs(now - self._counted.at) >= STATISTICS_CACHE_LIFETIME:
                rows = await query_yearly_decision_statistics(store)
                editions = {edition.code: edition for edition in await load_regulation_edition_contents(store)}
                self._counted = StatisticsSnapshot(now, rows, editions)
            return self._counted


def build_statistics_response(
    counted: StatisticsSnapshot, provider: str | None, year: int | None, language: Language
) -> PublicStatisticsResponse:
    """Return the public statistics of one year, by default the latest year that has any."""
    rows = [row for row in counted.rows if not provider or row["provider"] == provider]
    years = sorted({row["year"] for row in rows})
    year = year or max(years, default=date_in_default_zone(counted.at).year)
    items = [
        _build_service_statistics(row, counted.edition_by_procedure[row["procedure"]], language)
        for row in rows
        if row["year"] == year
    ]
    return PublicStatisticsResponse(year=year, years=years, as_of=counted.at, items=items)


def _build_service_statistics(row: EventRow, edition: RegulationEdition, language: Language) -> ServiceStatistics:
    names = get_display_names(edition)
    return ServiceStatistics(
        **{
            name: row[name]
            for name in ("procedure", "provider", "decisions", "grants", "median_working_days", "on_time")
        },
        title=getattr(names.short, language),
        provider_title=getattr(names.provider, language),
        share_on_time=round(row["on_time"] / row["decisions"], 4),
    )
