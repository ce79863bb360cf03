"""Record appointments to a commission or council, and removals from it, in the security log."""

from services.commission.body.domain import DecidingBody
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.security_log import SecurityEntryKind


def record_membership_change_in_security_log(event: DomainEvent, body: DecidingBody, work: UnitOfWork) -> None:
    """Queue the security log entry for a deciding body's domain event, if the event needs one."""
    match event:
        case (
            DecidingBody.PersonAppointed(account=account, seat=seat, since=day)
            | DecidingBody.MemberWithoutAccountAppointed(member=account, seat=seat, since=day)
        ):
            kind = SecurityEntryKind.SEAT_GRANTED
        case DecidingBody.PersonRemovedFromSeat(account=account, seat=seat, until=day):
            kind = SecurityEntryKind.SEAT_REVOKED
        case _:
            return
    work.record_security_log_entry(kind, subject=account, seat=seat, provider=body.provider, body=body.body, day=day)
