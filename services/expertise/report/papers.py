"""What an official found who looked into a case, to print: a report, or the household's income with its reckoning."""

from datetime import datetime
from typing import Any

from shared.case.case import Case
from shared.case.officials import UNKNOWN
from shared.contracts.expertise import Income
from shared.papers.drawing import Paper
from shared.papers.values import applicant_of, dated, on_day, pair, signature
from shared.procedure.figures import figures, source_of
from shared.procedure.format import Step
from shared.procedure.words import who_is, words_of
from shared.texts.sums import money


def kind_of(income: Income | None) -> str:
    return "income" if income else "report"


def report(
    case: Case,
    step: Step,
    outcome: str,
    findings: str | None,
    income: Income | None,
    official: str | None,
    at: datetime,
    specimen: bool,
) -> Paper:
    """`official`: who found it, `at` this instant."""
    role = pair(who_is(case.edition, case.who_does(step)))
    said = {
        "number": case.registered.number,
        "application": case.registered.number,
        "day": on_day(case, at),
        "about": pair(case.action_of(step.code).title),
        "applicant": applicant_of(case),
        "unit": pair(unit) if (unit := case.edition.act.units.get(case.registered.unit or "")) else None,
        "household": [relative.name.text or UNKNOWN for relative in case.registered.household],
        "received": dated(case, case.registered.moments["receipt"]),
        "service": pair(words_of(case.edition).service),
        "project": case.registered.project.title,
        "outcome": outcome,
        "findings": findings,
        "income": income and _reckoning(income),
        "signers": [{"name": official, "role": role}],
        "signed": [signature(case, official, role, at)],
        **({"provider": role} if case.who_does(step) != step.role else {}),
    }
    return Paper(kind_of(income), case.edition, case.calendar.day_of(at), said, specimen)


def _reckoning(income: Income) -> dict[str, Any]:
    """Sums in figures."""
    known = figures().get(income.of)
    return {
        "members": income.members,
        "months": income.months,
        "per_head": money(income.per_head.text or "0"),
        "at_most": money(income.at_most),
        "percent": income.percent,
        "figure": money(income.figure),
        "of": pair(known.title) if known else None,
        "source": pair(source_of(income.of, income.source)),
    }
