"""A case of 2026 in memory, for tests of the deadlines that the general law adds.

Its days off are 9 and 23 to 25 March, and 1, 7, 11 and 27 May. Work ends at 18:30.
"""

from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any
from uuid import UUID, uuid4

from services.notification.deadline.domain import find_escalations_to_withdraw, find_new_escalations
from services.notification.deadline.reminders import find_due_reminders
from services.notification.deadline.rules import load_escalation_rules
from services.notification.queues.tasks import build_task_read_model_rows
from shared.case.case import Case
from shared.case.disputes.hearing_guard import build_intended_refusal_event
from shared.case.events import CaseEvent
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.common import CaseFact, StepDone
from shared.contracts.complaints import ComplaintRegistered
from shared.contracts.intake import Applicant, ApplicationRegistered, Project
from shared.contracts.personal import Personal
from shared.procedure.editions import PublishedEdition
from shared.procedure.kinds import STEP_KINDS
from tests.support.law_today import build_hardship, local_time

PERSON = UUID(int=7)
HARDSHIP_STEPS = ("send", "household", "inquire", "income", "convene", "sit", "decide", "draw-protocol")
OUTCOME_BY_STEP = {"household": "positive", "inquire": "complete", "income": "positive", "decide": "granted"}


def personal(text: str) -> Personal:
    return Personal(person=PERSON, text=text)


def build_complaint(received: str, number: str = "1") -> ComplaintRegistered:
    """Return a complaint whose own dates are wrong, as after a change of the calendar. The queue counts them anew."""
    at = local_time(received)
    return ComplaintRegistered(
        happened_at=at,
        complaint=uuid4(),
        number=number,
        about="decision",
        handed_in_through="chancellery",
        received_at=at,
        pass_on_by=at,
        answer_by=at,
    )


class CaseOfToday:
    """An application that was registered at `received`."""

    def __init__(self, published: PublishedEdition | None = None, received: str = "2026-03-02 10:00") -> None:
        self.published, at = published or build_hardship(), local_time(received)
        self.events: list[CaseEvent] = []
        names = {name: personal(name) for name in ("number", "name", "phone", "email")}
        outcome = "provider" if self.published.edition.procedure.gives else "done"
        self.registered = ApplicationRegistered(
            happened_at=at,
            step=StepDone(
                step="register", action="register", paragraph="", outcome=outcome, role="chancellery", happened_at=at
            ),
            moments={"receipt": at},
            number="SZK/2026/000001",
            edition=self.published.digest,
            procedure=self.published.edition.code,
            provider=self.published.edition.procedure.provider.code,
            channel="paper",
            applicant=Applicant(kind="entrepreneur", account=uuid4(), person=PERSON, language="kk", **names),
            project=Project(title="Көмек", kind_of_activity="10.71", amount="1.00"),
            documents=(),
        )
        self.add(self.registered, "intake")

    @property
    def case(self) -> Case:
        return Case("notification", str(UUID(int=1)), self.events, self.registered, self.published)

    def add(self, body: CaseFact, source: str = "commission") -> CaseEvent:
        version = 1 + sum(event.source == source for event in self.events)
        self.events.append(CaseEvent(uuid4(), source, version, body.name(), body))
        return self.events[-1]

    def complete(self, step: str, when: str, source: str = "commission", **details: Any) -> None:
        done = self.case.build_step_completion_data(step, at=local_time(when), **details)
        self.add(CaseFact(happened_at=local_time(when), step=done), source)

    def bring_to_decision(self, when: str = "2026-03-02 12:00") -> CaseOfToday:
        for step in HARDSHIP_STEPS:
            kind = self.published.edition.procedure.steps[step][1].kind
            parts = {"sign-protocol": ("member",)} if step == "draw-protocol" else None
            self.complete(step, when, STEP_KINDS[kind].service, outcome=OUTCOME_BY_STEP.get(step, "done"), parts=parts)
        self.complete("sign-protocol", when, outcome="signed", part="member")
        return self

    def grant(self, when: str = "2026-03-10 12:00", *, escalates: bool = True, **gives: Any) -> CaseOfToday:
        """Grant 15 MCI, and tell the applicant at once."""
        at = local_time(when)
        one_sum = {"what": "low-income", "count": "15", "sum": "64875.00", "total": "64875.00"}
        giving = Giving(**{**one_sum, "first": date(at.year, at.month, 1), **gives})
        step = self.case.build_step_completion_data("determine", at=at, outcome="granted")
        self.add(ApplicationDetermined(happened_at=at, step=step, gives=giving, late_payment_escalates=escalates))
        self.complete("notify", when, "notification", outcome="granted")
        return self

    def run_background_work(self, when: str) -> list[Any]:
        """Withdraw, remind and escalate as the service does at this time, and return the new events."""
        case, now = self.case, local_time(when)
        new = [
            *find_escalations_to_withdraw(case, now),
            *find_due_reminders(case, now),
            *find_new_escalations(case, now, load_escalation_rules()),
        ]
        for body in new:
            self.add(body, "notification")
        return new

    def build_queue_rows(self) -> list[dict[str, Any]]:
        """Return the case's tasks. The n-th event counts as recorded in the n-th second of 2030."""
        rows: Any = [
            SimpleNamespace(id=event.id, at=datetime(2030, 1, 1, 0, 0, second, tzinfo=UTC))
            for second, event in enumerate(self.events)
        ]
        context: Any = SimpleNamespace(get_case=lambda *_: self.case, list_predecessors=lambda _: [])
        return build_task_read_model_rows(self.case.subject, rows, context)


def announce(story, when, ground="no-need"):
    return story.add(build_intended_refusal_event(story.case, "determine", ground, "Себебі", local_time(when)))
