"""Annulment of a case that was registered under another person's IIN (individual identification number).

An annulment is a withdrawal request with `mistake` set. The case is *disowned* from the moment of that request: the
holder of the IIN no longer sees it. It is *annulled* once the service that is responsible for the case has ended it.
"""

from shared.case.case import Case
from shared.case.refusals import RegistrationAnnulled
from shared.contracts.case import WithdrawalDeclined
from shared.contracts.common import CaseFact
from shared.contracts.intake import WithdrawalRequested


def is_annulment_pending_or_done(case: Case) -> bool:
    """Return whether annulment of the case (registered for the wrong person) was requested and not declined."""
    requests = {e.id for e in case.events.values() if isinstance(e.body, WithdrawalRequested) and e.body.mistake}
    return bool(
        requests and requests - {e.body.request for e in case.events.values() if isinstance(e.body, WithdrawalDeclined)}
    )


def is_annulled(case: Case) -> bool:
    """Return whether the case was annulled, that is, ended because it was registered for the wrong person."""
    return case.progress.ended is not None and case.progress.ended.is_annulment


def is_left_out_of_register(case: Case) -> bool:
    """Return whether the case belongs in no list and no count, because it was annulled.

    A successor that an earlier release let a clerk annul stays, because it stands for its whole chain.
    """
    return is_annulled(case) and not case.registered.predecessors


def is_event_about_annulment(case: Case, body: CaseFact) -> bool:
    """Return whether the event requests or declines the annulment of a case that was registered for the wrong person.

    Such an event has the type of a withdrawal event, but the request came from an official and not from the applicant.
    """
    request = case.events.get(body.request) if isinstance(body, WithdrawalDeclined) else None
    asked = request.body if request else body
    return isinstance(asked, WithdrawalRequested) and asked.mistake


def require_no_annulment_request(case: Case) -> None:
    if is_annulment_pending_or_done(case):
        raise RegistrationAnnulled
