"""Text output of `reglament lint`."""

from collections.abc import Iterator, Sequence

from services.intake.regulations.lint.coverage import find_invalid_citations, list_subparagraph_coverage
from services.intake.regulations.lint.finding import ProcedureLintInput
from services.intake.regulations.lint.report import LintReport
from shared.procedure.editions import RegulationFileFault
from shared.procedure.format import LegalTextContradiction


def format_lint_report(report: LintReport) -> Iterator[str]:
    yield report.code
    for finding in report.findings:
        declared = report.find_declared_contradiction(finding)
        where = f" ({', '.join(finding.paragraphs)})" if finding.paragraphs else ""
        yield f"  {'declared' if declared else 'UNDECLARED'}  {finding.key}  {finding.message}{where}"
        if declared:
            yield f"      {_format_legal_interpretations(declared)}"
    for contradiction in report.contradictions_not_found_by_lint:
        yield f"  by reading  {contradiction.code}  {contradiction.about.en}"
        yield f"      {_format_legal_interpretations(contradiction)}"
    for item in report.not_compared:
        yield f"  not compared  {item}"


def _format_legal_interpretations(contradiction: LegalTextContradiction) -> str:
    readings = " | ".join(f"{r.value} ({r.paragraph or 'assumed'}): {r.says.en}" for r in contradiction.readings)
    return f"{readings}; in use {contradiction.in_use}: {contradiction.why.en}"


def format_unreviewed_data_warning(notes: Sequence[RegulationFileFault]) -> Iterator[str]:
    """Yield a warning that data copied from another legal act has not been reviewed, followed by the location of each
    such value.
    """
    if notes:
        yield notes[0].message
        yield from (f"  {note.path}:{note.line}  {note.key_path}" for note in notes)


def format_legal_text_coverage(text: ProcedureLintInput, report: LintReport) -> Iterator[str]:
    """Yield the lines of the coverage report: each sub-item of the legal text with the data that implements it.

    Then list the sub-items without data, the data that cites unknown paragraphs, and the undeclared contradictions.
    """
    yield text.code
    for item in list_subparagraph_coverage(text):
        yield f"  {item.about}  {item.paragraph}  {', '.join(item.entries) or 'MISSING'}"
    missing = [item.paragraph for item in list_subparagraph_coverage(text) if not item.entries]
    yield f"  sub-items without data: {', '.join(missing) or 'none'}"
    invalid = [f"{entry} ({paragraph})" for entry, paragraph in find_invalid_citations(text)]
    yield f"  data citing a paragraph that the act lacks: {', '.join(invalid) or 'none'}"
    yield f"  undeclared contradictions: {', '.join(f.key for f in report.undeclared_lint_findings) or 'none'}"
