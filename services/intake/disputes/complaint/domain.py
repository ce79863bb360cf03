"""The complaint aggregate: one complaint in one case, from its registration to the last decision on it."""

# ruff: noqa: ARG002 (events carry more data than the aggregate needs to keep)

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.cases.application.domain import ApplicantRequestChannel
from services.intake.disputes.complaint import refusals
from shared.calendar.calendar import Calendar
from shared.calendar.deadline import CalculatedDeadline, compute_deadline, compute_deadline_for_fixed_day
from shared.case.case import encode_deadline_reasons
from shared.contracts.common import Because
from shared.contracts.complaints import ComplaintDecider, ComplaintOutcome, ComplaintSubject
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.procedure.general_law import ComplaintRule


class ComplaintFiling(BaseModel):
    """A complaint as the applicant filed it. `contested` is the id of the event that the applicant complains about."""

    model_config = ConfigDict(frozen=True)

    number: str
    about: ComplaintSubject
    contested: UUID | None
    text: Personal | None
    scans: tuple[str, ...]
    handed_in_through: ApplicantRequestChannel
    received_at: datetime
    complain_by: datetime | None


class ComplaintDeadlines(BaseModel):
    """The deadlines for forwarding a complaint to the higher body and for answering it, as printed on its receipt."""

    model_config = ConfigDict(frozen=True)

    pass_on_by: datetime
    pass_on_because: tuple[Because, ...]
    answer_by: datetime
    answer_because: tuple[Because, ...]


class ComplaintDecision(BaseModel):
    model_config = ConfigDict(frozen=True)

    outcome: ComplaintOutcome
    decided_by: ComplaintDecider
    reasons: Personal | None = None
    scans: tuple[str, ...] = ()


class UnretractedComplaintDecision(NamedTuple):
    """A decision on a complaint that has not been retracted as a mistake.

    `ordinal` is its number among the complaint's decisions, counted from 1 and including the retracted ones.
    """

    ordinal: int
    decision: ComplaintDecision
    at: datetime


def calculate_complaint_deadlines(received_at: datetime, rule: ComplaintRule, calendar: Calendar) -> ComplaintDeadlines:
    pass_on, answer = (compute_deadline(received_at, term, calendar) for term in (rule.pass_on, rule.answer))
    return ComplaintDeadlines(
        pass_on_by=pass_on.at,
        pass_on_because=encode_deadline_reasons(pass_on),
        answer_by=answer.at,
        answer_because=encode_deadline_reasons(answer),
    )


def calculate_extended_deadline(
    answer_by: datetime, until: date | None, rule: ComplaintRule, calendar: Calendar
) -> CalculatedDeadline:
    """Return the extended deadline for answering a complaint: on the day `until`, or else the latest that the law allows.

    Raise ComplaintExtensionOutOfRange.
    """
    # Count from noon, because the old deadline is at the end of work and the extension must be counted from that same day.
    noon = answer_by.astimezone(calendar.zone).replace(hour=12, minute=0)
    latest = compute_deadline(noon, rule.longer_by, calendar)
    if until is None:
        return latest
    due, last_day = calendar.to_local_date(answer_by), calendar.to_local_date(latest.at)
    if due < until <= last_day and (deadline := compute_deadline_for_fixed_day(until, calendar)).at > answer_by:
        return deadline
    raise refusals.ComplaintExtensionOutOfRange(due=due, latest=last_day)


class Complaint(Aggregate):
    """The aggregate of an applicant's complaint about a decision, a stopped benefit or a delay.

    A complaint can be handled while another service is responsible for the case, and after the case has ended. Methods
    use their `calendar` argument to calculate an extended deadline and to put local times into errors.
    """

    class ComplaintFiled(Aggregate.Created):
        application: UUID
        complaint: UUID
        filing: ComplaintFiling
        deadlines: ComplaintDeadlines
        at: datetime

    class SentToHigherBody(Aggregate.Event):
        to: Personal | None
        at: datetime

    class AnswerTimeExtended(Aggregate.Event):
        reason: Personal
        answer_by: datetime
        because: tuple[Because, ...]
        at: datetime

    class DecisionRecorded(Aggregate.Event):
        decision: ComplaintDecision
        at: datetime

    class DecisionRetracted(Aggregate.Event):
        ordinal: int
        reason: Personal
        at: datetime

    @staticmethod
    def create_id(application: UUID, complaint: UUID) -> str:
        return f"complaint:{application}:{complaint}"

    @event(ComplaintFiled)
    def __init__(
        self, application: UUID, complaint: UUID, filing: ComplaintFiling, deadlines: ComplaintDeadlines, at: datetime
    ) -> None:
        self.application, self.complaint, self.about = application, complaint, filing.about
        self.received_at = self.last_step_at = filing.received_at
        self.extended_until: datetime | None = None
        self.is_passed_on = False
        self.recorded_decisions = 0
        self.standing_decisions: list[UnretractedComplaintDecision] = []

    @property
    def decision(self) -> ComplaintDecision | None:
        return self.standing_decisions[-1].decision if self.standing_decisions else None

    def pass_on(self, to: Personal | None, at: datetime, calendar: Calendar) -> None:
        """Record that the complaint was forwarded to the higher body that will decide it."""
        self.require_open()
        if self.is_passed_on:
            raise refusals.ComplaintAlreadyPassedOn
        self._require_time_not_before_last_action(at, calendar)
        self._apply_sent_to_higher_body(to, at)

    def extend(
        self, reason: Personal, until: date | None, rule: ComplaintRule, at: datetime, calendar: Calendar
    ) -> None:
        """Extend the time limit for answering the complaint.

        This is allowed only once, and only before the deadline, because a later extension would hide a delay.
        """
        self.require_open()
        if self.extended_until:
            raise refusals.ComplaintAlreadyExtended
        self._require_time_not_before_last_action(at, calendar)
        answer_by = compute_deadline(self.received_at, rule.answer, calendar).at  # the calendar may have been corrected
        if at > answer_by:
            raise refusals.ComplaintExtendedTooLate(due=calendar.to_local_date(answer_by))
        deadline = calculate_extended_deadline(answer_by, until, rule, calendar)
        self._apply_answer_time_extended(reason, deadline.at, encode_deadline_reasons(deadline), at)

    def decide(self, decision: ComplaintDecision, at: datetime, calendar: Calendar) -> None:
        """Record the decision that ends the complaint. A court may also overrule an earlier rejection of the complaint."""
        if not (decision.decided_by == "court" and self.decision and self.decision.outcome != "cancelled"):
            self.require_open()
        self._require_time_not_before_last_action(at, calendar)
        self._apply_decision_recorded(decision, at)

    def retract_decision(self, ordinal: int, reason: Personal, at: datetime) -> None:
        """Undo the complaint's latest decision, because it was recorded by mistake.

        A decision that upheld the complaint cannot be undone.
        """
        latest = self.standing_decisions[-1] if self.standing_decisions else None
        if latest is None or latest.ordinal != ordinal or latest.decision.outcome == "cancelled":
            raise refusals.ComplaintDecisionNotRetractable
        self._apply_decision_retracted(ordinal, reason, at)

    def require_open(self) -> None:
        if self.decision:
            raise refusals.ComplaintAlreadyDecided

    def _require_time_not_before_last_action(self, at: datetime, calendar: Calendar) -> None:
        last_at = self.standing_decisions[-1].at if self.standing_decisions else self.last_step_at
        if at < last_at:
            earliest = last_at.astimezone(calendar.zone).isoformat(timespec="seconds")
            raise refusals.TimeBeforeComplaint(earliest=earliest)

    @event(SentToHigherBody)
    def _apply_sent_to_higher_body(self, to: Personal | None, at: datetime) -> None:
        self.is_passed_on, self.last_step_at = True, at

    @event(AnswerTimeExtended)
    def _apply_answer_time_extended(
        self, reason: Personal, answer_by: datetime, because: tuple[Because, ...], at: datetime
    ) -> None:
        self.extended_until, self.last_step_at = answer_by, at

    @event(DecisionRecorded)
    def _apply_decision_recorded(self, decision: ComplaintDecision, at: datetime) -> None:
        self.recorded_decisions += 1
        self.standing_decisions.append(UnretractedComplaintDecision(self.recorded_decisions, decision, at))

    @event(DecisionRetracted)
    def _apply_decision_retracted(self, ordinal: int, reason: Personal, at: datetime) -> None:
        self.standing_decisions.pop()


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "complaint.filed": Complaint.ComplaintFiled,
    "complaint.passed-on": Complaint.SentToHigherBody,
    "complaint.extended": Complaint.AnswerTimeExtended,
    "complaint.decided": Complaint.DecisionRecorded,
    "complaint.decision-retracted": Complaint.DecisionRetracted,
}
