"""Simulates an example case without any service, by turning each of its acts into events."""

from collections.abc import Iterator
from datetime import datetime
from typing import cast
from uuid import UUID

from reglament.examples.format import (
    CASE_OUTCOME_BY_ENDING_ACTION,
    HEARING_ACTIONS,
    WAIT_FOR_ESCALATION_ACTION,
    ExampleCase,
    ScriptedCaseAction,
    parse_local_time,
)
from services.intake.cases.application.list_benefit import get_commemorative_day_start
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.common import CaseFact, Decision, StepDone
from shared.contracts.intake import ApplicationRegistered
from shared.procedure import calls
from shared.procedure.editions import PublishedEdition
from shared.procedure.kinds import DECISION_OUTCOMES, STEP_KINDS

ACTIONS_WITHOUT_STEP = (WAIT_FOR_ESCALATION_ACTION, *HEARING_ACTIONS)
SIGNERS: tuple[str, ...] = ("member-1", "member-2")
UNUSED_REGISTRATION = cast("ApplicationRegistered", None)
"""A stand-in for the registration event, whose own fields the simulation never reads."""


class SimulatedCase:
    """The events of an example case, each attributed to the service that performs its step."""

    def __init__(self, published: PublishedEdition, example_case: ExampleCase) -> None:
        self.published, self.events, self.decision = published, list[CaseEvent](), ""
        self.zone = published.edition.act.zone
        first = example_case.acts[0]
        self._append(
            "intake", CaseFact(happened_at=self.parse_instant(first.at), moments=self._registration_moments(first))
        )
        for act in example_case.acts:
            is_payment_after_end = act.do == "pay" and self.case.progress.ended
            if act.do in ACTIONS_WITHOUT_STEP or act.refused_with or is_payment_after_end:
                continue
            self._perform_act(act)
            self._complete_automatic_steps(self.parse_instant(act.at))

    @property
    def case(self) -> Case:
        return Case("-", str(UUID(int=0)), self.events, UNUSED_REGISTRATION, self.published)

    def parse_instant(self, text: str) -> datetime:
        return parse_local_time(text, self.zone)

    def _registration_moments(self, act: ScriptedCaseAction) -> dict[str, datetime]:
        """Return the moments that the registration states: the receipt, the close of the open call, and a list's
        day.
        """
        receipt = self.parse_instant(act.receipt or act.at)
        procedure_calls = self.published.edition.procedure.calls
        open_call = procedure_calls.find_open_application_period(receipt, self.zone) if procedure_calls else None
        assert procedure_calls is None or open_call, "filed outside a call"
        close = {"call-close": calls.local_time_to_instant(open_call.closes, self.zone)} if open_call else {}
        benefits = self.published.edition.procedure.gives
        benefit = benefits.find_benefit(act.what) if benefits and act.what and act.do == "register" else None
        day = (
            {"day": get_commemorative_day_start(benefit, receipt, self.published.edition.provider_calendar)}
            if benefit
            else {}
        )
        return {"receipt": receipt, **close, **day}

    def _perform_act(self, act: ScriptedCaseAction) -> None:
        at = self.parse_instant(act.stated or act.at)
        if act.do in CASE_OUTCOME_BY_ENDING_ACTION:
            end = Decision(
                happened_at=at, ends=CASE_OUTCOME_BY_ENDING_ACTION[act.do], rests_on=self.case.handover_dependency_ids
            )
            self._append(self.case.progress.custodian, end)
            return
        step = act.step or self.case.get_current_step(act.do).code
        for part in self._parts(act):
            outcome = "signed" if part in SIGNERS else self._outcome(act)
            self._write(
                self.case.build_step_completion_data(
                    step, outcome=outcome, at=at, part=part, parts=self._protocol_signers(act)
                )
            )

    def _parts(self, act: ScriptedCaseAction) -> Iterator[str | None]:
        yield from SIGNERS if act.do == "sign-protocol" else (act.party,)

    def _protocol_signers(self, act: ScriptedCaseAction) -> dict[str, tuple[str, ...]]:
        """Return the signers that a `draw-protocol` act lists, by signing step."""
        return (
            {s.code: SIGNERS for s in self.case.get_steps_of_kind("sign-protocol")} if act.do == "draw-protocol" else {}
        )

    def _outcome(self, act: ScriptedCaseAction) -> str:
        if act.do == "decide":
            self.decision = "granted" if act.in_favour > act.against else "refused"
        if act.do == "determine":
            self.decision = act.outcome or self.decision
        decided = self.decision if set(DECISION_OUTCOMES) <= set(STEP_KINDS[act.do].outcomes) else "done"
        counters = self.published.edition.procedure.steps.get(act.do, (None, None))[1]
        taken = counters.office[0] if act.do == "register" and counters and isinstance(counters.office, tuple) else None
        return act.outcome or act.counter or taken or decided

    def _complete_automatic_steps(self, at: datetime) -> None:
        """Complete the open automatic steps, each with the outcome of the step before it."""
        for opened in self.case.progress.open_steps:
            if opened.step.automatic:
                previous = opened.dependencies[0].step
                assert previous
                self._write(self.case.build_step_completion_data(opened.step.code, outcome=previous.outcome, at=at))

    def _write(self, done: StepDone) -> None:
        kind = self.published.edition.procedure.steps[done.step][1].kind
        self._append(STEP_KINDS[kind].service, CaseFact(happened_at=done.happened_at, step=done))

    def _append(self, source: str, body: CaseFact) -> None:
        version = 1 + sum(f.source == source for f in self.events)
        self.events.append(CaseEvent(UUID(int=len(self.events) + 1), source, version, "Told", body))
