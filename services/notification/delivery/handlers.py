"""Records that a notice was handed over by an official, or can be read in a cabinet."""

from datetime import date, datetime, time
from uuid import UUID

from services.notification.delivery import refusals
from services.notification.delivery.commands import KeepEarlyDecision, RecordHandOver
from services.notification.tracking.notices import Notice, find_notice, list_undelivered_notices
from shared.case.case import Case
from shared.case.delivery.record import Delivery, find_hand_over
from shared.case.early_decisions import find_early_decisions
from shared.case.loading import load_case
from shared.case.people.notice_channels import can_notify_applicant_online, find_start_of_online_access
from shared.contracts.delivery import EarlyDecisionKept, NoticeHandedOver, NoticeShown
from shared.contracts.personal import Personal
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.web.case_version import require_expected_case_version
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.hearing_routes import authorize_record_of_delivery

IS_BEFORE_TRACKING_SQL = "select $1 <= since from delivery_tracking"

router = CommandRouter(prefix="/api/notification/v1/applications/{application}", tags=["notices"])


@router.command("/notices/{notice}/hand-over", "Record how a notice was handed over", roles=OFFICIAL_ROLES)
async def record_hand_over(
    work: UnitOfWork, acting: ActorContext, application: UUID, notice: UUID, command: RecordHandOver
) -> str:
    case = await load_case(work, application)
    authorize_record_of_delivery(work, acting.caller, case)
    await require_expected_case_version(work, case, acting.expected_versions)
    case.require_not_erased()
    if (found := find_notice(case, notice)) is None:
        raise NotFound
    if not command.note and (command.is_correction or command.way in ("refused", "not-found", "retracted")):
        raise refusals.HandOverNeedsNote
    told_at, earlier = _resolve_time(case, found, command.on, work.now), find_hand_over(case, notice)
    if _is_repeated(case, earlier, command, told_at) or (command.way == "retracted" and found.delivery is None):
        return case.subject
    if earlier and earlier.way != "not-found" and not command.is_correction:
        raise refusals.HandOverAlreadyRecorded(day=case.calendar.to_local_date(earlier.at))
    note = Personal(person=case.person, text=command.note) if command.note else None
    record = NoticeHandedOver(happened_at=work.now, message=notice, way=command.way, told_at=told_at, note=note)
    work.record_integration_event(case.subject, record)
    return case.subject


def _resolve_time(case: Case, notice: Notice, day: date | None, now: datetime) -> datetime:
    """Return the last moment of the day that is not in the future, which is the best for the applicant."""
    first, today = case.calendar.to_local_date(notice.trigger.at), case.calendar.to_local_date(now)
    if day and not first <= day <= today:
        raise refusals.HandOverDayImpossible(first=first, last=today)
    return min(now, datetime.combine(day or today, time(23, 59), case.calendar.zone))


def _is_repeated(case: Case, earlier: Delivery | None, command: RecordHandOver, told_at: datetime) -> bool:
    if earlier is None:
        return False
    to_day = case.calendar.to_local_date
    return (earlier.way, to_day(earlier.at), earlier.note) == (command.way, to_day(told_at), command.note or None)


@router.command("/notices/{notice}/kept-decision", "Record why an early decision stands", roles=[Role.HEAD])
async def keep_early_decision(
    work: UnitOfWork, acting: ActorContext, application: UUID, notice: UUID, command: KeepEarlyDecision
) -> str:
    case = await load_case(work, application)
    acting.caller.require_service_provider_role(Role.HEAD, provider=case.registered.provider)
    acting.set_actor_role(work, Role.HEAD, provider=case.registered.provider)
    await require_expected_case_version(work, case, acting.expected_versions)
    if (early := find_early_decisions(case).get(notice)) is None:
        raise NotFound
    if early.kept is None:
        reason = Personal(person=case.person, text=command.reason)
        kept = EarlyDecisionKept(happened_at=work.now, record=early.record.id, reason=reason)
        work.record_integration_event(case.subject, kept)
    return case.subject


async def record_notices_shown_in_cabinet(work: UnitOfWork, case: Case) -> None:
    """Whether a person can log in is not among a case's events, so it is recorded for each notice that needs it.

    The result must not change when the reaction is repeated. So neither a cabinet that is opened after the notice counts,
    nor a notice of an earlier release.
    """
    notices = list_undelivered_notices(case)
    if not (notices and await can_notify_applicant_online(work, case)):
        return
    rows = {row.id: row for row in await work.store.read_integration_events_for_subjects([case.subject])}
    for notice in notices:
        stored = rows.get(notice.trigger.id)
        since = await find_start_of_online_access(work, case, before=stored)
        if since and not (stored and await work.store.pool.fetchval(IS_BEFORE_TRACKING_SQL, stored.at)):
            shown = NoticeShown(happened_at=max(since, notice.trigger.at), message=notice.id)
            work.record_integration_event(case.subject, shown)
