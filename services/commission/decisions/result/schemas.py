"""Response schemas for result documents."""

from typing import Literal
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.decisions.result.domain import ResultDocuments
from services.commission.decisions.result.signed_texts import build_result_texts_to_sign, hash_document_texts
from shared.contracts.schema_names import published_as


@published_as("services__commission__result__shown__PaperShown")
class PaperShown(BaseModel):
    """One of an application's result documents.

    - `text`: the text that was signed, byte for byte.
    - `intact`: false once personal data in the text has been erased.
    """

    paper: str = Field(examples=["extract"])
    number: str | None = Field(description="In the register of outgoing papers", examples=["KRG-1/2019"])
    digest: str
    text: str
    intact: bool


@published_as("ResultShown")
class ResultDocumentsResponse(BaseModel):
    """The result documents of one application."""

    application: UUID
    outcome: Literal["granted", "refused"] = Field(examples=["granted"])
    papers: list[PaperShown]
    signed_by: UUID | None
    channel: str | None = Field(description="How it was issued; absent until then")
    version: int


def build_result_response(result: ResultDocuments) -> ResultDocumentsResponse:
    signed_texts = build_result_texts_to_sign(result.terms, result.reasons.text)
    current_digests = hash_document_texts(signed_texts)
    papers = [
        PaperShown(
            paper=paper,
            number=result.numbers.get(paper),
            digest=digest,
            text=signed_texts[paper],
            intact=current_digests[paper] == digest,
        )
        for paper, digest in result.digests.items()
    ]
    return ResultDocumentsResponse(
        application=result.terms.application,
        outcome=result.terms.outcome,
        papers=papers,
        signed_by=result.signed_by,
        channel=result.channel,
        version=result.version,
    )
