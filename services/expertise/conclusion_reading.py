"""Which of a case's conclusions a caller may read, and in which form.

Those who may know the experts get the signed document. The chancellery and the applicant get a copy without names.
"""

from typing import NamedTuple

from services.expertise.access import API_PREFIX
from services.expertise.conclusion import ExpertConclusion
from services.expertise.conclusion_documents import CONCLUSION_DOCUMENT_KIND, build_conclusion_location
from services.expertise.domain import ExpertExamination
from services.expertise.schemas import (
    CaseConclusionResponse,
    ConclusionCriterionResponse,
    ConclusionExpertResponse,
    list_examination_criteria,
)
from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.examination import EXAMINATION_STEP_KIND
from shared.case.people.expert_secrecy import can_know_experts
from shared.case.people.officials import load_names_of_officials
from shared.case.people.parties import CallerIdentity, is_caller_party_to_case
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.people.representation import can_act_for_applicant
from shared.documents.codes import IssuedDocument, derive_document_lookup_code, hash_document_lookup_code
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.texts.languages import Language


class FiledConclusion(NamedTuple):
    position: int
    examination: ExpertExamination
    conclusion: ExpertConclusion

    @property
    def is_replaced(self) -> bool:
        return self.conclusion.number < len(self.examination.conclusions)

    def build_location(self, kind: str) -> str:
        return build_conclusion_location(kind, self.examination, self.conclusion)

    def build_href(self, *, is_signed: bool) -> str:
        base = f"{API_PREFIX}/applications/{self.examination.application}/conclusions/{self.position}"
        return f"{base}/paper" if is_signed else f"{base}/copy/paper"


class ReadableConclusions(NamedTuple):
    """`are_signed` says whether the reader gets the originals, which name the experts."""

    versions: list[FiledConclusion]
    are_signed: bool

    def get_version(self, position: int) -> FiledConclusion:
        if (version := next((v for v in self.versions if v.position == position), None)) is None:
            raise NotFound
        return version


async def load_readable_conclusions(
    secret: bytes, work: UnitOfWork, case: Case, caller: Caller, *, for_file: bool = False
) -> ReadableConclusions:
    """The caller's access must have been checked. A case's file gets copies, because it is handed to the applicant."""
    versions = [] if case.is_erased else await _load_conclusions(work, case)
    identity = CallerIdentity(caller, secret)
    are_signed = await can_know_experts(work, identity, case, CasePart.CONCLUSION)
    if is_applicant := can_act_for_applicant(case, caller, work.now):
        versions = versions if case.progress.ended or find_latest_hearing(case) else []
    elif not (are_signed or can_read_case_part(caller, CasePart.SITTINGS, CaseAccessScope.from_case(case))):
        versions = []
    if is_applicant or for_file or (versions and await is_caller_party_to_case(work, identity, case)):
        versions = [version for version in versions if await _was_written_for_applicant(secret, work, version)]
    return ReadableConclusions(versions, are_signed and not for_file)


async def _load_conclusions(work: UnitOfWork, case: Case) -> list[FiledConclusion]:
    versions: list[FiledConclusion] = []
    for step in case.get_steps_of_kind(EXAMINATION_STEP_KIND):
        stream = ExpertExamination.create_id(case.application, step.code)
        if examination := await work.find_aggregate(ExpertExamination, stream):
            numbered = enumerate(examination.conclusions, len(versions) + 1)
            versions += [FiledConclusion(position, examination, conclusion) for position, conclusion in numbered]
    return versions


async def _was_written_for_applicant(secret: bytes, work: UnitOfWork, version: FiledConclusion) -> bool:
    """Earlier releases stored no PDF, and did not ask the lead to keep the experts' names out of the text."""
    code = derive_document_lookup_code(secret, version.build_location(CONCLUSION_DOCUMENT_KIND))
    stream = IssuedDocument.create_id(hash_document_lookup_code(secret, code))
    issued = await work.find_aggregate(IssuedDocument, stream)
    return bool(issued and issued.file)


async def describe_conclusion(
    work: UnitOfWork, case: Case, version: FiledConclusion, is_signed: bool, language: Language
) -> CaseConclusionResponse:
    position, examination, conclusion = version
    officials = await load_names_of_officials(work, examination.experts if is_signed else ())
    return CaseConclusionResponse(
        position=position,
        number=conclusion.number,
        digest=conclusion.digest,
        at=conclusion.at.astimezone(case.calendar.zone),
        is_replaced=version.is_replaced,
        recommended=conclusion.findings.recommended,
        criteria=[
            ConclusionCriterionResponse(
                title=getattr(criterion.title, language, criterion.code),
                points=conclusion.findings.points[criterion.code],
                most=criterion.most,
                comment=conclusion.findings.comment_texts.get(criterion.code),
            )
            for criterion in list_examination_criteria(examination, case)
        ],
        words=conclusion.findings.words.text,
        reason=conclusion.reason,
        experts=[
            ConclusionExpertResponse(name=o.name, is_lead=e == examination.lead, report=examination.opinions[e].report)
            for e, o in officials.items()
        ],
        href=version.build_href(is_signed=is_signed),
    )
