"""Response schemas for an expert examination, for its participants and for those who decide on the application."""

from collections.abc import Mapping
from typing import get_args
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.expertise.conclusion import ExpertConclusion, ExpertFindings
from services.expertise.domain import ExpertExamination
from services.expertise.draft import Draft, DraftKind
from services.expertise.form_values import digest_form_values
from services.expertise.materials import ExaminedFileResponse, describe_examined_files
from shared.case.case import Case
from shared.case.people.officials import Official
from shared.contracts.canonical import digest_of
from shared.contracts.schema_names import published_as
from shared.eds.evidence import DigitalSignatureEvidence
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.format import TrilingualName
from shared.texts.languages import Language

PersonalText = str | None
"""Personal text, or None if the person was erased."""


@published_as("Line")
class ExpertExaminationListItem(BaseModel):
    """One item in the list of expert examinations.

    - `state`: `to-name` (no experts are assigned yet), `under-way` or `concluded`. If the case ended without a
      conclusion, `state` says how the case ended.
    - `since`: when the examination's time limit started.
    """

    id: UUID
    number: str
    procedure: str
    provider: str
    state: str = Field(examples=["under-way"])
    since: AwareDatetime
    due: AwareDatetime | None
    experts: list[UUID]
    lead: UUID | None


@published_as("CriterionShown")
class ExaminationCriterionResponse(BaseModel):
    code: str
    title: TrilingualName | None
    most: int


class ExpertFindingsResponse(BaseModel):
    points: dict[str, int]
    recommended: bool
    words: PersonalText
    comments: dict[str, PersonalText] = Field(description="By criterion")


@published_as("OpinionShown")
class ExpertOpinionResponse(ExpertFindingsResponse):
    expert: UUID
    materials: list[str] = Field(description="The digests of the files that the opinion covers")
    report: list[str] = Field(description="The digests of the attached files, which intake serves as the case's scans")


@published_as("ConclusionShown")
class ExpertConclusionResponse(ExpertFindingsResponse):
    """One filed version of the experts' conclusion.

    - `text`: the exact content from which `digest` was calculated.
    - `intact`: false if personal data has since been erased from the conclusion.
    """

    number: int
    digest: str
    text: str
    intact: bool
    corrects: str | None
    reason: str | None
    eds: DigitalSignatureEvidence | None = Field(
        description="Proof of the signature of `text`, if it was signed with a certificate"
    )


@published_as("ExpertiseShown")
class ExpertExaminationResponse(BaseModel):
    """The expert examination of one application.

    - `version`: the value to send in the If-Match header of a command.
    - `materials`: the SHA-256 digests of the files that the latest conclusion covers or, until there is one, of those
      with which the examination began.
    - `files`: the files to show to an expert now, by digest. Send the digests as `files_seen`.
    - `conflicts`: the experts who declared a conflict of interest. Only the institute's head, the auditor and the
      declaring expert see the reason.
    - `opinions`: the experts' individual opinions. Until the conclusion is filed, an expert sees only their own. The
      institute's head, the auditor and the lead expert always see all of them.
    - `drafts`: when the caller last kept each of their own drafts.
    - `form_digests`: what the caller's forms start with. Send one as a draft's `replaces`.
    """

    application: UUID
    number: str
    procedure: str
    provider: str
    step: str
    project: dict[str, str]
    materials: list[str]
    files: dict[str, ExaminedFileResponse]
    criteria: list[ExaminationCriterionResponse]
    since: AwareDatetime | None = Field(description="The start of the time limit; null once concluded")
    due: AwareDatetime | None
    experts: list[UUID]
    lead: UUID | None
    names: dict[UUID, str] = Field(description="The experts' names")
    answered: list[UUID] = Field(description="The experts whose opinions stand")
    drafts: dict[DraftKind, AwareDatetime]
    form_digests: dict[DraftKind, str]
    conflicts: dict[UUID, PersonalText]
    opinions: list[ExpertOpinionResponse]
    conclusions: list[ExpertConclusionResponse]
    version: int


class ConclusionCriterionResponse(BaseModel):
    title: str
    points: int
    most: int
    comment: PersonalText


class ConclusionExpertResponse(BaseModel):
    name: str
    is_lead: bool = Field(description="The lead expert signs the conclusion")
    report: list[str] = Field(description="The digests of the expert's files, which intake serves as the case's scans")


class CaseConclusionResponse(BaseModel):
    """One version of the experts' conclusion, as the caller may read it."""

    position: int = Field(description="Its place among all the case's conclusions and their versions, from 1")
    number: int = Field(description="The version")
    digest: str
    at: AwareDatetime
    is_replaced: bool = Field(description="A corrected version follows")
    recommended: bool
    criteria: list[ConclusionCriterionResponse]
    words: PersonalText
    reason: PersonalText = Field(description="Why this version corrects the previous one")
    experts: list[ConclusionExpertResponse] = Field(description="Empty if the caller may not know who they are")
    href: str = Field(description="The signed PDF or, if `experts` is empty, a copy without names")


def build_examination_response(
    examination: ExpertExamination,
    case: Case,
    caller: Caller,
    evidence_by_digest: Mapping[str, DigitalSignatureEvidence | None],
    officials: Mapping[UUID, Official],
    drafts: Mapping[DraftKind, Draft],
    language: Language,
) -> ExpertExaminationResponse:
    """`evidence_by_digest` holds the proof of each conclusion's digital signature."""
    open_step = case.progress.get_open_step(examination.step)
    due = case.calculate_deadline(open_step) if open_step else None
    return ExpertExaminationResponse(
        application=examination.application,
        number=case.registered.number,
        procedure=case.registered.procedure,
        provider=case.registered.provider,
        step=examination.step,
        project=_serialize_applicant_project(case),
        materials=list(examination.covered_materials),
        files=describe_examined_files(case, examination, language),
        criteria=list_examination_criteria(examination, case),
        since=open_step.since if open_step else None,
        due=due.at if due else None,
        experts=list(examination.experts),
        lead=examination.lead,
        names={account: official.name for account, official in officials.items()},
        answered=list(examination.opinions),
        drafts={kind: draft.at.astimezone(case.calendar.zone) for kind, draft in drafts.items()},
        form_digests={
            kind: digest_form_values(examination, drafts, caller.account, kind) for kind in get_args(DraftKind)
        },
        conflicts={
            e: r.text if _can_read_expert_text(caller, case, e) else None for e, r in examination.conflicts.items()
        },
        opinions=_list_visible_opinions(examination, case, caller),
        conclusions=[
            _build_conclusion_response(examination, case, c, evidence_by_digest.get(c.digest))
            for c in examination.conclusions
        ],
        version=examination.version,
    )


def _can_read_expert_text(caller: Caller, case: Case, expert: UUID) -> bool:
    """Return whether the caller is the institute's head, the auditor, or the expert who wrote the text."""
    head = caller.has_role(Role.INSTITUTE_HEAD, provider=case.registered.provider)
    return head or caller.has_role(Role.AUDITOR) or caller.account == expert


def _list_visible_opinions(examination: ExpertExamination, case: Case, caller: Caller) -> list[ExpertOpinionResponse]:
    sees_all = bool(examination.conclusions) or caller.account == examination.lead
    visible = {e: f for e, f in examination.opinions.items() if sees_all or _can_read_expert_text(caller, case, e)}
    return [
        ExpertOpinionResponse(
            expert=e, report=f.report, materials=f.get_materials(examination.materials), **_serialize_findings(f)
        )
        for e, f in visible.items()
    ]


def list_examination_criteria(examination: ExpertExamination, case: Case) -> list[ExaminationCriterionResponse]:
    expertise = case.procedure.expertise
    titles = {c.code: c.title for c in expertise.criteria} if expertise else {}
    return [
        ExaminationCriterionResponse(code=s.criterion, title=titles.get(s.criterion), most=s.most)
        for s in examination.scales
    ]


def _build_conclusion_response(
    examination: ExpertExamination, case: Case, conclusion: ExpertConclusion, eds: DigitalSignatureEvidence | None
) -> ExpertConclusionResponse:
    reason = None if case.is_erased else conclusion.reason
    text = examination.build_conclusion_json(conclusion.findings, conclusion.corrects, reason)
    return ExpertConclusionResponse(
        number=conclusion.number,
        digest=conclusion.digest,
        text=text,
        intact=digest_of(text) == conclusion.digest,
        corrects=conclusion.corrects,
        reason=reason,
        eds=eds,
        **_serialize_findings(conclusion.findings),
    )


def _serialize_findings(findings: ExpertFindings) -> dict[str, object]:
    texts = {"words": findings.words.text, "comments": findings.comment_texts}
    return {"points": findings.points, "recommended": findings.recommended, **texts}


def _serialize_applicant_project(case: Case) -> dict[str, str]:
    project = case.registered.project
    return {**project.model_dump(exclude={"other"}, exclude_none=True), **project.other}
