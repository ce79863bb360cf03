"""Builds an application's row of the register from the events of its case.

When a decision is cancelled, a new case (the successor) decides the application again. The successor's row then
replaces the earlier case's row, and keeps the day on which the application was first received.
"""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from services.intake.cases.projection_context import RegisterProjectionContext
from services.intake.offices.register.filters import RegisterOutcome
from services.intake.offices.register.holders import list_holder_keys
from services.intake.offices.search.projections import list_open_steps_by_deadline, list_search_words
from shared.calendar.calendar import Calendar
from shared.calendar.explanation import list_dates_in_inclusive_range
from shared.case.annulment import is_left_out_of_register
from shared.case.award import find_day_of_vote
from shared.case.case import Case
from shared.case.conversation import is_applicant_message_unanswered
from shared.case.deadlines.action_times import list_action_durations
from shared.case.deadlines.limits import list_time_limits
from shared.case.disputes.complaints import list_complaints
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.money.benefit_calculation import calculate_benefit
from shared.case.money.granted_sum import get_granted_sum, get_sum_per_listed_person, has_ended_with_grant
from shared.case.people.assignees import find_assigned_or_last_executor, get_involved_offices_except_provider
from shared.case.successors import calculate_increase_over_earlier_grants, find_decision_cancelled_event
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined
from shared.kernel.projections.projection import ReadModelRows
from shared.kernel.store.event_store import EventRow
from shared.procedure.figures import ReferenceAmountNotSet

KAZAKH_ALPHABET = "аәбвгғдеёжзийкқлмнңоөпрстуұүфхһцчшщъыіьэюя"
MAX_LENGTH_OF_NAME_SORT_KEY = 40
SORT_KEY_FOR_ERASED_NAME = "\uffff"
_SORT_CODE_BY_KAZAKH_LETTER = {ord(letter): 0x400 + place for place, letter in enumerate(KAZAKH_ALPHABET)}


def build_case_register_rows(subject: str, rows: list[EventRow], context: RegisterProjectionContext) -> ReadModelRows:
    case = context.get_case("intake", subject, rows)
    if is_left_out_of_register(case) or find_decision_cancelled_event(case):
        return []
    registered, steps, chain = (
        case.registered,
        list_open_steps_by_deadline(case),
        [*context.list_predecessors(case), case],
    )
    return [
        {
            "subject": subject,
            "person": case.person,
            "provider": registered.provider,
            "offices": sorted(get_involved_offices_except_provider(case)),
            "procedure": registered.procedure,
            "edition": case.digest,
            "unit": registered.unit,
            "executor": find_assigned_or_last_executor(case, rows),
            "channel": registered.channel,
            "step": steps[0][1] if steps else None,
            "holders": list_holder_keys(case, steps[0][1]) if steps else None,
            "proposed": None if case.progress.ended else _calculate_sum_proposed_by_commission(case, context),
            "unanswered": is_applicant_message_unanswered(case),
            "name_key": build_name_sort_key(
                case.corrected_fields.get("applicant.name", registered.applicant.name.text)
            ),
            "words": list_search_words(chain),
            **_build_date_columns(case),
            **_build_deadline_columns(chain),
            **_build_outcome_and_sum_columns(chain, context),
            **_build_hearing_complaint_and_successor_columns(chain),
            **_build_action_duration_columns(case),
        }
    ]


def _build_outcome_and_sum_columns(chain: Sequence[Case], context: RegisterProjectionContext) -> dict[str, str | None]:
    """Return the application's outcome and granted sum. `chain` holds the application's cases, oldest first.

    The sum of a cancelled grant still counts until a later case makes a new grant.
    """
    outcome = get_case_status_for_register(chain[-1])
    granted = [case for case in chain if get_case_status_for_register(case) == "granted"]
    if not granted:
        return {"outcome": outcome, "sum": None}
    total = (
        _sum_grants_to_listed_people(granted, context) if granted[-1].procedure.people else get_granted_sum(granted[-1])
    )
    return {
        "outcome": "running" if outcome == "running" else "granted",
        "sum": None if granted[-1].is_erased else total,
    }


def _sum_grants_to_listed_people(cases: Sequence[Case], context: RegisterProjectionContext) -> str | None:
    """Return what these lists granted together. Each of them skipped the people who already had the benefit."""
    sums = {case: get_sum_per_listed_person(case) for case in cases}
    totals = [each * context.count_people_granted(case) for case, each in sums.items() if each is not None]
    return f"{sum(totals):.2f}" if totals else None


def _build_hearing_complaint_and_successor_columns(chain: Sequence[Case]) -> dict[str, Any]:
    *earlier, case = chain
    hearing, revocation = find_latest_hearing(case), find_standing_revocation(case)
    return {
        "revoked_on": case.calendar.to_local_date(revocation.at) if revocation else None,
        "refuse_from": hearing.earliest_refusal_time if hearing and hearing.is_open else None,
        "heard": hearing is not None or any(map(find_latest_hearing, earlier)),
        "has_open_complaint": any(complaint.is_open for complaint in list_complaints(case)),
        "earlier_cases": [cancelled.subject for cancelled in earlier] or None,
        "anew_of": earlier[-1].registered.number if earlier else None,
    }


def _build_action_duration_columns(case: Case) -> dict[str, list[Any]]:
    times = list_action_durations(case)
    return {
        "done_actions": [time.action for time in times],
        "done_on": [case.calendar.to_local_date(time.done_at) for time in times],
        "done_minutes": [round(time.working_time.total_seconds() / 60) for time in times],
    }


def get_case_status_for_register(case: Case) -> RegisterOutcome:
    """Return the case's status for the register of cases: `running`, `granted`, `refused` or `withdrawn`.

    A case whose contract was declined or never signed counts as withdrawn.
    """
    ended = case.progress.ended
    if ended is None:
        return "running"
    if ended.outcome == "refused":
        return "refused"
    return "granted" if has_ended_with_grant(case) else "withdrawn"


def build_name_sort_key(name: str | None) -> str:
    """Return a key that sorts names by the Kazakh alphabet, which includes the Russian one. Erased names come last.

    The table sorts by code point, which would put Ә and Қ after Я.
    """
    if not name:
        return SORT_KEY_FOR_ERASED_NAME
    letters = "".join(sign for sign in name.casefold() if sign.isalnum() or sign == " ")
    return letters.strip()[:MAX_LENGTH_OF_NAME_SORT_KEY].translate(_SORT_CODE_BY_KAZAKH_LETTER)


def _build_date_columns(case: Case) -> dict[str, datetime | date | int | None]:
    received_at, ended = case.applied_at, case.progress.ended
    received_on = case.calendar.to_local_date(received_at)
    ended_on = case.calendar.to_local_date(ended.at) if ended else None
    return {
        "received_at": received_at,
        "received_on": received_on,
        "ended_at": ended.at if ended else None,
        "ended_on": ended_on,
        "working_days": _count_working_days(case.calendar, received_on, ended_on) if ended_on else None,
    }


def _count_working_days(calendar: Calendar, after: date, last: date) -> int:
    return sum(day > after and calendar.is_working_day(day) for day in list_dates_in_inclusive_range(after, last))


def _build_deadline_columns(chain: Sequence[Case]) -> dict[str, Any]:
    """Return the deadline columns for all cases of one application. A deadline missed in an earlier case still counts."""
    unkept = (limit for case in chain for limit in list_time_limits(case) if not limit.is_deadline_met)
    limits = sorted(unkept, key=lambda limit: limit.due)
    return {
        "due": next((limit.due for limit in limits if limit.is_running), None),
        "late_after": limits[0].due if limits else None,
        "limits": [(limit.action, limit.due, limit.done_at) for limit in limits] or None,
    }


def _calculate_sum_proposed_by_commission(case: Case, context: RegisterProjectionContext) -> str | None:
    """Return the sum in tenge that a commission has voted to grant and that still awaits the final decision.

    What cancelled decisions on the same application had granted is subtracted.

    Return None if there is no such sum. A benefit is converted to tenge with the monthly calculation index of the day
    of the vote.
    """
    events = [event for done in case.progress.done for event in done.events]
    vote = next((e for e in reversed(events) if isinstance(e.body, ApplicationDecided)), None)
    if vote is None or vote.step is None or vote.step.outcome != "granted":
        return None
    if any(isinstance(event.body, ApplicationDetermined) for event in events):
        return None
    if not case.procedure.gives:
        return (granted := get_granted_sum(case)) and calculate_increase_over_earlier_grants(case, granted)
    assert isinstance(vote.body, ApplicationDecided)
    if vote.body.gives is None or case.procedure.gives.get_benefit(vote.body.gives.what).has_schedule:
        return None
    received_on, voted_on = case.calendar.to_local_date(case.applied_at), find_day_of_vote(case)
    assert voted_on
    entered = context.reference_amounts_at_vote.get((case.subject, case.edition.act.code))
    try:
        benefit = calculate_benefit(case.procedure.gives, vote.body.gives, received_on, voted_on, entered=entered)
    except ReferenceAmountNotSet:
        return None
    return calculate_increase_over_earlier_grants(case, benefit.total)
