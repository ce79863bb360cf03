"""`reglament score`: calculate the scores of an evaluation sheet from a file of reported facts, without a running
installation.
"""

from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

from reglament.law.input import (
    EXIT_NOT_ENOUGH_DATA,
    load_input_or_exit,
    parse_language,
    raise_on_validation_errors,
    read_json,
)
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
from shared.texts.sentences import message_in_language, translate_message

INDENT = " " * 10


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
        lambda: _score_with_hypothetical_value(edition, sheet, read, change, language), as_json
    )
    result = _evaluation_sheet_to_json(scored, language) | ({} if changed is None else {"if": changed})
    if as_json:
        print_json(result)
    else:
        print_lines(_format_evaluation_sheet(result, language))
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
    edition: ScoringRulesEdition, sheet: str, facts: StateBodyReportedData, path: Path, language: Language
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
    rescored = score_sheet_part(edition, sheet, facts.model_copy(update={"organisations": others}))
    reasons = {row.number: getattr(row.because, language) for row in rescored.rows}
    return {
        "organisation": organisation.bin,
        "fact": change.fact.key,
        "rows": [
            {"row": c.row, "before": _score_to_json(*c.before), "after": _score_to_json(*c.after)} for c in changes
        ],
        "because": {c.row: reasons[c.row] for c in changes},
        "total": rescored.total,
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


def _format_evaluation_sheet(result: dict[str, Any], language: Language) -> Iterator[str]:
    localise = partial(message_in_language, language)
    for row in result["rows"]:
        yield f"{row['number']:<4} {_format_points(row['points']):>2}/{row['max']}  {row['criterion']}"
        yield INDENT + row["because"]
        if bins := row["organisations"]:
            yield INDENT + localise(translate_message("Organisations (BIN): {bins}", bins=", ".join(bins)))
    yield f"     {_format_points(result['total']):>2}/{result['max']} {localise(translate_message('Total'))}"
    if result["missing"]:
        yield "\n" + localise(translate_message("Facts that are still needed:"))
        yield from (line for gap in result["missing"] for line in _format_missing_fact(gap, language))
    if "if" in result:
        yield "\n" + localise(translate_message("With the changed fact:"))
        for row in result["if"]["rows"]:
            before, after = (_format_points(row[moment]["points"]) for moment in ("before", "after"))
            yield f"{row['row']:<4} {before:>2} → {after}  {result['if']['because'][row['row']]}"
        before, after = _format_points(result["total"]), _format_points(result["if"]["total"])
        yield f"     {before:>2} → {after} {localise(translate_message('Total'))}"


def _format_missing_fact(gap: dict[str, Any], language: Language) -> Iterator[str]:
    yield f"{gap['row']:<4} {gap['what']} ({gap['fact']})"
    problem = (
        translate_message("Reports contradict each other")
        if gap["why"] == "contradictory"
        else translate_message("Not reported")
    )
    message = translate_message("{problem}. Source: {source}", problem=problem, source=gap["from"])
    yield INDENT + (f"{gap['organisation']}: " if gap["organisation"] else "") + message_in_language(language, message)


def _format_points(points: int | None) -> str:
    return "–" if points is None else str(points)
