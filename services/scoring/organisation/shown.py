"""An organisation as it is shown: all that was reported of it, how it stands in each row, and how that came to be."""

import json
from collections.abc import Container, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.scoring.organisation.asked import facts_asked, needed
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.organisation.reported_facts import as_written
from services.scoring.organisation.told import source, told
from services.scoring.sheet.edition import ScaleEdition
from services.scoring.sheet.facts import Fact, Kind
from services.scoring.sheet.questions import verdict
from services.scoring.sheet.tally import Standing, Verdict
from services.scoring.table.columns import by_fact
from shared.contracts.schema_names import published_as
from shared.kernel.log import Row
from shared.texts.languages import Language
from shared.texts.texts import name_of


@published_as("services__scoring__organisation__reads__RowShown")
class RowShown(BaseModel):
    """How the organisation stands in a row; `lacks`: keys of the facts that are missing or contradict each other."""

    number: str
    standing: Standing
    before: Standing | None
    lacks: dict[str, str]
    assumed: list[str]


@published_as("services__scoring__organisation__shown__FactShown")
class FactShown(BaseModel):
    """A fact that the part of the sheet asks of every organisation."""

    fact: str = Field(description="What it is about", examples=["audits:areas"])
    title: str = Field(examples=["Audits: areas"])
    whom: str = Field(serialization_alias="from", description="Who has it")
    rows: list[str] = Field(description="Numbers of the rows that it answers", examples=[["3.1"]])


class ReportShown(BaseModel):
    """What was reported of a fact, in words."""

    fact: str
    told: str = Field(examples=["12 September 2022, violations: 0"])
    source: str = Field(description="Where that stands, or why it was assumed", examples=["audit: Act 5"])
    date: date
    counts: bool = Field(description="No settlement stands in its place")


class Happened(BaseModel):
    """Something that was reported, settled or left out, as it was said then. `recorded_at` is system time."""

    version: int
    what: str = Field(examples=["organisation.facts-reported"])
    by: UUID | None
    role: str
    recorded_at: AwareDatetime
    said: dict[str, Any]
    title: str = Field("", description="What happened, in words")
    told: list[str] = Field([], description="What was said then, in words")


class OrganisationShown(BaseModel):
    """One organisation: its facts, how it stands, and how that came to be, old values included. `facts` are those that count;
    `set_aside`: what else was reported of the same, before or since the authority settled it; `reports`: both in words."""

    bin: str
    name: str
    kind: Kind
    region: str
    facts: list[Fact]
    set_aside: list[Fact]
    rows: list[RowShown]
    history: list[Happened]
    left_out: str | None
    version: int
    reports: list[ReportShown] = []
    lacks: dict[str, str] = Field(default={}, description="Why facts that rows wait for can't be used")


def facts_shown(edition: ScaleEdition, part: str, period: int, language: Language) -> list[FactShown]:
    return [
        FactShown(
            fact=key,
            title=getattr(asked.columns.title, language),
            whom=getattr(asked.whom, language),
            rows=list(asked.rows),
        )
        for key, asked in facts_asked(edition, part, period).items()
    ]


def organisation_shown(
    organisation: ManagedOrganisation,
    edition: ScaleEdition,
    history: Sequence[Row],
    compared: Container[str],
    language: Language,
) -> OrganisationShown:
    """`compared`: the rows that wait for last year's facts too."""
    known, set_aside = organisation.known, organisation.set_aside
    verdicts = {row.number: verdict(row, known, organisation.period) for row in edition.rows(organisation.part)}
    reports = [(fact, True) for fact in known.facts] + [(fact, False) for fact in set_aside]
    return OrganisationShown(
        bin=organisation.bin,
        name=organisation.name,
        kind=organisation.kind,
        region=organisation.region,
        facts=list(known.facts),
        set_aside=set_aside,
        rows=[_row(number, stands) for number, stands in verdicts.items()],
        history=[_happened(row, organisation.period, language) for row in history],
        left_out=organisation.left_out,
        version=organisation.version,
        reports=[_report(fact, counts, organisation.period, language) for fact, counts in reports],
        lacks=needed(((number, lack) for number, stands in verdicts.items() for lack in stands.lacks), compared),
    )


def _row(number: str, stands: Verdict) -> RowShown:
    lacks = {lack.fact: lack.why for lack in stands.lacks}
    return RowShown(
        number=number, standing=stands.standing, before=stands.before, lacks=lacks, assumed=list(stands.assumed)
    )


def _report(fact: Fact, counts: bool, period: int, language: Language) -> ReportShown:
    said = told(fact, by_fact(period)[fact.key], language)
    return ReportShown(fact=fact.key, told=said, source=source(fact, language), date=fact.date, counts=counts)


def _happened(row: Row, period: int, language: Language) -> Happened:
    meta, said = json.loads(row.meta), json.loads(row.data)
    facts = [as_written(f) for f in said.get("facts", [said["fact"]] if "fact" in said else [])]
    columns = by_fact(period)
    in_words = [f"{getattr(columns[f.key].title, language)}: {told(f, columns[f.key], language)}" for f in facts]
    return Happened(
        version=row.version,
        what=row.type,
        by=meta.get("account"),
        role=meta["role"],
        recorded_at=row.at,
        said=said,
        title=name_of("reported", row.type, language),
        told=[*in_words, *([said["reason"]] if "reason" in said else [])],
    )
