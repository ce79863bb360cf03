"""The aggregate that records when an executor is absent and which deputy acts for them."""

from datetime import date
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.intake.identity.absence.refusals import (
    AbsencePeriodsOverlap,
    ExecutorCannotBeOwnDeputy,
    ExecutorNotAbsent,
    ReturnDateNotAfterAbsenceStart,
)
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class AbsencePeriod(NamedTuple):
    """A period in which an executor is absent. `since` is the first day away and `until` is the first day back."""

    deputy: UUID
    since: date
    until: date

    def includes_day(self, day: date) -> bool:
        return self.since <= day < self.until


class ExecutorAbsences(Aggregate):
    """The aggregate that holds all absences of one executor (case handler) at one service provider (government
    office).
    """

    class FirstAbsenceRecorded(Aggregate.Created):
        executor: UUID
        provider: str
        deputy: UUID
        since: date
        until: date

    class AbsenceAdded(Aggregate.Event):
        deputy: UUID
        since: date
        until: date

    class ExecutorReturnedEarly(Aggregate.Event):
        """The executor returned earlier than planned. `day` is the first day back."""

        day: date

    @staticmethod
    def create_id(executor: UUID, provider: str) -> str:
        return f"absences:{executor}:{provider}"

    @event(FirstAbsenceRecorded)
    def __init__(self, executor: UUID, provider: str, deputy: UUID, since: date, until: date) -> None:
        self.executor, self.provider = executor, provider
        self.periods: list[AbsencePeriod] = [AbsencePeriod(deputy, since, until)]

    # -- rules

    def add_absence(self, deputy: UUID, since: date, until: date) -> None:
        """Add an absence, unless the same absence is already recorded.

        Raise AbsencePeriodsOverlap if it overlaps another absence.
        """
        new_period = AbsencePeriod(deputy, since, until)
        if new_period in self.periods:
            return
        if overlapping := next(
            (period for period in self.periods if period.since < until and since < period.until), None
        ):
            raise AbsencePeriodsOverlap(since=overlapping.since, until=overlapping.until)
        self._apply_absence_added(deputy, since, until)

    def end_absence_early(self, day: date) -> None:
        """End the absence that covers this day. Do nothing if an absence already ends on this day.

        Raise ExecutorNotAbsent if no absence covers the day.
        """
        if any(period.until == day for period in self.periods):
            return
        if not any(period.includes_day(day) for period in self.periods):
            raise ExecutorNotAbsent(day=day)
        self._apply_returned_early(day)

    # -- state

    @event(AbsenceAdded)
    def _apply_absence_added(self, deputy: UUID, since: date, until: date) -> None:
        self.periods.append(AbsencePeriod(deputy, since, until))

    @event(ExecutorReturnedEarly)
    def _apply_returned_early(self, day: date) -> None:
        self.periods = [period._replace(until=day) if period.includes_day(day) else period for period in self.periods]


def validate_absence(executor: UUID, deputy: UUID, since: date, until: date) -> None:
    """Raise ExecutorCannotBeOwnDeputy if the executor is their own deputy, or ReturnDateNotAfterAbsenceStart if the
    period has no days.
    """
    if executor == deputy:
        raise ExecutorCannotBeOwnDeputy
    if until <= since:
        raise ReturnDateNotAfterAbsenceStart(since=since)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "absences.recorded": ExecutorAbsences.FirstAbsenceRecorded,
    "absences.added": ExecutorAbsences.AbsenceAdded,
    "absences.came-back": ExecutorAbsences.ExecutorReturnedEarly,
}
