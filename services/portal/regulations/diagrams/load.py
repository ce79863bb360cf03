"""Shows an office's workload on the diagram of a public service, for the overview page.

Each action is labelled with its number of waiting cases and its median duration.
"""

from collections.abc import Iterator, Mapping, Sequence

from services.portal.api_types import ActionReportLine, RegisterReportResponse
from services.portal.formatting import PageFormatter
from services.portal.regulations.diagrams.editions import fetch_diagrams
from services.portal.regulations.diagrams.figure import render_published_diagram_html
from services.portal.regulations.diagrams.pictures import Picture
from services.portal.visit import PortalRequestContext
from shared.diagrams.marks import Mark
from shared.diagrams.model import Diagram

MIN_WAITING_CASES_FOR_BOTTLENECK = 2
MAX_CASES_FOR_MEDIANS = 500


class WorkloadLine(ActionReportLine):
    """`median` is the median duration as text."""

    median: str
    is_bottleneck: bool


async def fetch_public_service_workload(
    visit: PortalRequestContext, scope: Mapping[str, str], reports: Sequence[RegisterReportResponse]
) -> dict[str, object] | None:
    """Return one public service's workload: its report of waiting cases per action, and the diagram that shows them.

    The service is the one chosen in the query string, or else the first in `reports`. Return None if no report has a
    case.
    """
    services = {line["key"]: line["title"] for report in reports for line in report["by_procedure"]}
    if not services:
        return None
    chosen = visit.request.query_params.get("procedure", "")
    procedure = chosen if chosen in services else next(iter(services))
    act, _, name = procedure.partition("/")
    report = await visit.api.read(
        "/api/intake/v1/register/report/actions/{act}/{procedure}",
        act=act,
        procedure=name,
        **scope,
        sample=MAX_CASES_FOR_MEDIANS,
    )
    say, bottleneck = visit.build_formatter(), find_bottleneck(report["actions"])
    actions: list[WorkloadLine] = [
        {
            **line,
            "median": format_working_duration(say, line["median_minutes"], report["working_day_minutes"]),
            "is_bottleneck": line is bottleneck,
        }
        for line in report["actions"]
    ]
    figure = None
    if diagrams := await fetch_diagrams(visit, procedure, report["edition"]):
        marks = _build_workload_highlights(say, diagrams[0], actions)
        picture = Picture(procedure=procedure, edition=report["edition"], language=visit.language, marks=marks)
        figure = await render_published_diagram_html(visit, diagrams[0], picture)
    return {**report, "actions": actions, "services": services, "figure": figure}


def find_bottleneck(actions: Sequence[ActionReportLine]) -> ActionReportLine | None:
    """Return the action of a procedure at which the most cases are waiting.

    Among equal actions, return the slowest. Return None if every action has fewer than two waiting cases.
    """
    queues = [line for line in actions if line["waiting"] >= MIN_WAITING_CASES_FOR_BOTTLENECK]
    return max(queues, key=lambda line: (line["waiting"], line["median_minutes"] or 0), default=None)


def format_working_duration(say: PageFormatter, minutes: float | None, working_day_minutes: int) -> str:
    """Format a duration as minutes, hours or working days, using the largest unit that fits. None gives an empty string."""
    if minutes is None:
        return ""
    if minutes < 60:
        return say.translate("diagram-minutes", round(minutes))
    if minutes < working_day_minutes:
        return say.translate("diagram-hours", say.format_number(round(minutes / 60, 1)))
    days = round(minutes / working_day_minutes, 1)
    return say.translate("diagram-days", f"{days:g}", say.format_number(days))  # The first value chooses the plural.


def _build_workload_highlights(
    say: PageFormatter, diagram: Diagram, actions: Sequence[WorkloadLine]
) -> dict[str, Mark]:
    """Return notes with each action's waiting cases and median duration, placed on the action's first box in the diagram."""
    first_boxes = {node.action: node.code for node in reversed(diagram.nodes)}
    return {
        first_boxes[line["action"]]: Mark(
            "bottleneck" if line["is_bottleneck"] else None, tuple(_iter_workload_notes(say, line))
        )
        for line in actions
    }


def _iter_workload_notes(say: PageFormatter, line: WorkloadLine) -> Iterator[str]:
    yield say.translate("diagram-waiting", line["waiting"]) if line["waiting"] else say.translate("diagram-no-queue")
    if line["overdue"]:
        yield say.translate("diagram-overdue", line["overdue"])
    if line["median"]:
        yield say.translate("diagram-median", line["median"])
