"""Lists the commands that a user can run on an organisation in an evaluation.

They are: report facts (in a form like the import table), choose a fact's final value, exclude the organisation, and
include it again.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from services.scoring.evaluation.domain import Evaluation
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.organisation.fact_formatting import (
    format_reported_fact,
    format_reported_fact_columns,
    format_reported_fact_source,
)
from services.scoring.organisation.required_facts import list_facts_required_for_scoring
from services.scoring.reporting import api, handlers
from services.scoring.sheet.edition import ScoringRulesEdition
from services.scoring.sheet.facts import ReportedFact
from services.scoring.table.columns import ImportTableColumn, get_columns_by_reported_fact_key, load_table_format
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.available_commands.fields import Option, amend_field, choice_field, group_field, text_field, today_field
from shared.web.available_commands.offer import CandidateCommand

EXAMPLE_BUSINESS_ID = "010140000004"
"""A valid business identification number (BIN) that belongs to no real organisation."""
IS_STATE_CONTROLLED_COLUMN_CODE = "state-controlled"
MONEY_FIELD_SCHEMA = text_field(format="money")
MULTILINE_FIELD_SCHEMA = text_field(max_length=8000)
FIELD_SCHEMA_BY_CELL_READER: Mapping[str, Mapping[str, Any]] = {
    "day": text_field(format="date"),
    "count": text_field(format="digits"),
    "tenge": MONEY_FIELD_SCHEMA,
    "tenge_or_none": MONEY_FIELD_SCHEMA,
    "tenge_due": MONEY_FIELD_SCHEMA,
    "payments": MULTILINE_FIELD_SCHEMA,
    "audits": MULTILINE_FIELD_SCHEMA,
    "submissions": MULTILINE_FIELD_SCHEMA,
    "indicators": MULTILINE_FIELD_SCHEMA,
}
"""The form fields for values such as dates and amounts.

The key is the name of the function that parses the field's table cell. Short text fields need no entry.
"""


def build_add_organisation_command(
    evaluation: Evaluation,
    edition: ScoringRulesEdition,
    own_bins: Sequence[str] | None,
    today: date,
    language: Language,
) -> CandidateCommand:
    """Return the available command for adding a new organisation and its facts to an evaluation.

    `own_bins` are the business ids (BINs) that the caller may report for, or None for any.
    """
    fixed_bin = {"bin": own_bins[0]} if own_bins and len(own_bins) == 1 else {}
    return CandidateCommand(
        "enter-organisation",
        api.report_organisation_data_as_table_row,
        {"evaluation": evaluation.evaluation},
        preset_fields=fixed_bin,
        choices={"bin": dict(zip(own_bins, own_bins, strict=True))} if own_bins else {},
        schema=_build_reported_data_form_schema(evaluation, edition, {}, today, language),
        example={"bin": own_bins[0] if own_bins else EXAMPLE_BUSINESS_ID},
        summary_values=fixed_bin,
    )


def list_organisation_commands(
    evaluation: Evaluation,
    edition: ScoringRulesEdition,
    organisation: ManagedOrganisation,
    today: date,
    language: Language,
) -> Iterator[CandidateCommand]:
    path_params = {"evaluation": evaluation.evaluation, "bin": organisation.bin}
    current_facts = {fact.key: fact for fact in organisation.scoring_input.facts}
    detail_fields = {name: text_field(default=getattr(organisation, name)) for name in ("name", "region")}
    yield CandidateCommand(
        "report-facts",
        api.report_organisation_data_as_table_row,
        {"evaluation": evaluation.evaluation},
        preset_fields={"bin": organisation.bin},
        schema=detail_fields | _build_reported_data_form_schema(evaluation, edition, current_facts, today, language),
    )
    yield from _list_commands_to_resolve_data_conflicts(organisation, path_params, language)
    yield CandidateCommand("leave-out", handlers.exclude_organisation, path_params)
    yield CandidateCommand("count-again", handlers.reinclude_organisation, path_params)


def _list_commands_to_resolve_data_conflicts(
    organisation: ManagedOrganisation, path_params: Mapping[str, object], language: Language
) -> Iterator[CandidateCommand]:
    """Yield a command for each fact that has conflicting reported values. The evaluator uses it to choose one value."""
    columns = get_columns_by_reported_fact_key(organisation.period)
    reports_by_key: dict[str, dict[str, ReportedFact]] = {}
    # The version that currently counts is listed last.
    for fact in (*organisation.overridden_reported_facts, *organisation.scoring_input.facts):
        reports_by_key.setdefault(fact.key, {}).setdefault(fact.content, fact)
    for key, reports in reports_by_key.items():
        options: list[Option] = [
            {
                "const": fact.model_dump(mode="json"),
                "title": f"{format_reported_fact(fact, columns[key], language)} ({format_reported_fact_source(fact, language)})",
            }
            for fact in reports.values()
        ]
        if len(options) > 1:
            chosen = choice_field(options, value_type="object")
            yield CandidateCommand(
                "settle-fact",
                handlers.set_final_value_of_reported_fact,
                path_params,
                schema={"fact": chosen},
                item=key,
                summary_values={"about": columns[key].title},
            )


def _build_reported_data_form_schema(
    evaluation: Evaluation,
    edition: ScoringRulesEdition,
    current_facts: Mapping[str, ReportedFact],
    today: date,
    language: Language,
) -> dict[str, Any]:
    """Return the schema of the form for reporting facts, with a field for each required column of the import table.

    Values in `current_facts` are shown as hints. The first report about a company must say whether the state controls it.
    """
    cells = {}
    for key, required in list_facts_required_for_scoring(edition, evaluation.part, evaluation.period).items():
        previous = (
            format_reported_fact_columns(current_facts[key], required.columns, language) if key in current_facts else {}
        )
        for column in required.columns.columns:
            cells[column.code] = _build_field_schema(column, previous.get(column.code), language)
    must_answer = IS_STATE_CONTROLLED_COLUMN_CODE in cells and not current_facts
    return {
        "date": today_field(today),
        "cells": group_field(cells, required=[IS_STATE_CONTROLLED_COLUMN_CODE] if must_answer else None),
    }


def _build_field_schema(column: ImportTableColumn, previous: str | None, language: Language) -> dict[str, Any]:
    hint: str = getattr(column.hint, language)
    if previous:
        hint = f"{hint}. {load_display_names('reported')['known'].render(language, {'said': previous})}"
    field = FIELD_SCHEMA_BY_CELL_READER.get(column.reads, text_field())
    if column.reads == "yes_or_no":
        field = choice_field(
            Option(const=word, title=load_table_format().get_preferred_spellings(word)[language])
            for word in ("yes", "no")
        )
    return amend_field(field, title=getattr(column.heading, language), description=hint)
