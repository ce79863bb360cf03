"""An expertise as those see it who take part in it, and as its conclusion is read by those who decide."""

from collections.abc import Mapping
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.expertise.conclusion import Conclusion, Findings
from services.expertise.domain import Examination
from shared.case.case import Case
from shared.contracts.canonical import digest_of
from shared.eds.evidence import Evidence
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.format import Names

PersonalText = str | None
"""Personal text; none when the person was erased."""


class Line(BaseModel):
    """One application of the list. `state`: to-name, under-way, concluded, or how the case ended without a conclusion;
    `since`: from when the expertise's term runs."""

    id: UUID
    number: str
    procedure: str
    provider: str
    state: str = Field(examples=["under-way"])
    since: AwareDatetime
    due: AwareDatetime | None
    experts: list[UUID]
    lead: UUID | None


class CriterionShown(BaseModel):
    code: str
    title: Names | None
    most: int


class FindingsShown(BaseModel):
    points: dict[str, int]
    recommended: bool
    words: PersonalText


class OpinionShown(FindingsShown):
    expert: UUID


class ConclusionShown(FindingsShown):
    """A filed version: `text` is what its digest is taken of, byte for byte, as long as it is `intact`; it isn't once
    the personal words in it were erased."""

    number: int
    digest: str
    text: str
    intact: bool
    corrects: str | None
    reason: str | None
    eds: Evidence | None = Field(description="What proves the signature of `text`, where it was by certificate")


class ExpertiseShown(BaseModel):
    """One expertise. `version` is what If-Match takes; `materials`: SHA-256 of the documents that are examined;
    `conflicts`: who declared one, with the reason for the institute's head, the auditor and that expert alone; `opinions`:
    the own one, until the conclusion is filed, but all for those three and the expert who leads."""

    application: UUID
    number: str
    procedure: str
    provider: str
    step: str
    project: dict[str, str]
    materials: list[str]
    criteria: list[CriterionShown]
    since: AwareDatetime | None = Field(description="From when the term runs; absent once it is concluded")
    due: AwareDatetime | None
    experts: list[UUID]
    lead: UUID | None
    conflicts: dict[UUID, PersonalText]
    opinions: list[OpinionShown]
    conclusions: list[ConclusionShown]
    version: int


def build_expertise_response(
    examination: Examination, case: Case, caller: Caller, evidence_by_digest: Mapping[str, Evidence | None]
) -> ExpertiseShown:
    """`signed`: by the digests of conclusions."""
    open_step = case.progress.get_open_step(examination.step)
    due = case.calculate_deadline(open_step) if open_step else None
    return ExpertiseShown(
        application=examination.application,
        number=case.registered.number,
        procedure=case.registered.procedure,
        provider=case.registered.provider,
        step=examination.step,
        project=_serialize_project(case),
        materials=list(examination.materials),
        criteria=_list_criteria(examination, case),
        since=open_step.since if open_step else None,
        due=due.at if due else None,
        experts=list(examination.experts),
        lead=examination.lead,
        conflicts={
            e: r.text if _can_read_expert_text(caller, case, e) else None for e, r in examination.conflicts.items()
        },
        opinions=_list_visible_opinions(examination, case, caller),
        conclusions=[
            _build_conclusion_response(examination, c, evidence_by_digest.get(c.digest))
            for c in examination.conclusions
        ],
        version=examination.version,
    )


def _can_read_expert_text(caller: Caller, case: Case, expert: UUID) -> bool:
    """The institute's head, the auditor, and the expert whose words they are."""
    head = caller.has_role(Role.INSTITUTE_HEAD, provider=case.registered.provider)
    return head or caller.has_role(Role.AUDITOR) or caller.account == expert


def _list_visible_opinions(examination: Examination, case: Case, caller: Caller) -> list[OpinionShown]:
    sees_all = bool(examination.conclusions) or caller.account == examination.lead
    visible = {e: f for e, f in examination.opinions.items() if sees_all or _can_read_expert_text(caller, case, e)}
    return [OpinionShown(expert=e, **_serialize_findings(f)) for e, f in visible.items()]


def _list_criteria(examination: Examination, case: Case) -> list[CriterionShown]:
    expertise = case.procedure.expertise
    titles = {c.code: c.title for c in expertise.criteria} if expertise else {}
    return [CriterionShown(code=s.criterion, title=titles.get(s.criterion), most=s.most) for s in examination.scales]


def _build_conclusion_response(
    examination: Examination, conclusion: Conclusion, eds: Evidence | None
) -> ConclusionShown:
    text = examination.build_text(conclusion.findings, conclusion.corrects, conclusion.reason)
    return ConclusionShown(
        number=conclusion.number,
        digest=conclusion.digest,
        text=text,
        intact=digest_of(text) == conclusion.digest,
        corrects=conclusion.corrects,
        reason=conclusion.reason,
        eds=eds,
        **_serialize_findings(conclusion.findings),
    )


def _serialize_findings(findings: Findings) -> dict[str, object]:
    return {"points": findings.points, "recommended": findings.recommended, "words": findings.words.text}


def _serialize_project(case: Case) -> dict[str, str]:
    project = case.registered.project
    return {**project.model_dump(exclude={"other"}, exclude_none=True), **project.other}
