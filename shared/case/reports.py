"""The reports filed on a case, with their corrections applied."""

from dataclasses import dataclass

from shared.case.case import Case
from shared.contracts.expertise import ReportCorrected, ReportFiled


@dataclass(frozen=True, slots=True)
class ReportHistory:
    """A report's current outcome and all its versions: first as filed, then each correction."""

    outcome: str
    versions: tuple[ReportFiled | ReportCorrected, ...]

    @property
    def latest(self) -> ReportFiled | ReportCorrected:
        return self.versions[-1]


def collect_reports(case: Case) -> dict[str, ReportHistory]:
    """Return the case's reports by step code, in the order in which they were filed."""
    reports: dict[str, ReportHistory] = {}
    report_events = (e for e in case.progress.effective_events if isinstance(e.body, ReportFiled | ReportCorrected))
    for report in (event.body for event in sorted(report_events, key=lambda e: e.version)):
        if isinstance(report, ReportFiled) and report.step:
            reports[report.step.step] = ReportHistory(report.step.outcome, (report,))
        elif isinstance(report, ReportCorrected) and report.report in reports:
            reports[report.report] = ReportHistory(report.outcome, (*reports[report.report].versions, report))
    return reports
