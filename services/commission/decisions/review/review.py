"""Compares a benefit with what the office knows today. The task to review it is open while there is a cause."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from hashlib import sha256

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.eligibility import calculate_advice
from services.commission.benefits.entitlement.succession import find_earlier_entitlement
from services.commission.decisions.recalculation.calculation import list_recalculable_months
from services.commission.decisions.recalculation.corrected_index import get_day_of_decision
from services.commission.decisions.recalculation.facts import (
    Edits,
    Facts,
    apply_edits,
    collect_facts,
    list_members,
    take_reduction_back,
)
from services.commission.decisions.recalculation.in_force import is_benefit_in_force
from services.commission.decisions.review.causes import Cause
from services.commission.decisions.review.changed_answers import AnswerHistory, Recalculation
from services.commission.decisions.review.domain import ReviewLog
from services.commission.decisions.review.figures import check_figures
from services.commission.decisions.review.freed_members import find_causes_of_freed_members, select_members_left_out
from services.commission.decisions.review.left_out import find_causes_in_months_left_out
from services.commission.decisions.review.lists import find_benefit_of_list, find_causes_of_list
from services.commission.decisions.review.members import collect_members, find_member_causes, load_kept_members
from services.commission.decisions.review.refused import find_calculated_refusal, find_causes_of_refusal
from shared.case.case import Case
from shared.case.disputes.complaints import list_quashed_reductions
from shared.case.money.payment_status import list_payment_months
from shared.case.money.recalculations import (
    find_late_start,
    get_calculation_of_decision,
    get_current_benefit,
    is_recalculation_by_official,
    list_calculations_in_force,
    list_recalculations,
)
from shared.case.takeover import has_taken_over_grant
from shared.contracts.commission import Giving
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork


@dataclass(slots=True)
class Review:
    """A benefit's open causes.

    - `facts`: each month's facts as they would be with the edits of these causes.
    - `members`: the pseudonyms of the people whose circumstances matter.
    - `has_left_out_members`: a month lacks a member because another grant covered them.
    - `indexations`: would apply the corrected figures. It is empty unless they are the only cause, only raise sums, and
      change no month whose review was closed.
    - `unlisted_months`: the months that a recalculation changes although no open cause names them. They have become
      free, or have a corrected figure whose review was closed.
    """

    log: ReviewLog
    causes: list[Cause] = field(default_factory=list)
    facts: dict[date, Facts] = field(default_factory=dict)
    members: list[str] = field(default_factory=list)
    has_left_out_members: bool = False
    indexations: list[BenefitRecalculated] = field(default_factory=list)
    stopped_since: date = date.max
    unlisted_months: set[date] = field(default_factory=set)

    @property
    def keys_to_close(self) -> tuple[str, ...]:
        return tuple(sorted(key for cause in self.causes for key in cause.keys_to_close))

    @property
    def digest(self) -> str:
        return sha256("\n".join(self.keys_to_close).encode()).hexdigest()

    def list_open_months(self, cause: Cause) -> list[date]:
        """A cause's own key closes all its months. Before 1.3.0, corrected figures were closed that way too."""
        if self.log.is_closed(cause.key):
            return []
        return [month for month in cause.edits if not self.log.is_closed(cause.get_key_of_month(month))]

    def select_open_edits(self, cause: Cause) -> dict[date, Edits]:
        return {month: cause.edits[month] for month in self.list_open_months(cause) if month < self.stopped_since}

    def add_latest_open_cause(self, causes_of_period: Sequence[Cause]) -> None:
        """Add only the latest open cause, because a recalculation runs to the end of its period.

        The free months of the other causes go into `unlisted_months`.
        """
        latest = list(filter(self.select_open_edits, causes_of_period))[-1:]
        self.add_causes(latest)
        for cause in causes_of_period:
            if cause.kind == "month-freed" and cause not in latest:
                self.unlisted_months.update(cause.edits)

    def add_causes(self, causes: Iterable[Cause]) -> None:
        for cause in causes:
            if edits := self.select_open_edits(cause):
                has_stopped_months = any(month not in edits for month in self.list_open_months(cause))
                self.causes.append(replace(cause, edits=edits, has_stopped_months=has_stopped_months))
                self.facts |= {month: apply_edits(self.facts[month], one) for month, one in edits.items() if one}


def find_reviewable_benefit(case: Case) -> Giving | None:
    """Return the case's benefit if its sums can be worked out here, from answers or from a figure."""
    gives = get_current_benefit(case)
    if (
        gives is None
        or case.is_erased
        or case.procedure.people
        or (has_taken_over_grant(case) and gives.schedule is None)
    ):
        return None
    return gives if (gives.figure if gives.schedule is None else list_calculations_in_force(case)) else None


async def load_review(work: UnitOfWork, case: Case) -> Review:
    if refusal := find_calculated_refusal(case):
        review = Review(await load_review_log(work, case))
        review.add_causes(await find_causes_of_refusal(work, case, refusal))
        return review
    if listed := find_benefit_of_list(case):
        review = Review(await load_review_log(work, case))
        review.add_causes(await find_causes_of_list(work, case, listed))
        return review
    if not (find_reviewable_benefit(case) and await is_benefit_in_force(work, case)):
        return Review(ReviewLog(case.application))
    entitlement = await work.load_aggregate(Entitlement, Entitlement.create_id(case.application))
    gives = entitlement.gives
    review = Review(await load_review_log(work, case), stopped_since=entitlement.benefit_stopped_since or date.max)
    if gives.schedule is not None:
        history = await _replay_answers(work, case, gives)
        history.kept_members = await load_kept_members(work, case, entitlement)
        await _add_changed_facts(work, case, review, history, date.max if gives.every else get_day_of_decision(case))
        for causes_of_period in await find_causes_in_months_left_out(work, case, entitlement, review.facts):
            review.add_latest_open_cause(causes_of_period)
    has_changed_facts = bool(review.causes)
    figures = await check_figures(work, case, entitlement, list(review.facts) or list_payment_months(gives))
    review.add_causes(figures.causes.values())
    closed_months = {
        month for cause in figures.causes.values() for month in cause.edits.keys() - review.list_open_months(cause)
    }
    review.unlisted_months |= closed_months
    if review.causes and figures.only_raises and not (has_changed_facts or closed_months):
        review.indexations = figures.indexations
    return review


async def find_causes_before_grant(work: UnitOfWork, case: Case) -> list[Cause]:
    """Return the causes that a grant would leave, if it were made today for the first benefit that applies."""
    if not (case.procedure.gives and any(benefit.has_schedule for benefit in case.procedure.gives.what)):
        return []
    if not (case.household or case.registered.predecessors):
        return []
    today = case.calendar.to_local_date(work.now)
    advice = await calculate_advice(work, case, None, work.now, may_fail=True)
    months = [payment.month for payment in advice.payments] or [today.replace(day=1)]
    history = await _begin_history(work, case, months, advice.answers)
    review = Review(ReviewLog(case.application))
    await _add_changed_facts(work, case, review, history, today)
    return review.causes


async def load_review_log(work: UnitOfWork, case: Case) -> ReviewLog:
    return await work.find_aggregate(ReviewLog, ReviewLog.create_id(case.application)) or ReviewLog(case.application)


async def _add_changed_facts(
    work: UnitOfWork, case: Case, review: Review, history: AnswerHistory, last_day: date
) -> None:
    """Causes can cancel each other out, for example if the cancelled case removed a member who is alive after all.

    A kept sum does not follow the month's facts, so it is outdated even if those already lack a reported member.
    """
    review.facts = dict(history.facts)
    review.members = list(collect_members(history))
    review.has_left_out_members = any(history.left_out_rows.values())
    review.add_causes(history.iter_causes())
    review.add_causes(await find_causes_of_freed_members(work, case, history))
    review.add_causes(await find_member_causes(work, case, history, review.facts, last_day))
    outdated = {month for month, facts in review.facts.items() if facts != history.facts[month]}
    reported = {month for cause in review.causes if cause.kind == "member-reported" for month in cause.edits}
    outdated |= reported.intersection(history.kept_members)
    outdated |= _list_months_of_return_and_departure(review.causes)
    review.causes = [
        replace(cause, edits={month: edits for month, edits in cause.edits.items() if month in outdated})
        for cause in review.causes
        if outdated & cause.edits.keys()
    ]


def _list_months_of_return_and_departure(causes: Sequence[Cause]) -> set[date]:
    """A freed member who left during a month may still count in it, so those two causes do not cancel each other out."""
    freed = {
        (month, key) for one in causes if one.kind == "member-freed" for month in one.edits for key in one.edits[month]
    }
    return {
        month
        for cause in causes
        for month, edits in cause.edits.items()
        if cause.left_on and cause.left_on > month and any((month, key) in freed for key in edits)
    }


async def _replay_answers(work: UnitOfWork, case: Case, gives: Giving) -> AnswerHistory:
    months = list_recalculable_months(case, gives)
    history = await _begin_history(work, case, months, get_calculation_of_decision(case).answers)
    changes = list_recalculations(case)
    for index, change in enumerate(changes):
        if is_recalculation_by_official(change) and change.calculation and change.since:
            household = case.household if change.household is None else change.household
            facts = collect_facts(case.procedure.form, change.calculation.answers, household)
            removed = {one.mark for one in list_members(history.facts[change.since])} - {one.mark for one in household}
            left_out = await select_members_left_out(work, case, changes[index:], removed)
            history.recalculate(Recalculation(change.since, facts, change.happened_at, bool(change.undoes), left_out))
    return history


async def _begin_history(
    work: UnitOfWork, case: Case, months: Sequence[date], answers: dict[str, str]
) -> AnswerHistory:
    """A successor also inherits the changes that its predecessor had yet to make, but no quashed reduction."""
    decided = collect_facts(case.procedure.form, answers, case.household)
    history = AnswerHistory(
        case.procedure.form, months, decided, find_late_start(case), is_imported=has_taken_over_grant(case)
    )
    earlier = await find_earlier_entitlement(work, case)
    if earlier and (gives := find_reviewable_benefit(earlier[0])) and gives.schedule is not None:
        inherited = await _replay_answers(work, earlier[0], gives)
        review = Review(await load_review_log(work, earlier[0]), facts=dict(inherited.facts))
        review.add_causes(inherited.iter_causes())
        for quashed in list_quashed_reductions(earlier[0]):
            review.facts = {month: take_reduction_back(facts, quashed, month) for month, facts in review.facts.items()}
        history.inherit(inherited, review.facts)
    return history
