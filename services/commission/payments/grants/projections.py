"""The read model of a call's applications, with the stage and the money of each grant."""

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from services.commission.payments.grants.schemas import CallApplicationFacts, GrantStage, OtherStage
from services.commission.sitting.merits import collect_merit_facts
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.annulment import is_left_out_of_register
from shared.case.answers import collect_answers_by_step
from shared.case.award import is_money_grant_in_force, is_sitting_protocol_final
from shared.case.case import Case
from shared.case.competition import find_call_for_applications
from shared.case.money.payment_details import get_payment_details, pays_by_contract
from shared.case.money.payment_orders import (
    find_contract_task,
    find_latest_news_of_contract_money,
    is_contract_money_on_its_way,
)
from shared.case.obligations.reviews import ObligationReview, list_open_reviews
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import is_reminder_or_benefit_payment
from shared.case.successors import find_decision_cancelled_event, get_contract_sum
from shared.contracts.payment_orders import ContractBalanceChanged, PaymentConfirmed
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, procedure text not null, call text not null, number text not null, person uuid not null,
  stage text not null, sum numeric not null, -- what is at stake at this stage
  facts json not null, answers json not null
);
create index on {table}(procedure, call, number);
create index on {table}(person)"""
FROM_CALL_SQL = "from views.call_applications where procedure = $1 and call = $2"
TOTALS_SQL = f"select stage, count(*), sum(sum) {FROM_CALL_SQL} group by stage"
PAGE_SQL = f"""select subject, number, facts, answers {FROM_CALL_SQL} and stage = any($3::text[]) and number > $4
  order by number limit $5"""


def build_call_application_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    """An application that is decided again has a row for its latest case, and one for each earlier contract."""
    case = context.get_case("commission", subject, rows)
    call = find_call_for_applications(case)
    if call is None or not pays_by_contract(case.procedure) or case.is_erased or is_left_out_of_register(case):
        return []
    if find_decision_cancelled_event(case) and not _has_contract_in_force(case):
        return []
    facts = _collect_facts(case)
    return [
        {
            "subject": subject,
            "procedure": case.registered.procedure,
            "call": call.code,
            "number": case.registered.number,
            "person": case.person,
            "stage": facts.stage,
            "sum": (facts.owed if facts.stage == "owed" else facts.granted) or "0",
            "facts": facts.model_dump(mode="json"),
            "answers": {path: text for step in collect_answers_by_step(case).values() for path, text in step.items()},
        }
    ]


def _collect_facts(case: Case) -> CallApplicationFacts:
    money = _describe_money(case)
    reviews = list_open_reviews(case)
    stage = _find_stage(case, money.get("owed"), reviews)
    vote = case.standing_vote if is_sitting_protocol_final(case) else None
    signing = next((opened for opened in case.progress.open_steps if opened.step.kind == "sign-contract"), None)
    sign_by = case.get_step_deadline(signing.step.code) if signing else None
    ended = case.progress.ended
    return CallApplicationFacts(
        stage=stage,
        requested=case.requested_amount or None,
        is_recommended=collect_merit_facts(case).recommended,
        points=vote.points if vote else None,
        granted=get_contract_sum(case) if stage == "to-sign" or _has_contract_in_force(case) else None,
        unsigned_by=signing.missing_parts if signing else (),
        is_on_paper=case.registered.channel == "paper",
        has_payment_details=get_payment_details(case) is not None,
        sign_by=case.calendar.to_local_date(sign_by) if sign_by else None,
        signed_on=case.calendar.to_local_date(ended.at) if ended and _has_contract_in_force(case) else None,
        money_task=find_contract_task(case),
        **money,
        **_describe_next_review(case, reviews),
    )


def _has_contract_in_force(case: Case) -> bool:
    return case.progress.ended is not None and case.progress.ended.outcome == "contract"


def _find_stage(case: Case, owed: str | None, reviews: Sequence[ObligationReview]) -> GrantStage | OtherStage:
    if not case.progress.ended:
        return "to-sign" if is_money_grant_in_force(case) and is_sitting_protocol_final(case) else "undecided"
    if not _has_contract_in_force(case):
        return "to-report" if reviews else "not-granted"  # A declined successor has the earlier contract's obligations.
    if Decimal(owed or 0):
        return "owed"
    if is_contract_money_on_its_way(case) or find_contract_task(case):
        return "to-pay"
    return "to-report" if reviews else "closed"


def _describe_next_review(case: Case, reviews: Sequence[ObligationReview]) -> dict[str, Any]:
    dated = [(case.calendar.to_local_date(review.due), review.state) for review in reviews if review.due]
    return dict(zip(("report_by", "report_state"), min(dated), strict=True)) if dated else {}


def _describe_money(case: Case) -> dict[str, Any]:
    match find_latest_news_of_contract_money(case):
        case ContractBalanceChanged() as balance:
            paid_on = balance.on if balance.outcome == "paid" else None
            sums = {"paid": balance.paid, "repaid": balance.repaid, "owed": balance.owed}
            return {**sums, "paid_on": paid_on, "is_revoked": balance.is_revoked}
        case PaymentConfirmed() as payment:
            return {"paid": payment.sum, "paid_on": payment.on}
    return {}


CALL_APPLICATIONS_PROJECTION = Projection(
    "call_applications",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    build_call_application_rows,
    person_column="person",
    inputs_version=get_all_calendar_data_versions,
    ignores=is_reminder_or_benefit_payment,
    on_steady=keep_rows,
)
