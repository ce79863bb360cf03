"""Enforces the policy `delivery`: nobody loses a right to a time limit before it has run from the notice's delivery."""

from contextvars import ContextVar
from datetime import datetime

from shared.case.case import Case
from shared.case.delivery.record import find_delivery
from shared.case.delivery.requests import ApplicantRequest
from shared.case.policies import Policy, load_policies
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused

IS_DELIVERY_REQUESTED = ContextVar("is_delivery_requested", default=False)
"""Whether the current request has asked to be held to the policy, as the portal's requests do."""


class NoticeNotDeliveredYet(Refused):
    """The applicant's time has not begun, because the notice has reached nobody."""

    param_names = ("numbers",)
    is_temporary = True


class TimeRunsFromDelivery(Refused):
    """The stated deadline has passed, but the notice arrived late, so the applicant still has time."""

    param_names = ("until",)
    is_temporary = True


async def is_delivery_required(work: UnitOfWork, case: Case) -> bool:
    return IS_DELIVERY_REQUESTED.get() or (await load_policies(work)).is_on(Policy.DELIVERY, case.registered.provider)


async def find_end_of_time_to_reply(work: UnitOfWork, request: ApplicantRequest) -> datetime | None:
    """Return the deadline that binds the applicant, or None if there is none yet."""
    if not await is_delivery_required(work, request.case):
        return request.due
    delivery = find_delivery(request.case, request.notice, request.sent_at)
    return request.count_from_delivery(delivery) if delivery else None


async def require_time_from_delivery_over(work: UnitOfWork, request: ApplicantRequest | None, at: datetime) -> None:
    """Call this before a missed request costs the applicant anything. The caller checks the stated deadline.

    Raises NoticeNotDeliveredYet or TimeRunsFromDelivery.
    """
    if request is None or not await is_delivery_required(work, request.case):
        return
    if (delivery := find_delivery(request.case, request.notice, request.sent_at)) is None:
        raise NoticeNotDeliveredYet(numbers=request.case.registered.number)
    end = request.count_from_delivery(delivery)
    if end and end != request.due and at <= end:
        raise TimeRunsFromDelivery(until=request.case.format_local_time(end))
