"""Response schemas for a single evaluation."""

from datetime import datetime
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.scoring.evaluation.delivery import SheetDelivery
from services.scoring.evaluation.domain import Evaluation, Stage
from services.scoring.evaluation.figures import ApprovedSheetVersion
from services.scoring.evaluation.objections import AnswerToObjection, Objection
from services.scoring.evaluation.stages import build_stage_progress
from shared.case.deadlines.timeline import Stop
from shared.contracts.schema_names import published_as
from shared.procedure.basics import TrilingualName
from shared.texts.languages import Language


@published_as("ApprovalShown")
class ApprovedSheetVersionResponse(BaseModel):
    """An approved version of the evaluation sheet. `digest` is the hash of exactly this `text`."""

    number: int
    digest: str
    text: str
    by: UUID
    at: AwareDatetime
    corrects: str | None
    reason: str | None


@published_as("ObjectionShown")
class EvaluationObjectionResponse(BaseModel):
    """A state body's objection to the current or an earlier version of its evaluation sheet.

    Objections remain when an evaluation is reopened.
    """

    number: int
    by: UUID
    against: str = Field(description="Digest of the sheet that was objected to")
    ground: str
    title: str = Field(description="The ground in the caller's language")
    row: str | None
    organisation: str | None
    words: str
    at: AwareDatetime
    answer: AnswerToObjection | None
    scans: list[str] = Field(description="The digests of its files")
    removal_reasons: list[str] = Field(description="Why each of its other files was removed")


@published_as("ToSign")
class SheetAwaitingApprovalResponse(BaseModel):
    """The computed evaluation sheet that awaits approval: its version number, digest and canonical text."""

    number: int
    digest: str
    text: str


@published_as("EvaluationShown")
class EvaluationResponse(BaseModel):
    """One evaluation of a state body.

    Users with the reporter role do not see objections or unapproved scores.

    - `version`: the value to send in the If-Match header of a command.
    - `importing`: the SHA-256 of the file of facts whose import is unfinished, if any.
    """

    id: UUID
    body: UUID
    bin: str
    name: TrilingualName
    period: int
    part: str
    edition: str
    stage: Stage
    since: AwareDatetime
    importing: str | None
    due: AwareDatetime | None = Field(description="Deadline for objections. It is assumed; no act states it")
    agreed: bool
    objections: list[EvaluationObjectionResponse]
    to_sign: SheetAwaitingApprovalResponse | None
    approvals: list[ApprovedSheetVersionResponse]
    version: int
    way: list[Stop] = []
    delivery: SheetDelivery | None = Field(None, description="Null until the body is known to have the sheet")


def build_evaluation_response(
    evaluation: Evaluation, name: TrilingualName, now: datetime, language: Language, *, full_access: bool
) -> EvaluationResponse:
    """Build the response for one evaluation. Without `full_access`, objections and unapproved scores are left out."""
    awaits_approval = evaluation.figures is not None and evaluation.stage is not Stage.APPROVED
    pending_sheet = evaluation.signed_sheet if awaits_approval and full_access else None
    return EvaluationResponse(
        id=evaluation.evaluation,
        body=evaluation.body,
        bin=evaluation.bin,
        name=name,
        period=evaluation.period,
        part=evaluation.part,
        edition=evaluation.edition,
        stage=evaluation.stage,
        since=evaluation.since,
        importing=evaluation.importing,
        due=evaluation.due,
        delivery=evaluation.delivery,
        agreed=evaluation.agreed,
        objections=[_build_objection_response(o, language) for o in evaluation.objections if full_access],
        to_sign=SheetAwaitingApprovalResponse(
            number=pending_sheet.number, digest=pending_sheet.digest, text=pending_sheet.text
        )
        if pending_sheet
        else None,
        approvals=[_build_approval_response(a) for a in evaluation.approvals],
        version=evaluation.version,
        way=build_stage_progress(evaluation, now, language),
    )


def _build_objection_response(objection: Objection, language: Language) -> EvaluationObjectionResponse:
    return EvaluationObjectionResponse(**{**dict(objection), "title": getattr(objection.title, language)})


def _build_approval_response(approval: ApprovedSheetVersion) -> ApprovedSheetVersionResponse:
    return ApprovedSheetVersionResponse(
        number=approval.number,
        digest=approval.digest,
        text=approval.text,
        by=approval.by,
        at=approval.at,
        corrects=approval.signed_sheet.corrects,
        reason=approval.signed_sheet.reason,
    )
