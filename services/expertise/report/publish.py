"""Translates a report's domain events into integration events."""

from collections.abc import Iterable

from services.expertise.report.domain import OfficialReport
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact
from shared.contracts.expertise import PapersPassedOn, ReportCorrected, ReportFiled
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def publish(event: DomainEvent, report: OfficialReport, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    match event:
        case OfficialReport.ReportCreated(application=application, at=at):
            step = get_loaded_case(work, application).build_step_completion_data(
                event.step, outcome=event.outcome, at=at
            )
            if event.findings is None or event.outcome == "asked":
                yield str(application), PapersPassedOn(happened_at=at, step=step, asked=event.findings)
            else:
                fields = {
                    "findings": event.findings,
                    "income": event.income,
                    "attachments": event.attachments,
                    "members": event.members,
                    "answers": event.answers,
                }
                yield str(application), ReportFiled(happened_at=at, step=step, **fields)
        case OfficialReport.OfficialReportCorrected(outcome=outcome, reason=reason, at=at):
            fields = {
                "findings": event.findings,
                "income": event.income,
                "attachments": event.attachments,
                "members": event.members,
                "answers": event.answers,
            }
            corrected = ReportCorrected(happened_at=at, report=report.step, outcome=outcome, reason=reason, **fields)
            yield str(report.application), corrected
