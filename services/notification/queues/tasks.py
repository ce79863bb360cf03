"""Builds a case's rows in the read model of the work queues. projections.py describes the columns."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, date, datetime, time
from hashlib import blake2b
from itertools import groupby
from typing import Any
from uuid import UUID

from pydantic_core import to_json

from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.deadline.domain import (
    find_time_limit_to_escalate,
    is_any_time_limit_escalated,
    is_non_step_deadline_escalated,
    is_step_escalated,
    list_active_escalations,
    list_unescalated_deadlines,
)
from services.notification.deadline.non_step_deadlines import (
    ComplaintOrPaymentDeadline,
    list_complaint_and_payment_deadlines,
)
from services.notification.deadline.obligations import find_reminder_time
from services.notification.deadline.refusal_schedule import (
    build_refusal_hearing_schedule,
    describe_open_hearing,
    list_hearing_replies,
)
from services.notification.deadline.reminders import (
    get_non_step_deadline_reminder_time,
    get_step_reminder_time,
    was_deadline_reminder_sent,
)
from services.notification.deadline.rules import load_escalation_rules
from services.notification.queues.obligations import iter_obligation_tasks
from shared.calendar.deadline import ONE_DAY
from shared.calendar.short_explanation import shorten_deadline_explanation
from shared.case.answers import is_household_unknown, is_past_last_decision
from shared.case.case import Case
from shared.case.deadlines.limits import (
    TimeLimit,
    get_time_limit_title,
    list_time_limits,
    list_time_limits_without_open_step,
)
from shared.case.deadlines.outcome_deadlines import serialize_deadline_reasons, serialize_outcome_deadlines
from shared.case.deadlines.overdue import get_earliest_deadline, get_time_when_step_becomes_overdue
from shared.case.disputes.hearing import AnyHearing, find_latest_hearing
from shared.case.disputes.reduction import ReductionHearing, find_open_hearing_on_grant
from shared.case.disputes.revocation import find_stop_with_unclaimed_months
from shared.case.early_decisions import find_early_decisions
from shared.case.events import CaseEvent
from shared.case.holding_grounds import collect_ground_facts
from shared.case.people.address import get_applicant_address, is_home_visit
from shared.case.people.holders import find_task_holder, list_task_participants
from shared.case.people.imported_household import find_outdated_income_step
from shared.case.people.parties import (
    list_ids_of_parties,
)
from shared.case.progress import OpenStep
from shared.case.projections import ProjectionContext
from shared.case.reports import collect_reports
from shared.contracts.commission import ApplicationScheduled
from shared.contracts.common import CaseFact
from shared.contracts.demands import DemandIntended
from shared.contracts.expertise import ExpertsNamed
from shared.contracts.intake import ExecutorAssigned
from shared.contracts.notification import ActionEscalated
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.projections.projection import ReadModelRows
from shared.kernel.store.event_store import EventRow
from shared.procedure.display_names import get_display_names, get_participant_title, get_step_title
from shared.procedure.kinds import (
    CLAIM_PAID_MONTHS_TASK_CODE,
    CODES_OF_DEADLINES_WITHOUT_STEP,
    CORRECT_INCOME_TASK_CODE,
    DECIDE_REVOCATION_TASK_CODE,
    ENTER_HOUSEHOLD_TASK_CODE,
    REVIEW_EARLY_DECISION_TASK_CODE,
    STEP_KINDS,
)
from shared.texts.texts import load_display_names

COMMISSION_SITTING_ROLES = {Role.SECRETARY, Role.MEMBER, Role.CHAIR}
FAR_FUTURE_DEADLINE = datetime(9999, 1, 1, tzinfo=UTC)
ALWAYS_OPEN = datetime(1970, 1, 1, tzinfo=UTC)
UNASSIGNED_ACCOUNT_ID = UUID(int=0)
TASK_ASSIGNMENT_EVENT_TYPES = (ExecutorAssigned, ExpertsNamed)
"""The events that assign a task to a specific person."""
DIGESTED_COLUMNS = ("shown", "applicant", "address", "holder", "due", "opens_at", "escalated", "reminded")
DIGEST_BYTES = 6


def build_task_read_model_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case, recorded = context.get_case(SERVICE_NAME, subject, rows), {row.id: row.at for row in rows}
    other_limits = list_time_limits_without_open_step(case, list_time_limits(case)) if case.progress.open_steps else []
    schedule = build_refusal_hearing_schedule(case)
    step_rows = [
        _build_task_row(case, o, part, recorded, other_limits, schedule)
        for o in case.progress.open_steps
        for part in list_task_participants(case, o)
    ]
    tasks = [
        *step_rows,
        *_iter_complaint_and_payment_task_rows(case, recorded),
        *_iter_revocation_task_rows(case, recorded),
        *_iter_claim_task_rows(case, recorded),
        *_iter_obligation_task_rows(case, recorded),
        *_iter_early_decision_task_rows(case, recorded),
        *_iter_household_task_rows(case, recorded),
    ]
    parties = list_ids_of_parties(case, context) if tasks else []
    return [task | {"parties": parties, "digest": _compute_task_digest(task)} for task in tasks]


def _compute_task_digest(task: Mapping[str, object]) -> int:
    shown = to_json([task.get(column) for column in DIGESTED_COLUMNS], fallback=str)
    return int.from_bytes(blake2b(shown, digest_size=DIGEST_BYTES).digest())


def _build_task_row(
    case: Case,
    opened: OpenStep,
    part: str,
    recorded: Mapping[UUID, datetime],
    other_limits: Sequence[TimeLimit],
    refusal_schedule: dict[str, Any] | None,
) -> dict[str, object]:
    role, office, holder = find_task_holder(case, opened, part)
    limit = case.calculate_deadline(opened)
    first = get_earliest_deadline(case, opened, part or None) or FAR_FUTURE_DEADLINE
    assignments = _filter_case_events_by_type(case, *TASK_ASSIGNMENT_EVENT_TYPES) if holder else []
    replies = list_hearing_replies(case) if refusal_schedule and not part else []
    case_dates = {
        "case_deadline": _build_earliest_time_limit_json(case, other_limits),
        "refusal_schedule": refusal_schedule,
    }
    return {
        **_build_task_columns_from_case(case),
        "address": get_applicant_address(case) if is_home_visit(case.edition, opened.step) else None,
        "step": opened.step.code,
        "part": part,
        "role": role,
        "office": office,
        "holder": holder or UNASSIGNED_ACCOUNT_ID,
        "due": get_time_when_step_becomes_overdue(case, opened, part or None),
        "first": first,
        "earliest": min([first, *(other.due for other in other_limits)]),
        "opens_at": _find_opening_time(case, opened),
        "sitting": vote.sitting if opened.step.kind == "approve-protocol" and (vote := case.standing_vote) else None,
        "announce_soon_at": _find_eve_of_last_day_to_announce(case, refusal_schedule),
        **_build_ground_columns(case, role, opened.step.kind),
        **_build_escalation_columns(case, opened, recorded, other_limits),
        "reminded": bool(limit and was_deadline_reminder_sent(case, opened.action.code, limit.at)),
        "remind_at": get_step_reminder_time(case, opened),
        "missed": min((escalation.due for escalation in list_active_escalations(case)), default=None),
        "at_sitting": COMMISSION_SITTING_ROLES.issuperset(STEP_KINDS[opened.step.kind].roles),
        "came": _get_latest_event_recording_time(recorded, [*opened.dependencies, *assignments, *replies]),
        "shown": _build_task_json(case, opened, part, role) | case_dates,
    }


def _build_ground_columns(case: Case, role: Role, step_kind: str) -> dict[str, object]:
    """Return none if the case is decided, or the step's performer may not read its file."""
    reads_file = role in OFFICIAL_ROLES or step_kind == "examine"
    if not reads_file or is_past_last_decision(case):
        return {}
    facts = collect_ground_facts(case)
    titles = [
        case.get_step_action(step).title.text_by_language
        for step, report in collect_reports(case).items()
        if report.outcome == "negative"
    ]
    return {
        "ground_facts": None if facts.answers is None else facts.model_dump(mode="json"),
        "negative_reports": titles or None,
    }


def _find_opening_time(case: Case, opened: OpenStep) -> datetime:
    """A step waits for its sitting's day, the end of a hearing, or a time limit that starts after its prerequisites."""
    if opened.step.kind == "sit" and (scheduled := case.get_latest_event(ApplicationScheduled)):
        return datetime.combine(case.calendar.to_local_date(scheduled.starts_at), time(), case.calendar.zone)
    if (hearing := find_latest_hearing(case)) and hearing.is_open:
        if opened.step.kind == "approve-protocol":
            return hearing.heard_from or hearing.earliest_refusal_time
        steps = {opened.step.code, *case.procedure.preceding_steps[opened.step.code]}
        if hearing.intent.refusing_step in steps and not hearing.intent.sitting:
            return _find_time_to_decide(hearing)
    since = opened.since
    return since if since and all(event.at < since for event in opened.dependencies) else ALWAYS_OPEN


def _find_time_to_decide(hearing: AnyHearing) -> datetime:
    """An official who agrees with an objection need not wait for the end of the hearing."""
    return ALWAYS_OPEN if hearing.has_reply else hearing.heard_from or hearing.earliest_refusal_time


def _find_eve_of_last_day_to_announce(case: Case, schedule: Mapping[str, Any] | None) -> datetime | None:
    if not (schedule and "announce_by" in schedule):
        return None
    day = date.fromisoformat(schedule["announce_by"]) - ONE_DAY
    while not case.calendar.is_working_day(day):
        day -= ONE_DAY
    return datetime.combine(day, time(), case.calendar.zone)


def _build_task_columns_from_case(case: Case) -> dict[str, object]:
    return {
        "subject": case.subject,
        "provider": case.registered.provider,
        "opens_at": ALWAYS_OPEN,
        "is_paid_with_others": False,
        "has_own_title": case.procedure.form.has_field("title"),
        "applicant": case.corrected_fields.get("applicant.name", case.registered.applicant.name.text),
    }


def _build_escalation_columns(
    case: Case, opened: OpenStep, recorded: Mapping[UUID, datetime], other_limits: Sequence[TimeLimit]
) -> dict[str, object]:
    pending = [due for due, _ in list_unescalated_deadlines(case, opened)]
    if limit := find_time_limit_to_escalate(case, other_limits):
        pending.append(limit.due)
    escalated = is_step_escalated(case, opened) or is_any_time_limit_escalated(case, other_limits)
    escalations = (
        event
        for event in case.events.values()
        if isinstance(event.body, ActionEscalated) and event.body.action not in CODES_OF_DEADLINES_WITHOUT_STEP
    )
    return {
        "untold": min(pending, default=None),
        "escalated": escalated,
        "alarmed": _get_latest_event_recording_time(recorded, escalations) if escalated else None,
    }


def _build_earliest_time_limit_json(case: Case, limits: Sequence[TimeLimit]) -> dict[str, Any] | None:
    if not limits:
        return None
    title = get_time_limit_title(case.procedure, limits[0].action).text_by_language
    return {"action": limits[0].action, "title": title, "due": case.format_local_time(limits[0].due)}


def _build_task_json(case: Case, opened: OpenStep, part: str, role: Role) -> dict[str, Any]:
    limit = case.calculate_deadline(opened)
    return {
        **_build_case_summary_json(case),
        "action": opened.action.code,
        "title": opened.action.title.text_by_language,
        "step": opened.step.code,
        "step_title": get_step_title(case.procedure, opened.step.code).text_by_language,
        "office": case.get_step_office(opened.step),
        "kind": opened.step.kind,
        "is_home_visit": is_home_visit(case.edition, opened.step),
        "part": part or None,
        "role": role,
        "role_name": get_participant_title(
            case.edition, case.get_step_performer(opened.step) if opened.step.office else role
        ).text_by_language,
        "paragraph": opened.action.paragraph,
        "since": case.format_local_time(opened.since) if opened.since and limit else None,
        "due": case.format_local_time(limit.at) if limit else None,
        "by_outcome": serialize_outcome_deadlines(case, opened),
    }


def _build_case_summary_json(case: Case) -> dict[str, Any]:
    return {
        "application": case.subject,
        "number": case.registered.number,
        "about": case.corrected_fields.get("project.title", case.registered.project.title),
        "procedure": build_procedure_json(case),
        "unit": unit.text_by_language if (unit := case.edition.act.units.get(case.registered.unit or "")) else None,
        "provider": case.registered.provider,
    }


def _iter_complaint_and_payment_task_rows(case: Case, recorded: Mapping[UUID, datetime]) -> Iterator[dict[str, object]]:
    """Yield the work queue rows for the case's pending payment and for each complaint that needs work.

    If a complaint has two open deadlines, the earlier one becomes the task. The later one is shown as its
    `case_deadline`.
    """
    for _, group in groupby(list_complaint_and_payment_deadlines(case), key=lambda beside: beside.complaint_id):
        deadlines = list(group)
        task = deadlines[0]
        for role in task.roles:
            yield {
                **_build_task_columns_from_case(case),
                "step": task.action,
                "part": f"{role}/{task.complaint_id or ''}",
                "role": role,
                "office": task.office or case.registered.provider,
                "holder": UNASSIGNED_ACCOUNT_ID,
                "due": None if task.is_held else task.due,
                **dict.fromkeys(("first", "earliest"), FAR_FUTURE_DEADLINE if task.is_held else task.due),
                **_build_non_step_escalation_columns(case, deadlines, role, recorded),
                "reminded": was_deadline_reminder_sent(case, task.action, task.due, task.complaint_id),
                "remind_at": get_non_step_deadline_reminder_time(case, task),
                "at_sitting": False,
                "is_paid_with_others": task.action == "carry_out" and not task.is_held,
                "came": _get_latest_event_recording_time(recorded, task.causes),
                "person": case.person,
                "shown": _build_complaint_or_payment_task_json(case, deadlines, role),
            }


def _build_non_step_escalation_columns(
    case: Case, deadlines: Sequence[ComplaintOrPaymentDeadline], role: Role, recorded: Mapping[UUID, datetime]
) -> dict[str, object]:
    running = [beside for beside in deadlines if not beside.is_held]
    missed = {(d.action, d.due, d.complaint_id): d.due for d in running if is_non_step_deadline_escalated(case, d)}
    escalations = [
        event
        for event in case.events.values()
        if isinstance(body := event.body, ActionEscalated) and (body.action, body.due, body.complaint) in missed
    ]
    # A head who has the same task in their own queue does not get it a second time as somebody else's.
    head = load_escalation_rules().to
    is_shown_to_head = bool(missed) and (role == head or head not in deadlines[0].roles)
    return {
        "untold": min((d.due for d in running if not is_non_step_deadline_escalated(case, d)), default=None),
        "escalated": bool(missed),
        "alarmed": _get_latest_event_recording_time(recorded, escalations) if is_shown_to_head else None,
        "missed": min(missed.values()) if is_shown_to_head else None,
    }


def _build_complaint_or_payment_task_json(
    case: Case, deadlines: Sequence[ComplaintOrPaymentDeadline], role: Role
) -> dict[str, Any]:
    task, *later = deadlines
    title = get_time_limit_title(case.procedure, task.action).text_by_language
    return {
        **_build_case_summary_json(case),
        **dict.fromkeys(("action", "step", "kind"), task.action),
        "title": title,
        "step_title": title,
        "office": case.registered.provider,
        "part": None,
        "role": role,
        "role_name": get_participant_title(case.edition, role).text_by_language,
        "paragraph": task.paragraph,
        "since": case.format_local_time(task.since),
        "due": case.format_local_time(task.due),
        "why": serialize_deadline_reasons(shorten_deadline_explanation(task.deadline.because, task.paragraph)),
        "zone": case.edition.act.zone,
        "by_outcome": [],
        "case_deadline": _build_earliest_time_limit_json(
            case, [TimeLimit(beside.action, beside.due) for beside in later]
        ),
        "complaint": task.complaint and {"id": str(task.complaint.id), "number": task.complaint.number},
        "held": task.is_held,
    }


def _iter_revocation_task_rows(case: Case, recorded: Mapping[UUID, datetime]) -> Iterator[dict[str, object]]:
    """Yield the head's task while the hearing before a revocation or a reduction is open. No rule gives it a deadline."""
    if case.is_erased or (hearing := find_open_hearing_on_grant(case)) is None:
        return
    announcement, texts = hearing.announcement, load_display_names("hearing")
    replies = (event for event in case.events.values() if getattr(event.body, "announcement", None) == announcement.id)
    role, office, title = Role.HEAD, case.registered.provider, texts["decide-revocation"]
    if isinstance(hearing.intent, DemandIntended):
        title = texts["decide-demand"]
    if isinstance(hearing, ReductionHearing):
        step = case.get_current_step("determine")
        role, office, title = step.role, case.get_step_office(step), texts["decide-reduction"]
    shown = {
        **dict.fromkeys(("title", "step_title"), title.model_dump()),
        "why": [texts["payments-go-on"].model_dump()],
        "revocation_schedule": describe_open_hearing(case, hearing),
    }
    came = _get_latest_event_recording_time(recorded, [announcement, *replies])
    row = _build_undated_task_row(case, DECIDE_REVOCATION_TASK_CODE, role, office, came, shown)
    yield row | {"opens_at": _find_time_to_decide(hearing)}


def _iter_claim_task_rows(case: Case, recorded: Mapping[UUID, datetime]) -> Iterator[dict[str, object]]:
    """An open hearing has its own task, and no other can be announced meanwhile."""
    if (stop := find_stop_with_unclaimed_months(case)) and not find_open_hearing_on_grant(case):
        texts = load_display_names("hearing")
        shown = {
            **dict.fromkeys(("title", "step_title"), texts["claim-paid-months"].model_dump()),
            "why": [texts["paid-months-spared"].model_dump()],
        }
        provider = case.registered.provider
        yield _build_undated_task_row(case, CLAIM_PAID_MONTHS_TASK_CODE, Role.HEAD, provider, recorded[stop.id], shown)


def _iter_early_decision_task_rows(case: Case, recorded: Mapping[UUID, datetime]) -> Iterator[dict[str, object]]:
    if records := [early.record for early in find_early_decisions(case).values() if early.kept is None]:
        texts = load_display_names("notices")
        shown = {
            **dict.fromkeys(("title", "step_title"), texts["review-early-decision"].model_dump()),
            "why": [texts["decided-early"].model_dump()],
        }
        came = _get_latest_event_recording_time(recorded, records)
        provider = case.registered.provider
        yield _build_undated_task_row(case, REVIEW_EARLY_DECISION_TASK_CODE, Role.HEAD, provider, came, shown)


def _iter_household_task_rows(case: Case, recorded: Mapping[UUID, datetime]) -> Iterator[dict[str, object]]:
    if step := find_outdated_income_step(case):
        code, role, office = CORRECT_INCOME_TASK_CODE, step.role, case.get_step_office(step)
    elif is_household_unknown(case) and not (case.progress.ended or is_past_last_decision(case)):
        code, role, office = ENTER_HOUSEHOLD_TASK_CODE, Role.CHANCELLERY, case.registered.provider
    else:
        return
    texts = load_display_names("typed-fields")
    shown = {
        **dict.fromkeys(("title", "step_title"), texts[code.replace("_", "-")].model_dump()),
        "why": [texts["imported-without-household"].model_dump()],
    }
    yield _build_undated_task_row(case, code, role, office, min(recorded.values()), shown)


def _iter_obligation_task_rows(case: Case, recorded: Mapping[UUID, datetime]) -> Iterator[dict[str, object]]:
    for task in iter_obligation_tasks(case):
        review = task.review
        title = load_display_names("obligations")[task.title].model_dump()
        shown = {
            **dict.fromkeys(("title", "step_title"), title),
            "why": [review.obligation.title.text_by_language],
            "paragraph": review.obligation.paragraph,
            "due": task.due and case.format_local_time(task.due),
        }
        came = _get_latest_event_recording_time(recorded, review.events)
        row = _build_undated_task_row(case, task.code, task.role, case.registered.provider, came, shown)
        dates = dict.fromkeys(("due", "first", "earliest"), task.due) if task.due else {}
        dates["opens_at"] = task.opens_at or ALWAYS_OPEN
        yield {**row, **dates, "part": review.id, "remind_at": find_reminder_time(review)}


def _build_undated_task_row(
    case: Case, code: str, role: Role, office: str, came: datetime, shown: Mapping[str, object]
) -> dict[str, object]:
    performer = {"role": role, "office": office}
    return {
        **_build_task_columns_from_case(case),
        **performer,
        "step": code,
        "part": "",
        "holder": UNASSIGNED_ACCOUNT_ID,
        **dict.fromkeys(("first", "earliest"), FAR_FUTURE_DEADLINE),
        **dict.fromkeys(("escalated", "reminded", "at_sitting"), False),
        "came": came,
        "person": case.person,
        "shown": {
            **_build_case_summary_json(case),
            **performer,
            **dict.fromkeys(("action", "step", "kind"), code),
            **dict.fromkeys(("part", "paragraph", "since", "due", "case_deadline")),
            "role_name": get_participant_title(case.edition, role).text_by_language,
            "by_outcome": [],
            **shown,
        },
    }


def _filter_case_events_by_type(case: Case, *events: type[CaseFact]) -> list[CaseEvent]:
    return [event for event in case.events.values() if isinstance(event.body, events)]


def _get_latest_event_recording_time(recorded: Mapping[UUID, datetime], events: Iterable[CaseEvent]) -> datetime:
    """Return the system time at which the last of these events was recorded."""
    return max((recorded[event.id] for event in events), default=min(recorded.values()))


def build_procedure_json(case: Case) -> dict[str, Any]:
    """Return the code, the official title and the short name of the case's procedure."""
    short = get_display_names(case.edition).short.text_by_language
    return {"code": case.registered.procedure, "title": case.procedure.title.text_by_language, "short": short}
