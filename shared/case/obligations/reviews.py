"""Derives the reviews of a case's obligations from its events. Nothing here reads a clock."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time
from decimal import Decimal
from typing import Literal

from shared.calendar.deadline import ONE_DAY, compute_applicant_deadline
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.delivery.requests import ApplicantRequest
from shared.case.events import CaseEvent
from shared.case.money.demands import get_sum_given_back, list_standing_demands
from shared.case.money.payment_status import calculate_payment_status, get_granted_benefit
from shared.case.obligations.grant import (
    collect_answers_of_grant,
    create_obligation_calculator,
    is_bound_by_obligations,
)
from shared.case.obligations.periods import load_obligation_periods
from shared.contracts.obligations import (
    ObligationEvent,
    ObligationExtended,
    ObligationReminded,
    ObligationReported,
    ObligationReviewed,
    ReviewOutcome,
)
from shared.procedure.calculator import Calculator
from shared.procedure.obligation_calculation import calculate_last_day, list_applying_obligations, list_review_days
from shared.procedure.obligations import Obligation
from shared.rules.evaluation import CalculationFailed

ReviewState = Literal["waiting", "due", "returned", "handed-in", "breached", "met", "excused", "settled"]
"""`waiting` has no date yet. A review is `settled` once the head has made a demand, or the sum to return is covered."""
CLOSED_STATES: tuple[ReviewState, ...] = ("met", "excused", "settled")
STATE_BY_OUTCOME: Mapping[ReviewOutcome, ReviewState] = {
    "accepted": "met",
    "returned": "returned",
    "breached": "breached",
    "excused": "excused",
}


@dataclass(slots=True)
class ObligationReview:
    """One review of an obligation.

    - `number` counts from 1 to `count`, and `opens_on` is the first day of its period.
    - `day`: the last day by the act or by an extension. `due` is the deadline that follows from it.
    - `verdict`: what an official last said about the current `report`.
    - `asked`: the reminder or the return that asks the recipient to report.
    - `uncovered`: what a breach asks back beyond the demands and voluntary returns so far.
    """

    case: Case
    obligation: Obligation
    number: int
    count: int
    opens_on: date
    day: date | None
    events: list[CaseEvent] = field(default_factory=list)
    report: ObligationReported | None = None
    verdict: ObligationReviewed | None = None
    asked: CaseEvent | None = None
    uncovered: Decimal | None = None
    is_settled: bool = False

    @property
    def id(self) -> str:
        """It appears in URLs, so it has the obligation's place in the act instead of its code."""
        return f"{self.case.procedure.obligations.index(self.obligation) + 1}-{self.number}"

    @property
    def state(self) -> ReviewState:
        if self.is_settled:
            return "settled"
        if self.verdict:
            return STATE_BY_OUTCOME[self.verdict.outcome]
        if self.report:
            return "handed-in"
        return "due" if self.day else "waiting"

    @property
    def is_closed(self) -> bool:
        return self.state in CLOSED_STATES

    @property
    def awaits_report(self) -> bool:
        return self.state in ("due", "returned")

    @property
    def due(self) -> datetime | None:
        request = self.request
        return request.told_due if request else self.calculate_deadline()

    @property
    def request(self) -> ApplicantRequest | None:
        if self.asked is None:
            return None
        term = load_obligation_periods().report_within
        return ApplicantRequest(self.case, self.asked.id, self.asked.at, self.calculate_deadline(self.asked.at), term)

    @property
    def is_marked_overdue(self) -> bool:
        """Whether the recipient has been told that the present deadline has passed."""
        reminders = (event.body for event in self.events if isinstance(event.body, ObligationReminded))
        return self.awaits_report and any(one.is_overdue and one.due == self.due for one in reminders)

    def is_overdue(self, now: datetime) -> bool:
        """A recipient who has not been asked yet is never late."""
        due = self.due
        return self.awaits_report and self.asked is not None and due is not None and due < now

    def calculate_deadline(self, asked_at: datetime | None = None) -> datetime | None:
        """A day off moves to the next working day, and a late request still leaves time to report."""
        if self.day is None:
            return None
        calendar = self.case.calendar
        starts = [(datetime.combine(self.day - ONE_DAY, time(), calendar.zone), Term(days=1))]
        if asked_at:
            starts.append((asked_at, load_obligation_periods().report_within))
        return max(compute_applicant_deadline(start, term, calendar).at for start, term in starts)

    def add_event(self, event: CaseEvent) -> None:
        self.events.append(event)
        match body := event.body:
            case ObligationReminded(is_overdue=False):
                self.asked = self.asked or event
            case ObligationExtended():
                self.day = max(body.until, self.day or body.until)
            case ObligationReported():
                self.report = body
                self.verdict = None
            case ObligationReviewed():
                self.verdict = None if body.outcome == "reopened" else body
                if body.outcome == "returned":
                    self.asked = event


def list_reviews(case: Case) -> list[ObligationReview]:
    """Return each obligation's closed reviews and its current one. A case without a grant in force has none."""
    if not is_bound_by_obligations(case):
        return []
    calculator = create_obligation_calculator(case, collect_answers_of_grant(case))
    given_back = get_sum_given_back(case)
    reviews = []
    for obligation in list_applying_obligations(calculator):
        demands = [one for one in list_standing_demands(case) if one.intent.obligation == obligation.code]
        covered = sum((demand.sum for demand in demands), Decimal(0))
        for review in _iter_reviews(case, calculator, obligation):
            if review.verdict and review.verdict.repay:
                repay = Decimal(review.verdict.repay)
                counted = min(given_back, max(repay - covered, Decimal(0)))
                given_back -= counted
                covered += counted
                review.uncovered = max(repay - covered, Decimal(0))
            is_covered = review.uncovered == 0 and not obligation.stop
            review.is_settled = is_covered or any(demand.intent.review == review.number for demand in demands)
            reviews.append(review)
            if not review.is_closed:
                break
    return reviews


def list_open_reviews(case: Case) -> list[ObligationReview]:
    """Return the current review of each obligation that is not over. The list is empty once all are met or settled."""
    return [review for review in list_reviews(case) if not review.is_closed]


def find_review(case: Case, obligation: str, number: int | None) -> ObligationReview | None:
    return next((one for one in list_reviews(case) if (one.obligation.code, one.number) == (obligation, number)), None)


def list_report_file_digests(case: Case) -> list[str]:
    reports = (event.body for event in case.events.values() if isinstance(event.body, ObligationReported))
    return [digest for report in reports for digest in report.scans]


def _find_last_day(calculator: Calculator, obligation: Obligation) -> date | None:
    """If the formula fails, the head can set the day."""
    try:
        return calculate_last_day(calculator, obligation)
    except CalculationFailed:
        return None


def _iter_reviews(case: Case, calculator: Calculator, obligation: Obligation) -> Iterator[ObligationReview]:
    """Leave out the later periods of a stopped benefit."""
    opens_on = calculator.grant.signed
    assert opens_on
    days: Sequence[date | None] = [None]
    if last_day := _find_last_day(calculator, obligation):
        days = list_review_days(obligation, opens_on, max(last_day, opens_on))
    gives = get_granted_benefit(case)
    stopped_since = calculate_payment_status(case, gives).since if gives and (gives.every or gives.last) else None
    events = sorted(case.events.values(), key=lambda event: event.position)
    for number, day in enumerate(days, 1):
        review = ObligationReview(case, obligation, number, len(days), opens_on, day)
        for event in events:
            body = event.body
            if isinstance(body, ObligationEvent) and (body.obligation, body.review) == (obligation.code, number):
                review.add_event(event)
        if number > 1 and stopped_since and stopped_since <= opens_on and not review.report:
            return
        yield review
        opens_on = day + ONE_DAY if day else opens_on
