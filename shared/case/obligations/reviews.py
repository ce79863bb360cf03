"""Derives the reviews of a case's obligations from its events. Nothing here reads a clock."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from decimal import Decimal
from typing import Literal

from shared.calendar.deadline import ONE_DAY, compute_applicant_deadline
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.delivery.requests import ApplicantRequest
from shared.case.events import CaseEvent
from shared.case.money.demands import get_sum_given_back, list_standing_demands
from shared.case.obligations.grant import (
    collect_answers_of_grant,
    create_obligation_calculator,
    find_day_of_stop,
    get_earlier_obligations,
    grants_more_than_before,
    is_bound_by_obligations,
    was_bound_by_obligations,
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

ReviewState = Literal["waiting", "due", "returned", "handed-in", "breached", "met", "excused", "settled", "lapsed"]
"""`waiting` has no date yet. A review is `settled` once the head has made a demand, or the sum to return is covered."""
CLOSED_STATES: tuple[ReviewState, ...] = ("met", "excused", "settled", "lapsed")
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
    - `covered`: the demands and voluntary returns so far. `uncovered` is what a breach asks back beyond them.
    - `closed_as`: the state, if something other than this case's verdict has closed the review.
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
    extended_until: date | None = None
    covered: Decimal = Decimal(0)
    uncovered: Decimal | None = None
    closed_as: ReviewState | None = None

    @property
    def id(self) -> str:
        """It appears in URLs, so it has the obligation's place in the act instead of its code."""
        return f"{self.case.procedure.obligations.index(self.obligation) + 1}-{self.number}"

    @property
    def state(self) -> ReviewState:
        if self.closed_as:
            return self.closed_as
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
    def awaits_return(self) -> bool:
        """Whether the recipient was asked to return a sum by the handed-in report, and has not returned all of it."""
        report = self.report if self.state == "handed-in" else None
        return bool(report and report.to_return and not self.is_made_good(Decimal(report.repay or 0)))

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

    def is_made_good(self, repay: Decimal | None) -> bool:
        """Whether a breach that asks this sum back leaves nothing to decide."""
        return repay is not None and repay <= self.covered and not self.obligation.stop

    def set_off(self, repay: Decimal) -> None:
        """An acceptance that relied on returned money stands only as long as that return does."""
        if self.state == "breached":
            self.uncovered = max(repay - self.covered, Decimal(0))
            self.closed_as = "settled" if self.is_made_good(repay) else None
        elif not self.is_made_good(repay):
            self.verdict = None

    def extend(self, until: date) -> None:
        self.extended_until = until
        self.day = max(until, self.day or until)

    def add_event(self, event: CaseEvent) -> None:
        self.events.append(event)
        match body := event.body:
            case ObligationReminded(is_overdue=False):
                self.asked = self.asked or event
            case ObligationExtended():
                self.extend(body.until)
            case ObligationReported():
                self.report = body
                self.verdict = None
            case ObligationReviewed():
                self.closed_as = None
                self.verdict = None if body.outcome == "reopened" else body
                if body.outcome == "returned":
                    self.asked = event


def list_reviews(case: Case) -> list[ObligationReview]:
    """Return each obligation's closed reviews and its current one. A case without a grant in force has none."""
    return derive_reviews(case) if is_bound_by_obligations(case) else []


def list_reviews_to_show(case: Case) -> list[ObligationReview]:
    """What was reported and decided stays readable after the obligations have ended or moved to a successor."""
    if is_bound_by_obligations(case):
        return derive_reviews(case)
    return [one if one.is_closed else replace(one, closed_as="lapsed") for one in derive_reviews(case) if one.events]


def derive_reviews(case: Case) -> list[ObligationReview]:
    """Return the reviews as if the grant were still in force. Money that names no obligation covers only one."""
    if not was_bound_by_obligations(case):
        return []
    calculator = create_obligation_calculator(case, collect_answers_of_grant(case))
    taken_back = add_up_taken_back(case)
    demanded = {(demand.intent.obligation, demand.intent.review) for demand in list_standing_demands(case)}
    reviews = []
    for obligation in list_applying_obligations(calculator):
        covered = taken_back[obligation.code] + taken_back[""]
        for review in _iter_reviews(case, calculator, obligation):
            review.covered = covered
            if review.verdict and review.verdict.repay:
                repay = Decimal(review.verdict.repay)
                taken_back[""] = min(taken_back[""], max(covered - repay, Decimal(0)))
                review.set_off(repay)
            if (obligation.code, review.number) in demanded:
                review.closed_as = "settled"
            reviews.append(review)
            if not review.is_closed:
                break
    return reviews


def add_up_taken_back(case: Case) -> defaultdict[str, Decimal]:
    """Return the demands of this case and the earlier ones, by obligation. Voluntary returns have the empty code."""
    earlier = get_earlier_obligations(case).taken_back
    sums = defaultdict(Decimal, {code: Decimal(amount) for code, amount in earlier.items()})
    sums[""] += get_sum_given_back(case)
    for demand in list_standing_demands(case):
        sums[demand.intent.obligation] += demand.sum
    return sums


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


def _continue_earlier_review(review: ObligationReview) -> None:
    """A successor that grants more needs a new last report, whose day may wait for the payment."""
    for earlier in get_earlier_obligations(review.case).reviews:
        if (earlier.obligation, earlier.review) != (review.obligation.code, review.number):
            continue
        is_renewed = (earlier.is_last or review.number == review.count) and grants_more_than_before(review.case)
        review.closed_as = None if is_renewed else earlier.closed_as
        if earlier.extended_until and (review.day or not is_renewed):
            review.extend(earlier.extended_until)


def _iter_reviews(case: Case, calculator: Calculator, obligation: Obligation) -> Iterator[ObligationReview]:
    """Leave out the later periods of a stopped benefit."""
    opens_on = get_earlier_obligations(case).began or calculator.grant.signed
    assert opens_on
    days: Sequence[date | None] = [None]
    if last_day := _find_last_day(calculator, obligation):
        days = list_review_days(obligation, opens_on, max(last_day, opens_on))
    stopped_since = find_day_of_stop(case)
    events = sorted(case.events.values(), key=lambda event: event.position)
    for number, day in enumerate(days, 1):
        review = ObligationReview(case, obligation, number, len(days), opens_on, day)
        _continue_earlier_review(review)
        for event in events:
            body = event.body
            if isinstance(body, ObligationEvent) and (body.obligation, body.review) == (obligation.code, number):
                review.add_event(event)
        if number > 1 and stopped_since and stopped_since <= opens_on and not review.report:
            return
        yield review
        opens_on = day + ONE_DAY if day else opens_on
