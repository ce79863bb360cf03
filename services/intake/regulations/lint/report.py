"""The lint report for a regulation: all findings, matched against the known contradictions listed in its YAML data."""

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Literal

from services.intake.regulations.lint.finding import LintFinding, ProcedureLintInput
from services.intake.regulations.lint.hearing import check_final_vote_waits_for_hearing
from services.intake.regulations.lint.rules import PROCEDURE_LINT_RULES
from services.intake.regulations.lint.totals import explain_incomparable_total_time_limit
from shared.documents.samples import check_act_document_settings
from shared.procedure.act import RegulationEdition
from shared.procedure.act_checks import check_demo_start_date, check_sections_name_known_procedures
from shared.procedure.editions import (
    InvalidRegulation,
    RegulationFileFault,
    add_line_number_to_fault,
    list_procedure_files,
    load_editions_from_act_folder,
)
from shared.procedure.format import LegalTextContradiction
from shared.procedure.path_checks import check_all_procedure_paths
from shared.procedure.playability import check_cases_can_be_completed


@dataclass(frozen=True)
class LintReport:
    """The lint findings for one procedure or evaluation, and the known contradictions listed in its YAML data.

    `not_compared` explains which values the lint rules could not compare, and why.
    """

    kind: Literal["procedure", "evaluation"]
    code: str
    contradictions: tuple[LegalTextContradiction, ...]
    findings: tuple[LintFinding, ...]
    not_compared: tuple[str, ...] = ()

    def find_declared_contradiction(self, finding: LintFinding) -> LegalTextContradiction | None:
        """Return the known contradiction, listed in the regulation's YAML data, that explains this lint finding, or
        None.
        """
        return next((c for c in self.contradictions if finding.key in c.shows), None)

    @property
    def undeclared_lint_findings(self) -> list[LintFinding]:
        return [f for f in self.findings if self.find_declared_contradiction(f) is None]

    @property
    def contradictions_not_found_by_lint(self) -> list[LegalTextContradiction]:
        keys = {f.key for f in self.findings}
        return [c for c in self.contradictions if not keys & set(c.shows)]

    def to_dict(self) -> dict[str, Any]:
        return {
            self.kind: self.code,
            "findings": [f.to_dict(self.find_declared_contradiction(f)) for f in self.findings],
            "by_reading": [
                c.model_dump(mode="json", exclude_unset=True) for c in self.contradictions_not_found_by_lint
            ],
            "not_compared": list(self.not_compared),
        }


def lint_procedure(text: ProcedureLintInput) -> LintReport:
    findings = tuple(f for rule in PROCEDURE_LINT_RULES for f in rule(text))
    return LintReport(
        "procedure",
        text.code,
        text.procedure.contradictions,
        findings,
        tuple(explain_incomparable_total_time_limit(text)),
    )


def load_procedures_for_lint(folder: Path) -> list[ProcedureLintInput]:
    """Load and validate the procedures of the act in this folder. Raise InvalidRegulation if they have errors."""
    editions = [p.edition for p in load_editions_from_act_folder(folder)]
    if faults := [*_find_lint_only_errors(folder, editions), *check_act_document_settings(folder, editions)]:
        raise InvalidRegulation(faults)
    return [
        ProcedureLintInput(e.act, e.procedure, tuple(o.procedure for o in editions if o is not e))
        for e in editions
    ]  # fmt: skip


def _find_lint_only_errors(folder: Path, editions: list[RegulationEdition]) -> Iterator[RegulationFileFault]:
    """Yield the errors in a legal act's files that the linter reports but that do not block startup.

    There are three kinds: a section of the act names an unknown procedure, a demo start date is invalid, or a case
    could take an invalid path through the steps.
    """
    procedures = [e.procedure for e in editions]
    for edition in editions[:1]:
        yield from (
            add_line_number_to_fault(folder / "act.yaml", fault)
            for fault in check_sections_name_known_procedures(edition.act, procedures)
        )
    for path, edition in zip(list_procedure_files(folder), editions, strict=True):
        path_faults = check_all_procedure_paths(edition.procedure) or check_cases_can_be_completed(edition.procedure)
        path_faults = path_faults or check_final_vote_waits_for_hearing(edition.act, edition.procedure)
        yield from (add_line_number_to_fault(path, fault) for fault in (*check_demo_start_date(edition), *path_faults))
