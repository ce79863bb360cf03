"""The `Case` class: an application's events, its progress, and the checks on which steps can be done now.

Command handlers use it to check that a step is open. Publishers use it to build the step data of an integration event.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from operator import itemgetter
from types import MappingProxyType
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

from pydantic_core import from_json

from shared.calendar.calendar import Calendar
from shared.calendar.deadline import (
    CalculatedDeadline,
    compute_applicant_deadline,
    compute_deadline,
    compute_deadline_for_fixed_day,
)
from shared.calendar.explanation import format_utc
from shared.calendar.reason import DeadlineReason
from shared.calendar.term import Term
from shared.case import refusals
from shared.case.events import CaseEvent
from shared.case.progress import CaseProgress, OpenStep, calculate_progress
from shared.contracts.commission import ApplicationDecided
from shared.contracts.common import Because, CaseFact, PublicFact, StepDone
from shared.contracts.intake import CORRECTED_HOUSEHOLD_FIELD, AnyRegistered, RegistrationCorrected, Relative
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import PrescribedAction, Procedure, ProcedureStep, StepPrecondition
from shared.refusal import NotFound

FIRST_APPLIED_AT_KEY = "applied"
IMPORTED_AT_KEY = "imported"


@dataclass(slots=True)
class CalculatedFromEvents:
    """What was calculated from a case's current events. Copies of the case share it until they get another event."""

    progress: CaseProgress | None = None
    time_limits: Sequence[Any] | None = None
    messages: Sequence[Any] | None = None


def get_case_data_owner(registered: AnyRegistered, procedure: Procedure) -> DataOwner:
    """Return the person whose key encrypts a case's sensitive fields.

    A case with a list of benefit recipients does not count as private, because its benefit says nothing about the
    applicant.
    """
    applicant = registered.get_data_owner()
    return DataOwner(applicant.person, applicant.is_private and not procedure.people)


class Case:
    """One application as one service sees it: its events and the edition of the regulation that it follows.

    `registered` is the registration event, which holds the application's number and provider.
    """

    lacks_settled_payments = False
    """See `settled_payments.py`."""

    def __init__(
        self,
        service: str,
        subject: str,
        events: Iterable[CaseEvent],
        registered: AnyRegistered,
        published: PublishedEdition,
    ) -> None:
        self.service, self.subject, self.registered = service, subject, registered
        self.events = {e.id: e for e in events}
        self.edition, self.digest, self.published = published.edition, published.digest, published
        self.calculated = CalculatedFromEvents()

    @property
    def procedure(self) -> Procedure:
        return self.edition.procedure

    @property
    def application(self) -> UUID:
        return UUID(self.subject)

    @property
    def person(self) -> UUID:
        """The id of the person whose key encrypts the personal fields of this case."""
        return self.registered.applicant.person

    @property
    def data_owner(self) -> DataOwner:
        return get_case_data_owner(self.registered, self.procedure)

    @property
    def is_erased(self) -> bool:
        """Whether the applicant's data was erased. The sensitive fields of the case's events are then blank."""
        return self.registered.applicant.number.text is None

    @property
    def applied_at(self) -> datetime:
        """When the person first applied.

        Their rights count from then, even if the case was opened again after a cancelled decision.
        """
        return self.registered.moments.get(FIRST_APPLIED_AT_KEY) or self.registered.moments["receipt"]

    @property
    def calendar(self) -> Calendar:
        return self.edition.provider_calendar

    @property
    def progress(self) -> CaseProgress:
        if self.calculated.progress is None:
            self.calculated.progress = calculate_progress(self.procedure, self.events.values())
        return self.calculated.progress

    @property
    def corrected_fields(self) -> dict[str, str | None]:
        """The current value of each corrected registration field. The value is None if it was erased."""
        events = sorted(self.events.values(), key=lambda e: e.version)
        corrections = (e.body for e in events if isinstance(e.body, RegistrationCorrected))
        return {field: now for correction in corrections for field, _, now in correction.list_changes()}

    @property
    def imported_at(self) -> datetime | None:
        """When this case, or one that it replaces, was taken over from an office's table."""
        takeover = self.registered.takeover
        return takeover.at if takeover else self.registered.moments.get(IMPORTED_AT_KEY)

    @property
    def household(self) -> tuple[Relative, ...]:
        """The people who live with the applicant, after corrections."""
        corrected = self.corrected_fields if self.procedure.form.household_rows or self.imported_at else {}
        if CORRECTED_HOUSEHOLD_FIELD not in corrected:
            return self.registered.household
        return tuple(
            Relative(mark=m["mark"], **{key: Personal(person=self.person, text=m[key]) for key in ("number", "name")})
            for m in from_json(corrected[CORRECTED_HOUSEHOLD_FIELD] or "[]")
        )

    @property
    def requested_amount(self) -> str:
        """The requested amount in tenge, after corrections.

        It is empty if the form asks for no money, and after a citizen's erasure.
        """
        return self.corrected_fields.get("project.amount") or self.registered.project.amount or ""

    @property
    def standing_vote(self) -> ApplicationDecided | None:
        """The result of the commission's or council's vote, unless there was none or it has been undone."""
        events = sorted((e for done in self.progress.done for e in done.events), key=lambda e: e.version, reverse=True)
        return next((e.body for e in events if isinstance(e.body, ApplicationDecided)), None)

    @property
    def awarded(self) -> str:
        """The sum in tenge that the commission's current vote grants or, if no vote names a sum, the requested amount.

        Like `requested_amount`, it is empty if no money is asked for, and after an erasure.
        """
        vote = self.standing_vote
        return (vote and vote.sum) or self.requested_amount

    @property
    def is_this_service_responsible(self) -> bool:
        """Whether this service is currently responsible for the case (has custody).

        Only that service may end or suspend it.
        """
        return self.progress.custodian == self.service

    @property
    def handover_dependency_ids(self) -> tuple[UUID, ...]:
        """The id of the event that made this service responsible for the case (the handover), if any.

        When this service ends the case, the event that ends it must list this id as a dependency.
        """
        handover = self.progress.handover
        return (handover.id,) if handover else ()

    def add_event(self, event_id: UUID, version: int, event: PublicFact) -> None:
        """Add an event that the current unit of work has just recorded, so that later decisions take it into
        account.
        """
        if isinstance(event, CaseFact):
            self.events[event_id] = CaseEvent(event_id, self.service, version, event.name(), event)
            self.calculated = CalculatedFromEvents()

    def require_all_payments(self) -> None:
        """Call this before adding up or listing a benefit's payments."""
        assert not self.lacks_settled_payments, "the case was loaded without its settled payments"

    def copy(self) -> Case:
        copy = object.__new__(type(self))
        copy.__dict__ = {**vars(self), "events": self.events.copy()}
        return copy

    def copy_with_events(self, events: Iterable[CaseEvent]) -> Case:
        """Return a copy of the case that contains only these events."""
        copy = Case(self.service, self.subject, events, self.registered, self.published)
        copy.lacks_settled_payments = self.lacks_settled_payments
        return copy

    # -- the procedure's definition

    def get_steps_of_kind(self, kind: str) -> list[ProcedureStep]:
        return [step for _, step in self.procedure.steps.values() if step.kind == kind]

    def get_current_step(self, kind: str) -> ProcedureStep:
        """Return the case's current step of this kind.

        That is the open step, if there is one. Otherwise it is the next incomplete step or, if all are complete, the
        last step. Raises NoSuchStep if the procedure has no step of this kind.
        """
        steps = self.get_steps_of_kind(kind)
        if not steps:
            raise refusals.NoSuchStep
        if len(steps) == 1:  # spares calculating the progress
            return steps[0]
        incomplete = [s for s in steps if not self.progress.get_step_completion(s.code)]
        return next(
            (s for s in steps if self.progress.get_open_step(s.code)), incomplete[0] if incomplete else steps[-1]
        )

    def get_step_office(self, step: ProcedureStep) -> str:
        """Return the organisation whose officials do this step.

        It is an office that the act names, the office that registered the application, or the service provider. An
        official must hold the step's role there.
        """
        if step.fixed_office_code:
            return self.edition.act.get_role_scope_for_office(step.fixed_office_code, self.registered.unit)
        return (self.registered.received_by if step.office else None) or self.registered.provider

    def get_step_performer(self, step: ProcedureStep) -> str:
        """Return the code of the role or office that is displayed as the performer of this step.

        For a step of the service provider, it is the code of the step's role. For a step of another government office,
        it is the code of that office.
        """
        office = self.get_step_office(step)
        return step.role if office == self.registered.provider else office.partition("/")[0]

    def get_step_action(self, step: str) -> PrescribedAction:
        return self.procedure.steps[step][0]

    def get_latest_event[CaseEventBodyT: CaseFact](self, event_type: type[CaseEventBodyT]) -> CaseEventBodyT | None:
        """Return the payload of the latest event of this type, or None if the case has no such event."""
        candidates = [(e.version, e.body) for e in self.events.values() if isinstance(e.body, event_type)]
        return max(candidates, key=itemgetter(0), default=(0, None))[1]

    # -- checks whether a step can be done

    def require_open_step(
        self, step: str, caller: Caller | None, at: datetime, now: datetime, part: str | None = None
    ) -> OpenStep:
        """Return the case's open step, after checking that the caller may perform it at the legally effective time `at`.

        Otherwise raise an error that says why.

        A `caller` of None means the system. Some steps have several parts, such as one per signer. A `part` of None
        accepts any part that is still missing.
        """
        open_step = self.progress.get_open_step(step)
        action, definition = self.procedure.steps[step]
        if caller is not None:
            caller.require_service_provider_role(definition.role, provider=self.get_step_office(definition))
        self.require_case_not_ended()
        if open_step is None or (part and open_step.missing_parts and part not in open_step.missing_parts):
            raise self._build_step_not_open_error(step, action)
        self.validate_step_completion_time(at, now, step)
        return open_step

    def require_case_not_ended(self) -> None:
        """Raise CaseEnded if the case has ended."""
        if ended := self.progress.ended:
            raise refusals.CaseEnded(outcome=ended.status, ended_at=self.format_local_time(ended.at))

    def require_not_erased(self) -> None:
        """Raise NotFound if the applicant's data was erased. The documents of the case are gone with it."""
        if self.is_erased:
            raise NotFound

    def validate_step_completion_time(self, at: datetime, now: datetime, step: str) -> None:
        """Validate `at`, the time at which a procedure step was legally performed according to a command.

        It must not be in the future or before the steps that this step depends on. If the step is open, it must not be
        before the step's time limit starts.
        """
        self.require_time_not_in_future(at, now)
        action, definition = self.procedure.steps[step]
        open_step = self.progress.get_open_step(step)
        lower_bounds = [
            done.at for a in definition.after if (done := self.progress.get_step_completion_or_skip(a.step))
        ]
        lower_bounds += [open_step.since] if open_step and open_step.since else []
        earliest = max(lower_bounds, default=at)
        if earliest > now:
            raise refusals.StepTimeLimitNotStarted(begins=self.format_local_time(earliest), paragraph=action.paragraph)
        self.require_step_time_not_too_early(earliest, at, action)

    def require_step_time_not_too_early(self, earliest: datetime, at: datetime, action: PrescribedAction) -> None:
        """Raise StepTimeBeforePrerequisite if `at` is before `earliest`.

        An event of a case cannot take legal effect earlier than the events that it follows.
        """
        if at < earliest:
            raise refusals.StepTimeBeforePrerequisite(
                stated=self.format_local_time(at), ground=self.format_local_time(earliest), paragraph=action.paragraph
            )

    def _build_step_not_open_error(self, step: str, action: PrescribedAction) -> Exception:
        if self.progress.get_step_completion(step):
            return refusals.StepAlreadyCompleted(step=action.title, paragraph=action.paragraph)
        if self.progress.get_step_completion_or_skip(step):
            return refusals.StepSkippedInThisCase(step=action.title, paragraph=action.paragraph)
        pending_steps = [
            a.step for a in self.procedure.steps[step][1].after if not self.progress.get_step_completion_or_skip(a.step)
        ]
        awaited = dict.fromkeys(self.get_step_action(code).title for code in pending_steps)
        expected = dict.fromkeys(o.action.title for o in self.progress.open_steps)
        return refusals.StepNotOpenYet(
            step=action.title, awaited=awaited, expected=expected, paragraph=action.paragraph
        )

    # -- step data for integration events

    def build_step_completion_data(
        self,
        step: str,
        *,
        outcome: str = "done",
        at: datetime,
        part: str | None = None,
        parts: dict[str, tuple[str, ...]] | None = None,
        pins: Sequence[str] = (),
    ) -> StepDone:
        """Build the `StepDone` record that an event carries when it completes this step, or one part of the step.

        The record includes the step's current deadline.
        """
        open_step = self.progress.get_open_step(step)
        if open_step is None:
            raise self._build_step_not_open_error(step, self.get_step_action(step))
        deadline = self.calculate_deadline(open_step, outcome)
        return StepDone(
            step=step,
            action=open_step.action.code,
            paragraph=open_step.action.paragraph or "",
            outcome=outcome,
            part=part,
            parts=parts or {},
            role=open_step.step.role,
            happened_at=at,
            since=open_step.since if deadline else None,
            due=deadline.at if deadline else None,
            because=encode_deadline_reasons(deadline) if deadline else (),
            rests_on=tuple(e.id for e in open_step.dependencies),
            pins=tuple(pins),
        )

    def build_step_undo_data(self, step: str, at: datetime) -> StepDone:
        """Build the `StepDone` record that an event carries when it undoes this step.

        Raises StepTimeBeforePrerequisite if `at` is before the step's completion.
        """
        action, definition = self.procedure.steps[step]
        if done := self.progress.get_step_completion(step):
            self.require_step_time_not_too_early(done.at, at, action)
        return StepDone(
            step=step,
            action=action.code,
            paragraph=action.paragraph or "",
            outcome="undone",
            undone=True,
            role=definition.role,
            happened_at=at,
        )

    # -- deadlines

    def calculate_deadline(self, open_step: OpenStep, outcome: str | None = None) -> CalculatedDeadline | None:
        """Return the deadline of an open step's action, with the reasons for it.

        Returns None if no time limit applies or its start is not yet known. `outcome` is the outcome with which the
        step is being completed.
        """
        if open_step.until:
            return compute_deadline_for_fixed_day(self.calendar.to_local_date(open_step.until), self.calendar)
        pending_outcomes = {open_step.step.code: outcome} if outcome else {}
        term = self.get_time_limit(open_step.action, pending_outcomes)
        if term is None or open_step.since is None:
            return None
        first = open_step.action.steps[0]  # an action has one deadline, set by its first step's office hours
        own_hours = first.office and self.edition.act.working_time
        days = self.edition.calendar_for_office(self.get_step_office(first)) if own_hours else self.calendar
        # The applicant of a case from an earlier release may have been told the later date, and keeps it.
        is_from_real_day = open_step.step.role == Role.APPLICANT and self.registered.periods_from_real_day
        compute = compute_applicant_deadline if is_from_real_day else compute_deadline
        deadline = compute(open_step.since, term, days, self.progress.pauses)
        if extension := self.progress.extensions.get(open_step.action.code):
            reason = DeadlineReason(
                code="extended", params={"at": format_utc(extension.happened_at), "was": format_utc(extension.was_due)}
            )
            return deadline.model_copy(update={"because": (*deadline.because[:2], reason, *deadline.because[2:])})
        return deadline

    def calculate_outcome_deadlines(self, open_step: OpenStep) -> dict[str, CalculatedDeadline]:
        """Return the open step's deadlines by outcome (such as refusal), for outcomes that have their own time limit in
        the act.
        """
        conditions = [*(o.outcome for o in open_step.action.other_terms), *filter(None, [open_step.action.term_for])]
        outcomes = [a.outcome for a in conditions if a.step == open_step.step.code and a.outcome]
        default_deadline = self.calculate_deadline(open_step)
        deadlines = {outcome: self.calculate_deadline(open_step, outcome) for outcome in outcomes}
        return {
            outcome: deadline for outcome, deadline in deadlines.items() if deadline and deadline != default_deadline
        }

    def get_step_deadline(self, step: str) -> datetime | None:
        """Return the deadline of an open step, or the deadline that a completed step had.

        Returns None if the step has no time limit or the case has not reached it.
        """
        if open_step := self.progress.get_open_step(step):
            deadline = self.calculate_deadline(open_step)
            return deadline.at if deadline else None
        done = self.progress.get_step_completion(step)
        return done.events[-1].step.due if done and done.events[-1].step else None

    def get_time_limit(
        self, action: PrescribedAction, pending_outcomes: Mapping[str, str] = MappingProxyType({})
    ) -> Term | None:
        """Return the time limit that currently applies to an action of the procedure.

        An extended time limit has priority. Next comes the time limit for a particular outcome (such as refusal), once
        the case has reached that outcome. Otherwise the action's normal time limit applies. `pending_outcomes` holds
        the outcomes of the steps that are being completed.
        """
        outcome_limit = next(
            (o.term for o in action.other_terms if self._is_step_outcome_reached(o.outcome, pending_outcomes)), None
        )
        own_limit = (
            action.term
            if action.term_for is None or self._is_step_outcome_reached(action.term_for, pending_outcomes)
            else None
        )
        extension = self.progress.extensions.get(action.code)
        return (
            Term.model_validate(extension.term)
            if extension and (outcome_limit or own_limit)
            else outcome_limit or own_limit
        )

    def _is_step_outcome_reached(self, awaited: StepPrecondition, pending_outcomes: Mapping[str, str]) -> bool:
        done = self.progress.get_step_completion(awaited.step)
        outcome = pending_outcomes.get(awaited.step) or (done.outcome if done else None)
        return outcome is not None and awaited.outcome in (None, outcome)

    def require_time_not_in_future(self, at: datetime, now: datetime) -> None:
        if at > now:
            raise refusals.StatedTimeInFuture(stated=self.format_local_time(at), now=self.format_local_time(now))

    def format_local_time(self, at: datetime) -> str:
        """Format an instant as ISO 8601 in the act's time zone, with the UTC offset."""
        return _format_time_in_time_zone(at, self.calendar.zone)


@lru_cache(10_000)
def _format_time_in_time_zone(at: datetime, zone: ZoneInfo) -> str:
    """Format an instant in a time zone. Cached, because a case's state repeats the same instants in several places."""
    return at.astimezone(zone).isoformat(timespec="seconds")


def encode_deadline_reasons(deadline: CalculatedDeadline) -> tuple[Because, ...]:
    """Convert the reasons for a deadline to the form in which events store them."""
    return tuple(_encode_deadline_reason(r.code, *r.params.items()) for r in deadline.because)


@lru_cache(10_000)
def _encode_deadline_reason(code: str, *params: tuple[str, str]) -> Because:
    """Build one stored reason for a deadline. Cached, because most reasons are the same in many cases."""
    return Because(code=code, params=dict(params))


def decode_deadline_reasons(stored_reasons: Iterable[Because]) -> list[DeadlineReason]:
    """Convert the deadline reasons stored in an event to `DeadlineReason` objects, which can be rendered as text."""
    return [DeadlineReason.model_validate(b, from_attributes=True) for b in stored_reasons]
