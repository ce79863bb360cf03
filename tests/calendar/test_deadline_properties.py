"""Property tests of `compute_deadline`, checked against naive minute-by-minute and day-by-day counting."""

from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from hypothesis import given
from hypothesis import strategies as st

from shared.calendar.calendar import Calendar, get_calendar
from shared.calendar.deadline import CalculatedDeadline, TimeLimitPause, compute_deadline
from shared.calendar.rules import WorkingTime
from shared.calendar.term import Term

ZONES = st.sampled_from(["Asia/Almaty", "Asia/Atyrau"])
MOMENTS = st.datetimes(datetime(2015, 1, 1), datetime(2024, 12, 1), timezones=st.just(UTC))  # noqa: DTZ001
WHOLE_MINUTES = MOMENTS.map(lambda at: at.replace(second=0, microsecond=0))
SHORT_TERMS = st.one_of(
    st.builds(Term, minutes=st.integers(1, 1500)),
    st.builds(Term, hours=st.integers(1, 24)),
)
WORKING_DAY_TERMS = st.builds(Term, working_days=st.integers(1, 90))
TERMS = st.one_of(
    SHORT_TERMS, WORKING_DAY_TERMS, st.builds(Term, days=st.integers(1, 60)), st.builds(Term, months=st.integers(1, 15))
)
MINUTE = timedelta(minutes=1)


@st.composite
def pauses_after(draw: st.DrawFn, moment: datetime) -> list[TimeLimitPause]:
    pairs = draw(st.lists(st.tuples(st.integers(-600, 3000), st.integers(1, 3000)), max_size=3))
    return [TimeLimitPause(start=moment + a * MINUTE, end=moment + (a + b) * MINUTE) for a, b in pairs]


MOMENTS_AND_PAUSES = WHOLE_MINUTES.flatmap(lambda at: st.tuples(st.just(at), pauses_after(at)))


def is_working_minute(minute: datetime, zone: str) -> bool:
    """Return True if this minute is working time. It deliberately restates the default hours."""
    local = minute.astimezone(ZoneInfo(zone))
    return get_calendar(zone).is_working_day(local.date()) and (
        time(9) <= local.time() < time(13) or time(14, 30) <= local.time() < time(18, 30)
    )


def is_paused(minute: datetime, pauses: list[TimeLimitPause]) -> bool:
    return any(pause.start <= minute < pause.end for pause in pauses)


def count_minutes(moment: datetime, minutes: int, zone: str, pauses: list[TimeLimitPause]) -> datetime:
    while minutes:
        minutes -= is_working_minute(moment, zone) and not is_paused(moment, pauses)
        moment += MINUTE
    return moment


def first_counted_day(moment: datetime, zone: str) -> date:
    """Return the day on which a time limit starts: the moment's own day, or the next working day."""
    local = moment.astimezone(ZoneInfo(zone))
    day = local.date() + timedelta(days=local.time() >= time(18, 30))
    while not get_calendar(zone).is_working_day(day):
        day += timedelta(days=1)
    return day


def count_days(moment: datetime, days: int, zone: str, pauses: list[TimeLimitPause]) -> date:
    day = first_counted_day(moment, zone)
    while days:
        day += timedelta(days=1)
        days -= get_calendar(zone).is_working_day(day) and not is_day_paused(day, zone, pauses)
    return day


def is_day_paused(day: date, zone: str, pauses: list[TimeLimitPause]) -> bool:
    """Return True if any working minute of this day is paused. Pauses in these tests start and end on whole minutes."""
    nine = datetime.combine(day, time(9), ZoneInfo(zone)).astimezone(UTC)
    minutes = (nine + n * MINUTE for n in range(570))
    return bool(pauses) and any(is_working_minute(at, zone) and is_paused(at, pauses) for at in minutes)


def count_months(moment: datetime, months: int, zone: str) -> date:
    """Step day by day to the same day of the target month (or its last day), then on to a working day."""
    first = day = first_counted_day(moment, zone)
    target_month = (first.year * 12 + first.month - 1) + months
    while day.year * 12 + day.month - 1 < target_month or day.day < first.day:
        if (day + timedelta(days=1)).month != day.month and day.year * 12 + day.month - 1 == target_month:
            break
        day += timedelta(days=1)
    while not get_calendar(zone).is_working_day(day):
        day += timedelta(days=1)
    return day


class TestDeadlineInvariants:
    @given(MOMENTS, MOMENTS, TERMS, ZONES)
    def test_later_start_never_gives_an_earlier_deadline(
        self, moment: datetime, other: datetime, term: Term, zone: str
    ) -> None:
        first, second = sorted([moment, other])
        assert (
            compute_deadline(first, term, get_calendar(zone)).at
            <= compute_deadline(second, term, get_calendar(zone)).at
        )

    @given(MOMENTS, MOMENTS, st.data(), st.one_of(SHORT_TERMS, WORKING_DAY_TERMS), ZONES)
    def test_later_start_never_gives_an_earlier_deadline_with_pauses(
        self, moment: datetime, other: datetime, data: st.DataObject, term: Term, zone: str
    ) -> None:
        # Not so in months: 30 and 31 January both give 28 February, and a pause on the 31st delays only the first.
        first, second = sorted([moment, other])
        pauses = data.draw(pauses_after(second))
        assert (
            compute_deadline(first, term, get_calendar(zone), pauses).at
            <= compute_deadline(second, term, get_calendar(zone), pauses).at
        )

    @given(MOMENTS_AND_PAUSES, TERMS, ZONES)
    def test_deadline_is_after_the_start(
        self, start_and_pauses: tuple[datetime, list[TimeLimitPause]], term: Term, zone: str
    ) -> None:
        assert (
            compute_deadline(start_and_pauses[0], term, get_calendar(zone), start_and_pauses[1]).at
            > start_and_pauses[0]
        )

    @given(MOMENTS_AND_PAUSES, TERMS, ZONES)
    def test_deadline_is_within_working_hours(
        self, start_and_pauses: tuple[datetime, list[TimeLimitPause]], term: Term, zone: str
    ) -> None:
        local = compute_deadline(start_and_pauses[0], term, get_calendar(zone), start_and_pauses[1]).at.astimezone(
            ZoneInfo(zone)
        )
        assert get_calendar(zone).is_working_day(local.date())
        assert time(9) < local.time() <= time(13) or time(14, 30) < local.time() <= time(18, 30)

    @given(MOMENTS_AND_PAUSES, TERMS, ZONES)
    def test_pause_never_makes_a_deadline_earlier(
        self, start_and_pauses: tuple[datetime, list[TimeLimitPause]], term: Term, zone: str
    ) -> None:
        assert (
            compute_deadline(start_and_pauses[0], term, get_calendar(zone), start_and_pauses[1]).at
            >= compute_deadline(start_and_pauses[0], term, get_calendar(zone)).at
        )

    @given(MOMENTS_AND_PAUSES, TERMS, ZONES)
    def test_deadline_round_trips_through_json_and_renders_in_every_language(
        self, start_and_pauses: tuple[datetime, list[TimeLimitPause]], term: Term, zone: str
    ) -> None:
        deadline = compute_deadline(start_and_pauses[0], term, get_calendar(zone), start_and_pauses[1])
        restored = CalculatedDeadline.model_validate_json(deadline.model_dump_json())
        assert restored == deadline
        assert all(
            reason.render(locale, ZoneInfo(zone)) for reason in restored.because for locale in ("kk", "ru", "en")
        )


class TestLimitInMinutesOrHours:
    @given(MOMENTS_AND_PAUSES, SHORT_TERMS, ZONES)
    def test_deadline_in_minutes_matches_naive_counting(
        self, start_and_pauses: tuple[datetime, list[TimeLimitPause]], term: Term, zone: str
    ) -> None:
        minutes = term.minutes or 60 * (term.hours or 0)
        assert compute_deadline(start_and_pauses[0], term, get_calendar(zone), start_and_pauses[1]).at == count_minutes(
            start_and_pauses[0], minutes, zone, start_and_pauses[1]
        )


class TestLimitInWorkingDays:
    @given(MOMENTS, WORKING_DAY_TERMS, ZONES)
    def test_deadline_in_working_days_matches_naive_counting(self, moment: datetime, term: Term, zone: str) -> None:
        local = compute_deadline(moment, term, get_calendar(zone)).at.astimezone(ZoneInfo(zone))
        assert (local.date(), local.time()) == (count_days(moment, term.count, zone, []), time(18, 30))

    @given(MOMENTS_AND_PAUSES, st.builds(Term, working_days=st.integers(1, 10)), ZONES)
    def test_deadline_in_working_days_with_pauses_matches_naive_counting(
        self, start_and_pauses: tuple[datetime, list[TimeLimitPause]], term: Term, zone: str
    ) -> None:
        local = compute_deadline(start_and_pauses[0], term, get_calendar(zone), start_and_pauses[1]).at.astimezone(
            ZoneInfo(zone)
        )
        assert (local.date(), local.time()) == (
            count_days(start_and_pauses[0], term.count, zone, start_and_pauses[1]),
            time(18, 30),
        )


class TestLimitInMonths:
    @given(MOMENTS, st.builds(Term, months=st.integers(1, 15)), ZONES)
    def test_deadline_in_months_matches_naive_counting(self, moment: datetime, term: Term, zone: str) -> None:
        local = compute_deadline(moment, term, get_calendar(zone)).at.astimezone(ZoneInfo(zone))
        assert (local.date(), local.time()) == (count_months(moment, term.count, zone), time(18, 30))


def calendar_with_hours(half_hours: list[int], week: set[int]) -> Calendar:
    """Return the Almaty calendar with custom working hours, given as half hours since midnight."""
    begin, rest, back, end = (f"{n // 2:02}:{n % 2 * 30:02}" for n in sorted(half_hours))
    days = [("mon", "tue", "wed", "thu", "fri", "sat", "sun")[n] for n in sorted(week)]
    return get_calendar(
        "Asia/Almaty",
        working_time=WorkingTime.model_validate({"week": days, "hours": [begin, end], "break": [rest, back]}),
    )


PROVIDER_CALENDARS = st.builds(
    calendar_with_hours,
    st.lists(st.integers(0, 47), min_size=4, max_size=4, unique=True),
    st.sets(st.integers(0, 6), min_size=1),
)


class TestProviderHoursInvariants:
    @given(MOMENTS, MOMENTS, TERMS, PROVIDER_CALENDARS)
    def test_deadlines_keep_the_order_of_their_starts_for_any_provider_hours(
        self, moment: datetime, other: datetime, term: Term, days: Calendar
    ) -> None:
        first, second = sorted([moment, other])
        earlier, later = compute_deadline(first, term, days).at, compute_deadline(second, term, days).at
        assert first < earlier <= later

    @given(MOMENTS, TERMS, PROVIDER_CALENDARS)
    def test_deadline_is_within_the_providers_working_hours(self, moment: datetime, term: Term, days: Calendar) -> None:
        deadline = compute_deadline(moment, term, days).at
        assert any(
            begin < deadline <= end for begin, end in days.get_working_intervals(days.to_local_date(deadline - MINUTE))
        )
