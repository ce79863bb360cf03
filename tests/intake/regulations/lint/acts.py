"""Procedures for lint tests: the built-in ones, modified copies of them, and a fictional one without contradictions."""

from collections.abc import Callable
from functools import cache
from typing import Any

from services.intake.regulations.lint.finding import ProcedureLintInput
from services.intake.regulations.lint.report import lint_procedure, load_procedures_for_lint
from shared.procedure.act import LegalAct
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from shared.procedure.format import Procedure

Change = Callable[[dict[str, Any]], object]


@cache
def built_in_procedures() -> dict[str, ProcedureLintInput]:
    return {
        text.code: text
        for act in sorted(BUILT_IN_LEGAL_ACTS_DIR.glob("*/act.yaml"))
        for text in load_procedures_for_lint(act.parent)
    }


def with_changes(text: ProcedureLintInput, *changes: Change) -> ProcedureLintInput:
    """Return a copy of the procedure with these changes applied to its data."""
    data = text.procedure.model_dump(mode="json", by_alias=True, exclude_unset=True)
    for change in changes:
        change(data)
    return ProcedureLintInput(text.act, Procedure.model_validate(data), text.siblings)


def finding_keys(text: ProcedureLintInput) -> set[str]:
    """Return the keys of the procedure's lint findings, including the compared numbers."""
    return {finding.key for finding in lint_procedure(text).findings}


def finding_names(text: ProcedureLintInput) -> set[str]:
    """Return the keys of the procedure's lint findings, without the compared numbers."""
    return {key.partition("=")[0] for key in finding_keys(text)}


def consistent_procedure() -> ProcedureLintInput:
    """Return a procedure without contradictions: its 5 + 1 + 3 + 2 working days equal the stated total of 11."""
    council = built_in_procedures()["shymkent-2019/infrastructure"]
    act = LegalAct.model_validate(council.act.model_dump(mode="json") | {"code": "invented-2030"})
    total = {"term": {"working_days": 11}, "from": {"moment": "receipt"}, "paragraph": "annex 2 §5"}
    clean = with_changes(council, lambda p: p.update(total=total, contradictions=[], code="support"))
    return ProcedureLintInput(act, clean.procedure, ())
