"""The policy `separate-duties` within a case: a checker does not decide, and a decider does not pay.

Each function first looks for a conflict in the events that are already loaded. It reads the policy only if it finds
one, so an ordinary case costs no query.
"""

from collections.abc import Collection, Mapping
from uuid import UUID

from services.commission.body.access import load_deciding_body
from shared.case.assignment import get_assigned_experts
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.officials import load_official_numbers
from shared.case.policies import Policy, load_policies
from shared.case.refusals import CheckerMayNotDecide, DeciderMayNotPay
from shared.contracts.commission import ApplicationDecided, ApplicationScheduled, ProtocolApproved, ProtocolSigned
from shared.contracts.expertise import ExpertiseCorrected, ReportCorrected
from shared.contracts.intake import CorrectionsAsked, RegistrationCorrected
from shared.contracts.payment_details import ApplicantDetailsGiven
from shared.contracts.people import PeopleProposed, PersonStruck
from shared.kernel.commands.unit_of_work import UnitOfWork

CHECKING_STEP_KINDS = ("register", "check", "inquire", "report", "compute-income", "examine")
"""Assigning a case or passing its documents on is not checking it, so the head who does that may still decide."""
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


async def filter_barred_checkers(
    work: UnitOfWork, case: Case, accounts: Collection[UUID], numbers: Mapping[UUID, str] | None = None
) -> set[UUID]:
    """Return those of the accounts that may not decide the case because they registered or checked it.

    `numbers` are the IINs of the members without an account, who may be officials as well.
    """
    authors = {
        event.author
        for event in case.events.values()
        if isinstance(event.body, CHECKING_EVENT_TYPES) or _get_step_kind(case, event) in CHECKING_STEP_KINDS
    }
    checkers = {account for account in accounts if account in authors or account in get_assigned_experts(case)}
    if numbers:
        known = await load_official_numbers(work, {*filter(None, authors), *get_assigned_experts(case)})
        checkers |= {member for member, number in numbers.items() if number in known.values()}
    return checkers if checkers and await are_duties_separated(work, case.registered.provider) else set()


async def require_may_decide(work: UnitOfWork, case: Case, account: UUID) -> None:
    """Raise CheckerMayNotDecide if the policy forbids this account to vote on, approve or determine the case."""
    if await filter_barred_checkers(work, case, [account]):
        raise CheckerMayNotDecide


async def require_may_pay(work: UnitOfWork, case: Case, account: UUID) -> None:
    """Raise DeciderMayNotPay if the policy forbids this account to pay the case or to say where its money goes."""
    if await is_barred_decider(work, case, account):
        raise DeciderMayNotPay


async def is_barred_decider(work: UnitOfWork, case: Case, account: UUID) -> bool:
    return await _has_decided(work, case, account) and await are_duties_separated(work, case.registered.provider)


async def are_duties_separated(work: UnitOfWork, provider: str) -> bool:
    return (await load_policies(work)).is_on(Policy.SEPARATE_DUTIES, provider)


async def _has_decided(work: UnitOfWork, case: Case, account: UUID) -> bool:
    """Return whether the account determined the case, approved its protocol or voted on it.

    Only the sitting's own events say who voted. Every voter is asked to sign or approve the protocol, so they are read
    only for a signer.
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
    """Return the ids under which this official was appointed by name to the body that signed on paper."""
    scheduled, bodies = case.get_latest_event(ApplicationScheduled), (event.body for event in case.events.values())
    if not (scheduled and any(isinstance(body, ProtocolSigned | ProtocolApproved) and body.scans for body in bodies)):
        return set()
    numbers = (await load_deciding_body(work, scheduled.body)).get_numbers_of_members_without_account()
    own_number = (await load_official_numbers(work, [account])).get(account) if numbers else None
    return {member for member, number in numbers.items() if number == own_number}


def _get_step_kind(case: Case, event: CaseEvent) -> str | None:
    return case.procedure.steps[event.step.step][1].kind if event.step else None
