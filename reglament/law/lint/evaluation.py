"""Lint rules for legal acts on evaluating state bodies.

They find contradictions in the legal text and match them with the contradictions declared in the act's data files.
"""

from collections.abc import Iterable, Iterator
from pathlib import Path

from services.intake.lint.finding import LintFinding
from services.intake.lint.report import LintReport
from services.scoring.sheet.edition import ScoringRulesEdition, get_scoring_scale_path, load_scoring_rules_from_folder


def lint_evaluation_regulations(acts: Iterable[Path]) -> list[LintReport]:
    """Return a lint report for each of these folders that holds a legal act on evaluating state bodies. Raises
    InvalidRegulation.

    A finding counts as declared if the data lists it under `contradictions` or under `choices` (assumptions).
    """
    return [
        _build_lint_report(load_scoring_rules_from_folder(folder))
        for folder in acts
        if get_scoring_scale_path(folder).is_file()
    ]


def _build_lint_report(edition: ScoringRulesEdition) -> LintReport:
    scale = edition.evaluation.scale
    found = (*_find_legal_citation_mismatches(edition), *_find_outcomes_deviating_from_legal_text(edition))
    return LintReport("evaluation", edition.evaluation.act.code, (*scale.contradictions, *scale.choices), found)


def _find_legal_citation_mismatches(edition: ScoringRulesEdition) -> Iterator[LintFinding]:
    """Yield a lint finding for each row of the evaluation sheet that cites one legal norm while its scoring criterion
    cites another.
    """
    for part in edition.evaluation.parts:
        for row in edition.get_scored_rows(part.code):
            row_citation, criterion_citation = row.line.cites, row.criterion.cites
            if row_citation != criterion_citation:
                row_norm = row_citation.en if row_citation else "nothing"
                criterion_norm = criterion_citation.en if criterion_citation else "nothing"
                message = f"row {row.number} cites {row_norm}, its criterion {row.criterion.number} {criterion_norm}"
                subject, paragraphs = f"{part.code}/{row.number}", (row.line.paragraph, row.criterion.paragraph)
                yield LintFinding(edition.evaluation.act.code, "cites-otherwise", subject, message, paragraphs)


def _find_outcomes_deviating_from_legal_text(edition: ScoringRulesEdition) -> Iterator[LintFinding]:
    """Yield a lint finding for each outcome of a scoring criterion whose interpretation (`read_as`) differs from the
    wording of the legal text.
    """
    for criterion in edition.evaluation.scale.criteria:
        for scored in criterion.outcomes:
            if scored.read_as is not None:
                message = f"“{scored.says.en}” is read as “{scored.read_as.en}”"
                subject = f"{criterion.number}/{scored.code}"
                code = edition.evaluation.act.code
                yield LintFinding(code, "read-otherwise", subject, message, (criterion.paragraph,))
