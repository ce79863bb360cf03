"""Enforces the applicant's right to be heard: a refusal must be announced first, and must answer every objection."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from shared.case.case import Case
from shared.case.delivery.guard import NoticeNotDeliveredYet
from shared.case.disputes import hearing_refusals as refusals
from shared.case.disputes.hearing import AnyHearing, Hearing, Objection, find_latest_hearing
from shared.case.disputes.hearing_periods import calculate_hearing_periods, find_applicable_hearing_rule
from shared.case.disputes.reduction import find_hearing_on_grant
from shared.case.disputes.revocation import GrantHearing
from shared.contracts.hearing import AnnouncementDelivered, ObjectionAnswer, RefusalIntended
from shared.contracts.personal import Personal
from shared.contracts.revocations import RevocationNoticeDelivered
from shared.procedure.general_law import HearingRule, find_hearing_time_limits

MAX_DAYS_TO_DELIVER_REFUSAL_ANNOUNCEMENT = 60
"""The maximum number of days between announcing an intended refusal and delivering the notice to the applicant.

A later delivery date is rejected as a likely typo, because a recorded date cannot be moved back.
"""


def is_hearing_required(case: Case, at: datetime) -> bool:
    """Return whether the law in force at `at` gives the applicant a hearing before a refusal.

    Always return True if a hearing is open, so that an official cannot avoid it by stating another date.
    """
    if find_applicable_hearing_rule(case.procedure, case.calendar.to_local_date(at)):
        return True
    hearing = find_latest_hearing(case)
    return hearing is not None and hearing.is_open


def build_intended_refusal_event(
    case: Case,
    step: str,
    ground: str,
    reasons: str,
    now: datetime,
    *,
    told_at: datetime | None = None,
    sitting: UUID | None = None,
) -> RefusalIntended:
    """Build the event that announces to the applicant that `step` is going to refuse the application.

    The event is always dated now, because an earlier date would shorten the time to object. The caller adds the code of
    the announcement's document. After a vote, the caller must record the ApplicationDecided event first.
    """
    told_at = resolve_announcement_delivery_time(case, now, told_at or now)
    periods = calculate_hearing_periods(_get_hearing_rule_at_announcement(case, now), case.calendar, told_at)
    return RefusalIntended(
        happened_at=now,
        rests_on=case.handover_dependency_ids,
        refusing_step=step,
        ground=ground,
        reasons=Personal(person=case.person, text=reasons),
        told_at=told_at,
        object_until=periods.object_until,
        refuse_from=periods.refuse_from,
        sitting=sitting,
    )


def build_notice_delivered_event(
    case: Case, hearing: AnyHearing, told_at: datetime, now: datetime
) -> AnnouncementDelivered | RevocationNoticeDelivered:
    """Build the event that records when the applicant received notice of an intended refusal or revocation.

    The period for objections is counted again from that time.
    """
    announced_at = hearing.announcement.body.happened_at
    told_at = resolve_announcement_delivery_time(case, announced_at, told_at)
    if case.calendar.to_local_date(told_at) < case.calendar.to_local_date(hearing.told_at):
        raise refusals.DeliveryTooEarly(earliest=case.format_local_time(hearing.told_at))
    periods = calculate_hearing_periods(_get_hearing_rule_at_announcement(case, announced_at), case.calendar, told_at)
    until, decide_from = max(periods.object_until, hearing.object_until), max(periods.refuse_from, hearing.refuse_from)
    if isinstance(hearing, GrantHearing):
        return RevocationNoticeDelivered(
            happened_at=now,
            announcement=hearing.announcement.id,
            told_at=told_at,
            object_until=until,
            revoke_from=decide_from,
        )
    return AnnouncementDelivered(
        happened_at=now,
        rests_on=case.handover_dependency_ids,
        announcement=hearing.announcement.id,
        told_at=told_at,
        object_until=until,
        refuse_from=decide_from,
    )


def _get_hearing_rule_at_announcement(case: Case, announced_at: datetime) -> HearingRule:
    if (rule := find_hearing_time_limits(case.calendar.to_local_date(announced_at))) is None:
        raise refusals.HearingNotRequired
    return rule


def resolve_announcement_delivery_time(case: Case, announced_at: datetime, told_at: datetime) -> datetime:
    """Validate and return the time at which, according to an official, the applicant received notice of an intended refusal.

    A time on the day of the announcement but before it is accepted, and is replaced by the time of the announcement.
    """
    if case.calendar.to_local_date(told_at) < case.calendar.to_local_date(announced_at):
        raise refusals.DeliveryTooEarly(earliest=case.format_local_time(announced_at))
    if told_at > announced_at + timedelta(days=MAX_DAYS_TO_DELIVER_REFUSAL_ANNOUNCEMENT):
        raise refusals.DeliveryTooLate(days=MAX_DAYS_TO_DELIVER_REFUSAL_ANNOUNCEMENT)
    return max(told_at, announced_at)


def require_open_hearing(case: Case) -> Hearing:
    """Return the case's open hearing, in which the applicant can object to an intended refusal.

    Raise CaseEnded, NoRefusalAnnounced or HearingOver if there is none.
    """
    case.require_case_not_ended()
    if (hearing := find_latest_hearing(case)) is None:
        raise refusals.NoRefusalAnnounced
    if not hearing.is_open:
        raise refusals.HearingOver
    return hearing


def require_any_open_hearing(case: Case) -> AnyHearing:
    """Return the open hearing on a grant or before a refusal. Raises CaseEnded, NoRefusalAnnounced or HearingOver."""
    if (on_grant := find_hearing_on_grant(case)) is None:
        return require_open_hearing(case)
    for hearing in (on_grant, find_latest_hearing(case)):
        if hearing and hearing.is_open:
            return hearing
    raise refusals.HearingOver


def require_no_open_hearing_on_decision(case: Case, step: str, now: datetime) -> None:
    """Raise CorrectionBeingHeard if `step` would finalise a decision that the office plans to change to a refusal.

    The applicant's hearing on that refusal must end first.
    """
    hearing = find_latest_hearing(case)
    if hearing is None or not hearing.is_open or hearing.intent.sitting:
        return
    decision = hearing.intent.refusing_step
    is_made_final = decision in case.procedure.preceding_steps[step] and case.progress.get_step_completion(decision)
    if is_made_final and is_hearing_required(case, now):
        raise refusals.CorrectionBeingHeard


def find_end_of_hearing(hearing: AnyHearing) -> datetime | None:
    """Return from when the announced decision may be made, or None if the announcement must first be delivered."""
    return hearing.heard_from if hearing.is_open else hearing.earliest_refusal_time


def require_end_of_hearing(case: Case, hearing: AnyHearing) -> datetime:
    """Return from when the announced decision may be made. Raises NoticeNotDeliveredYet."""
    if (end := find_end_of_hearing(hearing)) is None:
        raise NoticeNotDeliveredYet(numbers=case.registered.number)
    return end


def find_hearing_of_refusal(case: Case, step: str) -> Hearing | None:
    """Return the hearing (the applicant's chance to object) that was held for a refusal in this step, or None.

    A hearing that has ended in a refusal still applies, so that correcting the refusal needs no new hearing.
    """
    hearing = find_latest_hearing(case)
    return (
        hearing if hearing and hearing.intent.refusing_step == step and hearing.state in ("open", "refused") else None
    )


def require_applicant_heard(
    case: Case, step: str, ground: str, at: datetime, answers: Mapping[UUID, str]
) -> tuple[ObjectionAnswer, ...]:
    """Check that the applicant had the chance to object before `step` refuses the application on this ground at `at`.

    Return the officials' answers to the objections, to be stored in the refusal's event.

    `answers` holds the official's texts by the id of the objection. If no hearing is required, neither the waiting time
    nor the answers are enforced, but the result still lists every known objection.
    """
    hearing = find_hearing_of_refusal(case, step)
    is_required = is_hearing_required(case, at)
    if is_required:
        _require_hearing_held_on_refusal_reason(case, hearing, ground, at)
    return collect_answers(case, hearing.objections if hearing else (), answers, is_required=is_required)


def collect_answers(
    case: Case, objections: Sequence[Objection], answers: Mapping[UUID, str], *, is_required: bool
) -> tuple[ObjectionAnswer, ...]:
    """Return an answer to each objection. Raises ObjectionNotAnswered or UnknownObjection."""
    if is_required and (unanswered := [objection for objection in objections if not answers.get(objection.id)]):
        raise refusals.ObjectionNotAnswered(received=case.format_local_time(unanswered[0].body.happened_at))
    if answers.keys() - {objection.id for objection in objections}:
        raise refusals.UnknownObjection
    return tuple(
        ObjectionAnswer(
            objection=o.id, text=Personal(person=case.person, text=answers[o.id]) if o.id in answers else None
        )
        for o in objections
    )


def _require_hearing_held_on_refusal_reason(case: Case, hearing: Hearing | None, ground: str, at: datetime) -> None:
    if hearing is None:
        raise refusals.RefusalNotAnnounced
    if hearing.intent.ground != ground:
        raise refusals.GroundNotAnnounced
    if at < (end := require_end_of_hearing(case, hearing)):
        raise refusals.NotHeardYet(refuse_from=case.format_local_time(end))
