"""Lists the commands that a user can run on an expert examination, with the options for their form fields."""

from collections.abc import Iterator, Mapping
from typing import Any, get_args

from services.expertise import api, handlers
from services.expertise.domain import ExpertExamination
from services.expertise.draft import Draft, DraftKind
from services.expertise.form_values import get_form_values, list_form_values
from services.expertise.materials import list_examined_files
from shared.case.case import Case
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import group_field, integer_field, text_field, upload_field
from shared.web.available_commands.offer import CandidateCommand


def list_examination_commands(
    case: Case, examination: ExpertExamination, drafts: Mapping[DraftKind, Draft], caller: Caller, language: Language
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
            step_kind="examine",
        )
    yield from _list_opinion_and_conclusion_commands(case, examination, drafts, caller, language)
    for kind in get_args(DraftKind):
        yield CandidateCommand(
            "keep-draft",
            handlers.keep_expert_draft,
            path_params,
            {"of": kind},
            item=kind,
            schema=_build_findings_fields(case, language, kind, is_draft=True),
            example={"words": "–"},
            omitted_fields=("replaces",),
        )
    yield CandidateCommand("declare-conflict", api.declare_conflict_of_interest, path_params)


def _list_opinion_and_conclusion_commands(
    case: Case, examination: ExpertExamination, drafts: Mapping[DraftKind, Draft], caller: Caller, language: Language
) -> Iterator[CandidateCommand]:
    path_params, own_opinion = {"application": case.application}, examination.opinions.get(caller.account)
    shown = {"files_seen": list(list_examined_files(case, examination))}
    highest = {"points": {scale.criterion: scale.most for scale in examination.scales}}
    yield CandidateCommand(
        "opine",
        handlers.give_opinion,
        path_params,
        shown,
        schema=_build_findings_fields(case, language, "opinion"),
        example=highest,
        step_kind=None if own_opinion else "examine",  # an opinion already given can be changed
        present_values=get_form_values(examination, drafts, caller.account, "opinion"),
    )
    fields = _build_findings_fields(case, language, "conclusion")
    yield CandidateCommand(
        "conclude",
        handlers.file_conclusion,
        path_params,
        {"version_seen": examination.version, **shown},
        schema=fields,
        example=highest,
        step_kind="examine",
        present_values=get_form_values(examination, drafts, caller.account, "conclusion"),
    )
    if examination.conclusions and caller.account == examination.lead:
        yield CandidateCommand(
            "correct-conclusion",
            handlers.correct_conclusion,
            path_params,
            {"must_differ": True, **shown},
            schema=fields,
            example=highest,
            present_values=list_form_values(examination.conclusions[-1].findings),
        )


def _build_findings_fields(
    case: Case, language: Language, kind: DraftKind, *, is_draft: bool = False
) -> dict[str, Any]:
    """Return the form's fields for the points, the comments and the report. Only an opinion's form requires comments."""
    criteria = case.procedure.expertise.criteria if case.procedure.expertise else ()
    titles = {c.code: getattr(c.title, language) for c in criteria}
    points = {c.code: integer_field(0, c.most, title=titles[c.code]) for c in criteria}
    comments = {code: text_field(min_length=1, max_length=8000, title=title) for code, title in titles.items()}
    fields = {
        "points": group_field(points, required=list(titles), is_optional=is_draft),
        "comments": group_field(comments, required=list(titles), is_optional=is_draft or kind != "opinion"),
    }
    if kind == "opinion" or is_draft:
        title = get_display_name_for_code("attachments", "expert-report", language)
        fields["report"] = upload_field(case, "report", title, is_needed=False, is_optional=True)
    return fields
