"""The lint report: the findings of all rules, matched against the contradictions that the data declares."""

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Literal

from services.intake.lint.finding import Finding, ProcedureText
from services.intake.lint.rules import RULES
from services.intake.lint.totals import explain_uncompared_total
from shared.documents.samples import check_act_documents
from shared.procedure.act import Edition
from shared.procedure.act_checks import check_demo_start, check_sections
from shared.procedure.editions import FileFault, InvalidRegulation, load_act, locate_fault, procedure_files
from shared.procedure.format import Contradiction
from shared.procedure.path_checks import check_paths


@dataclass(frozen=True)
class LintReport:
    """The findings in one procedure or evaluation, and the contradictions that its data declares.

    `not_compared` explains what no rule could compare, and why.
    """

    kind: Literal["procedure", "evaluation"]
    code: str
    contradictions: tuple[Contradiction, ...]
    findings: tuple[Finding, ...]
    not_compared: tuple[str, ...] = ()

    def find_declaration(self, finding: Finding) -> Contradiction | None:
        """Return the declared contradiction that explains this finding, or None."""
        return next((c for c in self.contradictions if finding.key in c.shows), None)

    @property
    def undeclared(self) -> list[Finding]:
        return [f for f in self.findings if self.find_declaration(f) is None]

    @property
    def declared_without_finding(self) -> list[Contradiction]:
        keys = {f.key for f in self.findings}
        return [c for c in self.contradictions if not keys & set(c.shows)]

    def to_dict(self) -> dict[str, Any]:
        return {
            self.kind: self.code,
            "findings": [f.to_dict(self.find_declaration(f)) for f in self.findings],
            "by_reading": [c.model_dump(mode="json", exclude_unset=True) for c in self.declared_without_finding],
            "not_compared": list(self.not_compared),
        }


def lint_procedure(text: ProcedureText) -> LintReport:
    findings = tuple(f for rule in RULES for f in rule(text))
    return LintReport(
        "procedure", text.code, text.procedure.contradictions, findings, tuple(explain_uncompared_total(text))
    )


def load_procedure_texts(folder: Path) -> list[ProcedureText]:
    """Load and validate the procedures of the act in this folder. Raise InvalidRegulation if they have errors."""
    editions = [p.edition for p in load_act(folder)]
    if faults := [*_find_lint_only_faults(folder, editions), *check_act_documents(folder, editions)]:
        raise InvalidRegulation(faults)
    return [
        ProcedureText(e.act, e.procedure, tuple(o.procedure for o in editions if o is not e))
        for e in editions
    ]  # fmt: skip


def _find_lint_only_faults(folder: Path, editions: list[Edition]) -> Iterator[FileFault]:
    """Yield errors that do not block startup: descriptive data on which act and procedures disagree, and faulty case
    paths.
    """
    procedures = [e.procedure for e in editions]
    for edition in editions[:1]:
        yield from (locate_fault(folder / "act.yaml", fault) for fault in check_sections(edition.act, procedures))
    for path, edition in zip(procedure_files(folder), editions, strict=True):
        yield from (
            locate_fault(path, fault) for fault in (*check_demo_start(edition), *check_paths(edition.procedure))
        )
