"""The read model of the benefits and refusals that can come to need a review, with the kinds of their open causes."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.grant_coverage import list_streams_of_rivals
from services.commission.benefits.entitlement.indexation import compute_digest_of_figure_files
from services.commission.benefits.entitlement.projections import fetch_reviews
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.recipient_list.granting import get_benefit_occasion_date
from services.commission.decisions.recalculation.corrected_index import get_day_of_decision
from services.commission.decisions.review.causes import CauseKind
from services.commission.decisions.review.deadlines import get_reviewer
from services.commission.decisions.review.domain import ReviewLog
from services.commission.decisions.review.left_out import list_months_left_out
from services.commission.decisions.review.lists import find_benefit_of_list
from services.commission.decisions.review.refused import find_calculated_refusal
from services.commission.decisions.review.review import Review, find_reviewable_benefit, load_review
from shared.case.case import Case
from shared.case.disputes.reduction import find_open_reduction_hearing
from shared.case.loading import load_case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.coverage import CaseGrant, find_all_subjects, list_beneficiaries
from shared.case.money.figures import build_subject_id_for_reference_amounts
from shared.case.people.parties import load_ids_of_parties
from shared.case.routine_events import EMAIL_OUTCOME_NAMES
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined, PaymentMade
from shared.contracts.hearing import RefusalIntended
from shared.contracts.intake import ApplicantErased, ApplicationRefused, FigureSet
from shared.contracts.payment_orders import PaymentConfirmed
from shared.contracts.topics import collect_event_names
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore

DELETE_ROWS_SQL = "delete from views.benefit_reviews where subject = any($1::text[])"
INSERT_ROW_SQL = "insert into views.benefit_reviews values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)"
IS_ANY_STORED_SQL = """select exists(select from views.benefit_reviews where subject = any($2::text[]))
  or exists(select from held where reader = $1 and subject = any($2::text[]))"""
COUNT_ROWS_SQL = "select count(*) from views.benefit_reviews"
PAGE_OF_ROWS_SQL = "select subject, kinds from views.benefit_reviews where subject > $1 order by subject limit $2"
BY_SOURCE_SQL = "select subject from views.benefit_reviews where sources && $1::text[]"
BY_FIGURE_SQL = (
    "select subject from views.benefit_reviews where figures = $1 and last_figure_day >= $2 and figure_entries < $3"
)
BY_OTHER_FILES_SQL = "select subject from views.benefit_reviews where files_digest <> $1"
ABOUT_MEMBERS_SQL = (
    "select subject from views.benefit_reviews where kinds <> '{}' and kinds && '{member-reported,report-withdrawn}'"
)
FROM_OPEN_SQL = "from views.benefit_reviews where kinds <> '{}' and array[provider, office] && $1::text[]"
TO_RAISE_SQL = (
    "select subject from views.benefit_reviews where kinds <> '{}' and provider = $1 and can_be_raised"
    " order by number, subject limit $2"
)
MAX_BENEFITS_PER_ORDER = 10_000
DECIDING_EVENTS = collect_event_names(ApplicationDetermined, ApplicationDecided, ApplicationRefused, RefusalIntended)
FREQUENT_EVENTS_WITHOUT_EFFECT = frozenset({PaymentMade.name(), PaymentConfirmed.name(), *EMAIL_OUTCOME_NAMES})


class ReviewRow(NamedTuple):
    """`sources` are the subjects and streams whose events can change the row. The next four fields say which figures can."""

    subject: str
    provider: str
    office: str
    number: str
    kinds: list[CauseKind]
    can_be_raised: bool
    sources: list[str]
    figures: str
    figure_entries: int
    last_figure_day: date
    files_digest: str
    is_being_heard: bool
    parties: list[str]


async def project_review(work: UnitOfWork, subject: str) -> ReviewRow | None:
    case = await load_case(work, subject)
    refusal = find_calculated_refusal(case)
    if not (refusal or find_reviewable_benefit(case) or find_benefit_of_list(case)):
        return None
    figures = build_subject_id_for_reference_amounts(case.edition.act.code)
    entries = len(await work.load_events(figures))  # Counted first, so that the review has seen at least these.
    review = await load_review(work, case)
    cancellations = (find_decision_cancelled_event(link.case) for link in (await load_chain(work, case)).links)
    if refusal:
        figures_used = refusal.calculation.figures  # A failed calculation names none.
        figure_days = [figure.day for figure in figures_used] or [date.max]
    else:
        first_day = get_benefit_occasion_date(case) if case.procedure.people else get_day_of_decision(case)
        figure_days = [first_day, *review.facts]
    return ReviewRow(
        subject=subject,
        provider=case.registered.provider,
        office=get_reviewer(case)[0],
        number=case.registered.number,
        kinds=sorted({cause.kind for cause in review.causes}),
        can_be_raised=bool(review.indexations),
        sources=[
            subject,
            str(case.person),
            ReviewLog.create_id(case.application),
            *(str(predecessor.application) for predecessor in case.registered.predecessors),
            *(str(cancellation.successor) for cancellation in cancellations if cancellation),
            *(BenefitRecipient.create_id(case.registered.provider, mark) for mark in review.members),
            *await _list_sources_of_other_grants(work, case, review),
        ],
        figures=figures,
        figure_entries=entries,
        last_figure_day=max(figure_days),
        files_digest=compute_digest_of_figure_files(),
        is_being_heard=find_open_reduction_hearing(case) is not None,
        parties=await load_ids_of_parties(work, case) if review.causes else [],
    )


async def _list_sources_of_other_grants(work: UnitOfWork, case: Case, review: Review) -> list[str]:
    gives = find_reviewable_benefit(case)
    if not (gives and review.facts and (review.has_left_out_members or list_months_left_out(case, gives))):
        return []
    definition = get_benefit_definition(case.procedure, gives)
    people = [*list_beneficiaries(case, definition, ()), *review.members]
    subjects = find_all_subjects([CaseGrant(case, gives)]) if definition.once_for else people
    return await list_streams_of_rivals(work, case, definition, subjects)


async def find_touched_subjects(store: EventStore, events: Sequence[EventRow]) -> set[str]:
    """Return the applications whose rows these events may change. An erasure also hides what was reported of a member."""
    sources = {event.subject or event.stream for event in events if event.type not in FREQUENT_EVENTS_WITHOUT_EFFECT}
    rows = list(await store.pool.fetch(BY_SOURCE_SQL, list(sources)))
    for event in (event for event in events if event.type == FigureSet.name()):
        since = FigureSet.model_validate_json(event.data).since
        rows += await store.pool.fetch(BY_FIGURE_SQL, event.subject, since, await _count_entries(store, event))
    if any(event.type == ApplicantErased.name() for event in events):
        rows += await store.pool.fetch(ABOUT_MEMBERS_SQL)
    decided = {event.subject for event in events if event.subject and event.type in DECIDING_EVENTS}
    return decided | {row["subject"] for row in rows}


async def _count_entries(store: EventStore, figure: EventRow) -> int:
    return len(await store.read_integration_events_for_subjects([figure.subject or ""]))


async def query_open_reviews(
    store: EventStore, offices: list[str], limit: int, skip: int
) -> dict[UUID, list[CauseKind]]:
    query = f"select subject, kinds {FROM_OPEN_SQL} order by number, subject limit $2 offset $3"
    return {UUID(row["subject"]): row["kinds"] for row in await fetch_reviews(store, query, offices, limit, skip)}


async def count_open_reviews(store: EventStore, offices: list[str]) -> int:
    return sum(row["count"] for row in await fetch_reviews(store, f"select count(*) {FROM_OPEN_SQL}", offices))


async def query_benefits_to_raise(store: EventStore, provider: str) -> tuple[UUID, ...]:
    return tuple(
        UUID(row["subject"]) for row in await fetch_reviews(store, TO_RAISE_SQL, provider, MAX_BENEFITS_PER_ORDER)
    )
