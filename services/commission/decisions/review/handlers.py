"""The commands that end a review by keeping the decision, or by recalculating a list of recipients."""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.recipient_list.recalculation import change_sum_of_list
from services.commission.decisions.recalculation.handlers import load_case_as_deciding_official
from services.commission.decisions.recalculation.refusals import NothingToRecalculate
from services.commission.decisions.review.commands import KeepBenefit, RecalculateList
from services.commission.decisions.review.lists import apply_corrected_index_to_list
from services.commission.decisions.review.refusals import NothingToReview, ReviewCausesChanged
from services.commission.decisions.review.refused import find_calculated_refusal
from services.commission.decisions.review.review import Review, load_review
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.personal import Personal
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/applications/{application}", tags=["determinations"])


@router.command("/benefit-review/closure", "End a review without changing the decision", roles=OFFICIAL_ROLES)
async def keep_benefit(work: UnitOfWork, acting: ActorContext, application: UUID, command: KeepBenefit) -> str:
    case = await _load_case_as_reviewer(work, acting, application)
    review = await _load_open_review(work, case, command.causes_digest)
    reasons = Personal(person=case.person, text=command.reasons)
    review.log.keep_benefit(review.keys_to_close, reasons, acting.account, work.now)
    work.save_aggregate(review.log)
    return case.subject


@router.command("/benefit-review/list-recalculation", "Bring a list to the corrected MCI", roles=OFFICIAL_ROLES)
async def recalculate_list(work: UnitOfWork, acting: ActorContext, application: UUID, command: RecalculateList) -> str:
    case = await _load_case_as_reviewer(work, acting, application)
    await _load_open_review(work, case, command.causes_digest)
    if (gives := await apply_corrected_index_to_list(work, case)) is None:
        raise NothingToRecalculate
    await change_sum_of_list(work, case, gives, acting.account)
    return case.subject


async def _load_open_review(work: UnitOfWork, case: Case, shown_digest: str) -> Review:
    review = await load_review(work, case)
    if not review.causes:
        raise NothingToReview
    if shown_digest != review.digest:
        raise ReviewCausesChanged
    return review


async def _load_case_as_reviewer(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    """Only the head can cancel a refusal, so the head reviews it, whoever made it."""
    case = await load_case(work, application)
    if not find_calculated_refusal(case):
        return await load_case_as_deciding_official(work, acting, application)
    acting.caller.require_service_provider_role(Role.HEAD, provider=case.registered.provider)
    acting.set_actor_role(work, Role.HEAD, provider=case.registered.provider)
    return case
