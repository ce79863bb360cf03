"""Text output of `reglament lint`."""

from collections.abc import Iterator, Sequence

from services.intake.lint.coverage import find_invalid_citations, list_sub_item_coverage
from services.intake.lint.finding import ProcedureText
from services.intake.lint.report import LintReport
from shared.procedure.editions import FileFault
from shared.procedure.format import Contradiction


def format_report(report: LintReport) -> Iterator[str]:
    yield report.code
    for finding in report.findings:
        declared = report.find_declaration(finding)
        where = ", ".join(finding.paragraphs)
        yield f"  {'declared' if declared else 'UNDECLARED'}  {finding.key}  {finding.message} ({where})"
        if declared:
            yield f"      {_format_readings(declared)}"
    for contradiction in report.declared_without_finding:
        yield f"  by reading  {contradiction.code}  {contradiction.about.en}"
        yield f"      {_format_readings(contradiction)}"
    for item in report.not_compared:
        yield f"  not compared  {item}"


def _format_readings(contradiction: Contradiction) -> str:
    readings = " | ".join(f"{r.value} ({r.paragraph or 'assumed'}): {r.says.en}" for r in contradiction.readings)
    return f"{readings}; in use {contradiction.in_use}: {contradiction.why.en}"


def format_unreviewed_notes(notes: Sequence[FileFault]) -> Iterator[str]:
    """Yield the message about unreviewed data copied from another act, then the location of each occurrence."""
    if notes:
        yield notes[0].message
        yield from (f"  {note.path}:{note.line}  {note.key_path}" for note in notes)


def format_coverage(text: ProcedureText, report: LintReport) -> Iterator[str]:
    """Yield each sub-item of the act with its data, then the gaps in both directions and undeclared contradictions."""
    yield text.code
    for item in list_sub_item_coverage(text):
        yield f"  {item.about}  {item.paragraph}  {', '.join(item.entries) or 'MISSING'}"
    missing = [item.paragraph for item in list_sub_item_coverage(text) if not item.entries]
    yield f"  sub-items without data: {', '.join(missing) or 'none'}"
    invalid = [f"{entry} ({paragraph})" for entry, paragraph in find_invalid_citations(text)]
    yield f"  data citing a paragraph that the act lacks: {', '.join(invalid) or 'none'}"
    yield f"  undeclared contradictions: {', '.join(f.key for f in report.undeclared) or 'none'}"
