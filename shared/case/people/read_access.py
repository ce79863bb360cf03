"""The access rules that say which roles may read each part of a case.

Intake, expertise, commission and notification all use them.

`READER_ROLES_BY_CASE_PART` names, for each part of a case, the roles that may read it and how each must be related to the
case. The applicant and the representative are not in it, because they are recognised by account and not by role.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from enum import Enum, auto
from uuid import UUID

from shared.case.case import Case
from shared.case.people.assignees import get_assigned_experts, get_involved_offices_except_provider
from shared.case.people.representation import can_act_for_applicant
from shared.case.refusals import BankAccountsWithheld, UnknownApplication
from shared.contracts.commission import ApplicationScheduled, SittingScheduled
from shared.contracts.intake import MaterialsSent
from shared.identity.roles import OFFICIAL_ROLES, AccountRoleGrant, Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.kernel.store.event_store import EventStore

PAY_STEP_KIND = "pay"


class CasePart(Enum):
    """A part of a case's data, such as its summary or its payments, for which read access is decided separately."""

    PROGRESS = auto()
    """The number, state, steps and deadlines. It says nothing about a person."""
    SUMMARY = auto()
    """The progress with the people, the title, the findings, the sums and the notices."""
    FILE = auto()
    """The application with its scans, reports and receipt."""
    CONVERSATION = auto()
    """The messages between the applicant and the office, and the officials' notes."""
    EARLIER_HELP = auto()
    """The applicant's other cases at the provider, and what they were granted."""
    WAY_OF_PAYMENT = auto()
    """Whether the applicant is paid in cash, or else the last characters of their account."""
    RECIPIENTS = auto()
    """The people on a list of benefit recipients, without their bank accounts."""
    EXAMINATION = auto()
    """The experts' opinions and conclusions."""
    CONCLUSION = auto()
    """The signed conclusion, which names the experts, with the opinions and reports that its signature covers."""
    SITTINGS = auto()
    """The agendas, votes and protocols. The commission service also lets the commission's members read them."""
    DECISION = auto()
    """The document by which one official grants or refuses."""
    RESULT_DOCUMENTS = auto()
    """The extract or decision that follows a protocol. Of the secretaries, only the deciding body's own reads it."""
    CONTRACT = auto()
    PAYMENTS = auto()
    """Budgets, entitlements and what was paid, without bank accounts."""
    BANK_ACCOUNTS = auto()
    """The recipients' account numbers, and the pay lists that hold them."""
    PAYMENT_REVIEW = auto()
    """The report of changed or shared bank accounts and repeated payments. The officials who pay may not read it."""
    EVENTS = auto()
    """The stored events with all their fields."""


class RequiredRelationToCase(Enum):
    """How an official must be related to a case to read it, such as working at the office that handles it."""

    ANY_CASE = auto()
    PROVIDER = auto()
    """The role is held at the case's provider."""
    INVOLVED_OFFICE = auto()
    """The role is held at the provider, or at an office that the case has reached."""
    CONTRACT_PARTY = auto()
    """The role is held at an involved office, and the contract can be signed or has a signature."""
    PAYING_OFFICE = auto()
    """The procedure gives its payment step to this role at this office."""
    EXAMINING_INSTITUTE = auto()
    """The role is held at the provider, and the materials have been sent to the institute."""
    ASSIGNED_EXPERT = auto()
    INVITED_MEMBER = auto()


_AUDITOR_READ_ACCESS = {Role.AUDITOR: RequiredRelationToCase.ANY_CASE}
_INVOLVED_OFFICIALS_READ_ACCESS = dict.fromkeys(OFFICIAL_ROLES, RequiredRelationToCase.INVOLVED_OFFICE)
_PROVIDER_OFFICIALS_READ_ACCESS = dict.fromkeys(
    (Role.EXECUTOR, Role.HEAD, Role.CHANCELLERY), RequiredRelationToCase.PROVIDER
)
_CASE_SUMMARY_READERS = {
    **_INVOLVED_OFFICIALS_READ_ACCESS,
    Role.FINANCIAL_AGENCY: RequiredRelationToCase.CONTRACT_PARTY,
    Role.INSTITUTE_HEAD: RequiredRelationToCase.CONTRACT_PARTY,
    **_AUDITOR_READ_ACCESS,
}
_EXAMINATION_READERS = {
    **dict.fromkeys((Role.INSTITUTE_HEAD, Role.EXECUTOR, Role.HEAD), RequiredRelationToCase.PROVIDER),
    Role.INSTITUTE_EXPERT: RequiredRelationToCase.ASSIGNED_EXPERT,
    **_AUDITOR_READ_ACCESS,
}
READER_ROLES_BY_CASE_PART: Mapping[CasePart, Mapping[Role, RequiredRelationToCase]] = {
    CasePart.PROGRESS: {**_CASE_SUMMARY_READERS, Role.OPERATOR: RequiredRelationToCase.ANY_CASE},
    CasePart.SUMMARY: _CASE_SUMMARY_READERS,
    CasePart.FILE: {
        **_INVOLVED_OFFICIALS_READ_ACCESS,
        Role.MEMBER: RequiredRelationToCase.INVITED_MEMBER,
        Role.CHAIR: RequiredRelationToCase.INVITED_MEMBER,
        Role.INSTITUTE_HEAD: RequiredRelationToCase.EXAMINING_INSTITUTE,
        Role.INSTITUTE_EXPERT: RequiredRelationToCase.ASSIGNED_EXPERT,
        **_AUDITOR_READ_ACCESS,
    },
    CasePart.CONVERSATION: {**_INVOLVED_OFFICIALS_READ_ACCESS, **_AUDITOR_READ_ACCESS},
    CasePart.EARLIER_HELP: {**dict.fromkeys(OFFICIAL_ROLES, RequiredRelationToCase.PROVIDER), **_AUDITOR_READ_ACCESS},
    CasePart.WAY_OF_PAYMENT: {**dict.fromkeys(OFFICIAL_ROLES, RequiredRelationToCase.PROVIDER), **_AUDITOR_READ_ACCESS},
    CasePart.RECIPIENTS: {**_INVOLVED_OFFICIALS_READ_ACCESS, **_AUDITOR_READ_ACCESS},
    CasePart.EXAMINATION: _EXAMINATION_READERS,
    CasePart.CONCLUSION: {
        **_EXAMINATION_READERS,
        **dict.fromkeys((Role.MEMBER, Role.CHAIR), RequiredRelationToCase.INVITED_MEMBER),
        Role.SECRETARY: RequiredRelationToCase.PROVIDER,
    },
    CasePart.SITTINGS: {**_PROVIDER_OFFICIALS_READ_ACCESS, **_AUDITOR_READ_ACCESS},
    CasePart.DECISION: {**_INVOLVED_OFFICIALS_READ_ACCESS, **_AUDITOR_READ_ACCESS},
    CasePart.RESULT_DOCUMENTS: {
        **_PROVIDER_OFFICIALS_READ_ACCESS,
        Role.SECRETARY: RequiredRelationToCase.PROVIDER,
        **_AUDITOR_READ_ACCESS,
    },
    CasePart.CONTRACT: {
        **dict.fromkeys(
            (Role.HEAD, Role.FINANCIAL_AGENCY, Role.INSTITUTE_HEAD, Role.CHANCELLERY, Role.EXECUTOR),
            RequiredRelationToCase.PROVIDER,
        ),
        **_AUDITOR_READ_ACCESS,
    },
    CasePart.PAYMENTS: {**_PROVIDER_OFFICIALS_READ_ACCESS, **_AUDITOR_READ_ACCESS},
    CasePart.BANK_ACCOUNTS: {
        Role.EXECUTOR: RequiredRelationToCase.PROVIDER,
        Role.HEAD: RequiredRelationToCase.PROVIDER,
        Role.CHANCELLERY: RequiredRelationToCase.PAYING_OFFICE,
        **_AUDITOR_READ_ACCESS,
    },
    CasePart.PAYMENT_REVIEW: {Role.HEAD: RequiredRelationToCase.PROVIDER, **_AUDITOR_READ_ACCESS},
    CasePart.EVENTS: {Role.HEAD: RequiredRelationToCase.PROVIDER, **_AUDITOR_READ_ACCESS},
}
_RELATIONS_THAT_MAY_KNOW_CASE_EXISTS = (
    RequiredRelationToCase.PROVIDER,
    RequiredRelationToCase.INVOLVED_OFFICE,
    RequiredRelationToCase.CONTRACT_PARTY,
)
"""If a role needs one of these relations, an official who is denied access learns that another office has the case.

Other users are told that the case does not exist.
"""


@dataclass(frozen=True, slots=True)
class CaseAccessScope:
    """The facts about a case that decide who may read it.

    `CaseAccessScope(provider)` stands for what belongs to the provider as a whole, such as its budgets and pay lists.
    """

    provider: str
    offices: Collection[str] = ()
    """The offices, other than the provider, that the case has reached."""
    payers: Collection[tuple[Role, str]] = ()
    """The role and office of each payment step."""
    experts: Collection[UUID] = ()
    invited_members: Collection[UUID] = ()
    are_materials_sent: bool = False
    is_contract_open: bool = False

    @classmethod
    def from_registration(cls, case: Case) -> CaseAccessScope:
        """Build the part of the scope that never changes. It is enough for the payments and the bank accounts."""
        steps = case.procedure.steps.values()
        payers = [(step.role, case.get_step_office(step)) for _, step in steps if step.kind == PAY_STEP_KIND]
        return cls(case.registered.provider, payers=payers)

    @classmethod
    def from_case(cls, case: Case) -> CaseAccessScope:
        """Build the scope from a case's events.

        The caller sets `invited_members` and `is_contract_open` if it needs them.
        """
        return replace(
            cls.from_registration(case),
            offices=get_involved_offices_except_provider(case),
            experts=get_assigned_experts(case),
            are_materials_sent=case.get_latest_event(MaterialsSent) is not None,
        )


def can_read_case_part(caller: Caller, part: CasePart, scope: CaseAccessScope) -> bool:
    """Return whether one of the caller's roles allows reading this part of the case."""
    readers = READER_ROLES_BY_CASE_PART[part]
    return any(
        g.role in readers and _has_required_relation_to_case(caller.account, g, readers[g.role], scope)
        for g in caller.grants
    )


def require_may_read_case_part(caller: Caller, part: CasePart, scope: CaseAccessScope) -> None:
    """Check that one of the caller's roles allows reading this part of the case.

    Raises CallerLacksRoleInGovernmentOffice for an official of another office, BankAccountsWithheld for an official of
    the provider who does not pay, and otherwise UnknownApplication.
    """
    if can_read_case_part(caller, part, scope):
        return
    if part is CasePart.BANK_ACCOUNTS:
        require_may_read_case_part(caller, CasePart.PAYMENTS, scope)
        raise BankAccountsWithheld
    office_roles = [
        role
        for role, relation in READER_ROLES_BY_CASE_PART[part].items()
        if relation in _RELATIONS_THAT_MAY_KNOW_CASE_EXISTS
    ]
    if held_role := next((role for role in office_roles if caller.has_role(role)), None):
        raise CallerLacksRoleInGovernmentOffice(role=held_role)
    raise UnknownApplication


async def require_read_access(store: EventStore, case: Case, caller: Caller, now: datetime) -> None:
    """Check that the caller may read the application and its documents, as an official or for the applicant.

    Raises the same errors as `require_may_read_case_part`.
    """
    if not can_act_for_applicant(case, caller, now):
        require_may_read_case_part(caller, CasePart.FILE, await load_access_scope(store, case, caller, CasePart.FILE))


async def load_access_scope(store: EventStore, case: Case, caller: Caller, part: CasePart) -> CaseAccessScope:
    """Return the case's scope, with the invited members only if the caller's access depends on them."""
    scope, readers = CaseAccessScope.from_case(case), READER_ROLES_BY_CASE_PART[part]
    is_member = any(readers.get(grant.role) is RequiredRelationToCase.INVITED_MEMBER for grant in caller.grants)
    if is_member and not can_read_case_part(caller, part, scope):
        return replace(scope, invited_members=await _load_members_invited_to_sittings(store, case))
    return scope


def can_read_every_case(caller: Caller, part: CasePart) -> bool:
    """Return whether the caller may read this part of all cases, whichever office handles them."""
    return any(
        READER_ROLES_BY_CASE_PART[part].get(grant.role) is RequiredRelationToCase.ANY_CASE for grant in caller.grants
    )


def list_offices_where_caller_reads_all_cases(caller: Caller, part: CasePart) -> list[str] | None:
    """Return the offices in which the caller may read this part of every case. None means all offices."""
    if can_read_every_case(caller, part):
        return None
    roles = list_roles_reading_all_office_cases(part)
    return sorted({grant.provider for grant in caller.grants if grant.provider and grant.role in roles})


def list_roles_reading_all_office_cases(part: CasePart) -> list[Role]:
    """Return the roles that may read this part of every case of an office.

    These roles may also list and search the office's cases.
    """
    whole_office = (
        RequiredRelationToCase.ANY_CASE,
        RequiredRelationToCase.PROVIDER,
        RequiredRelationToCase.INVOLVED_OFFICE,
    )
    return [role for role, relation in READER_ROLES_BY_CASE_PART[part].items() if relation in whole_office]


def _has_required_relation_to_case(
    account: UUID, grant: AccountRoleGrant, relation: RequiredRelationToCase, scope: CaseAccessScope
) -> bool:
    at_provider = grant.provider == scope.provider
    at_involved_office = at_provider or grant.provider in scope.offices
    match relation:
        case RequiredRelationToCase.ANY_CASE:
            return True
        case RequiredRelationToCase.PROVIDER:
            return at_provider
        case RequiredRelationToCase.INVOLVED_OFFICE:
            return at_involved_office
        case RequiredRelationToCase.CONTRACT_PARTY:
            return at_involved_office and scope.is_contract_open
        case RequiredRelationToCase.PAYING_OFFICE:
            return (grant.role, grant.provider) in scope.payers
        case RequiredRelationToCase.EXAMINING_INSTITUTE:
            return at_provider and scope.are_materials_sent
        case RequiredRelationToCase.ASSIGNED_EXPERT:
            return at_provider and account in scope.experts
        case RequiredRelationToCase.INVITED_MEMBER:
            return account in scope.invited_members


async def _load_members_invited_to_sittings(store: EventStore, case: Case) -> set[UUID]:
    """Return the members invited to the sittings that have or had the application on their agenda."""
    sittings = {str(e.body.sitting) for e in case.events.values() if isinstance(e.body, ApplicationScheduled)}
    rows = [r for r in await store.read_integration_events_for_subjects(sittings) if r.type == SittingScheduled.name()]
    return {member for r in rows for member in SittingScheduled.model_validate_json(r.data).members}
