"""Lists a case's open deadlines that belong to no step of its procedure.

These are the deadlines for handling a complaint, for resuming a benefit after a successful complaint, and for paying a
grant. They can run after the case has ended. Reminders and escalations treat them like the deadlines of open steps. The
event contracts and settings call them "deadlines beside steps".
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from uuid import UUID

from shared.calendar.deadline import CalculatedDeadline, compute_deadline
from shared.case.case import Case
from shared.case.disputes.complaints import CaseComplaint, is_benefit_resumption_awaited, list_complaints
from shared.case.events import CaseEvent
from shared.case.money.carry_out import find_payment_deadline
from shared.contracts.complaints import ComplaintDecisionRetracted, ComplaintExtended, ComplaintRegistered
from shared.identity.roles import Role
from shared.procedure.general_law import find_time_limit_to_carry_out_decision
from shared.procedure.kinds import DeadlineBesideStepsCode


@dataclass(frozen=True, slots=True)
class ComplaintOrPaymentDeadline:
    """An open deadline that belongs to no step of the procedure, such as the deadline for answering a complaint.

    - `action`: the code that events and tasks use where they would otherwise name an action of the procedure.
    - `roles`: the provider's officials who can do what is due. Each of these roles gets a task.
    - `causes`: the events that gave the office this work, such as the registration of a complaint.
    - `is_held`: the office waits for the applicant, so the deadline cannot be missed.
    - `office`: where those officials work, if not at the provider.
    """

    action: DeadlineBesideStepsCode
    roles: tuple[Role, ...]
    since: datetime
    deadline: CalculatedDeadline
    paragraph: str | None
    causes: tuple[CaseEvent, ...]
    complaint: CaseComplaint | None = None
    is_held: bool = False
    office: str | None = None

    @property
    def due(self) -> datetime:
        return self.deadline.at

    @property
    def complaint_id(self) -> UUID | None:
        return self.complaint.id if self.complaint else None


def list_complaint_and_payment_deadlines(case: Case) -> list[ComplaintOrPaymentDeadline]:
    """Return the case's open deadlines for complaints and payments. One complaint's deadlines are adjacent, earliest first."""
    deadlines = [d for complaint in list_complaints(case) for d in _iter_complaint_deadlines(case, complaint)]
    deadlines += filter(
        None, (_find_benefit_resumption_deadline(case, complaint) for complaint in list_complaints(case))
    )
    if (payment := find_payment_deadline(case)) and payment.is_escalating:
        roles, causes = (Role.EXECUTOR,), (payment.payable_since_event,)
        deadlines.append(
            ComplaintOrPaymentDeadline(
                "carry_out", roles, payment.since, payment.deadline, payment.paragraph, causes, is_held=payment.is_held
            )
        )
    return deadlines


def _iter_complaint_deadlines(case: Case, complaint: CaseComplaint) -> Iterator[ComplaintOrPaymentDeadline]:
    if not complaint.is_open:
        return
    since, rule = complaint.registered.received_at, complaint.rule
    causes = tuple(e for e in case.events.values() if e.body is complaint.registered or e.body is complaint.passed_on)
    build = partial(
        ComplaintOrPaymentDeadline, since=since, paragraph=rule.paragraph, causes=causes, complaint=complaint
    )
    if complaint.state == "registered":
        yield build("pass_on_complaint", (Role.CHANCELLERY, Role.HEAD), deadline=complaint.pass_on_deadline)
    yield build("answer_complaint", (Role.CHANCELLERY,), deadline=complaint.answer_deadline)


def _find_benefit_resumption_deadline(case: Case, complaint: CaseComplaint) -> ComplaintOrPaymentDeadline | None:
    """Return the deadline for resuming a stopped benefit, or undoing its reduction, after a successful complaint.

    Return None if no resumption is pending. That is usual, because most benefits are resumed automatically.
    """
    if case.is_erased or not is_benefit_resumption_awaited(case, complaint):
        return None
    decided = complaint.decisions[-1]
    if (rule := find_time_limit_to_carry_out_decision(case.calendar.to_local_date(decided.happened_at))) is None:
        return None
    since, causes = decided.happened_at, tuple(e for e in case.events.values() if e.body is decided)
    deadline = compute_deadline(since, rule.term, case.calendar)
    step = case.get_current_step("determine") if complaint.about == "reduction" else None
    role = step.role if step else Role.EXECUTOR
    office = case.get_step_office(step) if step else None
    return ComplaintOrPaymentDeadline(
        "resume_benefit", (role,), since, deadline, rule.paragraph, causes, complaint, office=office
    )


def find_complaint_or_payment_deadline_at_time(
    case: Case, action: str, complaint: UUID | None, at: datetime
) -> ComplaintOrPaymentDeadline | None:
    """Return a complaint's or a payment's deadline as it was at the time `at`, or None if the work was done by then."""
    events = [event for event in case.events.values() if event.at <= at or _starts_or_moves_deadline(event)]
    deadlines = list_complaint_and_payment_deadlines(case.copy_with_events(events))
    return next((d for d in deadlines if (d.action, d.complaint_id) == (action, complaint)), None)


def _starts_or_moves_deadline(event: CaseEvent) -> bool:
    """Return whether the event can start or move the deadline for a complaint or a payment.

    When a past deadline is reconstructed, such an event is included even if it happened later.
    """
    kinds = ComplaintRegistered | ComplaintExtended | ComplaintDecisionRetracted
    return event.step is not None or isinstance(event.body, kinds)


def get_fallback_step_code_for_deadline(case: Case) -> str:
    """Return the step code to put in a reminder or escalation about a complaint's or a payment's deadline.

    Such a deadline belongs to no step, but consumers of these events require one. The last completed step is used.
    """
    return case.progress.done[-1].step.code
