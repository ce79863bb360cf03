"""What can be done where an official has to report, or to pass papers on."""

from collections.abc import Iterable, Iterator
from typing import Any

from services.expertise.report import api
from services.expertise.report.handlers import COMPUTE_INCOME, INQUIRE, KIND, PASS_ON, members_of
from shared.case.case import Case
from shared.case.progress import Completion, OpenStep
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.web.offers.offer import Offer


def of_reports(case: Case, caller: Caller, language: Language) -> Iterator[Offer]:
    """One of a kind, whatever number of steps the caller may do: which, is chosen."""
    about = {"application": case.application}
    if asked := _open(case, caller, KIND, language):
        yield Offer("file-report", api.file, about, *_which(asked), kind=KIND)
    if asked := _open(case, caller, PASS_ON, language):
        yield Offer("pass-on", api.pass_on, about, *_which(asked), kind=PASS_ON)
    if _open(case, caller, INQUIRE, language):
        yield Offer("inquire", api.inquire, about, kind=INQUIRE)
    if _open(case, caller, COMPUTE_INCOME, language):
        yield Offer("compute-income", api.compute_income, about, kind=COMPUTE_INCOME, **_incomes(case))
    if filed := _theirs(case, caller, KIND, language, case.progress.done):
        yield Offer("correct-report", api.correct_report, about, *_which(filed))
    if _theirs(case, caller, COMPUTE_INCOME, language, case.progress.done):
        yield Offer("correct-income", api.correct_income, about, **_incomes(case))


def _incomes(case: Case) -> dict[str, Any]:
    """A field for each member of the household."""
    members = {str(place): name.text or "–" for place, name in enumerate(members_of(case))}
    each = {place: {"type": "string", "format": "money", "title": name} for place, name in members.items()}
    schema = {"incomes": {"type": "object", "required": list(members), "properties": each}}
    says = {"months": case.procedure.means.months} if case.procedure.means else {}
    return {"schema": schema, "example": {"incomes": dict.fromkeys(members, "0")}, "says": says}


def _open(case: Case, caller: Caller, kind: str, language: Language) -> dict[str, str]:
    return _theirs(case, caller, kind, language, case.progress.open)


def _theirs(
    case: Case, caller: Caller, kind: str, language: Language, among: Iterable[OpenStep | Completion]
) -> dict[str, str]:
    """The caller's steps of this kind, by code."""
    return {
        o.step.code: getattr(o.action.title, language)
        for o in among
        if o.step.kind == kind and caller.holds(o.step.role, provider=case.office_of(o.step))
    }


def _which(asked: dict[str, str]) -> tuple[dict[str, str], dict[str, dict[str, str]]]:
    """What is given, and what is chosen: nobody is asked about a single one."""
    return ({}, {"step": asked}) if len(asked) > 1 else ({"step": next(iter(asked))}, {})
