"""`reglament lint`: check legal acts and print the findings.

Fail if a finding is not declared as known in the act's data files.
"""

from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path
from typing import Any

import typer

from reglament.examples import loading as example_case_loading
from reglament.law.input import load_input_or_exit, validation_error_to_json
from reglament.law.lint import formatting
from reglament.law.lint.evaluation import lint_evaluation_regulations
from reglament.operator_files import validate_operator_files_and_warn
from reglament.output import print_json, print_lines
from services.intake.regulations.lint import coverage
from services.intake.regulations.lint.calls import find_application_periods_closing_late
from services.intake.regulations.lint.finding import ProcedureLintInput
from services.intake.regulations.lint.formulas import find_formulas_without_result
from services.intake.regulations.lint.hearing import find_time_limits_too_short_for_hearing
from services.intake.regulations.lint.notes import find_yaml_lines_marked_as_copied
from services.intake.regulations.lint.ranking import find_ranking_due_too_early
from services.intake.regulations.lint.report import LintReport, lint_procedure, load_procedures_for_lint
from services.intake.regulations.lint.signs import find_unprintable_characters_in_act
from services.intake.regulations.lint.stops import find_stops_that_claim_nothing
from shared.procedure.checks import RegulationFault
from shared.procedure.editions import (
    InvalidRegulation,
    RegulationFileFault,
    add_line_number_to_fault,
    check_codes_and_number_prefixes_unique,
    find_all_legal_act_folders,
    find_legal_act_folders,
    list_procedure_files,
    load_editions_from_act_folder,
    run_loaders_and_collect_errors,
)

EXIT_CODE_UNACKNOWLEDGED_LINT_FINDINGS = 1


def lint_legal_acts(folder: Path | None, show_coverage: bool, as_json: bool) -> int:
    """Lint the acts in the folder, or all available acts, and return the exit code."""
    load_input_or_exit(validate_operator_files_and_warn, as_json)
    acts = load_input_or_exit(
        lambda: list(find_legal_act_folders(folder) if folder else find_all_legal_act_folders()), as_json
    )
    by_act = load_input_or_exit(lambda: _load_procedures_for_lint(acts), as_json)
    procedure_texts = [text for _, text in by_act]
    evaluation_reports = load_input_or_exit(lambda: lint_evaluation_regulations(acts), as_json)
    procedure_reports = [lint_procedure(text) for text in procedure_texts]
    reports = [*procedure_reports, *evaluation_reports]
    undeclared = sum(len(r.undeclared_lint_findings) for r in reports)
    if show_coverage:
        missing = _print_legal_text_coverage(procedure_texts, procedure_reports, as_json)
        return EXIT_CODE_UNACKNOWLEDGED_LINT_FINDINGS if missing or undeclared else 0
    bad_citations = [(text.code, *where) for text in procedure_texts for where in coverage.find_invalid_citations(text)]
    conflicts = [str(fault) for fault in _find_conflicts_with_installed_legal_acts(by_act)] if folder else []
    late = _describe_warnings(procedure_texts, find_application_periods_closing_late, find_ranking_due_too_early)
    no_room = _describe_warnings(procedure_texts, find_time_limits_too_short_for_hearing)
    unreviewed_notes = [note for act in acts for note in find_yaml_lines_marked_as_copied(act)]
    unprintable = [str(fault) for act in acts for fault in find_unprintable_characters_in_act(act)]
    formulas = _describe_formula_warnings(acts, procedure_texts)
    stops = _describe_warnings(procedure_texts, find_stops_that_claim_nothing)
    if as_json:
        found = {
            "procedures": [r.to_dict() for r in procedure_reports],
            "evaluations": [r.to_dict() for r in evaluation_reports],
        }
        problems = {"undeclared": undeclared, "astray": bad_citations, "beside": conflicts, "late": late}
        taken_over = [validation_error_to_json(note) for note in unreviewed_notes]
        warnings = {"unprintable": unprintable, "hearing": no_room, "formulas": formulas, "stops": stops}
        print_json({**found, **problems, "taken_over": taken_over, **warnings})
    else:
        print_lines(line for r in reports for line in formatting.format_lint_report(r))
        print_lines(
            f"{code}: {event} is at {paragraph}, which the act doesn't have" for code, event, paragraph in bad_citations
        )
        print_lines(
            [
                *late,
                *no_room,
                *unprintable,
                *formulas,
                *stops,
                *formatting.format_unreviewed_data_warning(unreviewed_notes),
            ]
        )
        typer.echo(
            "".join(f"conflict with the installed acts: {conflict}\n" for conflict in conflicts), err=True, nl=False
        )
    return EXIT_CODE_UNACKNOWLEDGED_LINT_FINDINGS if undeclared or bad_citations or unreviewed_notes else 0


def _describe_formula_warnings(acts: list[Path], texts: list[ProcedureLintInput]) -> list[str]:
    files = (path for act in acts for path in list_procedure_files(act))
    return [
        str(add_line_number_to_fault(path, fault))
        for path, text in zip(files, texts, strict=True)
        for fault in find_formulas_without_result(text)
    ]


def _describe_warnings(
    texts: list[ProcedureLintInput], *rules: Callable[[ProcedureLintInput], Iterable[RegulationFault]]
) -> list[str]:
    return [f"{text.code}: {fault.message}" for rule in rules for text in texts for fault in rule(text)]


def _load_procedures_for_lint(acts: list[Path]) -> list[tuple[Path, ProcedureLintInput]]:
    """Load each procedure of these legal acts and validate its example cases.

    Return each procedure together with its act's folder.
    """
    found = run_loaders_and_collect_errors(partial(load_procedures_for_lint, act) for act in acts)
    by_act = list(zip(acts, found, strict=True))
    check_codes_and_number_prefixes_unique((act, t.edition) for act, procedure_texts in by_act for t in procedure_texts)
    run_loaders_and_collect_errors(
        partial(example_case_loading.validate_example_cases, act, [t.edition for t in procedure_texts])
        for act, procedure_texts in by_act
    )
    return [(act, text) for act, procedure_texts in by_act for text in procedure_texts]


def _find_conflicts_with_installed_legal_acts(
    by_act: list[tuple[Path, ProcedureLintInput]],
) -> list[RegulationFileFault]:
    """Return the validation errors that would appear only if these legal acts were installed next to the existing
    ones.
    """
    linted_folders = {act.resolve() for act, _ in by_act}
    try:
        installed = [
            (act, p.edition)
            for act in find_all_legal_act_folders()
            if act.resolve() not in linted_folders
            for p in load_editions_from_act_folder(act)
        ]
        check_codes_and_number_prefixes_unique([*installed, *((act, text.edition) for act, text in by_act)])
    except InvalidRegulation as error:
        return error.errors
    return []


def _print_legal_text_coverage(
    procedure_texts: list[ProcedureLintInput], reports: list[LintReport], as_json: bool
) -> bool:
    """Print how well the data covers the legal text.

    Return True if a sub-item of the text has no data, or if the data cites an unknown paragraph.
    """
    by_text = list(zip(procedure_texts, reports, strict=True))
    if as_json:
        print_json([_coverage_to_json(text, found) for text, found in by_text])
    else:
        print_lines(line for text, found in by_text for line in formatting.format_legal_text_coverage(text, found))
    return any(not c.entries for text in procedure_texts for c in coverage.list_subparagraph_coverage(text)) or any(
        map(coverage.find_invalid_citations, procedure_texts)
    )


def _coverage_to_json(text: ProcedureLintInput, lint_report: LintReport) -> dict[str, Any]:
    items = coverage.list_subparagraph_coverage(text)
    return {
        "procedure": text.code,
        "sub_items": [{"about": c.about, "paragraph": c.paragraph, "facts": c.entries} for c in items],
        "missing": [c.paragraph for c in items if not c.entries],
        "astray": [{"fact": f, "paragraph": p} for f, p in coverage.find_invalid_citations(text)],
        "undeclared": [f.key for f in lint_report.undeclared_lint_findings],
    }
