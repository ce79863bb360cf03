"""The papers by which one official tells the applicant what was decided: a reasoned refusal, or the decision to grant."""

from datetime import datetime
from typing import Any

from shared.case.case import Case
from shared.case.giving import told
from shared.contracts.commission import Giving
from shared.papers.drawing import Paper
from shared.papers.values import applicant_of, dated, on_day, pair, signature
from shared.procedure.words import field_of, who_is, words_of
from shared.texts.sums import money


def refusal(
    case: Case, kind: str, ground: str, reasons: str | None, official: str | None, at: datetime, specimen: bool
) -> Paper:
    """`kind`: of the step in which it is refused; `official`: who refuses, `at` this instant."""
    grounds = {ground.code: ground.title for ground in case.procedure.refusal_grounds}
    said = {**_said(case, kind, reasons, official, at), "ground": pair(grounds[ground])}
    return Paper("refusal", case.edition, _day(case, at), said, specimen)


def decision(
    case: Case,
    reasons: str | None,
    gives: Giving | None,
    in_kind: str | None,
    official: str | None,
    at: datetime,
    specimen: bool,
) -> Paper:
    """`in_kind`: the goods that are given for the money."""
    said = {
        **_said(case, "determine", reasons, official, at),
        "project": case.corrected.get("project.title") or case.registered.project.title,
        "answers": [
            {"title": pair(field_of(case.edition, name)), "text": case.corrected.get(f"project.{name}") or text}
            for name, text in sorted(case.registered.project.other.items())
        ],
        "gives": told(case.procedure, gives) if gives else None,
        "in_kind": in_kind,
        "list": _list(case, gives) if gives and gives.people else None,
    }
    return Paper("decision", case.edition, _day(case, at), said, specimen)


def _list(case: Case, gives: Giving) -> dict[str, Any]:
    """What the approval of a list comes to."""
    return {
        "for_day": on_day(case, case.registered.moments["day"]),
        "people": gives.people,
        "total": money(gives.total),
    }


def _said(case: Case, kind: str, reasons: str | None, official: str | None, at: datetime) -> dict[str, Any]:
    step = case.step_of_kind(kind)
    role = pair(who_is(case.edition, case.who_does(step)))
    return {
        "number": case.registered.number,
        "application": case.registered.number,
        "day": on_day(case, at),
        "applicant": applicant_of(case),
        "received": dated(case, case.registered.moments["receipt"]),
        "service": pair(words_of(case.edition).service),
        "reasons": reasons,
        "signers": [{"name": official, "role": role}],
        "signed": [signature(case, official, role, at)],
        **({"provider": role} if case.who_does(step) != step.role else {}),
    }


def _day(case: Case, at: datetime) -> Any:
    return at.astimezone(case.calendar.zone).date()
