"""The content of an expert conclusion (points per criterion, recommendation, reasoning) and its canonical JSON for
hashing.
"""

from collections.abc import Collection, Mapping
from datetime import datetime
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from services.expertise.refusals import CriterionPointsMissingOrOutOfRange, UnknownCriterion
from shared.contracts.canonical import canonical
from shared.contracts.personal import Personal


class FrozenModel(BaseModel):
    model_config = ConfigDict(frozen=True)


class CriterionPointRange(FrozenModel):
    """The scoring range of one criterion in an expert examination: whole points from zero to `most`."""

    criterion: str
    most: int


class ExpertFindings(FrozenModel):
    """The points, recommendation and reasoning of an expert's opinion or of the experts' conclusion.

    `words` is the reasoning, and `comments` holds a remark per criterion. Both are encrypted with the applicant's key.
    `report` holds the digests of the files attached to an opinion. `materials` are the examined files, unless they
    are those with which the examination was opened.
    """

    points: dict[str, int]
    recommended: bool
    words: Personal
    comments: dict[str, Personal] = {}
    report: tuple[str, ...] = ()
    materials: tuple[str, ...] | None = None

    def get_materials(self, first: tuple[str, ...]) -> tuple[str, ...]:
        return first if self.materials is None else self.materials

    @property
    def comment_texts(self) -> dict[str, str | None]:
        return {criterion: comment.text for criterion, comment in self.comments.items()}


class ExpertConclusion(FrozenModel):
    """One filed version of the experts' conclusion.

    `corrects` is the previous version's digest, and `reason` explains the correction. `institute` is the name, by
    language, that the requisites gave the institute when the version was signed.
    """

    number: int
    digest: str
    findings: ExpertFindings
    at: datetime
    corrects: str | None = None
    reason: str | None = None
    institute: dict[str, str] | None = None


def validate_criterion_points(points: Mapping[str, int], scales: tuple[CriterionPointRange, ...]) -> None:
    """Raise CriterionPointsMissingOrOutOfRange unless every criterion of the procedure, and no other, has points within
    its allowed range.
    """
    scales_by_criterion = {s.criterion: s for s in scales}
    if points.keys() != scales_by_criterion.keys() or any(
        not 0 <= p <= scales_by_criterion[c].most for c, p in points.items()
    ):
        raise CriterionPointsMissingOrOutOfRange


def require_known_criteria(codes: Collection[str], scales: tuple[CriterionPointRange, ...], field: str) -> None:
    if not set(codes) <= {scale.criterion for scale in scales}:
        raise UnknownCriterion().attach_to_field(field)


def build_conclusion_text(
    application: UUID,
    materials: tuple[str, ...],
    opinions: Mapping[UUID, ExpertFindings],
    findings: ExpertFindings,
    corrects: str | None = None,
    reason: str | None = None,
    salt: UUID | None = None,
) -> str:
    """Return the canonical JSON of a conclusion, with its underlying opinions and the digests of the examined
    documents. `materials` are the examination's first ones. An opinion lists its own only if they differ.

    A party sees the digest, and without the secret `salt` could use it to confirm a guess of the experts.
    """
    covered = findings.get_materials(materials)

    def serialize_opinion(opinion: ExpertFindings) -> dict[str, object]:
        own = opinion.get_materials(materials)
        return _serialize_findings(opinion) | ({"materials": list(own)} if own != covered else {})

    content = {
        "application": str(application),
        "materials": list(covered),
        "opinions": {str(expert): serialize_opinion(opinion) for expert, opinion in opinions.items()},
        "conclusion": _serialize_findings(findings),
        "corrects": corrects,
        "reason": reason,
    }
    return canonical(content | ({"salt": str(salt)} if salt else {}))


def _serialize_findings(findings: ExpertFindings) -> dict[str, object]:
    """Empty comments and reports are left out, so that conclusions from before they existed keep their digests."""
    details = {"comments": findings.comment_texts, "report": list(findings.report)}
    content = {"points": findings.points, "recommended": findings.recommended, "words": findings.words.text}
    return content | {name: value for name, value in details.items() if value}
