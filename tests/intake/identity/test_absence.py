"""Unit tests of the aggregate that records an executor's absences."""

from datetime import date
from uuid import UUID

import pytest

from services.intake.identity.absence.domain import ExecutorAbsences, validate_absence
from services.intake.identity.absence.refusals import (
    AbsencePeriodsOverlap,
    ExecutorCannotBeOwnDeputy,
    ExecutorNotAbsent,
    ReturnDateNotAfterAbsenceStart,
)

ERLAN, DANA, SAULE = (UUID(int=n) for n in range(1, 4))


def december(day: int) -> date:
    return date(2019, 12, day)


def make_absences() -> ExecutorAbsences:
    """Return Erlan's absence from 2 December until his return on 9 December, with Dana as deputy."""
    return ExecutorAbsences(ERLAN, "karaganda-region", DANA, december(2), december(9))


class TestWhileAnExecutorIsAway:
    def test_early_return_shortens_the_absence(self) -> None:
        absences = make_absences()
        absences.end_absence_early(december(5))
        assert absences.periods == [(DANA, december(2), december(5))]

    def test_recording_the_same_return_twice_changes_nothing(self) -> None:
        absences = make_absences()
        absences.end_absence_early(december(5))
        absences.end_absence_early(december(5))
        assert len(absences.pending_events) == 2

    def test_next_absence_may_start_on_the_day_of_return(self) -> None:
        absences = make_absences()
        absences.add_absence(SAULE, december(9), december(12))
        assert absences.periods[-1] == (SAULE, december(9), december(12))

    def test_overlapping_absence_is_refused(self) -> None:
        with pytest.raises(AbsencePeriodsOverlap):
            make_absences().add_absence(SAULE, december(8), december(12))

    def test_recording_the_same_absence_twice_changes_nothing(self) -> None:
        absences = make_absences()
        absences.add_absence(DANA, december(2), december(9))
        assert len(absences.pending_events) == 1

    def test_return_is_refused_when_executor_is_not_absent(self) -> None:
        with pytest.raises(ExecutorNotAbsent):
            make_absences().end_absence_early(december(10))


class TestInvalidAbsence:
    def test_executor_cannot_be_their_own_deputy(self) -> None:
        with pytest.raises(ExecutorCannotBeOwnDeputy):
            validate_absence(ERLAN, ERLAN, december(2), december(9))

    def test_absence_must_end_after_it_starts(self) -> None:
        with pytest.raises(ReturnDateNotAfterAbsenceStart):
            validate_absence(ERLAN, DANA, december(9), december(9))
