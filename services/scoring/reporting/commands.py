"""Request models for commands on an organisation."""

from datetime import date
from typing import Annotated, Any

from pydantic import Field, StringConstraints, WrapValidator

from services.scoring.evaluation.commands import Reason
from services.scoring.organisation.reported_facts import StoredFact
from services.scoring.sheet.facts import OrganisationKind, ShortText, Source, ValidatedBusinessId
from shared.web.commands import Command


def _discard_reporter(value: Any, handler: Any) -> Any:
    """Replace the `reporter` in a request with a placeholder. The handler records the caller as the reporter."""
    return handler({**value, "reporter": "-"} if isinstance(value, dict) else value)


Day = date
Cell = Annotated[str, StringConstraints(max_length=8000)]
SubmittedFact = Annotated[StoredFact, WrapValidator(_discard_reporter)]


class ReportFacts(Command):
    name: ShortText
    kind: OrganisationKind
    region: ShortText
    facts: tuple[SubmittedFact, ...] = Field((), max_length=1000)


class ReportRow(Command):
    """Facts about one organisation, entered in the same format as a row of the import table."""

    bin: ValidatedBusinessId
    name: ShortText
    region: ShortText
    date: Day = Field(description="Date as of which the facts are reported")
    source: Source
    cells: dict[str, Cell] = Field(
        {},
        max_length=100,
        description="Values by column code, written as in the import table",
        examples=[{"net-result": "1500.00", "audits-areas": "2022-09-12: 0"}],
    )


class SettleFact(Command):
    """Request to set the final value of a fact, which overrides all reports of it."""

    fact: SubmittedFact
    reason: Reason


class Supposed(Command):
    """A hypothetical fact for a what-if simulation."""

    fact: SubmittedFact
