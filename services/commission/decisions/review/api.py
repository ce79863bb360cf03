"""HTTP routes for the benefits that need a review."""

from functools import partial
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.decisions.review import deadlines, projections, raises, schemas
from services.commission.decisions.review.commands import ApplyCorrectedFigures
from services.commission.decisions.review.review import load_review, load_review_log
from services.commission.decisions.review.subscription import get_review_list
from services.commission.payments.payment.api import CursorOffset
from shared.case.excerpts import load_case_excerpts
from shared.case.loading import load_case
from shared.case.people.officials import load_official_name
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.web.access import allow_roles
from shared.web.available_commands import filter_available_commands
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import (
    CommandRequest,
    begin_unit_of_work_for_reading,
    command_request_for_roles,
    log_data_access,
)
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import MAX_WAIT_SECONDS, STALE_READ_HEADER

OfficialCaller = Annotated[Caller, Depends(allow_roles(*OFFICIAL_ROLES))]
DecisionReader = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.DECISION]))]
router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["determinations"])


@router.get("/applications/{application}/benefit-review", summary="Why a benefit needs a review")
async def get_benefit_review(
    application: UUID, request: Request, caller: DecisionReader, language: RequestLanguage
) -> schemas.BenefitReviewResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    require_may_read_case_part(caller, CasePart.DECISION, CaseAccessScope.from_case(case))
    review = await load_review(work, case)
    causes = [
        schemas.ReviewCauseResponse(kind=cause.kind, since=cause.since, text=cause.describe(language))
        for cause in review.causes
    ]
    closed = [
        schemas.ClosedReviewResponse(
            reasons=one.reasons.text,
            by=await load_official_name(work, one.by),
            at=one.at.astimezone(case.calendar.zone),
        )
        for one in (await load_review_log(work, case)).closed
    ]
    if causes or closed:
        await log_data_access(request, caller, [application])
    [due] = await deadlines.load_deadlines(work, [case]) if causes else [None]
    return schemas.BenefitReviewResponse(
        causes=causes, digest=review.digest, can_be_raised=bool(review.indexations), closed=closed, due=due
    )


@router.get("/benefit-reviews", summary="The benefits that my offices pay or decide, and that need a review")
async def list_benefit_reviews(
    request: Request, response: Response, caller: OfficialCaller, cursor: Cursor = None, limit: PageSize = 50
) -> Page[schemas.BenefitReviewListItem]:
    """Waits up to 2 s for the list to catch up, and otherwise sets `Reglament-Behind: true`."""
    skip = decode_cursor(cursor, tuple[CursorOffset])[0] if cursor else 0
    if not await get_review_list(get_service_node(request)).wait_until_current(MAX_WAIT_SECONDS):
        response.headers[STALE_READ_HEADER] = "true"
    work = await begin_unit_of_work_for_reading(request, caller)
    kinds = await projections.query_open_reviews(work.store, _list_offices(caller, *OFFICIAL_ROLES), limit + 1, skip)
    shown = list(kinds)[:limit]
    excerpts = await load_case_excerpts(work, shown)
    cases = [excerpts[application] for application in shown]
    await log_data_access(request, caller, shown)
    items = [
        schemas.BenefitReviewListItem(
            application=case.application,
            provider=case.registered.provider,
            number=case.registered.number,
            name=get_applicant_name(case) or None,
            kinds=kinds[case.application],
            due=due,
        )
        for case, due in zip(cases, await deadlines.load_deadlines(work, cases), strict=True)
    ]
    return Page(items=items, next=encode_cursor(skip + limit) if len(kinds) > limit else None)


@router.get("/benefit-reviews/count", summary="How many benefits of my offices need a review")
async def count_benefit_reviews(request: Request, caller: OfficialCaller) -> schemas.BenefitReviewCount:
    offices = _list_offices(caller, *OFFICIAL_ROLES)
    return schemas.BenefitReviewCount(
        count=await projections.count_open_reviews(get_service_node(request).store, offices)
    )


@router.get("/benefit-reviews/commands", summary="Commands available to me for many reviews at once")
async def list_benefit_review_commands(
    request: Request, caller: OfficialCaller, language: RequestLanguage
) -> list[AvailableCommandResponse]:
    await get_review_list(get_service_node(request)).wait_until_current(MAX_WAIT_SECONDS)
    work = await begin_unit_of_work_for_reading(request, caller)
    offers = [
        CandidateCommand(
            "apply-corrected-figures",
            apply_corrected_figures,
            {"provider": provider},
            item=provider,
            summary_values={
                "payer": getattr((await load_payer(work, provider)).title, language),
                "benefits": len(applications),
            },
        )
        for provider in _list_offices(caller, Role.HEAD)
        if (applications := await projections.query_benefits_to_raise(work.store, provider))
    ]
    return await filter_available_commands(request, offers)


@router.post("/payments/{provider}/figure-corrections", summary="Raise the benefits that corrected figures only raise")
async def apply_corrected_figures(
    provider: str, by: Annotated[CommandRequest, command_request_for_roles(Role.HEAD)], command: ApplyCorrectedFigures
) -> CommandAcceptedResponse:
    """The first benefits are raised at once, and the others in the background. Each stays listed until then."""
    node = get_service_node(by.request)
    await get_review_list(node).wait_until_current(MAX_WAIT_SECONDS)
    accepted = await by.execute(raises.order_raises, provider, command)
    if by.optional_key:  # A dry run has none.
        await node.execute_command(partial(raises.raise_next_benefits, provider=provider), SYSTEM_ACTOR)
    return accepted


def _list_offices(caller: Caller, *roles: Role) -> list[str]:
    return sorted({grant.provider for grant in caller.grants if grant.provider and grant.role in roles})
