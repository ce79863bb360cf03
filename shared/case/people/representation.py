"""Decides who may act for an applicant: the applicant, and a representative until the power of attorney expires."""

from collections.abc import Iterator
from datetime import datetime, time, timedelta
from uuid import UUID

from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.people.assignees import get_involved_offices_except_provider
from shared.case.refusals import UnknownApplication
from shared.case.successors import get_original_application_id
from shared.contracts.counter_scope import CounterScope
from shared.contracts.intake import Representative, RepresentativeNamed
from shared.identity.tokens import Caller
from shared.refusal import Forbidden


class PowerOfAttorneyExpired(Forbidden, code="power-of-attorney-over"):
    """The power of attorney has expired, so the representative can no longer act for the applicant."""

    param_names = ("until",)


class RepresentativeMayNotSignContract(Forbidden, code="not-to-be-signed"):
    """The representative may not sign or decline the contract, because the power of attorney does not allow it."""


def list_representatives(case: Case) -> list[Representative | None]:
    """Return all representatives that the applicant has had, oldest first.

    A None in the list marks a period without a representative.
    """
    events = sorted(case.events.values(), key=lambda e: e.version)
    replacements = [e.body.representative for e in events if isinstance(e.body, RepresentativeNamed)]
    return [case.registered.representative, *replacements]


def get_representative(case: Case) -> Representative | None:
    return list_representatives(case)[-1]


def get_representative_name(case: Case, representative: Representative) -> str | None:
    """Return the name of the applicant's representative.

    If the representative was named when the application was registered, later corrections of the name are applied.
    """
    is_original = representative == case.registered.representative
    return (
        case.corrected_fields.get("representative.name", representative.name.text)
        if is_original
        else representative.name.text
    )


def is_filed_by_representative(case: Case) -> bool:
    """Return whether the application was filed by a representative who may also act online.

    The representative then gets the registration receipt. A receipt can carry a code for the applicant's first login,
    and that code would let the representative into the applicant's own account.
    """
    representative = case.registered.representative
    return bool(representative and representative.until)


def get_power_of_attorney_expiry(case: Case, representative: Representative) -> datetime | None:
    """Return the instant at which the power of attorney expires, or None if the representative acts only at the
    counter.
    """
    if representative.until is None:
        return None
    return datetime.combine(representative.until + timedelta(days=1), time(), case.calendar.zone)


def is_case_within_login_scope(case: Case, scope: CounterScope | None) -> bool:
    """Return whether a logged-in applicant may open the case, given the limits of their password.

    Only a password that was set with a counter clerk's code has a limiting `scope`.
    """
    return scope is None or scope.covers_application(
        get_original_application_id(case), iter_offices_that_may_read_case(case)
    )


def require_case_within_login_scope(case: Case, caller: Caller) -> None:
    """Raise UnknownApplication if the caller's password was issued in person by an office that may not read this case."""
    if not is_case_within_login_scope(case, caller.counter_scope):
        raise UnknownApplication


def iter_offices_that_may_read_case(case: Case) -> Iterator[str]:
    """Yield the offices whose officials may read the case: its provider and the offices that it has reached."""
    yield case.registered.provider
    yield from get_involved_offices_except_provider(case)


def can_act_for_applicant(case: Case, caller: Caller, now: datetime) -> bool:
    """Return whether the caller is the applicant, or a representative with a valid power of attorney.

    A caller whose password came from another office's counter is treated as a stranger. So is everybody, if the
    case was registered under the wrong IIN.
    """
    account = caller.account
    if not is_case_within_login_scope(case, caller.counter_scope) or is_annulment_pending_or_done(case):
        return False
    return account == case.registered.applicant.account or is_applicant_represented_by(case, account, now)


def is_applicant_represented_by(case: Case, account: UUID, now: datetime) -> bool:
    """Return whether the account's holder has a power of attorney with which they may now act online in the case."""
    representative = get_representative(case)
    if representative is None or representative.account != account or is_annulment_pending_or_done(case):
        return False
    end = get_power_of_attorney_expiry(case, representative)
    return end is not None and now < end


def require_can_act_for_applicant(case: Case, caller: Caller, now: datetime, *, signing: bool = False) -> None:
    """Check that the caller may act for the applicant.

    Raises PowerOfAttorneyExpired or UnknownApplication. With `signing`, raises RepresentativeMayNotSignContract if the
    representative may not sign.
    """
    account, representative = caller.account, get_representative(case)
    require_case_within_login_scope(case, caller)
    if not can_act_for_applicant(case, caller, now):
        if (
            representative
            and representative.account == account
            and representative.until
            and not is_annulment_pending_or_done(case)
        ):
            raise PowerOfAttorneyExpired(until=representative.until)
        raise UnknownApplication
    if signing and account != case.registered.applicant.account and not (representative and representative.signs):
        raise RepresentativeMayNotSignContract
