"""Collects a person's other cases at a provider: their own applications, and the lists of recipients that name them."""

from collections.abc import Iterable
from datetime import datetime
from decimal import Decimal
from typing import Any
from uuid import UUID

from services.intake.cases.application.covered_period import describe_covered_period
from services.intake.identity.account.accounts import load_account_by_current_or_former_id
from services.intake.identity.account.domain import Account
from services.intake.offices.history.schemas import EarlierCaseResponse, PersonHistoryResponse
from services.intake.offices.register.rows import get_case_status_for_register
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.disputes.revocation import is_grant_revoked
from shared.case.loading import load_case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.granted_sum import get_granted_sum
from shared.case.money.list_benefits import get_benefit_of_listed_person
from shared.case.money.payment_status import (
    calculate_payment_status,
    get_granted_benefit,
    get_latest_payment_change_per_recipient,
    get_titles_of_reasons_to_stop_benefit,
)
from shared.case.successors import (
    calculate_increase_over_earlier_grants,
    find_decision_cancelled_event,
    get_year_that_grant_counts_for,
)
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.people import PeopleGranted, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language

EMPTY_HISTORY = PersonHistoryResponse(items=[], helped_this_year=False, sum_this_year="0.00")


async def load_applicant_case_history(work: UnitOfWork, case: Case, language: Language) -> PersonHistoryResponse:
    """Return the applicant's other cases at this case's provider.

    The history is empty if the applicant's data was erased. It is also empty if the case was registered under the wrong
    IIN, because it would be a stranger's history. The cases are found through the applicant's account, so the history
    is complete even while the register's read model is being rebuilt.
    """
    if case.is_erased or is_annulment_pending_or_done(case):
        return EMPTY_HISTORY
    account = await load_account_by_current_or_former_id(work, case.person)
    cases = await load_cases_of_person(work, account, except_for=case.application)
    at_provider = [other for other in cases if other.registered.provider == case.registered.provider]
    return await build_history(work, account, at_provider, language)


async def load_cases_of_person(work: UnitOfWork, account: Account, except_for: UUID | None = None) -> list[Case]:
    """Return the person's own applications and the lists that name them, without the annulled ones."""
    ids = [key for key in (*account.applications, *account.list_part_by_application) if key != except_for]
    await work.prefetch_events(map(str, ids))
    cases = [await load_case(work, key) for key in dict.fromkeys(ids)]
    return [case for case in cases if not is_annulment_pending_or_done(case)]


def is_own_application(case: Case, person: UUID) -> bool:
    return case.person == person and not case.procedure.people


async def build_history(
    work: UnitOfWork, account: Account, cases: Iterable[Case], language: Language
) -> PersonHistoryResponse:
    items = []
    for case in cases:
        if part := account.list_part_by_application.get(case.application):
            if grant := await _find_benefit_granted_to_listed_person(work, case, part, account.account):
                year = case.calendar.to_local_date(work.now).year
                items.append(_build_history_entry_for_listed_recipient(case, grant, year, language))
        elif is_own_application(case, account.account):
            items.append(_build_history_entry_for_application(case, work.now, language))
    this_year = [item for item in items if item.this_year]
    return PersonHistoryResponse(
        items=sorted(items, key=lambda item: (item.received_at, item.number), reverse=True),
        helped_this_year=bool(this_year),
        sum_this_year=f"{sum(Decimal(item.sum or 0) for item in this_year):.2f}",
    )


async def _find_benefit_granted_to_listed_person(
    work: UnitOfWork, case: Case, part: int, person: UUID
) -> PeopleGranted | None:
    """Return the event that granted a benefit to this person on a list of recipients, with the person's present sum.

    Return None if the person was granted nothing, or if the benefit is now stopped.
    """
    rows = await work.store.read_streams([f"commission:{part_of(case.application, part)}"])
    change = get_latest_payment_change_per_recipient(rows, work.key_ring).get(person)
    if change and change.standing.ground and not change.spared:
        return None
    grants = (work.parse_event(PeopleGranted, row) for row in rows if row.type == PeopleGranted.name())
    found = next((grant for grant in grants if person in grant.granted), None)
    return found and found.model_copy(update={"gives": get_benefit_of_listed_person(case, found.gives, change)})


def _build_history_entry_for_application(case: Case, now: datetime, language: Language) -> EarlierCaseResponse:
    outcome, ended = get_case_status_for_register(case), case.progress.ended
    is_granted = outcome == "granted"
    determination = case.get_latest_event(ApplicationDetermined) if is_granted else None
    decided_at = determination.happened_at if determination else ended.at if ended and is_granted else None
    is_revoked = is_grant_revoked(case)
    gives = get_granted_benefit(case)
    standing = calculate_payment_status(case, gives) if gives else None
    return EarlierCaseResponse(
        **_build_common_earlier_case_fields(case, language),
        about=case.corrected_fields.get("project.title") or case.registered.project.title,
        by_list=False,
        outcome=outcome,
        benefit=_get_benefit_title(case, determination.gives, language) if determination else None,
        sum=calculate_increase_over_earlier_grants(case, granted)
        if is_granted and (granted := get_granted_sum(case))
        else None,
        is_revoked=is_revoked,
        stopped_because=get_titles_of_reasons_to_stop_benefit(case, language).get(standing.ground or "")
        if standing
        else None,
        owed=standing.owed if standing and Decimal(standing.owed) else None,
        this_year=decided_at is not None
        and not is_revoked
        and get_year_that_grant_counts_for(case, decided_at) == case.calendar.to_local_date(now).year,
        covered=describe_covered_period(case, now, language),
        anew_of=case.registered.predecessors[-1].number if case.registered.predecessors else None,
        successor=cancellation.number if (cancellation := find_decision_cancelled_event(case)) else None,
    )


def _build_history_entry_for_listed_recipient(
    case: Case, grant: PeopleGranted, year: int, language: Language
) -> EarlierCaseResponse:
    return EarlierCaseResponse(
        **_build_common_earlier_case_fields(case, language),
        about=None,
        by_list=True,
        outcome="granted",
        benefit=_get_benefit_title(case, grant.gives, language),
        sum=f"{Decimal(grant.gives.sum) * grant.gives.payments:.2f}",
        this_year=grant.day.year == year,
    )


def _build_common_earlier_case_fields(case: Case, language: Language) -> dict[str, Any]:
    ended = case.progress.ended
    return {
        "id": case.application,
        "number": case.registered.number,
        "procedure": case.registered.procedure,
        "service": getattr(get_display_names(case.edition).short, language),
        "received_at": case.format_local_time(case.registered.moments["receipt"]),
        "ended_at": case.format_local_time(ended.at) if ended else None,
    }


def _get_benefit_title(case: Case, gives: Giving | None, language: Language) -> str | None:
    return getattr(get_benefit_definition(case.procedure, gives).title, language) if gives else None
