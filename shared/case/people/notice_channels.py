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
from shared.kernel.store.event_store import EventRow
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language


async def can_notify_applicant_online(work: UnitOfWork, case: Case) -> bool:
    """Return whether the applicant, or a representative with a valid power of attorney, can log in and read this case."""
    return case.registered.channel == "portal" or await find_start_of_online_access(work, case) is not None


async def find_start_of_online_access(work: UnitOfWork, case: Case, before: EventRow | None = None) -> datetime | None:
    """Return when the applicant or a representative who can log in joined the case, or None if nobody can read it.

    With `before`, only an access counts that this service knew of when it stored that event.
    """
    readers = [(case.registered.applicant.account, case.registered.happened_at)]
    representative = get_representative(case)
    if representative and representative.account:
        end, named = get_power_of_attorney_expiry(case, representative), case.get_latest_event(RepresentativeNamed)
        readers += [(representative.account, (named or case.registered).happened_at)] if end and work.now < end else []
    for account, since in readers:
        access = await load_account_online_access(work, account, before)
        if access and is_case_within_login_scope(case, access.counter_scope):
            return since
    return None


async def load_account_online_access(
    work: UnitOfWork, account: UUID, before: EventRow | None = None
) -> CabinetAccessChanged | None:
    """Return the latest event that says which cases an account can read online, or None if its holder could never log in."""
    rows = [row for row in await work.load_events(str(account)) if row.type == CabinetAccessChanged.name()]
    rows = [row for row in rows if before is None or row.global_position < before.global_position]
    return work.parse_event(CabinetAccessChanged, max(rows, key=lambda row: row.version)) if rows else None


async def build_notice_channel_choices(work: UnitOfWork, case: Case, language: Language) -> dict[str, str]:
    """Return a form's options for how to send a notice to the applicant.

    Paper is always offered. The online cabinet is offered if the applicant or a representative can log in.
    """
    return get_choice_titles(
        ["cabinet", "paper"] if await can_notify_applicant_online(work, case) else ["paper"], language
    )
