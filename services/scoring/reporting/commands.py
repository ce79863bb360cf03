"""Request models for commands on an organisation."""

from datetime import date
from typing import Annotated, Any

from pydantic import Field, StringConstraints, WrapValidator

from services.scoring.evaluation.commands import ReasonText
from services.scoring.organisation.reported_facts import StoredReportedFact
from services.scoring.sheet.facts import OrganisationKind, ReportedDataSource, ShortText, ValidatedBusinessId
from shared.contracts.schema_names import published_as
from shared.web.commands import Command


def _discard_submitted_reporter_field(value: Any, handler: Any) -> Any:
    """Replace the `reporter` in a request with a placeholder. The handler records the caller as the reporter."""
    return handler({**value, "reporter": "-"} if isinstance(value, dict) else value)


Day = date
TableCellText = Annotated[str, StringConstraints(max_length=8000)]
SubmittedReportedFact = Annotated[StoredReportedFact, WrapValidator(_discard_submitted_reporter_field)]


@published_as("ReportFacts")
class ReportOrganisationData(Command):
    name: ShortText
    kind: OrganisationKind
    region: ShortText
    facts: tuple[SubmittedReportedFact, ...] = Field((), max_length=1000)


@published_as("ReportRow")
class ReportOrganisationDataAsTableRow(Command):
    """Facts about one organisation, entered in the same format as a row of the import table."""

    bin: ValidatedBusinessId
    name: ShortText
    region: ShortText
    date: Day = Field(description="Date as of which the facts are reported")
    source: ReportedDataSource
    cells: dict[str, TableCellText] = Field(
        {},
        max_length=100,
        description="Values by column code, written as in the import table",
        examples=[{"net-result": "1500.00", "audits-areas": "2022-09-12: 0"}],
    )


@published_as("SettleFact")
class SetFinalReportedValue(Command):
    """Request to set the final value of a fact, which overrides all reports of it."""

    fact: SubmittedReportedFact
    reason: ReasonText


@published_as("Supposed")
class SimulateReportedDataChange(Command):
    """A hypothetical fact for a what-if simulation."""

    fact: SubmittedReportedFact
