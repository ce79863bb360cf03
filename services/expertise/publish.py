"""Translates domain events about experts, conclusions and reports into integration events.

Other services learn who has answered or withdrawn, but not what an expert thinks or why they withdrew.
"""

from collections.abc import Iterable
from datetime import datetime
from typing import Any, Literal

from services.expertise.domain import ExpertExamination
from services.expertise.report.domain import OfficialReport
from services.expertise.report.publish import publish as publish_report_event
from shared.case.case import Case
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact
from shared.contracts.expertise import ExpertAnswered, ExpertiseConcluded, ExpertiseCorrected, ExpertsNamed
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def publish(event: DomainEvent, aggregate: Any, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    """Yield the integration events for a domain event that is being saved. The case must already be loaded."""
    if isinstance(aggregate, OfficialReport):
        yield from publish_report_event(event, aggregate, work)
    if isinstance(aggregate, ExpertExamination):
        subject = str(aggregate.application)
        if integration_event := _map_to_integration_event(event, aggregate, get_loaded_case(work, subject)):
            yield subject, integration_event


def _map_to_integration_event(event: DomainEvent, examination: ExpertExamination, case: Case) -> PublicFact | None:
    match event:
        case ExpertExamination.ExpertsAssigned(at=at):
            return _build_experts_assigned_event(examination, "named", at)
        case ExpertExamination.ExpertReplaced(at=at):
            return _build_experts_assigned_event(examination, "replaced", at)
        case ExpertExamination.ExpertOpinionGiven(at=at) | ExpertExamination.ConflictOfInterestDeclared(at=at):
            reports = {expert: opinion.report for expert, opinion in examination.opinions.items()}
            return ExpertAnswered(happened_at=at, reports=reports, recused=tuple(examination.conflicts))
        case ExpertExamination.ConclusionSubmitted():
            return _build_conclusion_filed_event(event, examination, case)
        case ExpertExamination.ConclusionCorrected():
            return _build_conclusion_corrected_event(event, examination)
    return None


def _build_experts_assigned_event(
    examination: ExpertExamination, why: Literal["named", "replaced"], at: datetime
) -> ExpertsNamed:
    assert examination.lead
    return ExpertsNamed(
        happened_at=at,
        experts=examination.experts,
        lead=examination.lead,
        why=why,
        answered=tuple(examination.opinions),
    )


def _build_conclusion_filed_event(
    event: ExpertExamination.ConclusionSubmitted, examination: ExpertExamination, case: Case
) -> ExpertiseConcluded:
    return ExpertiseConcluded(
        happened_at=event.at,
        step=case.build_step_completion_data(examination.step, at=event.at, pins=examination.covered_materials),
        digest=event.digest,
        recommended=event.findings.recommended,
        points=event.findings.points,
        recommendations=event.findings.words,
    )


def _build_conclusion_corrected_event(
    event: ExpertExamination.ConclusionCorrected, examination: ExpertExamination
) -> ExpertiseCorrected:
    return ExpertiseCorrected(
        happened_at=event.at,
        number=len(examination.conclusions),
        digest=event.digest,
        corrects=event.corrects,
        recommended=event.findings.recommended,
        points=event.findings.points,
        recommendations=event.findings.words,
        reason=event.reason,
    )
