"""The values with which an expert's form starts: the draft, or else the opinion that they have filed.

A conclusion starts from the opinion only if its author is the sole expert.
"""

from collections.abc import Mapping
from uuid import UUID

from pydantic_core import from_json, to_json

from services.expertise.conclusion import ExpertFindings
from services.expertise.domain import ExpertExamination
from services.expertise.draft import Draft, DraftKind
from shared.contracts.canonical import digest_of


def get_form_values(
    examination: ExpertExamination, drafts: Mapping[DraftKind, Draft], expert: UUID, kind: DraftKind
) -> dict[str, object]:
    if kind in drafts and (content := drafts[kind].content.text):
        return dict(from_json(content))
    filed = examination.opinions.get(expert) if kind == "opinion" or examination.experts == (expert,) else None
    return list_form_values(filed) if filed else {}


def digest_form_values(
    examination: ExpertExamination, drafts: Mapping[DraftKind, Draft], expert: UUID, kind: DraftKind
) -> str:
    return digest_of(to_json(get_form_values(examination, drafts, expert, kind)).decode())


def list_form_values(findings: ExpertFindings) -> dict[str, object]:
    texts = {"words": findings.words.text, "comments": findings.comment_texts}
    return {"points": findings.points, "recommended": findings.recommended, "report": list(findings.report), **texts}
