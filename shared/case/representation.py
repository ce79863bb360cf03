"""Who speaks for the applicant: they themselves, and whom their power of attorney names, until its last day."""

from datetime import datetime, time, timedelta
from uuid import UUID

from shared.case.case import Case
from shared.case.refusals import UnknownApplication
from shared.contracts.intake import Representative, RepresentativeNamed
from shared.refusal import Forbidden


class PowerOfAttorneyOver(Forbidden):
    """Whoever it named speaks for the applicant no more."""

    param_names = ("until",)


class NotToBeSigned(Forbidden):
    """The power of attorney doesn't let its holder sign or decline the contract."""


def list_representatives(case: Case) -> list[Representative | None]:
    """Who acted for the applicant, the last one last; None: nobody any more."""
    events = sorted(case.events.values(), key=lambda f: f.version)
    replacements = [f.body.representative for f in events if isinstance(f.body, RepresentativeNamed)]
    return [case.registered.representative, *replacements]


def get_representative(case: Case) -> Representative | None:
    return list_representatives(case)[-1]


def get_representative_name(case: Case, representative: Representative) -> str | None:
    """By name; of the one who was registered as corrected since."""
    is_original = representative == case.registered.representative
    return (
        case.corrected_fields.get("representative.name", representative.name.text)
        if is_original
        else representative.name.text
    )


def is_filed_by_representative(case: Case) -> bool:
    """Whether the receipt went to somebody who acts for the applicant here: its first code would open the applicant's account."""
    representative = case.registered.representative
    return bool(representative and representative.until)


def get_representation_end(case: Case, representative: Representative) -> datetime | None:
    """The first instant at which they don't act any more; None: they act at the counter alone."""
    if representative.until is None:
        return None
    return datetime.combine(representative.until + timedelta(days=1), time(), case.calendar.zone)


def can_act_for_applicant(case: Case, account: UUID, now: datetime) -> bool:
    """Whether this account may see what the applicant sees, and do what they do."""
    if account == case.registered.applicant.account:
        return True
    representative = get_representative(case)
    end = get_representation_end(case, representative) if representative and representative.account == account else None
    return end is not None and now < end


def require_can_act_for_applicant(case: Case, account: UUID, now: datetime, *, signing: bool = False) -> None:
    """Raises PowerOfAttorneyOver, UnknownApplication, and for `signing` NotToBeSigned."""
    representative = get_representative(case)
    if not can_act_for_applicant(case, account, now):
        if representative and representative.account == account and representative.until:
            raise PowerOfAttorneyOver(until=representative.until)
        raise UnknownApplication
    if signing and account != case.registered.applicant.account and not (representative and representative.signs):
        raise NotToBeSigned
