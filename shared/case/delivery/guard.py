"""Ensures that nobody loses a right to a time limit before it has run from the notice's delivery."""

from datetime import datetime

from shared.case.case import Case
from shared.case.delivery.record import find_delivery
from shared.case.delivery.requests import ApplicantRequest
from shared.procedure.general_law import find_delivery_rule
from shared.refusal import Refused


class NoticeNotDeliveredYet(Refused):
    """The applicant's time has not begun, because the notice has reached nobody."""

    param_names = ("numbers",)
    is_temporary = True


class TimeRunsFromDelivery(Refused):
    """The stated deadline has passed, but the notice arrived late, so the applicant still has time."""

    param_names = ("until",)
    is_temporary = True


def is_delivery_required(case: Case, at: datetime) -> bool:
    """Return whether the law in force at `at` counts an applicant's time from a notice's delivery."""
    return find_delivery_rule(case.calendar.to_local_date(at)) is not None


def find_end_of_time_to_reply(request: ApplicantRequest) -> datetime | None:
    """Return the deadline that binds the applicant, or None if there is none yet."""
    if not is_delivery_required(request.case, request.sent_at):
        return request.due
    delivery = find_delivery(request.case, request.notice, request.sent_at)
    return request.count_from_delivery(delivery) if delivery else None


def require_time_from_delivery_over(request: ApplicantRequest | None, at: datetime) -> None:
    """Call this before a missed request costs the applicant anything. The caller checks the stated deadline.

    Raises NoticeNotDeliveredYet or TimeRunsFromDelivery.
    """
    if request is None or not is_delivery_required(request.case, request.sent_at):
        return
    if (delivery := find_delivery(request.case, request.notice, request.sent_at)) is None:
        raise NoticeNotDeliveredYet(numbers=request.case.registered.number)
    end = request.count_from_delivery(delivery)
    if end and end != request.due and at <= end:
        raise TimeRunsFromDelivery(until=request.case.format_local_time(end))
