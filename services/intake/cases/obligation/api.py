"""The route that shows a grant's obligations and the demands on it."""

from decimal import Decimal
from typing import Any
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.obligation import schemas
from services.intake.cases.obligation.answers import can_close_by_return, check_report_for_breach
from services.intake.cases.obligation.promises import compare_with_promises
from shared.case.case import Case
from shared.case.corrections import list_digests_of_removed_files
from shared.case.money.demands import (
    Demand,
    build_demand_paper_path,
    find_first_stopped_day,
    get_sum_given_back,
    list_demands,
)
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.obligations.grant import collect_answers_of_grant, list_names_of_grant
from shared.case.obligations.periods import build_request_to_repay
from shared.case.obligations.reviews import ObligationReview, list_reviews_to_show
from shared.contracts.answers import unpack_answers
from shared.contracts.common import CaseFact
from shared.contracts.obligations import ObligationExtended, ObligationReported, ObligationReviewed
from shared.documents.repayment import describe_how_to_repay
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answer_tables import LaidOutAnswers, lay_out_answers
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.obligation_calculation import BreachFinding
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.hearing_routes import CallerAllowedToReadDecisions, open_case_to_read_decision
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["obligations"], dependencies=[Depends(ReadYourWrites())])


@router.get("/applications/{application}/obligations", summary="A grant's obligations, reports and demands")
async def get_obligations(
    request: Request, application: UUID, caller: CallerAllowedToReadDecisions, language: RequestLanguage
) -> schemas.ObligationsResponse:
    work, case = await open_case_to_read_decision(request, caller, application)
    return schemas.ObligationsResponse(
        reviews=[await _describe_review(work, review, language) for review in list_reviews_to_show(case)],
        demands=[_describe_demand(case, demand) for demand in list_demands(case)],
        given_back=f"{get_sum_given_back(case):.2f}",
    )


async def _describe_review(
    work: UnitOfWork, review: ObligationReview, language: Language
) -> schemas.ObligationReviewResponse:
    figures = await load_entered_reference_amounts(work, review.case.edition.act.code) if review.report else {}
    entries = (_describe_entry(review.case, event.body, figures, language) for event in review.events)
    is_overdue = review.is_overdue(work.now)
    finding = await check_report_for_breach(work, review) if review.state == "handed-in" else BreachFinding(None)
    uncovered = review.uncovered if finding.repay is None else finding.repay - review.covered
    return schemas.ObligationReviewResponse(
        id=review.id,
        obligation=review.obligation.code,
        title=getattr(review.obligation.title, language),
        paragraph=review.obligation.paragraph,
        number=review.number,
        count=review.count,
        state=review.state,
        state_title=get_display_name_for_code("obligations", "overdue" if is_overdue else review.state, language),
        is_closed=review.is_closed,
        is_overdue=is_overdue,
        due=review.due and review.due.astimezone(review.case.calendar.zone),
        repay=None if review.uncovered is None else f"{review.uncovered:.2f}",
        shows_breach=bool(finding.is_breached) and not review.is_made_good(finding.repay),
        return_to_close=await _describe_return(work, review, uncovered, language) if uncovered else None,
        entries=[entry for entry in entries if entry],
    )


async def _describe_return(
    work: UnitOfWork, review: ObligationReview, amount: Decimal, language: Language
) -> schemas.ReturnToClose | None:
    if not await can_close_by_return(work, review, amount):
        return None
    return schemas.ReturnToClose(sum=f"{amount:.2f}", how=(await describe_how_to_repay(work, review.case))[language])


def _describe_entry(
    case: Case, body: CaseFact, figures: OperatorEnteredReferenceAmounts, language: Language
) -> schemas.ObligationEntryResponse | None:
    fields: dict[str, Any]
    match body:
        case ObligationReported():
            removed = list_digests_of_removed_files(case)
            reported = unpack_answers(body.answers)
            fields = {
                "kind": "entered" if body.is_by_official else "reported",
                "text": body.text and body.text.text,
                "answers": _lay_out_report(case, reported, language),
                "promised": compare_with_promises(case, reported, figures, language),
                "scans": [digest for digest in body.scans if digest not in removed],
            }
        case ObligationReviewed():
            fields = {"kind": body.outcome, "text": body.reason and body.reason.text}
        case ObligationExtended():
            fields = {"kind": "extended", "text": body.reason.text}
        case _:
            return None
    title = get_display_name_for_code("obligations", fields["kind"], language)
    return schemas.ObligationEntryResponse(title=title, at=body.happened_at.astimezone(case.calendar.zone), **fields)


def _lay_out_report(case: Case, reported: dict[str, str], language: Language) -> LaidOutAnswers:
    """A reported column stands beside the application's own columns, by which a reader tells the rows apart."""
    rows = {path.partition(".")[0] for path in reported}
    beside = {path: text for path, text in collect_answers_of_grant(case).items() if path.partition(".")[0] in rows}
    return lay_out_answers(case.procedure.form, beside | reported, list_names_of_grant(case), language)


def _describe_demand(case: Case, demand: Demand) -> schemas.DemandResponse:
    repay_by = build_request_to_repay(case, demand).told_due if demand.sum else None
    return schemas.DemandResponse(
        id=demand.id,
        at=demand.event.at.astimezone(case.calendar.zone),
        sum=f"{demand.sum:.2f}",
        repay_by=repay_by and repay_by.astimezone(case.calendar.zone),
        stopped_since=find_first_stopped_day(case, demand.intent),
        reasons=demand.decision.reasons.text,
        is_cancelled=demand.cancellation is not None,
        awaits_lifting=demand.awaits_lifting,
        paper=build_demand_paper_path(case, demand.id),
    )
