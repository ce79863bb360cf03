"""Decides which messages of a case get an SMS, and at which number."""

from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from services.notification.mail.notices import NEW_EMAIL_ADDRESS_DISTRUST_PERIOD
from services.notification.sms.rules import KAZAKH_MOBILE_PATTERN
from services.notification.tracking.notices import does_notice_matter, find_notice
from shared.case.case import Case
from shared.case.delivery.record import iter_earlier_drafts
from shared.case.disputes.stops import find_active_decision_to_stop_benefit, find_stop_for_death
from shared.case.takeover import find_first_act_since_takeover
from shared.contracts.commission import GrantStopped
from shared.contracts.conversation import MessagePosted
from shared.contracts.delivery import SmsAccepted, SmsNotDelivered
from shared.contracts.intake import RegistrationCorrected
from shared.contracts.payment_details import PaymentDetailsChanged

IMPORT_QUIET_PERIOD = timedelta(days=1)
"""For how long after an import the automatic messages, such as the reminder of a benefit's end, count as part of it."""


def is_excluded_from_sms(case: Case, message: dict[str, Any]) -> bool:
    """Return True for a message that gets no SMS, even if its template has a text."""
    event = case.events.get(UUID(message["id"]))
    if event and isinstance(event.body, MessagePosted) and not (event.body.document or event.body.with_expert):
        return True
    death = find_stop_for_death(case)
    is_after_death = death is not None and not _is_sent_before(case, message, death.at)
    return case.is_erased or is_after_death or _is_caused_by_import(case, message) or _is_repeated(case, message)


def is_still_current(case: Case, message: dict[str, Any]) -> bool:
    """Return False if the recipient has died, the reported decision was undone, or the request is no longer awaited."""
    if find_stop_for_death(case):
        return False
    event = case.events.get(UUID(message["id"]))
    if event and isinstance(event.body, GrantStopped):
        return event is find_active_decision_to_stop_benefit(case)
    notice = find_notice(case, UUID(message["id"]))
    return notice is None or does_notice_matter(case, notice)


def find_corrections_cutoff(case: Case, message: UUID) -> datetime | None:
    """Return the time after which a clerk's changes of the contacts are ignored, if the message is a warning."""
    event = case.events.get(message)
    if event and isinstance(event.body, PaymentDetailsChanged):
        return event.at - NEW_EMAIL_ADDRESS_DISTRUST_PERIOD
    return None


def find_mobile_number(case: Case, message: UUID) -> str | None:
    """Return the number for this message's SMS, or None if it is a landline or a foreign one."""
    cutoff = find_corrections_cutoff(case, message)
    phone = case.registered.applicant.phone.text
    for event in sorted(case.events.values(), key=lambda event: event.version):
        match event.body:
            case RegistrationCorrected(field="applicant.phone", now=now) if cutoff is None or event.at <= cutoff:
                phone = now.text
    return phone if phone and KAZAKH_MOBILE_PATTERN.fullmatch(phone) else None


def _is_repeated(case: Case, message: dict[str, Any]) -> bool:
    """A redrafted contract gets no SMS while that of an earlier draft has arrived or may still arrive."""
    notice, bodies = UUID(message["id"]), [event.body for event in case.events.values()]
    accepted = {body.message for body in bodies if isinstance(body, SmsAccepted)}
    failed = {body.message for body in bodies if isinstance(body, SmsNotDelivered)}
    return notice not in accepted and not (accepted - failed).isdisjoint(iter_earlier_drafts(case, notice))


def _is_caused_by_import(case: Case, message: dict[str, Any]) -> bool:
    takeover = case.registered.takeover
    if takeover is None or not _is_sent_before(case, message, takeover.at + IMPORT_QUIET_PERIOD):
        return False
    act = find_first_act_since_takeover(case)
    return act is None or _is_sent_before(case, message, act.at)


def _is_sent_before(case: Case, message: dict[str, Any], at: datetime) -> bool:
    """Compare with the precision of a message's time."""
    return datetime.fromisoformat(message["at"]) < datetime.fromisoformat(case.format_local_time(at))
