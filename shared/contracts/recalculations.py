"""Integration events about new sums for a calculated benefit that is already granted."""

from datetime import date
from typing import Annotated
from uuid import UUID

from pydantic import Field

from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving
from shared.contracts.common import CaseFact, Instant, PublicFact
from shared.contracts.hearing import ObjectionAnswer
from shared.contracts.intake import Relative
from shared.contracts.money import BenefitEvent
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel


class BenefitRecalculated(BenefitEvent):
    """The payments of a calculated benefit changed from the month `since`. `gives` replaces the whole benefit.

    - `household`: the people other than the applicant whom the new payments are for. Null means those of the application.
    - `is_indexation`: a figure that provisional months had waited for was entered. Otherwise an official decided.
    - `announcement`: the id of the ReductionIntended event whose hearing this decision ends.
    - `answers`: the official's answers to the objections in that hearing.
    - `undoes`: the id of the BenefitRecalculated event whose reduction this one takes back after a complaint.
    - `is_carried_on`: an undoing also changed this later period. The event with its document follows in the same commit.
    - `explains_complaint`: it is a reduction, and its message says how to complain.
    - `owed_in_all`: the debt in this case and in those that it replaces. Earlier releases left it null.
    """

    since: Annotated[date | None, Sensitive(None)] = None
    gives: Annotated[Giving | None, Sensitive(None)] = None
    calculation: Annotated[Calculation | None, Sensitive(None)] = None
    household: Annotated[tuple[Relative, ...] | None, Sensitive(None)] = None
    is_indexation: bool = False
    reasons: Personal | None = None
    announcement: UUID | None = None
    answers: tuple[ObjectionAnswer, ...] = ()
    undoes: UUID | None = None
    is_carried_on: bool = False
    explains_complaint: bool = False
    codes: PaperCodes = Field(default_factory=dict)
    owed_in_all: Annotated[str | None, Sensitive(None)] = None


class BenefitReviewChanged(PublicFact):
    """A benefit or a refusal has come to need a review by `due`. If `due` is null, the review has ended.

    The event's `subject` is `benefit-review:` followed by the application's id. It is no part of the case's history.
    The review is the task of the officials with this `role` at this `office`.
    """

    office: str
    role: str
    due: Instant | None


class ReductionIntended(CaseFact, SensitiveModel):
    """An official announced that the benefit is going to become `gives` from the month `since`, which lowers a payment.

    The applicant replies with `ApplicantObjected` or `HearingWaived`. `RevocationNoticeDelivered` and `RevocationDropped`
    serve this hearing too. A later announcement replaces this one.

    - `told_at`: when the announcement reached the applicant. The periods are counted from this day.
    - `object_until`: the end of the applicant's time to object.
    - `reduce_from`: the first instant at which the reduction is possible without a waiver.
    - `follows_cancellation`: the decision had been cancelled, but its successor ended without replacing the benefit.
    - `added_debt`: by how much the reduction would raise the debt, going by the payments so far. Null if it would not,
      and in the events of earlier releases.
    - `paper_form`: the announcement is rendered anew each time, so it keeps its form. Form 2 names the act, says whether
      the debt would be withheld, and has a shorter annex.
    """

    since: Annotated[date | None, Sensitive(None)] = None
    gives: Annotated[Giving | None, Sensitive(None)] = None
    calculation: Annotated[Calculation | None, Sensitive(None)] = None
    household: Annotated[tuple[Relative, ...] | None, Sensitive(None)] = None
    reasons: Personal
    told_at: Instant
    object_until: Instant
    reduce_from: Instant
    follows_cancellation: bool = Field(default=False, exclude_if=lambda follows: not follows)
    added_debt: Annotated[str | None, Sensitive(None)] = None
    paper_form: int = 1
