"""What an official found who looked into a case: on the spot, in its papers, or as a body that has to concur."""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

from datetime import datetime
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event

from shared.contracts.expertise import Income
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

Finding = Literal["positive", "negative"]
Outcome = Literal["positive", "negative", "done", "complete", "asked"]


class Report(Aggregate):
    """One for each step of an application that asks for one; `by`: whose words stand. Who only passes papers on finds nothing."""

    class Filed(Aggregate.Created):
        application: UUID
        step: str
        outcome: Outcome
        findings: Personal | None
        by: UUID
        at: datetime
        income: Income | None = None

    class Corrected(Aggregate.Event):
        outcome: Finding
        findings: Personal
        income: Income | None
        reason: Personal
        by: UUID
        at: datetime

    @staticmethod
    def create_id(application: UUID, step: str) -> str:
        return f"report:{application}:{step}"

    @event(Filed)
    def __init__(
        self,
        application: UUID,
        step: str,
        outcome: Outcome,
        findings: Personal | None,
        by: UUID,
        at: datetime,
        income: Income | None = None,
    ) -> None:
        self.application, self.step, self.outcome, self.by = application, step, outcome, by

    @event(Corrected)
    def correct(
        self, outcome: Finding, findings: Personal, income: Income | None, reason: Personal, by: UUID, at: datetime
    ) -> None:
        self.outcome, self.by = outcome, by


STORED: dict[str, type[DomainEvent]] = {"report.filed": Report.Filed, "report.corrected": Report.Corrected}
