"""The figures of a sheet as stored and signed. One digest covers the figures and the facts behind them."""

from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from shared.contracts.canonical import canonical, digest_of
from shared.procedure.basics import Names


class FrozenModel(BaseModel):
    model_config = ConfigDict(frozen=True)


class Scored(FrozenModel):
    """A scored row. `organisations` counts those that decided its outcome; `assumed` counts those with an assumed
    fact.
    """

    number: str
    criterion: Names
    outcome: str
    points: int
    max: int
    paragraph: str
    because: Names
    organisations: int
    assumed: int


class SignedRow(Scored):
    """A scored row as signed. `named` holds the BINs of the first organisations that decided its outcome."""

    named: tuple[str, ...]


class Figures(FrozenModel):
    """A computed sheet. `facts` is a digest of the organisations' fact digests, in BIN order."""

    rows: tuple[SignedRow, ...]
    total: int
    max: int
    organisations: int
    facts: str


class SignedSheet(FrozenModel):
    """The content that is signed: body, period, edition and figures, and for a correction its target and reason.

    `body` is the body's BIN. `name` is its name when the figures were computed.
    """

    evaluation: UUID
    body: str
    name: Names
    period: int
    part: str
    edition: str
    number: int
    figures: Figures
    corrects: str | None = None
    reason: str | None = None

    @property
    def text(self) -> str:
        """Canonical JSON of the sheet. The digest is taken of exactly this text."""
        return canonical(self.model_dump(mode="json"))

    @property
    def digest(self) -> str:
        return digest_of(self.text)


@dataclass(frozen=True)
class Approval:
    """An approved, immutable version of the sheet. `text` is exactly what was signed."""

    number: int
    text: str
    digest: str
    by: UUID
    at: datetime

    @cached_property
    def signed_sheet(self) -> SignedSheet:
        """The signed text, parsed with the current model."""
        return SignedSheet.model_validate_json(self.text)
