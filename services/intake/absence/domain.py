"""When an executor is away, and who acts for them meanwhile."""

from datetime import date
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.intake.absence.refusals import ActsForThemselves, AwayAlready, BackBeforeAway, NotAway
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class AbsencePeriod(NamedTuple):
    """From the first day away until the first day back."""

    deputy: UUID
    since: date
    until: date

    def covers(self, day: date) -> bool:
        return self.since <= day < self.until


class Absences(Aggregate):
    """The absences of one executor of one provider."""

    class Recorded(Aggregate.Created):
        executor: UUID
        provider: str
        deputy: UUID
        since: date
        until: date

    class Added(Aggregate.Event):
        deputy: UUID
        since: date
        until: date

    class ReturnedEarly(Aggregate.Event):
        """Earlier than was said: `day` is the first day back."""

        day: date

    @staticmethod
    def create_id(executor: UUID, provider: str) -> str:
        return f"absences:{executor}:{provider}"

    @event(Recorded)
    def __init__(self, executor: UUID, provider: str, deputy: UUID, since: date, until: date) -> None:
        self.executor, self.provider = executor, provider
        self.periods: list[AbsencePeriod] = [AbsencePeriod(deputy, since, until)]

    # -- rules

    def add(self, deputy: UUID, since: date, until: date) -> None:
        """Another absence. The same again changes nothing. Raises AwayAlready."""
        new_period = AbsencePeriod(deputy, since, until)
        if new_period in self.periods:
            return
        if overlapping := next(
            (period for period in self.periods if period.since < until and since < period.until), None
        ):
            raise AwayAlready(since=overlapping.since, until=overlapping.until)
        self._added(deputy, since, until)

    def end_early(self, day: date) -> None:
        """End the absence that covers this day. Back since then already: nothing changes. Raises NotAway."""
        if any(period.until == day for period in self.periods):
            return
        if not any(period.covers(day) for period in self.periods):
            raise NotAway(day=day)
        self._returned_early(day)

    # -- state

    @event(Added)
    def _added(self, deputy: UUID, since: date, until: date) -> None:
        self.periods.append(AbsencePeriod(deputy, since, until))

    @event(ReturnedEarly)
    def _returned_early(self, day: date) -> None:
        self.periods = [period._replace(until=day) if period.covers(day) else period for period in self.periods]


def validate_absence(executor: UUID, deputy: UUID, since: date, until: date) -> None:
    """Raises ActsForThemselves, BackBeforeAway."""
    if executor == deputy:
        raise ActsForThemselves
    if until <= since:
        raise BackBeforeAway(since=since)


STORED: dict[str, type[DomainEvent]] = {
    "absences.recorded": Absences.Recorded,
    "absences.added": Absences.Added,
    "absences.came-back": Absences.ReturnedEarly,
}
