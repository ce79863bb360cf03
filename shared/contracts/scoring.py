"""Integration events about evaluations, which rate how state bodies managed state property in a period."""

from uuid import UUID

from shared.contracts.common import Contract, Digest, Instant, PublicFact


class Named(Contract):
    """A text in Kazakh, Russian and English. The Kazakh version is the official one."""

    kk: str
    ru: str
    en: str


class CriterionScored(Contract):
    """The score for one criterion: one row of a state body's evaluation sheet (order 47 of 2022-06-20, annex 2).

    - `paragraph`: the paragraph of the scoring scale in annex 1 of that order.
    - `organisations`: the number of organisations whose data determined the outcome.
    - `assumed`: the number of organisations that had no value. For each, a value was assumed and the reason recorded.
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
    """The evaluating authority sent an evaluated state body its evaluation sheet, so that the body can object.

    The event carries no scores, because they are not approved yet.

    - `due`: the deadline for objections. It moves if the sheet reaches the body on a later day.
    - `grounds`: the permitted reasons for an objection.
    - `digest`: identifies the sheet that is to be signed.
    - `number`: the version number that the sheet gets if it is approved.
    - `sending`: counts how often this evaluation was sent. Earlier releases left it out, and sent no e-mail.

    The legal act states neither the deadline nor the reasons, so both are assumptions.
    """

    digest: Digest
    due: Instant
    grounds: tuple[Ground, ...]
    sending: int | None = None


class SheetRecipientsNamed(OfSheet):
    """The accounts that held the evaluated state body's role when its sheet was sent. Each gets an e-mail.

    Intake publishes it, because it knows the roles. The other fields repeat those of `SheetSent`.
    """

    sending: int
    due: Instant
    accounts: tuple[UUID, ...]


class SheetMailed(PublicFact):
    """The mail server accepted the e-mail that tells a state body's user about an evaluation sheet.

    Notification publishes it. The event's subject is the evaluation, and `sending` is that of `SheetSent`.
    """

    letter: UUID
    sending: int


class EvaluationApproved(OfSheet):
    """The evaluating authority approved a state body's evaluation sheet.

    A sheet covers one calendar year and one part of the evaluation. An approved sheet never changes. A correction is a
    new version of the sheet.

    - `number`: the sheet's version number.
    - `facts`: the digest of the data reported about the organisations.
    - `digest`: the value that was signed. It covers the sheet and `facts`.
    - `corrects`: in a correction, the digest of the corrected version.
    - `reason`: why the correction was made.
    - `edition`: identifies the version of the scoring scale.
    """

    organisations: int
    rows: tuple[CriterionScored, ...]
    total: int
    max: int
    facts: Digest
    digest: Digest
    corrects: Digest | None
    reason: str | None
