"""Integration events of the scoring service, which rates how state bodies managed state property in a period."""

from uuid import UUID

from shared.contracts.common import Contract, Digest, Instant, PublicFact


class Named(Contract):
    """A text in Kazakh, Russian and English. The Kazakh version is the official one."""

    kk: str
    ru: str
    en: str


class CriterionScored(Contract):
    """The score for one criterion: one row of a state body's evaluation sheet (order 47 of 2022-06-20, annex 2).

    `paragraph` refers to the scoring scale in annex 1. `organisations` is the number of organisations that determined
    the outcome. `assumed` is the number of organisations that had no value, so a value was assumed and the reason
    recorded.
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
    """A permitted reason for an evaluated state body to object to its evaluation sheet."""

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
    """The evaluating authority sent an evaluated state body its evaluation sheet.

    The event carries no scores, because they are not approved yet. The state body may object until `due`, for one of
    the reasons in `grounds`. The legal act states no deadline and no reasons, so both are assumptions. `digest`
    identifies the evaluation sheet that is to be signed, and `number` is the version that it would become.
    """

    digest: Digest
    due: Instant
    grounds: tuple[Ground, ...]


class EvaluationApproved(OfSheet):
    """The evaluating authority approved a state body's evaluation sheet for one calendar year and one part of the
    evaluation.

    `digest` is the signed value. It covers the evaluation sheet and `facts`, which is the digest of the data reported
    about the organisations. An approved sheet never changes: a correction has the next `number`, names the digest that
    it `corrects`, and gives a `reason`. `edition` identifies the version of the scoring scale.
    """

    organisations: int
    rows: tuple[CriterionScored, ...]
    total: int
    max: int
    facts: Digest
    digest: Digest
    corrects: Digest | None
    reason: str | None
