"""Collect the lint warnings about a legal act that has no errors, each with its file and line."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from pydantic import BaseModel

from services.intake.regulations.lint import coverage
from services.intake.regulations.lint.calls import find_application_periods_closing_late
from services.intake.regulations.lint.finding import LintFinding, ProcedureLintInput
from services.intake.regulations.lint.formulas import find_formulas_without_result
from services.intake.regulations.lint.ranking import find_ranking_due_too_early
from services.intake.regulations.lint.report import lint_procedure
from services.intake.regulations.lint.signs import find_unprintable_characters_in_act
from services.intake.regulations.lint.stops import find_stops_that_claim_nothing
from shared.procedure.checks import RegulationFault
from shared.procedure.editions import RegulationFileFault, add_line_number_to_fault, list_procedure_files
from shared.procedure.format import Procedure
from shared.procedure.wording import DISPLAY_NAMES_FILE
from shared.texts.sentences import translate_message

YamlPath = tuple[str | int, ...]
"""A location in a YAML file, as a sequence of keys and indexes."""
COPIED_LINE_YAML_COMMENT = "# taken over"
"""Marks a line that was copied from another act and not yet compared with this act's text.

It is a YAML comment, so deleting it does not change the edition.
"""
COPIED_YAML_LINE_PATTERN = re.compile(rf"\s*(?:- )?(?:code: )?(?P<what>[^\s:]+).*\s{COPIED_LINE_YAML_COMMENT}\s*")
DEFAULT_YAML_PATH_BY_LINT_RULE: dict[str, YamlPath] = {
    "unlisted-actor": ("participants",),
    "parties-without-signature": ("result",),
    "sum": ("total",),
}
"""For each lint rule, the YAML location at which to report a finding that is not about one action or step.

Rules that are not listed here use the `actions` key.
"""
RULES_ABOUT_TIME_LIMITS = ("sum", "no-total", "total-and-call", "two-terms", "untimed-outcome")


def collect_lint_warnings(folder: Path, texts: Sequence[ProcedureLintInput]) -> Iterator[RegulationFileFault]:
    """Yield all lint warnings about the legal act in a folder.

    `texts` are its procedures, in the order of their files.
    """
    yield from find_yaml_lines_marked_as_copied(folder)
    yield from find_unprintable_characters_in_act(folder)
    for path, text in zip(list_procedure_files(folder), texts, strict=True):
        undeclared = (
            RegulationFault(_find_yaml_location_of_lint_finding(text.procedure, finding), finding.message)
            for finding in lint_procedure(text).undeclared_lint_findings
        )
        yield from (
            add_line_number_to_fault(path, fault)
            for fault in (
                *undeclared,
                *_iter_invalid_citation_errors(text),
                *find_application_periods_closing_late(text),
                *find_ranking_due_too_early(text),
                *find_formulas_without_result(text),
                *find_stops_that_claim_nothing(text),
            )
        )


def list_findings_about_steps(texts: Sequence[ProcedureLintInput]) -> list[str]:
    """Return the messages of the findings that no change of a procedure's values can cause or resolve."""
    findings = (finding for text in texts for finding in lint_procedure(text).undeclared_lint_findings)
    return [finding.message for finding in findings if finding.rule not in RULES_ABOUT_TIME_LIMITS]


def find_yaml_lines_marked_as_copied(folder: Path) -> Iterator[RegulationFileFault]:
    """Yield a note for each line that is still marked as copied from another act."""
    for path in (folder / "act.yaml", *list_procedure_files(folder), *folder.glob(DISPLAY_NAMES_FILE)):
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            if match := COPIED_YAML_LINE_PATTERN.fullmatch(line):
                message = translate_message("copied from another act: compare it, then delete the note")
                yield RegulationFileFault(path, number, match["what"], message)


def _iter_invalid_citation_errors(text: ProcedureLintInput) -> Iterator[RegulationFault]:
    for entry, paragraph in coverage.find_invalid_citations(text):
        message = translate_message(
            "{paragraph} isn't in the act; correct it, or correct the number of paragraphs in act.yaml",
            paragraph=paragraph,
        )
        yield RegulationFault(_resolve_yaml_path(text.procedure, entry.split(".")), message)


def _find_yaml_location_of_lint_finding(procedure: Procedure, finding: LintFinding) -> YamlPath:
    """Return the YAML path of the action or step that a finding concerns."""
    name = finding.subject.partition(":")[0]
    actions = [("actions", i) for i, action in enumerate(procedure.actions) if action.code == name]
    steps = [loc for loc, _, step in procedure.steps_with_key_paths if name in (step.code, step.kind)]
    portal = [("portal", i) for i, step in enumerate(procedure.portal) if step.code == name]
    return next(iter([*actions, *steps, *portal]), DEFAULT_YAML_PATH_BY_LINT_RULE.get(finding.rule, ("actions",)))


def _resolve_yaml_path(value: Any, names: Sequence[str]) -> YamlPath:
    """Convert a path of field names and entry codes to a YAML path, as far as it exists."""
    if not names:
        return ()
    name, *rest = names
    if isinstance(value, BaseModel) and name in type(value).model_fields:
        return (type(value).model_fields[name].alias or name, *_resolve_yaml_path(getattr(value, name), rest))
    if isinstance(value, tuple):
        index = next((i for i, item in enumerate(value) if getattr(item, "code", str(i)) == name), None)
        return () if index is None else (index, *_resolve_yaml_path(value[index], rest))
    return ()
