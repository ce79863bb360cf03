"""Enforces the policy `separate-duties`: a case's checker may not decide the case, and its decider may not pay it.

Each function first looks for a conflict in the events that are already loaded. It reads the policy only if it finds
one, so an ordinary case costs no query.
"""

from collections.abc import Collection, Mapping
from uuid import UUID

from services.commission.body.access import load_deciding_body
from shared.case.assignment import get_assigned_experts
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.officials import load_iins_of_officials
from shared.case.policies import Policy, load_policies
from shared.case.refusals import CheckerMayNotDecide, DeciderMayNotPay
from shared.contracts.commission import ApplicationDecided, ApplicationScheduled, ProtocolApproved, ProtocolSigned
from shared.contracts.expertise import ExpertiseCorrected, ReportCorrected
from shared.contracts.intake import CorrectionsAsked, RegistrationCorrected
from shared.contracts.payment_details import ApplicantDetailsGiven
from shared.contracts.people import PeopleProposed, PersonStruck
from shared.kernel.commands.unit_of_work import UnitOfWork

CHECKING_STEP_KINDS = ("register", "check", "inquire", "report", "compute-income", "examine")
"""The kinds of step that count as checking a case.

Assigning a case and forwarding its documents are not included, so a head who does only that may still decide the case.
"""
CHECKING_EVENT_TYPES = (
    RegistrationCorrected,
    ApplicantDetailsGiven,
    CorrectionsAsked,
    PeopleProposed,
    PersonStruck,
    ReportCorrected,
    ExpertiseCorrected,
)
"""The events that belong to registering or checking a case but complete no step."""
DECIDING_STEP_KINDS = ("determine", "approve-protocol")
HAS_VOTED_SQL = (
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
        if isinstance(event.body, CHECKING_EVENT_TYPES) or _get_step_kind(case, event) in CHECKING_STEP_KINDS
    }
    checkers = {account for account in accounts if account in authors or account in get_assigned_experts(case)}
    if numbers:
        known = await load_iins_of_officials(work, {*filter(None, authors), *get_assigned_experts(case)})
        checkers |= {member for member, number in numbers.items() if number in known.values()}
    return checkers if checkers and await are_duties_separated(work, case.registered.provider) else set()


async def require_may_decide(work: UnitOfWork, case: Case, account: UUID) -> None:
    """Raise CheckerMayNotDecide if this account registered or checked the case and the policy `separate-duties` is on."""
    if await find_accounts_barred_from_deciding(work, case, [account]):
        raise CheckerMayNotDecide


async def require_may_pay(work: UnitOfWork, case: Case, account: UUID) -> None:
    """Raise DeciderMayNotPay if this account helped to decide the case and the policy `separate-duties` is on.

    Call it before recording a payment, or changing the bank account to which the case's money goes.
    """
    if await is_barred_from_paying(work, case, account):
        raise DeciderMayNotPay


async def is_barred_from_paying(work: UnitOfWork, case: Case, account: UUID) -> bool:
    return await _has_decided(work, case, account) and await are_duties_separated(work, case.registered.provider)


async def are_duties_separated(work: UnitOfWork, provider: str) -> bool:
    return (await load_policies(work)).is_on(Policy.SEPARATE_DUTIES, provider)


async def _has_decided(work: UnitOfWork, case: Case, account: UUID) -> bool:
    """Return whether the account determined the case, approved its protocol or voted on it.

    Votes are stored only in the sitting's stream, which costs a query. Every voter is asked to sign or approve the
    protocol, so that query runs only for an account that appears as a signer.
    """
    events, ids = case.events.values(), {account} | await _find_seats_without_account(work, case, account)
    if any(_get_step_kind(case, event) in DECIDING_STEP_KINDS and _get_decider(event) in ids for event in events):
        return True
    decided = case.get_latest_event(ApplicationDecided)
    for signer in {event.step.part for event in events if event.step}.intersection(map(str, ids)):
        if decided and await work.store.pool.fetchval(HAS_VOTED_SQL, str(decided.sitting), case.subject, signer):
            return True
    return False


def _get_decider(event: CaseEvent) -> UUID | None:
    """Return the event's author, unless the secretary only recorded another person's approval on paper."""
    return (event.body.approver if isinstance(event.body, ProtocolApproved) else None) or event.author


async def _find_seats_without_account(work: UnitOfWork, case: Case, account: UUID) -> set[UUID]:
    """Return the member ids under which this official sits on the case's commission as a member without an account.

    Such members sign only on paper, so the lookup is skipped unless the case's protocol has a scan.
    """
    scheduled, bodies = case.get_latest_event(ApplicationScheduled), (event.body for event in case.events.values())
    if not (scheduled and any(isinstance(body, ProtocolSigned | ProtocolApproved) and body.scans for body in bodies)):
        return set()
    numbers = (await load_deciding_body(work, scheduled.body)).get_iins_of_members_without_account()
    own_number = (await load_iins_of_officials(work, [account])).get(account) if numbers else None
    return {member for member, number in numbers.items() if number == own_number}


def _get_step_kind(case: Case, event: CaseEvent) -> str | None:
    return case.procedure.steps[event.step.step][1].kind if event.step else None
