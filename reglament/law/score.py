"""`reglament score`: calculate the scores of an evaluation sheet from a file of reported facts, without a running
installation.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from reglament.law.input import load_input_or_exit, parse_language, raise_on_validation_errors, read_json
from reglament.output import print_json, print_lines
from services.scoring.sheet.compute import (
    assess_organisations,
    count_verdicts_by_row,
    merge_organisations_by_business_id,
    score_sheet_part,
)
from services.scoring.sheet.edition import (
    ScoringRulesEdition,
    ScoringRulesEditionNotFound,
    SheetPartNotFound,
    find_scoring_rules_for_period,
)
from services.scoring.sheet.effect import find_sheet_rows_with_changed_score, replace_reported_fact
from services.scoring.sheet.fact_validation import validate_reported_fact, validate_reported_facts
from services.scoring.sheet.facts import (
    ReportedFact,
    StateBodyReportedData,
    StrictReportedDataModel,
    ValidatedBusinessId,
)
from services.scoring.sheet.result import ComputedSheetPart
from shared.procedure.editions import InvalidRegulation, RegulationFileFault
from shared.texts.languages import Language

EXIT_NOT_ENOUGH_DATA = 3


class HypotheticalReportedValue(StrictReportedDataModel):
    """Input for a what-if calculation of evaluation scores: a new value for one data item of one organisation.

    The new value replaces all values that were really reported for that data item (`fact`).
    """

    organisation: ValidatedBusinessId
    fact: ReportedFact


def score_and_print_evaluation_sheet(sheet: str, facts: Path, change: Path | None, lang: str, as_json: bool) -> int:
    """Score one part of the evaluation sheet, print it, and return the exit code."""
    language = load_input_or_exit(lambda: parse_language(lang), as_json)
    read, edition = load_input_or_exit(lambda: _load_reported_data_and_regulation(sheet, facts), as_json)
    scored = score_sheet_part(edition, sheet, read)
    changed = change and load_input_or_exit(
        lambda: _score_with_hypothetical_value(edition, sheet, read, change), as_json
    )
    result = _evaluation_sheet_to_json(scored, language) | ({} if changed is None else {"if": changed})
    if as_json:
        print_json(result)
    else:
        print_lines(_format_evaluation_sheet(result))
    return EXIT_NOT_ENOUGH_DATA if scored.total is None else 0


def _load_reported_data_and_regulation(sheet: str, path: Path) -> tuple[StateBodyReportedData, ScoringRulesEdition]:
    facts = read_json(path, StateBodyReportedData)
    raise_on_validation_errors(path, validate_reported_facts(facts))
    try:
        edition = find_scoring_rules_for_period(facts.period)
        edition.get_sheet_part(sheet)
    except (ScoringRulesEditionNotFound, SheetPartNotFound) as error:
        raise InvalidRegulation([RegulationFileFault(path, None, "", str(error))]) from None
    return facts, edition


def _score_with_hypothetical_value(
    edition: ScoringRulesEdition, sheet: str, facts: StateBodyReportedData, path: Path
) -> dict[str, Any]:
    """Return the rows of the evaluation sheet whose scores would change with a hypothetical fact, and the new total
    score.
    """
    change = read_json(path, HypotheticalReportedValue)
    raise_on_validation_errors(path, validate_reported_fact(change.fact, facts.period, "fact"))
    kind = edition.get_sheet_part(sheet).kind
    matching = (
        o
        for o in merge_organisations_by_business_id(facts.organisations)
        if o.bin == change.organisation and o.kind == kind
    )
    organisation = next(matching, None)
    if organisation is None:
        message = "the facts have no such organisation for this sheet; give a BIN that appears in them"
        raise InvalidRegulation([RegulationFileFault(path, None, "organisation", message)])
    tallies = count_verdicts_by_row(assess_organisations(edition, sheet, facts))
    other = replace_reported_fact(organisation, change.fact)
    changes = find_sheet_rows_with_changed_score(edition, sheet, facts.period, tallies, organisation, other)
    others = (*(o for o in merge_organisations_by_business_id(facts.organisations) if o.bin != other.bin), other)
    total = score_sheet_part(edition, sheet, facts.model_copy(update={"organisations": others})).total
    return {
        "organisation": organisation.bin,
        "fact": change.fact.key,
        "rows": [
            {"row": c.row, "before": _score_to_json(*c.before), "after": _score_to_json(*c.after)} for c in changes
        ],
        "total": total,
    }


def _evaluation_sheet_to_json(sheet: ComputedSheetPart, language: Language) -> dict[str, Any]:
    return {
        "edition": sheet.edition,
        "part": sheet.part,
        "period": sheet.period,
        "rows": [row.to_response(language).model_dump(exclude={"decided"}) for row in sheet.rows],
        "total": sheet.total,
        "max": sheet.max,
        "missing": [missing.to_response(language).model_dump(by_alias=True) for missing in sheet.missing],
    }


def _score_to_json(outcome: str | None, points: int | None) -> dict[str, Any]:
    return {"outcome": outcome, "points": points}


def _format_evaluation_sheet(result: dict[str, Any]) -> Iterator[str]:
    for row in result["rows"]:
        points = "–" if row["points"] is None else row["points"]
        yield f"{row['number']:<4} {points:>2}/{row['max']}  {row['criterion']}"
        yield f"          {row['because']}"
        if row["organisations"]:
            yield f"          {' '.join(row['organisations'])}"
    yield f"     {'–' if result['total'] is None else result['total']:>2}/{result['max']}"
    for gap in result["missing"]:
        yield f"{gap['row']:<4} {gap['organisation'] or '–'}  {gap['fact']} ({gap['why']}): {gap['what']} ← {gap['from']}"
    if "if" in result:
        for row in result["if"]["rows"]:
            before, after = (f"{at['outcome'] or '–'} ({at['points']})" for at in (row["before"], row["after"]))
            yield f"{row['row']:<4} {before} → {after}"
        yield f"     → {result['if']['total']}/{result['max']}"
