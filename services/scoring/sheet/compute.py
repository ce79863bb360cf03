"""Compute an evaluation sheet, from organisations in memory or from result counts that the database supplies."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Literal

from services.scoring.sheet.edition import ScoredRowDefinition, ScoringRulesEdition
from services.scoring.sheet.fact_resolution import resolve_conflicting_reported_facts
from services.scoring.sheet.facts import OrganisationWithReportedData, StateBodyReportedData
from services.scoring.sheet.questions import assess_resolved_reported_data
from services.scoring.sheet.result import ComputedSheetPart, MissingReportedFact, SheetRow
from services.scoring.sheet.rules import decide_row_outcome, needs_last_year_data
from services.scoring.sheet.scale import EvaluationScoringScale, ReportedFactKind, ScoringCriterionOutcome
from services.scoring.sheet.tally import (
    CriterionResultCount,
    MissingOrConflictingReportedFact,
    OrganisationVerdict,
    RowResultCounts,
    SheetRowOutcome,
)
from shared.procedure.basics import TrilingualName
from shared.texts.languages import LANGUAGES, Language
from shared.texts.paragraphs import format_paragraph_reference

OrganisationsCausingOutcomeLookup = Callable[[ScoredRowDefinition, SheetRowOutcome], Iterable[str]]
"""Function that returns, in order, the business ids (BINs) of the organisations that determined a row's score."""
MissingReportedFactsLookup = Callable[[ScoredRowDefinition], Iterable[tuple[str, MissingOrConflictingReportedFact]]]
"""Function that returns, in order, the facts that an evaluation sheet row lacks, each with its organisation's id
(BIN).
"""
VerdictsByRowAndOrganisation = Mapping[str, Mapping[str, OrganisationVerdict]]
"""Each organisation's result, by evaluation sheet row number and then by business id (BIN)."""


def score_sheet_part(edition: ScoringRulesEdition, part: str, facts: StateBodyReportedData) -> ComputedSheetPart:
    """Compute one part of the evaluation sheet from organisations in memory.

    Organisations of a kind that this part does not cover are ignored. Raises SheetPartNotFound.
    """
    verdicts_by_row = assess_organisations(edition, part, facts)

    def list_organisations_causing_outcome(row: ScoredRowDefinition, row_outcome: SheetRowOutcome) -> Iterator[str]:
        return (
            bin_
            for bin_, v in verdicts_by_row[row.number].items()
            if row_outcome.is_caused_by_organisation_results(v.standing, v.before)
        )

    def list_missing_reported_facts(row: ScoredRowDefinition) -> Iterator[tuple[str, MissingOrConflictingReportedFact]]:
        return ((bin_, gap) for bin_, v in verdicts_by_row[row.number].items() for gap in v.lacks)

    return build_evaluation_sheet(
        edition,
        part,
        facts.period,
        count_verdicts_by_row(verdicts_by_row),
        list_organisations_causing_outcome,
        list_missing_reported_facts,
    )


def count_verdicts_by_row(verdicts_by_row: VerdictsByRowAndOrganisation) -> dict[str, RowResultCounts]:
    """Count, by evaluation sheet row number, the organisations that meet the row's criterion, miss it, or have another result."""
    return {number: _count_row_verdicts(verdicts.values()) for number, verdicts in verdicts_by_row.items()}


def assess_organisations(
    edition: ScoringRulesEdition, part: str, facts: StateBodyReportedData
) -> VerdictsByRowAndOrganisation:
    """Assess the organisations against each row's criterion in one part of the evaluation sheet.

    Only organisations of the kind that the part covers are assessed. Results are ordered by business id (BIN). Raises
    SheetPartNotFound.
    """
    kind, rows = edition.get_sheet_part(part).kind, edition.get_scored_rows(part)
    verdicts_by_row: dict[str, dict[str, OrganisationVerdict]] = {row.number: {} for row in rows}
    for organisation in sorted(merge_organisations_by_business_id(facts.organisations), key=lambda o: o.bin):
        if organisation.kind == kind:
            effective_facts = resolve_conflicting_reported_facts(organisation.facts)
            for row in rows:
                verdicts_by_row[row.number][organisation.bin] = assess_resolved_reported_data(
                    row, effective_facts, facts.period
                )
    return verdicts_by_row


def merge_organisations_by_business_id(
    organisations: Iterable[OrganisationWithReportedData],
) -> list[OrganisationWithReportedData]:
    """Merge entries with the same BIN into one organisation that has all their facts."""
    by_bin: dict[str, OrganisationWithReportedData] = {}
    for organisation in organisations:
        earlier = by_bin.get(organisation.bin)
        facts = (*earlier.facts, *organisation.facts) if earlier else organisation.facts
        by_bin[organisation.bin] = organisation.model_copy(update={"facts": facts}) if earlier else organisation
    return list(by_bin.values())


def build_evaluation_sheet(
    edition: ScoringRulesEdition,
    part: str,
    period: int,
    tallies: Mapping[str, RowResultCounts],
    get_deciding_bins: OrganisationsCausingOutcomeLookup,
    get_missing_facts: MissingReportedFactsLookup,
) -> ComputedSheetPart:
    """Build one part of the evaluation sheet from `tallies`, the counts of organisations' results by row number.

    A row without counts is treated as having no organisations. Raises SheetPartNotFound.
    """
    scale = edition.evaluation.scale
    rows: list[SheetRow] = []
    missing: list[MissingReportedFact] = []
    for row in edition.get_scored_rows(part):
        tally = tallies.get(row.number, RowResultCounts({}))
        row_outcome = decide_row_outcome(row, tally)
        if row_outcome is None:
            missing += _list_missing_reported_facts(row, tally, get_missing_facts, scale)
        rows.append(
            _build_scored_sheet_row(
                row, tally, row_outcome, tuple(get_deciding_bins(row, row_outcome)) if row_outcome else (), scale
            )
        )
    return ComputedSheetPart(
        edition.digest, part, period, tuple(rows), edition.get_sheet_part(part).max, tuple(missing)
    )


def _count_row_verdicts(verdicts: Iterable[OrganisationVerdict]) -> RowResultCounts:
    counted = Counter((v.standing, v.before, bool(v.assumed)) for v in verdicts)
    return RowResultCounts.from_counts(
        CriterionResultCount(now, before, n, n if assumed else 0) for (now, before, assumed), n in counted.items()
    )


def _build_scored_sheet_row(
    row: ScoredRowDefinition,
    tally: RowResultCounts,
    row_outcome: SheetRowOutcome | None,
    organisations: Sequence[str],
    scale: EvaluationScoringScale,
) -> SheetRow:
    criterion = row.criterion
    scored = criterion.get_outcome(row_outcome.code) if row_outcome else None
    return SheetRow(
        number=row.number,
        criterion=row.title,
        outcome=None if row_outcome is None else row_outcome.code,
        points=None if scored is None else scored.points,
        max=criterion.max,
        paragraph=criterion.paragraph,
        because=_explain_row_score(row, tally, scored, scale),
        organisations=row_outcome.count_organisations_causing_outcome(tally) if row_outcome else 0,
        named=tuple(organisations),
        assumed=tally.assumed,
    )


def _explain_row_score(
    row: ScoredRowDefinition,
    tally: RowResultCounts,
    scored: ScoringCriterionOutcome | None,
    scale: EvaluationScoringScale,
) -> TrilingualName:
    template = scale.reasons[row.criterion.rule if scored else "not-enough-data"]
    numbers = {
        "against": tally.count_results_this_year("against"),
        "kept": tally.count_results_this_year("for"),
        "apart": tally.count_results_this_year("apart"),
        "missing": tally.count_organisations_with_missing_data(needs_last_year_data(tally)),
        "before": "–" if tally.count_results_last_year("missing") else tally.count_results_last_year("against"),
        "all": tally.organisations,
    }
    outcome_texts = (scored.read_as or scored.says).model_dump() if scored else dict.fromkeys(LANGUAGES, "")

    def format_reason(language: Language) -> str:
        words = {
            "outcome": outcome_texts[language],
            "paragraph": format_paragraph_reference(row.criterion.paragraph, language),
        }
        pattern: str = getattr(template, language)
        reason, outside = pattern.format(**words, **numbers), tally.count_results_this_year("outside")
        return (
            f"{reason}; {getattr(scale.scope.not_counted, language)}: {outside}" if scale.scope and outside else reason
        )

    return TrilingualName(**{language: format_reason(language) for language in LANGUAGES})


def _list_missing_reported_facts(
    row: ScoredRowDefinition,
    tally: RowResultCounts,
    get_missing_facts: MissingReportedFactsLookup,
    scale: EvaluationScoringScale,
) -> Iterator[MissingReportedFact]:
    """Yield the facts that must still be reported before a row of the evaluation sheet can be scored.

    If there are no organisations, or the row applies to none of them, yield one entry without an organisation.
    """
    asks = row.criterion.question.asks
    if not tally.count_organisations_with_missing_data(needs_last_year_data(tally)):
        fact_name: Literal["organisation"] | ReportedFactKind = asks if tally.organisations else "organisation"
        wording = scale.facts[fact_name]
        yield MissingReportedFact(row.number, None, fact_name, "not-reported", wording.what, wording.whom)
    scope_questions = scale.get_scope_questions()
    for organisation, gap in get_missing_facts(row):
        wording = scope_questions.get(gap.fact) or scale.facts[asks]
        if not gap.before or needs_last_year_data(tally):
            yield MissingReportedFact(row.number, organisation, gap.fact, gap.why, wording.what, wording.whom)
