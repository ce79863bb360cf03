"""Integration events about a recipient's obligations, such as a report on a grant's use. They follow the end of the case."""

from datetime import date
from typing import Annotated, Literal

from pydantic import Field

from shared.contracts.answers import EncryptedAnswers
from shared.contracts.common import CaseFact, Contract, Digest, Instant
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel, SensitiveText

ReviewOutcome = Literal["accepted", "returned", "breached", "excused", "reopened"]


class ObligationEvent(CaseFact, SensitiveModel):
    """Base class of the events about one review. `obligation` is a code of the act, and `review` counts from 1."""

    obligation: SensitiveText
    review: int


class ObligationReminded(ObligationEvent):
    """The recipient was asked for the report by `due` or, if `is_overdue`, was told that this deadline has passed."""

    due: Instant
    is_overdue: bool = False


class ObligationReported(ObligationEvent):
    """The recipient handed in a report, or an official entered one. It replaces the review's earlier report.

    `repay` is the total that the act's formula asks back by these answers. `to_return` is the part of it that the
    recipient is asked to return, so that the report can be accepted.
    """

    answers: EncryptedAnswers = None
    text: Personal | None = None
    scans: tuple[Digest, ...] = ()
    is_by_official: bool = False
    repay: Annotated[str | None, Sensitive(None)] = None
    to_return: Annotated[str | None, Sensitive(None)] = None


class ObligationReviewed(ObligationEvent):
    """An executor accepted or returned the report or found a breach, or the head excused or reopened the review.

    `repay` is the total that the act's formula asks back. An accepted report has it if that much had been returned.
    A breach that goes beyond the formula has none. `due` is the deadline for a returned report.
    """

    outcome: ReviewOutcome
    reason: Personal | None = None
    repay: Annotated[str | None, Sensitive(None)] = None
    due: Instant | None = None


class ObligationExtended(ObligationEvent):
    """The head moved the review's last day to `until`."""

    until: date
    reason: Personal


class EarlierReview(Contract):
    """A review that an earlier case has closed or extended."""

    obligation: str
    review: int
    is_last: bool
    extended_until: date | None
    closed_as: Literal["met", "excused", "settled"] | None


class EarlierObligations(Contract):
    """How far the earlier cases of an application got with its obligations.

    - `began`: the first day of the first period. `signed` and `paid` are the days that the act's formulas read.
    - `taken_back`: the standing demands in tenge, by obligation. The empty code has other demands and voluntary returns.
    """

    began: date | None = None
    signed: date | None = None
    paid: date | None = None
    stopped_since: date | None = None
    taken_back: dict[str, str] = Field(default_factory=dict)
    reviews: tuple[EarlierReview, ...] = ()


class ObligationsInherited(CaseFact, SensitiveModel):
    """A successor goes on with the obligations of the earlier cases. When they change, a new event replaces this one."""

    earlier: Annotated[EarlierObligations | None, Sensitive(None)]
