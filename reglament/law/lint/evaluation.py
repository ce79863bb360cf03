"""Lint rules for legal acts on evaluating state bodies.

They find contradictions in the legal text and match them with the contradictions declared in the act's data files.
"""

from collections.abc import Iterable, Iterator
from pathlib import Path

from services.intake.regulations.lint.finding import LintFinding
from services.intake.regulations.lint.report import LintReport
from services.scoring.sheet.edition import ScoringRulesEdition, get_scoring_scale_path, load_scoring_rules_from_folder


def lint_evaluation_regulations(acts: Iterable[Path]) -> list[LintReport]:
    """Lint the legal acts on evaluating state bodies, and return one report for each act.

    Folders in `acts` that hold other kinds of act are skipped. A finding counts as already known if the act's data
    files list it under `contradictions` or `choices` (assumptions). Raises InvalidRegulation.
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
    """Yield a lint finding wherever a row of the evaluation sheet and its scoring criterion cite different laws.

    The legal act describes each criterion twice: as a row of the sheet and in the scoring scale. Both should cite the
    same legal provision.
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
    """Yield a lint finding wherever the data files deliberately depart from the wording of a scoring criterion.

    Such an outcome of a criterion has a `read_as` field, which gives the interpretation used instead of the legal text.
    """
    for criterion in edition.evaluation.scale.criteria:
        for scored in criterion.outcomes:
            if scored.read_as is not None:
                message = f"“{scored.says.en}” is read as “{scored.read_as.en}”"
                subject = f"{criterion.number}/{scored.code}"
                code = edition.evaluation.act.code
                yield LintFinding(code, "read-otherwise", subject, message, (criterion.paragraph,))
