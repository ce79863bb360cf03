"""Consistency checks for the scoring scale and the evaluation sheet's parts, beyond what the file format validates."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import get_args

from services.scoring.sheet.scale import (
    ALLOWED_LEGAL_INTERPRETATIONS,
    SCORE_EXPLANATION_PLACEHOLDERS,
    EvaluationScoringScale,
    EvaluationSheetPartDefinition,
    NumberedScoringLine,
    ReportedFactKind,
    ScoringRule,
)
from shared.procedure.checks import RegulationFault


def validate_scoring_scale(
    scale: EvaluationScoringScale, parts: Iterable[EvaluationSheetPartDefinition]
) -> Iterator[RegulationFault]:
    yield from _check_row_numbering("criteria", (*scale.headings, *scale.criteria), len(scale.headings))
    yield from _check_legal_interpretation_choices(scale)
    yield from _check_legal_contradictions_are_resolved(
        scale, (*scale.criteria, *(line for part in parts for line in part.rows))
    )
    for name, present, required in (
        ("facts", set(scale.facts), {*get_args(ReportedFactKind), "organisation"}),
        ("reasons", set(scale.reasons), {*get_args(ScoringRule), "not-enough-data"}),
    ):
        for missing in sorted(required - present):
            yield RegulationFault((name,), f"{missing} is missing: add it with its texts")
    for rule, reason in scale.reasons.items():
        yield from (
            RegulationFault(("reasons", rule, lang), message)
            for lang, message in _find_invalid_placeholders(reason.model_dump())
        )


def validate_sheet_part(
    part: EvaluationSheetPartDefinition, scale: EvaluationScoringScale
) -> Iterator[RegulationFault]:
    yield from _check_row_numbering("rows", part.rows, 0)
    criteria = {criterion.number: criterion for criterion in scale.criteria}
    for i, line in enumerate(part.rows):
        if line.scored_by is not None and line.scored_by not in criteria:
            yield RegulationFault(("rows", i, "scored_by"), f"the scale has no criterion {line.scored_by}")
    total = sum(criteria[line.scored_by].max for line in part.rows if line.scored_by in criteria)
    if total != part.max:
        yield RegulationFault(("max",), f"the rows' maximum points add up to {total}")


def _check_row_numbering(
    name: str, entries: Iterable[NumberedScoringLine], heading_count: int
) -> Iterator[RegulationFault]:
    """Yield an error for each wrongly numbered row of the scoring scale or the evaluation sheet.

    A row's number must be unique and must match its paragraph in the act. Its parent row must exist: row 3.1 needs a
    row 3.
    """
    listed = list(entries)
    occurrences = Counter(entry.number for entry in listed)
    for i, entry in enumerate(listed):
        location = (name, i - heading_count) if i >= heading_count else ("headings", i)
        if occurrences[entry.number] > 1:
            yield RegulationFault((*location, "number"), f"{entry.number} is used twice; give each row its own number")
        if not entry.paragraph.endswith(f"§{entry.number}"):
            yield RegulationFault(
                (*location, "paragraph"), f"the paragraph must end with the row's own number, §{entry.number}"
            )
        if entry.number.partition(".")[0] not in occurrences:
            yield RegulationFault((*location, "number"), f"{entry.number} has no heading above it")


def _check_legal_interpretation_choices(scale: EvaluationScoringScale) -> Iterator[RegulationFault]:
    for code in sorted(set(ALLOWED_LEGAL_INTERPRETATIONS) - set(scale.selected_interpretations)):
        yield RegulationFault(("choices",), f"{code} is missing: the calculation needs this choice")
    for i, choice in enumerate(scale.choices):
        if choice.in_use not in ALLOWED_LEGAL_INTERPRETATIONS.get(choice.code, ()):
            answers = (
                ", ".join(sorted(ALLOWED_LEGAL_INTERPRETATIONS.get(choice.code, ())))
                or "none, because the calculation does not use this choice"
            )
            yield RegulationFault(("choices", i, "in_use"), f"supported values: {answers}")


def _check_legal_contradictions_are_resolved(
    scale: EvaluationScoringScale, headings: Iterable[NumberedScoringLine]
) -> Iterator[RegulationFault]:
    """Check that the scoring rules use one consistent reading wherever the legal act contradicts itself.

    The scoring scale selects one reading for each contradiction. Each affected criterion or sheet row names its reading
    in `follows`. An error is yielded if the two differ.
    """
    followed: dict[str, set[str]] = {}
    for entry in headings:
        for code, reading in entry.follows.items():
            followed.setdefault(code, set()).add(reading)
    for i, contradiction in enumerate(scale.contradictions):
        readings = followed.pop(contradiction.code, set())
        if readings != {contradiction.in_use}:
            summary = (
                ", ".join(sorted(readings))
                or "none; list it under `follows` in each row that it affects, or make it a choice"
            )
            yield RegulationFault(
                ("contradictions", i, "in_use"), f"the reading that the criteria and rows follow is {summary}"
            )
    for code in sorted(followed):
        yield RegulationFault(("contradictions",), f"{code} is missing, but criteria or rows follow it")


def _find_invalid_placeholders(texts: dict[str, str]) -> Iterator[tuple[str, str]]:
    for language, text in texts.items():
        try:
            text.format_map(dict.fromkeys(SCORE_EXPLANATION_PLACEHOLDERS, ""))
        except (KeyError, ValueError, IndexError) as error:
            yield (
                language,
                f"has an invalid placeholder ({error}); allowed placeholders: {', '.join(SCORE_EXPLANATION_PLACEHOLDERS)}",
            )
