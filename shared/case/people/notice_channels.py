"""Finds the channels through which a notice or a document can reach the applicant of a case."""

from datetime import datetime
from uuid import UUID

from shared.case.case import Case
from shared.case.people.representation import (
    get_power_of_attorney_expiry,
    get_representative,
    is_case_within_login_scope,
)
from shared.contracts.intake import CabinetAccessChanged, RepresentativeNamed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language


async def can_notify_applicant_online(work: UnitOfWork, case: Case) -> bool:
    """Return whether the applicant, or a representative with a valid power of attorney, can log in and read this case."""
    return case.registered.channel == "portal" or await find_start_of_online_access(work, case) is not None


async def find_start_of_online_access(work: UnitOfWork, case: Case) -> datetime | None:
    """Return since when the applicant or their representative is known to be able to read the case, if either can."""
    readers = [(case.registered.applicant.account, case.registered.happened_at)]
    representative = get_representative(case)
    if representative and representative.account:
        end, named = get_power_of_attorney_expiry(case, representative), case.get_latest_event(RepresentativeNamed)
        readers += [(representative.account, (named or case.registered).happened_at)] if end and work.now < end else []
    for account, since in readers:
        access = await load_account_online_access(work, account)
        if access and is_case_within_login_scope(case, access.counter_scope):
            return min(max(since, access.happened_at), work.now)
    return None


async def load_account_online_access(work: UnitOfWork, account: UUID) -> CabinetAccessChanged | None:
    """Return the latest event that says which cases an account can read online, or None if its holder could never log in."""
    rows = [row for row in await work.load_events(str(account)) if row.type == CabinetAccessChanged.name()]
    return work.parse_event(CabinetAccessChanged, max(rows, key=lambda row: row.version)) if rows else None


async def build_notice_channel_choices(work: UnitOfWork, case: Case, language: Language) -> dict[str, str]:
    """Return a form's options for how to send a notice to the applicant.

    Paper is always offered. The online cabinet is offered if the applicant or a representative can log in.
    """
    return get_choice_titles(
        ["cabinet", "paper"] if await can_notify_applicant_online(work, case) else ["paper"], language
    )
