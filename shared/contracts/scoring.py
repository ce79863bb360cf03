"""Integration events of the scoring service, which rates how state bodies managed state property in a period."""

from uuid import UUID

from shared.contracts.common import Contract, Digest, Instant, PublicFact


class Named(Contract):
    """A text in Kazakh, Russian and English. The Kazakh version is the official one."""

    kk: str
    ru: str
    en: str


class CriterionScored(Contract):
    """One row of the evaluation sheet (order 47 of 2022-06-20, annex 2).

    `paragraph` refers to the scoring scale in annex 1. `organisations` is the number of organisations that determined
    the outcome. `assumed` is the number of organisations for which a value was assumed, with a reason, because none was
    available.
    """

    number: str
    criterion: Named
    outcome: str
    points: int
    max: int
    paragraph: str
    because: Named
    organisations: int
    assumed: int


class Ground(Contract):
    """A ground on which a state body may object to its evaluation sheet."""

    code: str
    title: Named


class OfSheet(PublicFact):
    """Base class of events about an evaluation sheet: the state body, the period, the version and the scoring scale."""

    number: int
    body: UUID
    bin: str
    body_name: Named
    period: int
    part: str
    edition: Digest


class SheetSent(OfSheet):
    """The evaluating authority sent a state body its evaluation sheet.

    The event carries no scores, because they are not approved yet. The body may object until `due`, on one of the
    `grounds`. The act states neither, so both are assumptions. `digest` identifies the sheet that is to be signed, and
    `number` is the version that it would become.
    """

    digest: Digest
    due: Instant
    grounds: tuple[Ground, ...]


class EvaluationApproved(OfSheet):
    """The evaluating authority approved a state body's evaluation sheet for one calendar year and one part.

    `digest` is the signed value. It covers the sheet and `facts`, which is the digest of the data reported about the
    organisations. An approved sheet never changes: a correction has the next `number`, names the digest that it
    `corrects`, and gives a `reason`. `edition` identifies the scoring scale.
    """

    organisations: int
    rows: tuple[CriterionScored, ...]
    total: int
    max: int
    facts: Digest
    digest: Digest
    corrects: Digest | None
    reason: str | None
