"""Erasure of a person's data by crypto-shredding, in three idempotent steps.

First the account is closed, unless a rule forbids it, so that nothing new can be filed. Then the encryption key,
documents, password and sessions are deleted. The event is published last, because projections rebuild their rows when
they receive it and must no longer find the key.
"""

from datetime import date, datetime
from functools import cache
from pathlib import Path
from uuid import UUID

from services.intake.identity.account import accounts, attempt_limiter, credentials, draft_store, sessions
from services.intake.identity.account.domain import Account
from services.intake.identity.account.refusals import (
    ErasureBlockedByActiveBenefit,
    ErasureBlockedByOpenCases,
    ErasureBlockedByOpenComplaints,
    RetentionPeriodNotEnded,
)
from shared.case.case import Case
from shared.case.disputes.complaints import list_complaints
from shared.case.loading import load_case
from shared.case.money.demands import list_demands_to_lift
from shared.case.money.payment_orders import find_contract_task
from shared.case.money.payment_status import (
    ZERO_TENGE,
    calculate_payment_status,
    get_granted_benefit,
    get_latest_payment_change_per_recipient,
)
from shared.case.obligations.reviews import list_open_reviews
from shared.contracts.intake import ApplicantErased
from shared.contracts.money import Standing
from shared.contracts.people import part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.web.commands import ActorContext


@cache
def get_case_retention_years() -> int:
    """Return how many years a person's data is kept after their last case or complaint has ended.

    The value is an assumption.
    """
    data = load_bundled_yaml(Path(__file__).with_name("retention.yaml"))
    return int(data["after_last_case"]["years"])


async def close_account(work: UnitOfWork, account: UUID) -> str:
    """Close the account permanently, as the first step of erasing the person's data.

    Raise ErasureBlockedByOpenCases if a case is still open, ErasureBlockedByOpenComplaints if a complaint is,
    ErasureBlockedByActiveBenefit if a grant is active or unsettled, RetentionPeriodNotEnded during the retention
    period, or ErasureBlockedByOfficialRole if the person is an official.
    """
    aggregate = await accounts.load_account_by_current_or_former_id(work, account)
    if aggregate.erased or aggregate.account != account:
        return str(account)
    cases = [
        await load_case(work, application)
        for application in (*aggregate.applications, *aggregate.list_part_by_application)
    ]
    if numbers := [c.registered.number for c in cases if not c.progress.ended]:
        raise ErasureBlockedByOpenCases(numbers=numbers)
    complaints = [complaint for case in cases for complaint in list_complaints(case)]
    if numbers := [complaint.number for complaint in complaints if complaint.is_open]:
        raise ErasureBlockedByOpenComplaints(numbers=numbers)
    if numbers := [c.registered.number for c in cases if await _has_active_grant(work, c, aggregate)]:
        raise ErasureBlockedByActiveBenefit(numbers=numbers)
    ends = [*(c.progress.ended.at for c in cases if c.progress.ended), *(c.ended_at for c in complaints if c.ended_at)]
    until = max(map(_add_retention_period, ends), default=work.now)
    if until > work.now:
        raise RetentionPeriodNotEnded(until=until.date())
    aggregate.mark_as_erased()
    work.save_aggregate(aggregate)
    return str(account)


async def _has_active_grant(work: UnitOfWork, case: Case, account: Account) -> bool:
    if part := account.list_part_by_application.get(case.application):
        rows = await work.load_events(part_of(case.application, part))
        share = get_latest_payment_change_per_recipient(rows, work.key_ring).get(account.account)
        return share is not None and _has_unsettled_payments(share.standing)
    if list_open_reviews(case) or list_demands_to_lift(case):
        return True
    if (gives := get_granted_benefit(case)) is None:
        return find_contract_task(case) is not None
    benefit_state, today = calculate_payment_status(case, gives), case.calendar.to_local_date(work.now)
    return _has_unsettled_payments(benefit_state) or bool(
        gives.last and today <= gives.last and today < (benefit_state.since or date.max)
    )


def _has_unsettled_payments(benefit_state: Standing) -> bool:
    return bool(benefit_state.due) or benefit_state.owed != ZERO_TENGE


async def delete_personal_data(work: UnitOfWork, account: UUID) -> None:
    """Delete the person's encryption key, then their documents, password hashes, sessions and drafts."""
    await work.vault.delete_key(account)
    await documents.delete_all_documents_of_person(work.store.pool, account)
    await credentials.delete_account_password_hashes(work.store.pool, account)
    await sessions.delete_account_sessions(work.store.pool, account)
    await attempt_limiter.forget_login_ip_addresses(work.store.pool, account)
    await draft_store.delete_account_drafts(work.store.pool, account)


async def publish_applicant_erased(work: UnitOfWork, _: ActorContext, account: UUID) -> str:
    """Publish `ApplicantErased` to all services, unless it was already published."""
    if not any(row.type == ApplicantErased.name() for row in await work.load_events(str(account))):
        work.record_integration_event(str(account), ApplicantErased(happened_at=work.now))
    return str(account)


def _add_retention_period(at: datetime) -> datetime:
    try:
        return at.replace(year=at.year + get_case_retention_years())
    except ValueError:  # 29 February
        return at.replace(year=at.year + get_case_retention_years(), day=28)
