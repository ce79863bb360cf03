"""Checks who may read an application.

The readers are its applicant, officials of its service provider and of the offices involved so far, members of the
commission or council that considers it, the expert institute that examines it, and the auditor.
"""

from datetime import datetime
from uuid import UUID

from shared.case.assignment import get_assigned_experts, get_involved_offices
from shared.case.case import Case
from shared.case.refusals import UnknownApplication
from shared.case.representation import can_act_for_applicant
from shared.contracts.commission import ApplicationScheduled, SittingScheduled
from shared.contracts.intake import MaterialsSent
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.kernel.store.event_store import EventStore

DECIDING_BODY_ROLES = (Role.MEMBER, Role.CHAIR)
EXPERT_INSTITUTE_ROLES = (Role.INSTITUTE_HEAD, Role.INSTITUTE_EXPERT)
APPLICATION_READER_ROLES = (
    Role.APPLICANT,
    *OFFICIAL_ROLES,
    *DECIDING_BODY_ROLES,
    *EXPERT_INSTITUTE_ROLES,
    Role.AUDITOR,
)


async def require_read_access(store: EventStore, case: Case, caller: Caller, now: datetime) -> None:
    """Check that the caller may read the application.

    Raises CallerLacksRoleInGovernmentOffice for an official of another provider, and UnknownApplication for any other
    caller without access.
    """
    if can_act_for_applicant(case, caller, now) or caller.has_role(Role.AUDITOR) or is_involved_official(case, caller):
        return
    if any(caller.has_role(role) for role in DECIDING_BODY_ROLES) and caller.account in await _load_invited_members(
        store, case
    ):
        return
    if _is_caller_from_case_expert_institute(case, caller):
        return
    if role := next((role for role in OFFICIAL_ROLES if caller.has_role(role)), None):
        raise CallerLacksRoleInGovernmentOffice(role=role)
    raise UnknownApplication


def is_involved_official(case: Case, caller: Caller) -> bool:
    """Return whether the caller is an official of the case's provider, or of an office that the case has reached."""
    providers = {case.registered.provider, *get_involved_offices(case)}
    return any(caller.has_role(role, provider=p) for role in OFFICIAL_ROLES for p in providers)


def _is_caller_from_case_expert_institute(case: Case, caller: Caller) -> bool:
    """Return whether the caller is an expert assigned to the case, or the head of the expert institute.

    The head counts only after the case's materials have been sent to the institute.
    """
    provider = case.registered.provider
    if caller.has_role(Role.INSTITUTE_HEAD, provider=provider) and case.get_latest_event(MaterialsSent):
        return True
    return caller.account in get_assigned_experts(case) and caller.has_role(Role.INSTITUTE_EXPERT, provider=provider)


async def _load_invited_members(store: EventStore, case: Case) -> set[UUID]:
    """Return the members invited to the sittings that have or had the application on their agenda."""
    sittings = {str(e.body.sitting) for e in case.events.values() if isinstance(e.body, ApplicationScheduled)}
    rows = [r for r in await store.read_integration_events_for_subjects(sittings) if r.type == SittingScheduled.name()]
    return {member for r in rows for member in SittingScheduled.model_validate_json(r.data).members}
