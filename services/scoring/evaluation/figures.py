"""The scores of an evaluation sheet as stored and signed. One digest covers the scores and the facts behind them."""

from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from shared.contracts.canonical import canonical, digest_of
from shared.contracts.schema_names import published_as
from shared.procedure.basics import TrilingualName


class FrozenModel(BaseModel):
    model_config = ConfigDict(frozen=True)


@published_as("Scored")
class ScoredSheetRow(FrozenModel):
    """A row of the evaluation sheet with its points.

    `organisations` is the number of organisations that determined the row's outcome. `assumed` is the number of
    organisations for which a fact was assumed instead of reported.
    """

    number: str
    criterion: TrilingualName
    outcome: str
    points: int
    max: int
    paragraph: str
    because: TrilingualName
    organisations: int
    assumed: int


class SignedEvaluationSheetRow(ScoredSheetRow):
    """A scored row of the evaluation sheet, as signed.

    `named` holds the business ids (BINs) of the first few organisations that determined the row's outcome.
    """

    named: tuple[str, ...]


class ComputedEvaluationScores(FrozenModel):
    """The computed scores of an evaluation sheet.

    `facts` is one hash over the hashes of each organisation's reported facts, ordered by business id (BIN).
    """

    rows: tuple[SignedEvaluationSheetRow, ...]
    total: int
    max: int
    organisations: int
    facts: str


class SignedEvaluationSheet(FrozenModel):
    """The content of an evaluation sheet that is signed: state body, year, edition of the rules, and scores.

    - `body`: the state body's business id (BIN).
    - `name`: the state body's name when the scores were computed.
    - `corrects`: the earlier version that this sheet corrects, if any.
    - `reason`: why the correction was made.
    """

    evaluation: UUID
    body: str
    name: TrilingualName
    period: int
    part: str
    edition: str
    number: int
    figures: ComputedEvaluationScores
    corrects: str | None = None
    reason: str | None = None

    @property
    def text(self) -> str:
        """Canonical JSON of the evaluation sheet. The digest is the hash of exactly this text."""
        return canonical(self.model_dump(mode="json"))

    @property
    def digest(self) -> str:
        return digest_of(self.text)


@dataclass(frozen=True)
class ApprovedSheetVersion:
    """An approved, immutable version of the evaluation sheet. `text` is exactly what was signed."""

    number: int
    text: str
    digest: str
    by: UUID
    at: datetime

    @cached_property
    def signed_sheet(self) -> SignedEvaluationSheet:
        """The evaluation sheet, parsed from its signed JSON text with the current pydantic model."""
        return SignedEvaluationSheet.model_validate_json(self.text)
