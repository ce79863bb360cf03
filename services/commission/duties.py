"""Enforces separation of duties between officials.

An official who checked a case may not decide it. An official who decided a case may not pay it.

Each function first looks for a conflict in the events that are already loaded. It looks for an exemption only if it
finds one, so an ordinary case costs no query.
"""

from collections.abc import Collection, Mapping
from uuid import UUID

from services.commission.body.access import load_deciding_body
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.people.assignees import get_assigned_experts
from shared.case.people.officials import load_iins_of_officials
from shared.case.refusals import CheckerMayNotDecide, DeciderMayNotPay
from shared.contracts.commission import ApplicationDecided, ApplicationScheduled, ProtocolApproved, ProtocolSigned
from shared.contracts.expertise import ExpertiseCorrected, ReportCorrected
from shared.contracts.intake import CorrectionsAsked, RegistrationCorrected
from shared.contracts.payment_details import ApplicantDetailsGiven
from shared.contracts.people import ListRecalculated, PeopleProposed, PersonStruck
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import STEP_KINDS_THAT_CHECK_A_CASE

EVENT_TYPES_THAT_CHECK_A_CASE = (
    RegistrationCorrected,
    ApplicantDetailsGiven,
    CorrectionsAsked,
    PeopleProposed,
    PersonStruck,
    ReportCorrected,
    ExpertiseCorrected,
)
"""The event types whose author counts as having checked the case, although they complete no procedure step."""
STEP_KINDS_THAT_DECIDE_A_CASE = ("determine", "approve-protocol")
IS_EARLIER_CASE_SQL = """select exists(select from events where subject = $1 and type = 'ApplicationRegistered'
  and at < (select until from earlier_cases where provider = $2))"""
HAS_ACCOUNT_VOTED_ON_CASE_SQL = (
    "select exists(select from events where stream = 'sitting:' || $1"
    " and type in ('sitting.voted', 'sitting.vote-recorded', 'sitting.vote-corrected',"
    " 'sitting.points-given', 'sitting.points-recorded', 'sitting.points-corrected')"
    " and data::jsonb ->> 'application' = $2 and data::jsonb ->> 'member' = $3)"
)


async def find_accounts_barred_from_deciding(
    work: UnitOfWork, case: Case, accounts: Collection[UUID], numbers: Mapping[UUID, str] | None = None
) -> set[UUID]:
    """Return those of the accounts that may not decide the case because they registered or checked it.

    `numbers` holds the IINs of commission members without an account. Such a member is barred too if an official with
    the same IIN checked the case.
    """
    authors = {
        event.author
        for event in case.events.values()
        if isinstance(event.body, EVENT_TYPES_THAT_CHECK_A_CASE)
        or _get_step_kind_of_event(case, event) in STEP_KINDS_THAT_CHECK_A_CASE
    }
    checkers = {account for account in accounts if account in authors or account in get_assigned_experts(case)}
    if numbers:
        known = await load_iins_of_officials(work, {*filter(None, authors), *get_assigned_experts(case)})
        checkers |= {member for member, number in numbers.items() if number in known.values()}
    return checkers if checkers and not await predates_separate_duties(work, case) else set()


async def require_not_barred_from_deciding_case(work: UnitOfWork, case: Case, account: UUID) -> None:
    """Raise CheckerMayNotDecide if this account registered or checked the case."""
    if await find_accounts_barred_from_deciding(work, case, [account]):
        raise CheckerMayNotDecide


async def require_not_barred_from_paying_case(work: UnitOfWork, case: Case, account: UUID) -> None:
    """Raise DeciderMayNotPay if this account helped to decide the case.

    Call it before recording a payment, or changing the bank account to which the case's money goes.
    """
    if await is_account_barred_from_paying_case(work, case, account):
        raise DeciderMayNotPay


async def is_account_barred_from_paying_case(work: UnitOfWork, case: Case, account: UUID) -> bool:
    return await _has_account_helped_decide_case(work, case, account) and not await predates_separate_duties(work, case)


async def predates_separate_duties(work: UnitOfWork, case: Case) -> bool:
    """Return whether the case was registered under an earlier release that let one official do all its steps.

    A small office could not finish such a case otherwise. Its money still waits for a second official.
    """
    return bool(await work.store.pool.fetchval(IS_EARLIER_CASE_SQL, case.subject, case.registered.provider))


async def _has_account_helped_decide_case(work: UnitOfWork, case: Case, account: UUID) -> bool:
    """Return whether this official granted or refused the case, voted on it, or approved the sitting's protocol about it.

    Votes are stored only in the sitting's stream, which costs a query. Every voter is asked to sign or approve the
    protocol, so that query runs only for an account that appears as a signer.
    """
    events, ids = case.events.values(), {account} | await _find_accountless_member_ids_of_official(work, case, account)
    if any(
        (
            _get_step_kind_of_event(case, event) in STEP_KINDS_THAT_DECIDE_A_CASE
            or isinstance(event.body, ListRecalculated)
        )
        and _get_account_that_decided(event) in ids
        for event in events
    ):
        return True
    decided = case.get_latest_event(ApplicationDecided)
    for signer in {event.step.part for event in events if event.step}.intersection(map(str, ids)):
        if decided and await work.store.pool.fetchval(
            HAS_ACCOUNT_VOTED_ON_CASE_SQL, str(decided.sitting), case.subject, signer
        ):
            return True
    return False


def _get_account_that_decided(event: CaseEvent) -> UUID | None:
    """Return the account of the official who made the decision in this event.

    This is the event's author, unless a secretary recorded an approval given on paper. Then it is the approver.
    """
    return (event.body.approver if isinstance(event.body, ProtocolApproved) else None) or event.author


async def _find_accountless_member_ids_of_official(work: UnitOfWork, case: Case, account: UUID) -> set[UUID]:
    """Return the ids of the case's commission members who have no account but have the same IIN as this official.

    Such members sign only on paper, so the lookup is skipped unless the case's protocol has a scan.
    """
    scheduled, bodies = case.get_latest_event(ApplicationScheduled), (event.body for event in case.events.values())
    if not (scheduled and any(isinstance(body, ProtocolSigned | ProtocolApproved) and body.scans for body in bodies)):
        return set()
    numbers = (await load_deciding_body(work, scheduled.body)).get_iins_of_members_without_account()
    own_number = (await load_iins_of_officials(work, [account])).get(account) if numbers else None
    return {member for member, number in numbers.items() if number == own_number}


def _get_step_kind_of_event(case: Case, event: CaseEvent) -> str | None:
    return case.procedure.steps[event.step.step][1].kind if event.step else None
