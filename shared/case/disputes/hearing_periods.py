"""Decides whether the law requires a hearing before a refusal, and calculates the time to object and the earliest refusal.

Both periods are counted from the date on which the applicant was told, even if it is a day off. Their lengths are in
`shared/regulations/general.yaml`.
"""

from datetime import date, datetime, time, timedelta
from functools import lru_cache
from typing import NamedTuple, TypedDict

from shared.calendar.calendar import Calendar
from shared.calendar.deadline import compute_applicant_deadline
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.delivery.record import Delivery, find_delivery, find_hand_over
from shared.case.events import CaseEvent
from shared.procedure.format import Procedure
from shared.procedure.general_law import HearingRule, find_hearing_time_limits

APPROXIMATE_DAYS_BY_TIME_UNIT = {"minutes": 1 / 480, "hours": 1 / 8, "working_days": 1, "days": 1, "months": 30}
"""Rough lengths in days (assumed), for comparing two time limits that are stated in different units."""


class HearingPeriods(NamedTuple):
    object_until: datetime
    refuse_from: datetime


class HearingTimes(TypedDict):
    told_at: datetime
    is_delivery_stated: bool
    object_until: datetime
    refuse_from: datetime
    delivery: Delivery | None
    refuse_from_delivery: datetime | None


def find_applicable_hearing_rule(procedure: Procedure, day: date) -> HearingRule | None:
    """Return the legal rule that requires a hearing before a refusal on this day.

    Return None if the law was not yet in force, if the procedure handles a list of recipients, or if its total time
    limit is shorter than the rule's `not_under`.
    """
    rule = find_hearing_time_limits(day)
    if rule is None or procedure.people:
        return None
    is_short = procedure.total and _estimate_time_limit_in_days(procedure.total.term) < _estimate_time_limit_in_days(
        rule.not_under
    )
    return None if is_short else rule


def calculate_hearing_periods(rule: HearingRule, calendar: Calendar, told_at: datetime) -> HearingPeriods:
    """Return the deadline for objecting to an intended refusal announced at `told_at`, and the earliest time to refuse.

    The office may refuse from the start of work on the last day of the period `rule.before`, but never while the
    applicant may still object.
    """
    object_until = compute_applicant_deadline(told_at, rule.object, calendar).at
    last_day = calendar.to_local_date(compute_applicant_deadline(told_at, rule.before, calendar).at)
    return HearingPeriods(object_until, max(object_until, calendar.get_working_intervals(last_day)[0].begin))


def count_hearing_from_delivery(
    case: Case, announcement: CaseEvent, told_at: datetime, stated: HearingPeriods, *, is_stated: bool
) -> HearingTimes:
    """Return a hearing's times, given those that its own events state. A hand-over can move them, but only to later."""
    to_day = case.calendar.to_local_date

    def extend(periods: HearingPeriods, by: Delivery | None) -> HearingPeriods:
        if by and to_day(by.at) > to_day(told_at) and (rule := find_hearing_time_limits(to_day(announcement.at))):
            return max(periods, calculate_hearing_periods(rule, case.calendar, by.at))
        return periods

    delivery, record = find_delivery(case, announcement.id, announcement.at), find_hand_over(case, announcement.id)
    stated = extend(stated, record)
    counted = stated if delivery and delivery.way == "reply" else extend(stated, delivery)
    if record and record.way != "not-found":
        told_at, is_stated = max(told_at, record.at), True
    return HearingTimes(
        told_at=told_at,
        is_delivery_stated=is_stated or told_at > announcement.at,
        object_until=stated.object_until,
        refuse_from=stated.refuse_from,
        delivery=delivery,
        refuse_from_delivery=counted.refuse_from if delivery else None,
    )


def calculate_last_day_to_announce_refusal(procedure: Procedure, calendar: Calendar, due: datetime) -> date | None:
    """Return the last working day on which the office can announce an intended refusal and still refuse by `due`.

    Return None if the law gives this refusal no hearing.
    """
    day = calendar.to_local_date(due)
    if (rule := find_applicable_hearing_rule(procedure, day)) is None:
        return None
    while not calendar.is_working_day(day) or _calculate_earliest_refusal_time(rule, calendar, day) > due:
        day -= timedelta(days=1)
    return day


@lru_cache(1_000)
def _calculate_earliest_refusal_time(rule: HearingRule, calendar: Calendar, announced_on: date) -> datetime:
    return calculate_hearing_periods(rule, calendar, datetime.combine(announced_on, time(), calendar.zone)).refuse_from


def _estimate_time_limit_in_days(term: Term) -> float:
    return term.count * APPROXIMATE_DAYS_BY_TIME_UNIT[term.unit]
