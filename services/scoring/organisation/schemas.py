"""Response schemas for an organisation: its reported facts, its result in each evaluation sheet row, and its
history.
"""

import json
from collections.abc import Container, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.organisation.fact_formatting import format_reported_fact, format_reported_fact_source
from services.scoring.organisation.reported_facts import parse_reported_fact
from services.scoring.organisation.required_facts import (
    list_facts_required_for_scoring,
    summarise_missing_reported_data,
)
from services.scoring.sheet.edition import ScoringRulesEdition
from services.scoring.sheet.facts import OrganisationKind, ReportedFact
from services.scoring.sheet.questions import assess_organisation
from services.scoring.sheet.tally import CriterionResult, OrganisationVerdict
from services.scoring.table.columns import get_columns_by_reported_fact_key
from shared.contracts.schema_names import published_as
from shared.kernel.store.event_store import EventRow
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


@published_as("services__scoring__organisation__reads__RowShown")
class RowShown(BaseModel):
    """An organisation's result in one row of the evaluation sheet.

    `lacks` maps each missing or contradictory fact to the reason why it cannot be used.
    """

    number: str
    standing: CriterionResult
    before: CriterionResult | None
    lacks: dict[str, str]
    assumed: list[str]


@published_as("services__scoring__organisation__shown__FactShown")
class FactShown(BaseModel):
    """A fact that must be reported about every organisation in this part of the evaluation sheet."""

    fact: str = Field(description="Key of the fact", examples=["audits:areas"])
    title: str = Field(examples=["Audits: areas"])
    whom: str = Field(serialization_alias="from", description="Who can supply the fact")
    rows: list[str] = Field(description="Numbers of the rows that it decides", examples=[["3.1"]])


@published_as("ReportShown")
class ReportedValueResponse(BaseModel):
    """One reported value of a fact about an organisation, as text in the user's language."""

    fact: str
    told: str = Field(examples=["12 September 2022, violations: 0"])
    source: str = Field(description="The source, or the reason for assuming the fact", examples=["audit: Act 5"])
    date: date
    counts: bool = Field(description="False if a settlement overrules this report")


@published_as("Happened")
class OrganisationHistoryEntry(BaseModel):
    """One entry in an organisation's history, such as a report of facts or an exclusion from the evaluation.

    The choice of a fact's final value is an entry too. `recorded_at` is the time at which the system stored the entry.
    """

    version: int
    what: str = Field(examples=["organisation.facts-reported"])
    by: UUID | None
    role: str
    recorded_at: AwareDatetime
    said: dict[str, Any]
    title: str = Field("", description="Translated name of the event")
    told: list[str] = Field([], description="The event's facts and reason, as text")


@published_as("OrganisationShown")
class OrganisationResponse(BaseModel):
    """One organisation with its facts, its result in each evaluation sheet row, and its history.

    - `facts`: the facts used for scoring.
    - `set_aside`: the reported facts that the evaluating authority overruled.
    - `reports`: the facts of both lists as readable text.
    - `history`: all changes, including old values.
    """

    bin: str
    name: str
    kind: OrganisationKind
    region: str
    facts: list[ReportedFact]
    set_aside: list[ReportedFact]
    rows: list[RowShown]
    history: list[OrganisationHistoryEntry]
    left_out: str | None
    version: int
    reports: list[ReportedValueResponse] = []
    lacks: dict[str, str] = Field(default={}, description="Why each needed fact is unusable, by fact key")


def build_required_facts_response(
    edition: ScoringRulesEdition, part: str, period: int, language: Language
) -> list[FactShown]:
    return [
        FactShown(
            fact=key,
            title=getattr(required.columns.title, language),
            whom=getattr(required.supplier, language),
            rows=list(required.rows),
        )
        for key, required in list_facts_required_for_scoring(edition, part, period).items()
    ]


def build_organisation_response(
    organisation: ManagedOrganisation,
    edition: ScoringRulesEdition,
    history: Sequence[EventRow],
    compared_rows: Container[str],
    language: Language,
) -> OrganisationResponse:
    """Build the response for one organisation.

    `compared_rows` are the evaluation sheet rows that also need last year's facts.
    """
    scoring_input, set_aside = organisation.scoring_input, organisation.overridden_reported_facts
    verdicts = {
        row.number: assess_organisation(row, scoring_input, organisation.period)
        for row in edition.get_scored_rows(organisation.part)
    }
    reports = [(fact, True) for fact in scoring_input.facts] + [(fact, False) for fact in set_aside]
    return OrganisationResponse(
        bin=organisation.bin,
        name=organisation.name,
        kind=organisation.kind,
        region=organisation.region,
        facts=list(scoring_input.facts),
        set_aside=set_aside,
        rows=[_build_evaluation_row_result_response(number, row_verdict) for number, row_verdict in verdicts.items()],
        history=[_build_history_entry(row, organisation.period, language) for row in history],
        left_out=organisation.exclusion_reason,
        version=organisation.version,
        reports=[
            _build_reported_value_response(fact, counts, organisation.period, language) for fact, counts in reports
        ],
        lacks=summarise_missing_reported_data(
            ((number, gap) for number, row_verdict in verdicts.items() for gap in row_verdict.lacks), compared_rows
        ),
    )


def _build_evaluation_row_result_response(number: str, row_verdict: OrganisationVerdict) -> RowShown:
    gaps = {gap.fact: gap.why for gap in row_verdict.lacks}
    return RowShown(
        number=number,
        standing=row_verdict.standing,
        before=row_verdict.before,
        lacks=gaps,
        assumed=list(row_verdict.assumed),
    )


def _build_reported_value_response(
    fact: ReportedFact, counts: bool, period: int, language: Language
) -> ReportedValueResponse:
    description = format_reported_fact(fact, get_columns_by_reported_fact_key(period)[fact.key], language)
    return ReportedValueResponse(
        fact=fact.key,
        told=description,
        source=format_reported_fact_source(fact, language),
        date=fact.date,
        counts=counts,
    )


def _build_history_entry(row: EventRow, period: int, language: Language) -> OrganisationHistoryEntry:
    meta, data = json.loads(row.meta), json.loads(row.data)
    facts = [parse_reported_fact(f) for f in data.get("facts", [data["fact"]] if "fact" in data else [])]
    columns = get_columns_by_reported_fact_key(period)
    descriptions = [
        f"{getattr(columns[f.key].title, language)}: {format_reported_fact(f, columns[f.key], language)}" for f in facts
    ]
    return OrganisationHistoryEntry(
        version=row.version,
        what=row.type,
        by=meta.get("account"),
        role=meta["role"],
        recorded_at=row.at,
        said=data,
        title=get_display_name_for_code("reported", row.type, language),
        told=[*descriptions, *([data["reason"]] if "reason" in data else [])],
    )
