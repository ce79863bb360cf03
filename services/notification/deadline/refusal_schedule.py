"""Calculates the dates of the hearing before a refusal: by when to announce the refusal, and from when it may be made."""

from datetime import date, datetime, timedelta
from typing import Any

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.case import Case
from shared.case.deadlines.limits import OVERALL_TIME_LIMIT_CODE, find_deadline_for_step_outcome, list_time_limits
from shared.case.disputes.hearing import AnyHearing, find_latest_hearing
from shared.case.disputes.hearing_periods import calculate_last_day_to_announce_refusal
from shared.case.events import CaseEvent
from shared.case.progress import is_step_unreachable
from shared.case.refusing_steps import list_steps_that_finalise_refusal
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.contracts.hearing import ApplicantObjected, HearingWaived
from shared.procedure.format import ProcedureStep
from shared.procedure.general_law import find_hearing_time_limits

MAX_EXPECTED_CASE_DURATION = timedelta(days=365)
"""The longest time expected between an application's registration and the deadline for refusing it."""


class RefusalScheduleResponse(BaseModel):
    """The dates of the hearing that must precede a refusal. The hearing does not extend the case's deadlines.

    Until a refusal is announced, `announce_by` and `refusal_due` are set. From then on the other fields are.
    """

    announce_by: date | None = Field(None, description="The last day on which a refusal can be announced in time")
    announce_by_passed: bool = Field(False, description="A refusal that is announced now will be late, unless waived")
    refusal_due: AwareDatetime | None = Field(None, description="The deadline from which `announce_by` is counted back")
    object_until: AwareDatetime | None = None
    refuse_from: AwareDatetime | None = Field(None, description="After a waiver, the time of the waiver")
    heard_from: AwareDatetime | None = Field(
        None, description="From when the time has run from the delivery; null without one"
    )
    objections: int = Field(0, description="The number of objections that have come")
    waived: bool = False


def build_refusal_hearing_schedule(case: Case) -> dict[str, Any] | None:
    """Return the dates of the hearing before a refusal as JSON data, or None if the case needs no such hearing any more."""
    if case.progress.ended:
        return None
    if (hearing := find_latest_hearing(case)) and hearing.is_open:
        return describe_open_hearing(case, hearing)
    # Skip a case that was registered long before the law began to require hearings.
    if (
        find_hearing_time_limits(case.calendar.to_local_date(case.registered.happened_at) + MAX_EXPECTED_CASE_DURATION)
        is None
    ):
        return None
    due = _find_refusal_deadline(case)
    if due is None or (last_day := calculate_last_day_to_announce_refusal(case.procedure, case.calendar, due)) is None:
        return None
    return {"announce_by": last_day.isoformat(), "refusal_due": case.format_local_time(due)}


def find_last_time_to_deliver_announcement(case: Case) -> datetime | None:
    """After this time, the hearing can no longer end before the refusal is due."""
    due = _find_refusal_deadline(case)
    last_day = calculate_last_day_to_announce_refusal(case.procedure, case.calendar, due) if due else None
    return case.calendar.get_working_intervals(last_day)[-1].end if last_day else None


def describe_open_hearing(case: Case, hearing: AnyHearing) -> dict[str, Any]:
    return {
        "object_until": case.format_local_time(hearing.object_until),
        "refuse_from": case.format_local_time(hearing.earliest_refusal_time),
        "heard_from": hearing.heard_from and case.format_local_time(hearing.heard_from),
        "objections": len(hearing.objections),
        "waived": hearing.waiver is not None,
    }


def _find_next_step_that_can_refuse(case: Case) -> ProcedureStep | None:
    """Return the next step at which the application can be refused. Skip the commission's steps if it has voted in favour."""
    vote = case.standing_vote
    is_vote_in_favour = bool(vote and vote.step and vote.step.outcome == "granted")
    steps = (
        step
        for step in list_steps_that_finalise_refusal(case.procedure)
        if not case.progress.get_step_completion_or_skip(step.code)
        and not is_step_unreachable(case.procedure, step, case.progress)
        and not (step.kind in PROTOCOL_STEP_KINDS and is_vote_in_favour)
    )
    return next(steps, None)


def _find_refusal_deadline(case: Case) -> datetime | None:
    """Return the deadline for a refusal: that of the next refusing step or of the whole case, whichever is earlier.

    A time limit that has not started yet is ignored.
    """
    if (step := _find_next_step_that_can_refuse(case)) is None:
        return None
    limits = list_time_limits(case) if case.procedure.total else []
    totals = [limit.due for limit in limits if limit.action == OVERALL_TIME_LIMIT_CODE]
    return min(filter(None, [find_deadline_for_step_outcome(case, step, "refused"), *totals]), default=None)


def list_hearing_replies(case: Case) -> list[CaseEvent]:
    """Return the events in which the applicant objected to a planned refusal or waived the hearing, if one is open.

    The work queue uses them to show the official's task as new again.
    """
    hearing = find_latest_hearing(case)
    events = case.events.values() if hearing and hearing.is_open else ()
    return [event for event in events if isinstance(event.body, ApplicantObjected | HearingWaived)]


def build_refusal_schedule_response(stored: dict[str, Any] | None, now: datetime) -> RefusalScheduleResponse | None:
    if stored is None:
        return None
    schedule = RefusalScheduleResponse.model_validate(stored)
    if schedule.announce_by and schedule.refusal_due:
        schedule.announce_by_passed = now.astimezone(schedule.refusal_due.tzinfo).date() > schedule.announce_by
    return schedule
