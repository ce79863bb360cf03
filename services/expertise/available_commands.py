"""Lists the commands that a user can run on an expert examination, with the options for their form fields."""

from collections.abc import Iterator
from typing import Any

from services.expertise import api, handlers
from services.expertise.conclusion import ExpertFindings
from services.expertise.domain import ExpertExamination
from shared.case.case import Case
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand


def list_examination_commands(
    case: Case, examination: ExpertExamination, caller: Caller, language: Language
) -> Iterator[CandidateCommand]:
    path_params, sample_account = {"application": case.application}, str(caller.account)
    people_url = f"/api/intake/v1/people?role=institute-expert&provider={case.registered.provider}"
    if not examination.experts:
        choices, example = (
            {"experts": people_url, "lead": people_url},
            {"experts": [sample_account], "lead": sample_account},
        )
        yield CandidateCommand(
            "name-experts", handlers.assign_experts, path_params, choices=choices, example=example, step_kind="examine"
        )
    for expert in [e for e in examination.experts if e in examination.conflicts]:
        choices = {"by": people_url}
        yield CandidateCommand(
            "replace-expert",
            handlers.replace_expert,
            {**path_params, "expert": expert},
            choices=choices,
            example={"by": sample_account},
        )
    yield from _list_opinion_and_conclusion_commands(case, examination, caller, language)
    yield CandidateCommand("declare-conflict", api.declare_conflict_of_interest, path_params)


def _list_opinion_and_conclusion_commands(
    case: Case, examination: ExpertExamination, caller: Caller, language: Language
) -> Iterator[CandidateCommand]:
    path_params, own_opinion = {"application": case.application}, examination.opinions.get(caller.account)
    findings, highest = _build_criteria_scoring_form(case, language)
    step = None if own_opinion else "examine"  # an opinion already given can be changed
    yield CandidateCommand(
        "opine",
        handlers.give_opinion,
        path_params,
        schema=findings,
        example=highest,
        step_kind=step,
        present_values=_prefill_form_with_expert_findings(own_opinion) if own_opinion else {},
    )
    yield CandidateCommand(
        "conclude", handlers.file_conclusion, path_params, schema=findings, example=highest, step_kind="examine"
    )
    if examination.conclusions:
        concluded = _prefill_form_with_expert_findings(examination.conclusions[-1].findings)
        yield CandidateCommand(
            "correct-conclusion",
            handlers.correct_conclusion,
            path_params,
            schema=findings,
            example=highest,
            present_values=concluded,
        )


def _prefill_form_with_expert_findings(findings: ExpertFindings) -> dict[str, Any]:
    return {"points": findings.points, "recommended": findings.recommended, "words": findings.words.text}


def _build_criteria_scoring_form(case: Case, language: Language) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the JSON Schema of the form in which an expert scores each criterion, and example values for it."""
    criteria = case.procedure.expertise.criteria if case.procedure.expertise else ()
    points = {
        c.code: {"type": "integer", "minimum": 0, "maximum": c.most, "title": getattr(c.title, language)}
        for c in criteria
    }
    schema = {"type": "object", "required": list(points), "properties": points}
    return {"points": schema}, {"points": {c.code: c.most for c in criteria}}
